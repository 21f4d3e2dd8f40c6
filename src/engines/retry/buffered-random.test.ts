import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { BufferedRandom } from './buffered-random.ts';

const SAMPLES = 1_000_000;

/**
 * Upper tail probabilities from Abramowitz and Stegun, Handbook of Mathematical Functions, table 26.1. The points cover
 * both the ziggurat's layers and its tail.
 */
const TAIL_PROBABILITIES = [
  [0, 0.5],
  [0.25, 0.4012936743],
  [1, 0.1586552539],
  [2, 0.0227501319],
  [3, 0.001349898],
  [3.5, 0.0002326291],
  [4, 0.0000316712],
] as const;

test('both tails match the normal distribution', () => {
  const random = new BufferedRandom(createPrng(20));
  const values = Float64Array.from({ length: SAMPLES }, () => random.nextNormal());
  for (const [z, probability] of TAIL_PROBABILITIES) {
    const deviation = Math.sqrt(SAMPLES * probability * (1 - probability));
    for (const sign of [1, -1]) {
      const beyond = values.reduce((count, value) => count + (sign * value > z ? 1 : 0), 0);
      expect(Math.abs(beyond - SAMPLES * probability), `${sign * z}`).toBeLessThan(4 * deviation);
    }
  }
});

test('uniform values are the generator’s words scaled to [0, 1)', () => {
  const random = new BufferedRandom(createPrng(3));
  const rng = createPrng(3);
  for (let index = 0; index < 1000; index++) expect(random.nextFloat()).toBe(rng.nextUint32() / 2 ** 32);
});
