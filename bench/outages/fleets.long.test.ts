/**
 * Checks the measurements on two recordings of one fleet: NGINX, pino, winston, Python logging, slog and Redis. A probe
 * sent all requests. In `examples/fleet`, it saw 11 of 64 fail within 22.8 s; in the rollout, none of 900.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { createLogFolders } from '../../tools/interpret-logs/testdata/log-folders.ts';
import { loadIncidents, loadLogs } from './recordings.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

type Logs = Record<string, string>;
const EXAMPLE = join(import.meta.dirname, '../../examples/fleet');
const BAD_DEPLOYMENT: Logs = Object.fromEntries(
  readdirSync(EXAMPLE).map((name) => [name, readFileSync(join(EXAMPLE, name), 'utf8')]),
);
const ROLLOUT = loadLogs('fleets', 'healthy-rollout');
const FAULT_MS = Date.parse('2027-01-04T22:07:51.559Z');

const script = pathToFileURL(join(await builtProgram(), 'quorate.mjs')).href;
const services = { threads: { script, fileRoots: [] }, nowMs: () => performance.now() };
const interpret = (logs: Logs, more = {}) => call({ paths: [write(logs)], ...more }, services);
const windowsOf = async (logs: Logs) =>
  (await interpret(logs)).outages?.map(({ started_at, length_s, requests }) => [
    started_at,
    length_s,
    requests?.failed,
  ]);

test('a bad deployment has the window and the counts of the probe, its first error and its version', async () => {
  const { summary, outages = [], digest = [] } = await interpret(BAD_DEPLOYMENT);
  expect(summary).toMatch(
    /11 of 22 requests to checkout failed.*all on GET \/quote\. In the whole input, so did 11 of 296 to gateway/,
  );
  expect(summary).toMatch(/In 11 of 11 traces.*KeyError: 'shipping_rates'.*checkout started version 2\.15\.0 /);
  expect(outages).toHaveLength(1);
  expect(Math.abs(Date.parse(outages[0]?.started_at ?? '') - FAULT_MS)).toBeLessThan(100);
  expect(outages[0]?.length_s).toBeCloseTo(22.8, 0);
  expect(digest.find(({ rank }) => rank === 1)).toMatchObject({ trend: 'failed', service: 'checkout' });
});

test('the suggested query returns the trace of the first error', async () => {
  const { next_steps } = await interpret(BAD_DEPLOYMENT);
  const query = JSON.parse(/query=(.*)\.$/.exec(next_steps[0] ?? '')?.[1] ?? '');
  expect(JSON.stringify(await interpret(BAD_DEPLOYMENT, { query }))).toMatch(/nginx.*shipping_rates.*gateway/);
});

test('the page has a lane for each service', async () => {
  const { page_html = '' } = await interpret(BAD_DEPLOYMENT, { include: ['page_html'] });
  expect(page_html).toContain('>11 of 116 requests failed');
  expect(page_html).toMatch(/<title>[^<]*2\.15\.0/);
  expect(page_html).toMatch(/11 × .*Exception on \/quote/s);
});

test('a rollout with routine 4xx, startup warnings and a rare error is no change', async () => {
  const { summary, outages } = await interpret(ROLLOUT);
  expect(summary).toMatch(/^The logs have [\d,]+ records from 6 services .* requests, of which 0 failed/);
  expect(outages ?? []).toEqual([]);
});

test('a selected period before the fault does not call the whole logs unchanged', async () => {
  const { summary } = await interpret(BAD_DEPLOYMENT, { until: '22:07:40' });
  expect(summary).toMatch(/^The selected period has .* of which 0 failed/);
});

/** Cuts each file before its first record at this time or later. */
async function endingAt(logs: Logs, untilMs: number): Promise<Logs> {
  const time = new Date(untilMs).toISOString().replace('T', ' ').slice(0, -1);
  const sql = `SELECT group_concat(file || '=' || n, ' ') FROM (SELECT file, min(line) n FROM logs WHERE time >= '${time}' GROUP BY 1)`;
  const found = JSON.stringify(await interpret(logs, { query: { sql } }));
  return Object.fromEntries(
    Object.entries(logs).map(([name, text]) => {
      const line = Number(found.split(`${name}=`)[1]?.match(/\d+/) ?? Number.POSITIVE_INFINITY);
      return [
        name,
        text
          .split('\n')
          .slice(0, line - 1)
          .join('\n'),
      ];
    }),
  );
}

test('no beginning of a healthy recording, and no period before a fault, has an outage', async () => {
  const rng = createPrng(1);
  const recordings = [
    { id: 'bad deployment', logs: BAD_DEPLOYMENT, untilMs: FAULT_MS },
    { id: 'rollout', logs: ROLLOUT, untilMs: Date.parse('2027-01-04T22:09:10Z') },
    ...loadIncidents().flatMap(({ id, outages }) => {
      const untilMs = Math.min(...outages.map(({ started_at }) => Date.parse(started_at)));
      const logs = loadLogs('incidents', id);
      const isSmall = Object.values(logs).every(({ length }) => length < 2e6);
      return outages.length > 0 && isSmall ? [{ id, logs, untilMs }] : [];
    }),
  ];
  for (const { id, logs, untilMs } of recordings)
    for (const leadMs of [1000, 1000 + rng.nextInt(30_000)]) {
      const cut = await endingAt(logs, untilMs - leadMs);
      expect(JSON.stringify(cut).length, id).toBeLessThan(JSON.stringify(logs).length);
      expect((await windowsOf(cut)) ?? [], `${id}, ${leadMs} ms earlier`).toEqual([]);
    }
}, 120_000);

/** Renames the services, and deals the records of each pod to several pods. */
function rearranged(logs: Logs, seed: number): Logs {
  const rng = createPrng(seed);
  const word = (length: number) => Array.from({ length }, () => 'bcdfghjklmnpqrstvwxz'[rng.nextInt(20)]).join('');
  const names = new Map(['catalog', 'checkout', 'gateway', 'inventory'].map((name) => [name, `shop${word(4)}`]));
  const rename = (text: string) =>
    text.replaceAll(/catalog|checkout|gateway|inventory/g, (name) => names.get(name) ?? '');
  const result: Logs = {};
  for (const [file, text] of Object.entries(logs)) {
    const pod = file.replace('.log', '');
    const count = pod === 'redis-0' ? 0 : rng.nextInt(4);
    const pods = [pod, ...Array.from({ length: count }, () => `${pod.slice(0, -4)}${word(4)}`)];
    for (const record of text.split(/(?<=\n)(?=[\d{]|time=)/)) {
      const own = pods[rng.nextInt(pods.length)] as string;
      result[rename(`${own}.log`)] = (result[rename(`${own}.log`)] ?? '') + rename(record.replaceAll(pod, own));
    }
  }
  return result;
}

test('renaming services, and spreading them over more pods, changes no window', async () => {
  for (const logs of [BAD_DEPLOYMENT, ROLLOUT]) {
    const expected = await windowsOf(logs);
    for (let seed = 1; seed <= 10; seed++)
      expect(await windowsOf(rearranged(logs, seed)), `seed ${seed}`).toEqual(expected);
  }
});
