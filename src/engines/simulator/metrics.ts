/** Aggregates the metrics of many runs. Percentiles are computed over all operations, not per run. */
import { addHistograms, type Distribution, distributionOf, histogramOf } from './histogram.ts';
import type { RunSummary } from './summary.ts';

export interface Metrics {
  readonly latencyMs: Distribution | undefined;
  readonly writeLatencyMs: Distribution | undefined;
  readonly throughputPerSecond: number;
  readonly availability: { readonly mean: number; readonly min: number } | undefined;
  readonly failoverMs: Distribution | undefined;
  /** The fraction of time without a leader. */
  readonly leaderlessFraction: number;
  readonly electionsPerRun: number;
  readonly operations: { readonly ok: number; readonly failed: number; readonly open: number; readonly shed: number };
  /**
   * The acknowledged writes missing at the end of the runs, and the number of affected runs. Undefined if no property
   * tracks them.
   */
  readonly lostWrites: { readonly count: number; readonly runs: number } | undefined;
  readonly messagesSent: number;
  readonly messagesLost: number;
  readonly messagesPerOperation: number | undefined;
  readonly events: number;
}

export function aggregateMetrics(runs: readonly RunSummary[]): Metrics {
  const sum = (select: (run: RunSummary) => number): number => runs.reduce((total, run) => total + select(run), 0);
  const durationMs = sum((run) => run.durationMs);
  const ok = sum((run) => run.operations.ok);
  const available = runs.flatMap(({ availability }) => (availability === undefined ? [] : [availability]));
  const losses = runs.flatMap(({ lostWrites }) => (lostWrites === undefined ? [] : [lostWrites]));
  const messagesSent = sum((run) => run.messages.sent);
  return {
    latencyMs: distributionOf(addHistograms(runs.map((run) => run.latencyMs))),
    writeLatencyMs: distributionOf(addHistograms(runs.map((run) => run.writeLatencyMs))),
    throughputPerSecond: durationMs === 0 ? 0 : (ok * 1000) / durationMs,
    availability:
      available.length === 0
        ? undefined
        : { mean: available.reduce((a, b) => a + b, 0) / available.length, min: Math.min(...available) },
    failoverMs: distributionOf(histogramOf(runs.flatMap((run) => run.failoverMs))),
    leaderlessFraction: durationMs === 0 ? 0 : sum((run) => run.leaderlessMs) / durationMs,
    electionsPerRun: runs.length === 0 ? 0 : sum((run) => run.elections) / runs.length,
    operations: {
      ok,
      failed: sum((run) => run.operations.failed),
      open: sum((run) => run.operations.open),
      shed: sum((run) => run.operations.shed),
    },
    lostWrites:
      losses.length === 0
        ? undefined
        : { count: losses.reduce((a, b) => a + b, 0), runs: losses.filter((lost) => lost > 0).length },
    messagesSent,
    messagesLost: sum((run) => run.messages.lost),
    messagesPerOperation: ok === 0 ? undefined : messagesSent / ok,
    events: sum((run) => run.events),
  };
}
