/** Words the impact and the origin that spans and metrics show. An impact that several inputs count is stated once. */

import { formatSpan } from '../../src/engines/logs/cluster/detectors/wording.ts';
import type { CountedFailures } from '../../src/engines/logs/measure/signals/metric-requests.ts';
import type { SeriesChange } from '../../src/engines/logs/measure/signals/series-changes.ts';
import type { SharedChange, SignalMeasurements } from '../../src/engines/logs/measure/signals/signal-measurements.ts';
import type { SpanChange } from '../../src/engines/logs/measure/signals/span-change.ts';
import { areNear, type Span } from '../../src/engines/logs/model/time-index.ts';
import type { RequestTotal } from '../../src/engines/logs/report/request-totals.ts';
import { factsOf } from '../../src/engines/logs/syntax/conventions.ts';
import { isLeaf, type Spans } from '../../src/engines/logs/table/signals/link-spans.ts';
import { namespaceOf } from '../../src/engines/logs/table/signals/series-services.ts';
import type { Series } from '../../src/engines/logs/table/signals/series-table.ts';
import { present } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { quote, type Text, text } from '../../src/kernel/text.ts';
import { formatShare, nameIn } from './change-report.ts';
import { shortened } from './input-notes.ts';
import { describeFurther, furtherIncidents } from './requests-answer.ts';
import { describeSpan, describeValues, metricNameOf } from './signal-report.ts';
import { hasSeveralNamespaces } from './state-answer.ts';
import { describeLead, describePeriod } from './times.ts';

export interface SignalAnswer {
  readonly sentences: readonly Text[];
  /** The period of the impact, or else of the first sentence. */
  readonly worst: Span | undefined;
}

/** `logged` has the periods of the impact that the summary already gives from the logs. */
export function describeSignals(
  measured: SignalMeasurements,
  logged: Partial<Record<'failed' | 'slow', RequestTotal | undefined>>,
): SignalAnswer {
  const { impact, spanOrigin, seriesOrigin, slowServices, origin, signals, slowdown, largest } = measured;
  const isLogged = (change: Span, trend: string, service: string): boolean => {
    const stated = trend === 'failed' || trend === 'slow' ? logged[trend] : undefined;
    if (stated === undefined || !areNear(stated, change)) return false;
    // The file of a log may name its service differently, and then only the period shows that it is the same.
    const isKnown =
      signals.spans.services.includes(stated.service) || signals.series.some((each) => each.service === stated.service);
    const overlapMs = Math.min(stated.untilMs, change.untilMs) - Math.max(stated.fromMs, change.fromMs);
    const isSamePeriod = 2 * overlapMs > Math.max(stated.untilMs - stated.fromMs, change.untilMs - change.fromMs);
    return [stated, ...stated.others].some((each) => each.service === service) || (!isKnown && isSamePeriod);
  };
  const failures = countedImpact(measured);
  const isCounted = failures !== undefined && !isLogged(failures, 'failed', failures.service);
  const isStated = (change: SpanChange): boolean =>
    isLogged(change, change.trend, change.service) ||
    (isCounted && change === impact && change.trend === 'failed' && areNear(change, failures));
  const slow =
    impact === undefined &&
    failures === undefined &&
    slowdown !== undefined &&
    !isLogged(slowdown, 'slow', slowdown.series.service)
      ? slowdown
      : undefined;
  const isExplained = (impact ?? spanOrigin ?? failures ?? slowdown ?? origin) !== undefined;
  const metric = seriesOrigin?.changes[0] ?? (isExplained ? undefined : largest);
  const ofSpans = [...new Set(present([impact, spanOrigin, ...measured.otherFailures.slice(0, OTHERS_MAX)]))];
  const parts: (readonly [
    change: Span & { readonly isOngoing: boolean; readonly isFromStart?: boolean },
    clause: Text,
  ])[] = [
    ...(isCounted ? [[failures, describeCounted(failures, measured)] as const] : []),
    ...ofSpans.filter((each) => !isStated(each)).map((each) => [each, describeSpans(each, signals.spans)] as const),
    ...present([slow, metric?.series === slow?.series ? undefined : metric]).map(
      (each) => [each, describeMetric(each, signals.series)] as const,
    ),
  ];
  const [[lead] = []] = parts;
  const sentences = parts.map(([change, clause], index): Text => {
    const isRelative = index > 0 && lead !== undefined && areNear(change, lead) && lead.isFromStart !== true;
    const when = isRelative ? describeLead(lead.fromMs - change.fromMs) : describePeriod(change);
    return text`${when}, ${clause}.${change.isFromStart === true ? ' That is so from the first of them in the export, so the start is unknown.' : ''}`;
  });
  const traced = ofSpans.find((each) => each.trend === 'failed' && isStated(each));
  const isCaller = origin !== undefined && origin === spanOrigin?.caller && origin !== seriesOrigin?.service;
  const further = furtherIncidents(
    present([impact, spanOrigin, failures, logged.failed, logged.slow]),
    [...measured.spanChanges, ...measured.failures].filter(
      ({ isSignificant, isFromStart, trend }) =>
        isSignificant && !isFromStart && trend !== 'silent' && trend !== 'rejected',
    ),
  );
  return {
    worst: failures ?? impact ?? spanOrigin ?? slowdown ?? metric,
    sentences: present([
      ...sentences.slice(0, Number(isCounted)),
      traced &&
        text`In the traces, the requests to ${nameIn(traced.service)} failed ${describeFirstFailure(traced, signals.spans)}.`,
      ...sentences.slice(Number(isCounted)),
      slowServices.length > 0
        ? `The own work of ${formatList(shortened(slowServices.map(nameIn)))} was slow at the same time, so no service stands out.`
        : '',
      isCaller ? `Other calls from or to ${nameIn(origin)} were slow too.` : '',
      describeFurther(further, { writers: [] }),
      ofSpans.some((each) => !isStated(each) && each.basis === undefined)
        ? 'Spans are counted as exported, and may be a sample.'
        : '',
    ]),
  };
}

