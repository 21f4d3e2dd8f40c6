/**
 * Compares the spans of each service with their own past, as its logged requests are. Requests give the impact. The spans
 * that fail first, self times and times in transit give the origin.
 */
import { isInPeriod, type Period } from '../../model/period.ts';
import { DETECTION_MS, ONE_INCIDENT_MS } from '../../model/thresholds.ts';
import type { Span } from '../../model/time-index.ts';
import { failsFirst, hasFailed, requestedService, type Spans } from '../../table/signals/link-spans.ts';
import { type Comparison, compare, countWhile, findWindows, quantile, type Share, type Window } from '../compare.ts';
import { DurationHistogram } from '../duration-histogram.ts';
import { lastsUntilEnd, mostFrequentFirst } from '../requests.ts';

/**
 * - `failed`, `slow`: requests to the service
 * - `slow_self`: its spans with far more self time than usual
 * - `slow_transit`: calls to it that spent far more time than usual outside its span
 * - `silent`: it has no spans, while other services have
 */
export type SpanTrend = 'failed' | 'slow' | 'slow_self' | 'slow_transit' | 'silent';

export interface SpanChange extends Span, Comparison {
  readonly trend: SpanTrend;
  readonly service: string;
  readonly caller?: string | undefined;
  /** A span that shows the change. */
  readonly row: number;
  readonly isOngoing: boolean;
  readonly medianMs?: number | undefined;
  readonly usualMs?: number | undefined;
  /** Where most of the failed requests failed first. */
  readonly firstFailure?: FirstFailure | undefined;
  /** Most of the requests are the roots of their traces. */
  readonly isEntry?: boolean;
}

export interface FirstFailure extends Share {
  readonly service: string;
  /** Set if the call failed, and the callee's span did not or is missing. */
  readonly caller: string | undefined;
  readonly row: number;
}

interface Measure {
  readonly trend: SpanTrend;
  /** The group of each span that is a trial, and -1 for the others. */
  readonly groups: Int32Array;
  readonly valuesMs: Float32Array;
}

/** Each change takes a scan of all spans. */
const CHANGES_PER_TREND_MAX = 6;
const CALLERS = 2 ** 15;

export function findSpanChanges(spans: Spans, period: Period | undefined): readonly SpanChange[] {
  const { length, service, callee, durationMs, selfMs } = spans;
  const groupsBy = (groupOf: (row: number) => number): Int32Array => {
    const groups = new Int32Array(length);
    for (let row = 0; row < length; row++) groups[row] = groupOf(row);
    return groups;
  };
  const requests = groupsBy((row) => requestedService(spans, row));
  const isCall = (row: number): boolean => (callee[row] as number) >= 0;
  const measures: readonly Measure[] = [
    { trend: 'failed', groups: requests, valuesMs: durationMs },
    { trend: 'slow', groups: requests, valuesMs: durationMs },
    { trend: 'slow_self', groups: groupsBy((row) => (isCall(row) ? -1 : (service[row] as number))), valuesMs: selfMs },
    {
      trend: 'slow_transit',
      groups: groupsBy((row) => (isCall(row) ? (callee[row] as number) + CALLERS * (service[row] as number) : -1)),
      valuesMs: selfMs,
    },
  ];
  const isSelected = ({ fromMs, untilMs }: Span): boolean =>
    period === undefined || isInPeriod(period, fromMs) || (fromMs < period.fromMs && untilMs >= period.fromMs);
  return [
    ...measures.flatMap((measure) => changesOf(measure, spans, isSelected)),
    ...findSilences(spans).filter(isSelected),
  ];
}

function changesOf(measure: Measure, spans: Spans, isSelected: (span: Span) => boolean): readonly SpanChange[] {
  const { trend, groups } = measure;
  const hits = hitsOf(measure, spans);
  const times = new Map<number, { trials: number[]; hits: number[] }>();
  for (let row = 0; row < spans.length; row++) {
    const group = groups[row] as number;
    if (group < 0) continue;
    const own = times.get(group) ?? { trials: [], hits: [] };
    if (own.trials.push(spans.startMs[row] as number) === 1) times.set(group, own);
    if (hits[row] === 1) own.hits.push(spans.startMs[row] as number);
  }
  return [...times]
    .flatMap(([group, own]) => {
      if (own.hits.length === 0) return [];
      const trials = Float64Array.from(own.trials).sort();
      const ownHits = Float64Array.from(own.hits).sort();
      return windowsOf(trials, ownHits, trend)
        .filter(isSelected)
        .map((window) => ({ group, window, isOngoing: lastsUntilEnd(window, trend, trials, ownHits) }));
    })
    .sort(
      (a, b) =>
        Number(b.window.isSignificant) - Number(a.window.isSignificant) ||
        b.window.score - a.window.score ||
        b.window.count - a.window.count,
    )
    .slice(0, CHANGES_PER_TREND_MAX)
    .map((found) => describe(found, measure, hits, spans));
}

function hitsOf({ trend, groups, valuesMs }: Measure, spans: Spans): Uint8Array {
  const { length, operation } = spans;
  const hits = new Uint8Array(length);
  const histograms = new Map<number, DurationHistogram>();
  const kindOf = (row: number): number => (groups[row] as number) * 2 ** 16 + (operation[row] as number);
  for (let row = 0; row < length; row++) {
    if ((groups[row] as number) < 0) continue;
    if (trend === 'failed') hits[row] = Number(hasFailed(spans, row));
    else {
      if (!histograms.has(kindOf(row))) histograms.set(kindOf(row), new DurationHistogram());
      histograms.get(kindOf(row))?.add(valuesMs[row] as number);
    }
  }
  const limitsMs = new Map([...histograms].map(([kind, histogram]) => [kind, histogram.slowLimitMs()]));
  for (let row = 0; row < length && trend !== 'failed'; row++)
    if ((groups[row] as number) >= 0)
      hits[row] = Number((valuesMs[row] as number) > (limitsMs.get(kindOf(row)) as number));
  return hits;
}

