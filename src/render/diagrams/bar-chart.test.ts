import { expect, test } from 'vitest';
import { BARS_MAX, renderBarChart } from './bar-chart.ts';
import { renderRing } from './ring-diagram.ts';
import { markupErrors } from './testdata/xml-checker.ts';

const LOADS = {
  title: 'Load of each node',
  subtitle: 'marks show the fair share',
  value: { label: 'share of all keys', isPercent: true },
  bars: [
    { name: 'cache-1', value: 0.28, fair: 0.25 },
    { name: 'cache-2', value: 0.14, fair: 0.25 },
    { name: 'cache-<3>', value: 0.58, fair: 0.5 },
  ],
};

const RING = {
  title: 'Who owns the ring',
  arcs: Array.from({ length: 24 }, (_, index) => ({ owner: `node-${(7 * index) % 11}`, share: 1 / 24 })),
};

test('the charts match their snapshots and are well-formed', async () => {
  await expect(renderBarChart(LOADS)).toMatchFileSnapshot('testdata/bar-chart.svg');
  await expect(renderRing(RING)).toMatchFileSnapshot('testdata/ring-diagram.svg');
  for (const svg of [renderBarChart(LOADS), renderRing(RING)]) expect(markupErrors(svg)).toEqual([]);
});

test('bar lengths are proportional to values, and only the longest bars are kept', () => {
  const widths = (svg: string): number[] =>
    [...svg.matchAll(/<rect [^>]*width="([\d.]+)" height="14"/g)].map(([, width]) => Number(width));
  const [first = 0, second = 0, third = 0] = widths(renderBarChart(LOADS));
  expect(first / second).toBeCloseTo(2, 2);
  expect(third / first).toBeCloseTo(58 / 28, 2);
  const bars = Array.from({ length: 200 }, (_, index) => ({ name: `n${index}`, value: index }));
  const truncated = renderBarChart({ ...LOADS, bars });
  expect(widths(truncated).length).toBe(BARS_MAX);
  expect(truncated).toContain('n199');
  expect(truncated).not.toContain('n149<');
});

test('renders a full ring for a single owner, and groups small owners under one color', () => {
  expect(renderRing({ title: '', arcs: [{ owner: 'all', share: 1 }] }).match(/Z/g)).toHaveLength(2);
  expect(renderRing(RING)).toMatch(/others [\d.]+%/);
});
