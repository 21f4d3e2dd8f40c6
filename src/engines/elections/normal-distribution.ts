/**
 * The standard normal distribution, accurate far into the tail, where the probabilities of late heartbeats lie.
 *
 * The tail integral uses a power series near the mean and Laplace's continued fraction further out, 60 terms each. The
 * quantile uses bisection, which is robust but slow; use {@link standardNormal} for sampling.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { Probability } from '../../kernel/units.ts';

const TERMS = 60;
/** The continued fraction is accurate to double precision from here on, and the series below it. */
const CONTINUED_FRACTION_FROM = 3;
/** The tail probability underflows beyond this point. */
const DEVIATIONS_MAX = 38;
const BISECTION_STEPS = 60;

/** The probability of a value above `deviations`. */
export function normalTail(deviations: number): Probability {
  if (deviations < 0) return 1 - normalTail(-deviations);
  const density = Math.exp((-deviations * deviations) / 2) / Math.sqrt(2 * Math.PI);
  return deviations < CONTINUED_FRACTION_FROM ? 0.5 - density * series(deviations) : density / fraction(deviations);
}

/** The inverse of the cumulative distribution function. */
export function normalQuantile(below: Probability): number {
  if (below < 0.5) return -normalQuantile(1 - below);
  let low = 0;
  let high = DEVIATIONS_MAX;
  for (let step = 0; step < BISECTION_STEPS; step++) {
    const middle = (low + high) / 2;
    if (normalTail(middle) > 1 - below) low = middle;
    else high = middle;
  }
  return low;
}

/** G. Box, M. Muller, "A Note on the Generation of Random Normal Deviates", Ann. Math. Statist. 29(2), 1958. */
export function standardNormal(rng: Prng): number {
  return Math.sqrt(-2 * Math.log(1 - rng.nextFloat())) * Math.cos(2 * Math.PI * rng.nextFloat());
}

/** z + z³/3 + z⁵/(3·5) + … */
function series(z: number): number {
  let term = z;
  let sum = z;
  for (let odd = 3; odd < 2 * TERMS; odd += 2) {
    term *= (z * z) / odd;
    sum += term;
  }
  return sum;
}

/** z + 1/(z + 2/(z + 3/(z + …))) */
function fraction(z: number): number {
  let value = z;
  for (let level = TERMS; level > 0; level--) value = z + level / value;
  return value;
}
