/**
 * How long a call has waited in all before each of its attempts, as a distribution.
 *
 * Waits that do not depend on each other are uniform, so that each convolution is a moving average of the distribution
 * before: F(t) = 1/w ∫ G over [t − w, t]. It is taken exactly of a distribution that is linear between 4,096 places, in
 * one pass for each retry; percentiles are right to about a thousandth of the range. Decorrelated waits depend on each
 * other and are drawn 20,000 times instead.
 */
import type { Prng } from '../../kernel/prng.ts';
import { WaitDraw } from './draw-wait.ts';
import type { RetryPolicy } from './policy.ts';
import { policyWait } from './wait-range.ts';

export interface WaitDistribution {
  readonly meanMs: number;
  /** The wait that this part of the calls, 0 to 1, does not exceed. */
  readonly percentileMs: (part: number) => number;
  /** The part of the calls that wait no longer. */
  readonly atMost: (ms: number) => number;
}

const CELLS = 4096;
const DRAWS = 20_000;

/** Element k is what has been waited before attempt k + 2: nothing is waited before the first. */
export function totalWaits(policy: RetryPolicy, prng: Prng): readonly WaitDistribution[] {
  return policy.jitterMode === 'decorrelated' ? drawnWaits(policy, prng) : convolvedWaits(policy);
}

function convolvedWaits(policy: RetryPolicy): readonly WaitDistribution[] {
  const ranges = Array.from({ length: policy.maxAttempts - 1 }, (_, index) => policyWait(policy, index + 1));
  const spreadMs = ranges.reduce((sum, { minMs, maxMs }) => sum + maxMs - minMs, 0);
  const cellMs = spreadMs / CELLS;
  let leastMs = 0;
  let meanMs = 0;
  let parts: Float64Array | undefined;
  return ranges.map(({ minMs, maxMs }) => {
    leastMs += minMs;
    meanMs += (minMs + maxMs) / 2;
    if (maxMs > minMs) parts = averaged(parts, (maxMs - minMs) / cellMs);
    return parts === undefined ? certain(leastMs) : tabulated(parts, leastMs, cellMs, meanMs);
  });
}

/**
 * The distribution after one more wait that is uniform over `width` cells; the first turns a step at zero into a slope.
 */
function averaged(parts: Float64Array | undefined, width: number): Float64Array {
  if (parts === undefined) return Float64Array.from({ length: CELLS + 1 }, (_, cell) => Math.min(1, cell / width));
  const areas = new Float64Array(CELLS + 1);
  for (let cell = 1; cell <= CELLS; cell++) {
    areas[cell] = (areas[cell - 1] ?? 0) + ((parts[cell - 1] ?? 0) + (parts[cell] ?? 0)) / 2;
  }
  const areaUntil = (place: number): number => {
    if (place <= 0) return 0;
    const cell = Math.min(CELLS - 1, Math.floor(place));
    const rest = place - cell;
    const from = parts[cell] ?? 0;
    const to = parts[cell + 1] ?? 0;
    return (areas[cell] ?? 0) + rest * (from + ((to - from) * rest) / 2);
  };
  return Float64Array.from({ length: CELLS + 1 }, (_, cell) => (areaUntil(cell) - areaUntil(cell - width)) / width);
}

function tabulated(parts: Float64Array, leastMs: number, cellMs: number, meanMs: number): WaitDistribution {
  return {
    meanMs,
    percentileMs: (part) => {
      const above = parts.findIndex((each) => each >= part - 1e-12);
      const cell = Math.max(1, above);
      const from = parts[Math.max(1, above) - 1] ?? 0;
      const to = parts[Math.max(1, above)] ?? 1;
      const rest = to > from ? Math.max(0, (part - from) / (to - from)) : 0;
      return leastMs + (cell - 1 + rest) * cellMs;
    },
    atMost: (ms) => {
      const place = (ms - leastMs) / cellMs;
      if (place < 0) return 0;
      const cell = Math.min(CELLS - 1, Math.floor(place));
      const from = parts[cell] ?? 0;
      const to = parts[cell + 1] ?? 1;
      return Math.min(1, from + (to - from) * Math.min(1, place - cell));
    },
  };
}

function certain(ms: number): WaitDistribution {
  return { meanMs: ms, percentileMs: () => ms, atMost: (limitMs) => (limitMs >= ms ? 1 : 0) };
}

function drawnWaits(policy: RetryPolicy, prng: Prng): readonly WaitDistribution[] {
  const wait = new WaitDraw(policy);
  const waits = new Float64Array(DRAWS);
  const totals = new Float64Array(DRAWS);
  return Array.from({ length: policy.maxAttempts - 1 }, (_, index) => {
    for (let draw = 0; draw < DRAWS; draw++) {
      const waitMs = wait.nextMs(index + 1, waits[draw] ?? 0, prng);
      waits[draw] = waitMs;
      totals[draw] = (totals[draw] ?? 0) + waitMs;
    }
    return measured(totals.slice().sort());
  });
}

function measured(sorted: Float64Array): WaitDistribution {
  return {
    meanMs: sorted.reduce((sum, ms) => sum + ms, 0) / sorted.length,
    percentileMs: (part) => sorted[Math.min(sorted.length - 1, Math.floor(part * sorted.length))] ?? 0,
    atMost: (ms) => {
      const above = sorted.findIndex((each) => each > ms);
      return above === -1 ? 1 : above / sorted.length;
    },
  };
}
