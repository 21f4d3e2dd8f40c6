import { expect, test } from 'vitest';
import { type InView, type LaneView, viewsOf } from './in-view.ts';
import type { Arrow, LaneDiagram, Mark, Span } from './lane-diagram.ts';

const COUNT = 100_000;
const SCREEN_PX = 1000;
const numbers = Array.from({ length: COUNT }, (_, index) => index);

/** Each span is 10 px long and starts 10 px after the previous span. */
const bars = numbers.map(
  (index): Span => ({
    lane: index % 4,
    fromPx: index * 10,
    toPx: index * 10 + 10,
    topPx: 5,
    heightPx: 22,
    style: { tone: index === 70_000 ? 'alarm' : 'plain' },
  }),
);
const messages = numbers.map(
  (index): Arrow => ({
    from: { lane: index % 4, xPx: index * 10, yPx: 0 },
    to: { lane: (index + 1) % 4, xPx: index * 10 + 10, yPx: 0 },
    style: { tone: 'message' },
    end: 'arrived',
  }),
);
const marks = numbers.map((index): Mark => ({ lane: 0, xPx: index * 10, yPx: 0, style: { tone: 'small' } }));

const diagram: LaneDiagram = {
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

function visibleIn(shapes: Partial<LaneDiagram>, fromPx: number, toPx: number, view: Partial<LaneView> = {}): InView {
  const viewport = { range: { fromPx, toPx }, widthPx: SCREEN_PX, ...view };
  return viewsOf({ ...diagram, ...shapes })(viewport, SCREEN_PX, () => true);
}

test('when zoomed out, aggregates all shapes into a few columns', () => {
  const { spans, arrows, marks: points, aggregated } = visibleIn({ arrows: messages, marks }, 0, COUNT * 10);
  expect([arrows, points]).toEqual([[], []]);
  expect(spans.length).toBeLessThan((4 * SCREEN_PX) / 5);
  const counts = spans.map(({ hover }) => Number(/^[\d,]+/.exec(hover?.() ?? '')?.[0].replace(',', '')));
  expect(counts.reduce((sum, count) => sum + count, 0)).toBe(2 * COUNT);
  expect(aggregated).toBe(2 * COUNT);
});

test('never aggregates violations or the selected shape', () => {
  const selected = messages[123];
  const { spans, arrows } = visibleIn({ spans: bars, arrows: messages }, 0, COUNT * 10, { selected });
  expect(spans.filter(({ style: { tone } }) => tone !== 'aggregate')).toMatchObject([
    { style: { tone: 'alarm' }, fromPx: 700 },
  ]);
  expect(arrows).toMatchObject([{ highlight: 'ln-selected' }]);
});

test('highlights a column that contains a search match', () => {
  const { spans } = visibleIn({ spans: bars }, 0, COUNT * 10, { matches: new Set(bars.slice(500, 501)) });
  expect(spans.filter(({ highlight }) => highlight === 'ln-found')).toHaveLength(1);
});

test('when zoomed in, renders each visible shape at its position', () => {
  const { spans, arrows, aggregated } = visibleIn({ spans: bars, arrows: messages }, 5000, 5500);
  expect(aggregated).toBe(0);
  expect(spans.filter(({ fromPx }) => fromPx >= 0 && fromPx < SCREEN_PX)).toHaveLength(50);
  expect(arrows.find(({ from }) => from.xPx === 200)).toMatchObject({ from: { lane: 510 % 4 }, to: { xPx: 220 } });
});

test('merges overlapping marks and joins their tooltips', () => {
  const input = [0, 1, 30].map(
    (xPx): Mark => ({ lane: 0, xPx, yPx: 0, style: { tone: 'dot' }, hover: () => `at ${xPx}` }),
  );
  const { marks: points } = visibleIn({ marks: input }, 0, SCREEN_PX);
  expect(points.map(({ hover }) => hover?.())).toEqual(['at 0\nat 1', 'at 30']);
});
