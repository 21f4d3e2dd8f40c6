/**
 * Elasticsearch and OpenSearch. A page continues at the last time, without the records of that time that came already.
 * Unlike a point in time or a scroll, that leaves no state in the cluster, and passes Grafana's proxy, which allows only
 * `_msearch`.
 */

import type { RecordCondition, Scope, Window } from '../../kernel/telemetry.ts';
import type { Connection, OpenStore } from './connection.ts';
import { type Entry, fetchRecords, type LogStore, nanosOf, type Selection } from './log-records.ts';
import { fieldNamesOf, podPatternOf, type RecordField, scopeValuesOf } from './record-fields.ts';
import type { ConfigOf } from './sources-schema.ts';
import { StoreError, someOf, unexpectedReply } from './store.ts';

type Config = ConfigOf<'elasticsearch' | 'opensearch'>;

/** By field and type. `indices` is present if the indices disagree about the type. */
type Capabilities = Readonly<Record<string, Readonly<Record<string, { readonly indices?: readonly string[] }>>>>;

interface Reply {
  readonly status?: number;
  readonly error?: object;
  readonly timed_out?: boolean;
  readonly terminated_early?: boolean;
  readonly _shards?: { readonly successful: number; readonly total: number; readonly failures?: readonly object[] };
  readonly _clusters?: { readonly total: number; readonly successful: number };
  readonly hits?: { readonly total?: { readonly value: number }; readonly hits?: readonly Hit[] };
  readonly aggregations?: Readonly<Record<string, { readonly buckets: readonly { readonly key: string }[] }>>;
}

interface Hit {
  readonly _id: string;
  readonly _source?: Readonly<Record<string, unknown>>;
  readonly sort: readonly [number, ...unknown[]];
}

const PAGE_SIZE = 5000;
const SCOPES_MAX = 200;
/** Below the limit on the values of one clause. */
const IDS_PER_CLAUSE = 5000;
const KEYWORD = /^(?:keyword|constant_keyword|wildcard)$/;
const TEXT = /^(?:text|match_only_text|pattern_text)$/;
const REPLY_PATHS = [
  'status',
  'error',
  'timed_out',
  '_shards',
  '_clusters',
  'aggregations',
  'hits.total',
  'hits.hits._id',
  'hits.hits._source',
  'hits.hits.sort',
];

export const openElasticsearch: OpenStore<Config> = (config, http) => ({
  fetch: async (job) => {
    const index = await Index.open(config, http);
    const store = index.storeOf(job.scope);
    const others = await index.findUnsearchable(job.scope, job.period);
    if (others.length > 0)
      job.gap(
        `the indices ${someOf(others, 3)} (they lack the time field, or have the scope only as text, and need a store of their own)`,
      );
    await fetchRecords(store, job, http);
  },
  scopes: async (window) => {
    const index = await Index.open(config, http);
    return { namespaces: await index.valuesOf(window, 'namespace'), services: await index.valuesOf(window, 'service') };
  },
});

class Index {
  private readonly config: Config;
  private readonly http: Connection;
  private readonly capabilities: Capabilities;
  private readonly time: string;

  /** A query on a field of the wrong type matches too much or nothing, without an error. */
  static async open(config: Config, http: Connection): Promise<Index> {
    const { index, fields } = config;
    const time = fields?.time ?? '@timestamp';
    const names = (['namespace', 'service', 'pod', 'level', 'status', 'message'] as const).flatMap((field) =>
      fieldNamesOf(fields, field),
    );
    const reply = await http.json<{ indices: readonly string[]; fields: Capabilities }>(
      `/${encodeURIComponent(index)}/_field_caps`,
      { fields: [time, ...names.flatMap((name) => [name, `${name}.keyword`])].join(), ignore_unavailable: true },
    );
    if (reply.indices.length === 0)
      throw new StoreError(`no index that the credential may read matches ${index}`, 'Check index, and the rights.');
    if (!Object.keys(reply.fields[time] ?? {}).some((type) => type.startsWith('date')))
      throw new StoreError(`the indices have no date field ${time}`, 'Name the field with the time in fields.time.');
    return new Index(config, http, reply.fields, time);
  }

