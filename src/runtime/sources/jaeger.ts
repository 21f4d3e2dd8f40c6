/**
 * Jaeger's `/api/v3`. A search has one service, no count and no cursor, and does not show a cut. So a window is halved until
 * its page is not full. A busy period is divided into cells, which are fetched whole in an order whose every beginning is
 * spread evenly. If the budget ends, the traces that begin in the finished cells are an even sample.
 */

import pLimit from 'p-limit';
import { formatThousands } from '../../kernel/format-time.ts';
import { sampleName, type Window } from '../../kernel/telemetry.ts';
import type { Connection, OpenStore } from './connection.ts';
import type { ConfigOf } from './sources-schema.ts';
import { asStoreError, clockOf, isoOf, type Job, listOf, reportEarlyEnd, StoreError, someOf } from './store.ts';

type Config = ConfigOf<'jaeger'>;

interface ResourceSpans {
  readonly resource?: {
    readonly attributes?: readonly { readonly key: string; readonly value?: { readonly stringValue?: string } }[];
  };
  readonly scopeSpans?: readonly ScopeSpans[];
  /** The name before OTLP 0.15, which Jaeger 1 has. */
  readonly instrumentationLibrarySpans?: readonly ScopeSpans[];
}

interface ScopeSpans {
  readonly spans?: readonly { readonly traceId: string; readonly startTimeUnixNano?: string }[];
}

interface Trace {
  readonly id: string;
  /** One line of OTLP JSON. */
  readonly text: string;
  readonly parts: readonly {
    readonly service: string;
    readonly namespaces: readonly string[];
    readonly startMs: number;
  }[];
}

const PAGE_SIZE = 100;
const DEPTH_MAX = 10_000;
const PROBE_TRACES = 10;
const PROBED_SERVICES_MAX = 150;
/** Some backends remove duplicates after they apply the limit. */
const FULL_SHARE = 0.8;
/** The first `judged` cells must each cost so little that `sampled` of them fit the budget. */
const CELLS = { min: 16, growth: 4, judged: 8, sampled: 32, lengthMinMs: 20 };
const NAMESPACE_ATTRIBUTES = 'k8s.namespace.name service.namespace';

export const openJaeger: OpenStore<Config> = (config, http) => {
  const search = new Search(config, http);
  return {
    fetch: async (job) => fetchTraces(search, await findServices(search, job), job),
    scopes: async (window) => {
      const services = await search.services();
      const pages = await Promise.all(
        services.slice(0, PROBED_SERVICES_MAX).map((each) => search.page(each, window, 1)),
      );
      const named = pages.flat().flatMap(({ parts }) => parts.flatMap(({ namespaces }) => namespaces));
      return { services, namespaces: [...Object.keys(config.namespaces ?? {}), ...named] };
    },
  };
};

class Search {
  readonly config: Config;
  readonly http: Connection;
  readonly pageSize: number;
  readonly namespaceKeys: readonly string[];
  /** Jaeger 2.12 adjusts the traces of its memory storage in place, so two searches that return one trace can corrupt it. */
  private readonly oneAtATime = pLimit(1);
  private ignoresAttributes = false;

  constructor(config: Config, http: Connection) {
    this.config = config;
    this.http = http;
    this.pageSize = config.page_size ?? PAGE_SIZE;
    this.namespaceKeys = listOf(config.fields?.namespace, NAMESPACE_ATTRIBUTES);
  }

  async services(): Promise<string[]> {
    return ((await this.http.json<{ services?: string[] }>('/api/v3/services')).services ?? []).toSorted();
  }

