/** Orders the totals of requests, the errors and the changes of state as rows, so that none hides another service. */

import type { Change } from '../measure/change.ts';
import type { ErrorGroup } from '../measure/errors.ts';
import { byLevelAndCount } from '../measure/errors.ts';
import type { Measurements } from '../measure/measure.ts';
import { sampleOf } from '../measure/sorted-lines.ts';
import type { StateHistory } from '../measure/state-histories.ts';
import { findStartups, findStateHistories, isFailedExit } from '../measure/state-histories.ts';
import type { CitedLine } from '../model/event.ts';
import { DETECTION_MS, EDGE_MS, ONE_INCIDENT_MS } from '../model/thresholds.ts';
import type { Span } from '../model/time-index.ts';
import { around } from '../model/time-index.ts';
import type { LineTemplate } from '../table/message-groups.ts';
import { mergeOrigins } from '../table/source-log.ts';
import { UNDATED_MS } from '../table/timeline/log-times.ts';
import type { LinkedError } from './linked-error.ts';
import { linkError, linkExits } from './linked-error.ts';
import type { RequestTotal } from './request-totals.ts';
import { requestTotals } from './request-totals.ts';

export interface ErrorRow {
  /** `startup` has the errors that end with the startup of their source. */
  readonly kind: 'error' | 'startup';
  readonly head: ErrorGroup;
  readonly others: readonly ErrorGroup[];
}

export type DigestRow =
  | ErrorRow
  | { readonly kind: 'requests'; readonly total: RequestTotal }
  | { readonly kind: 'state'; readonly history: StateHistory }
  | { readonly kind: 'change'; readonly change: Change };

export interface Digest {
  /** Most relevant first. */
  readonly rows: readonly DigestRow[];
  readonly requests: readonly RequestTotal[];
  readonly linked: LinkedError | undefined;
  /** The error with the most records outside of startups, or else such a warning. */
  readonly largest: ErrorGroup | undefined;
}

type Scored<Item> = readonly [Item, priority: number];

const ROWS_MAX = 40;
/** Joining compares the groups pairwise. */
const GROUPS_MAX = 2000;

export function buildDigest(measurements: Measurements, isClusterStartup: (line: CitedLine) => boolean): Digest {
  const { groups, stateChanges, changes, table } = measurements;
  const startups = findStartups(stateChanges, table.incident);
  const isStarting = (line: CitedLine): boolean =>
    startups.has(line.node, around(line.timeMs, 0)) || isClusterStartup(line);
  const requests = requestTotals(measurements);
  const [failures] = requests.filter(({ trend }) => trend === 'failed');
  const all = findStateHistories(stateChanges);
  const exitsOf = ({ changes: own }: StateHistory): number => own.filter(isFailedExit).length;
  const ofExits = all
    .filter((history) => exitsOf(history) > 0)
    .sort((a, b) => exitsOf(b) - exitsOf(a))
    .slice(0, LINKED_EXITS_MAX)
    .flatMap((history) => linkExits(history, groups) ?? []);
  const links = [failures && linkError(failures, groups), ...ofExits].filter((each) => each !== undefined);
  const linked = new Set(links.map(({ group }) => group));
  const listed = groups.filter((group) => isListed(group) || linked.has(group)).sort(byLevelAndCount);
  const isStartup = (group: ErrorGroup): boolean =>
    !linked.has(group) && group.fromMs !== UNDATED_MS && sampleOf(group, STARTUP_SAMPLES).every(isStarting);
  const { true: ofStartups = [], false: errors = [] } = Object.groupBy(
    listed,
    (group) => `${isStartup(group)}` as const,
  );
  const errorRows = joinErrors(rankErrors(errors, linked).slice(0, GROUPS_MAX));
  const onsetMs = (
    failures?.periods.length ? failures.worst : errorRows.find(([{ head }]) => head.trend === 'new')?.[0].head
  )?.fromMs;
  // Jobs start all day, and logs often begin with the start of their processes.
  const histories = all.filter(
    ({ isDisruptive, trend, subject, untilMs }) =>
      isDisruptive ||
      trend === 'up' ||
      (trend === 'started' && subject !== ''
        ? isJustBefore(untilMs, onsetMs ?? Number.NaN)
        : untilMs - (table.incident.fromMs ?? 0) > FIRST_START_MS),
  );
  const scored: Scored<DigestRow>[] = [
    ...requests.map((total) => [{ kind: 'requests', total }, priorityOfRequests(total)] as const),
    ...changes
      .filter(({ samples }) => samples === undefined)
      .map((change) => [{ kind: 'change', change }, priorityOfChange(change)] as const),
    ...errorRows,
    ...inTurns(histories, (each) => priorityOfState(each, onsetMs)).map(
      ([history, priority]) => [{ kind: 'state', history }, priority] as const,
    ),
    ...startupRows(ofStartups).map((row) => [row, PRIORITY.startup] as const),
  ];
  const rows = scored.sort(([, a], [, b]) => b - a).map(([row]) => row);
  return {
    rows: rows.slice(0, ROWS_MAX),
    requests,
    linked: links[0],
    largest: largestOf(errors, mergeOrigins(table.incident.logs).has('level')),
  };
}

