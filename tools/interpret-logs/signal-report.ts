import { shortestSuffixes } from '../../src/engines/logs/input/path-suffixes.ts';
import type { CountedFailures } from '../../src/engines/logs/measure/signals/metric-requests.ts';
import type { ObservedState } from '../../src/engines/logs/measure/signals/observed-states.ts';
import { SCORES } from '../../src/engines/logs/measure/signals/rank-services.ts';
import type { SeriesChange } from '../../src/engines/logs/measure/signals/series-changes.ts';
import type { SignalMeasurements } from '../../src/engines/logs/measure/signals/signal-measurements.ts';
import type { SpanChange } from '../../src/engines/logs/measure/signals/span-change.ts';
import type { Span } from '../../src/engines/logs/model/time-index.ts';
import type { Spans } from '../../src/engines/logs/table/signals/link-spans.ts';
import type { Signals } from '../../src/engines/logs/table/signals/read-signals.ts';
import type { Series } from '../../src/engines/logs/table/signals/series-table.ts';
import { present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { basisField, formatShare, nameIn, roundMs } from './change-report.ts';
import { shorten } from './query/line-text.ts';
import type { LogReport } from './schema.ts';
import { stateFields } from './state-answer.ts';

type Row = NonNullable<LogReport['digest']>[number];
type SignalChange = SpanChange | SeriesChange | CountedFailures | ObservedState;

export interface SignalRow extends Span {
  readonly isOngoing: boolean;
  /** The row precedes those of the logs. */
  readonly isLeading: boolean;
  readonly fields: Omit<Row, 'rank' | 'first' | 'last' | 'ongoing'>;
}

const TEXT_LENGTH_MAX = 160;
const SERVICES_MAX = 4;
const METRICS_PER_SERVICE_MAX = 3;

/** Returns the changes, most relevant first. Those of the origin lead. */
export function listedChanges(measured: SignalMeasurements): readonly SignalChange[] {
  const { impact, spanOrigin, seriesOrigin, spanChanges, services, failures, states, slowdown, largest } = measured;
  const metricsOf = ({ changes }: (typeof services)[number]): readonly SeriesChange[] =>
    changes.filter(({ score }) => score >= SCORES.listed).slice(0, METRICS_PER_SERVICE_MAX);
  const [first, ...further] = seriesOrigin === undefined ? [] : metricsOf(seriesOrigin);
  // Every caller of a slow service is slow too.
  const others = spanChanges.filter(({ trend }) => trend !== 'slow').sort((a, b) => b.score - a.score);
  const all = [
    ...present([spanOrigin, first, impact]),
    // The spans have the same failures.
    ...failures.filter(
      ({ service, caller }) =>
        !spanChanges.some(
          (each) =>
            each.trend === 'failed' &&
            (each.service === service ||
              (caller !== undefined && (each.service === caller || each.firstFailure?.caller === caller))),
        ),
    ),
    ...states.filter(({ trouble }) => trouble !== 'started'),
    ...present([
      impact === undefined ? slowdown : undefined,
      (impact ?? seriesOrigin) === undefined ? largest : undefined,
    ]),
    ...further,
    ...others.filter(({ isSignificant, trend }) => isSignificant || trend === 'failed'),
    ...services.slice(0, SERVICES_MAX).map(({ changes }) => changes[0]),
    ...others,
    ...states,
  ];
  return [...Map.groupBy(all, (each) => ('series' in each ? each.series : each)).values()].flatMap((same) =>
    same.slice(0, 1),
  );
}

export function signalRows(measured: SignalMeasurements): readonly SignalRow[] {
  const { signals, impact, spanOrigin, seriesOrigin } = measured;
  const leading = new Set<SignalChange | undefined>([
    impact,
    spanOrigin,
    seriesOrigin?.changes[0],
    ...measured.states.slice(0, 2),
  ]);
  return listedChanges(measured).map((change) => ({
    fromMs: change.fromMs,
    untilMs: change.untilMs,
    isOngoing: change.isOngoing,
    isLeading: leading.has(change),
    fields: fieldsOf(change, signals),
  }));
}

function fieldsOf(change: SignalChange, signals: Signals): SignalRow['fields'] {
  if ('series' in change) return seriesFields(change, signals);
  if ('head' in change) return { ...stateFields(change), at: placeOf(signals, change.head.file, change.head.line) };
  if (!('counter' in change)) return spanFields(change, signals);
  const { trend, service, caller, count, of, baseline, counter } = change;
  return {
    ...{ trend, count, of, nodes: [] },
    ...defined({
      service: nameIn(service) || undefined,
      caller: caller && nameIn(caller),
      baseline: baseline.of === 0 ? undefined : { ...baseline },
    }),
    at: placeOf(signals, counter.file, counter.line),
    excerpt: selectorOf(counter, counter.metric),
  };
}

function selectorOf({ labels, service }: Series, name: string): string {
  const pairs = Object.entries(labels).flatMap(([label, each]) =>
    each === service || each === '' ? [] : [`${label}="${each}"`],
  );
  return shorten(`${name}${pairs.length === 0 ? '' : ` {${pairs.join(', ')}}`}`, TEXT_LENGTH_MAX);
}

function placeOf({ files }: Signals, file: number | undefined, line: number | undefined): string {
  return `${shortestSuffixes(files)(files[file ?? 0]?.name ?? '')}:${line}`;
}

function spanFields(change: SpanChange, signals: Signals): SignalRow['fields'] {
  const { trend, service, caller, count, of, baseline, row, firstFailure: first } = change;
  const { spans } = signals;
  return {
    trend,
    ...defined({ service: nameIn(service) || undefined }),
    count,
    of,
    ...basisField(change),
    ...defined({
      baseline: baseline.of === 0 ? undefined : { ...baseline },
      caller: (caller ?? first?.caller) && nameIn(caller ?? first?.caller ?? ''),
      only:
        change.only &&
        Object.entries(change.only)
          .map(([part, value]) => (part === 'operation' ? 'the quoted operation' : `instance=${nameIn(value)}`))
          .join(', '),
      first_in: first && `${nameIn(first.service)}: ${formatShare(first)}`,
      median_ms: /^(?:failed|rejected)$/.test(trend) ? undefined : roundMs(change.medianMs),
      usual_ms: /^(?:failed|rejected)$/.test(trend) ? undefined : roundMs(change.usualMs),
    }),
    nodes: [],
    at: placeOf(signals, spans.file[row], spans.line[row]),
    excerpt: describeSpan(spans, row),
    trace: traceOf(spans, row),
  };
}

export function describeSpan({ texts, operation, message }: Spans, row: number): string {
  const parts = [operation, message].map((column) => texts[column[row] as number]).filter(Boolean);
  return shorten(parts.join(': '), TEXT_LENGTH_MAX);
}

function traceOf({ traces, trace }: Spans, row: number): string {
  return nameIn(traces[trace[row] as number] ?? '');
}

function seriesFields({ trend, series, count, usual, value }: SeriesChange, signals: Signals): SignalRow['fields'] {
  return {
    trend,
    ...defined({ service: nameIn(series.service) || undefined }),
    count,
    // JSON has no infinity.
    ...(Number.isFinite(usual) && { usual: rounded(usual) }),
    ...(Number.isFinite(value) && { value: rounded(value) }),
    nodes: [],
    at: placeOf(signals, series.file, series.line),
    excerpt: selectorOf(series, series.name),
  };
}

function rounded(value: number): number {
  return Number(value.toPrecision(3));
}

export function describeValues({ trend, usual, value }: SeriesChange): string {
  const format = (each: number): string =>
    !Number.isFinite(each) ? 'infinity' : Math.abs(each) >= 1000 ? formatThousands(rounded(each)) : `${rounded(each)}`;
  return `${trend} from ${format(usual)} to ${format(value)}`;
}

export function metricNameOf({ name }: Series): string {
  return nameIn(name);
}

/** Names the label or the column that gave the services of the metrics. */
export function serviceOriginOf({ series }: Signals): string | undefined {
  const labels = [...new Set(series.map(({ serviceLabel }) => serviceLabel ?? '(none)'))];
  return labels.length === 0 ? undefined : nameIn(labels.join(', '));
}
