/**
 * One-way message delays in integer microseconds, sampled from each link's own random stream. Called for every message,
 * so a sample uses at most two random numbers and no allocation.
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { Milliseconds } from '../../../kernel/units.ts';

export interface DelayModel {
  /** The delay of one message on the link, in integer microseconds. */
  sampleUs(from: number, to: number, rng: Prng): number;
}

const US_PER_MS = 1000;
/** Normal samples are clamped to this many standard deviations, to keep delays plausible. */
const DEVIATIONS_MAX = 6;

export function constantDelay(ms: Milliseconds): DelayModel {
  const us = Math.round(ms * US_PER_MS);
  return { sampleUs: () => us };
}

export function uniformDelay(minMs: Milliseconds, maxMs: Milliseconds): DelayModel {
  const minUs = Math.round(minMs * US_PER_MS);
  const scale = ((maxMs - minMs) * US_PER_MS) / 0x100000000;
  return { sampleUs: (_from, _to, rng) => minUs + Math.round(rng.nextUint32() * scale) };
}

/** `minMs` plus an exponential delay with mean `meanAboveMs`. */
export function exponentialDelay(minMs: Milliseconds, meanAboveMs: Milliseconds): DelayModel {
  const minUs = minMs * US_PER_MS;
  const meanUs = meanAboveMs * US_PER_MS;
  return { sampleUs: (_from, _to, rng) => Math.round(minUs - meanUs * Math.log(1 - rng.nextFloat())) };
}

/** Never below `floorMs`. */
export function normalDelay(meanMs: Milliseconds, deviationMs: Milliseconds, floorMs: Milliseconds = 0): DelayModel {
  return {
    sampleUs: (_from, _to, rng) =>
      Math.round(Math.max(floorMs, meanMs + deviationMs * standardNormal(rng)) * US_PER_MS),
  };
}

export function lognormalDelay(medianMs: Milliseconds, sigma: number): DelayModel {
  return { sampleUs: (_from, _to, rng) => Math.round(medianMs * Math.exp(sigma * standardNormal(rng)) * US_PER_MS) };
}

/** A constant delay per pair: `oneWayMs[from][to]`. */
export function matrixDelay(oneWayMs: readonly (readonly Milliseconds[])[]): DelayModel {
  const us = oneWayMs.map((row) => row.map((ms) => Math.round(ms * US_PER_MS)));
  return { sampleUs: (from, to) => us[from]?.[to] ?? 0 };
}

/** G. Box, M. Muller, "A Note on the Generation of Random Normal Deviates", Ann. Math. Statist. 29(2), 1958. */
function standardNormal(rng: Prng): number {
  const radius = Math.sqrt(-2 * Math.log(1 - rng.nextFloat()));
  return Math.max(-DEVIATIONS_MAX, Math.min(DEVIATIONS_MAX, radius * Math.cos(2 * Math.PI * rng.nextFloat())));
}
