/** Words the rows of the digest, and counts the errors that they do not show. */

import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import type { ErrorGroup, LoggedChange } from '../../src/engines/logs/measure/errors.ts';
import type { SortedLines } from '../../src/engines/logs/measure/sorted-lines.ts';
import { courseOf, sampleOf } from '../../src/engines/logs/measure/sorted-lines.ts';
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import { EVENT_TYPES } from '../../src/engines/logs/model/event.ts';
import type { Span } from '../../src/engines/logs/model/time-index.ts';
import { hullOf } from '../../src/engines/logs/model/time-index.ts';
import type { DigestRow, ErrorRow } from '../../src/engines/logs/report/digest.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import type { RequestTotal } from '../../src/engines/logs/report/request-totals.ts';
import type { Message } from '../../src/engines/logs/table/message-groups.ts';
import { mergeOrigins } from '../../src/engines/logs/table/source-log.ts';
import type { LogSpan } from '../../src/engines/logs/table/timeline/incident.ts';
import { UNDATED_MS } from '../../src/engines/logs/table/timeline/log-times.ts';
import { present } from '../../src/kernel/answer.ts';
import type { BriefResult } from '../../src/kernel/brief-result.ts';
import { defined } from '../../src/kernel/defined.ts';
import { basisField, changeFields, formatShare, linesOfChange, nameIn, OTHER_SERVICES_MAX } from './change-report.ts';
import { compactMessage } from './compact-message.ts';
import { describeDominantValue } from './dominant-value.ts';
import type { Quotes } from './excerpts.ts';
import type { JoinedRow } from './peers.ts';
import { shorten } from './query/line-text.ts';
import type { LogReport } from './schema.ts';
import type { SignalRow } from './signal-report.ts';
import { signalRows } from './signal-report.ts';
import { formatEntryTime } from './times.ts';

type Row = NonNullable<LogReport['digest']>[number];
type Entry = Span & { readonly fields: Omit<Row, 'rank' | 'first' | 'last'> };

const OTHERS_MAX = 4;
const FLOOD = { linesMin: 20, rowsMax: 5, samples: 50 };
const MESSAGE_LENGTH_MAX = 200;
const SHORT_LENGTH_MAX = 120;
const COURSE = { parts: 8, countMin: 5 };
const PERIODS_MAX = 4;
const CHANGES_MAX = 8;

/** Returns the lines that the rows quote, and those that they sample. */
export function linesOfDigest(rows: readonly DigestRow[]): { quoted: CitedLine[]; sampled: CitedLine[] } {
  const quoted = rows.flatMap((row) => {
    if (row.kind === 'state') return [row.history.worst.line];
    if (row.kind === 'change') return linesOfChange(row.change);
    if (row.kind === 'requests') return [row.total.worst, ...row.total.periods].flatMap(linesOfChange);
    return [row.head, ...quotedOthersOf(row)].map(({ line }) => line);
  });
  const ofRequests = rows.flatMap((row) => (row.kind === 'requests' ? (row.total.worst.samples ?? []).flat() : []));
  return { quoted, sampled: [...ofRequests, ...floodsOf(rows).flatMap((group) => sampleOf(group, FLOOD.samples))] };
}

function floodsOf(rows: readonly DigestRow[]): readonly ErrorGroup[] {
  return rows
    .flatMap((row) => (row.kind === 'error' && row.head.count >= FLOOD.linesMin ? [row.head] : []))
    .slice(0, FLOOD.rowsMax);
}

/** Each further service comes before the further messages of one. */
function quotedOthersOf({ kind, head, others }: ErrorRow): readonly ErrorGroup[] {
  const firsts = [...Map.groupBy(others, ({ service }) => service).values()].flatMap((own) => own.slice(0, 1));
  const ofOthers = firsts.filter(({ service }) => service !== head.service);
  return kind === 'startup' ? [] : [...new Set([...ofOthers, ...others])].slice(0, OTHERS_MAX);
}

/** Returns the rows in chronological order. */
export function digestFields(
  ofLogs: readonly JoinedRow[],
  rowsMax: number,
  analysis: Interpretation,
  quotes: Quotes,
): Pick<LogReport, 'digest' | 'digest_omits' | 'totals'> {
  const { incident, signals, measurements } = analysis;
  const all = mergeRows(ofLogs, signals === undefined ? [] : signalRows(signals));
  const floods = floodsOf(analysis.digest.rows);
  const entries = all.slice(0, rowsMax).map((row, index) => {
    const isSignal = 'fields' in row;
    const { fields, ...span } = isSignal ? row : entryOf(row, floods, analysis, quotes);
    const { trend, service, ...rest } = fields;
    const times = {
      ...timesOf(span, (isSignal && signals?.signals) || incident),
      ...(isSignal && row.isOngoing && { ongoing: true }),
    };
    return { fromMs: span.fromMs, row: { rank: index + 1, trend, ...defined({ service }), ...times, ...rest } };
  });
  const digest = entries.sort((a, b) => a.fromMs - b.fromMs).map(({ row }) => row);
  const { records, errors, warnings, estimates } = measurements;
  const hasLevels = errors + warnings > 0 || mergeOrigins(incident.logs).has('level');
  const totals = {
    records,
    ...(hasLevels && { errors, warnings, errors_not_shown: Math.max(0, errors - errorsIn(digest)) }),
    ...(estimates.length > 0 && { estimates: [...estimates] }),
  };
  return { digest, ...defined({ digest_omits: all.length - digest.length || undefined }), totals };
}

