/** `npm run e2e -- sources`: fetches from real telemetry stores with the built command line. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatThousands } from '../src/kernel/format-time.ts';
import { type FetchManifest, type FetchPeriod, MANIFEST_FILE, type StoreResult } from '../src/kernel/telemetry.ts';
import { recordInto, writeRecording } from '../src/runtime/sources/testdata/recorded-store.ts';
import { shopRecords, totalsOf } from '../src/runtime/sources/testdata/shop-records.ts';
import { type Handler, NEVER, startTestServer, withFault } from '../src/runtime/sources/testdata/test-server.ts';
import type { LogReport } from '../tools/interpret-logs/schema.ts';
import { type Check, expectThat } from './check.ts';
import { runProgram } from './run-program.ts';
import { kubernetes, POD_SECRET } from './sources/cluster.ts';
import {
  type LogServer,
  loki,
  openSearch,
  startOpenSearch,
  startVictoriaLogs,
  victoriaLogs,
} from './sources/log-stores.ts';
import { send } from './sources/programs.ts';
import type { RunningStore, StartStore, StoreContext } from './sources/running-store.ts';
import { jaeger, prometheus, startJaeger } from './sources/signal-stores.ts';

const PROGRAM = fileURLToPath(new URL('../dist/quorate.mjs', import.meta.url));
const STORES: Readonly<Record<string, StartStore>> = {
  kubernetes,
  prometheus,
  opensearch: openSearch,
  loki,
  victorialogs: victoriaLogs,
  jaeger,
};
const SMALL_PAGE = 7;
const LARGE = { requests: 10_000_000, secondsMax: 60, megabytesMax: 400 };

export function sourceChecks(scratch: string): readonly Check[] {
  const inFolder = (run: (context: StoreContext) => Promise<string>) => async (): Promise<string> => {
    await using stack = new AsyncDisposableStack();
    const untilMs = 60_000 * Math.floor(Date.now() / 60_000);
    const period = { fromMs: untilMs - 24 * 60_000, sinceMs: untilMs - 6 * 60_000, untilMs };
    return await run({ stack, period, folder: mkdtempSync(join(scratch, 'store-')) });
  };
  return [
    ...Object.entries(STORES).map(([name, start]) => ({
      name: `sources: ${name} gives all its data in small pages, and no fault gives a complete result`,
      run: inFolder(async (context) => {
        const store = await start(context);
        await expectOneService(store, context);
        return `${await expectWhole(name, store, context)}; ${await expectFaultsShown(store, context)}`;
      }),
    })),
    { name: 'sources: opensearch reports the indices of another layout', run: inFolder(expectOtherLayoutsShown) },
    { name: 'sources: jaeger gives an even sample above the budget', run: inFolder(expectEvenTraces) },
    ...Object.entries({ victorialogs: startVictoriaLogs, opensearch: startOpenSearch }).map(([name, start]) => ({
      name: `sources: ten million records in ${name}`,
      run: inFolder(async (context) => expectBounded(await start(context), context)),
    })),
  ];
}

interface Fetched {
  readonly exitCode: number | null;
  /** Undefined after an error. */
  readonly report: LogReport | undefined;
  readonly output: string;
  readonly saved: string;
  readonly result: () => StoreResult;
}

function periodFlags({ sinceMs, untilMs }: FetchPeriod): string[] {
  return ['--since', new Date(sinceMs).toISOString(), '--until', new Date(untilMs).toISOString()];
}

async function runLogs({ folder }: StoreContext, flags: readonly string[], wrapper: readonly string[] = []) {
  const env = { PATH: process.env.PATH ?? '', QUORATE_STATE_DIR: mkdtempSync(join(folder, 'state-')) };
  const [program = '', ...words] = [...wrapper, process.execPath, PROGRAM, 'logs', '--json', ...flags];
  const { exitCode, stdout, stderr } = await runProgram(program, words, { cwd: folder, env });
  return { exitCode, output: stdout + stderr, report: exitCode === 2 ? undefined : (JSON.parse(stdout) as LogReport) };
}

async function fetchShop(
  context: StoreContext,
  config: object,
  wrapper?: readonly string[],
  scope = ['--namespace', 'shop'],
): Promise<Fetched> {
  const saved = mkdtempSync(join(context.folder, 'saved-'));
  writeFileSync(`${saved}.yaml`, JSON.stringify({ sources: { store: config } }));
  const flags = ['--sources', `${saved}.yaml`, ...scope, '--save', saved, ...periodFlags(context.period)];
  const run = await runLogs(context, flags, wrapper);
  const result = (): StoreResult => {
    expectThat(run.report !== undefined, run.output);
    return (JSON.parse(readFileSync(join(saved, MANIFEST_FILE), 'utf8')) as FetchManifest).stores[0] as StoreResult;
  };
  return { ...run, saved, result };
}

