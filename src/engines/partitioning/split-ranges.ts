/**
 * Chooses split points from a key sample so that no range exceeds its size or load limit.
 *
 * Ranges are filled greedily from the left, which minimizes their number. Both limits are then lowered together as far
 * as that number allows, so that the last range is not a small remnant. Data is assumed to be spread evenly over the
 * distinct keys. Takes 40 passes over the sample.
 */
import { fail } from '../../kernel/failure.ts';
import { compareKeys, shortestSeparator } from './key-order.ts';
import type { Workload } from './workload.ts';

export interface KeyRange {
  /** Inclusive start key; empty for the first range. */
  readonly start: string;
  /** Shares of all data and of all requests. */
  readonly size: number;
  readonly load: number;
}

export interface RangeLimits {
  /** Maximum shares of all data and of all requests per range; 1 or more means no limit. */
  readonly size: number;
  readonly load: number;
  /** Minimum number of ranges. */
  readonly atLeast?: number;
}

const BISECTION_STEPS = 40;

export function splitRanges({ keys, shares }: Workload, limits: RangeLimits): KeyRange[] {
  const needed = Math.max(Math.ceil(1 / limits.size), limits.atLeast ?? 1);
  if (needed > keys.length) return failOnTooFewKeys(keys.length, needed);
  const order = keys.map((_, index) => index).sort((a, b) => compareKeys(keys[a] as string, keys[b] as string));
  const loads = Float64Array.from(order, (index) => shares[index] as number);
  // Cap the limits at 1, so that scaling them down still constrains an unlimited range.
  const sizeMax = Math.min(1, limits.size);
  const loadMax = Math.min(1, limits.load);
  const startsAt = (factor: number): number[] => fill(loads, factor * sizeMax, factor * loadMax);
  const count = Math.max(needed, startsAt(1).length);
  let low = 0;
  let high = 1;
  for (let step = 0; step < BISECTION_STEPS; step++) {
    const middle = (low + high) / 2;
    if (startsAt(middle).length > count) low = middle;
    else high = middle;
  }
  const starts = startsAt(high);
  return starts.map((start, index) => {
    const end = starts[index + 1] ?? loads.length;
    const keyAt = (position: number): string => keys[order[position] as number] as string;
    return {
      start: start === 0 ? '' : shortestSeparator(keyAt(start - 1), keyAt(start)),
      size: (end - start) / loads.length,
      load: loads.subarray(start, end).reduce((sum, load) => sum + load, 0),
    };
  });
}

/** The start index of each range. A key that exceeds a limit by itself gets its own range. */
function fill(loads: Float64Array, sizeMax: number, loadMax: number): number[] {
  const keysMax = sizeMax * loads.length * (1 + TOLERANCE);
  const starts = [0];
  let start = 0;
  let load = 0;
  for (let position = 0; position < loads.length; position++) {
    const keyLoad = loads[position] as number;
    if (position > start && (position + 1 - start > keysMax || load + keyLoad > loadMax * (1 + TOLERANCE))) {
      starts.push(position);
      start = position;
      load = 0;
    }
    load += keyLoad;
  }
  return starts;
}

/** Tolerance for rounding error in sums of many shares. */
const TOLERANCE = 1e-9;

function failOnTooFewKeys(count: number, needed: number): never {
  return fail('input/invalid', {
    message: `${needed} ranges need more distinct keys`,
    path: 'keys',
    received: `${count} distinct keys`,
    expected: `at least ${needed}, preferably ${10 * needed}`,
    nextStep: 'Provide more keys, sampled at random from the entire key space.',
  });
}
