/**
 * Answers `interpret_logs`: reads all logs, puts them into one order, finds causes, and quotes the lines that show
 * them.
 */

import { confidenceOf, mayBeMixed } from '../../src/engines/logs/certainty.ts';
import { asSentence, nameList } from '../../src/engines/logs/detectors/wording.ts';
import type { Diagnosis, Interpretation } from '../../src/engines/logs/diagnose.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import { fileNameOf } from '../../src/engines/logs/timeline/node-logs.ts';
import { defined } from '../../src/kernel/defined.ts';
import { adviceFor } from './advice.ts';
import { analyzeSources } from './analyze-sources.ts';
import { drawings } from './drawn-incident.ts';
import { decisiveEvents, eventRow, foldRepeated } from './event-rows.ts';
import { type Citation, quotePlaces } from './excerpts.ts';
import { inputNotes, partialNotice } from './input-notes.ts';
import { chooseKeyLines, keyLineRow } from './key-line-rows.ts';
import { leadersInWords, leadersOf } from './leaders.ts';
import { type LogContext, type LogPlace, type LogSources, readSources } from './log-sources.ts';
import { type Asked, eventsAskedFor } from './question.ts';
import type { LogReport, LogRequest } from './schema.ts';
import { around, storyAround } from './story.ts';
import { shortTimeText, timeText } from './times.ts';
import { unrecognizedLines } from './unrecognized.ts';

const FINDINGS_MAX = 5;
/** How much of each list is shown; a caller can ask for more. */
const MOST = {
  concise: { chapters: 12, leaders: 10, events: 10, asked: 25, quoted: 4, quotedOfOthers: 2 },
  detailed: { chapters: 100, leaders: 100, events: 200, asked: 200, quoted: 12, quotedOfOthers: 12 },
} as const;

export function answerLogs(input: LogRequest, context: LogContext): LogReport {
  const sources = readSources(input, context);
  const interpretation = analyzeSources(sources, input, context.budget);
  const { situation } = interpretation;
  const { response_format: format, include, question } = input;
  const most = MOST[format];
  const shown = interpretation.findings.slice(0, FINDINGS_MAX).map((finding, place): Diagnosis => {
    const evidence = finding.evidence.slice(0, place === 0 ? most.quoted : most.quotedOfOthers);
    return { ...finding, evidence };
  });
  const keyLines = chooseKeyLines(interpretation);
  const quoted = shown.flatMap(({ evidence }) => evidence);
  const unknown = unrecognizedLines(interpretation, include.includes('unrecognized') || format === 'detailed');
  const cite = quotePlaces(sources, [...quoted, ...unknown, ...keyLines]);
  const asked = question === undefined ? undefined : eventsAskedFor(question, situation);
  const [first] = shown as [Diagnosis, ...Diagnosis[]];
  const findings = shown.map((finding, place) =>
    findingRow(finding, cite, interpretation, place === 0 || format === 'detailed'),
  );
  const story = storyAround(first, situation, most.chapters);
  const opening = `${partialNotice(interpretation, sources)}${asked === undefined ? '' : answerTo(asked, situation)}`;
  const notes = inputNotes(input, sources, situation);
  return {
    summary: [`${opening}${summaryOf(shown, interpretation, sources)}`, ...notes].join(' '),
    key_lines: keyLines.map((kind) => keyLineRow(kind, interpretation, cite)),
    findings,
    ...story,
    leaders: leadersOf(situation, most.leaders),
    events: eventsShown(asked, first, situation, input).map((event) => eventRow(event, situation, sources)),
    clock_skew: clocksOf(situation),
    coverage: coverageOf(situation, format),
    unrecognized: unknown.map((place) => ({ ...cite(place), count: place.count })),
    ...drawings(include, { findings, timeline: story.timeline }, first, situation, cite),
    evidence: [
      {
        kind: 'log',
        claim: first.cause,
        method: 'all logs read as events, merged into one timeline, and checked by every detector',
        result: `${counted(first.evidence.length, 'line')} of ${counted(situation.events.length, 'event')}`,
      },
    ],
    assumptions: assumptionsOf(situation, sources),
    references: [],
    next_steps: nextSteps(first, situation),
  };
}

