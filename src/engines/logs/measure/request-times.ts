/** Collects the times of each service's requests, and of those that failed, were rejected or were slow. */

import { countWhile } from '../model/binary-search.ts';
import { isInPeriod, type Period } from '../model/period.ts';
import { hullOf, type Span } from '../model/time-index.ts';
import { CONTINUES, STATUS_BITS, STATUS_MASK, WRITER_MASK } from '../table/line-index.ts';
import type { RecordTable, RecordView } from '../table/record-table.ts';
import type { RowBlock } from '../table/row-blocks.ts';
import { correctedMs, type IndexedWriter, UNDATED } from '../table/scan-rows.ts';
import type { Share } from './compare.ts';
import { DurationHistogram, SLOW } from './duration-histogram.ts';
import { estimateShare, type WeightedRequest } from './estimates.ts';

export const TRENDS = ['failed', 'rejected', 'slow'] as const;
export type RequestTrend = (typeof TRENDS)[number];

export interface ServiceRequests {
  readonly service: number;
  /** The sorted times of all requests, and of those that count for each trend. */
  readonly times: Float64Array;
  readonly hits: Readonly<Record<RequestTrend, Float64Array>>;
  /** Scales the requests at the selected times. Present if the service's log is a sample. */
  readonly estimate?: ((trend: RequestTrend, isSelected: (ms: number) => boolean) => Share) | undefined;
}

export interface Requests {
  readonly services: readonly ServiceRequests[];
  readonly trendOf: (record: RecordView) => RequestTrend | undefined;
  /** The duration of a request as a multiple of the usual one on its route, within a fifth. */
  readonly slowdownOf: (record: RecordView) => number;
}

export function isRequest({ status, timeMs, isContinuation }: RecordView): boolean {
  return status > 0 && timeMs !== UNDATED && !isContinuation;
}

/** A number without a unit may be seconds, so it is scaled like them. No margin fits every unit, so its limit is a multiple of the usual one. */
const BARE = { scale: 1000, ratio: 2.5 };

function lengthOf(durationMs: number, bareDuration: number): number {
  return bareDuration > 0 ? BARE.scale * bareDuration : durationMs;
}

function trendFor(status: number, durationMs: number, bareDuration: number, limitMs: number): RequestTrend | undefined {
  if (status >= 400) return status >= 500 ? 'failed' : 'rejected';
  const comparedMs = bareDuration > 0 ? lengthOf(durationMs, bareDuration) / BARE.ratio : durationMs;
  return comparedMs > SLOW.marginMs && comparedMs > limitMs ? 'slow' : undefined;
}

/** The requests of a service while they are collected. */
class Tally {
  readonly times: BucketSort;
  readonly hits: Record<RequestTrend, number[]> = { failed: [], rejected: [], slow: [] };
  readonly weighted: WeightedRequest[] = [];
  readonly byRoute = new Map<string, DurationHistogram>();

  constructor(span: Span, buckets: number) {
    this.times = new BucketSort(span, buckets);
  }
}

/** The first pass finds the usual durations and counts the times, and the second one classifies and places them. */
export function collectRequests(table: RecordTable): Requests {
  const blocks = table.hasRequests ? table.blocks.filter(({ fromMs, untilMs }) => fromMs <= untilMs) : [];
  const span = hullOf(blocks);
  const tallies = table.services.map(
    () => new Tally(span, Math.ceil(blocks.length === 0 ? 1 : table.lines / 4 / table.services.length)),
  );
  const endpoints = { histograms: [], services: [], table: undefined };
  for (const block of blocks) scanBlock(block, table, tallies, endpoints, false);
  for (const { times, byRoute } of tallies) {
    times.allocate();
    for (const histogram of byRoute.values()) histogram.finish();
  }
  for (const block of blocks) scanBlock(block, table, tallies, endpoints, true);
  const sorted = (times: readonly number[]): Float64Array => Float64Array.from(times).sort();
  const services = tallies.map(({ times, weighted, hits: { failed, rejected, slow } }, service): ServiceRequests => {
    const estimate: ServiceRequests['estimate'] = (trend, isSelected) =>
      estimateShare(
        weighted.filter(({ timeMs }) => isSelected(timeMs)),
        trend,
        table.weightMax,
      );
    const hits = { failed: sorted(failed), rejected: sorted(rejected), slow: sorted(slow) };
    return { service, times: times.finish(), hits, estimate: weighted.length === 0 ? undefined : estimate };
  });
  const limitOf = ({ service, route }: RecordView): number =>
    tallies[service]?.byRoute.get(route)?.limitMs ?? Number.NaN;
  return {
    services: services.filter(({ times }) => times.length > 0),
    trendOf: (record) => trendFor(record.status, record.durationMs, record.bareDuration, limitOf(record)),
    slowdownOf: (record) =>
      (SLOW.ratio * lengthOf(record.durationMs, record.bareDuration)) / (limitOf(record) - SLOW.marginMs),
  };
}

