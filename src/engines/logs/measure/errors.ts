/**
 * Counts each error of each service over the whole input, and collects the changes of state. An exception identifies an
 * error, whatever request it hit. Without one, the template does.
 */

import type { CitedLine } from '../model/event.ts';
import { TROUBLE_EVENTS } from '../model/event-groups.ts';
import { limitToPeriod } from '../model/period.ts';
import { EDGE_MS } from '../model/thresholds.ts';
import type { Span } from '../model/time-index.ts';
import { severityOf } from '../syntax/level.ts';
import type { StateChange } from '../syntax/state-changes.ts';
import { mentionsFailure } from '../syntax/vocabulary.ts';
import type { LineTemplate } from '../table/message-groups.ts';
import type { RecordTable } from '../table/record-table.ts';
import { UNDATED } from '../table/scan-rows.ts';
import { spanOfLogs } from '../table/timeline/incident.ts';
import { findVariants } from './error-variants.ts';
import { WeightedCount } from './estimates.ts';
import type { WholeRecord } from './records.ts';
import { countHeads, scanRecords } from './records.ts';
import { reachesEnd } from './requests.ts';
import type { SortedLines } from './sorted-lines.ts';
import { courseOf, sampleOf, sortLines } from './sorted-lines.ts';

/** `exception` and `failure` are records below a warning that have a stack trace, or words of failure. */
export type ErrorLevel = 'error' | 'warn' | 'exception' | 'failure';

interface Identity {
  readonly service: string;
  readonly level: ErrorLevel;
  /** The exception, or else the message. */
  readonly text: string;
  readonly hasException: boolean;
  /** The templates of its first lines. */
  readonly templates: Set<LineTemplate>;
  readonly isDated: boolean;
  /** The number of texts that it joins, which differ in a free part. */
  variants: number;
}

export interface ErrorGroup extends Identity, SortedLines, Span {
  readonly line: CitedLine;
  /** Above `count` if that counts a sample. */
  readonly total: number;
  /** Most records first. */
  readonly nodes: readonly number[];
  /** True if the service has sources that never log it. */
  readonly isOnSomeNodes: boolean;
  /** A `steady` error lasts throughout the logs of its service, and a `surge` is one with a peak. */
  readonly trend: 'new' | 'surge' | 'steady';
  readonly isOngoing: boolean;
}

export interface LoggedChange extends StateChange {
  readonly service: string;
  readonly message: string;
  readonly line: CitedLine;
}

export interface RecordTotals {
  readonly records: number;
  readonly errors: number;
  readonly warnings: number;
  /** Those of the three that are scaled from a sample. */
  readonly estimates: readonly (typeof COUNTED)[number][];
  /** The services with a record. */
  readonly services: number;
  /** The records that name a route. */
  readonly routed: number;
  readonly groups: readonly ErrorGroup[];
  /** Oldest first. */
  readonly stateChanges: readonly LoggedChange[];
}

const COUNTED = ['records', 'errors', 'warnings'] as const;

/** Further changes are those of a loop. */
const STATE_CHANGES_MAX = 200_000;

