/** Generates two services that log each step of 600 traced requests, with one change from 10:01:00 to 10:01:30. */
import { afterAll, expect, test } from 'vitest';
import { createPrng } from '../../src/kernel/prng.ts';
import { readPage } from '../../src/render/diagrams/testdata/read-picture.ts';
import { createLogFolders } from './testdata/log-folders.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

const START_MS = Date.parse('2026-05-04T10:00:00Z');
type Step = readonly [service: string, afterMs: number, fields: object];

function interpret(stepsOf: (isBad: boolean, request: number) => readonly (Step | false)[], args = {}) {
  const files: Record<string, string> = {};
  for (let request = 0; request < 600; request++)
    for (const step of stepsOf(request >= 240 && request < 360, request)) {
      if (step === false) continue;
      const [service, afterMs, fields] = step;
      const time = new Date(START_MS + 250 * request + afterMs).toISOString();
      const line = JSON.stringify({ time, level: 'info', trace_id: `a1b2c3d4e5f6${1000 + request}`, ...fields });
      files[`${service}.log`] = `${files[`${service}.log`] ?? ''}${line}\n`;
    }
  return call({ paths: [write(files)], ...args });
}

const served = (status: number, duration_ms: number, path = '/cart') => ({
  msg: 'served',
  method: 'GET',
  path,
  status,
  duration_ms,
});

test('a step that is missing from traces, even if it repeats an earlier message', async () => {
  const { summary, outages } = await interpret((isBad) => [
    ['front', 0, { msg: 'received' }],
    ['prices', 2, { msg: 'converted' }],
    !isBad && ['prices', 4, { msg: 'converted' }],
  ]);
  expect(summary).toMatch(/^From 2026-05-04 10:01:00 to 10:01:29 UTC, 120 of 120 traces lacked a step of prices/);
  expect(outages ?? []).toEqual([]);
});

test.each([
  ['four successes', (request: number) => request < 596, 'to 10:02:28 UTC'],
  ['nothing', () => true, 'UTC until the logs end'],
  ['the usual successes between them', (request: number) => request % 4 === 0, 'UTC until the logs end'],
])('the period of failures that are followed by %s', async (_name, fails, end) => {
  const { summary } = await interpret((_, request) => [
    ['front', 0, served(request >= 480 && fails(request) ? 503 : 200, 5)],
  ]);
  expect(summary).toContain(`From 2026-05-04 10:02:00 ${end}`);
});

test('a hop that becomes slow', async () => {
  const { summary } = await interpret((isBad) => [
    ['front', 0, { msg: 'received' }],
    ['prices', isBad ? 200 : 2, { msg: 'converted' }],
  ]);
  expect(summary).toMatch(/120 of 120 hops between front and prices were slow .* 200 ms instead of 2 ms/);
});

test('a gross delay needs only one fast hop before it', async () => {
  const { summary } = await interpret((_, request) => [
    ['front', 0, { msg: 'received' }],
    ['prices', 2, { msg: 'converted' }],
    request % 80 === 0 && ['mailer', request === 0 ? 5 : 1000, { msg: 'sent a receipt' }],
  ]);
  expect(summary).toMatch(/7 of 7 hops between prices and mailer were slow \(otherwise 0 of 1\)/);
});

test('an error in a log without timestamps gets no time', async () => {
  const dated = Array.from({ length: 120 }, (_, at) => `${new Date(START_MS + 1000 * at).toISOString()} INFO served`);
  const files = { 'front.log': dated.join('\n'), 'ads.log': 'Listening', 'cart.log': 'Error: cannot pull the image' };
  const { summary } = await call({ paths: [write(files)] });
  expect(summary).toMatch(/in cart, once in a log without timestamps/);
});

test('a long excerpt loses its ids and final fields before the peer of its error', async () => {
  const error = `${'the call failed: '.repeat(6)}dial tcp prices-7:5050: connection refused`;
  const fields = Object.fromEntries(['path', 'session', 'agent'].map((key) => [key, key.repeat(8)]));
  const { summary } = await interpret((isBad) => [
    ['front', 0, isBad ? { level: 'error', msg: 'no price', error, ...fields } : { msg: 'received' }],
  ]);
  expect(summary).toContain(error);
  expect(summary).not.toContain('a1b2c3');
});

