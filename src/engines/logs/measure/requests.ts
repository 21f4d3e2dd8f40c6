/** Finds the periods in which more requests of a service failed, were rejected or were slow than in the rest of its logs. */

import { countWhile } from '../model/binary-search.ts';
import type { CitedLine } from '../model/event.ts';
import { isInPeriod } from '../model/period.ts';
import { DETECTION_MS, EDGE_MS, ONE_INCIDENT_MS } from '../model/thresholds.ts';
import type { Span } from '../model/time-index.ts';
import type { RecordTable, RecordView } from '../table/record-table.ts';
import type { Change, FirstError, Separator } from './change.ts';
import { compare, endsInRecovery, findWindows, quantile, type Window } from './compare.ts';
import type { FirstErrors, TraceError } from './first-errors.ts';
import { isRequest, type Requests, type RequestTrend, type ServiceRequests, TRENDS } from './request-times.ts';
import { versionAt } from './sources.ts';

/** Each change takes a scan of its period. */
const CHANGES_MAX = 24;

/** Fewer slow requests are the tail of another mix of traffic, unless one route, pod or version has them. */
const SLOW_SHARE_MIN = 0.15;

/** Returns one change for the services that have it at the same time, best first. */
export function findRequestChanges(
  table: RecordTable,
  requests: Requests,
  firstErrors: FirstErrors,
): readonly Change[] {
  const changes = requests.services
    .flatMap((own) =>
      TRENDS.flatMap((trend) =>
        windowsOf(own, trend).map((window, rank, windows) => ({
          service: own.service,
          trend,
          window,
          windows,
          isFirstFailure: trend === 'failed' && rank === 0,
        })),
      ),
    )
    .sort(
      (a, b) =>
        Number(b.isFirstFailure) - Number(a.isFirstFailure) ||
        b.window.score - a.window.score ||
        b.window.count - a.window.count,
    )
    .slice(0, CHANGES_MAX)
    .map((found) => describe(found, table, requests, firstErrors))
    .filter(({ trend, count, of, only }) => trend !== 'slow' || only !== undefined || count >= SLOW_SHARE_MIN * of);
  const groups: Change[][] = [];
  for (const change of changes) {
    const group = groups.find(([first]) => first?.trend === change.trend && coincide(first, change));
    if (group === undefined || group.some(({ service }) => service === change.service)) groups.push([change]);
    else group.push(change);
  }
  return groups.map((group) => withOrigin(group, table));
}

/** Constant failures, and a constant majority of rejections, still get a row, so that they are never reported as none. */
function windowsOf({ times, hits }: ServiceRequests, trend: RequestTrend): readonly Window[] {
  const own = hits[trend];
  // A process is slow while it warms up.
  const isWarmUp = ({ untilMs }: Span): boolean => trend !== 'failed' && untilMs - (times[0] as number) < DETECTION_MS;
  // Rejections that are routine vary with the mix of clients.
  const isRoutine = ({ count, of }: Window): boolean =>
    trend === 'rejected' && (2 * count < own.length || 2 * of > times.length);
  const windows = findWindows(times, own, false).filter((window) => !isWarmUp(window) && !isRoutine(window));
  const isListed = trend === 'failed' ? own.length > 0 : trend === 'rejected' && 2 * own.length > times.length;
  if (windows.length > 0 || !isListed) return windows;
  const [fromMs, untilMs] = [own[0], own.at(-1)] as [number, number];
  const of = countWhile(times, (ms) => ms <= untilMs) - countWhile(times, (ms) => ms < fromMs);
  const baseline = { count: 0, of: times.length - of };
  return [{ count: own.length, of, baseline, score: 0, isSignificant: false, fromMs, untilMs, hits: [0, own.length] }];
}

function coincide(one: Change, other: Change): boolean {
  const overlapMs = Math.min(one.untilMs, other.untilMs) - Math.max(one.fromMs, other.fromMs) + EDGE_MS;
  const longerMs = Math.max(one.untilMs - one.fromMs, other.untilMs - other.fromMs);
  return (
    one.isSignificant === other.isSignificant &&
    (2 * overlapMs > longerMs || (overlapMs > 0 && Math.abs(one.fromMs - other.fromMs) < DETECTION_MS))
  );
}