/** The findings of a report, without the places and the forms of its quotations. */
function findingsOf({ origin, totals, digest = [], outages = [] }: LogReport): string {
  const rows = digest.map(({ trend, service, first, last, count, of, baseline, course, usual, value }) => ({
    ...{ trend, service, first, last, count, of, baseline, course, usual, value },
  }));
  return JSON.stringify(
    { origin, totals, rows, outages: outages.map((outage) => ({ ...outage, evidence: undefined })) },
    undefined,
    1,
  );
}

async function expectWhole(kind: string, store: RunningStore, context: StoreContext): Promise<string> {
  const recording = { period: context.period, count: store.count, replies: {} };
  await using proxy = await startTestServer(recordInto(recording, store.handler));
  const paged = await fetchShop(context, { ...store.configAt(proxy.url), page_size: SMALL_PAGE });
  const { fetched, gaps, requests } = paged.result();
  expectThat(
    fetched === store.count && gaps.length === 0,
    `fetched ${fetched} of ${store.count}, with the gaps ${String(gaps)}`,
  );
  expectThat(proxy.mostInFlight() <= 2, `${proxy.mostInFlight()} requests were in flight`);
  const writes = proxy.requests.filter(
    ({ method, url }) => (method !== 'GET' && url.pathname !== '/_msearch') || /secret/i.test(url.pathname),
  );
  expectThat(writes.length === 0, `it sent ${writes[0]?.method} ${writes[0]?.url.href}`);
  const texts = readdirSync(paged.saved).map((name) => readFileSync(join(paged.saved, name), 'utf8'));
  expectThat(!texts.some((text) => text.includes(POD_SECRET)), "the saved exports have a pod's secret");

  const folder = join(context.folder, 'export');
  mkdirSync(folder);
  for (const [name, text] of Object.entries(store.exports)) writeFileSync(join(folder, name), text);
  const exported = await runLogs(context, [folder, ...periodFlags(context.period)]);
  expectThat(
    exported.exitCode === 1 && exported.report !== undefined,
    `the export shows no failure: ${exported.output}`,
  );
  const others = {
    paged,
    direct: await fetchShop(context, store.configAt(store.url ?? proxy.url)),
    saved: await runLogs(context, [paged.saved]),
  };
  for (const [name, { report, output }] of Object.entries(others))
    expectThat(
      report !== undefined && findingsOf(report) === findingsOf(exported.report),
      `the ${name} fetch gave ${report ? findingsOf(report) : output}, and the export ${findingsOf(exported.report)}`,
    );
  if (process.env.RECORD === '1' && kind !== 'loki') writeRecording(kind, recording);
  return `${fetched} in ${requests} requests, with the report of the export`;
}

async function expectOneService(store: RunningStore, context: StoreContext): Promise<void> {
  await using proxy = await startTestServer(store.handler);
  const fetchService = (name: string) =>
    fetchShop(context, store.configAt(proxy.url), [], ['--namespace', 'shop', '--service', name]);
  const { report, result } = await fetchService('orders');
  const isRight =
    result().gaps.length === 0 && result().fetched !== '' && report?.digest?.some(({ trend }) => trend === 'failed');
  expectThat(
    isRight === true && !JSON.stringify(report).includes('pricing'),
    `for one service: ${JSON.stringify(report)}`,
  );
  for (const name of ['order', '.*', 'orders") OR ("a', 'orders|pricing', '*']) {
    const { output } = await fetchService(name);
    expectThat(
      output.includes('no store gave anything') && !output.includes('Not fetched'),
      `for the service ${name}: ${output}`,
    );
  }
}

