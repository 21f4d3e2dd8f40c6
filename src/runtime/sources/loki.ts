/** Loki. A reply has no cursor and does not show a cut, so a full page continues at its last timestamp. */

import type { RecordCondition, Window } from '../../kernel/telemetry.ts';
import type { Connection, OpenStore, Query } from './connection.ts';
import { type Labels, matchersOf, scopesOfLabels, selectorOf } from './label-selectors.ts';
import { type Entry, fetchRecords, type LogStore, type Selection } from './log-records.ts';
import type { ConfigOf } from './sources-schema.ts';
import { listOf, StoreError, sumOf, unexpectedReply } from './store.ts';

type Config = ConfigOf<'loki'>;

interface Reply<Data> {
  readonly status: string;
  readonly data?: Data;
  readonly warnings?: readonly string[];
}

interface Stream {
  readonly stream: Readonly<Record<string, string>>;
  readonly values: readonly (readonly [nanoseconds: string, line: string, metadata?: object])[];
}

interface Line extends Entry {
  readonly ns: bigint;
}

const PAGE_SIZE = 1000;
/** The default of `max_entries_limit_per_query`. */
const ENTRIES_MAX = 5000;
/** A sample reads the period once for each stratum. */
const SCANNED_BYTES_MAX = 10e9;
const FIELDS = { level: 'level detected_level severity_text', status: 'status status_code http_response_status_code' };

const nsOf = (ms: number): bigint => BigInt(ms) * 1_000_000n;
const rangeOf = ({ fromMs, untilMs }: Window): Query => ({ start: `${nsOf(fromMs)}`, end: `${nsOf(untilMs)}` });

export const openLoki: OpenStore<Config> = (config, http) => {
  const labelsOf = (window: Window): Labels => ({
    ...config,
    names: async () => (await get<string[]>(http, 'labels', rangeOf(window))) ?? [],
    values: async (label, query) =>
      (await get<string[]>(http, `label/${label}/values`, { ...rangeOf(window), query })) ?? [],
  });
  return {
    fetch: async (job) => {
      const selectors = (await matchersOf(job.scope, labelsOf(job.period))).map(selectorOf);
      await refuseLargeScan(http, selectors, job.period);
      await fetchRecords(storeOf(config, http, selectors), job, http);
    },
    scopes: (window) => scopesOfLabels(labelsOf(window)),
  };
};

async function get<Data>(http: Connection, path: string, query: Query): Promise<Data | undefined> {
  const { status, data, warnings: [warning] = [] } = await http.json<Reply<Data>>(`/loki/api/v1/${path}`, query);
  if (status !== 'success') throw unexpectedReply();
  if (warning !== undefined)
    throw new StoreError(`the store warns ${http.quote(warning)}`, 'Check the limits of the tenant.');
  return data;
}

/** Loki has no index of the lines, so even a count reads all chunks. */
async function refuseLargeScan(http: Connection, selectors: readonly string[], window: Window): Promise<void> {
  const sizes = selectors.map((query) =>
    http.json<{ bytes?: number }>('/loki/api/v1/index/stats', { ...rangeOf(window), query }).catch((error: unknown) => {
      // An older index has no statistics.
      if (error instanceof StoreError && error.status === 404) return { bytes: 0 };
      throw error;
    }),
  );
  const bytes = sumOf((await Promise.all(sizes)).map((each) => each.bytes ?? 0));
  if (bytes > SCANNED_BYTES_MAX)
    throw new StoreError(
      `each query would scan ${Math.round(bytes / 1e9)} GB, and the limit is ${SCANNED_BYTES_MAX / 1e9} GB`,
      'Choose a shorter period or fewer services.',
    );
}

