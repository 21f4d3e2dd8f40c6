/** Metrics are read by the meaning of their names and labels. The trouble begins at 10:40:00. */
import { afterAll, expect, test } from 'vitest';
import { createLogFolders } from './testdata/log-folders.ts';
import { nanosOf, pairsOf, rangeReply, type TestSeries } from './testdata/otlp-exports.ts';
import { START_MS } from './testdata/signal-exports.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

const report = (text: string, more = {}) => call({ paths: [write({ 'export.txt': text })], ...more });
const JOBS = ['cart', 'mail', 'payment'];
const ONSET = 2400;
const isBad = (job: string, second: number): boolean => job === 'payment' && second >= ONSET;
const each = (
  name: string,
  valueAt: (job: string, second: number) => number | string | undefined,
  labels = {},
): TestSeries[] => JOBS.map((job) => [{ __name__: name, job, ...labels }, (second) => valueAt(job, second)]);
const noise = (second: number): number => 1 + ((second / 15) % 7) / 50;
/** The total of a counter whose rate changes at the onset. */
const total = (second: number, before: number, after: number): number =>
  before * Math.min(second, ONSET) + after * Math.max(0, second - ONSET);

test.each([15, 30, 60])('a rate follows a scrape interval of %i s', async (interval) => {
  const { summary, origin, digest } = await report(
    rangeReply(
      each('cpu_seconds_total', (job, second) =>
        total(second - (second % interval), 0.05, job === 'payment' ? 1.5 : 0.05),
      ),
    ),
  );
  expect(summary).toMatch(/^From 2027-01-05 10:4[01].* of payment rose from 0\.05 to 1\.5\./);
  expect([origin, digest?.length]).toEqual(['payment', 1]);
});

test.each([{ code: '500' }, { status: '5xx' }, { grpc_code: 'Unavailable' }, { error_type: 'timeout' }])(
  'a counter with %j that begins with the incident gives the failed requests',
  async (labels) => {
    const { summary, origin, outages } = await report(
      rangeReply([
        ...each('http_requests_total', (job, second) => total(second, 10, job === 'payment' ? 6 : 10), { code: '200' }),
        ...each(
          'http_requests_total',
          (job, second) => (isBad(job, second - 15) ? total(second, 0, 4) : undefined),
          labels,
        ),
      ]),
    );
    expect(summary).toMatch(
      /^From 2027-01-05 10:40:15 .*4,740 of 11,850 requests to payment failed \(otherwise 0 of 24,000\)/,
    );
    expect([origin, outages?.length]).toEqual(['payment', 1]);
  },
);

test.each([
  ['up', (bad: boolean) => Number(!bad), {}, /payment was down/],
  [
    'kube_pod_container_status_last_terminated_reason',
    (bad: boolean) => Number(bad),
    { reason: 'OOMKilled' },
    /payment was OOM-killed/,
  ],
  [
    'kube_pod_container_status_waiting_reason',
    (bad: boolean) => Number(bad),
    { reason: 'CrashLoopBackOff' },
    /payment was in a restart loop/,
  ],
  [
    'disk_free_bytes',
    (bad: boolean, second: number) => (bad ? 0 : 5e10 - 2e7 * second * noise(0)),
    {},
    /of payment fell from [\d,]+ to 0/,
  ],
  [
    'p99_seconds',
    (bad: boolean, second: number) => (bad ? '+Inf' : 0.05 * noise(second)),
    {},
    /of payment rose from [\d.]+ to infinity/,
  ],
])('%s shows the trouble', async (name, valueAt, labels, sentence) => {
  const { summary } = await report(
    rangeReply(each(name, (job, second) => valueAt(isBad(job, second), job === 'payment' ? second : 0), labels)),
  );
  expect(summary).toMatch(/(?:From|At) 2027-01-05 10:40:00 /);
  expect(summary).toMatch(sentence);
});

test('restarts are counted for the pod, and not for the agent that reports them', async () => {
  const labels = {
    __name__: 'kube_pod_container_status_restarts_total',
    service: 'kube-state-metrics',
    pod: 'payment-7d9f8b6c5d-x2k4p',
  };
  const { summary, origin } = await report(
    rangeReply([[labels, (second) => Math.min(6, Math.max(0, Math.floor((second - ONSET) / 100)))]]),
  );
  expect([origin, summary]).toEqual(['payment', expect.stringContaining('1 pod of payment restarted 6 times')]);
});

