/** Seeded properties of spans and metrics: they never change a cause, and SQL reproduces what the report counts. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { readRuns } from '../../src/engines/logs/testdata/runs.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import type { LogReport } from './schema.ts';
import { createLogFolders } from './testdata/log-folders.ts';
import {
  checkout,
  prometheusReply,
  recordedExport,
  START_MS,
  type TestSpan,
  zipkinSpans,
} from './testdata/signal-exports.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

const script = pathToFileURL(join(await builtProgram(), 'quorate.mjs')).href;
const services = { threads: { script, fileRoots: [] }, nowMs: () => performance.now() };
const select = async (folder: string, sql: string) =>
  (await call({ paths: [folder], query: { sql } }, services)).rows ?? [];

test.each(readRuns().map((run, seed) => ({ ...run, seed })))(
  '$name: healthy spans and metrics change no cause or remedy',
  async ({ logs, seed }) => {
    const rng = createPrng(seed);
    const files = Object.fromEntries(logs.map(({ name, text }) => [name.replace(/(?:\.log)?$/, '.log'), text]));
    const alone = await call({ paths: [write(files)], response_format: 'detailed' });
    const fromMs = Date.parse(alone.coverage.sources[0]?.from ?? '') || START_MS;
    const roots = Array.from({ length: 50 + rng.nextInt(100) }, (_, at) =>
      checkout(fromMs + 500 * at, { workMs: 5 + rng.nextInt(20) }),
    );
    const values = Array.from({ length: 10 + rng.nextInt(50) }, () => 1 + rng.nextInt(20) / 100);
    const signals = {
      'spans.json': JSON.stringify(zipkinSpans(roots)),
      'metrics.json': prometheusReply('cpu', { n1: values }, 5, fromMs),
    };
    const beside = await call({ paths: [write({ ...files, ...signals })], response_format: 'detailed' });
    const diagnosisOf = ({ findings, outages, next_calls }: LogReport) => ({
      findings: findings.map(({ mode, certainty, root_cause, recovery, resolution }) => [
        mode,
        certainty,
        root_cause,
        recovery,
        resolution,
      ]),
      outages: outages?.map(({ started_at, length_s }) => [started_at, length_s]),
      next_calls,
    });
    expect(beside.coverage.spans).toBe(3 * roots.length);
    expect(diagnosisOf(beside)).toEqual(diagnosisOf(alone));
    expect(beside.summary).toContain(alone.summary.split('. ')[0]);
  },
);

test.each([1, 2, 3, 4])('seed %i: SQL reproduces the failed requests and where they failed first', async (seed) => {
  const rng = createPrng(seed);
  const onset = 150 + rng.nextInt(100);
  const roots = Array.from({ length: 400 }, (_, at) => {
    const fails = at >= onset && at < onset + 100 && rng.nextInt(4) > 0;
    return checkout(START_MS + 1000 * at, {
      workMs: fails && rng.nextInt(5) === 0 ? undefined : 10,
      error: fails ? 'refused' : undefined,
    });
  });
  const folder = write({ 'spans.json': JSON.stringify(zipkinSpans(roots)) });
  const failed = (await call({ paths: [folder] })).digest?.filter(({ trend }) => trend === 'failed') ?? [];
  expect(failed.map(({ service }) => service ?? '').sort()).toEqual(['checkout', 'payment']);
  for (const { service, first, last, count, of, baseline, first_in } of failed) {
    const isInside = `substr(time, 12, 8) BETWEEN '${first}' AND '${last}'`;
    const counts = await select(
      folder,
      `SELECT sum(failed), count(*) FROM spans WHERE request_to = '${service}' GROUP BY NOT (${isInside})`,
    );
    expect(counts).toEqual([
      [count, of],
      [baseline?.count, baseline?.of],
    ]);
    const [[firsts] = []] = await select(
      folder,
      `SELECT sum(failed_first) FROM spans WHERE service = 'payment' AND ${isInside}`,
    );
    expect(first_in).toBe(`payment: ${firsts} of ${count}`);
  }
});

test.each([1, 2, 3])('seed %i: self time is the number of milliseconds that no child covers', async (seed) => {
  const rng = createPrng(seed);
  const treeOf = (startMs: number, ms: number, depth: number): TestSpan => ({
    service: 'web',
    startMs,
    ms,
    children: Array.from({ length: depth === 0 || ms < 2 ? 0 : rng.nextInt(5) }, () => {
      const fromMs = rng.nextInt(ms - 1);
      return treeOf(fromMs, 1 + rng.nextInt(ms - fromMs), depth - 1);
    }),
  });
  const uncovered = ({ ms, children = [] }: TestSpan): number[] => [
    Array.from({ length: ms }, (_, at) => at).filter(
      (at) => !children.some((child) => at >= child.startMs && at < child.startMs + child.ms),
    ).length,
    ...children.flatMap(uncovered),
  ];
  const roots = [0, 1, 2].map((at) => treeOf(START_MS + 1000 * at, 500, 3));
  const folder = write({ 'spans.json': JSON.stringify(zipkinSpans(roots).reverse()) });
  expect((await select(folder, 'SELECT self_ms FROM spans ORDER BY span')).flat()).toEqual(roots.flatMap(uncovered));
});

test('SQL joins spans to logs by their trace, has rates, and masks credentials', async () => {
  const spans = zipkinSpans([
    { service: 'web', startMs: START_MS, ms: 5, tags: { 'db.url': 'postgres://app:hunter2hunter2@db/app' } },
  ]);
  const folder = write({
    'spans.json': JSON.stringify(spans),
    'web.log': '2027-01-05T10:00:00.001Z ERROR no route trace_id=0000000000000001\n',
    'cpu.json': recordedExport('prometheus-counter.json'),
  });
  const [[message, fields] = []] = await select(
    folder,
    'SELECT logs.message, spans.fields FROM spans JOIN logs USING (trace)',
  );
  expect(message).toContain('no route');
  expect(fields).toMatch(/^(?!.*hunter2).*postgres:\/\/app:/);
  const first = await select(
    folder,
    "SELECT time, name, round(value, 4) FROM metrics WHERE service = 'cart' ORDER BY 1 LIMIT 1",
  );
  expect(first).toEqual([['2027-01-05 10:00:15.000', 'process_cpu_seconds_total per second', 0.0367]]);
});

test('a document that is read in parts gives the result of its lines', async () => {
  const [{ resource, scopeSpans }] = JSON.parse(
    recordedExport('otlp-traces.jsonl').split('\n')[0] as string,
  ).resourceSpans;
  const spans = Array.from({ length: 30_000 }, (_, at) => ({
    ...scopeSpans[0].spans[0],
    spanId: at.toString(16).padStart(16, '0'),
    startTimeUnixNano: `${START_MS + 10 * at}000000`,
    endTimeUnixNano: `${START_MS + 10 * at + 5}000000`,
    status: { code: at >= 20_000 && at < 21_000 ? 2 : 0 },
  }));
  const documentOf = (own: unknown) => JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: own }] }] });
  expect(documentOf(spans).length).toBeGreaterThan(2 ** 23 + 2 ** 21);
  const whole = await call({ paths: [write({ 'spans.json': documentOf(spans) })] });
  const lines = await call({ paths: [write({ 'spans.json': spans.map((span) => documentOf([span])).join('\n') })] });
  expect(whole.summary).toContain('1,000 of 1,000 requests to payment failed (otherwise 0 of 29,000)');
  expect(whole.summary).toBe(lines.summary);
});
