import { expect, test } from 'vitest';
import { PURPOSES, type Purpose, streamOf } from './streams.ts';

test('every purpose and index has its own stream', () => {
  const purposes = Object.keys(PURPOSES) as Purpose[];
  const starts = [0, 1, 2 ** 40].flatMap((seed) =>
    purposes.flatMap((purpose) =>
      Array.from({ length: 100 }, (_, index) => {
        const stream = streamOf(seed, purpose, index);
        return `${stream.nextUint32()}/${stream.nextUint32()}`;
      }),
    ),
  );
  expect(new Set(starts).size).toBe(starts.length);
});

test('stream values are pinned, so that replay tokens stay valid', () => {
  const stream = streamOf(42, 'link', 7);
  expect([stream.nextUint32(), stream.nextUint32(), stream.nextUint32()]).toMatchInlineSnapshot(`
    [
      1872805699,
      2903938399,
      1115004419,
    ]
  `);
});

test('adjacent seeds and links give uniform values', () => {
  const samples = Array.from({ length: 4000 }, (_, index) =>
    streamOf(index % 40, 'link', Math.floor(index / 40)).nextFloat(),
  );
  const mean = samples.reduce((sum, sample) => sum + sample, 0) / samples.length;
  // The mean of 4,000 uniform samples has a standard deviation of 0.0046.
  expect(Math.abs(mean - 0.5)).toBeLessThan(0.02);
});
