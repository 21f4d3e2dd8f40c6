/**
 * Statistics on pass rates. Proportions get a Wilson interval (1927), which stays within [0, 1] and is valid for small
 * samples. Two arms are compared question by question: only the questions on which they differ are evidence, and if the
 * arms are equally good, each difference is a fair coin toss (McNemar's exact test). Repeats are not additional
 * questions; they only measure an arm's pass rate on one question more precisely.
 */

export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** The 97.5% quantile of the normal distribution, for 95% intervals. */
const Z = 1.959_963_984_540_054;

export function wilsonInterval(passed: number, total: number): Interval {
  if (total === 0) return { low: 0, high: 1 };
  const share = passed / total;
  const spread = Z * Math.sqrt((share * (1 - share)) / total + (Z * Z) / (4 * total * total));
  const scale = 1 + (Z * Z) / total;
  const center = share + (Z * Z) / (2 * total);
  return { low: Math.max(0, (center - spread) / scale), high: Math.min(1, (center + spread) / scale) };
}

/** Unbiased estimate of the probability that at least one of `k` answers is correct (Chen et al. 2021). */
export function passAtK(passed: number, total: number, k: number): number {
  return 1 - allMarkedProbability(total - passed, total, k);
}

/** Probability that all of `k` answers are correct (Yao et al. 2024). */
export function passHatK(passed: number, total: number, k: number): number {
  return allMarkedProbability(passed, total, k);
}

/** The probability that `k` items sampled without replacement from `total` are all among the `marked` items. */
function allMarkedProbability(marked: number, total: number, k: number): number {
  let share = 1;
  for (let drawn = 0; drawn < k; drawn += 1) share *= Math.max(0, marked - drawn) / (total - drawn);
  return share;
}

/** Probability of a split at least as uneven as `better` to `worse` if both were equally likely; two-sided. */
export function exactMcNemar(better: number, worse: number): number {
  const differing = better + worse;
  let term = 0.5 ** differing;
  let tail = 0;
  for (let heads = 0; heads <= Math.min(better, worse); heads += 1) {
    tail += term;
    term *= (differing - heads) / (heads + 1);
  }
  return Math.min(1, 2 * tail);
}
