/**
 * Handles `interpret_logs`: reads the logs, counts their errors and requests, diagnoses a known cluster, and quotes the lines.
 */

import { type LoggedOutage, linesOf, startOf } from '../../src/engines/logs/cluster/outages/outage.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import type { LogContext } from '../../src/engines/logs/input/log-call.ts';
import { fileLocationOf } from '../../src/engines/logs/input/log-parts.ts';
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import { limitToPeriod } from '../../src/engines/logs/model/period.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import type { LogLocation, LogSources } from '../../src/engines/logs/table/log-sources.ts';
import { readSources } from '../../src/engines/logs/table/log-sources.ts';
import type { Signals } from '../../src/engines/logs/table/signals/read-signals.ts';
import type { LogWriter, SourceLog } from '../../src/engines/logs/table/source-log.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/table/timeline/incident.ts';
import { present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import type { FetchManifest } from '../../src/kernel/telemetry.ts';
import { runbookCalls } from './advice.ts';
import { analyzeSources } from './analyze-sources.ts';
import { reportAnswer } from './answer.ts';
import { briefTimeline, withoutQuotation } from './brief-diagnosis.ts';
import { linesOfChange, nameIn } from './change-report.ts';
import { describeUnresolved } from './cluster-answer.ts';
import { digestFields, linesOfDigest } from './digest-report.ts';
import { eventRow, keyEvents } from './event-rows.ts';
import type { Quotes } from './excerpts.ts';
import { quoteLocations } from './excerpts.ts';
import { hasGaps } from './fetch-notes.ts';
import { citedLinesOf, episodeFields, findingRow, selectFindings } from './findings-report.ts';
import { linesOfFlood } from './flood-answer.ts';
import { renderDiagrams } from './incident-diagram.ts';
import { leadersOf } from './leaders.ts';
import { outageFields, spanOutageFields } from './outages-report.ts';
import { joinByPeer, linesOfPeers } from './peers.ts';
import { originsOfAll, rolesField } from './roles-report.ts';
import type { AnsweredLogReport, LogReport, LogRequest } from './schema.ts';
import { serviceOriginOf } from './signal-report.ts';
import { around, buildTimeline, timelineFields } from './timeline.ts';
import { formatShortTime, formatTime } from './times.ts';
import { unrecognizedLines } from './unrecognized.ts';

/** Maximum length of each list, by response format. */
const LIMITS = {
  concise: {
    digest: 12,
    outages: 10,
    timeline: 12,
    leaders: 10,
    events: 10,
    quoted: 4,
    quotedPerOtherFinding: 2,
  },
  detailed: {
    digest: 30,
    outages: 100,
    timeline: 100,
    leaders: 100,
    events: 200,
    quoted: 12,
    quotedPerOtherFinding: 12,
  },
} as const;

export function handleInterpretLogs(
  input: LogRequest,
  context: LogContext,
  fetches: readonly FetchManifest[] = [],
  sources = readSources(input, context),
): AnsweredLogReport {
  const interpretation = analyzeSources(sources, input, context.budget, fetches);
  const { situation, incident, digest, signals } = interpretation;
  const { response_format: format, include } = input;
  const limits = LIMITS[format === 'detailed' ? 'detailed' : 'concise'];
  const topFindings = selectFindings(interpretation, limits);
  const outages = interpretation.outages.slice(0, limits.outages);
  const unknown =
    include.includes('unrecognized') || format === 'detailed'
      ? unrecognizedLines(interpretation.measurements.table)
      : [];
  const quotes = quoteReport(
    sources,
    interpretation,
    [...topFindings.flatMap(citedLinesOf), ...outages.flatMap(linesOfOutage), ...linesOfFlood(interpretation)],
    unknown,
  );
  const { cite } = quotes;
  const rows = joinByPeer(digest.rows, quotes);
  const unresolved = describeUnresolved(situation);
  const [first] = topFindings;
  const focus = first ?? { fromMs: outages[0] === undefined ? (situation.fromMs ?? 0) : startOf(outages[0]) };
  const entries = buildTimeline(situation);
  const calls = first === undefined ? [] : runbookCalls(first, situation, input.system);
  const { answer, quoted } = reportAnswer({
    input,
    sources,
    analysis: interpretation,
    findings: topFindings,
    quotes,
    fetches,
  });
  const fields = {
    answer,
    ...(hasGaps(fetches) && { complete: false }),
    ...defined({ origin: (signals?.origin && nameIn(signals.origin)) || undefined }),
    ...digestFields(rows, limits.digest, interpretation, quotes),
    ...(unresolved.length > 0 && { unresolved }),
    findings: topFindings.map((finding, index) =>
      findingRow(finding, cite, interpretation, index === 0 || format === 'detailed'),
    ),
    ...outageFields(outages, { ...situation, fromMs: incident.fromMs, writers: incident.writers }, cite),
    ...(outages.length === 0 && signals && spanOutageFields(signals)),
    ...episodeFields(interpretation),
    ...timelineFields(entries, around(entries, focus, limits.timeline), situation),
    leaders: leadersOf(situation, limits.leaders),
    events: selectEvents(focus, situation, input).map((event) => eventRow(event, situation, sources)),
    clock_skew: clocksOf(incident),
    coverage: { ...coverageOf(incident, format), ...(sources.signals && signalCoverageOf(sources.signals)) },
    roles: rolesOf(sources, incident),
    unrecognized: unknown.map((line) => ({ ...cite(line), continuation: undefined, count: line.count })),
  };
  const evidence = topFindings.slice(0, 1).map(({ cause, evidence: cited }) => ({
    kind: 'log' as const,
    claim: cause,
    method: `${describeLogs(situation)}: merged into one timeline, and checked by every detector`,
    result: `${plural(cited.length, 'line')} of ${plural(situation.events.length, 'event')}`,
  }));
  return {
    ...fields,
    ...renderDiagrams(
      include,
      fields,
      first,
      { ...interpretation, digest: { ...digest, rows: rows.slice(0, limits.digest) } },
      quotes,
    ),
    ...(format === 'brief' && briefTimeline(entries, focus, situation, fields)),
    ...(format === 'brief' && quoted && { digest: withoutQuotation(fields.digest, quotes.placeOf(quoted)) }),
    evidence,
    references: [],
    ...(calls.length > 0 && { next_calls: calls }),
  };
}

function rolesOf(sources: LogSources, { writers }: Incident): LogReport['roles'] {
  const origins = originsOfAll(sources);
  return {
    ...(sources.signals === undefined || writers.length > 0
      ? rolesField(origins, writers.length)
      : Object.fromEntries([...origins].map(([role, names]) => [role, nameIn([...names].join(', '))]))),
    ...defined({ metric_service: sources.signals && serviceOriginOf(sources.signals) }),
  };
}

/** One pass over the files reads all lines that the report may quote. */
function quoteReport(
  sources: LogSources,
  { digest, measurements }: Interpretation,
  cited: readonly LogLocation[],
  sampled: readonly LogLocation[],
): Quotes {
  const lines = linesOfDigest(digest.rows);
  const ofSummary = [
    ...present([digest.largest?.line, digest.linked?.group.line]),
    ...measurements.changes.flatMap(linesOfChange),
  ];
  return quoteLocations(
    sources,
    [...cited, ...lines.quoted, ...ofSummary, ...linesOfPeers(digest.rows)],
    [...sampled, ...lines.sampled],
  );
}

function linesOfOutage(outage: LoggedOutage): readonly CitedLine[] {
  const { requests, opening } = outage;
  return [
    ...linesOf(outage),
    ...(requests === undefined ? [] : linesOfChange(requests)),
    ...(opening === undefined ? [] : [opening]),
  ];
}

/** Returns all events if they are requested or few, or else the key events around the cause. */
function selectEvents(
  first: Pick<Diagnosis, 'fromMs'>,
  incident: Incident,
  { include, response_format: format }: LogRequest,
): readonly IncidentEvent[] {
  const { events } = incident;
  const limits = LIMITS[format === 'detailed' ? 'detailed' : 'concise'];
  if (include.includes('events') || events.length <= limits.events) return events;
  const key = keyEvents(incident).map((event) => ({ ...event, fromMs: event.timeMs }));
  return around(key, first, limits.events);
}

function describeLogs(situation: Interpretation['situation']): string {
  const read = plural(situation.writers.flatMap(({ sources }) => sources).length, 'log');
  return `${read}${periodOf(situation)}`;
}

function periodOf(incident: Incident): string {
  if (incident.fromMs === undefined || incident.untilMs === undefined) return '';
  const { fromMs, untilMs } = limitToPeriod(incident.period, { fromMs: incident.fromMs, untilMs: incident.untilMs });
  const from = formatShortTime(fromMs, incident);
  const until = formatShortTime(untilMs, incident);
  const day = from.slice(0, from.indexOf(' ') + 1);
  return `, ${from} to ${until.startsWith(day) ? until.slice(day.length) : until} UTC`;
}

function clocksOf({ writers }: Incident): LogReport['clock_skew'] {
  return writers
    .filter(({ offset: { offsetMs, pairs } }) => pairs > 0 && offsetMs !== 0)
    .map(({ name, offset: { offsetMs, uncertaintyMs, pairs } }) => ({
      node: name,
      offset_ms: Math.round(offsetMs),
      uncertainty_ms: Math.round(uncertaintyMs),
      moments: Math.round(pairs),
    }));
}

function coverageOf(incident: Incident, format: LogRequest['response_format']): LogReport['coverage'] {
  const { logs, writers } = incident;
  const sum = (count: (log: Incident['logs'][number]) => number): number =>
    logs.reduce((all, log) => all + count(log), 0);
  return {
    lines: sum(({ lines }) => lines),
    parsed: sum(({ timestamped }) => timestamped),
    ...(format === 'detailed' && { recognized: sum(({ recognized }) => recognized) }),
    sources: writers.flatMap(({ name, sources, writer, firstMs, lastMs }) =>
      sources.map((source) => ({
        source: fileOf(logs[source] as SourceLog, writer),
        node: name,
        systems: [...writer.systems].sort(([, a], [, b]) => b - a).map(([system]) => system),
        lines: logs[source]?.lines ?? 0,
        ...defined({
          from: format !== 'detailed' || firstMs === undefined ? undefined : formatTime(firstMs, incident),
          until: format !== 'detailed' || lastMs === undefined ? undefined : formatTime(lastMs, incident),
        }),
      })),
    ),
  };
}

function signalCoverageOf({ spans, series }: Signals): Pick<LogReport['coverage'], 'spans' | 'series'> {
  return defined({ spans: spans.length || undefined, series: series.length || undefined });
}

/** The writers of an export may each have their own file. */
function fileOf(log: SourceLog, { lastLine }: LogWriter): string {
  return log.writers.length > 1 && lastLine > 0 ? fileLocationOf(log, lastLine).source : log.name;
}