test.each([
  [
    'a slowdown of all',
    each('latency_seconds', (_, second) => (second < ONSET ? 0.03 : 1.5) * noise(second)),
    /rose from .* It also rose in/,
  ],
  [
    'the end of all traffic',
    each('http_requests_total', (_, second) => total(second, 20, 0)),
    /fell from 20 to 0\. It also fell in/,
  ],
  [
    'a rise of traffic and of its load',
    [
      ...each('http_requests_total', (job, second) => total(second, 20, job === 'cart' ? 400 : 20)),
      ...each('cpu_seconds_total', (job, second) => total(second, 0.1, job === 'cart' ? 2 : 0.1)),
    ],
    /of cart rose/,
  ],
])('%s is stated, and has no origin', async (_, series, sentence) => {
  const { summary, origin } = await report(rangeReply(series));
  expect(summary).toMatch(sentence);
  expect(origin).toBeUndefined();
});

test('native histograms and bare buckets give a mean', async () => {
  const seconds = Array.from({ length: 120 }, (_, at) => 30 * at);
  const histograms = seconds.map((second) => [
    START_MS / 1000 + second,
    { count: `${10 * second}`, sum: `${total(second, 0.5, 20)}` },
  ]);
  const result = [{ metric: { __name__: 'request_duration_seconds', job: 'pay' }, histograms }];
  expect(
    (await report(JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } }))).summary,
  ).toContain('mean" of pay rose from 0.05 to 2');
  const buckets = ['0.1', '1.0', '+Inf'].flatMap((le) =>
    each(
      'request_duration_seconds_bucket',
      (job, second) => total(second, 10, le === '0.1' && job === 'payment' ? 0 : 10),
      { le },
    ),
  );
  expect((await report(rangeReply(buckets))).summary).toContain('estimated mean" of payment rose from 0.05 to 0.55');
});

function otlpSums(
  pointsAt: (
    second: number,
  ) => readonly (readonly [Record<string, string | number>, number, Record<string, number>?])[],
  sum: object,
): string {
  return Array.from({ length: 120 }, (_, at) => {
    const resourceMetrics = pointsAt(30 * at).map(([resource, asInt, labels = {}]) => ({
      resource: { attributes: pairsOf(resource) },
      scopeMetrics: [
        {
          metrics: [
            {
              name: 'requests',
              sum: { ...sum, dataPoints: [{ attributes: pairsOf(labels), timeUnixNano: nanosOf(30_000 * at), asInt }] },
            },
          ],
        },
      ],
    }));
    return `${JSON.stringify({ resourceMetrics })}\n`;
  }).join('');
}

test('the whole resource identifies a series', async () => {
  const queues = otlpSums(
    (second) =>
      ['audit', 'orders'].map((queue) => [
        { 'rabbitmq.queue.name': queue },
        queue === 'orders' && second >= ONSET ? 50_000 : 20,
      ]),
    {},
  );
  expect((await report(queues)).summary).toContain('(rabbitmq.queue.name=orders) rose from 20 to 50,000');
  const worker = (pid: number) => ({ 'service.name': 'api', 'process.pid': pid });
  const workers = otlpSums(
    (second) => [
      [worker(11), 9e5 + 10 * second],
      second < ONSET ? [worker(12), 9e5 + 10 * second] : [worker(13), 10 * (second - ONSET)],
    ],
    { isMonotonic: true },
  );
  expect(await report(workers)).toMatchObject({ digest: [], coverage: { series: 3 } });
});

test('a delta that is omitted was zero', async () => {
  const pointOf = (status: number, count: number) =>
    [{ 'service.name': 'pay' }, count, { 'http.response.status_code': status }] as const;
  const deltas = otlpSums(
    (second) => [pointOf(200, 100), ...(second >= ONSET && second < 3000 ? [pointOf(500, 50)] : [])],
    { aggregationTemporality: 1 },
  );
  expect((await report(deltas)).summary).toMatch(
    /^From 2027-01-05 10:40:00 to 10:49:30 UTC, 1,000 of 3,000 requests to pay failed/,
  );
});

test('files with one header are one series only if they continue each other', async () => {
  const file = (from: number, until: number, value: number) =>
    `time,cpu\n${Array.from({ length: until - from }, (_, at) => `${new Date(START_MS + 60_000 * (from + at)).toISOString()},${value}\n`).join('')}`;
  const seriesOf = async (files: Record<string, string>) => (await call({ paths: [write(files)] })).coverage.series;
  expect(await seriesOf({ 'early.csv': file(0, 30, 1), 'late.csv': file(30, 60, 9) })).toBe(1);
  expect(await seriesOf({ 'cache.csv': file(0, 60, 1), 'db.csv': file(0, 60, 9) })).toBe(2);
});

