/**
 * Samples delays from any distribution in a few nanoseconds, using a quantile table.
 *
 * The table splits the distribution into 4,096 cells of equal probability. One random number selects a cell and an
 * offset in it, with linear interpolation. The slowest 1/64 has its own table, and so does the slowest 1/64 of that,
 * which resolves the tail down to 1 in 16.8 million. Cell probabilities are exact; only the offset is approximate.
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { DelayDistribution } from './delay-distribution.ts';

const CELL_BITS = 12;
const CELLS = 1 << CELL_BITS;
const OFFSET_BITS = 32 - CELL_BITS;
const OFFSET_MASK = (1 << OFFSET_BITS) - 1;
const OFFSET_SCALE = 2 ** -OFFSET_BITS;
const SLOWEST_CELLS = 64;

/** Relative precision of the quantile search. */
const PRECISION = 1e-6;
/** The initial step of the quantile search when it starts from zero. */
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

  /** Fills the array with samples. */
  fill(delaysMs: Float64Array, rng: Prng): void {
    const { all } = this;
    if (this.words.length !== delaysMs.length) this.words = new Uint32Array(delaysMs.length);
    const { words } = this;
    rng.fillUint32(words);
    for (let index = 0; index < delaysMs.length; index++) {
      const bits = words[index] as number;
      const cell = bits >>> OFFSET_BITS;
      if (cell < SLOWEST_CELLS) {
        delaysMs[index] = this.sampleTail(rng);
        continue;
      }
      const slower = all[cell] as number;
      delaysMs[index] = slower + ((all[cell + 1] as number) - slower) * ((bits & OFFSET_MASK) * OFFSET_SCALE);
    }
  }

  private sampleTail(rng: Prng): number {
    const bits = rng.nextUint32();
    return bits >>> OFFSET_BITS < SLOWEST_CELLS ? delayAt(this.slowest, rng.nextUint32()) : delayAt(this.slow, bits);
  }
}

function delayAt(quantiles: Float64Array, bits: number): number {
  const cell = bits >>> OFFSET_BITS;
  const slower = quantiles[cell] as number;
  return slower + ((quantiles[cell + 1] as number) - slower) * ((bits & OFFSET_MASK) * OFFSET_SCALE);
}

/**
 * The delays exceeded with each multiple of share / CELLS, slowest first. The slowest cell is truncated at half its
 * probability, because the distribution may be unbounded.
 */
function quantilesOf(distribution: DelayDistribution, share: number): Float64Array {
  const quantiles = new Float64Array(CELLS + 1);
  let ms = 0;
  for (let cell = CELLS; cell >= 0; cell--) {
    ms = inverseSurvival(distribution, (share * Math.max(cell, 0.5)) / CELLS, ms);
    quantiles[cell] = ms;
  }
  return quantiles;
}

/**
 * The delay that is exceeded with `probability`, found by exponential and binary search from the lower bound `fromMs`.
 */
function inverseSurvival(distribution: DelayDistribution, probability: number, fromMs: number): number {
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
