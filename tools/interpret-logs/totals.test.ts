/** The totals and times of a report are true for logs as collectors, loggers and stores write them. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { createLogFolders } from './testdata/log-folders.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

const START_MS = Date.parse('2026-03-10T08:00:00Z');
const at = (second: number): string => new Date(START_MS + 1000 * second).toISOString();
const linesOf = (count: number, lineAt: (index: number) => string | false): string =>
  `${Array.from({ length: count }, (_, index) => lineAt(index))
    .filter(Boolean)
    .join('\n')}\n`;
const report = (files: Record<string, string>) => call({ paths: [write(files)] });
const request = (second: number, status: number, path = '/cart'): string =>
  `${at(second)} INFO "GET ${path} HTTP/1.1" ${status} 120`;

test('an error that comes in bursts is one row, and never its own baseline', async () => {
  const log = linesOf(3600, (second) =>
    second >= 900 && second % 300 < 6
      ? `${at(second)} ERROR no template`
      : second % 20 === 10 && `${at(second)} INFO ok`,
  );
  const { summary, digest } = await report({ 'billing.log': log });
  expect(summary).toContain('54 times from 2026-03-10 08:15:00 to 08:55:05 UTC');
  expect(digest).toMatchObject([{ count: 54, first: '08:15:00', last: '08:55:05' }]);
});

test('an exception is one row whatever request it hit, and failures come before rejections', async () => {
  const paths = ['/news', '/route', '/tiles'];
  const { summary, digest = [] } = await report({
    'access.log': linesOf(360, (n) => request(10 * n, n < 30 ? 404 : n % 3 === 0 ? 500 : 200)),
    'error.log': linesOf(
      360,
      (n) =>
        n >= 30 &&
        n % 3 === 0 &&
        `${at(10 * n)} ERROR request ${paths[(n / 3) % 3]} failed\nTraceback (most recent call last):\n  File "a.py", line 1\nRuntimeError: closed`,
    ),
  });
  expect(summary).toMatch(/110 of \d+ requests to \w+ failed.*rejected.*logged 110 times.*RuntimeError: closed/);
  expect(digest.filter(({ level }) => level === 'error')).toMatchObject([{ count: 110 }]);
});

test('the largest error of each service precedes the second of any', async () => {
  const noisy = linesOf(
    600,
    (n) => `${at(n)} ERROR ${['no route', 'the cache is cold', 'bad input here'][Math.floor(n / 200)]}`,
  );
  const quiet = linesOf(600, (n) => `${at(n)} ${n === 450 ? 'ERROR cannot start' : 'INFO idle'}`);
  const { digest = [] } = await report({ 'exporter.log': noisy, 'queue.log': quiet });
  expect(
    digest
      .filter(({ rank }) => rank <= 2)
      .map(({ service = '' }) => service)
      .sort(),
  ).toEqual(['exporter', 'queue']);
});

test('the padding of columns joins no errors', async () => {
  const log = linesOf(
    20,
    (n) => `${at(n)} ERROR 7 --- [${' '.repeat(50)}main] : ${n < 5 ? 'the queue is missing' : 'no route'}`,
  );
  expect((await report({ 'api.log': log })).digest?.map(({ count }) => count)).toEqual([5, 15]);
});

test('an error that a second file copies counts once', async () => {
  const errorAt = (n: number) => n >= 40 && n % 2 === 0 && `${at(n)} ERROR checksum mismatch`;
  const { totals } = await report({
    'server.log': linesOf(100, (n) => errorAt(n) || `${at(n)} INFO merged`),
    'errors.log': linesOf(100, errorAt),
  });
  expect(totals).toMatchObject({ records: 100, errors: 30 });
});

test('the errors of a start that succeeds fold into one row, and are not the largest', async () => {
  const start = [
    'Starting gunicorn 23.0.0',
    'ERROR no lease yet',
    'ERROR cache is empty',
    'Application startup complete',
  ];
  const log = linesOf(300, (n) => `${at(n)} ${start[n] ?? 'INFO served'}`);
  const { summary, digest } = await report({ 'api.log': log });
  expect(digest).toMatchObject([{ trend: 'startup', count: 2 }]);
  expect(summary).not.toContain('largest');
});

test('a restart loop has its exit codes, and the error that accompanies each exit', async () => {
  const syslog = (second: number, text: string) => `Mar 10 ${at(second).slice(11, 19)} web-1 ${text}`;
  const runs = [100, 130, 160].flatMap((second) => [
    syslog(second, 'api[7]: cannot open /etc/api/key: No such file or directory'),
    syslog(second, 'systemd[1]: api.service: Main process exited, code=exited, status=3/FAILURE'),
  ]);
  const { summary, digest = [] } = await report({ syslog: [syslog(0, 'cron[1]: run'), ...runs].join('\n') });
  expect(summary).toMatch(
    /3 of 3 abnormal exits of api .*cannot open.* api exited with code 3.*last of 3 such exits is at 03-10 08:02:40/,
  );
  expect(digest.find(({ trend }) => trend === 'restart_loop')).toMatchObject({ subject: 'api', count: 3 });
});

const LONG = JSON.stringify({ msg: 'export failed', body: 'xy '.repeat(15_000), level: 'error', status: 500 });
const SHORT = JSON.stringify({ msg: 'ok', body: 'xy', level: 'info', status: 200 });

test.each<[string, (time: string, part: string, isLast: boolean) => string]>([
  ['Docker', (time, part, isLast) => JSON.stringify({ log: isLast ? `${part}\n` : part, stream: 'stderr', time })],
  ['CRI', (time, part, isLast) => `${time} stderr ${isLast ? 'F' : 'P'} ${part}`],
])('a record that %s split in three is one failed request', async (_, lineOf) => {
  const log = linesOf(20, (n) =>
    (n === 7 ? (LONG.match(/.{1,16384}/g) ?? []) : [SHORT])
      .map((part, index, all) => lineOf(at(n), part, index === all.length - 1))
      .join('\n'),
  );
  const { summary, totals } = await report({ 'api.log': log });
  expect(totals).toMatchObject({ records: 20, errors: 1 });
  expect(summary).toMatch(/^1 of 20 requests/);
});

test.each<[string, string, (n: number) => string, object]>([
  ['a level in the text', 'a.log', (n) => `${at(n)} app/INFO the last ERROR was cleared`, { errors: 0 }],
  [
    'a warning of syslog',
    'a.log',
    (n) => `Mar 10 ${at(n).slice(11, 19)} n1 scheduler[4]:  warning: no node`,
    { warnings: 30 },
  ],
  [
    'the levels of Application Insights',
    'a.csv',
    (n) => `${n === 0 ? 'timestamp [UTC],message,severityLevel\n' : ''}${at(n)},charge declined,${[1, 2, 3][n % 3]}`,
    { warnings: 10, errors: 10 },
  ],
])('%s', async (_, name, lineAt, totals) => {
  expect((await report({ [name]: linesOf(30, lineAt) })).totals).toMatchObject(totals);
});

test('a status in JSON after a prefix, in a cell of a table', async () => {
  const row = (n: number) => `${at(n)},"request finished: {""path"":""/pay"",""status"":${n % 3 ? 200 : 503}}"`;
  const { summary } = await report({ 'a.csv': `TimeGenerated,ResultDescription\n${linesOf(30, row)}` });
  expect(summary).toMatch(/^10 of 30 requests/);
});

test('local times between times with a zone are converted, and the row shows both', async () => {
  const written = (second: number) => at(second).slice(0, 19).replace('T', ' ');
  const log = linesOf(60, (n) =>
    n % 6 === 1
      ? `[${written(600 * n + 7200)},000] WARNING in app: cold`
      : `[${written(600 * n)} +0000] [7] [INFO] Booting`,
  );
  expect((await report({ 'app.log': log })).digest).toMatchObject([{ first: '08:10:00', log_time: '10:10:00' }]);
});

test('an error log without a zone has the offset of the access log beside it', async () => {
  const { summary } = await report({
    'access.log': linesOf(
      60,
      (n) => `10.0.0.1 - - [10/Mar/2026:10:${String(n).padStart(2, '0')}:00 +0200] "GET /a HTTP/1.1" 200 1`,
    ),
    'error.log': linesOf(
      3,
      (n) =>
        `2026/03/10 10:1${n}:00 [error] 7#7: *${n} no index, client: 10.0.0.1, server: a, request: "GET /${'abc'[n]} HTTP/1.1"`,
    ),
  });
  expect(summary).toMatch(/3 times from 2026-03-10 08:10:00 to 08:12:00 UTC.*read as \+02:00/);
});

test('a log in UTC keeps its times beside an access log with an offset', async () => {
  const { summary } = await report({
    'access.log': linesOf(
      60,
      (n) => `10.0.0.1 - - [10/Mar/2026:10:${String(n).padStart(2, '0')}:00 +0200] "GET /a HTTP/1.1" 200 1`,
    ),
    'worker.log': linesOf(3, (n) => `2026-03-10 08:1${n}:00,000 ERROR job failed`),
  });
  expect(summary).toMatch(/3 times from 2026-03-10 08:10:00 to 08:12:00 UTC/);
  expect(summary).not.toContain('+02:00');
});

test('an access log is no log of the database beside it', async () => {
  const { summary } = await report({
    'access.log': linesOf(90, (n) => request(n, n >= 60 ? 500 : 200)),
    'postgresql.log': '2026-03-10 08:00:00.000 UTC [1] LOG:  database system is ready to accept connections',
  });
  expect(summary).toContain('30 of 30 requests to access failed');
});

test('a clean stop does not hide a kill', async () => {
  const redis = (second: number, text: string) => `1:M 10 Mar 2026 ${at(second).slice(11, 23)} * ${text}`;
  const runs = [0, 100, 300].flatMap((second) => [
    redis(second, 'Redis is starting'),
    redis(second + 1, 'Ready to accept connections tcp'),
  ]);
  const { summary } = await report({
    'redis.log': runs.toSpliced(4, 0, redis(290, 'User requested shutdown...')).join('\n'),
  });
  expect(summary).not.toContain('No failure');
});

const json = (second: number, fields: object): string => JSON.stringify({ time: at(second), ...fields });

test('an error record with the status of a logged request is no second request', async () => {
  const log = linesOf(90, (n) => {
    const res = { statusCode: n >= 60 ? 500 : 200 };
    const lines = [
      n >= 60 && json(n, { level: 50, res, msg: 'fetch failed' }),
      json(n, { level: 30, res, msg: 'request completed' }),
    ];
    return lines.filter(Boolean).join('\n');
  });
  expect((await report({ 'orders.log': log })).summary).toMatch(
    /30 of 30 requests to orders failed \(otherwise 0 of 60\)/,
  );
});

test('copies of errors whose times differ by a millisecond count once', async () => {
  const lineAt = (n: number, lateMs = 0) =>
    json(n + lateMs / 1000, { level: n % 10 ? 'info' : 'error', message: 'no cattle' });
  const { totals } = await report({
    'combined.log': linesOf(50, lineAt),
    'error.log': linesOf(50, (n) => n % 10 === 0 && lineAt(n, 1)),
  });
  expect(totals).toMatchObject({ records: 50, errors: 5 });
});

test('JSON records without a time are no continuations', async () => {
  const access = (n: number) => `::1 - - [10/Mar/2026:08:00:${10 + n} +0000] "GET / HTTP/1.1" 200 1`;
  const log = linesOf(40, (n) =>
    JSON.stringify(n % 4 === 3 ? { level: 'error', message: 'no user' } : { level: 'info', message: access(n) }),
  );
  expect((await report({ 'combined.log': log })).totals).toMatchObject({ records: 40, errors: 10 });
});

test('failures on two days are no outage of the time between them', async () => {
  const log = linesOf(400, (n) => request(n < 200 ? n : 86_400 + n, n >= 190 && n < 210 ? 500 : 200));
  expect((await report({ 'api.log': log })).outages).toBeUndefined();
});

test('the exceptions of Rails are separate rows, whose courses have all records', async () => {
  const log = linesOf(20, (n) => {
    const exception = n % 4 ? 'ActionController::RoutingError (No route)' : 'ActiveRecord::StatementInvalid (no table)';
    return `F, [${at(86_400.137 * n).slice(0, -1)} #7] FATAL -- : [a1b2]\n[a1b2] ${exception}:`;
  });
  const { digest = [] } = await report({ 'production.log': log });
  expect(digest.map(({ count, course = [] }) => [count, course.reduce((a, b) => a + b, 0)])).toEqual([
    [5, 5],
    [15, 15],
  ]);
});

test('a log with only failed requests gives no share', async () => {
  const { summary } = await report({ 'api.log': linesOf(20, (n) => request(n, 500)) });
  expect(summary).toMatch(/^20 requests to api failed, .* It logged no other request/);
});

test('two errors in one millisecond are two records, even if the first has no recognized exception', async () => {
  const error = `${at(1)} ERROR Internal Server Error\nTraceback (most recent call last):\n  File "a.py", line 1\nshop.Missing: no table\n`;
  expect((await report({ 'django.log': error.repeat(2) })).totals).toMatchObject({ records: 2, errors: 2 });
});

test.each(['CONNECT db:443 HTTP/1.1', 'PROPFIND /a HTTP/1.1', String.raw`\x16\x03`])(
  'a request counts whatever its line is: %s',
  async (line) => {
    const log = linesOf(
      40,
      (n) => `10.0.0.1 - - [10/Mar/2026:10:00:${10 + n} +0000] "${n < 20 ? 'GET /a HTTP/1.1" 200' : `${line}" 502`} 1`,
    );
    expect((await report({ 'access.log': log })).summary).toContain('20 of 20 requests to access failed');
  },
);

test('requested restarts are no part of a restart loop', async () => {
  const events: Record<number, string> = {
    100: 'Handling signal: term',
    200: 'Handling signal: term',
    2000: 'Worker failed to boot',
  };
  const isStart = (n: number) => [103, 203, 2010, 2020, 2030].includes(n);
  const log = linesOf(
    2400,
    (n) => `${at(n)} INFO ${events[n] ?? (isStart(n) ? 'Starting gunicorn 23.0.0' : 'served')}`,
  );
  const { digest = [] } = await report({ 'api.log': log });
  expect(digest.map(({ trend, first, last }) => [trend, first, last])).toEqual([
    ['stopped', '08:01:40', '08:03:23'],
    ['restart_loop', '08:33:20', '08:33:50'],
  ]);
});

test('a stop of Redis has the time of its dated line', async () => {
  const { timeline } = await report({
    'redis.log': [
      '1:M 10 Mar 2026 08:00:00.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
      '1:signal-handler (1773129700) Received SIGTERM scheduling shutdown...',
      '1:M 10 Mar 2026 08:01:40.000 # User requested shutdown...',
      '1:M 10 Mar 2026 08:02:40.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    ].join('\n'),
  });
  expect(timeline).toContain('08:01:40.000 redis was stopped; started again after 60.0 s');
});

const stored = (second: number, pod: string, fields: object): string =>
  JSON.stringify({ _time: at(second), 'kubernetes.host': 'worker-1', 'kubernetes.pod_name': pod, ...fields });
const DATABASE = linesOf(120, (n) => stored(n, 'postgres-0', { _msg: `${at(n)} UTC [158] LOG:  checkpoint complete` }));
const portal = (from: number, count: number): string =>
  linesOf(count, (n) => {
    const isBad = from + n >= 200 && from + n < 260 && n % 2 === 0;
    const tenant = isBad ? 'initech' : ['acme', 'globex', 'umbrella'][n % 3];
    return stored(from + n, 'portal-0', {
      _msg: 'request completed',
      status: isBad ? '500' : '200',
      path: '/price',
      tenant,
    });
  });

test.each([
  ['the database first', DATABASE + portal(0, 400)],
  ['the database last', portal(0, 400) + DATABASE],
  ['unsorted blocks', portal(300, 100) + DATABASE + portal(0, 100) + portal(100, 200)],
])('an export with %s has its pods as sources, and the tenant that separates the failures', async (_, text) => {
  const { summary, digest = [] } = await report({ 'export.jsonl': text });
  expect(summary).toMatch(
    /^From 2026-03-10 08:03:20 to 08:04:18 UTC, 30 of 59 requests to portal failed .*all with tenant=initech\./,
  );
  expect(digest.map(({ trend }) => trend)).not.toContain('started');
});

test('the summary counts the further incidents', async () => {
  const log = linesOf(3600, (n) => {
    const fields = { status: n >= 600 && n < 700 ? 503 : 200, duration_ms: n >= 2400 && n < 3000 ? 900 : 20 };
    return JSON.stringify({ time: at(n), level: 'info', msg: 'served', path: '/cart', ...fields });
  });
  expect((await report({ 'api.log': log })).summary).toMatch(
    /100 of 100 requests to api failed.*600 of 600 .* were slow/,
  );
});

test('the dump of a Kubernetes cluster has the log of each pod', async () => {
  const pods = {
    kind: 'PodList',
    apiVersion: 'v1',
    items: [{ metadata: { name: 'ledger-0', creationTimestamp: at(0) } }],
  };
  const section = (pod: string, level: string) =>
    `==== START logs for container db of pod shop/${pod} ====\n${linesOf(20, (n) => `${at(n)} ${level} sealed`)}==== END logs for container db of pod shop/${pod} ====\n`;
  const { summary, totals } = await report({
    'dump.txt': `${JSON.stringify(pods, null, 4)}\n${section('ledger-0', 'INFO')}${section('ledger-1', 'ERROR')}`,
  });
  expect(totals).toMatchObject({ records: 40, errors: 20 });
  expect(summary).toMatch(/The largest error is in ledger-1, 20 times.*have 1 Pod/);
});

test('two files of metrics with one header are two series', async () => {
  const series = (valueAt: (minute: number) => number) =>
    `timestamp,value\n${linesOf(120, (n) => `${at(60 * n)},${valueAt(n) + (n % 3)}`)}`;
  const { summary } = await report({
    'cache-cpu.csv': series(() => 11),
    'db-cpu.csv': series((n) => (n < 80 ? 11 : 51)),
  });
  expect(summary).toContain('"db-cpu" rose');
});

test.each([
  ['{"status":"error","errorType":"bad_data","error":"exceeded maximum resolution"}', 'exceeded maximum resolution'],
  ['{"data":null,"total":0,"limit":0,"offset":0,"errors":[{"code":400,"msg":"no service"}]}', 'no service'],
])("a server's error is no log: %s", async (text, error) => {
  await expect(report({ 'reply.json': text })).rejects.toThrow(new RegExp(`the export failed.*${error}`));
});

test('an empty reply is called empty', async () => {
  const { summary } = await report({ 'reply.json': '{"data":[],"total":0,"limit":0,"offset":0,"errors":null}' });
  expect(summary).toMatch(/^The input is empty/);
});

test('an application that mentions raft is no known product', async () => {
  const log = linesOf(300, (n) =>
    n >= 100 && n < 130
      ? `${at(n)} ERROR [raft-worker] c.shop.raft.Booking : no raft is left for tour ${n}`
      : `${at(n)} INFO [raft-worker] c.shop.raft.Booking : ${n === 5 ? 'entering leader state' : 'raft: booked'}`,
  );
  const { findings, leaders, outages } = await report({ 'tours.log': log });
  expect([findings, leaders, outages]).toEqual([[], [], undefined]);
});

const recorded = (name: string) =>
  call({ paths: [write({ [name]: readFileSync(`${import.meta.dirname}/testdata/${name}`) })] });

test('members that were removed one by one did not die', async () => {
  const { summary, unresolved, clock_skew, outages = [] } = await recorded('etcd-replaced-members.tar.gz');
  expect(summary).toContain('the leader, was removed');
  expect(summary).not.toMatch(/died|went down|quorum/);
  expect([unresolved, outages.length]).toEqual([undefined, 3]);
  expect(clock_skew.filter(({ offset_ms }) => Math.abs(offset_ms) > 1000)).toEqual([]);
});

test('a clean stop does not hide a lost quorum', async () => {
  const { summary } = await recorded('galera-partition.tar.gz');
  expect(summary).toContain('node1 and node2 reported that there was no quorum');
  expect(summary).not.toContain('No failure');
});

test('a restart that systemd refuses ends its loop, and exits are counted by their code', async () => {
  const unit = (second: number, text: string) => `${at(second)} host systemd[1]: api.service: ${text}`;
  const exits = [255, 1, 1, 1].map((code, n) =>
    unit(400 + 10 * n, `Main process exited, code=exited, status=${code}/n/a`),
  );
  const refusals = [0, 1, 2, 3, 4].map((n) => unit(440 + 60 * n, 'Start request repeated too quickly.'));
  const { summary, digest = [] } = await report({
    syslog: [`${at(0)} host cron[7]: ready`, ...exits, ...refusals, ''].join('\n'),
  });
  expect(summary).not.toContain('4 such exits');
  expect(digest).toMatchObject([{ trend: 'restart_loop', count: 9 }]);
  expect(digest[0]?.changes?.at(-1)).toBe('08:11:20 waiting repeated too quickly');
});

test('each line of HAProxy is a record, also without a time of its own', async () => {
  const prefix = 'Dec 24 14:18:27 lb haproxy[7]: ';
  const log = linesOf(12, (n) =>
    n % 3 === 0
      ? `${prefix}10.0.0.1:5${n} [24/Dec/2014:14:18:27.100] web app/a 0/0/0/1/1 200 9 - - ---- 1/1/0/0/0 0/0 "GET / HTTP/1.1"`
      : `${prefix}Connect from 10.0.0.2:5${n} to 10.0.0.9:80 (stats/HTTP)`,
  );
  expect((await report({ 'haproxy.log': log })).totals).toMatchObject({ records: 12 });
});

test("the name of Spring Boot's thread splits no warning", async () => {
  const threads = ['ntainer#0-0-C-1', 'main', 'thread | group'];
  const log = linesOf(
    6,
    (n) => `${at(100 * n)}  WARN 71 --- [shop] [${threads[n % 3]}] o.a.k.NetworkClient : Broker is away`,
  );
  expect((await report({ 'shop.log': log })).digest).toMatchObject([{ count: 6 }]);
});

test('many quick refusals do not make the earlier successes slow', async () => {
  const log = linesOf(2400, (n) => {
    const isRefused = n > 400 && n % 8 !== 0;
    return `${at(n / 4)} INFO request completed path=/geocode status=${isRefused ? 429 : 200} duration_ms=${isRefused ? 1 : 85 + (n % 20)}`;
  });
  const { digest = [] } = await report({ 'proxy.log': log });
  expect(digest.map(({ trend }) => trend)).toEqual(['rejected']);
});

test('a rare warning that had its rate before the period is steady', async () => {
  const log = linesOf(3600, (second) => `${at(second)} ${second % 150 === 0 ? 'WARN no idempotency key' : 'INFO ok'}`);
  const { digest } = await call({ paths: [write({ 'api.log': log })], since: '08:50' });
  expect(digest).toMatchObject([{ trend: 'steady', count: 4 }]);
});
