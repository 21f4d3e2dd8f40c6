/** Statistics of a test run: outcomes, latencies and message counts. */
import type { ClientOperation } from './operation-log.ts';
import type { TestRecord } from './test-record.ts';

export interface TestStatistics {
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  /** Messages between nodes and with services, per client operation including reads. */
  readonly messagesPerOperation?: number;
  readonly latencyMs: { readonly p50: number; readonly p99: number };
  /** The time from the acknowledgment of an element until all reads include it. */
  readonly stableLatencyMs?: { readonly p50: number; readonly max: number };
}

export function statisticsOf({ operations, messages }: TestRecord): TestStatistics {
  const count = (outcome: ClientOperation['outcome']): number =>
    operations.reduce((sum, each) => sum + (each.outcome === outcome ? 1 : 0), 0);
  const latencies = operations.flatMap(({ outcome, startMs, endMs = 0 }) =>
    outcome === 'ok' ? [endMs - startMs] : [],
  );
  const stable = stableLatencies(operations);
  return {
    ok: count('ok'),
    failed: count('failed'),
    unknown: count('open'),
    ...(messages !== undefined && operations.length > 0 && { messagesPerOperation: messages / operations.length }),
    latencyMs: { p50: quantile(latencies, 0.5), p99: quantile(latencies, 0.99) },
    ...(stable.length > 0 && { stableLatencyMs: { p50: quantile(stable, 0.5), max: quantile(stable, 1) } }),
  };
}

/** The stable latency of each added element, for workloads whose reads return the whole set. */
function stableLatencies(operations: readonly ClientOperation[]): number[] {
  const added = operations.filter(({ f, outcome }) => (f === 'broadcast' || f === 'add') && outcome === 'ok');
  const reads = operations.flatMap(({ f, outcome, output, startMs }) =>
    f === 'read' && outcome === 'ok' && Array.isArray(output) ? [{ startMs, elements: new Set(output) }] : [],
  );
  if (reads.length === 0) return [];
  reads.sort((a, b) => b.startMs - a.startMs);
  return added.map(({ input, endMs = 0 }) => {
    const missing = reads.find(({ elements }) => !elements.has(input));
    return Math.max(0, (missing?.startMs ?? endMs) - endMs);
  });
}

function quantile(values: readonly number[], fraction: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(fraction * sorted.length))] ?? 0;
}
