/** Formats the metrics for the result, rounded to four significant digits, which exceeds the simulation's accuracy. */

import type { Distribution } from '../../src/engines/simulator/histogram.ts';
import type { Metrics } from '../../src/engines/simulator/metrics.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { DisplayedRun } from './displayed-run.ts';
import type { SimulationReport } from './schema.ts';

export function metricsFields(metrics: Metrics, displayed: DisplayedRun): SimulationReport['metrics'] {
  const { availability, messagesPerOperation } = metrics;
  return {
    ...defined({
      latency_ms: rounded(metrics.latencyMs),
      write_latency_ms: rounded(metrics.writeLatencyMs),
      failover_ms: rounded(metrics.failoverMs),
      availability:
        availability === undefined ? undefined : { mean: digits(availability.mean), min: digits(availability.min) },
      lost_writes: metrics.lostWrites,
      messages_per_op: messagesPerOperation === undefined ? undefined : digits(messagesPerOperation),
      bytes_per_op: displayed.bytesPerOperation === undefined ? undefined : digits(displayed.bytesPerOperation),
    }),
    throughput: digits(metrics.throughputPerSecond),
    leaderless_fraction: digits(metrics.leaderlessFraction),
    elections_per_run: digits(metrics.electionsPerRun),
    operations: metrics.operations,
    messages_sent: metrics.messagesSent,
    messages_lost: metrics.messagesLost,
    events: metrics.events,
  };
}

function rounded(distribution: Distribution | undefined): Distribution | undefined {
  if (distribution === undefined) return undefined;
  const { count, mean, min, p50, p90, p99, max } = distribution;
  return {
    count,
    mean: digits(mean),
    min: digits(min),
    p50: digits(p50),
    p90: digits(p90),
    p99: digits(p99),
    max: digits(max),
  };
}

function digits(value: number): number {
  return Number(value.toPrecision(4));
}
