/** Charts of the probability of a fresh read over time, and of the latency distributions. */

import type { StalenessEstimate } from '../../src/engines/consistency/staleness/estimate-staleness.ts';
import type { QuorumSizes } from '../../src/engines/consistency/staleness/wars.ts';
import { type Point, renderChart } from '../../src/render/diagrams/chart.ts';

const POINTS = 80;
/** Beyond this quantile there are too few trials to plot. */
const SHARE_MAX = 0.9999;

export function stalenessChart(
  sizes: QuorumSizes,
  { samples, visibilityMs }: StalenessEstimate,
  source: string,
): string {
  const isAlwaysFresh = visibilityMs.p999.value === 0;
  return renderChart({
    title: 'Fresh reads by time since the last write',
    subtitle: subtitleOf(sizes, source),
    x: { label: 'time from write completion to read, ms', scale: 'log' },
    y: { label: 'fresh reads', isPercent: true, max: 1 },
    series: [{ name: 'fresh reads', points: curveOf(samples.staleMs) }],
    marks: isAlwaysFresh ? [] : [{ at: visibilityMs.p999.value, label: '99.9%' }],
  });
}

export function latencyChart(sizes: QuorumSizes, { samples }: StalenessEstimate, source: string): string {
  return renderChart({
    title: 'Cumulative latency distribution',
    subtitle: subtitleOf(sizes, source),
    x: { label: 'latency, ms', scale: 'log' },
    y: { label: 'operations completed', isPercent: true, max: 1 },
    series: [
      { name: 'reads', points: curveOf(samples.readMs) },
      { name: 'writes', points: curveOf(samples.writeMs) },
    ],
  });
}

function subtitleOf({ replicas, readQuorum, writeQuorum }: QuorumSizes, source: string): string {
  return `N = ${replicas}, R = ${readQuorum}, W = ${writeQuorum}; ${source}`;
}

/** The empirical CDF, at points evenly spaced on a logarithmic axis. */
function curveOf(valuesMs: Float64Array): readonly Point[] {
  const sorted = valuesMs.toSorted();
  const firstPositive = sorted.findIndex((ms) => ms > 0);
  const minMs = sorted[firstPositive] ?? 0.01;
  const maxMs = Math.max(minMs * 10, sorted[Math.floor(SHARE_MAX * (sorted.length - 1))] as number);
  const fromMs = Math.max(minMs, maxMs / 1e4);
  let count = 0;
  return Array.from({ length: POINTS + 1 }, (_, index): Point => {
    const ms = fromMs * (maxMs / fromMs) ** (index / POINTS);
    while (count < sorted.length && (sorted[count] as number) <= ms) count++;
    return [ms, count / sorted.length];
  });
}
