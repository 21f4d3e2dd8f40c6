import { expect, test } from 'vitest';
import { around, moved, zoomed } from './stretch.ts';

const ends = { lengthPx: 8000, screenPx: 1000 };
const whole = { fromPx: 0, toPx: 8000 };

test('a zoom leaves what is under the pointer where it is', () => {
  expect(zoomed(whole, 2, 0.25, ends)).toEqual({ fromPx: 1000, toPx: 5000 });
  expect(zoomed({ fromPx: 1000, toPx: 5000 }, 0.5, 0.25, ends)).toEqual(whole);
});

test('nothing leads out of the picture, or so near that nothing is in view', () => {
  expect(zoomed({ fromPx: 7000, toPx: 8000 }, 0.5, 0, ends)).toEqual({ fromPx: 6000, toPx: 8000 });
  expect(zoomed(whole, 1e-9, 0.5, ends)).toEqual(whole);
  const nearest = zoomed(whole, 1e9, 0.5, ends);
  expect(nearest.toPx - nearest.fromPx).toBeCloseTo(1000 / 64, 6);
  expect(moved({ fromPx: 100, toPx: 1100 }, -1, ends)).toEqual({ fromPx: 0, toPx: 1000 });
  expect(moved({ fromPx: 6000, toPx: 7000 }, 9, ends)).toEqual({ fromPx: 7000, toPx: 8000 });
});

test('what matters is shown in natural size, with what led to it', () => {
  expect(around({ fromPx: 4000, toPx: 4100 }, ends)).toEqual({ fromPx: 3550, toPx: 4550 });
  expect(around({ fromPx: 2000, toPx: 3200 }, ends)).toEqual({ fromPx: 1970, toPx: 3230 });
  expect(around({ fromPx: 0, toPx: 7900 }, ends)).toEqual({ fromPx: 7000, toPx: 8000 });
});