test('a warning makes the result partial', async () => {
  const { summary } = await report(
    rangeReply(
      each('up', () => 1),
      { warnings: ['results truncated due to limit'] },
    ),
  );
  expect(summary).toMatch(/^Partial result\. The exports .*results truncated due to limit/);
});

test('a wide table with a damaged time, and a dump with quoted names, are metrics', async () => {
  const names = Array.from({ length: 400 }, (_, n) => `"rss{id=""/kubepods/${'f'.repeat(160)}"", job=""app-${n}x""}"`);
  const rows = Array.from({ length: 40 }, (_, at) => [
    at === 3 ? '10:0?' : new Date(START_MS + 60_000 * at).toISOString(),
    ...names.map((_, n) => (n === 7 && at > 20 ? 5000 : 100)),
  ]);
  expect((await report([['Time', ...names], ...rows, []].join('\n'))).origin).toBe('app-7x');
  const dump = Array.from(
    { length: 60 },
    (_, at) => `{"queue.depth", "app.kubernetes.io/name"="pay"} ${at < 40 ? 100 : 5000} ${START_MS + 30_000 * at}\n`,
  );
  expect((await report(dump.join(''))).summary).toContain('"queue.depth" of pay rose from 100 to 5,000');
});

const outage = (
  labels: Record<string, string>,
  key: string,
  good: string,
  bad: string,
  isDown = (second: number) => second > ONSET,
): TestSeries[] =>
  [good, bad].map((status) => [
    { job: 'cart', ...labels, [key]: status },
    (second) =>
      150 *
      Array.from({ length: second / 15 }, (_, at) => isDown(15 * (at + 1))).filter((is) => is === (status === bad))
        .length,
  ]);

test.each([
  [
    { __name__: 'nginx_ingress_controller_requests', service: 'ingress', exported_service: 'cart' },
    'status',
    '200',
    '502',
  ],
  [
    { __name__: 'envoy_cluster_upstream_rq_xx', job: 'envoy', envoy_cluster_name: 'cart' },
    'envoy_response_code_class',
    '2',
    '5',
  ],
  [{ __name__: 'istio_requests_total' }, 'response_code', '200', '0'],
  [{}, 'status', '200', '500'],
])('%j counts requests by %s', async (labels, key, good, bad) => {
  const { summary, origin } = await report(rangeReply(outage(labels, key, good, bad)));
  expect([origin, summary]).toEqual(['cart', expect.stringMatching(/11,850 of 11,850 .* cart failed/)]);
});

test('an unknown status gives no zero, and bytes are no requests', async () => {
  const { summary } = await report(rangeReply(outage({ __name__: 'http_requests_total' }, 'code', '200', 'reset')));
  expect(summary).toContain('the status "reset", which was not understood');
  expect(summary).not.toContain('0 failed');
  expect(
    (await report(rangeReply(outage({ __name__: 'http_response_bytes_total' }, 'code', '200', '500')))).outages,
  ).toBeUndefined();
});

