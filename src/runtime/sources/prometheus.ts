/**
 * Prometheus and the servers with its API. A query has no pages, so the metrics are counted and then fetched in batches.
 * Samples are never thinned by series, because a counter needs all its statuses. Above the budget, the step grows, and then
 * the least relevant metrics are left out.
 */

import { formatThousands } from '../../kernel/format-time.ts';
import type { Window } from '../../kernel/telemetry.ts';
import type { Connection, OpenStore, Query } from './connection.ts';
import { type Labels, literalPattern, matchersOf, scopesOfLabels, selectorOf } from './label-selectors.ts';
import type { ConfigOf } from './sources-schema.ts';
import { asStoreError, type Job, reportEarlyEnd, someOf, sumOf, unexpectedReply } from './store.ts';

interface Reply<Data> {
  readonly status: string;
  readonly data?: Data | null;
  readonly warnings?: readonly string[];
  /** VictoriaMetrics sets it if a storage node did not answer. */
  readonly isPartial?: boolean;
}

interface Matrix {
  readonly result: readonly {
    readonly metric: Readonly<Record<string, string>>;
    readonly values?: readonly (readonly [number, string])[];
  }[];
}

interface Metric {
  readonly name: string;
  /** The most that existed at one time, for each selector. */
  readonly series: readonly number[];
}

/** In seconds. Each is a multiple of the one before. */
const STEPS = [15, 30, 60, 120, 240, 480, 960, 1920, 3840, 7680];
const POINTS = { max: 500, min: 40, counted: 12 };
const BYTES = { series: 400, point: 26 };
const PLANNED_SHARE = 0.8;
const PAGE_SIZE = 500;
/** Proxies refuse a URL above 8 KB. */
const PATTERN_LENGTH_MAX = 2500;

export const openPrometheus: OpenStore<ConfigOf<'prometheus'>> = (config, http) => {
  const labelsOf = (window: Window, get: Get): Labels => ({
    ...config,
    names: async () => (await get<string[]>('labels', rangeOf(window))) ?? [],
    values: async (label, selector) =>
      (await get<string[]>(`label/${label}/values`, { ...rangeOf(window), 'match[]': selector })) ?? [],
  });
  return {
    fetch: async (job) => {
      const get = getter(http, job.gap);
      const labels = labelsOf(job.period, get);
      const lists = await matchersOf(job.scope, labels);
      await fetchMetrics({ job, http, get, labels, lists, pageSize: config.page_size ?? PAGE_SIZE });
    },
    scopes: (window) =>
      scopesOfLabels(
        labelsOf(
          window,
          getter(http, () => {}),
        ),
      ),
  };
};

type Get = <Data>(path: string, query: Query) => Promise<Data | undefined>;

function getter(http: Connection, gap: Job['gap']): Get {
  return async <Data>(path: string, query: Query) => {
    const reply = await http.json<Reply<Data>>(`/api/v1/${path}`, query);
    if (reply.status === 'error') throw http.errorOf(500, JSON.stringify(reply));
    if (reply.status !== 'success') throw unexpectedReply();
    for (const warning of reply.warnings ?? [])
      if (!warning.startsWith('PromQL info')) gap(`a part of its series (the store warns ${http.quote(warning)})`);
    if (reply.isPartial === true) gap('a part of its series (the reply says that it is partial)');
    return reply.data ?? undefined;
  };
}

function rangeOf({ fromMs, untilMs }: Window): Query {
  return { start: fromMs / 1000, end: untilMs / 1000 };
}

/** The last point is at the end of the period, so the points of a longer step are among those of a shorter one. */
function pointsOf({ fromMs, untilMs }: Window, step: number): Query {
  const end = untilMs / 1000;
  return { start: end - step * Math.floor((end - fromMs / 1000) / step), end, step };
}

interface Fetch {
  readonly job: Job;
  readonly http: Connection;
  readonly get: Get;
  readonly labels: Labels;
  readonly lists: readonly (readonly string[])[];
  readonly pageSize: number;
}

async function planMetrics(fetch: Fetch): Promise<{ metrics: Metric[]; chosen: Metric[]; step: number }> {
  const { job, http } = fetch;
  const seconds = (job.period.untilMs - job.period.fromMs) / 1000;
  const stepFor = (points: number): number =>
    STEPS.find((step) => seconds / step <= points) ?? (STEPS.at(-1) as number);
  const metrics = await countMetrics(fetch, stepFor(POINTS.counted));
  const bytesOf = (some: readonly Metric[], step: number): number =>
    sumOf(some.flatMap(({ series }) => series)) * (BYTES.series + (BYTES.point * seconds) / step);
  const budget = PLANNED_SHARE * http.bytesLeft;
  const [finest, coarsest] = [
    stepFor(POINTS.max),
    Math.min(stepFor(2 * POINTS.min), Math.max(60, stepFor(POINTS.max))),
  ];
  const step = STEPS.find((each) => each >= coarsest || (each >= finest && bytesOf(metrics, each) <= budget)) as number;
  if (step !== STEPS[0] && metrics.length > 0) job.note(`Its samples are ${step} s apart.`);

  const chosen: Metric[] = [];
  let planned = 0;
  for (const family of familiesOf(metrics, job.rankMetric)) {
    if (planned + bytesOf(family, step) > budget) continue;
    planned += bytesOf(family, step);
    chosen.push(...family);
  }
  return { metrics, chosen, step };
}

