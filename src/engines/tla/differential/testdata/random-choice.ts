import type { Prng } from '../../../../kernel/prng.ts';

export function pick<Item>(rng: Prng, items: readonly Item[]): Item {
  return items[rng.nextInt(items.length)] as Item;
}

/** Between `min` and `max` items. */
export function randomList<Item>(rng: Prng, min: number, max: number, make: (index: number) => Item): Item[] {
  return Array.from({ length: min + rng.nextInt(max - min + 1) }, (_, index) => make(index));
}

export function range(from: number, to: number): number[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, index) => from + index);
}