/** Without an error, a message of failure competes with the warnings if it is known or a flood, or if no record has a level. */
function largestOf(largestFirst: readonly ErrorGroup[], hasLevels: boolean): ErrorGroup | undefined {
  const isKnown = ({ message }: LineTemplate): boolean => !hasLevels || (message?.types.size ?? 0) > 0;
  const [first] = largestFirst.filter(({ level, templates }) => level !== 'failure' || [...templates].some(isKnown));
  const flood = largestFirst.find(
    ({ level, trend, count }) => level === 'failure' && trend === 'new' && count > FLOOD_RATIO * (first?.count ?? 1),
  );
  return first?.level === 'error' ? first : (flood ?? first);
}

const PRECURSOR_COUNT_MIN = 10;
const FLOOD_RATIO = 10;
const LINKED_EXITS_MAX = 2;
const STARTUP_SAMPLES = 50;
const FIRST_START_MS = 5 * ONE_INCIDENT_MS;

/** An informational line gets no row if it is single or routine. */
function isListed({ level, count, trend, templates }: ErrorGroup): boolean {
  return (
    level !== 'failure' ||
    (count > 1 && trend === 'new') ||
    [...templates].some(({ levelName }) => levelName === undefined)
  );
}

/** The row counts the errors of startups, or else their warnings. */
function startupRows([head, ...others]: readonly ErrorGroup[]): ErrorRow[] {
  if (head === undefined || head.level === 'failure') return [];
  return [{ kind: 'startup', head, others: others.filter(({ level }) => level === head.level) }];
}

/** The linked errors come first, and then the largest error of each service before the second of any. */
function rankErrors(largestFirst: readonly ErrorGroup[], linked: ReadonlySet<ErrorGroup>): Scored<ErrorGroup>[] {
  const largest = new Set([...Map.groupBy(largestFirst, ({ service }) => service).values()].map(([group]) => group));
  // A recurring message that precedes the largest error is not its symptom.
  const onsetMs = largestFirst[0]?.trend === 'new' ? largestFirst[0].fromMs : Number.NaN;
  const precedes = ({ trend, count, fromMs, untilMs }: ErrorGroup): boolean =>
    trend === 'new' &&
    count >= PRECURSOR_COUNT_MIN &&
    fromMs < onsetMs - DETECTION_MS &&
    untilMs > onsetMs - DETECTION_MS;
  const ranked = inTurns(
    largestFirst.filter((group) => !linked.has(group)),
    (group) => Math.max(priorityOfError(group), precedes(group) ? PRIORITY.precursor : 0),
    (group) => largest.has(group),
  );
  return [...[...linked].map((group) => [group, PRIORITY.linked] as const), ...ranked.sort(([, a], [, b]) => b - a)];
}

