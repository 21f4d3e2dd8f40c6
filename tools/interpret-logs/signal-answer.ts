/** Words the changes of spans and metrics for the summary, and says what the exports could not have shown. */

import { formatSpan } from '../../src/engines/logs/cluster/detectors/wording.ts';
import { quantile } from '../../src/engines/logs/measure/compare.ts';
import { areNear, type SignalMeasurements } from '../../src/engines/logs/measure/signals/measure-signals.ts';
import { SAMPLES_MIN, type SeriesChange } from '../../src/engines/logs/measure/signals/series-changes.ts';
import type { SpanChange } from '../../src/engines/logs/measure/signals/span-changes.ts';
import { criticalPathOf, longestRootOf } from '../../src/engines/logs/measure/signals/trace-paths.ts';
import { hasFailed, requestedService, type Spans } from '../../src/engines/logs/table/signals/link-spans.ts';
import { type Additions, minor, present } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { args, joinText, quote, type Text, text } from '../../src/kernel/text.ts';
import { formatShare, nameIn } from './change-report.ts';
import { formatMoment } from './query/line-text.ts';
import { describeFurther, furtherIncidents } from './requests-answer.ts';
import { describeSpan, describeValues, metricNameOf } from './signal-report.ts';
import { describeLead, describePeriod } from './times.ts';

/** Returns undefined if nothing changed significantly. `hasFailures` says that the logs already give the failed requests. */
export function describeSignals(measured: SignalMeasurements, hasFailures: boolean): Text | undefined {
  const { impact, spanOrigin, seriesOrigin, origin, signals } = measured;
  const metric = seriesOrigin?.changes[0];
  const changes = [...new Set([impact, spanOrigin, metric])]
    .filter((each) => each !== undefined)
    .filter(({ trend }) => trend !== 'failed' || !hasFailures);
  const further = furtherIncidents(
    present([impact, spanOrigin]),
    measured.spanChanges.filter(({ isSignificant }) => isSignificant),
  );
  const [lead] = changes;
  if (lead === undefined) return undefined;
  const sentences = changes.map((change, index): Text => {
    const when =
      index > 0 && areNear(change, lead) ? describeLead(lead.fromMs - change.fromMs) : describePeriod(change);
    return text`${when}, ${'series' in change ? describeMetric(change) : describeSpans(change, signals.spans)}.`;
  });
  const isCaller = origin !== undefined && origin === spanOrigin?.caller && origin !== seriesOrigin?.service;
  return joinText([
    ...sentences,
    isCaller ? `Other calls from or to ${nameIn(origin)} were slow too.` : undefined,
    describeFurther(further, { writers: [] }),
  ]);
}

function describeMetric(change: SeriesChange): Text {
  const { service } = change.series;
  return text`the metric ${quote(metricNameOf(change.series))}${service && ` of ${nameIn(service)}`} ${describeValues(change)}`;
}

function describeSpans(change: SpanChange, spans: Spans): Text {
  const { trend, baseline, caller = '', row, firstFailure: first, medianMs = 0, usualMs } = change;
  const service = nameIn(change.service);
  const share = formatShare(change);
  const otherwise = baseline.of === 0 ? '' : ` (otherwise ${formatShare(baseline)})`;
  const took = `, with a median of ${formatSpan(medianMs)}${usualMs === undefined ? '' : ` instead of ${formatSpan(usualMs)}`}`;
  const span = describeSpan(spans, row).replaceAll('"', "'");
  const example = (lead: string): Text => (span === '' ? '' : text`${lead}${quote(span)}`);
  if (trend === 'silent') return `${service} had no spans, while other services had ${formatThousands(change.of)}`;
  if (trend === 'slow') return `${share} requests to ${service} were slow${otherwise}${took}`;
  if (trend === 'slow_self')
    return text`${share} spans of ${service} were slow in their own work${otherwise}${took}${example(', such as ')}`;
  if (trend === 'slow_transit') {
    const where = (spans.firstChild[row] as number) < 0 ? '' : ' in transit';
    return `${share} calls from ${nameIn(caller)} to ${service} were slow${where}${otherwise}${took}`;
  }
  const callee = nameIn(first?.service ?? change.service);
  const where = first?.caller === undefined ? callee : `the call from ${nameIn(first.caller)} to ${callee}`;
  const often = first === undefined || first.count === first.of ? '' : ` (${formatShare(first)})`;
  return text`${share} requests to ${service} failed${otherwise}, first in ${where}${often}${example(': ')}`;
}

const PATH_STEPS_MAX = 3;

