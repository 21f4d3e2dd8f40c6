/**
 * How unusual a value of a chi-square distribution is, central or not, in standard deviations of a normal one.
 *
 * M. Sankaran, "Approximations to the non-central chi-square distribution", Biometrika 50, 1963; without noncentrality
 * it is Wilson and Hilferty's cube root. Good to about a hundredth of a deviation from three degrees of freedom on.
 * Twice a gamma variable of shape v has 2v degrees.
 */

/** 95% of a normal distribution lie within so many deviations. */
export const DEVIATIONS_95 = 1.96;

const HALVINGS = 60;

export function chiSquareDeviations(value: number, degrees: number, noncentrality = 0): number {
  const [once, twice, thrice] = [1, 2, 3].map((times) => degrees + times * noncentrality) as [number, number, number];
  const power = 1 - (2 * once * thrice) / (3 * twice * twice);
  const spread = twice / (once * once);
  const skew = (power - 1) * (1 - 3 * power);
  const mean = 1 + power * spread * (power - 1 - ((2 - power) * skew * spread) / 2);
  return ((value / once) ** power - mean) / (power * Math.sqrt(2 * spread) * (1 + (skew * spread) / 2));
}

/** The value that lies so many deviations out. */
export function chiSquareValue(deviations: number, degrees: number): number {
  return Math.max(0, 1 - 2 / (9 * degrees) + deviations * Math.sqrt(2 / (9 * degrees))) ** 3 * degrees;
}

/** The noncentrality under which `value` lies so many deviations out; 0 if even without any it is lower. */
export function noncentralityOf(value: number, degrees: number, deviations: number): number {
  let low = 0;
  let high = 4 * (value + degrees + 10 * deviations ** 2);
  for (let halving = 0; halving < HALVINGS; halving++) {
    const middle = (low + high) / 2;
    if (chiSquareDeviations(value, degrees, middle) > deviations) low = middle;
    else high = middle;
  }
  return low;
}
