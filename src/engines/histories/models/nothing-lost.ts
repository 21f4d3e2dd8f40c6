/**
 * What tests of queues that are drained at the end, and of sets that spread between nodes, ask: that nothing
 * acknowledged is lost, and nothing comes up that nobody put in. Order, duplicates and late reads are allowed (Jepsen's
 * `total-queue` and `set-full`).
 *
 * - A queue: an element is lost if its enqueue was acknowledged before the last drain began, and nobody ever took it.
 * - A set: an element is lost if its add was acknowledged, or a read had shown it, and the latest reads that began
 *   after that lack it.
 *
 * Linear in the operations and what they return.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Operation, Value } from '../history.ts';
import { isList, show } from '../values.ts';
import { misfit } from './fit.ts';

const ADDS: ReadonlySet<string> = new Set(['enqueue', 'enq', 'offer', 'add', 'insert', 'broadcast']);
const READS: ReadonlySet<string> = new Set(['read', 'get', 'elements']);

export interface Losses {
  /** Acknowledged elements, and how many of them are lost for certain. */
  readonly acknowledged: number;
  readonly lost: readonly Operation[];
  /** Acknowledged elements that nobody saw, and after which no read or drain began: a loss would not show. */
  readonly unverified: readonly Operation[];
  /** Reads or takes, each with an element that nobody put in. */
  readonly unexpected: readonly { readonly operation: Operation; readonly element: Value }[];
  /** Takes that were never answered: each may have taken one that seems lost. */
  readonly openTakes: number;
  /** Reads, takes and drains that were answered. */
  readonly answered: number;
  readonly isDrained: boolean;
}

/** Whether the operations are those of such a test. */
export function asksForLosses(operations: readonly Operation[]): boolean {
  return operations.some(({ f }) => f === 'drain' || f === 'broadcast');
}

export function findLosses(operations: readonly Operation[]): Losses {
  const attempted = new Map<string, Operation>();
  for (const operation of operations) {
    if (!ADDS.has(operation.f)) continue;
    const name = canonicalJson(operation.input);
    // Added twice, it is there when either was acknowledged.
    if (attempted.get(name)?.outcome !== 'ok') attempted.set(name, operation);
  }
  const takes = operations.filter(({ f }) => !ADDS.has(f));
  const answered = takes.filter(({ outcome }) => outcome === 'ok');
  const seen = answered.map((operation) => ({ operation, elements: elementsOf(operation) }));
  const unexpected = seen.flatMap(({ operation, elements }) => {
    const element = elements.find((each) => !attempted.has(canonicalJson(each)));
    return element === undefined ? [] : [{ operation, element }];
  });
  const acknowledged = [...attempted].filter(([, { outcome }]) => outcome === 'ok');
  const isSet = takes.every(({ f }) => READS.has(f));
  const lost = isSet ? lostFromSet(acknowledged, seen) : lostFromQueue(acknowledged, seen);
  return {
    acknowledged: acknowledged.length,
    lost,
    unverified: unverifiedOf(acknowledged, seen, isSet),
    unexpected,
    openTakes: isSet ? 0 : takes.filter(({ outcome }) => outcome === 'open').length,
    answered: answered.length,
    isDrained: isSet || answered.some(({ f }) => f === 'drain'),
  };
}

type Seen = readonly { readonly operation: Operation; readonly elements: readonly Value[] }[];
type Named = readonly (readonly [name: string, operation: Operation])[];

function elementsOf(operation: Operation): readonly Value[] {
  const { f, output } = operation;
  if (output === null) return [];
  if (!READS.has(f) && f !== 'drain') return output === 'empty' || output === 'exhausted' ? [] : [output];
  if (isList(output)) return output;
  return misfit(operation, `${f} returns a list`, {
    received: show(output),
    expected: 'a list of elements',
    nextStep: 'check which model the history is for',
  });
}

function unverifiedOf(acknowledged: Named, seen: Seen, isSet: boolean): Operation[] {
  const lastRead = seen.reduce(
    (last, { operation: { f, invoked } }) => (isSet || f === 'drain' ? Math.max(last, invoked) : last),
    -1,
  );
  const late = acknowledged.filter(([, put]) => put.completed > lastRead);
  if (late.length === 0) return [];
  const shown = new Set(seen.flatMap(({ elements }) => elements.map((element) => canonicalJson(element))));
  return late.flatMap(([name, put]) => (shown.has(name) ? [] : [put]));
}

function lostFromQueue(acknowledged: Named, seen: Seen): Operation[] {
  const taken = new Set(seen.flatMap(({ elements }) => elements.map((element) => canonicalJson(element))));
  const lastDrain = Math.max(-1, ...seen.flatMap(({ operation: { f, invoked } }) => (f === 'drain' ? [invoked] : [])));
  return acknowledged.flatMap(([name, put]) => (put.completed < lastDrain && !taken.has(name) ? [put] : []));
}

/** In the order of their beginning, the last read that shows an element, and the last one that lacks it. */
function lostFromSet(acknowledged: Named, seen: Seen): Operation[] {
  const reads = [...seen].sort((a, b) => a.operation.invoked - b.operation.invoked);
  const lastShown = new Map<string, number>();
  for (const { operation, elements } of reads) {
    for (const element of elements) lastShown.set(canonicalJson(element), operation.invoked);
  }
  const lastRead = reads.at(-1)?.operation.invoked ?? -1;
  return acknowledged.flatMap(([name, add]) => {
    const isLost = add.completed < lastRead && (lastShown.get(name) ?? -1) < lastRead;
    return isLost ? [add] : [];
  });
}
