/**
 * Closed forms for success probability and load when attempts fail independently with equal probability.
 *
 * With n attempts and failure probability p, a call succeeds with probability 1 − pⁿ and makes (1 − pⁿ)/(1 − p)
 * attempts on average. Retry layers multiply: layers with n₁, n₂, … attempts load the last server like one layer with
 * n₁·n₂·… attempts. Correlated failures, as in an overload, are worse; see `overload.ts`.
 */

export function successProbability(maxAttempts: number, failureProbability: number): number {
  return 1 - failureProbability ** maxAttempts;
}

/**
 * Success probability when a deadline allows attempt k + 1 only with probability `inTimeProbabilities[k]`: the sum of
 * pᵏ(1 − p)·inTimeProbabilities[k].
 */
export function successInTime(inTimeProbabilities: readonly number[], failureProbability: number): number {
  if (inTimeProbabilities.every((probability) => probability === 1))
    return successProbability(inTimeProbabilities.length, failureProbability);
  return inTimeProbabilities.reduce(
    (sum, inTime, k) => sum + failureProbability ** k * (1 - failureProbability) * inTime,
    0,
  );
}

/** Attempts that the server sees for each call. */
export function attemptsPerCall(maxAttempts: number, failureProbability: number): number {
  if (failureProbability === 1) return maxAttempts;
  return (1 - failureProbability ** maxAttempts) / (1 - failureProbability);
}

/** Attempts per call at the last server while it fails every request. */
export function layeredAttempts(layers: readonly number[]): number {
  return layers.reduce((product, attempts) => product * attempts, 1);
}
