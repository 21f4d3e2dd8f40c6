/** Starts Prometheus and Jaeger, and fills them over OTLP. In both, `orders` fails in the middle third of the period. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatThousands } from '../../src/kernel/format-time.ts';
import type { FetchPeriod } from '../../src/kernel/telemetry.ts';
import { forwardTo } from '../../src/runtime/sources/testdata/test-server.ts';
import { freePort } from '../redis-server.ts';
import { answers, goProgram, send, startServer } from './programs.ts';
import type { StartStore, StoreContext } from './running-store.ts';

const attributesOf = (values: Readonly<Record<string, string | number>>) =>
  Object.entries(values).map(([key, value]) => ({
    key,
    value: typeof value === 'string' ? { stringValue: value } : { intValue: value },
  }));
const nanosOf = (ms: number): string => `${Math.round(ms)}000000`;

function isFailing(ms: number, { sinceMs, untilMs }: FetchPeriod): boolean {
  return Math.floor((3 * (ms - sinceMs)) / (untilMs - sinceMs)) === 1;
}

function metricsOf(namespace: string, service: string, period: FetchPeriod): object[] {
  const times = Array.from(
    { length: (period.untilMs - period.fromMs) / 15_000 + 1 },
    (_, at) => period.fromMs + 15_000 * at,
  );
  const pointsOf = (labels: Record<string, string>, fieldsAt: (ms: number, at: number) => object) =>
    times.map((ms, at) => ({
      attributes: attributesOf({ namespace, service, pod: `${service}-0`, ...labels }),
      timeUnixNano: nanosOf(ms),
      ...fieldsAt(ms, at),
    }));
  const failedBy = (at: number): number =>
    service === 'orders' ? 20 * times.slice(0, at).filter((ms) => isFailing(ms, period)).length : 0;
  const cumulative = { aggregationTemporality: 2, isMonotonic: true };
  const requests = [
    ...pointsOf({ code: '200' }, (_, at) => ({ asInt: 45 * at - failedBy(at) })),
    ...pointsOf({ code: '503' }, (_, at) => ({ asInt: failedBy(at) })),
  ];
  const durations = pointsOf({}, (_, at) => ({
    count: 45 * at,
    sum: 0.9 * at,
    explicitBounds: [0.1],
    bucketCounts: [45 * at, 0],
  }));
  return [
    { name: 'http_requests', sum: { ...cumulative, dataPoints: requests } },
    { name: 'job_duration_seconds', histogram: { aggregationTemporality: 2, dataPoints: durations } },
    ...['pool_waiting', 'queue_depth', 'open_files', 'cache_items', 'threads'].map((name) => ({
      name,
      gauge: {
        dataPoints: pointsOf({}, (ms) => ({
          asInt: name === 'pool_waiting' && service === 'orders' && isFailing(ms, period) ? 90 : 2,
        })),
      },
    })),
  ];
}

export const prometheus: StartStore = async ({ stack, folder, period }) => {
  const address = `127.0.0.1:${await freePort()}`;
  const url = `http://${address}`;
  writeFileSync(join(folder, 'prometheus.yml'), 'storage: {tsdb: {out_of_order_time_window: 1h}}\n');
  const command = [await goProgram('prometheus'), `--web.listen-address=${address}`, '--web.enable-otlp-receiver'];
  await startServer(stack, command, { folder, isReady: answers(`${url}/-/ready`) });
  for (const namespace of ['shop', 'shop-staging'])
    for (const service of ['storefront', 'orders', 'pricing'])
      await send(`${url}/api/v1/otlp/v1/metrics`, {
        resourceMetrics: [{ scopeMetrics: [{ metrics: metricsOf(namespace, service, period) }] }],
      });
  const range = `start=${period.fromMs / 1000}&end=${period.untilMs / 1000}`;
  const { data } = JSON.parse(await send(`${url}/api/v1/series?${range}&match[]={namespace="shop",le=""}`));
  return {
    url,
    handler: forwardTo(url),
    configAt: (at) => ({ kind: 'prometheus', url: at }),
    // Prometheus has no tenants, so a label stands for one.
    wrongTenantAt: (at) => ({ kind: 'prometheus', url: at, selector: 'cluster="other"' }),
    isPage: (request) => request.url.searchParams.get('query')?.includes('__name__=~') === true,
    count: `${data.length} series`,
    exports: { 'store.json': await send(`${url}/api/v1/query_range?${range}&step=15&query={namespace="shop"}`) },
  };
};

/** `storefront` calls `orders` in each trace, apart from every seventh, which is a job of `orders`. */
function traceOf(at: number, startMs: number, namespace: string, period: FetchPeriod): object[] {
  const traceId = (at + (namespace === 'shop' ? 1 : 1e9)).toString(16).padStart(32, '0');
  const status = isFailing(startMs, period) && at % 2 === 0 ? 503 : 200;
  const spanOf = (id: number, kind: number, name: string) => ({
    ...{
      traceId,
      spanId: `${id}`.padStart(16, '0'),
      ...(id > 1 && { parentSpanId: `${id - 1}`.padStart(16, '0') }),
      kind,
      name,
    },
    ...{ startTimeUnixNano: nanosOf(startMs + id - 1), endTimeUnixNano: nanosOf(startMs + 30 - id) },
    ...(kind > 1 && {
      attributes: attributesOf({ 'http.response.status_code': status }),
      status: { code: status === 200 ? 0 : 2 },
    }),
  });
  const resourceOf = (service: string, ...spans: object[]) => ({
    resource: { attributes: attributesOf({ 'service.name': service, 'k8s.namespace.name': namespace }) },
    scopeSpans: [{ spans }],
  });
  if (at % 7 === 0) return [resourceOf('orders', spanOf(1, 1, 'expire carts'))];
  return [
    resourceOf('storefront', spanOf(1, 2, 'POST /checkout'), spanOf(2, 3, 'POST')),
    resourceOf('orders', spanOf(3, 2, 'POST /orders')),
  ];
}