export function errorsIn(rows: readonly BriefResult<Row>[]): number {
  return rows
    .flatMap((row) => [row, ...(row.also ?? []).map((other) => ({ level: row.level, ...other }))])
    .reduce((sum, { level, count = 0 }) => sum + (level === 'error' ? count : 0), 0);
}

/** The scores of logs, spans and metrics are not comparable, so their rows alternate after those of the summary. */
function mergeRows(ofLogs: readonly JoinedRow[], ofSignals: readonly SignalRow[]): readonly (JoinedRow | SignalRow)[] {
  const rest = ofSignals.filter(({ isLeading }) => !isLeading);
  const pairs = Array.from({ length: Math.max(ofLogs.length, rest.length) }, (_, at) => [ofLogs[at], rest[at]]);
  return [...ofSignals.filter(({ isLeading }) => isLeading), ...pairs.flat().filter((row) => row !== undefined)];
}

function timesOf({ fromMs, untilMs }: Span, logs: LogSpan): Pick<Row, 'first' | 'last'> {
  const [first, last] = [fromMs, untilMs].map((ms) =>
    ms === UNDATED_MS ? undefined : formatEntryTime(ms, logs).slice(0, -4),
  );
  return defined({ first, last: last === first ? undefined : last });
}

/** `total` is above the number of lines if they are a sample. */
function courseFields(lines: Omit<SortedLines, 'lineAt'> & Span, total: number): Pick<Row, 'course'> {
  const hasCourse = lines.count >= COURSE.countMin && lines.untilMs - lines.fromMs >= 1000 * COURSE.parts;
  // The sorted times of a long log are rounded.
  const span = { fromMs: lines.timeAt(0), untilMs: lines.timeAt(lines.count - 1) };
  return hasCourse
    ? { course: courseOf(lines, span, COURSE.parts).map((count) => Math.round((count * total) / lines.count)) }
    : {};
}

function entryOf(row: JoinedRow, floods: readonly ErrorGroup[], analysis: Interpretation, quotes: Quotes): Entry {
  const { incident } = analysis;
  const namesOf = (nodes: readonly number[]): string[] =>
    [...new Set(nodes)].map((node) => incident.names.names[node] ?? '');
  const nodeFields = (nodes: readonly number[]) => ({
    nodes: namesOf(nodes),
    ...(new Set(nodes).size < incident.writers.length && { some_nodes: true }),
  });
  const located = (line: CitedLine) => defined({ at: quotes.placeOf(line), log_time: quotes.writtenTimeOf(line) });
  if (row.kind === 'change') {
    const { fromMs, untilMs, nodes, isOngoing } = row.change;
    return {
      fromMs,
      untilMs,
      fields: { ...(isOngoing && { ongoing: true }), ...changeFields(row.change, quotes), ...nodeFields(nodes) },
    };
  }
  if (row.kind === 'requests') {
    const { fromMs, untilMs, worst } = row.total;
    const { baseline: _, ...ofWorst } = changeFields(worst, quotes);
    return {
      fromMs,
      untilMs,
      fields: { ...ofWorst, ...totalFields(row.total, incident), ...located(worst.line), nodes: namesOf(worst.nodes) },
    };
  }
  if (row.kind === 'state') {
    const { fromMs, untilMs, trend, service, subject, changes, worst } = row.history;
    const fields = {
      trend,
      service: nameIn(service),
      count: changes.length,
      ...(changes.some(({ line }) => analysis.measurements.table.weightOf(line) > 1) && {
        basis: { count: 'sample' as const },
      }),
      ...defined({
        subject: nameIn(subject) || undefined,
        changes: changes.length > 1 ? listChanges(changes, incident) : undefined,
      }),
      ...nodeFields(changes.map(({ line }) => line.node)),
      ...located(worst.line),
      excerpt: compactMessage(quotes.messageOf(worst.line), SHORT_LENGTH_MAX),
      ...defined({ means: meaningOf(worst.line, analysis.situation) }),
    };
    return { fromMs, untilMs, fields };
  }
  const { head, others } = row;
  const common = { service: nameIn(head.service), ...defined({ level: levelOf(head) }) };
  if (row.kind === 'startup') {
    const all = [head, ...others];
    const nodes = nodeFields(all.flatMap((each) => each.nodes));
    return {
      ...hullOf(all),
      fields: {
        trend: 'startup',
        ...(all.every(({ service }) => service === head.service) ? common : defined({ level: levelOf(head) })),
        count: all.reduce((sum, each) => sum + each.total, 0),
        ...basisOf(all),
        ...nodes,
        ...located(head.line),
        excerpt: `${others.length === 0 ? '' : `(one of ${all.length} messages) `}${quotes.withCauseOf(head.line, SHORT_LENGTH_MAX)}`,
      },
    };
  }
  const dominant = floods.includes(head)
    ? describeDominantValue(sampleOf(head, FLOOD.samples).map(quotes.textOf))
    : undefined;
  const fields = {
    trend: head.trend,
    ...common,
    ...(head.isOngoing && { ongoing: true }),
    count: head.total,
    ...basisOf([head]),
    ...(head.variants > 1 && { variants: head.variants }),
    ...courseFields(head, head.total),
    nodes: namesOf(head.nodes),
    ...(head.isOnSomeNodes && { some_nodes: true }),
    ...located(head.line),
    ...quotes.briefOf(head.line, MESSAGE_LENGTH_MAX),
    ...defined({ peer: row.peer, dominant: dominant && shorten(dominant, MESSAGE_LENGTH_MAX) }),
    ...errorFields(row, analysis, quotes),
  };
  return { fromMs: head.fromMs, untilMs: head.untilMs, fields };
}