  async page(service: string, { fromMs, untilMs }: Window, depth: number, attributes?: object): Promise<Trace[]> {
    const [min, max] = [isoOf(fromMs), isoOf(untilMs)];
    // Older releases know only the names with underscores, and ignore the attributes.
    const query = {
      ...{
        'query.serviceName': service,
        'query.startTimeMin': min,
        'query.startTimeMax': max,
        'query.searchDepth': depth,
      },
      ...{
        'query.service_name': service,
        'query.start_time_min': min,
        'query.start_time_max': max,
        'query.num_traces': depth,
      },
      'query.attributes': attributes && JSON.stringify(attributes),
    };
    try {
      return await this.oneAtATime(() =>
        this.http.request('/api/v3/traces', { query, read: (text) => this.tracesIn(text) }),
      );
    } catch (error) {
      if (error instanceof StoreError && error.status === 404 && /no traces/i.test(error.message)) return [];
      throw error;
    }
  }

  async hasAttribute(service: string, window: Window, key: string, value: string): Promise<boolean> {
    if (!this.ignoresAttributes) {
      const [trace] = await this.page(service, window, 1, { [key]: value });
      if (trace === undefined || trace.parts.some(({ namespaces }) => namespaces.includes(value)))
        return trace !== undefined;
      this.ignoresAttributes = true;
    }
    // A release that ignores them still has the older API, which does not.
    const query = {
      service,
      start: 1000 * window.fromMs,
      end: 1000 * window.untilMs,
      limit: 1,
      tags: JSON.stringify({ [key]: value }),
    };
    const { data } = await this.oneAtATime(() =>
      this.http.json<{ data: readonly object[] | null }>('/api/traces', query),
    );
    return (data?.length ?? 0) > 0;
  }

  /** Yields pages that together have each trace at least once. */
  async *pages(service: string, window: Window, gap: Job['gap'], depth = this.pageSize): AsyncGenerator<Trace[]> {
    const page = await this.page(service, window, depth);
    yield page;
    if (page.length < FULL_SHARE * depth) return;
    const { fromMs, untilMs } = window;
    const starts = page.map((trace) => startOf(trace, [service]));
    // Halving does not separate the traces of one moment.
    if (untilMs - fromMs > 1 && (Math.max(...starts) - Math.min(...starts) >= 1 || depth === DEPTH_MAX)) {
      const middleMs = Math.floor((fromMs + untilMs) / 2);
      yield* this.pages(service, { fromMs, untilMs: middleMs }, gap);
      yield* this.pages(service, { fromMs: middleMs, untilMs }, gap);
    } else if (depth < DEPTH_MAX) yield* this.pages(service, window, gap, Math.min(DEPTH_MAX, 4 * depth));
    else gap(`traces of ${service} at ${clockOf(fromMs)} (more than a search returns)`);
  }

