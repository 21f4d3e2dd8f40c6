/** The random choices of a search strategy. */
import type { Prng } from '../../../../../kernel/prng.ts';

export class Dice {
  private readonly rng: Prng;

  constructor(rng: Prng) {
    this.rng = rng;
  }

  chance(probability: number): boolean {
    return this.rng.nextFloat() < probability;
  }

  /** Both bounds are inclusive. */
  between(min: number, max: number): number {
    return min + this.rng.nextInt(max - min + 1);
  }

  /** Every order of magnitude between the bounds is equally likely. The result has two significant digits. */
  logUniform(min: number, max: number): number {
    return Number((min * Math.exp(this.rng.nextFloat() * Math.log(Math.max(1, max / min)))).toPrecision(2));
  }

  pick<Item>(items: readonly Item[]): Item | undefined {
    return items.length === 0 ? undefined : items[this.rng.nextInt(items.length)];
  }

  weighted<Item>(choices: readonly (readonly [Item, number])[]): Item | undefined {
    let rest = this.rng.nextFloat() * choices.reduce((sum, [, weight]) => sum + weight, 0);
    for (const [item, weight] of choices) {
      rest -= weight;
      if (rest < 0) return item;
    }
    return undefined;
  }

  shuffle<Item>(items: readonly Item[]): Item[] {
    const rest = [...items];
    return items.flatMap(() => rest.splice(this.rng.nextInt(rest.length), 1));
  }
}