/** A slow spell of a few seconds is significant among thousands of spans, so it must also last. */
function windowsOf(trials: Float64Array, hits: Float64Array, trend: SpanTrend): readonly Window[] {
  const windows = findWindows(trials, hits, trend !== 'failed');
  if (trend !== 'failed')
    return windows.map((window) => ({
      ...window,
      isSignificant: SPELLS.some(
        ({ ms, share }) => window.untilMs - window.fromMs >= ms && window.count >= share * window.of,
      ),
    }));
  if (windows.length > 0) return windows;
  // Constant failures get a row, so that they are never reported as none.
  const whole = compare({ count: hits.length, of: trials.length }, { count: 0, of: 0 });
  return [{ ...whole, fromMs: trials[0] as number, untilMs: trials.at(-1) as number, hits: [0, hits.length] }];
}

const SPELLS = [
  { ms: ONE_INCIDENT_MS, share: 0.25 },
  { ms: ONE_INCIDENT_MS / 2, share: 0.8 },
];

function describe(
  { group, window, isOngoing }: { readonly group: number; readonly window: Window; readonly isOngoing: boolean },
  { trend, groups, valuesMs }: Measure,
  hits: Uint8Array,
  spans: Spans,
): SpanChange {
  const { services, startMs, parent } = spans;
  const counted: number[] = [];
  const usualMs: number[] = [];
  const stride = Math.ceil((window.baseline.of + 1) / SAMPLE_MAX);
  for (let row = 0, others = 0; row < spans.length; row++) {
    if (groups[row] !== group) continue;
    const isInside = (startMs[row] as number) >= window.fromMs && (startMs[row] as number) <= window.untilMs;
    if (isInside && hits[row] === 1) counted.push(row);
    else if (!isInside && others++ % stride === 0) usualMs.push(valuesMs[row] as number);
  }
  const { hits: _, ...comparison } = window;
  const medianMs = quantile(
    counted.map((row) => valuesMs[row] as number),
    0.5,
  ) as number;
  const firstFailure = trend === 'failed' ? firstFailureOf(counted, spans) : undefined;
  return {
    ...comparison,
    trend,
    service: services[group % CALLERS] as string,
    caller: trend === 'slow_transit' ? services[Math.floor(group / CALLERS)] : undefined,
    row: firstFailure?.row ?? (counted.find((row) => valuesMs[row] === medianMs) as number),
    isOngoing,
    medianMs,
    usualMs: quantile(usualMs, 0.5),
    firstFailure,
    isEntry: 2 * counted.filter((row) => (parent[row] as number) < 0).length > counted.length,
  };
}

const SAMPLE_MAX = 20_000;

function firstFailureOf(requests: readonly number[], spans: Spans): FirstFailure {
  const { services, service, callee, startMs, firstChild, nextSibling } = spans;
  const firsts = requests.map((request) => {
    let row = request;
    // A cycle of parents in a damaged export has no first failure.
    for (let depth = 0; depth < DEPTH_MAX && !failsFirst(spans, row); depth++)
      for (row = firstChild[row] as number; !hasFailed(spans, row);) row = nextSibling[row] as number;
    return row;
  });
  const [[, same]] = mostFrequentFirst(firsts, (row) => `${service[row]} ${callee[row]}`) as [[string, number[]]];
  const row = same.reduce((first, each) => ((startMs[each] as number) < (startMs[first] as number) ? each : first));
  const [own, called] = [services[service[row] as number] as string, services[callee[row] as number]];
  return { service: called ?? own, caller: called && own, row, count: same.length, of: requests.length };
}

export const DEPTH_MAX = 1000;
/** A service whose work comes in batches has many long gaps. */
const GAP_RATIO_MIN = 4;

function findSilences({ length, services, service, startMs }: Spans): readonly SpanChange[] {
  const all = startMs.slice(0, length).sort();
  const byService = services.map((): number[] => []);
  for (let row = 0; row < length; row++) byService[service[row] as number]?.push(startMs[row] as number);
  return byService.flatMap((list, index): SpanChange[] => {
    const times = Float64Array.from(list).sort();
    const endOfGap = (at: number): number => times[at + 1] ?? (all.at(-1) as number);
    const gapAfter = (at: number): number => endOfGap(at) - (times[at] as number);
    let [longest, nextMs] = [0, 0];
    for (let at = 1; at < times.length; at++) {
      nextMs = Math.max(nextMs, Math.min(gapAfter(at), gapAfter(longest)));
      if (gapAfter(at) > gapAfter(longest)) longest = at;
    }
    if (!(gapAfter(longest) > Math.max(DETECTION_MS, GAP_RATIO_MIN * nextMs))) return [];
    const [fromMs, untilMs] = [times[longest] as number, endOfGap(longest)];
    // The trials are the spans of all services, so an idle period is no silence.
    const during = countWhile(all, (ms) => ms < untilMs) - countWhile(all, (ms) => ms <= fromMs);
    const baseline = { count: times.length, of: length - during };
    const { score, isSignificant } = compare(baseline, { count: 0, of: Math.max(0, during) });
    if (!isSignificant) return [];
    const row = startMs.findIndex((ms, at) => ms === fromMs && service[at] === index);
    const span = { fromMs, untilMs, isOngoing: longest === times.length - 1 };
    return [
      {
        ...span,
        trend: 'silent',
        service: services[index] as string,
        row,
        count: 0,
        of: during,
        baseline,
        score,
        isSignificant,
      },
    ];
  });
}