test('slow requests are reported in the innermost service, with their route', async () => {
  const { summary } = await interpret((isBad, request) => {
    const [path, ms] = request % 2 === 0 ? ['/cart', 5] : ['/search', isBad ? 200 : 5];
    return [
      ['prices', ms, served(200, ms, path)],
      ['front', ms + 10, served(200, ms + 10, path)],
    ];
  });
  expect(summary).toMatch(/60 of 119 requests to prices were slow .*all on GET \/search.*So were 60 of 119 to front/);
});

test("the first error is the callee's, even if its clock is late", async () => {
  const { summary } = await interpret((isBad) => [
    isBad && ['prices', 100, { level: 'error', msg: 'no rate for EUR' }],
    ['prices', 101, served(isBad ? 500 : 200, 5)],
    isBad && ['front', 20, { level: 'error', msg: 'prices failed' }],
    ['front', 21, served(isBad ? 502 : 200, 20)],
  ]);
  expect(summary).toMatch(/requests to prices failed.*In 120 of 120 traces, the first error is "error no rate for EUR/);
});

test('the only route of a service does not separate its failures', async () => {
  const { summary, digest } = await interpret((isBad, at) => [['front', 0, served(isBad && at % 2 ? 503 : 200, 5)]]);
  expect(summary).toMatch(/60 of 119 requests to front failed \(otherwise 0 of 481\)\./);
  expect(digest?.map(({ only }) => only)).toEqual([undefined]);
});

test.each<[string, (request: number) => object, RegExp]>([
  [
    'a slowdown in most of the logs',
    (at) => served(200, at < 100 ? 5 : 200),
    /500 of 500 requests to front were slow.*200 ms instead of 5 ms/,
  ],
  [
    'a slowdown at their beginning',
    (at) => served(200, at < 200 ? 200 : 5),
    /200 of 200 requests to front were slow.*200 ms instead of 5 ms/,
  ],
  ['a route that disappears', (at) => served(at < 300 ? 200 : 404, 5), /300 of 300 requests to front were rejected/],
  ['rejections throughout', () => served(401, 5), /600 requests, of which 0 failed and 600 were rejected/],
])('%s is reported', async (_, fieldsOf, expected) => {
  expect((await interpret((_isBad, request) => [['front', 0, fieldsOf(request)]])).summary).toMatch(expected);
});

test('failures in most of the logs have their window', async () => {
  const { outages } = await interpret((_, request) => [['front', 0, served(request < 80 ? 200 : 503, 5)]]);
  expect(outages).toMatchObject([{ started_at: '2026-05-04T10:00:20.000Z', requests: { failed: 520, of: 520 } }]);
});

test('a log that ends early is named with its last record, and is no outage', async () => {
  const { digest, outages } = await interpret((_, request) => [
    ['front', 0, { msg: 'received', trace_id: undefined }],
    request < 300 && ['mailer', 2, { msg: 'sent a receipt', trace_id: undefined }],
  ]);
  expect(digest).toMatchObject([
    { trend: 'ended', service: 'mailer', first: '10:01:14', excerpt: 'info sent a receipt' },
  ]);
  expect(outages ?? []).toEqual([]);
});

test('random failures at a constant share are counted, but are no change, however the traffic varies', async () => {
  for (let seed = 1; seed <= 20; seed++) {
    const rng = createPrng(seed);
    const { summary, outages } = await interpret((isBusy) => [
      (isBusy || rng.nextInt(3) === 0) && ['front', 0, served(rng.nextInt(100) < seed + 2 ? 500 : 200, 5)],
    ]);
    expect(summary, `seed ${seed}`).toMatch(/^\d+ of \d+ requests to front failed, from [^(]*$/);
    expect(outages ?? [], `seed ${seed}`).toEqual([]);
  }
});

test('the page has a lane for each service with requests, and one with a new error comes first', async () => {
  const { page_html: page = '' } = await interpret(
    (isBad) => [
      ['ads', 0, served(200, 7, '/ad')],
      ['mailer', 1, { msg: 'idle' }],
      ['prices', 2, served(isBad ? 500 : 200, 20)],
      isBad && ['prices', 3, { level: 'error', msg: 'the rates are missing' }],
    ],
    { include: ['page_html'] },
  );
  expect([...new Set(readPage(page).lanes)]).toEqual(['prices', 'ads']);
  expect(page.match(/(?<=class="ln-plot-caption">)\d+ of [^<]*/g)).toEqual([
    '120 of 600 requests failed · latency up to 20 ms',
    '0 of 600 requests failed · latency up to 7 ms',
  ]);
  expect(page).toMatch(/120 × .*the rates are missing/s);
});

test('a warning beside a change is quoted with its time', async () => {
  const { summary, assumptions } = await interpret((isBad, request) => [
    ['front', 0, served(200, isBad ? 900 : 20)],
    request === 232 && ['front', 1, { level: 'warn', msg: 'the pool was resized', trace_id: undefined }],
  ]);
  expect([summary, ...assumptions].join(' ')).toMatch(/once at 2026-05-04 10:00:58 UTC: .*the pool was resized/);
});

test('a log that ends shortly before a change is named', async () => {
  const { summary, assumptions } = await interpret((isBad, request) => [
    ['front', 0, served(isBad ? 500 : 200, 20)],
    request < 232 && ['cache', 1, { msg: 'hit', trace_id: undefined }],
  ]);
  expect([summary, ...assumptions].join(' ')).toMatch(/At 2026-05-04 10:00:57 UTC, the log of cache ended/);
});

test('routes that differ only in a digit are counted apart', async () => {
  const { summary } = await interpret((isBad, request) => {
    const isNew = request % 2 === 1;
    return [['front', 0, served(isBad && isNew ? 500 : 200, 5, `/api/v${isNew ? 2 : 1}/orders`)]];
  });
  expect(summary).toContain('all on GET /api/v2/orders');
});

test('the totals count requests by status and other records by level', async () => {
  const { summary, totals } = await interpret((_, request) => [
    ['front', 0, served(request === 300 ? 500 : 200, 5)],
    request % 100 === 0 && ['front', 1, { level: request === 0 ? 'error' : 'warn', msg: 'the cache is cold' }],
  ]);
  expect(summary).toMatch(/^1 of 600 requests to front failed/);
  expect(totals).toEqual({ records: 606, errors: 1, warnings: 5, errors_not_shown: 0 });
});

test('a field that was not read is named, and nothing is denied', async () => {
  const line = (at: number) => `${new Date(START_MS + 1000 * at).toISOString()} 10.0.0.1 7/0/503 "GET /cart HTTP/1.1"`;
  const { summary } = await call({
    paths: [write({ 'proxy.log': Array.from({ length: 200 }, (_, at) => line(at)).join('\n') })],
  });
  expect(summary).toMatch(/^The logs have 200 records in [^,]*\. No status, duration or level was read/);
});

test('one line about a leader makes no cluster', async () => {
  const at = (second: number) => new Date(START_MS + 1000 * second).toISOString();
  const lines = Array.from({ length: 600 }, (_, second) =>
    second >= 300 && second < 330
      ? `${at(second)} ERROR cannot parse batch ${second}`
      : `${at(second)} INFO imported batch ${second}`,
  );
  const claim = `${at(0)} INFO org.apache.zookeeper.server.quorum.Leader - LEADING - LEADER ELECTION TOOK - 12 MS`;
  const { summary, leaders, coverage } = await call({
    paths: [write({ 'importer.log': [claim, ...lines].join('\n') })],
    response_format: 'detailed',
  });
  expect({ leaders, recognized: coverage.recognized }).toEqual({ leaders: [], recognized: 1 });
  expect(summary).toMatch(/The largest error is in importer, 30 times/);
});
