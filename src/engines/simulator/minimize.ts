/**
 * Delta debugging: finds a 1-minimal failing sublist, which passes if any single item is removed.
 *
 * `ddmin` from A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE 28(2), 2002,
 * 10.1109/32.988498. Takes O(n²) tests in the worst case, and O(log n) for a single culprit. Deterministic. If the
 * budget runs out, returns the smallest failing list so far.
 */
import type { Budget } from '../../kernel/budget.ts';
import type { Fault } from '../protocols/kit/fault.ts';

export interface MinimizeResult<Item> {
  readonly items: readonly Item[];
  /** Whether minimization finished within the budget. */
  readonly isComplete: boolean;
}

export function minimize<Item>(
  all: readonly Item[],
  stillFails: (items: readonly Item[]) => boolean,
  budget: Budget,
): MinimizeResult<Item> {
  if (all.length === 0) return { items: all, isComplete: true };
  if (stillFails([])) return { items: [], isComplete: true };
  let items = all;
  let parts = 2;
  while (items.length > 1) {
    if (budget.exhausted !== undefined) return { items, isComplete: false };
    const smaller = firstFailing(candidates(items, parts), stillFails, budget);
    if (smaller !== undefined) {
      parts = smaller.isComplement ? Math.max(2, parts - 1) : 2;
      items = smaller.items;
    } else if (parts >= items.length) {
      break;
    } else {
      parts = Math.min(items.length, parts * 2);
    }
  }
  return { items, isComplete: budget.exhausted === undefined };
}

interface Candidate<Item> {
  readonly items: readonly Item[];
  readonly isComplement: boolean;
}

/** Yields each chunk, then each complement. With two chunks, the complements equal the chunks. */
function* candidates<Item>(items: readonly Item[], parts: number): Generator<Candidate<Item>> {
  const bounds = Array.from({ length: parts + 1 }, (_, part) => Math.floor((part * items.length) / parts));
  for (let part = 0; part < parts; part++) {
    yield { items: items.slice(bounds[part], bounds[part + 1]), isComplement: false };
  }
  for (let part = 0; parts > 2 && part < parts; part++) {
    yield { items: [...items.slice(0, bounds[part]), ...items.slice(bounds[part + 1])], isComplement: true };
  }
}

function firstFailing<Item>(
  all: Iterable<Candidate<Item>>,
  stillFails: (items: readonly Item[]) => boolean,
  budget: Budget,
): Candidate<Item> | undefined {
  for (const candidate of all) {
    if (budget.exhausted !== undefined) return undefined;
    if (candidate.items.length > 0 && stillFails(candidate.items)) return candidate;
  }
  return undefined;
}

const ROUNDINGS_MS = [1000, 100, 10, 1];

/** Rounds each fault's times to the coarsest granularity at which the run still fails. */
export function roundFaultTimes(
  faults: readonly Fault[],
  stillFails: (faults: readonly Fault[]) => boolean,
  budget: Budget,
): readonly Fault[] {
  let rounded = faults;
  for (let index = 0; index < faults.length; index++) {
    for (const toMs of ROUNDINGS_MS) {
      if (budget.exhausted !== undefined) return rounded;
      const candidate = rounded.map((fault, at) => (at === index ? roundSpan(fault, toMs) : fault));
      if (!stillFails(candidate)) continue;
      rounded = candidate;
      break;
    }
  }
  return rounded;
}

/** Rounds the start down, because rounding up could move it past the end of the run. */
function roundSpan(fault: Fault, toMs: number): Fault {
  const atMs = Math.floor(fault.atMs / toMs) * toMs;
  if (fault.untilMs === undefined) return { ...fault, atMs };
  return { ...fault, atMs, untilMs: Math.max(atMs + 1, Math.round(fault.untilMs / toMs) * toMs) };
}