function storeOf(
  { fields, page_size: pageSize = PAGE_SIZE }: Config,
  http: Connection,
  selectors: readonly string[],
): LogStore {
  const stageOf = (condition: RecordCondition, isMatch: boolean): string => {
    if (!('field' in condition)) {
      const pattern = [`\\b(?:${condition.words.join('|')})\\b`, ...(condition.wordParts ?? [])].join('|');
      return `${isMatch ? '|~' : '!~'} ${JSON.stringify(pattern)}`;
    }
    const labels = listOf(fields?.[condition.field], FIELDS[condition.field]);
    const tests = labels.map((label) => `${label}${isMatch ? '=~' : '!~'}"^(?:${condition.values.join('|')})$"`);
    return `| ${tests.join(isMatch ? ' or ' : ' and ')}`;
  };
  const queriesOf = ({ match, exclude = [] }: Selection): string[] =>
    selectors.map((selector) =>
      [
        selector,
        ...(match === undefined ? [] : [stageOf(match, true)]),
        ...exclude.map((each) => stageOf(each, false)),
      ].join(' '),
    );
  return {
    count: async ({ fromMs, untilMs }, selection) => {
      const counts = queriesOf(selection).map(async (logs) => {
        // The range of a count includes its end, and not its start.
        const query = {
          query: `sum(count_over_time(${logs} [${(untilMs - fromMs) / 1000}s]))`,
          time: `${nsOf(untilMs) - 1n}`,
        };
        const data = await get<{ result: readonly { value: readonly [number, string] }[] }>(http, 'query', query);
        if (data === undefined) throw unexpectedReply();
        return sumOf(data.result.map(({ value }) => Number(value[1])));
      });
      return sumOf(await Promise.all(counts));
    },
    read: async (window, { oneIn = 1, limit, ...selection }) => {
      const lists = queriesOf(selection).map((logs) =>
        limit === undefined
          ? readAll(http, `${logs}${sampleStageOf(oneIn)}`, window, pageSize)
          : readPage(http, logs, nsOf(window.fromMs), nsOf(window.untilMs), Math.min(limit, pageSize)),
      );
      return (await Promise.all(lists)).flat();
    },
  };
}

/** The square of a remainder of this prime fits into the 64 bits of a template's integers. */
const PRIME = 2 ** 31 - 1;

/** LogQL cannot sample, so a hash of the timestamp decides. The square keeps periodic records from all hashing alike. */
function sampleStageOf(oneIn: number): string {
  if (oneIn === 1) return '';
  const time = `(mod (unixEpochNanos __timestamp__) ${PRIME})`;
  const remainder = `{{ mod (mod (mul ${time} ${time}) ${PRIME}) ${oneIn} }}`;
  return ` | label_format quorate_sample="${remainder}" | quorate_sample="0" | drop quorate_sample`;
}

async function readAll(http: Connection, query: string, window: Window, pageSize: number): Promise<Line[]> {
  const pages: Line[][] = [];
  const end = nsOf(window.untilMs);
  for (let start = nsOf(window.fromMs); start < end;) {
    const page = await readPage(http, query, start, end, pageSize);
    const last = page.at(-1)?.ns;
    if (page.length < pageSize || last === undefined) return [...pages, page].flat();
    // The next page begins with all lines of the last timestamp. If they fill a page, they get the largest one.
    const earlier = page.filter(({ ns }) => ns < last);
    pages.push(earlier.length > 0 ? earlier : await readInstant(http, query, last, page));
    start = earlier.length > 0 ? last : last + 1n;
  }
  return pages.flat();
}

/** If the tenant's limit is too low, the count reports the lines that are missing. */
function readInstant(http: Connection, query: string, ns: bigint, page: Line[]): Promise<Line[]> {
  return readPage(http, query, ns, ns + 1n, Math.max(ENTRIES_MAX, page.length)).catch((error: unknown) => {
    if (error instanceof StoreError && error.status === 400) return page;
    throw error;
  });
}

/** The lines have the form that `logcli --output jsonl` prints. */
async function readPage(http: Connection, query: string, start: bigint, end: bigint, limit: number): Promise<Line[]> {
  const range = { query, start: `${start}`, end: `${end}`, limit, direction: 'forward' };
  const data = await get<{ result: readonly Stream[] }>(http, 'query_range', range);
  if (data === undefined) throw unexpectedReply();
  const lines = data.result.flatMap(({ stream, values }) =>
    values.map(([time, line, metadata]): Line => {
      const ns = BigInt(time);
      const [timeMs, nanos] = [Number(ns / 1_000_000n), Number(ns % 1_000_000n)];
      const timestamp = new Date(timeMs).toISOString().replace('Z', `${String(nanos).padStart(6, '0')}Z`);
      return { ns, timeMs, nanos, text: JSON.stringify({ labels: { ...stream, ...metadata }, line, timestamp }) };
    }),
  );
  return lines.sort((a, b) => Number(a.ns - b.ns));
}