/** Counters have all requests, but spans have the exact times and the entry. So counters give the impact if spans cannot. */
export function countedImpact({ failures, impact }: SignalMeasurements): CountedFailures | undefined {
  const significant = failures.filter(({ isSignificant }) => isSignificant);
  const first =
    significant.find(({ caller, service }) => caller === undefined && service === impact?.service) ??
    significant.find(({ caller }) => caller === undefined) ??
    significant.find(({ score }) => score > 0);
  return impact?.trend === 'failed' && (impact.isFromStart !== true || first?.isFromStart === true) ? undefined : first;
}

const OTHERS_MAX = 3;

function describeCounted(failures: CountedFailures, measured: SignalMeasurements): Text {
  const { failures: all } = measured;
  const hasNamespaces = hasSeveralNamespaces(measured);
  const subjectOf = (each: CountedFailures): string =>
    `${endsOf(each)}${hasNamespaces && namespaceOf(each.counter) ? ` in ${nameIn(namespaceOf(each.counter))}` : ''}`;
  const { baseline, counter } = failures;
  const endsOf = (each: CountedFailures): string =>
    each.caller === undefined
      ? each.counter.meaning === undefined
        ? `operations${each.service && ` of ${nameIn(each.service)}`}`
        : `requests${each.service && ` to ${nameIn(each.service)}`}`
      : `calls from ${nameIn(each.caller)}${each.service && ` to ${nameIn(each.service)}`}`;
  const others = all
    .filter(
      (each) => each.counter !== failures.counter && each.isSignificant && each.score > 0 && areNear(each, failures),
    )
    .sort((a, b) => Number(a.caller !== undefined) - Number(b.caller !== undefined));
  const also =
    others.length === 0
      ? ''
      : `. So did ${formatList([...others.slice(0, OTHERS_MAX).map((each) => `${formatShare(each)} ${subjectOf(each)}`), ...(others.length > OTHERS_MAX ? ['further requests or calls'] : [])])}`;
  return text`${formatShare(failures)} ${subjectOf(failures)} failed${baseline.of === 0 ? '' : ` (otherwise ${formatShare(baseline)})`}, by the samples of ${quote(nameIn(counter.metric))}${also}`;
}

const LABELS_MAX = 2;

