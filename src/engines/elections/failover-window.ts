/**
 * Failover duration as the sum of its phases. The minimum and maximum are exact; the distribution comes from sampling
 * each phase uniformly and independently. The maximum assumes that the first attempt succeeds.
 */
import { createPrng } from '../../kernel/prng.ts';
import type { Milliseconds, Seed } from '../../kernel/units.ts';

export interface TimedPart {
  readonly part: string;
  readonly minMs: Milliseconds;
  readonly maxMs: Milliseconds;
}

export interface TimedWindow {
  readonly until: string;
  readonly minMs: Milliseconds;
  readonly maxMs: Milliseconds;
  readonly parts: readonly TimedPart[];
}

export function sumParts(until: string, parts: readonly TimedPart[]): TimedWindow {
  const total = (of: (part: TimedPart) => Milliseconds): Milliseconds => parts.reduce((sum, part) => sum + of(part), 0);
  return { until, minMs: total(({ minMs }) => minMs), maxMs: total(({ maxMs }) => maxMs), parts };
}

/** Durations of `trials` failovers in ascending order. */
export function sampleWindow({ parts }: TimedWindow, trials: number, seed: Seed): Float64Array {
  const rng = createPrng(seed);
  const once = (): Milliseconds =>
    parts.reduce((sum, { minMs, maxMs }) => sum + minMs + rng.nextFloat() * (maxMs - minMs), 0);
  return Float64Array.from({ length: trials }, once).sort();
}