test('a second outage is no baseline of the first', async () => {
  const series = outage({ __name__: 'http_requests_total' }, 'code', '200', '500', (second) => second % 1500 > 1200);
  expect((await report(rangeReply(series))).summary).toMatch(/\(otherwise 0 of .*1 further incident/);
});

test('a target that is down is the origin only if the failed calls go to it', async () => {
  const calls = outage(
    { __name__: 'http_client_requests_total', server_address: '10.0.0.7', server_port: '80' },
    'code',
    '200',
    '503',
  );
  const originWith = async (instance: string) =>
    (
      await report(
        rangeReply([...calls, [{ __name__: 'up', job: 'payment', instance }, (second) => Number(second < ONSET)]]),
      )
    ).origin;
  expect([await originWith('10.0.0.7:80'), await originWith('10.0.0.8:80')]).toEqual(['payment', undefined]);
});

test('a service that vanishes is stated, but a move of kube-state-metrics is no restart', async () => {
  expect(
    (await report(rangeReply(each('up', (job, second) => (isBad(job, second) ? undefined : 1))))).summary,
  ).toContain('all metrics of payment ended');
  const moved = ['a:1', 'b:1'].flatMap((instance, at): TestSeries[] =>
    [
      { __name__: 'kube_pod_container_status_restarts_total' },
      { __name__: 'kube_pod_container_status_last_terminated_reason', reason: 'OOMKilled' },
    ].map((labels) => [
      { ...labels, instance, pod: 'cart-0' },
      (second) => (Number(second >= ONSET) === at ? 1 : undefined),
    ]),
  );
  expect((await report(rangeReply(moved))).digest).toEqual([]);
});

test.each([
  ['a counter of errors alone', each('app_exceptions_total', (_, second) => second, { error_type: 'ValidationError' })],
  [
    'a run of a cron job',
    [
      [
        { __name__: 'kube_cronjob_status_active', job: 'kube-state-metrics', cronjob: 'backup' },
        (second) => Number(second > ONSET),
      ],
    ] satisfies TestSeries[],
  ],
])('%s is no outage and no origin', async (_, series) => {
  const { origin, outages } = await report(rangeReply(series));
  expect([origin, outages]).toEqual([undefined, undefined]);
});

test('namespaces are counted apart, and replicas of Prometheus once', async () => {
  const series = ['0', '1'].flatMap((prometheus_replica) =>
    ['staging', 'prod'].flatMap((namespace) =>
      outage(
        { __name__: 'http_requests_total', namespace, prometheus_replica },
        'http_code',
        '200',
        '500',
        (second) => namespace === 'staging' && second > ONSET,
      ),
    ),
  );
  expect((await report(rangeReply(series))).summary).toContain('11,850 of 11,850 requests to cart in staging failed');
});

test('a restart with an unchanged last reason is an OOM kill', async () => {
  const { summary } = await report(
    rangeReply([
      [{ __name__: 'kube_pod_container_status_restarts_total', pod: 'api-0' }, (second) => 3 + Number(second > ONSET)],
      [{ __name__: 'kube_pod_container_status_last_terminated_reason', pod: 'api-0', reason: 'OOMKilled' }, () => 1],
    ]),
  );
  expect(summary).toContain('1 pod of api was OOM-killed, with 1 restart');
});

test('a brief failure in another log hides no outage', async () => {
  const log = Array.from(
    { length: 210 },
    (_, at) =>
      `${new Date(START_MS + 1000 * (ONSET + at)).toISOString()} INFO "GET /a HTTP/1.1" ${at >= 100 && at < 110 ? 500 : 200} 12\n`,
  );
  const metrics = rangeReply(outage({ __name__: 'http_requests_total' }, 'code', '200', '500'));
  expect((await call({ paths: [write({ 'admin.log': log.join(''), 'metrics.json': metrics })] })).summary).toMatch(
    /to admin failed.*to cart failed/,
  );
});

test('a service whose requests have no known status is named, and its caller is no origin', async () => {
  const requests = (job: string, label: string): TestSeries[] => [
    [{ __name__: 'http_requests_total', job, [label]: '200' }, (second) => total(second, 10, 6)],
    [{ __name__: 'http_requests_total', job, [label]: '500' }, (second) => total(second, 0, 4)],
  ];
  const { summary, origin } = await report(rangeReply([...requests('cart', 'code'), ...requests('payment', 'answer')]));
  expect(summary).toMatch(/requests to cart failed.*request counters of payment have no known status/);
  expect(origin).toBeUndefined();
});

test('a web page in place of an export is named as not analyzed', async () => {
  const page = '<html>\r\n<head><title>502 Bad Gateway</title></head>\r\n<body>nginx</body>\r\n</html>\r\n';
  const metrics = rangeReply(each('queue_length', (_, second) => noise(second)));
  const { summary } = await call({ paths: [write({ 'metrics.json': metrics, 'traces.json': page })] });
  expect(summary).toMatch(/Not analyzed: traces\.json \(a web page/);
});

test('a firing alert is a state, and a pending one and a watchdog are none', async () => {
  const alertOf = (alertname: string, alertstate: string, severity: string) => ({
    metric: { __name__: 'ALERTS', alertname, alertstate, severity, service: 'api' },
    values: Array.from({ length: 20 }, (_, at) => [1_800_000_000 + 15 * at, '1']),
  });
  const result = [
    alertOf('DiskFull', 'firing', 'critical'),
    alertOf('Slow', 'pending', 'warning'),
    alertOf('Watchdog', 'firing', 'none'),
  ];
  const { summary, digest } = await call({
    paths: [write({ 'alerts.json': JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } }) })],
  });
  expect(summary).toContain('the alert DiskFull fired for api');
  expect(digest).toMatchObject([{ trend: 'alert', service: 'api' }]);
});
