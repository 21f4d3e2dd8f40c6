import { expect, test } from 'vitest';
import { drawLabels } from './arrow-labels.ts';
import type { Arrow } from './lane-diagram.ts';

const arrow = (label: string): Arrow => ({
  from: { lane: 0, xPx: 200, yPx: 0 },
  to: { lane: 1, xPx: 200, yPx: 0 },
  style: { tone: 'message' },
  label: () => label,
  end: 'arrived',
});

const labelsOf = (labels: readonly string[]): string[] =>
  drawLabels({ arrows: labels.map(arrow), spans: [] }, { leftPx: 0, tops: [0, 100] }, 400);

test('labels of coinciding arrows get different positions, and a label without a free position is omitted', () => {
  const positions = labelsOf('abcdefg'.split('')).map((element) => / x="[^"]+" y="[^"]+"/.exec(element)?.[0]);
  expect(positions).toHaveLength(6);
  expect(new Set(positions).size).toBe(6);
});

test('a broadcast is labeled once', () => {
  expect(labelsOf(['vote', 'vote'])).toHaveLength(1);
});