export function countRecords(table: RecordTable): RecordTotals {
  const weighted = { records: new WeightedCount(), errors: new WeightedCount(), warnings: new WeightedCount() };
  const addWeight = (position: number): void => weighted.records.add(table.weightAt(position));
  const { members, ...counts } = countHeads(table, table.weightMax === 1 ? undefined : addWeight);
  const totals = { ...counts, errors: 0, warnings: 0 };
  const count = (name: keyof typeof weighted, position: number): void => {
    if (table.weightMax === 1) totals[name]++;
    else weighted[name].add(table.weightAt(position));
  };
  const stateChanges: LoggedChange[] = [];
  const identify = createIdentifier(table);
  const joined = new Map<Identity, Identity>();
  let isCounted = false;
  const groups = sortLines<Identity>(
    table,
    (visit) => {
      scanRecords(table, isNotable, (record) => {
        const { template, position, timeMs, node, service } = record;
        const identity = identify(record);
        if (identity !== undefined) visit(identity, position, timeMs, node);
        if (isCounted) return;
        const severity = severityOf(template.levelName);
        if (severity > 0) count(severity === 1 ? 'warnings' : 'errors', position);
        const { change } = template;
        if (change !== undefined && stateChanges.length < STATE_CHANGES_MAX)
          stateChanges.push({
            ...change,
            message: template.text,
            service: table.services[service] as string,
            line: table.lineAt(position),
          });
      });
      isCounted = true;
    },
    (counts) => {
      const sets = joinVariants(counts);
      for (const set of sets) for (const each of set) joined.set(each, set[0] as Identity);
      return sets;
    },
  );
  stateChanges.sort(({ line: a }, { line: b }) => a.timeMs - b.timeMs || a.source - b.source || a.line - b.line);
  const starts = stateChanges.filter(({ kind, subject }) => kind.startsWith('start') && subject === '');
  const lastStartsMs = new Map(starts.map(({ service, line }) => [service, line.timeMs]));
  const membersOf = new Map(table.services.map((name, service) => [name, [...(members[service] ?? [])]]));
  if (table.weightMax > 1) for (const name of COUNTED) totals[name] = weighted[name].value;
  const earlier = countEarlier(table, identify, joined);
  return {
    ...totals,
    estimates: COUNTED.filter((name) => !weighted[name].isTotal(table, name !== 'records')),
    services: members.filter(({ size }) => size > 0).length,
    groups: [...groups].map(([identity, lines]) => {
      const found = groupOf(identity, lines, membersOf.get(identity.service) ?? [], table);
      const group = { ...found, trend: trendOf(found, earlier.get(identity) ?? 0, table) };
      // A later start may have ended the error.
      return (lastStartsMs.get(group.service) ?? 0) > group.untilMs ? { ...group, isOngoing: false } : group;
    }),
    stateChanges,
  };
}

function isNotable(template: LineTemplate): boolean {
  return severityOf(template.levelName) > 0 || template.change !== undefined || levelOf(template) !== undefined;
}

/** Counts the records of each error before the selected period. `joined` has the first variant of each. */
function countEarlier(
  table: RecordTable,
  identify: (record: WholeRecord) => Identity | undefined,
  joined: ReadonlyMap<Identity, Identity>,
): ReadonlyMap<Identity, number> {
  const { period } = table.incident;
  const counts = new Map<Identity, number>();
  const count = (record: WholeRecord): void => {
    const own = identify(record);
    const identity = own && (joined.get(own) ?? own);
    if (identity !== undefined) counts.set(identity, (counts.get(identity) ?? 0) + 1);
  };
  if (period !== undefined && period.isDaily !== true)
    scanRecords(table, isNotable, count, { fromMs: Number.NEGATIVE_INFINITY, untilMs: period.fromMs - EDGE_MS });
  return counts;
}

const EARLIER = { expectedMin: 10, countMin: 3, ratioMax: 3 };

/** The time before a selected period shows whether an error began with it, or has had the same rate all along. */
function trendOf(
  { service, trend, count }: ErrorGroup,
  earlier: number,
  { incident, services, spanOfService }: RecordTable,
): ErrorGroup['trend'] {
  const { period } = incident;
  const span = spanOfService[services.indexOf(service)];
  if (period === undefined || period.isDaily === true || span === undefined) return trend;
  const expected = (count * (period.fromMs - span.fromMs)) / (Math.min(period.untilMs, span.untilMs) - period.fromMs);
  if (earlier === 0) return expected >= EARLIER.expectedMin ? 'new' : trend;
  return trend === 'new' && earlier >= EARLIER.countMin && expected < EARLIER.ratioMax * earlier ? 'steady' : trend;
}

/** Returns one object for all records of an error, and undefined for a record that reports none. */
function createIdentifier({ services }: RecordTable): (record: WholeRecord) => Identity | undefined {
  const levels = new Map<LineTemplate, ErrorLevel | null>();
  const known = services.map(() => new Map<string, Partial<Record<string, Identity>>>());
  return ({ template, service, cause, timeMs }) => {
    if (!levels.has(template)) levels.set(template, levelOf(template) ?? null);
    const stated = levels.get(template) ?? null;
    const level = cause !== '' && (stated === null || stated === 'failure') ? 'exception' : stated;
    if (level === null || (cause === '' && !template.hasWords)) return undefined;
    const text = cause || template.fullText;
    const byText = known[service] as (typeof known)[number];
    const variants = byText.get(text) ?? {};
    // Records without a time have no place in the course of the others.
    const variant = timeMs === UNDATED ? `undated ${level}` : level;
    if (variants[variant] === undefined) byText.set(text, variants);
    variants[variant] ??= {
      service: services[service] as string,
      level,
      text,
      hasException: cause !== '',
      templates: new Set(),
      isDated: timeMs !== UNDATED,
      variants: 1,
    };
    variants[variant].templates.add(template);
    return variants[variant];
  };
}

