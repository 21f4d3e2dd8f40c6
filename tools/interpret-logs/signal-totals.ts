/** Counts what the exports of spans, metrics and Kubernetes have, for a summary without an impact or an origin. */

import { formatSpan } from '../../src/engines/logs/cluster/detectors/wording.ts';
import type { SignalMeasurements } from '../../src/engines/logs/measure/signals/signal-measurements.ts';
import { criticalPathOf, longestRootOf, type PathStep } from '../../src/engines/logs/measure/signals/trace-paths.ts';
import { isInPeriod, limitToPeriod } from '../../src/engines/logs/model/period.ts';
import { hasFailed, requestedService, type Spans } from '../../src/engines/logs/table/signals/link-spans.ts';
import type { Signals } from '../../src/engines/logs/table/signals/read-signals.ts';
import { countSignalRows } from '../../src/engines/logs/table/signals/signal-rows.ts';
import { FLAGS } from '../../src/engines/logs/table/signals/span-table.ts';
import { present } from '../../src/kernel/answer.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { isPartialFile } from '../../src/kernel/telemetry.ts';
import { joinText, quote, type Text, text } from '../../src/kernel/text.ts';
import { nameIn } from './change-report.ts';
import { describeSpans, quoteSpan } from './signal-answer.ts';
import { describeSpan } from './signal-report.ts';
import { describeObjects } from './state-answer.ts';
import { describePeriod } from './times.ts';

/** A single trace has no past, so it gets its critical path. */
export function describeSignalTotals(measured: SignalMeasurements): Text {
  const { signals, spanChanges, period } = measured;
  const { spans } = signals;
  const rows = Uint32Array.from({ length: spans.length }, (_, row) => row).filter(
    (row) => period === undefined || isInPeriod(period, spans.startMs[row] as number),
  );
  const failures = spanChanges.filter(({ trend }) => trend === 'failed');
  const failure = failures.find(({ isEntry }) => isEntry) ?? failures[0];
  const changes = (['silent', 'rejected'] as const).flatMap((name) =>
    spanChanges
      .filter(({ trend, isSignificant }) => trend === name && isSignificant)
      .sort((a, b) => b.score - a.score)
      .slice(0, 1),
  );
  return joinText([
    describeContent(measured, rows),
    failure && text`${period === undefined ? 'Throughout' : 'In the whole exports'}, ${describeSpans(failure, spans)}.`,
    describeOtherErrors(spans, rows),
    ...changes.map((change) => text`${describePeriod(change)}, ${describeSpans(change, spans)}.`),
    spans.traces.length === 1 ? describeCriticalPath(spans) : undefined,
  ]);
}

function count(number: number, noun: string): string {
  return `${formatThousands(number)} ${noun}${number === 1 ? '' : 's'}`;
}

function describeContent(measured: SignalMeasurements, rows: Uint32Array): string {
  const { signals, period } = measured;
  const objects = describeObjects(signals.cluster).read;
  const timed = present([countSpans(signals, rows), countSamples(measured)]);
  if (timed.length === 0)
    return `The exports have ${objects || `no ${signals.series.length > 0 ? 'sample in the selected period' : 'pod, node, ReplicaSet or event'}`}.`;
  const { fromMs, untilMs } = limitToPeriod(period, signals);
  const length = formatSpan(Math.max(0, untilMs - fromMs));
  const opening =
    period === undefined ? `The exports cover ${length}, and have` : `The selected period covers ${length}, and has`;
  return `${opening} ${present([...timed, objects]).join(', and ')}.`;
}

function countSpans({ spans, files }: Signals, rows: Uint32Array): string {
  if (spans.length === 0) return '';
  const requests = rows.filter((row) => requestedService(spans, row) >= 0);
  const failed = requests.filter((row) => hasFailed(spans, row)).length;
  const traces =
    rows.length === spans.length ? spans.traces.length : new Set(rows.map((row) => spans.trace[row] as number)).size;
  const outcome = failed === 0 && countUnread(spans) > 0 ? '' : `, of which ${formatThousands(failed)} failed`;
  return `${files.some(({ name }) => isPartialFile(name)) ? 'a sample of ' : ''}${count(rows.length, 'span')} in ${count(traces, 'trace')}, with ${count(requests.length, 'request')}${outcome}`;
}

function countSamples({ signals, served, period, unknownStatus }: SignalMeasurements): string {
  const samples = countSignalRows(signals, period).metrics;
  const hasRequests = served.of > 0 && signals.spans.length === 0 && unknownStatus === undefined;
  const requests = hasRequests
    ? `, which count ${count(served.of, 'request')}, of which ${formatThousands(served.count)} failed`
    : '';
  return samples === 0
    ? ''
    : `${count(samples, 'sample')} in ${formatThousands(signals.series.length)} series${requests}`;
}

/** Background work, and an error in a successful response, fail no request. */
function describeOtherErrors(spans: Spans, rows: Uint32Array): Text {
  const failed = rows.filter((row) => hasFailed(spans, row));
  const ofRequests = new Set(
    failed.filter((row) => requestedService(spans, row) >= 0).map((row) => spans.trace[row] as number),
  );
  const others = failed.filter((row) => !ofRequests.has(spans.trace[row] as number));
  const [first] = others;
  if (first === undefined) return '';
  const service = nameIn(spans.services[spans.service[first] as number] ?? '');
  return text`${count(others.length, 'span')} of other work ${others.length === 1 ? 'has' : 'have'} an error${quoteSpan(', such as ', spans, first)} in ${service}.`;
}

const PATH_STEPS_MAX = 3;

function describeCriticalPath(spans: Spans): Text {
  const root = longestRootOf(spans);
  const keyOf = ({ row }: PathStep): string => [spans.service[row], spans.callee[row], spans.operation[row]].join();
  const steps = [...Map.groupBy(criticalPathOf(spans, root), keyOf).values()]
    .map((same) => ({
      row: (same[0] as PathStep).row,
      ms: same.reduce((sum, { ms }) => sum + ms, 0),
      count: same.length,
    }))
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, PATH_STEPS_MAX)
    .map(({ row, ms, count }): Text => {
      const [own = '', callee] = [spans.service, spans.callee].map((column) => spans.services[column[row] as number]);
      const where = callee === undefined ? nameIn(own) : `the call from ${nameIn(own)} to ${nameIn(callee)}`;
      return text`${formatSpan(ms)} in ${where} (${count > 1 ? `${formatThousands(count)} times ` : ''}${quote(describeSpan(spans, row).replaceAll('"', "'"))})`;
    });
  const rootMs = spans.durationMs[root] as number;
  const endMs = spans.durationMs
    .subarray(0, spans.length)
    .reduce((latest, ms, row) => Math.max(latest, (spans.startMs[row] as number) + ms), 0);
  const wholeMs = endMs - (spans.startMs[root] as number);
  // An asynchronous span can end after the root span.
  const took =
    wholeMs > 1.1 * rootMs + 1
      ? `The spans of the trace cover ${formatSpan(wholeMs)}, and its root took`
      : 'The trace took';
  return text`${took} ${formatSpan(rootMs)}. Its critical path spends ${joinText(steps, ', ')}.`;
}

export function countUnread({ flags, length }: Spans): number {
  return flags.subarray(0, length).reduce((sum, each) => sum + Number((each & FLAGS.unread) !== 0), 0);
}
