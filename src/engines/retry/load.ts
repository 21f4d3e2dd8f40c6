/**
 * What retries do for callers and to servers when attempts fail by chance, each with the same probability: closed
 * forms.
 *
 * With n attempts and failures of probability p a call succeeds with 1 − pⁿ and makes (1 − pⁿ)/(1 − p) attempts. Layers
 * that each retry multiply: a call through layers of n₁, n₂, … attempts reaches the last server as often as one with
 * n₁·n₂·… attempts. Failures that come together, as in an overload, are worse: see `overload.ts`.
 */

export function successProbability(maxAttempts: number, failureProbability: number): number {
  return 1 - failureProbability ** maxAttempts;
}

/**
 * The same where attempt k + 1 is made only with the probability `made[k]`, because a deadline may come first: the sum
 * of pᵏ(1 − p)·made[k].
 */
export function successInTime(made: readonly number[], failureProbability: number): number {
  if (made.every((probability) => probability === 1)) return successProbability(made.length, failureProbability);
  return made.reduce((sum, inTime, k) => sum + failureProbability ** k * (1 - failureProbability) * inTime, 0);
}

/** Attempts that the server sees for each call. */
export function attemptsPerCall(maxAttempts: number, failureProbability: number): number {
  if (failureProbability === 1) return maxAttempts;
  return (1 - failureProbability ** maxAttempts) / (1 - failureProbability);
}

/** How many attempts one call causes at the last server while everything fails there. */
export function layeredAttempts(layers: readonly number[]): number {
  return layers.reduce((product, attempts) => product * attempts, 1);
}
