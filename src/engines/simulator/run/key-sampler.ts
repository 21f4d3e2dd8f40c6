/**
 * Samples workload keys, either uniformly or from a Zipf distribution (key k has weight 1/(k+1)^s), by inverting the
 * cumulative weights.
 */
import type { Prng } from '../../../kernel/prng.ts';

export function keySampler(keys: number, zipf: number): (rng: Prng) => number {
  if (zipf === 0) return (rng) => rng.nextInt(keys);
  const cumulative: number[] = [];
  let total = 0;
  for (let key = 0; key < keys; key++) {
    total += (key + 1) ** -zipf;
    cumulative.push(total);
  }
  return (rng) => {
    const at = rng.nextFloat() * total;
    const key = cumulative.findIndex((each) => at < each);
    return key === -1 ? keys - 1 : key;
  };
}
