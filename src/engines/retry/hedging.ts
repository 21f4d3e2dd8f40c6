/**
 * The effect of hedged requests on tail latency, and their extra load: J. Dean, L. A. Barroso, "The Tail at Scale",
 * CACM 56(2), 2013.
 *
 * Latency follows a log-logistic distribution fitted to the median and the 99th percentile, whose heavy tail resembles
 * that of real services. The two attempts are independent. With survival function S and hedge delay d, a call takes
 * longer than t with probability S(t)·S(t − d), and a fraction S(d) of the calls is sent twice.
 */
export interface Latency {
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** The fraction of responses that take longer than `ms`. */
export function slowerThan({ p50Ms, p99Ms }: Latency, ms: number): number {
  const shape = Math.log(99) / Math.log(p99Ms / p50Ms);
  return ms <= 0 ? 1 : 1 / (1 + (ms / p50Ms) ** shape);
}

/** The latency at a quantile below 1. */
export function latencyPercentileMs({ p50Ms, p99Ms }: Latency, quantile: number): number {
  return p50Ms * (quantile / (1 - quantile)) ** (Math.log(p99Ms / p50Ms) / Math.log(99));
}

/** The latency at a quantile when a second attempt is sent after `hedgeAfterMs`, found by bisection. */
export function hedgedPercentileMs(latency: Latency, hedgeAfterMs: number, quantile: number): number {
  let lowMs = 0;
  let highMs = latencyPercentileMs(latency, quantile);
  for (let step = 0; step < BISECTIONS; step++) {
    const middleMs = (lowMs + highMs) / 2;
    const slower = slowerThan(latency, middleMs) * slowerThan(latency, middleMs - hedgeAfterMs);
    if (slower > 1 - quantile) lowMs = middleMs;
    else highMs = middleMs;
  }
  return highMs;
}

const BISECTIONS = 50;
