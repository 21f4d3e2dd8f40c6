import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { DrawsAhead } from './draws-ahead.ts';

const DRAWS = 1_000_000;

/**
 * Abramowitz and Stegun, Handbook of Mathematical Functions, table 26.1: how many of all values lie above. The tail
 * begins at 3.44 deviations.
 */
const ABOVE = [
  [0, 0.5],
  [0.25, 0.4012936743],
  [1, 0.1586552539],
  [2, 0.0227501319],
  [3, 0.001349898],
  [3.5, 0.0002326291],
  [4, 0.0000316712],
] as const;

test('as many values lie beyond each place, on both sides, as the normal distribution says', () => {
  const draws = new DrawsAhead(createPrng(20));
  const values = Float64Array.from({ length: DRAWS }, () => draws.nextNormal());
  for (const [place, chance] of ABOVE) {
    const deviation = Math.sqrt(DRAWS * chance * (1 - chance));
    for (const side of [1, -1]) {
      const beyond = values.reduce((count, value) => count + (side * value > place ? 1 : 0), 0);
      expect(Math.abs(beyond - DRAWS * chance), `${side * place}`).toBeLessThan(4 * deviation);
    }
  }
});

test('uniform values are the words of the generator, as parts of one', () => {
  const draws = new DrawsAhead(createPrng(3));
  const prng = createPrng(3);
  for (let draw = 0; draw < 1000; draw++) expect(draws.nextFloat()).toBe(prng.nextUint32() / 2 ** 32);
});
