/**
 * Draws delays from any distribution in a few nanoseconds, by a table of its quantiles.
 *
 * The table cuts the distribution into 4,096 cells of equal probability. One random number picks the cell and the place
 * in it; within a cell delays are spread evenly. The slowest 64th has a table of its own, and so has the slowest 64th
 * of that, so tails are followed down to 1 in 16.8 million. Cells have their exact probability; only the place within
 * one is approximate.
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { DelayDistribution } from './delay-distribution.ts';

const CELL_BITS = 12;
const CELLS = 1 << CELL_BITS;
const PLACE_BITS = 32 - CELL_BITS;
const PLACE_MASK = (1 << PLACE_BITS) - 1;
const PLACE_SCALE = 2 ** -PLACE_BITS;
const SLOWEST_CELLS = 64;

/** Relative width at which the search for a quantile ends. */
const PRECISION = 1e-6;
/** The first step of that search from nothing. */
const SHORTEST_MS = 1e-6;

export class DelayTable {
  private readonly all: Float64Array;
  private readonly slow: Float64Array;
  private readonly slowest: Float64Array;
  private words = new Uint32Array(0);

  constructor(distribution: DelayDistribution) {
    const slowShare = SLOWEST_CELLS / CELLS;
    this.all = quantilesOf(distribution, 1);
    this.slow = quantilesOf(distribution, slowShare);
    this.slowest = quantilesOf(distribution, slowShare ** 2);
  }

  /** Draws as many delays as there is room for. */
  fill(delaysMs: Float64Array, prng: Prng): void {
    const { all } = this;
    if (this.words.length !== delaysMs.length) this.words = new Uint32Array(delaysMs.length);
    const { words } = this;
    prng.fillUint32(words);
    for (let index = 0; index < delaysMs.length; index++) {
      const bits = words[index] as number;
      const cell = bits >>> PLACE_BITS;
      if (cell < SLOWEST_CELLS) {
        delaysMs[index] = this.drawSlow(prng);
        continue;
      }
      const slower = all[cell] as number;
      delaysMs[index] = slower + ((all[cell + 1] as number) - slower) * ((bits & PLACE_MASK) * PLACE_SCALE);
    }
  }

  private drawSlow(prng: Prng): number {
    const bits = prng.nextUint32();
    return bits >>> PLACE_BITS < SLOWEST_CELLS ? delayAt(this.slowest, prng.nextUint32()) : delayAt(this.slow, bits);
  }
}

function delayAt(quantiles: Float64Array, bits: number): number {
  const cell = bits >>> PLACE_BITS;
  const slower = quantiles[cell] as number;
  return slower + ((quantiles[cell + 1] as number) - slower) * ((bits & PLACE_MASK) * PLACE_SCALE);
}

/**
 * The delays that are exceeded with each multiple of share / CELLS, from the slowest on. The slowest cell ends where
 * half of its probability is left, as there may be no longest delay.
 */
function quantilesOf(distribution: DelayDistribution, share: number): Float64Array {
  const quantiles = new Float64Array(CELLS + 1);
  let ms = 0;
  for (let cell = CELLS; cell >= 0; cell--) {
    ms = exceededWith(distribution, (share * Math.max(cell, 0.5)) / CELLS, ms);
    quantiles[cell] = ms;
  }
  return quantiles;
}

/** The delay that is exceeded with `probability`, known to be at least `fromMs`: by doubling, then halving. */
function exceededWith(distribution: DelayDistribution, probability: number, fromMs: number): number {
  if (distribution(fromMs) <= probability) return fromMs;
  let low = fromMs;
  let step = Math.max(fromMs * 2 ** -10, SHORTEST_MS);
  while (distribution(low + step) > probability) {
    low += step;
    step *= 2;
  }
  let high = low + step;
  while (high - low > PRECISION * high) {
    const middle = (low + high) / 2;
    if (distribution(middle) > probability) low = middle;
    else high = middle;
  }
  return high;
}
