/**
 * What a second attempt after a while does to the slowest calls, and what it costs: J. Dean, L. A. Barroso, "The Tail
 * at Scale", CACM 56(2), 2013.
 *
 * Latencies follow the log-logistic distribution through the given median and 99th percentile, whose tail is as heavy
 * as that of real services; the two attempts are independent. Then a call takes longer than t with S(t)·S(t − d), and
 * S(d) of the calls are sent twice.
 */
export interface Latency {
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** The part of the answers that take longer. */
export function slowerThan({ p50Ms, p99Ms }: Latency, ms: number): number {
  const shape = Math.log(99) / Math.log(p99Ms / p50Ms);
  return ms <= 0 ? 1 : 1 / (1 + (ms / p50Ms) ** shape);
}

/** The latency that this part of the answers, below 1, does not exceed. */
export function latencyPercentileMs({ p50Ms, p99Ms }: Latency, part: number): number {
  return p50Ms * (part / (1 - part)) ** (Math.log(p99Ms / p50Ms) / Math.log(99));
}

/** The same where a second attempt is sent after `hedgeAfterMs`, by bisection. */
export function hedgedPercentileMs(latency: Latency, hedgeAfterMs: number, part: number): number {
  let lowMs = 0;
  let highMs = latencyPercentileMs(latency, part);
  for (let step = 0; step < BISECTIONS; step++) {
    const middleMs = (lowMs + highMs) / 2;
    const slower = slowerThan(latency, middleMs) * slowerThan(latency, middleMs - hedgeAfterMs);
    if (slower > 1 - part) lowMs = middleMs;
    else highMs = middleMs;
  }
  return highMs;
}

const BISECTIONS = 50;
