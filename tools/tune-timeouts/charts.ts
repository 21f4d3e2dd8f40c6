/**
 * The curves behind the figures: how soon a failover is over, and what a shorter or longer timeout would mean for false
 * elections.
 */

import { falseSuspicionsPerDay } from '../../src/engines/elections/failure-detectors.ts';
import type { RoundTrips } from '../../src/engines/elections/round-trips.ts';
import { diskSuspicionsPerDay, type Stalls } from '../../src/engines/elections/stalls.ts';
import type { TunedTimeouts } from '../../src/engines/elections/tune.ts';
import { formatNumber } from '../../src/kernel/format.ts';
import { type Point, renderChart } from '../../src/render/diagrams/chart.ts';
import type { Failover } from './failover.ts';

const SHARES = 100;
const TIMEOUTS = 40;
/** Half to four times the timeout. */
const FACTORS = { least: 0.5, greatest: 4 } as const;

export function failoverChart(title: string, { timesMs }: Failover): string {
  const points = Array.from({ length: SHARES }, (_, index): Point => {
    const share = (index + 0.5) / SHARES;
    return [timesMs[Math.floor(share * timesMs.length)] ?? 0, share];
  });
  return renderChart({
    title: `${title}: failovers that are over, by time since the crash`,
    x: { label: 'time since the crash, ms', min: 0 },
    y: { label: 'failovers that are over', isPercent: true, max: 1 },
    series: [{ name: 'failovers', points }],
    // The answer rounds its figure; the mark belongs on the curve.
    marks: [{ at: timesMs[Math.floor(timesMs.length / 2)] ?? 0, label: 'median' }],
  });
}

export function falseElectionChart(
  title: string,
  tuned: TunedTimeouts,
  trips: RoundTrips,
  nodes: number,
  stalls: Stalls,
): string {
  const { heartbeatMs, timeoutMinMs, timeoutMaxMs } = tuned;
  const points = Array.from({ length: TIMEOUTS + 1 }, (_, index): Point => {
    const factor = FACTORS.least * (FACTORS.greatest / FACTORS.least) ** (index / TIMEOUTS);
    const silence = { heartbeatMs, timeoutMinMs: factor * timeoutMinMs, timeoutMaxMs: factor * timeoutMaxMs };
    return [
      factor * timeoutMinMs,
      falseSuspicionsPerDay(silence, trips, nodes - 1) + diskSuspicionsPerDay(silence, stalls),
    ];
  });
  return renderChart({
    title: `${title}: how often a live leader is suspected, by timeout`,
    subtitle: `heartbeat every ${formatNumber(heartbeatMs)} ms; round trips ${formatNumber(trips.medianMs)} ms, 99% within ${formatNumber(trips.p99Ms)} ms`,
    x: { label: 'shortest timeout, ms', scale: 'log' },
    y: { label: 'false suspicions a day', scale: 'log' },
    series: [{ name: 'false suspicions', points }],
    marks: [{ at: timeoutMinMs, label: 'this timeout' }],
  });
}