const TENANT = { 'x-tenant': 'team' };

export async function startJaeger(
  { stack, folder, period }: StoreContext,
  count: number,
  burst: number,
): Promise<string> {
  const [query, grpc, otlp] = [await freePort(), await freePort(), await freePort()].map((port) => `127.0.0.1:${port}`);
  const config = {
    service: {
      extensions: ['jaeger_storage', 'jaeger_query'],
      pipelines: { traces: { receivers: ['otlp'], exporters: ['jaeger_storage_exporter'] } },
      telemetry: { metrics: { level: 'none' } },
    },
    extensions: {
      jaeger_storage: { backends: { main: { memory: { max_traces: 200_000 } } } },
      jaeger_query: { storage: { traces: 'main' }, http: { endpoint: query }, grpc: { endpoint: grpc } },
    },
    receivers: { otlp: { protocols: { http: { endpoint: otlp } } } },
    exporters: { jaeger_storage_exporter: { trace_storage: 'main' } },
  };
  writeFileSync(join(folder, 'jaeger.json'), JSON.stringify(config));
  const isReady = async (): Promise<boolean> =>
    (await send(`http://${otlp}/v1/traces`, {})) !== '' && answers(`http://${query}/api/v3/services`)();
  // Without the variable, Jaeger sends its own traces to the default port of a collector.
  await startServer(stack, [await goProgram('jaeger'), '--config=jaeger.json'], {
    folder,
    isReady,
    env: { OTEL_TRACES_SAMPLER: 'always_off' },
  });
  const startOf = (at: number): number =>
    at < count ? period.fromMs + (at * (period.untilMs - period.fromMs - 100)) / count : period.sinceMs + 1000;
  const starts = Array.from({ length: count + burst }, (_, at) => startOf(at)).sort((a, b) => a - b);
  const traces = starts.flatMap((startMs, at) =>
    (at % 3 === 0 ? ['shop', 'shop-staging'] : ['shop']).map((each) => traceOf(at, startMs, each, period)),
  );
  for (let at = 0; at < traces.length; at += 1000)
    await send(`http://${otlp}/v1/traces`, { resourceSpans: traces.slice(at, at + 1000).flat() });
  return `http://${query}`;
}

export const jaeger: StartStore = async (context) => {
  const { period } = context;
  const url = await startJaeger(context, 700, 60);
  const range = `start=${1000 * period.fromMs}&end=${1000 * period.untilMs}`;
  // The older API can select a namespace.
  const all = await send(`${url}/api/traces?service=orders&${range}&limit=10000&tags={"k8s.namespace.name":"shop"}`);
  const forward = forwardTo(url);
  return {
    // The storage in memory has one tenant, so the proxy answers for the others as an empty Jaeger does.
    handler: (request) =>
      request.headers['x-tenant'] === TENANT['x-tenant'] ? forward(request) : { body: '{"services":[]}' },
    configAt: (at) => ({ kind: 'jaeger', url: at, headers: TENANT }),
    wrongTenantAt: (at) => ({ kind: 'jaeger', url: at, headers: { 'x-tenant': 'other' } }),
    isPage: (request) =>
      Number(request.url.searchParams.get('query.searchDepth')) !== 10 && request.url.pathname.endsWith('traces'),
    count: `${formatThousands(JSON.parse(all).data.length)} traces`,
    exports: { 'store.json': all },
  };
};
