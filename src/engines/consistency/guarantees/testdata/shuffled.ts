import type { Prng } from '../../../../kernel/prng.ts';

/** The numbers below `count` in random order (Fisher and Yates). */
export function shuffled(count: number, prng: Prng): number[] {
  const order = Array.from({ length: count }, (_, index) => index);
  for (let index = count - 1; index > 0; index--) {
    const other = prng.nextInt(index + 1);
    [order[index], order[other]] = [order[other] as number, order[index] as number];
  }
  return order;
}