async function expectFaultsShown(store: RunningStore, context: StoreContext): Promise<string> {
  const { handler, isPage } = store;
  const later = { isHit: isPage, count: 2 };
  const faults: readonly (readonly [name: string, handler: Handler, shown: RegExp])[] = [
    ['a timeout', withFault(handler, NEVER), /time limit/],
    ['a timeout while paging', withFault(handler, NEVER, later), /time limit|sample/],
    ['401', withFault(handler, { status: 401 }), /HTTP 401/],
    ['429', withFault(handler, { status: 429, headers: { 'Retry-After': '600' } }, later), /HTTP 429/],
    ['500 while paging', withFault(handler, { status: 500 }, later), /HTTP 500/],
    ['a wrong tenant', handler, /no store gave anything|HTTP 403|no date field/],
  ];
  for (const [name, faulty, shown] of faults) {
    await using proxy = await startTestServer(faulty);
    const config = (faulty === handler ? store.wrongTenantAt : store.configAt)(proxy.url);
    const { exitCode, report, output } = await fetchShop(context, { ...config, page_size: SMALL_PAGE, max_seconds: 4 });
    const isPartial =
      report === undefined || (report.complete === false && report.summary.startsWith('Partial result.'));
    expectThat(
      exitCode !== 0 && isPartial && shown.test(output),
      `after ${name}, the exit code is ${exitCode}: ${output}`,
    );
  }
  await using proxy = await startTestServer(
    withFault(handler, { status: 429, headers: { 'Retry-After': '1' } }, { ...later, times: 1 }),
  );
  const { fetched } = (await fetchShop(context, { ...store.configAt(proxy.url), page_size: SMALL_PAGE })).result();
  expectThat(fetched === store.count, `after a single 429, it fetched ${fetched}`);
  return `${faults.length} faults are reported, and a single 429 is retried`;
}

async function expectOtherLayoutsShown(context: StoreContext): Promise<string> {
  const { url, config, load } = await startOpenSearch(context);
  await load(shopRecords({ period: context.period, requests: 300, failingOneIn: 2 }));
  const time = new Date(context.period.sinceMs).toISOString();
  await send(`${url}/logs-text`, { mappings: { properties: { namespace: { type: 'text' } } } }, { method: 'PUT' });
  const documents = {
    'logs-text': { '@timestamp': time, namespace: 'shop' },
    'logs-vector': { timestamp: time, kubernetes: { pod_namespace: 'shop' } },
    'logs-unrelated': { timestamp: time, host: 'shop' },
  };
  for (const [index, document] of Object.entries(documents)) await send(`${url}/${index}/_doc?refresh`, document);
  const [gap = ''] = (await fetchShop(context, config)).result().gaps;
  expectThat(gap.startsWith('the indices logs-text, logs-vector ('), `the gap is ${gap}`);
  return gap;
}

async function expectEvenTraces(context: StoreContext): Promise<string> {
  const { report, result } = await fetchShop(context, {
    kind: 'jaeger',
    url: await startJaeger(context, 30_000, 0),
    max_megabytes: 8,
  });
  const { fetched, gaps, bytes } = result();
  const row = report?.digest?.find(({ trend }) => trend === 'failed');
  const { count = 0, of = 1, basis } = row ?? {};
  expectThat(
    gaps.length === 0 && basis?.count === 'sample' && Math.abs(count / of - 0.5) < 0.1,
    JSON.stringify(report),
  );
  expectThat(
    report?.digest?.every(({ trend }) => trend !== 'silent') === true,
    'the gaps of the sample count as silence',
  );
  return `${fetched} of 30,000 in ${(bytes / 1e6).toFixed(1)} MB; ${count} of ${of} requests failed, where half did`;
}

async function expectBounded(server: LogServer, context: StoreContext): Promise<string> {
  const options = { period: context.period, requests: LARGE.requests, failingOneIn: 4 };
  await server.load(shopRecords(options));
  const truth = totalsOf(shopRecords(options), context.period);
  const { report, result, output } = await fetchShop(context, server.config, ['/usr/bin/time', '-f', 'used %e %M']);
  const [seconds = 0, kilobytes = 0] = /used (\S+) (\d+)/.exec(output)?.slice(1).map(Number) ?? [];
  const { bytes, gaps } = result();
  const { records, errors, warnings, estimates } = report?.totals ?? {};
  const figures = `${formatThousands(truth.all)} records, ${seconds} s, ${Math.round(kilobytes / 1000)} MB of memory, ${(bytes / 1e6).toFixed(1)} MB fetched`;
  const isRight =
    records === truth.records && errors === truth.errors && warnings === truth.warnings && estimates === undefined;
  expectThat(isRight && gaps.length === 0, `${figures}; expected ${JSON.stringify(truth)}: ${output}`);
  expectThat(seconds < LARGE.secondsMax && kilobytes / 1000 < LARGE.megabytesMax, figures);
  return `${figures}, and all ${formatThousands(truth.errors)} errors are counted. ${report?.summary}`;
}