function describeMetric(change: SeriesChange | SharedChange, all: readonly Series[]): Text {
  const { service, name, labels } = change.series;
  const siblings = all.filter((each) => each.name === name && each.service === service);
  // The shortest values are names, and the longest ids.
  const own = Object.entries(labels)
    .filter(([label, value]) => value !== '' && siblings.some((each) => each.labels[label] !== value))
    .sort(([, a], [, b]) => a.length - b.length)
    .slice(0, LABELS_MAX)
    .map(([label, value]) => `${nameIn(label)}=${nameIn(value)}`);
  // The Collector gives Prometheus the resource of an instance in a series of its own.
  const { instance } = factsOf(labels);
  const target = all.find(
    (each) => each.name === 'target_info' && (each.labels.exported_instance ?? each.labels.instance) === instance,
  );
  const pod = target?.labels.k8s_pod_name ?? labels['k8s.pod.name'];
  const which =
    'isOnSeveral' in change && change.isOnSeveral
      ? ' on several instances'
      : pod !== undefined
        ? ` on ${nameIn(pod)}`
        : own.length === 0
          ? ''
          : ` (${own.join(', ')})`;
  const others =
    'others' in change && change.others.length > 0
      ? `. It also ${change.trend} in ${formatList(shortened(change.others.map(nameIn)))}`
      : '';
  return text`the metric ${quote(metricNameOf(change.series))}${service && ` of ${nameIn(service)}`}${which} ${describeValues(change)}${others}`;
}

export function quoteSpan(lead: string, spans: Spans, row: number): Text {
  const span = describeSpan(spans, row).replaceAll('"', "'");
  return span === '' ? '' : text`${lead}${quote(span)}`;
}

export function describeSpans(change: SpanChange, spans: Spans): Text {
  const { trend, baseline, caller = '', row, medianMs = 0, usualMs, only } = change;
  const service = `${nameIn(change.service)}${only?.instance === undefined ? '' : ` on ${nameIn(only.instance)}`}`;
  const share = formatShare(change);
  const otherwise = baseline.of === 0 ? '' : ` (otherwise ${formatShare(baseline)})`;
  // A message may still be waiting when the export ends.
  const took = `, with a median of ${trend === 'slow_queue' ? 'at least ' : ''}${formatSpan(medianMs)}${usualMs === undefined ? '' : ` instead of ${formatSpan(usualMs)}`}`;
  const named = only?.operation !== undefined ? quoteSpan(' ', spans, row) : '';
  if (trend === 'silent' && change.service === '') return 'the exports have no span at all';
  if (trend === 'rejected')
    return text`${share} requests to ${service} were rejected${otherwise}${quoteSpan(', such as ', spans, row)}`;
  if (trend === 'silent') return `${service} had no spans, while other services had ${formatThousands(change.of)}`;
  if (trend === 'slow') return text`${share} requests${named} to ${service} were slow${otherwise}${took}`;
  if (trend === 'slow_queue')
    return text`${share} messages${named} from ${nameIn(caller)} waited long for ${service}${otherwise}${took}`;
  if (trend === 'slow_self')
    return text`${share} spans${named} of ${service} were slow in their own work${otherwise}${took}${named === '' ? quoteSpan(', such as ', spans, row) : ''}`;
  if (trend === 'slow_transit') {
    const isAnswered = !isLeaf(spans, row);
    return text`${share} calls${named} from ${nameIn(caller)} to ${service} were slow${isAnswered ? ' in transit' : ''}${otherwise}${took}${named === '' && !isAnswered ? quoteSpan(', such as ', spans, row) : ''}`;
  }
  const harm = change.isAbsorbed === true ? ', but their traces succeeded. They failed' : ',';
  return text`${share} requests to ${service} failed${otherwise}${harm} ${describeFirstFailure(change, spans)}`;
}

function describeFirstFailure({ firstFailure: first, service, row }: SpanChange, spans: Spans): Text {
  const callee = `${nameIn(first?.service ?? service)}${first?.instance === undefined ? '' : ` on ${nameIn(first.instance)}`}`;
  const where = first?.caller === undefined ? callee : `the call from ${nameIn(first.caller)} to ${callee}`;
  const often = first === undefined || first.count === first.of ? '' : ` (${formatShare(first)})`;
  return text`first in ${where}${often}${quoteSpan(': ', spans, row)}`;
}
