import { expect, test } from 'vitest';
import { type InView, type LaneView, viewsOf } from './in-view.ts';
import type { Arrow, LanePicture, Mark, Span } from './lane-picture.ts';

const COUNT = 100_000;
const SCREEN_PX = 1000;
const numbers = Array.from({ length: COUNT }, (_, index) => index);

/** Each thing is 10 px long, and 10 px after the one before. */
const bars = numbers.map(
  (index): Span => ({
    lane: index % 4,
    fromPx: index * 10,
    toPx: index * 10 + 10,
    topPx: 5,
    heightPx: 22,
    look: { tone: index === 70_000 ? 'alarm' : 'plain' },
  }),
);
const messages = numbers.map(
  (index): Arrow => ({
    from: { lane: index % 4, xPx: index * 10, yPx: 0 },
    to: { lane: (index + 1) % 4, xPx: index * 10 + 10, yPx: 0 },
    look: { tone: 'message' },
    end: 'arrived',
  }),
);
const marks = numbers.map((index): Mark => ({ lane: 0, xPx: index * 10, yPx: 0, look: { tone: 'small' } }));

const picture: LanePicture = {
  title: '',
  head: [],
  foot: [],
  moments: [],
  spans: [],
  arrows: [],
  marks: [],
  ticksOf: () => [],
  lanes: [0, 1, 2, 3].map((lane) => ({ name: `${lane}`, heightPx: 40 })),
  lengthPx: COUNT * 10,
};

function look(things: Partial<LanePicture>, fromPx: number, toPx: number, view: Partial<LaneView> = {}): InView {
  const seen = { stretch: { fromPx, toPx }, widthPx: SCREEN_PX, ...view };
  return viewsOf({ ...picture, ...things })(seen, SCREEN_PX, () => true);
}

test('far away, many things are a few columns that stand for all of them', () => {
  const { spans, arrows, marks: points, together } = look({ arrows: messages, marks }, 0, COUNT * 10);
  expect([arrows, points]).toEqual([[], []]);
  expect(spans.length).toBeLessThan((4 * SCREEN_PX) / 5);
  const counts = spans.map(({ hover }) => Number(/^[\d,]+/.exec(hover?.() ?? '')?.[0].replace(',', '')));
  expect(counts.reduce((sum, count) => sum + count, 0)).toBe(2 * COUNT);
  expect(together).toBe(2 * COUNT);
});

test('what went wrong and what is chosen stand out of any crowd', () => {
  const chosen = messages[123];
  const { spans, arrows } = look({ spans: bars, arrows: messages }, 0, COUNT * 10, { chosen });
  expect(spans.filter(({ look: { tone } }) => tone !== 'crowd')).toMatchObject([
    { look: { tone: 'alarm' }, fromPx: 700 },
  ]);
  expect(arrows).toMatchObject([{ singled: 'ln-chosen' }]);
});

test('a column that holds something found says so', () => {
  const { spans } = look({ spans: bars }, 0, COUNT * 10, { found: new Set(bars.slice(500, 501)) });
  expect(spans.filter(({ singled }) => singled === 'ln-found')).toHaveLength(1);
});

test('close enough, each thing is there for itself, in its place, and nothing else', () => {
  const { spans, arrows, together } = look({ spans: bars, arrows: messages }, 5000, 5500);
  expect(together).toBe(0);
  expect(spans.filter(({ fromPx }) => fromPx >= 0 && fromPx < SCREEN_PX)).toHaveLength(50);
  expect(arrows.find(({ from }) => from.xPx === 200)).toMatchObject({ from: { lane: 510 % 4 }, to: { xPx: 220 } });
});

test('marks on the same pixels are one, which tells of all', () => {
  const two = [0, 1, 30].map(
    (xPx): Mark => ({ lane: 0, xPx, yPx: 0, look: { tone: 'dot' }, hover: () => `at ${xPx}` }),
  );
  const { marks: points } = look({ marks: two }, 0, SCREEN_PX);
  expect(points.map(({ hover }) => hover?.())).toEqual(['at 0\nat 1', 'at 30']);
});