function basisOf(groups: readonly ErrorGroup[]): Pick<Row, 'basis'> {
  return groups.some(({ total, count }) => total > count) ? { basis: { count: 'estimate' } } : {};
}

function levelOf({ level }: ErrorGroup): Row['level'] {
  return level === 'error' || level === 'warn' ? level : undefined;
}

function totalFields(total: RequestTotal, logs: LogSpan): Partial<Row> {
  const { count, of, periods, others } = total;
  const worst = periods.toSorted((a, b) => b.score - a.score).slice(0, PERIODS_MAX);
  const listed = periods
    .filter((each) => worst.includes(each))
    .map((each) => ({
      ...timesOf(each, logs),
      count: each.count,
      of: each.of,
      ...(each.basis?.of !== total.basis?.of && basisField(each)),
    }));
  const services = others
    .slice(0, OTHER_SERVICES_MAX)
    .map((other) => `${nameIn(other.service)}: ${formatShare(other)}`);
  return {
    ...(periods.at(-1)?.isOngoing && { ongoing: true }),
    count,
    of,
    ...basisField(total),
    ...courseFields({ ...total, ...total.hits }, count),
    ...(listed.length > 0 && { periods: listed }),
    ...(services.length > 0 && { also_in: services }),
  };
}

/** Keeps the first and the last changes. The lines of one kind and time are one change. */
function listChanges(changes: readonly LoggedChange[], logs: LogSpan): string[] {
  const entries = changes.map(({ kind, detail, line: { timeMs } }) =>
    present([timesOf({ fromMs: timeMs, untilMs: timeMs }, logs).first, kind, nameIn(detail)]).join(' '),
  );
  const distinct = entries.filter((entry, at) => entry !== entries[at - 1]);
  return distinct.length <= CHANGES_MAX
    ? distinct
    : [...distinct.slice(0, CHANGES_MAX / 2), '…', ...distinct.slice(1 - CHANGES_MAX / 2)];
}

function errorFields(
  row: ErrorRow,
  { measurements, situation, incident }: Interpretation,
  quotes: Quotes,
): Partial<Row> {
  const { head, others } = row;
  const [message] = [...head.templates].flatMap((template) => template.message ?? []);
  const inTraces = message && head.templates.size === 1 ? measurements.firstErrors.shares.get(message) : undefined;
  const services = [...new Set(others.map(({ service }) => service))].filter((name) => name !== head.service);
  const also = quotedOthersOf(row).map((other) => ({
    ...defined({
      service: other.service === head.service ? undefined : nameIn(other.service),
      level: other.level === head.level ? undefined : (levelOf(other) ?? ('none' as const)),
    }),
    count: other.total,
    ...basisOf([other]),
    ...defined({
      last: timesOf(other, incident).last,
      excerpt: other.text === head.text ? undefined : quotes.withCauseOf(other.line, SHORT_LENGTH_MAX),
    }),
  }));
  return defined({
    first_in_traces: inTraces && { ...inTraces },
    means: meaningOf(head.line, situation, message),
    also_in: services.length === 0 ? undefined : services.slice(0, OTHER_SERVICES_MAX).map(nameIn),
    also: also.length === 0 ? undefined : also,
  });
}

/** The description of an event's type is vaguer than a product's own explanation, and would overstate a lag. */
function meaningOf(at: CitedLine, { events }: Situation, message?: Message): string | undefined {
  const event = events.find(({ source, line }) => source === at.source && line === at.line);
  const { explanation, kind, setting } = event?.details ?? {};
  const [type = event?.type] = [...(message?.types ?? [])].filter((each) => each !== 'identity');
  const isLag = kind === 'replication_lag' || kind === 'catchup_stalled';
  const meaning = explanation
    ? `the node ${explanation.cause}`
    : isLag
      ? 'a replica is lagging'
      : type && EVENT_TYPES[type];
  return meaning && setting ? `${meaning} (related setting: ${setting})` : meaning;
}
