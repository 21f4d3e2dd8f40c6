/** Formats the metrics for the result, rounded to four significant digits, which exceeds the simulation's accuracy. */

import type { Distribution } from '../../src/engines/simulator/histogram.ts';
import type { Metrics } from '../../src/engines/simulator/metrics.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { DisplayedRun } from './displayed-run.ts';
import type { SimulationReport } from './schema.ts';

export function metricsFields(measures: Metrics, displayed: DisplayedRun): SimulationReport['metrics'] {
  const { availability, messagesPerOperation } = measures;
  return {
    ...defined({
      latency_ms: rounded(measures.latencyMs),
      write_latency_ms: rounded(measures.writeLatencyMs),
      failover_ms: rounded(measures.failoverMs),
      availability:
        availability === undefined ? undefined : { mean: digits(availability.mean), min: digits(availability.min) },
      lost_writes: measures.lostWrites,
      messages_per_op: messagesPerOperation === undefined ? undefined : digits(messagesPerOperation),
      bytes_per_op: displayed.bytesPerOperation === undefined ? undefined : digits(displayed.bytesPerOperation),
    }),
    throughput: digits(measures.throughputPerSecond),
    leaderless_fraction: digits(measures.leaderlessFraction),
    elections_per_run: digits(measures.electionsPerRun),
    operations: measures.operations,
    messages_sent: measures.messagesSent,
    messages_lost: measures.messagesLost,
    events: measures.events,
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
