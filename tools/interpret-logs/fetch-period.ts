/** Decides which period a call with a scope means, and whether a kept fetch has it. */
import { DAY_MS } from '../../src/engines/logs/model/period.ts';
import { formatTimestamp } from '../../src/kernel/calendar.ts';
import { fail } from '../../src/kernel/failure.ts';
import { parseDurationMs } from '../../src/kernel/parse-duration.ts';
import type { FetchManifest, FetchPeriod } from '../../src/kernel/telemetry.ts';
import { arg, args, text } from '../../src/kernel/text.ts';
import { isTimeOfDay, parseTime } from './period.ts';
import type { LogRequest } from './schema.ts';

const MINUTE_MS = 60_000;
const DEFAULT_MS = 30 * MINUTE_MS;
const PERIOD_DAYS_MAX = 7;
const BASELINE = { ratio: 3, minMs: 5 * MINUTE_MS, maxMs: 30 * MINUTE_MS, shareOfLong: 0.25 };
/** A collector may deliver a record this late. */
const DELAY_MS = 5 * MINUTE_MS;

type Asked = Pick<LogRequest, 'since' | 'until'>;

export function fetchPeriodOf({ since, until }: Asked, nowMs: number): FetchPeriod {
  const givenMs = since === undefined ? undefined : momentOf(since, 'since', nowMs);
  const endMs = until === undefined ? nowMs : momentOf(until, 'until', nowMs, givenMs);
  const untilMs = 1000 * Math.ceil(Math.min(endMs, nowMs) / 1000);
  const sinceMs = 1000 * Math.floor((givenMs ?? untilMs - DEFAULT_MS) / 1000);
  const lengthMs = untilMs - sinceMs;
  if (lengthMs <= 0)
    failOnTime(since, 'since', sinceMs > nowMs ? 'since is in the future' : 'since is not earlier than until', nowMs);
  if (lengthMs > PERIOD_DAYS_MAX * DAY_MS)
    failOnTime(since, 'since', `the period is longer than ${PERIOD_DAYS_MAX} days`, nowMs);
  const { ratio, minMs, maxMs, shareOfLong } = BASELINE;
  const baselineMs = Math.max(
    minMs,
    Math.min(ratio * lengthMs, maxMs),
    1000 * Math.round((shareOfLong * lengthMs) / 1000),
  );
  return { fromMs: sinceMs - baselineMs, sinceMs, untilMs };
}

/** A time of day is the first one after `afterMs`, or else the latest one. */
function momentOf(time: string, path: string, nowMs: number, afterMs?: number): number {
  if (/^now$/i.test(time)) return nowMs;
  const agoMs = parseDurationMs(time.replace(/^(?:(?:now)? ?- ?|last )| ago$/gi, ''));
  if (agoMs !== undefined) return nowMs - agoMs;
  const fromMs = afterMs ?? nowMs - DAY_MS;
  const ms = parseTime(time, { fromMs, untilMs: fromMs + DAY_MS }) ?? failOnTime(time, path, 'invalid time', nowMs);
  // Only a short period crosses midnight. Otherwise the two times are swapped.
  if (isTimeOfDay(time) && afterMs !== undefined && ms > nowMs && ms - afterMs > DAY_MS / 2) return ms - DAY_MS;
  // A local time east of Greenwich is still to come in UTC, and would select most of a day.
  if (isTimeOfDay(time) && afterMs === undefined && nowMs - ms > DAY_MS / 2 && ms < nowMs - (nowMs % DAY_MS))
    failOnTime(time, path, 'that time is still to come today in UTC, so it needs a date or an offset', nowMs);
  return ms;
}

function failOnTime(time: string | undefined, path: string, message: string, nowMs: number): never {
  const example = `${formatTimestamp(nowMs - DEFAULT_MS).slice(0, 16)}Z`;
  return fail('input/invalid', {
    message,
    path,
    received: JSON.stringify(time),
    expected: `a duration before now, or a time in UTC or with an offset. It is now ${formatTimestamp(nowMs).slice(0, 19)}Z`,
    nextStep: text`For example: ${arg(path, '30m')} or ${arg(path, example)}`,
  });
}

export function isAskedAlike({ asked }: FetchManifest, { since, until }: Asked): boolean {
  return asked.since === since && asked.until === until;
}

/** A query continues a report, so it must see the same lines. A report needs new data, unless nothing can have changed. */
export function findKept(
  kept: readonly FetchManifest[],
  request: LogRequest,
  nowMs: number,
): FetchManifest | undefined {
  const { since, until, query } = request;
  const isOpen = since === undefined && until === undefined;
  const alike = kept.find((each) => isAskedAlike(each, request)) ?? (isOpen ? kept[0] : undefined);
  if (isOpen && alike !== undefined && !isAskedAlike(alike, request) && citesLine(request)) requireOneReport(kept);
  if (query !== undefined && alike !== undefined) return alike;
  const { sinceMs, untilMs } = fetchPeriodOf(request, nowMs);
  const isFinal = ({ period, fetchedMs, stores }: FetchManifest): boolean =>
    period.sinceMs === sinceMs &&
    period.untilMs === untilMs &&
    fetchedMs > untilMs + DELAY_MS &&
    stores.every(({ gaps }) => gaps.length === 0);
  const covers = ({ period, fetchedMs }: FetchManifest): boolean => {
    const hasStart =
      since === undefined ? untilMs > period.fromMs : sinceMs >= period.fromMs && sinceMs < period.untilMs;
    // For a query, now is the time of its report.
    const isLatest = fetchedMs - period.untilMs < MINUTE_MS;
    return (
      hasStart &&
      (untilMs <= period.untilMs || (isLatest && (until === undefined || untilMs <= period.untilMs + MINUTE_MS)))
    );
  };
  const found = kept.find(query === undefined ? isFinal : covers);
  if (found !== undefined || !citesLine(request)) return found;
  return fail('input/invalid', {
    message:
      'the query names a line, but no fetch of this scope and period is kept. A new fetch would have other lines',
    path: 'query',
    nextStep: text`Repeat the report without ${arg('query')}, and use its lines. Or pass the line's time in ${arg('query.around')}.`,
  });
}

function citesLine({ query }: LogRequest): boolean {
  return (
    /[a-z].*:\d+$/i.test(query?.around?.replace(/^\d[\d:.T+ -]*$/, '') ?? '') || /\bline\s*=/i.test(query?.sql ?? '')
  );
}

function requireOneReport([latest, ...others]: readonly FetchManifest[]): void {
  if (latest === undefined || others.every((each) => isAskedAlike(each, latest.asked))) return;
  fail('input/missing', {
    message: 'the query names a line, and fetches of several periods are kept',
    path: 'since',
    expected: 'the since and until of the report that cites the line',
    nextStep: text`For the latest report, add ${args(latest.asked)}.`,
  });
}

/** The nearest lines of a fetch may be far from a time that it does not have. */
export function requireAround({ period }: FetchManifest, around = ''): void {
  const ms = /^\d+[:-]\d/.test(around) ? parseTime(around, period) : undefined;
  if (ms === undefined || (ms >= period.fromMs && ms <= period.untilMs)) return;
  const [from, until] = [period.fromMs, period.untilMs].map((each) => formatTimestamp(each).slice(0, 19));
  fail('input/invalid', {
    message: 'the fetch does not have that time',
    path: 'query.around',
    received: JSON.stringify(around),
    expected: `a time from ${from} to ${until}`,
    nextStep: text`To fetch it, add ${arg('since')} and ${arg('until')} with a period around it.`,
  });
}
