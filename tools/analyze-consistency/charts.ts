/**
 * The curves behind the percentiles: how the chance of a fresh read grows with time, and how latencies are distributed.
 */

import type { StalenessEstimate } from '../../src/engines/consistency/staleness/estimate-staleness.ts';
import type { QuorumSizes } from '../../src/engines/consistency/staleness/wars.ts';
import { type Point, renderChart } from '../../src/render/diagrams/chart.ts';

const POINTS = 80;
/** Beyond it the few slowest trials say little. */
const SHARE_MAX = 0.9999;

export function stalenessChart(
  sizes: QuorumSizes,
  { samples, visibilityMs }: StalenessEstimate,
  source: string,
): string {
  const isAlwaysFresh = visibilityMs.p999.value === 0;
  return renderChart({
    title: 'Reads that see the last write, by the time since it ended',
    subtitle: subtitleOf(sizes, source),
    x: { label: 'time between the end of the write and the read, ms', scale: 'log' },
    y: { label: 'fresh reads', isPercent: true, max: 1 },
    series: [{ name: 'fresh reads', points: curveOf(samples.staleMs) }],
    marks: isAlwaysFresh ? [] : [{ at: visibilityMs.p999.value, label: '99.9%' }],
  });
}

export function latencyChart(sizes: QuorumSizes, { samples }: StalenessEstimate, source: string): string {
  return renderChart({
    title: 'Operations answered, by latency',
    subtitle: subtitleOf(sizes, source),
    x: { label: 'latency, ms', scale: 'log' },
    y: { label: 'operations answered', isPercent: true, max: 1 },
    series: [
      { name: 'reads', points: curveOf(samples.readMs) },
      { name: 'writes', points: curveOf(samples.writeMs) },
    ],
  });
}

function subtitleOf({ replicas, readQuorum, writeQuorum }: QuorumSizes, source: string): string {
  return `N = ${replicas}, R = ${readQuorum}, W = ${writeQuorum}; ${source}`;
}

/** The share of trials up to each time; times are evenly spaced on a logarithmic axis. */
function curveOf(valuesMs: Float64Array): readonly Point[] {
  const sorted = valuesMs.toSorted();
  const firstPositive = sorted.findIndex((ms) => ms > 0);
  const leastMs = sorted[firstPositive] ?? 0.01;
  const greatestMs = Math.max(leastMs * 10, sorted[Math.floor(SHARE_MAX * (sorted.length - 1))] as number);
  const fromMs = Math.max(leastMs, greatestMs / 1e4);
  let count = 0;
  return Array.from({ length: POINTS + 1 }, (_, index): Point => {
    const ms = fromMs * (greatestMs / fromMs) ** (index / POINTS);
    while (count < sorted.length && (sorted[count] as number) <= ms) count++;
    return [ms, count / sorted.length];
  });
}