async function fetchMetrics(fetch: Fetch): Promise<void> {
  const { job, get, lists, pageSize } = fetch;
  const { metrics, chosen, step } = await planMetrics(fetch);
  const lines: string[] = [];
  const timesMs = new Set<number>();
  const done = new Set<Metric>();
  let reason = 'above the budget';
  const fetchBatch = async (batch: readonly Metric[]): Promise<void> => {
    const name = `__name__=~${JSON.stringify(literalPattern(batch.map((each) => each.name)))}`;
    const replies = lists.map(async (matchers, at) => {
      const expected = sumOf(batch.map(({ series }) => series[at] as number));
      if (expected === 0) return [];
      const query = { query: selectorOf([...matchers, name]), ...pointsOf(job.period, step) };
      const { result } = (await get<Matrix>('query_range', query)) as Matrix;
      if (result.length < sumOf(batch.map(({ series }) => Math.floor(series[at] as number))))
        job.gap('series that it counts, but did not return');
      for (const { values = [] } of result) for (const [time] of values) timesMs.add(1000 * time);
      return result.map((series) =>
        JSON.stringify({ status: 'success', data: { resultType: 'matrix', result: [series] } }),
      );
    });
    for (const line of (await Promise.all(replies)).flat()) lines.push(line);
    for (const metric of batch) done.add(metric);
  };
  // A server limits the samples and the series of one query.
  const fetchOrDivide = async (families: readonly (readonly Metric[])[]): Promise<void> => {
    try {
      await fetchBatch(families.flat());
    } catch (error) {
      if (asStoreError(error).status !== 422) throw error;
      const half = Math.floor(families.length / 2);
      if (half === 0) reason = asStoreError(error).message;
      else for (const part of [families.slice(0, half), families.slice(half)]) await fetchOrDivide(part);
    }
  };
  try {
    for (const batch of batchesOf(familiesOf(chosen, job.rankMetric), pageSize)) await fetchOrDivide(batch);
  } catch (error) {
    if (lines.length === 0) throw error;
    reason = asStoreError(error).message;
  }
  await job.write((base) => `${base}.json`, lines, [lines.length, 'series']);
  reportEarlyEnd(job, timesMs);
  const left = familiesOf(metrics, job.rankMetric)
    .flat()
    .filter((metric) => !done.has(metric));
  if (left.length > 0)
    job.gap(
      `${formatThousands(left.length)} of ${formatThousands(metrics.length)} metrics, ${someOf(
        left.map(({ name }) => name),
        3,
      )} (${reason})`,
    );
}

/** A metric that existed only between the counted points has half a series, so that it is fetched but not expected. */
const UNCOUNTED = 0.5;

async function countMetrics({ job, get, labels, lists }: Fetch, step: number): Promise<Metric[]> {
  const counts = await Promise.all(
    lists.map(async (matchers) => {
      const selector = selectorOf(matchers);
      const names = await labels.values('__name__', selector);
      const query = { query: `count by (__name__) (${selector})`, ...pointsOf(job.period, step) };
      const { result } = (await get<Matrix>('query_range', query)) as Matrix;
      return new Map([
        ...names.map((name) => [name, UNCOUNTED] as const),
        ...result.map(
          ({ metric, values = [] }) =>
            [metric.__name__ ?? '', Math.max(...values.map(([, count]) => Number(count)))] as const,
        ),
      ]);
    }),
  );
  const names = new Set(counts.flatMap((each) => [...each.keys()]));
  // The report reads a histogram from its sum and its count.
  const isNeeded = (name: string): boolean =>
    !name.endsWith('_bucket') || !['_sum', '_count'].every((suffix) => names.has(name.replace(/_bucket$/, suffix)));
  return [...names].filter(isNeeded).map((name) => ({ name, series: counts.map((each) => each.get(name) ?? 0) }));
}

/** The sum and the count of a histogram stay together. The most relevant family comes first, and then the smallest. */
function familiesOf(metrics: readonly Metric[], rankMetric: Job['rankMetric']): Metric[][] {
  return [...Map.groupBy(metrics, ({ name }) => name.replace(/_(?:sum|count|bucket)$/, ''))]
    .map(([name, family]) => ({
      name,
      family,
      rank: rankMetric(name),
      size: sumOf(family.flatMap(({ series }) => series)),
    }))
    .sort((a, b) => a.rank - b.rank || a.size - b.size || (a.name < b.name ? -1 : 1))
    .map(({ family }) => family);
}

function batchesOf(families: readonly (readonly Metric[])[], pageSize: number): (readonly Metric[])[][] {
  const batches: (readonly Metric[])[][] = [];
  for (const family of families) {
    const last = batches.at(-1);
    const joined = [...(last ?? []), family].flat();
    const fits =
      sumOf(joined.flatMap(({ series }) => series)) <= pageSize &&
      sumOf(joined.map(({ name }) => name.length + 3)) <= PATTERN_LENGTH_MAX;
    if (last !== undefined && fits) last.push(family);
    else batches.push([family]);
  }
  return batches;
}