  private constructor(config: Config, http: Connection, capabilities: Capabilities, time: string) {
    this.config = config;
    this.http = http;
    this.capabilities = capabilities;
    this.time = time;
  }

  storeOf(scope: Scope): LogStore {
    const ofScope = scopeValuesOf(scope).map(([field, values]) => this.scopeFilter(field, values));
    const queryOf = (window: Window, { match, exclude = [] }: Selection, others: readonly object[] = []) => ({
      bool: {
        filter: [...this.filtersOf(window), ...ofScope, ...(match === undefined ? [] : [this.filterOf(match)])],
        must_not: [...exclude.map((condition) => this.filterOf(condition)), ...others],
      },
    });
    return {
      count: async (window, selection) => {
        const { hits } = await this.search({ size: 0, track_total_hits: true, query: queryOf(window, selection) });
        if (hits?.total?.value === undefined) throw unexpectedReply();
        return hits.total.value;
      },
      read: async (window, { oneIn = 1, limit, ...selection }) => {
        const size = limit ?? this.config.page_size ?? PAGE_SIZE;
        const entries: Entry[] = [];
        let [fromMs, seen] = [window.fromMs, [] as string[]];
        for (;;) {
          const query = sampleOf(queryOf({ ...window, fromMs }, selection, idClausesOf(seen)), oneIn);
          const sort = [{ [this.time]: { order: 'asc', numeric_type: 'date', unmapped_type: 'date' } }, '_doc'];
          const hits = (await this.search({ size, sort, track_total_hits: false, query })).hits?.hits ?? [];
          for (const hit of hits) {
            if (hit.sort[0] > fromMs) [fromMs, seen] = [hit.sort[0], []];
            seen.push(hit._id);
            entries.push(this.entryOf(hit));
          }
          if (hits.length < size || limit !== undefined) return entries;
        }
      },
    };
  }

  /** Returns the indices that have records of the scope, but whose layout keeps them from every search. */
  async findUnsearchable(scope: Scope, window: Window): Promise<string[]> {
    const anyOf = (should: readonly object[]) => ({ bool: { should } });
    const scoped = scopeValuesOf(scope);
    const mentions = scoped.map(([field, values]) =>
      anyOf(
        values.map((query) => ({
          multi_match: { query, fields: fieldNamesOf(this.config.fields, field), type: 'phrase', lenient: true },
        })),
      ),
    );
    const [range, ...selector] = this.filtersOf(window);
    const undated = { bool: { must_not: { exists: { field: this.time } } } };
    const onlyText = scoped.map(([field]) => ({
      bool: { filter: range, must_not: this.keywordFilters(field, (name) => ({ exists: { field: name } })) },
    }));
    const { aggregations } = await this.search({
      size: 0,
      query: { bool: { filter: [...selector, ...mentions, anyOf([undated, ...onlyText])] } },
      aggs: { indices: { terms: { field: '_index' } } },
    });
    return aggregations?.indices?.buckets.map(({ key }) => key) ?? [];
  }

  async valuesOf(window: Window, field: RecordField): Promise<string[]> {
    // An aggregation fails on a field that is text in any index.
    const names = this.keywordsOf(field).flatMap(({ name, indices }) => (indices === undefined ? [name] : []));
    const aggs = Object.fromEntries(names.map((name, at) => [at, { terms: { field: name, size: SCOPES_MAX } }]));
    const { aggregations = {} } = await this.search({
      size: 0,
      query: { bool: { filter: this.filtersOf(window) } },
      aggs,
    });
    return Object.values(aggregations).flatMap(({ buckets }) => buckets.map(({ key }) => key));
  }

  private entryOf({ _source: source, sort: [timeMs] }: Hit): Entry {
    if (source === undefined) throw new StoreError('the index keeps no _source', 'Choose indices that keep it.');
    const time = source[this.time];
    // A time field of another name or format would not be recognized.
    const isReadable = this.time === '@timestamp' && /^\d{4}-.*(?:Z|[+-]\d\d:?\d\d)$/.test(String(time));
    const record = isReadable ? source : { ...source, '@timestamp': new Date(timeMs).toISOString() };
    return { timeMs, nanos: nanosOf(time), text: JSON.stringify(record) };
  }

