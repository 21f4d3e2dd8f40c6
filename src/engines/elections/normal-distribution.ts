/**
 * The standard normal distribution, far into its tail: there the chances of late heartbeats lie.
 *
 * Near the middle the integral is a series, further out Laplace's continued fraction, 60 terms of either. The quantile
 * is found by halving, which is slow and sure; whoever draws many values uses {@link standardNormal}.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { Probability } from '../../kernel/units.ts';

const TERMS = 60;
/** From here on the continued fraction is exact to the last digits, and below it the series is. */
const FAR = 3;
/** Beyond it the tail is below the least number there is. */
const DEVIATIONS_MAX = 38;
const HALVINGS = 60;

/** The chance of a value above `deviations`. */
export function normalTail(deviations: number): Probability {
  if (deviations < 0) return 1 - normalTail(-deviations);
  const density = Math.exp((-deviations * deviations) / 2) / Math.sqrt(2 * Math.PI);
  return deviations < FAR ? 0.5 - density * series(deviations) : density / fraction(deviations);
}

/** The value that a share `below` of all stays under. */
export function normalQuantile(below: Probability): number {
  if (below < 0.5) return -normalQuantile(1 - below);
  let low = 0;
  let high = DEVIATIONS_MAX;
  for (let halving = 0; halving < HALVINGS; halving++) {
    const middle = (low + high) / 2;
    if (normalTail(middle) > 1 - below) low = middle;
    else high = middle;
  }
  return low;
}

/** G. Box, M. Muller, "A Note on the Generation of Random Normal Deviates", Ann. Math. Statist. 29(2), 1958. */
export function standardNormal(draw: Prng): number {
  return Math.sqrt(-2 * Math.log(1 - draw.nextFloat())) * Math.cos(2 * Math.PI * draw.nextFloat());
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