  /** Jaeger 1 writes one object per trace, and Jaeger 2 one for all. */
  private tracesIn(text: string): Trace[] {
    const groups = new Map<string, { resources: object[]; parts: Trace['parts'][number][] }>();
    for (const document of text.split(/\n(?=\{)/).filter((each) => each.trim() !== '')) {
      const { result, error } = JSON.parse(document) as { result: { resourceSpans?: ResourceSpans[] }; error?: object };
      if (error !== undefined) throw this.http.errorOf(500, JSON.stringify(error));
      for (const { resource, scopeSpans, instrumentationLibrarySpans } of result.resourceSpans ?? []) {
        const valuesOf = (keys: readonly string[]): string[] =>
          (resource?.attributes ?? []).flatMap(({ key, value }) => (keys.includes(key) && value?.stringValue) || []);
        const [service = ''] = valuesOf(['service.name']);
        for (const scope of scopeSpans ?? instrumentationLibrarySpans ?? [])
          for (const [id, spans] of Map.groupBy(scope.spans ?? [], ({ traceId }) => traceId)) {
            const group = groups.get(id) ?? { resources: [], parts: [] };
            groups.set(id, group);
            group.resources.push({ resource, scopeSpans: [{ ...scope, spans }] });
            const startMs = spans.reduce((ms, span) => Math.min(ms, Number(span.startTimeUnixNano) / 1e6), Infinity);
            group.parts.push({ service, namespaces: valuesOf(this.namespaceKeys), startMs });
          }
      }
    }
    return [...groups].map(([id, { resources, parts }]) => ({
      id,
      parts,
      text: JSON.stringify({ resourceSpans: resources }),
    }));
  }
}

function startOf({ parts }: Trace, services: readonly string[]): number {
  return parts.reduce(
    (ms, { service, startMs }) => (services.includes(service) ? Math.min(ms, startMs) : ms),
    Infinity,
  );
}

interface Probe {
  readonly service: string;
  readonly traces: readonly Trace[];
}

/** Jaeger does not list namespaces, so the newest traces of each service show where it runs. */
async function findServices(
  search: Search,
  { scope: { namespace, services }, period, gap, note }: Job,
): Promise<Probe[]> {
  const known = await search.services();
  const { namespaces = {} } = search.config;
  const named =
    services ?? (Object.hasOwn(namespaces, namespace as string) ? namespaces[namespace as string] : undefined);
  const candidates = known.filter((service) => named?.includes(service) ?? true);
  if (candidates.length > PROBED_SERVICES_MAX)
    throw new StoreError(
      `it has more than ${PROBED_SERVICES_MAX} services to search`,
      'Name the services, or list them in namespaces.',
    );
  const probes = await Promise.all(
    candidates.map(async (service) => ({ service, traces: await search.page(service, period, PROBE_TRACES) })),
  );
  const active = probes.filter(({ traces }) => traces.length > 0);
  if (named !== undefined) return active;
  const namespacesOf = (service: string, traces: readonly Trace[]): string[] =>
    traces.flatMap(({ parts }) => parts.flatMap((part) => (part.service === service ? part.namespaces : [])));
  const placeOf = async ({ service, traces }: Probe): Promise<'inside' | 'outside' | 'unknown'> => {
    const own = namespacesOf(
      service,
      active.flatMap((each) => each.traces),
    );
    if (own.length === 0) return 'unknown';
    if (own.includes(namespace as string)) return 'inside';
    // The service may also run in this namespace, with less traffic.
    for (const key of traces.length < FULL_SHARE * PROBE_TRACES ? [] : search.namespaceKeys)
      if (await search.hasAttribute(service, period, key, namespace as string)) return 'inside';
    return 'outside';
  };
  const placed = await Array.fromAsync(active, placeOf);
  const unknown = active.filter((_, at) => placed[at] === 'unknown').map(({ service }) => service);
  const members = active.filter((_, at) => placed[at] === 'inside');
  if (unknown.length > 0 && members.length === 0)
    gap(`the traces of ${someOf(unknown)} (their spans name no namespace, so name the services)`);
  else if (unknown.length > 0) note(`The spans of ${someOf(unknown)} name no namespace, and were not searched.`);
  return members;
}

async function fetchTraces(search: Search, probes: readonly Probe[], job: Job): Promise<void> {
  const { period, scope } = job;
  const services = probes.map(({ service }) => service);
  const traces = new Map(probes.flatMap((probe) => probe.traces.map((trace) => [trace.id, trace] as const)));
  const busy = probes.flatMap(({ service, traces: { length } }) =>
    length >= FULL_SHARE * PROBE_TRACES ? [new ServiceSearch(search, service, job)] : [],
  );
  let cells = new Cells(period, CELLS.min);
  let error: StoreError | undefined;
  try {
    while (!(await fetchCells(search.http, busy, cells, traces))) cells = new Cells(period, CELLS.growth * cells.count);
  } catch (caught) {
    if (cells.finished.size === 0) throw caught;
    error = asStoreError(caught);
  }
  const { count, finished } = cells;
  const isFiltered = scope.namespace !== undefined && !Object.hasOwn(search.config.namespaces ?? {}, scope.namespace);
  const isInScope = ({ service, namespaces }: Trace['parts'][number]): boolean =>
    services.includes(service) && (!isFiltered || namespaces.length === 0 || namespaces.includes(scope.namespace));
  const kept = [...traces.values()]
    .filter(({ parts }) => parts.some(isInScope))
    .map((trace) => ({ ...trace, startMs: startOf(trace, services) }))
    // A long trace is found from more cells, so only its start may decide.
    .filter(({ startMs }) => error === undefined || cells.hasFinished(startMs))
    .sort((a, b) => a.startMs - b.startMs || (a.id < b.id ? -1 : 1));
  const lines = kept.map(({ text }) => text);
  const nameOf = (base: string): string =>
    error === undefined ? `${base}.json` : sampleName(base, finished.size, count, 'json');
  await job.write(nameOf, lines, [lines.length, 'trace']);
  if (error === undefined)
    return reportEarlyEnd(
      job,
      kept.map(({ startMs }) => startMs),
    );
  job.sampled(
    `The sample has the traces of ${formatThousands(finished.size)} of ${formatThousands(count)} equal parts of the time.`,
  );
  if (!error.isLimit || finished.size < CELLS.min || lines.length === 0) job.gap(`the other traces (${error.message})`);
}

/** Returns false if the first cells are so large that the budget would cover too few of them. */
async function fetchCells(
  http: Connection,
  services: readonly ServiceSearch[],
  cells: Cells,
  traces: Map<string, Trace>,
): Promise<boolean> {
  const { bytes, bytesLeft } = http;
  for (let turn = 0; turn < cells.count; turn++) {
    const cell = cells.count - 1 - reversedBits(turn, cells.count);
    const mayDivide = turn < CELLS.judged && cells.lengthMs > CELLS.lengthMinMs;
    for (const service of services)
      for await (const page of service.pagesOf(cells, cell)) {
        for (const trace of page) traces.set(trace.id, trace);
        if (mayDivide && http.bytes - bytes > ((turn + 1) * bytesLeft) / CELLS.sampled) return false;
      }
    cells.finished.add(cell);
  }
  return true;
}

/** A quiet service would cost a request for each small cell. So an empty cell leads to one search of the large cell around it. */
class ServiceSearch {
  private readonly search: Search;
  private readonly service: string;
  private readonly job: Job;
  /** Whether that search returned all traces. */
  private readonly isFetched = new Map<number, boolean>();

