import { expect, test } from 'vitest';
import { panRange, rangeAround, zoomRange } from './viewport.ts';

const bounds = { lengthPx: 8000, screenPx: 1000 };
const whole = { fromPx: 0, toPx: 8000 };

test('zooming keeps the point under the pointer fixed', () => {
  expect(zoomRange(whole, 2, 0.25, bounds)).toEqual({ fromPx: 1000, toPx: 5000 });
  expect(zoomRange({ fromPx: 1000, toPx: 5000 }, 0.5, 0.25, bounds)).toEqual(whole);
});

test('clamps the range to the diagram and to the maximum zoom', () => {
  expect(zoomRange({ fromPx: 7000, toPx: 8000 }, 0.5, 0, bounds)).toEqual({ fromPx: 6000, toPx: 8000 });
  expect(zoomRange(whole, 1e-9, 0.5, bounds)).toEqual(whole);
  const nearest = zoomRange(whole, 1e9, 0.5, bounds);
  expect(nearest.toPx - nearest.fromPx).toBeCloseTo(1000 / 64, 6);
  expect(panRange({ fromPx: 100, toPx: 1100 }, -1, bounds)).toEqual({ fromPx: 0, toPx: 1000 });
  expect(panRange({ fromPx: 6000, toPx: 7000 }, 9, bounds)).toEqual({ fromPx: 7000, toPx: 8000 });
});

test('shows the focus at natural size, or its end if it is too long', () => {
  expect(rangeAround({ fromPx: 4000, toPx: 4100 }, bounds)).toEqual({ fromPx: 3550, toPx: 4550 });
  expect(rangeAround({ fromPx: 2000, toPx: 3200 }, bounds)).toEqual({ fromPx: 1970, toPx: 3230 });
  expect(rangeAround({ fromPx: 0, toPx: 7900 }, bounds)).toEqual({ fromPx: 7000, toPx: 8000 });
});