  private filtersOf({ fromMs, untilMs }: Window): object[] {
    const { selector } = this.config;
    return [
      { range: { [this.time]: { gte: fromMs, lt: untilMs, format: 'epoch_millis' } } },
      ...(selector === undefined ? [] : [{ query_string: { query: selector, default_operator: 'AND' } }]),
    ];
  }

  private keywordsOf(field: RecordField): { readonly name: string; readonly indices: readonly string[] | undefined }[] {
    return fieldNamesOf(this.config.fields, field)
      .flatMap((name) => [name, `${name}.keyword`])
      .flatMap((name) =>
        Object.entries(this.capabilities[name] ?? {}).flatMap(([type, { indices }]) =>
          KEYWORD.test(type) ? [{ name, indices }] : [],
        ),
      );
  }

  private keywordFilters(field: RecordField, filterOf: (name: string) => object): object[] {
    return this.keywordsOf(field).map(({ name, indices }) => ({
      bool: { filter: [filterOf(name), ...(indices === undefined ? [] : [{ terms: { _index: indices } }])] },
    }));
  }

  /** As text, `shop` would also match `shop-staging`. */
  private scopeFilter(field: RecordField, values: readonly string[]): object {
    const pods = field === 'service' ? podPatternOf(values) : undefined;
    const should = [
      ...this.keywordFilters(field, (name) => ({ terms: { [name]: values } })),
      ...(pods === undefined ? [] : this.keywordFilters('pod', (name) => ({ regexp: { [name]: pods } }))),
    ];
    if (should.length > 0) return { bool: { should } };
    throw new StoreError(`the indices have no known keyword field for the ${field}`, `Name it in fields.${field}.`);
  }

  private filterOf(condition: RecordCondition): object {
    const [field, values] =
      'field' in condition ? [condition.field, condition.values] : (['message', condition.words] as const);
    const fields = fieldNamesOf(this.config.fields, field).filter((name) =>
      Object.keys(this.capabilities[name] ?? {}).some((type) =>
        field === 'message' ? TEXT.test(type) : type !== 'object',
      ),
    );
    if (fields.length === 0) return { match_none: {} };
    const terms = field === 'message' ? new Set(values.map((word) => word.toLowerCase())) : values;
    // `lenient` skips the words in a numeric field.
    return { simple_query_string: { query: [...terms].join(' | '), fields, lenient: true } };
  }

  private search(body: object): Promise<Reply> {
    const { http, config } = this;
    const read = (text: string): Reply => {
      const [reply] = (JSON.parse(text) as { responses: readonly [Reply] }).responses;
      const { error, status = 500, _shards: shards, _clusters: clusters } = reply;
      if (error !== undefined) throw http.errorOf(status, JSON.stringify(error));
      const [failure] = shards?.failures ?? [];
      // A shard whose queue is full rejects the search, which may be retried.
      if (failure !== undefined && /rejected_execution/.test(JSON.stringify(failure)))
        throw http.errorOf(429, JSON.stringify(failure));
      const partial =
        reply.timed_out === true
          ? 'the search timed out'
          : shards !== undefined && shards.successful < shards.total
            ? `${shards.total - shards.successful} of ${shards.total} shards failed or are unavailable`
            : clusters !== undefined && clusters.successful < clusters.total && 'a remote cluster did not answer';
      if (partial) throw new StoreError(partial, 'Check the health of the cluster.');
      return reply;
    };
    const query = { filter_path: REPLY_PATHS.map((path) => `responses.${path}`).join() };
    return http.request('/_msearch', { query, body: [{ index: config.index, ignore_unavailable: true }, body], read });
  }
}

function idClausesOf(ids: readonly string[]): object[] {
  return Array.from({ length: Math.ceil(ids.length / IDS_PER_CLAUSE) }, (_, at) => ({
    ids: { values: ids.slice(at * IDS_PER_CLAUSE, (at + 1) * IDS_PER_CLAUSE) },
  }));
}

/** The seed gives a record the same score on each page. */
function sampleOf(query: object, oneIn: number): object {
  const score = { random_score: { seed: 1, field: '_seq_no' }, boost_mode: 'replace', min_score: 1 - 1 / oneIn };
  return oneIn === 1 ? query : { function_score: { query, ...score } };
}