/** Each further row of a service loses priority. It loses more for each earlier row that begins with it, as in a cascade. */
function inTurns<Item extends Span & { readonly service: string }>(
  items: readonly Item[],
  priorityOf: (item: Item) => number,
  isFirst: (item: Item) => boolean = () => false,
): Scored<Item>[] {
  return [...Map.groupBy(items, ({ service }) => service).values()].flatMap((own) =>
    own
      .sort((a, b) => Number(isFirst(b)) - Number(isFirst(a)) || priorityOf(b) - priorityOf(a))
      .map((item, turn) => {
        const together = own
          .slice(0, Math.min(turn, ROWS_MAX))
          .filter(({ fromMs }) => Math.abs(fromMs - item.fromMs) < DETECTION_MS);
        const loss =
          turn === 0 ? 0 : PRIORITY.secondTurn + Math.log2(turn) / 2 + Math.log2(Math.max(1, together.length));
        return [item, priorityOf(item) - loss] as const;
      }),
  );
}

const TOGETHER_MS = 1500;

/** The messages of one event have the same service, count and period. One exception or message may hit several services. */
function joinErrors(groups: readonly Scored<ErrorGroup>[]): Scored<ErrorRow>[] {
  const rows: Scored<{ kind: 'error'; head: ErrorGroup; others: ErrorGroup[] }>[] = [];
  for (const [group, priority] of groups) {
    const row = rows.find(
      ([{ head }]) =>
        head.text === group.text ||
        (head.service === group.service &&
          head.fromMs !== UNDATED_MS &&
          Math.abs(head.count - group.count) <= head.count / 20 &&
          Math.max(Math.abs(head.fromMs - group.fromMs), Math.abs(head.untilMs - group.untilMs)) < TOGETHER_MS),
    );
    if (row === undefined) rows.push([{ kind: 'error', head: group, others: [] }, priority]);
    else row[0].others.push(group);
  }
  return rows;
}

/** The order of the kinds of rows. */
const PRIORITY = {
  failures: 30,
  linked: 25,
  impact: 20,
  precursor: 12,
  error: 10,
  disruption: 9,
  exception: 7,
  warn: 7,
  startup: 5,
  failure: 4.5,
  context: 3,
  secondTurn: 3.3,
} as const;

/** An error gains less than `secondTurn` for its count, for being new and for an exception. */
function priorityOfError({ level, total, trend, hasException, templates }: ErrorGroup): number {
  // A known product may log a refused request at any level.
  const isRefusal = trend === 'new' && [...templates].some(({ message }) => message?.types.has('request_failed'));
  return (
    PRIORITY[isRefusal ? 'error' : level] +
    Math.min(1.5, Math.log10(total) / 2) +
    (trend === 'steady' ? 0 : 1.2) +
    (hasException ? 0.5 : 0)
  );
}

function priorityOfRequests({ trend, periods }: RequestTotal): number {
  if (trend === 'failed') return PRIORITY.failures;
  return periods.length === 0 ? PRIORITY.context : trend === 'slow' ? PRIORITY.impact : PRIORITY.warn;
}

function priorityOfChange({ trend, version, isReplacement }: Change): number {
  if (trend === 'missing' || trend === 'slow_hop') return PRIORITY.impact;
  return trend === 'silent' || version !== undefined || (trend === 'ended' && !isReplacement)
    ? PRIORITY.warn
    : PRIORITY.context;
}

function priorityOfState({ trend, isDisruptive, changes }: StateHistory, onsetMs = Number.NaN): number {
  const isBefore = changes.some(({ line }) => isJustBefore(line.timeMs, onsetMs));
  const isFailure = trend !== 'stopped' && trend !== 'schema';
  return (isDisruptive ? PRIORITY.disruption + (isFailure ? 3 : 0) : PRIORITY.context) + (isBefore ? 3 : 0);
}

/** A change may also be logged a moment after its effect. */
export function isJustBefore(timeMs: number, onsetMs: number): boolean {
  return timeMs !== UNDATED_MS && timeMs > onsetMs - 5 * ONE_INCIDENT_MS && timeMs <= onsetMs + EDGE_MS;
}
