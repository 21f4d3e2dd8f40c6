/** Charts the operations of a test run: latency over time, by outcome, with faults as numbered bands. */
import { formatThousands } from '../../kernel/format-time.ts';
import { type Mark, type Point, renderChart, type Series } from './chart.ts';
import { FAULT_COLORS, type FaultName } from './fault-colors.ts';
import { section, table } from './page/html-page.ts';

/** Times are milliseconds since the clients started. */
export interface DiagramLatencies {
  readonly operations: readonly {
    readonly outcome: 'ok' | 'failed' | 'open';
    readonly startMs: number;
    readonly endMs?: number | undefined;
  }[];
  readonly faults: readonly {
    readonly name: FaultName;
    /** The fault and its target nodes. */
    readonly what: string;
    readonly fromMs: number;
    readonly toMs: number;
    readonly messagesAffected: number;
  }[];
  readonly violationMs?: number | undefined;
}

const OUTCOMES = [
  { outcome: 'ok', name: 'succeeded', shape: 'dots', color: 0 },
  { outcome: 'failed', name: 'failed', shape: 'crosses', color: 1 },
  { outcome: 'open', name: 'indeterminate', shape: 'squares', color: 3 },
] as const;
/** A log axis cannot show zero. */
const LATENCY_MIN_MS = 0.01;
const FAULTS_MAX = 200;
/** Fewer points show no pattern. */
const POINTS_MIN = 20;

/** The chart, and the table that explains the numbers of its bands. */
export function latencySection(run: DiagramLatencies): string {
  const { operations, faults } = run;
  if (operations.length < POINTS_MIN && faults.length === 0) return '';
  const rows = faults.slice(0, FAULTS_MAX).map(({ what, fromMs, toMs, messagesAffected }, index) => {
    const isDuring = ({ outcome, endMs = -1 }: DiagramLatencies['operations'][number]): boolean =>
      outcome === 'ok' && endMs >= fromMs && endMs <= toMs;
    return [
      `${index + 1}. ${what}`,
      ...[fromMs, toMs, messagesAffected, operations.filter(isDuring).length].map((value) =>
        formatThousands(Math.round(value)),
      ),
    ];
  });
  const faultTable =
    rows.length === 0
      ? ''
      : table(['Fault', 'From (ms)', 'To (ms)', 'Messages affected', 'Successful responses'], rows);
  if (operations.length < POINTS_MIN) return section('Faults', faultTable);
  return section('Latency and faults', `<figure class="chart">${renderLatencyChart(run)}</figure>${faultTable}`);
}

function renderLatencyChart({ operations, faults, violationMs }: DiagramLatencies): string {
  const lastMs = operations.reduce((last, { startMs, endMs = startMs }) => Math.max(last, endMs), 0);
  const series = OUTCOMES.map(({ outcome, name, shape, color }): Series => {
    const points = operations
      .filter((operation) => operation.outcome === outcome)
      .map(({ startMs, endMs = lastMs }): Point => [startMs, Math.max(LATENCY_MIN_MS, endMs - startMs)]);
    return { name: `${name} (${formatThousands(points.length)})`, points, shape, color };
  });
  const bands = faults.map(
    ({ name, what, fromMs, toMs }, index): Mark => ({
      at: fromMs,
      until: toMs,
      label: `${index + 1}`,
      hover: what,
      kind: { color: FAULT_COLORS[name], name },
    }),
  );
  const violation = { label: '', kind: { color: FAULT_COLORS.down, name: 'violation' } };
  const latencies = series.flatMap(({ points }) => points.map(([, ms]) => ms));
  const decade = (pick: (a: number, b: number) => number): number =>
    Math.log10(latencies.reduce((a, b) => pick(a, b), latencies[0] ?? 1));
  return renderChart({
    title: 'Latency and outcome of each operation',
    subtitle: `An operation without a response has its age at the end of the run. Latencies below ${LATENCY_MIN_MS} ms are rounded up.`,
    x: { label: 'time of the request, ms', min: 0 },
    y: {
      label: 'latency, ms',
      scale: 'log',
      min: 10 ** Math.floor(decade(Math.min)),
      max: 10 ** (Math.floor(decade(Math.max)) + 1),
    },
    series,
    marks: [...bands, ...(violationMs === undefined ? [] : [{ at: violationMs, ...violation }])],
  });
}
