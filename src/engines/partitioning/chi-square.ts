/**
 * Converts between values of a central or noncentral chi-square distribution and normal z-scores.
 *
 * M. Sankaran, "Approximations to the non-central chi-square distribution", Biometrika 50, 1963; in the central case
 * this is the Wilson-Hilferty cube root. Accurate to about 0.01 standard deviations for three or more degrees of
 * freedom. Twice a gamma variable of shape v has 2v degrees of freedom.
 */

/** The z-score of a two-sided 95% interval. */
export const DEVIATIONS_95 = 1.96;

const BISECTION_STEPS = 60;

export function chiSquareDeviations(value: number, degrees: number, noncentrality = 0): number {
  const [once, twice, thrice] = [1, 2, 3].map((times) => degrees + times * noncentrality) as [number, number, number];
  const power = 1 - (2 * once * thrice) / (3 * twice * twice);
  const spread = twice / (once * once);
  const skew = (power - 1) * (1 - 3 * power);
  const mean = 1 + power * spread * (power - 1 - ((2 - power) * skew * spread) / 2);
  return ((value / once) ** power - mean) / (power * Math.sqrt(2 * spread) * (1 + (skew * spread) / 2));
}

/** The chi-square value at the given z-score. */
export function chiSquareValue(deviations: number, degrees: number): number {
  return Math.max(0, 1 - 2 / (9 * degrees) + deviations * Math.sqrt(2 / (9 * degrees))) ** 3 * degrees;
}

/** The noncentrality at which `value` has the given z-score; 0 if the z-score is lower even in the central case. */
export function noncentralityOf(value: number, degrees: number, deviations: number): number {
  let low = 0;
  let high = 4 * (value + degrees + 10 * deviations ** 2);
  for (let step = 0; step < BISECTION_STEPS; step++) {
    const middle = (low + high) / 2;
    if (chiSquareDeviations(value, degrees, middle) > deviations) low = middle;
    else high = middle;
  }
  return low;
}