/** A change begins in the service that logs the first error, or else in the innermost one, whose requests are shortest. */
function withOrigin(group: readonly Change[], table: RecordTable): Change {
  const isOrigin = ({ service }: Change): number =>
    Number(
      group.some(({ firstError }) => firstError !== undefined && table.serviceNameOf(firstError.line.node) === service),
    );
  const [origin, ...others] = group.toSorted(
    (a, b) =>
      isOrigin(b) - isOrigin(a) ||
      (a.medianMs ?? Number.NaN) - (b.medianMs ?? Number.NaN) ||
      b.count / b.of - a.count / a.of,
  ) as [Change, ...Change[]];
  return { ...origin, others, score: Math.max(...group.map(({ score }) => score)) };
}

interface Found {
  readonly service: number;
  readonly trend: RequestTrend;
  readonly window: Window;
  /** All periods of this service and trend, which the baseline leaves out. */
  readonly windows: readonly Window[];
}

/** More requests of a period add nothing to its description. */
const SAMPLE_MAX = 20_000;

/** The fields of this many counted and other requests are compared. */
const FIELD_SAMPLE_MAX = 100;

function evenly(records: readonly RecordView[], size: number): RecordView[] {
  const stride = Math.ceil(records.length / size);
  return records.toSorted((a, b) => a.timeMs - b.timeMs).filter((_, at) => at % stride === 0);
}

/** If every request of a period is slow, the ordinary ones around it show the usual duration. */
function requestsAround(
  { fromMs, untilMs }: Window,
  service: number,
  trendOf: Requests['trendOf'],
  table: RecordTable,
): RecordView[] {
  const marginMs = Math.max(untilMs - fromMs, ONE_INCIDENT_MS);
  const records: RecordView[] = [];
  table.scan(
    (record) => {
      const isOutside = record.timeMs < fromMs || record.timeMs > untilMs;
      if (
        isOutside &&
        records.length < SAMPLE_MAX &&
        record.service === service &&
        isRequest(record) &&
        !trendOf(record)
      )
        records.push({ ...record });
    },
    { period: { fromMs: fromMs - marginMs, untilMs: untilMs + marginMs } },
  );
  return records;
}

function describe(
  { service, trend, window, windows }: Found,
  table: RecordTable,
  { trendOf, services, slowdownOf }: Requests,
  firstErrors: FirstErrors,
): Change {
  const counted: RecordView[] = [];
  const others: RecordView[] = [];
  const ends = {
    first: { timeMs: Number.POSITIVE_INFINITY, position: 0 },
    last: { timeMs: Number.NEGATIVE_INFINITY, position: 0 },
  };
  const strides = [window.count, window.of - window.count].map((count) => Math.ceil(count / SAMPLE_MAX) || 1) as [
    number,
    number,
  ];
  const seen = [0, 0] as [number, number];
  table.scan(
    (record) => {
      if (record.service !== service || !isRequest(record)) return;
      const side = trendOf(record) === trend ? 0 : 1;
      if (seen[side]++ % strides[side] === 0) (side === 0 ? counted : others).push({ ...record });
      if (side === 0 && record.timeMs < ends.first.timeMs) ends.first = { ...record };
      if (side === 0 && record.timeMs >= ends.last.timeMs) ends.last = { ...record };
    },
    { period: window },
  );
  const medianOf = (records: readonly RecordView[]): number | undefined =>
    quantile(
      records.map(({ durationMs }) => durationMs).filter((ms) => ms >= 0),
      0.5,
    );
  const { hits, ...comparison } = window;
  const own = services.find((each) => each.service === service) as ServiceRequests;
  return {
    ...comparison,
    ...(own.estimate && {
      ...own.estimate(trend, (ms) => isInPeriod(window, ms)),
      baseline: own.estimate(trend, (ms) => !windows.some((each) => isInPeriod(each, ms))),
    }),
    trend,
    service: table.services[service] as string,
    nodes: mostFrequentFirst(counted, ({ node }) => node).map(([node]) => node),
    line: table.lineAt(ends.first.position),
    last: table.lineAt(ends.last.position),
    isOngoing: hits[0] < hits[1] && lastsUntilEnd(window, trend, own.times, own.hits[trend]),
    medianMs: medianOf(counted),
    // The other requests of a slow period may be slower than usual too.
    usualMs:
      (trend === 'slow' ? medianOf(requestsAround(window, service, trendOf, table)) : undefined) ?? medianOf(others),
    slowdown: quantile(counted.filter(({ bareDuration }) => bareDuration > 0).map(slowdownOf), 0.5),
    only: findSeparator(counted, others, table),
    samples: [counted, others].map((records) =>
      evenly(records, FIELD_SAMPLE_MAX).map(({ position }) => table.lineAt(position)),
    ) as [CitedLine[], CitedLine[]],
    firstError: trend === 'slow' ? undefined : firstErrorOf(counted, firstErrors, table),
  };
}

