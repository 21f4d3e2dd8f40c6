/**
 * Where to split an ordered key space, so that no range holds more data or gets more requests than it may: a sample of
 * keys says where they lie.
 *
 * Ranges are filled from the left until a key no longer fits, which takes the fewest ranges there can be. Both limits
 * are then lowered together as far as that number allows, so that the last range is not a remnant. Data is taken to be
 * spread evenly over the distinct keys. 40 passes over the sample.
 */
import { fail } from '../../kernel/failure.ts';
import { compareKeys, shortestBorder } from './key-order.ts';
import type { Workload } from './workload.ts';

export interface KeyRange {
  /** First key that belongs to it; empty for the first range. */
  readonly start: string;
  /** Shares of all data and of all requests. */
  readonly size: number;
  readonly load: number;
}

export interface RangeLimits {
  /** Shares of all data and of all requests that a range may have; 1 or more for no limit. */
  readonly size: number;
  readonly load: number;
  /** Ranges there are to be at least, as far as there are keys. */
  readonly atLeast?: number;
}

const HALVINGS = 40;

export function splitRanges({ keys, shares }: Workload, limits: RangeLimits): KeyRange[] {
  const needed = Math.max(Math.ceil(1 / limits.size), limits.atLeast ?? 1);
  if (needed > keys.length) return tooFewKeys(keys.length, needed);
  const order = keys.map((_, index) => index).sort((a, b) => compareKeys(keys[a] as string, keys[b] as string));
  const loads = Float64Array.from(order, (index) => shares[index] as number);
  // Without a limit a range may have everything, and half of that is a limit again.
  const sizeMax = Math.min(1, limits.size);
  const loadMax = Math.min(1, limits.load);
  const startsAt = (factor: number): number[] => fill(loads, factor * sizeMax, factor * loadMax);
  const count = Math.max(needed, startsAt(1).length);
  let low = 0;
  let high = 1;
  for (let halving = 0; halving < HALVINGS; halving++) {
    const middle = (low + high) / 2;
    if (startsAt(middle).length > count) low = middle;
    else high = middle;
  }
  const starts = startsAt(high);
  return starts.map((start, index) => {
    const end = starts[index + 1] ?? loads.length;
    const keyAt = (place: number): string => keys[order[place] as number] as string;
    return {
      start: start === 0 ? '' : shortestBorder(keyAt(start - 1), keyAt(start)),
      size: (end - start) / loads.length,
      load: loads.subarray(start, end).reduce((sum, load) => sum + load, 0),
    };
  });
}

/** Where ranges begin. A key that is too much alone has a range of its own. */
function fill(loads: Float64Array, sizeMax: number, loadMax: number): number[] {
  const keysMax = sizeMax * loads.length * (1 + ROUNDING);
  const starts = [0];
  let start = 0;
  let load = 0;
  for (let place = 0; place < loads.length; place++) {
    const more = loads[place] as number;
    if (place > start && (place + 1 - start > keysMax || load + more > loadMax * (1 + ROUNDING))) {
      starts.push(place);
      start = place;
      load = 0;
    }
    load += more;
  }
  return starts;
}

/** Sums of many shares are off by as much. */
const ROUNDING = 1e-9;

function tooFewKeys(count: number, needed: number): never {
  return fail('input/invalid', {
    message: `${needed} ranges need more distinct keys`,
    path: 'keys',
    received: `${count} distinct keys`,
    expected: `at least ${needed}, preferably ${10 * needed}`,
    nextStep: 'Give more keys, drawn at random from all of them.',
  });
}