/** The histogram that each endpoint of a table had last, and its service then. */
interface RecentEndpoints {
  table: RowBlock['log']['table'] | undefined;
  histograms: DurationHistogram[];
  services: number[];
}

function scanBlock(
  block: RowBlock,
  table: RecordTable,
  tallies: readonly Tally[],
  recent: RecentEndpoints,
  isSecond: boolean,
): void {
  const { log, page, from, until, origin } = block;
  const { times, kinds, requests, durations } = page;
  const { serviceOfNode, echoes, weightMax } = table;
  const { services, endpoints } = log.table;
  if (recent.table !== log.table)
    Object.assign(recent, {
      table: log.table,
      histograms: new Array(endpoints.length),
      services: endpoints.map(() => -1),
    });
  for (let at = from; at < until; at++) {
    const status = (requests[at] as number) & STATUS_MASK;
    const kind = kinds[at] as number;
    if (status === 0 || (kind & CONTINUES) !== 0 || (status >= 400 && echoes.has(origin + at))) continue;
    const writer = log.writers[kind & WRITER_MASK] as IndexedWriter;
    const timeMs = correctedMs(times[at] as number, writer);
    if (timeMs === UNDATED) continue;
    const endpoint = (requests[at] as number) >>> STATUS_BITS;
    const named = services[endpoint] as number;
    const service = named < 0 ? (serviceOfNode[writer.node] as number) : named;
    const tally = tallies[service] as Tally;
    if (recent.services[endpoint] !== service) {
      const route = endpoints[endpoint]?.route ?? '';
      if (!tally.byRoute.has(route)) tally.byRoute.set(route, new DurationHistogram());
      recent.histograms[endpoint] = tally.byRoute.get(route) as DurationHistogram;
      recent.services[endpoint] = service;
    }
    const histogram = recent.histograms[endpoint] as DurationHistogram;
    const stored = durations[at] as number;
    const bareDuration = stored < 0 ? -stored : 0;
    if (isSecond) {
      const trend = trendFor(status, stored - 1, bareDuration, histogram.limitMs);
      tally.times.add(timeMs);
      if (trend !== undefined) tally.hits[trend].push(timeMs);
      if (weightMax > 1) tally.weighted.push({ timeMs, weight: table.weightAt(origin + at), trend });
    } else {
      tally.times.count(timeMs);
      // A refusal is quick, and many of them would make the successes look slow.
      if (stored !== 0 && status < 400) histogram.add(lengthOf(stored - 1, bareDuration));
    }
  }
}

/** Sorts times in linear time, unless most are in a small part of their span. Each is first counted, and then added. */
class BucketSort {
  private readonly fromMs: number;
  private readonly perMs: number;
  /** The number of times in each bucket, and then the place of its next time. */
  private readonly places: Uint32Array;
  private times = new Float64Array();

  constructor({ fromMs, untilMs }: Span, buckets: number) {
    this.fromMs = fromMs;
    this.perMs = (buckets - 1) / Math.max(1, untilMs - fromMs);
    this.places = new Uint32Array(buckets);
  }

  count(ms: number): void {
    (this.places[((ms - this.fromMs) * this.perMs) | 0] as number)++;
  }

  allocate(): void {
    const { places } = this;
    let total = 0;
    for (let bucket = 0; bucket < places.length; bucket++) {
      const count = places[bucket] as number;
      places[bucket] = total;
      total += count;
    }
    this.times = new Float64Array(total);
  }

  add(ms: number): void {
    this.times[(this.places[((ms - this.fromMs) * this.perMs) | 0] as number)++] = ms;
  }

  finish(): Float64Array {
    const { places, times } = this;
    for (let bucket = 0, from = 0; bucket < places.length; from = places[bucket++] as number) {
      const until = places[bucket] as number;
      if (until - from > INSERTED_MAX) times.subarray(from, until).sort();
      else insertionSort(times, from, until);
    }
    return times;
  }
}

const INSERTED_MAX = 40;

function insertionSort(values: Float64Array, from: number, until: number): void {
  for (let next = from + 1; next < until; next++) {
    const value = values[next] as number;
    let at = next;
    for (; at > from && (values[at - 1] as number) > value; at--) values[at] = values[at - 1] as number;
    values[at] = value;
  }
}

/** `times` are sorted. */
export function countInPeriod(times: Float64Array, period: Period | undefined): number {
  if (period === undefined) return times.length;
  if (period.isDaily === true) return times.reduce((count, ms) => count + Number(isInPeriod(period, ms)), 0);
  return countWhile(times, (ms) => ms <= period.untilMs) - countWhile(times, (ms) => ms < period.fromMs);
}