function joinVariants(counts: ReadonlyMap<Identity, number>): readonly (readonly Identity[])[] {
  const kinds = Map.groupBy(counts, ([each]) => `${each.level} ${each.isDated} ${each.hasException} ${each.service}`);
  return [...kinds.values()]
    .flatMap((own) => findVariants(new Map(own)))
    .map((set) => {
      // The first text does not depend on the order of the records.
      const sorted = set.toSorted((a, b) => (a.text < b.text ? -1 : 1));
      const first = sorted[0] as Identity;
      first.variants = set.length;
      for (const { templates } of sorted.slice(1)) for (const template of templates) first.templates.add(template);
      return sorted;
    });
}

/** A request counts by its status, and a change of state has its own row. */
function levelOf({ levelName, role, change, message, fullText }: LineTemplate): ErrorLevel | undefined {
  const severity = severityOf(levelName);
  if (severity >= 2) return 'error';
  if (role === 'request' || change !== undefined || levelName === 'debug') return undefined;
  if (severity === 1) return 'warn';
  const isTrouble = [...(message?.types ?? [])].some((type) => TROUBLE_EVENTS.has(type));
  return isTrouble || mentionsFailure(fullText) ? 'failure' : undefined;
}

const SLICES = 10;
const SURGE_RATIO = 10;
const ONGOING_RECORDS_MIN = 5;

function groupOf(
  identity: Identity,
  lines: SortedLines & Pick<ErrorGroup, 'nodes'>,
  members: readonly number[],
  table: RecordTable,
): ErrorGroup {
  const { writers, period } = table.incident;
  const { count, nodes, lineAt } = lines;
  const [line, last] = [lineAt(0), lineAt(count - 1)];
  const span = { fromMs: line.timeMs, untilMs: last.timeMs };
  const { fromMs = 0, untilMs = 0 } =
    count < SLICES / 2 ? {} : spanOfLogs(members.flatMap((node) => writers[node] ?? []));
  const logged = limitToPeriod(period, { fromMs, untilMs });
  const course = logged.untilMs > logged.fromMs ? courseOf(lines, logged, SLICES) : [];
  const median = course.toSorted((a, b) => a - b)[SLICES / 2 - 1] ?? 0;
  // The first slice alone may hold only the startup.
  const isSteady = median > 0 && course[1] !== 0;
  const weights = table.weightMax === 1 ? [count] : sampleOf(lines, count).map((each) => table.weightOf(each));
  const total = Math.round(weights.reduce((sum, each) => sum + each));
  return {
    ...identity,
    ...lines,
    ...span,
    line,
    total,
    isOnSomeNodes: total === count && nodes.length < members.length,
    trend: isSteady ? (Math.max(...course) >= SURGE_RATIO * median ? 'surge' : 'steady') : 'new',
    isOngoing:
      count >= ONGOING_RECORDS_MIN &&
      span.untilMs - span.fromMs > EDGE_MS &&
      reachesEnd(
        { ...span, fromMs: lines.timeAt(count - ONGOING_RECORDS_MIN) },
        ONGOING_RECORDS_MIN - 1,
        logged.untilMs,
      ),
  };
}

const RANKS: Readonly<Record<ErrorLevel, number>> = { error: 0, exception: 1, warn: 1, failure: 2 };

/** Sorts the largest first. The names make the order independent of that of the input. */
export function byLevelAndCount(a: ErrorGroup, b: ErrorGroup): number {
  return (
    RANKS[a.level] - RANKS[b.level] ||
    b.total - a.total ||
    Number(b.hasException) - Number(a.hasException) ||
    a.fromMs - b.fromMs ||
    b.text.length - a.text.length ||
    (`${a.service} ${a.text}` < `${b.service} ${b.text}` ? -1 : 1)
  );
}
