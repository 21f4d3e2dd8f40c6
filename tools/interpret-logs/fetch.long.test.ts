/** A fetch gives the report of the store's data, says what is missing, and is kept for queries. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { MANIFEST_FILE } from '../../src/kernel/telemetry.ts';
import { expireFetches, fetchDirectory, newFolder } from '../../src/runtime/sources/kept-fetches.ts';
import { lokiEntryOf, lokiStandIn } from '../../src/runtime/sources/testdata/loki-stand-in.ts';
import { type ShopOptions, shopRecords, totalsOf } from '../../src/runtime/sources/testdata/shop-records.ts';
import { NEVER, type SeenRequest, startTestServer, withFault } from '../../src/runtime/sources/testdata/test-server.ts';
import { createFetching, lokiAt, PERIOD, SHOP } from './testdata/fetching.ts';

const { root, call, withStores, remove } = createFetching();
afterAll(remove);

const SMALL: ShopOptions = { period: PERIOD, requests: 1500, failingOneIn: 2 };
const entriesOf = (options: ShopOptions) => [...shopRecords(options)].map(lokiEntryOf);
const shop = lokiStandIn({ team: [...entriesOf(SMALL), ...entriesOf({ ...SMALL, namespace: 'shop-staging' })] });
const isPage = ({ url }: SeenRequest): boolean =>
  url.pathname.endsWith('query_range') && url.searchParams.get('limit') !== '20';
const COUNT = { sql: 'SELECT count(*) FROM logs' };

test('any page size gives each record once, also with equal timestamps and equal lines', async () => {
  const cases = fc.record({
    page: fc.integer({ min: 2, max: 60 }),
    burst: fc.nat(200),
    requests: fc.integer({ min: 1, max: 200 }),
  });
  const property = fc.asyncProperty(cases, async ({ page, ...options }) => {
    const entries = entriesOf({ ...SMALL, ...options });
    await using store = await startTestServer(lokiStandIn({ team: entries }));
    const { rows, complete } = await withStores({ logs: lokiAt(store, { page_size: page }) }).call({
      ...SHOP,
      query: COUNT,
    });
    expect([rows, complete]).toEqual([
      [[entries.filter(({ ns }) => ns >= BigInt(PERIOD.sinceMs) * 1_000_000n).length]],
      undefined,
    ]);
    expect(store.mostInFlight()).toBeLessThanOrEqual(2);
  });
  await fc.assert(property, { seed: 1, numRuns: 12 });
});

test('the lines of one timestamp that no page can hold are reported as missing', async () => {
  await using store = await startTestServer(lokiStandIn({ team: entriesOf({ ...SMALL, burst: 130 }) }, 100));
  const { summary } = await withStores({ logs: lokiAt(store, { page_size: 100 }) }).call();
  expect(summary).toMatch(/^Partial result\..*Not fetched from logs: 30 records that it counts, but did not return\./);
});

describe('healthy logs beside a store that fails', () => {
  const example = (node: string): string[] =>
    readFileSync(new URL(`../../examples/etcd/${node}.log`, import.meta.url), 'utf8').split('\n');
  const period = { since: '2027-01-03T15:19:45Z', until: '2027-01-03T15:19:50Z' };
  const healthy = lokiStandIn({
    team: ['n1', 'n2', 'n3'].flatMap((pod) =>
      example(pod).flatMap((line) => {
        const ms = Date.parse(`${/2027.01.03 [\d:.]+/.exec(line)?.[0].replaceAll('/', '-')}Z`);
        return Number.isNaN(ms) ? [] : [{ ns: BigInt(ms) * 1_000_000n, labels: { namespace: 'shop', pod }, line }];
      }),
    ),
  });
  const args = { ...SHOP, ...period, since: '2027-01-03T15:19:30Z' };

  test('are healthy alone', async () => {
    await using store = await startTestServer(healthy);
    const { findings, complete } = await withStores({ logs: lokiAt(store) }).call(args);
    expect([findings[0]?.mode, complete]).toEqual(['healthy', undefined]);
  });

  test.each([
    ['a timeout', NEVER, 'the time limit of 0.3 s was reached'],
    ['401', { status: 401, body: '{"message":"Unauthorized"}' }, 'HTTP 401 "Unauthorized"'],
    ['429', { status: 429, headers: { 'Retry-After': '60' } }, 'HTTP 429'],
    ['500', { status: 500 }, 'HTTP 500'],
    ['a login page', { headers: { 'Content-Type': 'text/html' }, body: '<html>' }, 'the reply is not in the form'],
    ['a cut reply', { body: '{"status":"success","data":["na' }, 'the reply is not in the form'],
    ['another tenant', { body: '{"status":"success","data":[]}' }, 'it has nothing for this scope'],
  ])('are not after %s', async (_, fault, reason) => {
    await using store = await startTestServer(healthy);
    await using other = await startTestServer(() => fault);
    const metrics = { kind: 'prometheus', url: other.url, max_seconds: fault === NEVER ? 0.3 : 50 };
    const { summary, findings, complete } = await withStores({ logs: lokiAt(store), metrics }).call(args);
    expect(summary).toMatch(/^Partial result\./);
    expect(summary).toContain(`Not fetched from metrics: everything (${reason}`);
    expect([findings, complete, other.requests.length]).toEqual([[], false, 1]);
  });
});

test('an error in the middle of paging costs the oldest records, and the answer says which', async () => {
  const isOld = (request: SeenRequest): boolean =>
    isPage(request) && Number(request.url.searchParams.get('start')) / 1e6 < PERIOD.sinceMs;
  await using store = await startTestServer(withFault(shop, { status: 500 }, { isHit: isOld, count: 2 }));
  const { summary, totals } = await withStores({ logs: lokiAt(store, { page_size: 100 }) }).call();
  expect(summary).toContain(`its records before ${SHOP.since.slice(11, 19)} (HTTP 500)`);
  expect(totals?.errors).toBe(totalsOf(shopRecords(SMALL), PERIOD).errors);
});

test('a store whose collector has stopped is not taken for a quiet one', async () => {
  const entries = entriesOf(SMALL).filter(({ ns }) => ns < BigInt(PERIOD.sinceMs + 60_000) * 1_000_000n);
  await using store = await startTestServer(lokiStandIn({ team: entries }));
  expect((await withStores({ logs: lokiAt(store) }).call()).summary).toMatch(
    /^Partial result\..* the time after \S+ \(it has nothing newer/,
  );
});

test('no request follows a 429 before its Retry-After', async () => {
  await using store = await startTestServer(
    withFault(shop, { status: 429, headers: { 'Retry-After': '1' } }, { times: 1 }),
  );
  const { complete } = await withStores({ logs: lokiAt(store) }).call();
  const [refused, next] = store.requests;
  expect([complete, (next?.atMs ?? 0) - (refused?.atMs ?? 0) >= 1000]).toEqual([undefined, true]);
});

test('a scope without data lists those that exist, and a misspelled service is named', async () => {
  await using store = await startTestServer(shop);
  const stores = withStores({ logs: lokiAt(store) });
  const listing = 'a namespace (shop, shop-staging) or services (orders, pricing, storefront)';
  await expect(stores.call({ ...SHOP, scope: { namespace: 'shoq' } })).rejects.toThrow(listing);
  await expect(stores.call({ scope: {} })).rejects.toThrow(listing);
  const { summary } = await stores.call({ ...SHOP, scope: { namespace: 'shop', services: ['orders', 'pricnig'] } });
  expect(summary).toContain('the service pricnig (no store has it)');
});

test('queries read the kept fetch, which is private and expires', async () => {
  await using store = await startTestServer(shop);
  const { call: ask, folder } = withStores({ logs: lokiAt(store) });
  const { scope } = SHOP;
  const { digest = [] } = await ask({ scope, since: '10m' });
  const { length } = store.requests;
  const place = digest.find(({ level }) => level === 'error')?.at;
  const { lines = [] } = await ask({ scope, since: '10m', query: { around: place, limit: 1 } });
  expect(lines).toMatchObject([{ at: place, excerpt: expect.stringContaining('ECONNREFUSED') }]);
  expect((await ask({ scope, query: COUNT })).rows).toEqual([[totalsOf(shopRecords(SMALL), PERIOD).all]]);
  expect((await ask({ ...SHOP, query: COUNT })).rows).toEqual([[totalsOf(shopRecords(SMALL), PERIOD).records]]);
  expect(store.requests).toHaveLength(length);
  await ask({ scope, since: '10m' });
  expect(store.requests.length).toBeGreaterThan(length);

  const directory = fetchDirectory(folder);
  const modes = readdirSync(directory, { recursive: true, encoding: 'utf8' }).map(
    (name) => statSync(join(directory, name)).mode & 0o077,
  );
  expect(new Set(modes)).toEqual(new Set([0]));
  expect(expireFetches(directory, Date.now())).toHaveLength(2);
  expireFetches(directory, Date.now() + 3_600_000);
  expect(readdirSync(directory)).toEqual([]);
});

test('a query until now does not use a fetch of an earlier period', async () => {
  await using store = await startTestServer(shop);
  const { call: ask } = withStores({ logs: lokiAt(store) });
  await ask({ ...SHOP, until: new Date(PERIOD.sinceMs + 60_000).toISOString() });
  await expect(ask({ scope: SHOP.scope, query: { around: SHOP.until } })).rejects.toThrow(
    'the fetch does not have that time',
  );
  expect((await ask({ scope: SHOP.scope, since: SHOP.since, query: COUNT })).rows).toEqual([
    [totalsOf(shopRecords(SMALL), PERIOD).records],
  ]);
});

describe('above the budget', () => {
  const fetchSample = async (options: ShopOptions, saveFolder?: string) => {
    await using store = await startTestServer(lokiStandIn({ team: entriesOf(options) }));
    const stores = withStores({ logs: lokiAt(store, { max_megabytes: 1 }) });
    const report = await stores.call(SHOP, saveFolder);
    const weighted = await stores.call({ ...SHOP, query: { sql: 'SELECT round(sum(weight)) FROM logs' } });
    return { ...report, weighted, truth: totalsOf(shopRecords(options), PERIOD) };
  };

  test('rare errors are complete, the totals are those of the store, and a share is scaled', async () => {
    const saved = join(root, 'sample');
    const {
      summary,
      totals,
      digest = [],
      weighted,
      truth,
    } = await fetchSample({ ...SMALL, requests: 60_000, failingOneIn: 10 }, saved);
    const { records, errors, warnings } = truth;
    expect(totals).toEqual({ records, errors, warnings, errors_not_shown: 0 });
    expect(digest.find(({ level }) => level === 'error')).toSatisfy(
      (row) => row.count === errors && row.basis === undefined,
    );
    const failed = digest.find(({ trend }) => trend === 'failed');
    expect(failed).toMatchObject({ count: errors, basis: { count: 'total', of: 'estimate' } });
    expect(Math.abs((failed?.of ?? 0) / truth.ordersRequests - 1)).toBeLessThan(0.2);
    expect(summary).toMatch(new RegExp(` ${errors} of about [\\d,]+ requests to orders failed`));
    expect(weighted).toMatchObject({ rows: [[records]], complete: false });
    expect((await call({ paths: [saved] })).digest).toEqual(digest);
  });

  test('a flood of errors is sampled too, and its row says so', async () => {
    const { totals, digest = [], truth } = await fetchSample({ ...SMALL, requests: 150_000, failingOneIn: 1 });
    expect(totals).toMatchObject({ errors: truth.errors, records: truth.records });
    expect(digest.find(({ level }) => level === 'error')).toMatchObject({
      count: truth.errors,
      basis: { count: 'estimate' },
    });
  });

  test('without level fields, the errors are no total, and a stack trace stays one record', async () => {
    const labels = { namespace: 'shop', pod: 'api-0' };
    const entries = Array.from({ length: 30_000 }, (_, at) => {
      const ms = PERIOD.fromMs + 48 * at;
      const head = (rest: string): string => `${new Date(ms).toISOString()} ${rest}`;
      const fails = ms > PERIOD.sinceMs && at % 100 === 0;
      const lines = fails
        ? [head('ERROR no quote'), 'Traceback (most recent call last):', '  File "a.py", line 1', "KeyError: 'rates'"]
        : [head(`INFO order ${at}`)];
      return lines.map((line) => ({ ns: BigInt(ms) * 1_000_000n, labels, line }));
    });
    await using store = await startTestServer(lokiStandIn({ team: entries.flat() }));
    const { totals } = await withStores({ logs: lokiAt(store, { max_megabytes: 0.5 }) }).call();
    const errors = entries.filter(({ length }) => length > 1).length;
    expect(totals).toMatchObject({ errors, estimates: expect.arrayContaining(['errors', 'warnings']) });
  });

  test('rare failures at a steady rate are no outage, although they fill the sample', async () => {
    const entries = entriesOf({ ...SMALL, requests: 60_000, failingOneIn: 1e9 }).map((entry, at) =>
      at % 97 === 0 ? { ...entry, line: entry.line.replace('"status":200', '"status":503') } : entry,
    );
    await using store = await startTestServer(lokiStandIn({ team: entries }));
    const { outages, digest = [] } = await withStores({ logs: lokiAt(store, { max_megabytes: 0.5 }) }).call();
    const failed = digest.filter(({ trend }) => trend === 'failed');
    expect([outages, failed.length > 0, failed.filter(({ count, of = 0 }) => count > 0.02 * of)]).toEqual([
      undefined,
      true,
      [],
    ]);
    expect(digest.filter(({ trend }) => /silent|started|ended/.test(trend))).toEqual([]);
  });
});

test('a saved fetch keeps its gaps', async () => {
  await using store = await startTestServer(shop);
  await using other = await startTestServer(() => ({ status: 403 }));
  const saved = join(root, 'partial');
  const { summary } = await withStores({ logs: lokiAt(store), traces: { kind: 'jaeger', url: other.url } }).call(
    SHOP,
    saved,
  );
  const again = await call({ paths: [saved] });
  expect([again.complete, again.summary.startsWith(summary)]).toEqual([false, true]);
});

test('an error that begins with the period is new', async () => {
  await using store = await startTestServer(shop);
  const [since, until] = [2, 4].map((minutes) => new Date(PERIOD.sinceMs + 60_000 * minutes).toISOString());
  const { digest = [] } = await withStores({ logs: lokiAt(store) }).call({ ...SHOP, since, until });
  expect(digest.find(({ level }) => level === 'error')?.trend).toBe('new');
});

test.each([3000, 21_000, 600_000])('a sample has the records of a job that logs every %d ms', async (everyMs) => {
  const lineOf = (at: number) => JSON.stringify({ level: 'info', method: 'GET', path: '/a', status: 200, id: at });
  const entries = Array.from({ length: 40_000 }, (_, at) => {
    const ms =
      PERIOD.fromMs + 1000 + everyMs * Math.floor((at * (PERIOD.untilMs - PERIOD.fromMs - 2000)) / 40_000 / everyMs);
    return { ns: BigInt(ms) * 1_000_000n, labels: { namespace: 'shop', pod: 'job-0' }, line: lineOf(at) };
  });
  await using store = await startTestServer(lokiStandIn({ team: entries }, 40_000));
  const { rows } = await withStores({ logs: lokiAt(store, { max_megabytes: 4 }) }).call({
    scope: SHOP.scope,
    since: SHOP.since,
    until: SHOP.until,
    query: { sql: 'SELECT round(sum(weight)), count(*) < sum(weight) FROM logs' },
  });
  expect(rows).toEqual([[entries.filter(({ ns }) => ns >= BigInt(PERIOD.sinceMs) * 1_000_000n).length, 1]]);
});

test('a line is never looked up in another fetch than the one that it may come from', async () => {
  await using store = await startTestServer(shop);
  const stores = withStores({ logs: lokiAt(store) });
  const query = { around: 'logs.jsonl:5' };
  await expect(stores.call({ ...SHOP, query })).rejects.toThrow('no fetch of this scope and period is kept');
  await stores.call();
  const { summary } = await stores.call({ scope: SHOP.scope, query });
  await stores.call({ ...SHOP, since: new Date(PERIOD.sinceMs + 60_000).toISOString() });
  await expect(stores.call({ scope: SHOP.scope, query })).rejects.toThrow('fetches of several periods are kept');
  expect((await stores.call({ ...SHOP, query })).summary.match(/The fetch covers.*?UTC/)?.[0]).toBe(
    summary.match(/The fetch covers.*?UTC/)?.[0] ?? 'no period',
  );
});

test('other fetches remove neither a running one nor one that has just ended', () => {
  const directory = join(root, 'crowded');
  const nowMs = Date.now();
  const folders = Array.from({ length: 20 }, (_, at) => newFolder(directory, 'a', nowMs + at, 3_600_000));
  for (const folder of folders) mkdirSync(folder, { recursive: true });
  for (const folder of folders.slice(1)) writeFileSync(join(folder, MANIFEST_FILE), '{}');
  const leftAfter = (ms: number): number[] => [
    expireFetches(directory, nowMs + ms).length,
    readdirSync(directory).length,
  ];
  expect([1000, 120_000, 4_000_000].map(leftAfter)).toEqual([
    [19, 20],
    [16, 17],
    [0, 0],
  ]);
});