/** What the question asks for; all if they are wanted or few; else the decisive ones around the cause. */
function eventsShown(
  asked: Asked | undefined,
  first: Diagnosis,
  incident: Incident,
  { include, response_format: format }: LogRequest,
): readonly IncidentEvent[] {
  const { events } = incident;
  const most = MOST[format];
  const isAsked = asked !== undefined && asked.names.length > 0;
  if (include.includes('events')) return isAsked ? asked.events : events;
  if (isAsked) return foldRepeated(asked.events).slice(0, most.asked);
  if (events.length <= most.events) return events;
  const decisive = decisiveEvents(incident).map((event) => ({ ...event, fromMs: event.timeMs }));
  return around(decisive, first, most.events);
}

function answerTo({ names, events }: Asked, { names: nodes, writers }: Incident): string {
  if (names.length === 0) {
    const known = nodes.names.slice(0, Math.min(writers.length, NAMED_MAX)).join(', ');
    return `The question names no node (${known}), term, time or kind of event. `;
  }
  return `${names.join(', ')}: ${events.length === 0 ? 'no event' : counted(events.length, 'event')}. `;
}

const NAMED_MAX = 10;

function counted(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? '' : 's'}`;
}

/** What is only possible is called so, with its rival and with what would decide. */
function summaryOf(found: readonly Diagnosis[], { situation }: Interpretation, sources: LogSources): string {
  const [first, second] = found as [Diagnosis, Diagnosis | undefined];
  const { cause, mode, certainty, wouldDecide } = first;
  const read = counted(situation.writers.flatMap(({ sources: each }) => each).length, 'log');
  const logs = `From ${read}${periodOf(situation)}.${leadersInWords(situation)}`;
  if (certainty !== 'possible' || !isFailure(first)) return `${asSentence(cause, situation.names)} (${mode}). ${logs}`;
  const places = ({ evidence }: Diagnosis): string => {
    const lines = evidence.slice(0, 2).map((cited) => sources.placeOf(cited));
    const named = lines.map(({ source, line }) => `${fileNameOf(source)}:${line}`);
    return lines.length === 0 ? '' : `, ${named.join(' and ')}`;
  };
  const rival = second === undefined ? '' : `, or ${second.cause} (${second.mode}${places(second)})`;
  const decides = wouldDecide === undefined ? '' : ` To decide, check ${wouldDecide}.`;
  return `Not sure: ${cause} (${mode}${places(first)})${rival}.${decides} ${logs}`;
}

function isFailure({ mode }: Diagnosis): boolean {
  return mode !== 'healthy' && mode !== 'insufficient_evidence';
}

function periodOf(incident: Incident): string {
  const { fromMs, untilMs } = incident;
  if (fromMs === undefined || untilMs === undefined) return '';
  const from = shortTimeText(fromMs, incident);
  const until = shortTimeText(untilMs, incident);
  const day = from.slice(0, from.indexOf(' ') + 1);
  return `, ${from} to ${until.startsWith(day) ? until.slice(day.length) : until} UTC`;
}

function findingRow(
  finding: Diagnosis,
  cite: (place: LogPlace) => Citation,
  { situation }: Interpretation,
  hasAdvice: boolean,
): LogReport['findings'][number] {
  const { mode, certainty, cause, nodes, fromMs, untilMs, evidence, consequences, wouldDecide } = finding;
  const { names, fromMs: startMs, untilMs: endMs = 0 } = situation;
  const isTimed = isFailure(finding) && startMs !== undefined;
  const advice = hasAdvice ? adviceFor(finding, situation) : undefined;
  return {
    mode,
    confidence: confidenceOf(finding, certainty),
    certainty,
    root_cause: cause,
    nodes: nodes.map((node) => names.names[node] ?? ''),
    ...defined({
      from: isTimed ? timeText(fromMs, situation) : undefined,
      until: isTimed && untilMs < endMs ? timeText(untilMs, situation) : undefined,
      would_decide: wouldDecide,
    }),
    evidence: evidence.map(cite),
    consequences: consequences.map((consequence) => `${consequence.mode}: ${consequence.cause}`),
    resolution: [...(advice?.resolution ?? [])],
    recovery: [...(advice?.recovery ?? [])],
  };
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
    parsed: sum(({ stamped }) => stamped),
    recognized: sum(({ recognised }) => recognised),
    sources: writers.flatMap(({ name, sources, writer, firstMs, lastMs }) =>
      sources.map((source) => ({
        source: logs[source]?.name ?? '',
        node: name,
        systems: [...writer.systems].sort(([, a], [, b]) => b - a).map(([system]) => system),
        lines: logs[source]?.lines ?? 0,
        ...defined({
          from: format === 'concise' || firstMs === undefined ? undefined : timeText(firstMs, incident),
          until: format === 'concise' || lastMs === undefined ? undefined : timeText(lastMs, incident),
        }),
      })),
    ),
  };
}

function assumptionsOf({ logs, writers }: Incident, { unread }: LogSources): string[] {
  type Writer = Incident['writers'][number];
  const ofWriters = (text: string, are: (writer: Writer) => boolean): string[] => {
    const found = writers.filter(are).map(({ name }) => name);
    if (found.length === 0) return [];
    return [found.length === writers.length ? text : `${text}: ${found.join(', ')}`];
  };
  const zones = writers.flatMap(({ name, offset: { zoneMs } }) =>
    zoneMs === 0 ? [] : [`${name} (${zoneText(zoneMs)})`],
  );
  const read = new Set(writers.flatMap(({ sources }) => sources));
  const ignored = logs.filter(({ lines }, source) => lines > 0 && !read.has(source)).map(({ name }) => name);
  return [
    ...unread.map(({ name, reason }) => `not analyzed: ${name} (${reason})`),
    ...(ignored.length === 0 ? [] : [`ignored, for lack of time stamps: ${ignored.join(', ')}`]),
    ...ofWriters(
      'times without a time zone are UTC',
      ({ writer: { clock }, offset }) => clock.firstMs !== undefined && !clock.hasZone && offset.zoneMs === 0,
    ),
    ...(zones.length === 0 ? [] : [`logged in another time zone, judging by simultaneous events: ${zones.join(', ')}`]),
    ...ofWriters(
      writers.some(({ writer: { clock } }) => clock.hasYear)
        ? 'times without a year are from the same year as the other logs'
        : 'the logs do not tell the year',
      ({ writer: { clock } }) => clock.firstMs !== undefined && !clock.hasYear,
    ),
    ...ofWriters(
      'time jumps back in the log, as if several nodes wrote it one after the other: give one log for each',
      mayBeMixed,
    ),
    ...ofWriters(
      'clocks assumed right, for lack of common events',
      ({ offset, firstMs }) => writers.length > 1 && offset.pairs === 0 && firstMs !== undefined,
    ),
    ...ofWriters('newest lines first', ({ isReversed }) => isReversed),
  ];
}

/** Whole minutes as `+05:30`. */
function zoneText(zoneMs: number): string {
  const minutes = Math.abs(zoneMs) / 60_000;
  const two = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  return `${zoneMs < 0 ? '-' : '+'}${two(minutes / 60)}:${two(minutes % 60)}`;
}

function nextSteps(first: Diagnosis, { names, writers }: Incident): string[] {
  const { mode, wouldDecide, nodes, certainty } = first;
  const missing = nodes.filter((node) => node >= writers.length);
  return [
    ...(wouldDecide === undefined ? [] : [`To be sure, check ${wouldDecide}.`]),
    ...(missing.length === 0 ? [] : [`Add the logs of ${nameList(missing, names)} for the same period.`]),
    ...(!isFailure(first) || certainty === 'possible'
      ? []
      : [`For recovery commands: plan_recovery with the system and "scenario":"${mode}".`]),
  ];
}