  constructor(search: Search, service: string, job: Job) {
    this.search = search;
    this.service = service;
    this.job = job;
  }

  async *pagesOf(cells: Cells, cell: number): AsyncGenerator<Trace[]> {
    const { search, service, job, isFetched } = this;
    const large = Math.floor((cell * CELLS.min) / cells.count);
    if (isFetched.get(large) === true) return;
    for await (const page of search.pages(service, cells.windowOf(cell), job.gap)) {
      yield page;
      if (page.length > 0 || isFetched.has(large) || cells.count === CELLS.min) continue;
      const around = await search.page(service, new Cells(job.period, CELLS.min).windowOf(large), PROBE_TRACES);
      yield around;
      isFetched.set(large, around.length < FULL_SHARE * PROBE_TRACES);
    }
  }
}

/** Equal parts of a period. Their count is a power of two. */
class Cells {
  readonly finished = new Set<number>();
  readonly count: number;
  readonly lengthMs: number;
  private readonly fromMs: number;

  constructor({ fromMs, untilMs }: Window, count: number) {
    this.count = count;
    this.fromMs = fromMs;
    this.lengthMs = (untilMs - fromMs) / count;
  }

  windowOf(cell: number): Window {
    return {
      fromMs: Math.floor(this.fromMs + cell * this.lengthMs),
      untilMs: Math.ceil(this.fromMs + (cell + 1) * this.lengthMs),
    };
  }

  hasFinished(timeMs: number): boolean {
    return this.finished.has(Math.floor((timeMs - this.fromMs) / this.lengthMs));
  }
}

/** The van der Corput sequence: 0, 4, 2, 6, 1, 5, 3, 7 for a count of 8. */
function reversedBits(value: number, count: number): number {
  let reversed = 0;
  for (let bit = 1; bit < count; bit *= 2) reversed = 2 * reversed + (Math.floor(value / bit) % 2);
  return reversed;
}
