import type { Prng } from '../../../../kernel/prng.ts';

/** A random permutation of 0 to `count` - 1 (Fisher-Yates). */
export function shuffled(count: number, rng: Prng): number[] {
  const order = Array.from({ length: count }, (_, index) => index);
  for (let index = count - 1; index > 0; index--) {
    const other = rng.nextInt(index + 1);
    [order[index], order[other]] = [order[other] as number, order[index] as number];
  }
  return order;
}