/** Successes after the last failure show a recovery. Fast requests do not, because slow ones may be in flight. */
export function lastsUntilEnd(window: Window, trend: string, trials: Float64Array, hits: Float64Array): boolean {
  const isFailure = trend === 'failed' || trend === 'rejected';
  return reachesEnd(window, window.count, trials.at(-1) ?? 0) && !(isFailure && endsInRecovery(window, trials, hits));
}

/** Whether the next hit would not have been due before the end. */
export function reachesEnd({ fromMs, untilMs }: Span, count: number, endMs: number): boolean {
  return endMs - untilMs <= Math.max(EDGE_MS, (3 * (untilMs - fromMs)) / count);
}

export function mostFrequentFirst<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
): (readonly [Key, readonly Item[]])[] {
  return [...Map.groupBy(items, keyOf)].sort(([, a], [, b]) => b.length - a.length);
}

const SEPARATED_SHARE_MIN = 0.5;

/** Among equal scores, a version says more than its only pod, and a route more than either. */
function findSeparator(
  counted: readonly RecordView[],
  others: readonly RecordView[],
  { incident }: RecordTable,
): Separator | undefined {
  const fields: Readonly<Record<string, (record: RecordView) => string>> = {
    route: ({ route }) => route,
    version: ({ node, timeMs }) => versionAt(incident, node, timeMs) ?? '',
    source: ({ node }) => incident.writers[node]?.name ?? '',
  };
  const candidates = Object.entries(fields).flatMap(([field, valueIn]) => {
    const [value = '', same = []] = mostFrequentFirst(counted, valueIn)[0] ?? [];
    const shares = {
      counted: { count: same.length, of: counted.length },
      others: { count: others.filter((record) => valueIn(record) === value).length, of: others.length },
    };
    const { score, isSignificant } = compare(shares.counted, shares.others);
    const isSeparator = value !== '' && isSignificant && same.length >= SEPARATED_SHARE_MIN * counted.length;
    return isSeparator ? [{ score, separator: { field, value, ...shares } }] : [];
  });
  return candidates.sort((a, b) => b.score - a.score)[0]?.separator;
}

/** An unrelated error is the first of a few failed requests by chance. */
const EXPLAINED_SHARE_MIN = 0.3;
const END_LENGTH = 60;

function firstErrorOf(
  counted: readonly RecordView[],
  firstErrors: FirstErrors,
  table: RecordTable,
): FirstError | undefined {
  const errors = counted.flatMap(({ trace }) => firstErrors.byTrace.get(trace) ?? []);
  // The middle of a long error often quotes the request.
  const endsOf = ({ service, message }: TraceError): string =>
    `${service} ${message.text.slice(0, END_LENGTH)} ${message.text.slice(-END_LENGTH)}`;
  const [, same = []] = mostFrequentFirst(errors, endsOf)[0] ?? [];
  if (same.length === 0 || same.length < EXPLAINED_SHARE_MIN * counted.length) return undefined;
  const earliest = same.reduce((first, each) => (each.timeMs < first.timeMs ? each : first));
  return { line: table.lineAt(earliest.position), message: earliest.message, count: same.length, of: counted.length };
}
