/**
 * How long a failover takes, as the sum of its parts: the shortest and the longest exactly, what lies between by
 * sampling every part uniformly and independently. An upper end holds for a first attempt that succeeds.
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
  const draw = createPrng(seed);
  const once = (): Milliseconds =>
    parts.reduce((sum, { minMs, maxMs }) => sum + minMs + draw.nextFloat() * (maxMs - minMs), 0);
  return Float64Array.from({ length: trials }, once).sort();
}