/** Counts what was read. A single trace has no past, so it gets its critical path. */
export function describeSignalTotals({ signals, spanChanges }: SignalMeasurements): Text {
  const { spans, series, fromMs, untilMs } = signals;
  let [requests, failed] = [0, 0];
  for (let row = 0; row < spans.length; row++)
    if (requestedService(spans, row) >= 0) [requests, failed] = [requests + 1, failed + Number(hasFailed(spans, row))];
  const count = (number: number, noun: string): string =>
    `${formatThousands(number)} ${noun}${number === 1 ? '' : 's'}`;
  const samples = series.reduce((sum, { values }) => sum + values.length, 0);
  const parts = [
    ...(spans.length === 0
      ? []
      : [
          `${count(spans.length, 'span')} in ${count(spans.traces.length, 'trace')}, with ${count(requests, 'request')}, of which ${formatThousands(failed)} failed`,
        ]),
    ...(samples === 0 ? [] : [`${count(samples, 'sample')} in ${formatThousands(series.length)} series`]),
  ];
  const failures = spanChanges.filter(({ trend }) => trend === 'failed');
  const silence = spanChanges.find(({ trend }) => trend === 'silent');
  const failure = failures.find(({ isEntry }) => isEntry) ?? failures[0];
  return joinText([
    `The exports cover ${formatSpan(untilMs - fromMs)}, and have ${parts.join(', and ')}.`,
    failure && text`Throughout, ${describeSpans(failure, spans)}.`,
    silence && text`${describePeriod(silence)}, ${describeSpans(silence, spans)}.`,
    spans.traces.length === 1 ? describeCriticalPath(spans) : undefined,
  ]);
}

function describeCriticalPath(spans: Spans): Text {
  const root = longestRootOf(spans);
  const steps = criticalPathOf(spans, root)
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, PATH_STEPS_MAX)
    .map(({ row, ms }): Text => {
      const [own = '', callee] = [spans.service, spans.callee].map((column) => spans.services[column[row] as number]);
      const where = callee === undefined ? nameIn(own) : `the call from ${nameIn(own)} to ${nameIn(callee)}`;
      return text`${formatSpan(ms)} in ${where} (${quote(describeSpan(spans, row).replaceAll('"', "'"))})`;
    });
  return text`The trace took ${formatSpan(spans.durationMs[root] as number)}. Its critical path spends ${joinText(steps, ', ')}.`;
}

/** Fewer traces have no past in which a change could be significant. */
const TRACES_MIN = 30;

/** Says what the exports could not have shown, and how to read more. `isUndiagnosed` says that the logs give no result. */
export function signalNotes(measured: SignalMeasurements, isUndiagnosed: boolean): Additions {
  const { signals, origin, spanOrigin, seriesOrigin } = measured;
  const { spans, series, fromMs, untilMs } = signals;
  const short = series.filter(({ values }) => values.length < SAMPLES_MIN).length;
  const stepMs = quantile(
    series.flatMap(({ timesMs }) =>
      timesMs.length < 2 ? [] : [((timesMs.at(-1) as number) - (timesMs[0] as number)) / (timesMs.length - 1)],
    ),
    0.5,
  );
  const pastMs = Math.max((untilMs - fromMs) / 8, 3 * (stepMs ?? 0));
  const unseen = [
    ...(stepMs === undefined || short === series.length
      ? []
      : [`a change of a metric that is shorter than ${formatSpan(2 * stepMs)}`]),
    `a slowdown or a shift that began before ${formatMoment(Math.min(untilMs, fromMs + pastMs), true).slice(11, -4)}`,
  ];
  const limits = [
    spans.length > 0 && spans.traces.length < TRACES_MIN
      ? `With ${plural(spans.traces.length, 'trace')}, a slowdown has no baseline: export a period that begins before the trouble.`
      : '',
    short === 0
      ? ''
      : `${short === series.length ? 'The' : formatThousands(short)} series with fewer than ${SAMPLES_MIN} samples could not be compared.`,
  ];
  const hasPast = spans.traces.length >= TRACES_MIN || short < series.length;
  const blindSpot = hasPast ? `The comparison cannot show ${formatList(unseen, 'or')}.` : '';
  const trace = spanOrigin && spans.traces[spans.trace[spanOrigin.row] as number];
  const metric = seriesOrigin?.changes[0].series;
  const literal = (value: string): string => `'${nameIn(value).replaceAll("'", "''")}'`;
  const sql =
    trace !== undefined
      ? `SELECT service, operation, duration_ms, self_ms, failed FROM spans WHERE trace=${literal(trace)}`
      : metric !== undefined
        ? `SELECT time, value FROM metrics WHERE service=${literal(metric.service)} AND name=${literal(metric.name)}`
        : spans.length > 0
          ? 'SELECT service, operation, count(*), sum(failed), avg(self_ms) FROM spans GROUP BY 1,2'
          : 'SELECT service, name, min(value), max(value) FROM metrics GROUP BY 1,2';
  const isOpen = isUndiagnosed && origin === undefined;
  return {
    conditions: [...limits, isOpen ? blindSpot : ''],
    details: [isOpen || blindSpot === '' ? undefined : minor(blindSpot)],
    nextSteps: [
      text`For ${trace === undefined ? 'the values' : 'one of these traces'}, add ${args({ query: { sql } })}.`,
    ],
  };
}
