/**
 * The part of Loki's HTTP API and of LogQL that a fetch uses, written from Loki's documentation. Grafana's grammar checks the
 * syntax of each query. Anything else is refused, so that a new kind of query cannot pass unnoticed.
 */
import { parser } from '@grafana/lezer-logql';
import type { ShopRecord } from './shop-records.ts';
import type { Handler, TestReply } from './test-server.ts';

export interface LokiEntry {
  readonly ns: bigint;
  readonly labels: Readonly<Record<string, string>>;
  readonly line: string;
}

export function lokiEntryOf({ timeMs, namespace, service, pod, ...own }: ShopRecord): LokiEntry {
  const line = JSON.stringify({ time: new Date(timeMs).toISOString(), ...own });
  return { ns: BigInt(timeMs) * 1_000_000n, labels: { namespace, app: service, pod, detected_level: own.level }, line };
}

type Test = (entry: LokiEntry) => boolean;

const STRING = String.raw`"(?:[^"\\]|\\.)*"`;
const MATCHER = new RegExp(String.raw`(\w+)(=~|!~|!=|=)(${STRING})`, 'g');
const SELECTOR = new RegExp(String.raw`^\{(?:[^"}]|${STRING})*\}`);
const STAGE = new RegExp(
  String.raw` (?:([|!])~ (${STRING})|\| label_format (\w+)="\{\{ ([^}]+) \}\}" \| \3="0" \| drop \3|\| ((?:\w+[=!]~${STRING}(?: or | and )?)+))`,
  'gy',
);

/** Whether a template of `mod`, `mul` and the timestamp gives 0. Go's integers wrap at 64 bits. */
function zeroOf(template: string): Test {
  const words = template.replaceAll('unixEpochNanos __timestamp__', 'ns').match(/\w+/g) ?? [];
  const parse = (): ((ns: bigint) => bigint) => {
    const word = words.shift() ?? '';
    if (word === 'ns') return (ns) => ns;
    const constant = /^\d+$/.test(word) ? BigInt(word) : undefined;
    if (constant !== undefined) return () => constant;
    const [a, b] = [parse(), parse()];
    return word === 'mod' ? (ns) => a(ns) % b(ns) : (ns) => BigInt.asIntN(64, a(ns) * b(ns));
  };
  const evaluate = parse();
  return ({ ns }) => evaluate(ns) === 0n;
}

function matchersIn(text: string): Test[] {
  return [...text.matchAll(MATCHER)].map(([, label = '', operator = '', quoted = '']) => {
    const value = JSON.parse(quoted) as string;
    const pattern = new RegExp(`^(?:${operator.endsWith('~') ? value : RegExp.escape(value)})$`);
    return ({ labels }) => pattern.test(labels[label] ?? '') !== operator.startsWith('!');
  });
}

function testOf(query: string): Test {
  const [selector] = SELECTOR.exec(query) ?? [];
  if (selector === undefined) throw new Error('parse error: unexpected IDENTIFIER');
  const tests = matchersIn(selector);
  if (tests.every((test) => test({ ns: 0n, labels: {}, line: '' })))
    throw new Error('queries require at least one regexp or equality matcher that does not have an empty-compatible value');
  const stages = [...query.slice(selector.length).matchAll(STAGE)];
  if (selector + stages.map(([all]) => all).join('') !== query) throw new Error(`the stand-in does not know ${query}`);
  for (const [, sign, quoted, , template, filters = ''] of stages) {
    const pattern = quoted === undefined ? undefined : new RegExp(JSON.parse(quoted) as string);
    const own = matchersIn(filters);
    if (pattern !== undefined) tests.push(({ line }) => pattern.test(line) === (sign === '|'));
    else if (template !== undefined) tests.push(zeroOf(template));
    else tests.push((entry) => own[filters.includes('" or ') ? 'some' : 'every']((test) => test(entry)));
  }
  return (entry) => tests.every((test) => test(entry));
}

/** Each tenant has its entries. `entriesMax` is `max_entries_limit_per_query`. */
export function lokiStandIn(tenants: Readonly<Record<string, readonly LokiEntry[]>>, entriesMax = 5000): Handler {
  const sorted = new Map(Object.entries(tenants).map(([name, all]) => [name, all.toSorted((a, b) => Number(a.ns - b.ns))]));
  return ({ url, headers }) => {
    const tenant = headers['x-scope-orgid'];
    if (typeof tenant !== 'string') return { status: 401, body: 'no org id\n' };
    try {
      return answer(url, sorted.get(tenant) ?? [], entriesMax);
    } catch (error) {
      return { status: 400, body: (error as Error).message };
    }
  };
}

function answer({ pathname, searchParams }: URL, entries: readonly LokiEntry[], entriesMax: number): TestReply {
  const { query, start = '0', end = '0', time = '0', limit = '100', direction } = Object.fromEntries(searchParams);
  if (query !== undefined) parser.configure({ strict: true }).parse(query);
  const select = (logs: string | undefined, from = BigInt(start), until = BigInt(end)): LokiEntry[] =>
    entries.filter(({ ns }) => ns >= from && ns < until).filter(logs === undefined ? () => true : testOf(logs));
  const success = (data: unknown): TestReply => ({ body: JSON.stringify({ status: 'success', data }) });
  // Loki omits an empty list.
  const listOf = (values: string[]): TestReply => success(values.length === 0 ? undefined : [...new Set(values)].sort());
  const path = pathname.replace(/^.*\/loki\/api\/v1\//, '');
  const [, label] = /^label\/(\w+)\/values$/.exec(path) ?? [];
  if (label !== undefined) return listOf(select(query).flatMap(({ labels }) => labels[label] ?? []));
  if (path === 'labels') return listOf(select(query).flatMap(({ labels }) => Object.keys(labels)));
  if (path === 'index/stats') return { body: JSON.stringify({ bytes: select(query).reduce((sum, { line }) => sum + line.length, 0) }) };
  if (path === 'query') {
    const [, logs = '', seconds = ''] = /^sum\(count_over_time\((.*) \[(\d+)s\]\)\)$/s.exec(query ?? '') ?? [];
    const { length } = select(logs, BigInt(time) - BigInt(seconds) * 10n ** 9n + 1n, BigInt(time) + 1n);
    return success({ resultType: 'vector', result: length === 0 ? [] : [{ metric: {}, value: [Number(time) / 1e9, `${length}`] }] });
  }
  if (path !== 'query_range') return { status: 404, body: '404 page not found\n' };
  if (Number(limit) > entriesMax) throw new Error(`max entries limit per query exceeded, limit > max_entries_limit (${limit} > ${entriesMax})`);
  const page = (direction === 'forward' ? select(query) : select(query).toReversed()).slice(0, Number(limit));
  const streams = [...Map.groupBy(page, ({ labels }) => JSON.stringify(labels)).values()];
  return success({
    resultType: 'streams',
    result: streams.map((own) => ({ stream: own[0]?.labels, values: own.map(({ ns, line }) => [`${ns}`, line]) })),
  });
}
