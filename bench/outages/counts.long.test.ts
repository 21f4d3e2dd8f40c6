/** On every recording, SQL reproduces the totals and times of the digest, no order changes them, and a healthy one has no outage or cause. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../../scripts/testdata/test-size.ts';
import { readRuns } from '../../src/engines/logs/testdata/runs.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { createLogFolders } from '../../tools/interpret-logs/testdata/log-folders.ts';
import { recordsOf, type TestRecord } from '../../tools/interpret-logs/testdata/records.ts';
import { asExport } from './as-export.ts';
import { loadIncidents, loadLogs } from './recordings.ts';

const { root, write, call, remove } = createLogFolders();
afterAll(remove);

const FLEET = new URL('../../examples/fleet/', import.meta.url);
const RUNS = readRuns().map(({ name, accept, logs }) => ({
  name,
  isHealthy: accept.every((mode) => ['healthy', 'planned_restart', 'leadership_transfer'].includes(mode)),
  load: () => Object.fromEntries(logs.map((log) => [log.name.replace(/(?:\.log)?$/, '.log'), log.text])),
}));
const RECORDINGS = [
  ...RUNS,
  ...loadIncidents().map(({ id }) => ({ name: id, isHealthy: false, load: () => loadLogs('incidents', id) })),
  { name: 'healthy-rollout', isHealthy: true, load: () => loadLogs('fleets', 'healthy-rollout') },
  {
    name: 'fleet',
    isHealthy: false,
    load: () =>
      Object.fromEntries(readdirSync(FLEET).map((name) => [name, readFileSync(new URL(name, FLEET), 'utf8')])),
  },
];

/** The half million lines of this recording take as long as all others. */
const isQuick = (name: string): boolean => IS_FULL_SIZE || name !== 'nginx-permissions';
const QUICK = RECORDINGS.filter(({ name }) => isQuick(name));

const masked = (text: unknown): string => String(text).replaceAll(/\w*\d\w*/g, '');

/** An exception identifies an error. Without one, the template and the fields of the error do. */
function groupOf({ service, template, level, cause, continuation, fields }: TestRecord): string {
  const severity = level === 'fatal' ? 'error' : level;
  const isException = cause !== null && (continuation !== null || /^\S*(?:Exception|Error)\b/.test(`${cause}`));
  return `${service} ${severity} ${masked(isException ? cause : [template, cause, `${fields}`.match(/"(?:err\w*|reason)":"[^"]*"/gi)])}`;
}

const isError = ({ level }: TestRecord): boolean => level === 'error' || level === 'fatal';
const secondOf = (record: TestRecord | undefined): string => `${record?.time}`.slice(11, 19);

test.each(RECORDINGS)('$name: the SQL table has the same totals and times', async ({ isHealthy, load }) => {
  const paths = [write(load())];
  const { digest = [], totals, outages, findings } = await call({ paths });
  const records = recordsOf({ paths }, root).sort((a, b) => `${a.time}`.localeCompare(`${b.time}`));
  expect(totals).toMatchObject({ records: records.length });
  expect(totals?.errors ?? 0).toBe(records.filter(isError).length);
  expect(totals?.warnings ?? 0).toBe(records.filter(({ level }) => level === 'warn').length);
  for (const { trend, service, at, first, last = first, count } of digest) {
    if (!['failed', 'new', 'surge', 'steady'].includes(trend)) continue;
    const quoted = records.find(({ file, line }) => `${file}:${line}` === at) as TestRecord;
    const own = records.filter((each) =>
      trend === 'failed' ? each.service === service && Number(each.status) >= 500 : groupOf(each) === groupOf(quoted),
    );
    expect([at, count]).toEqual([at, own.length]);
    if (first !== undefined)
      expect([at, first.slice(-8), last?.slice(-8)]).toEqual([at, secondOf(own[0]), secondOf(own.at(-1))]);
  }
  if (!isHealthy) return;
  expect(outages ?? []).toEqual([]);
  expect(findings[0]?.mode ?? 'healthy').toMatch(/^(?:healthy|planned_restart|leadership_transfer)$/);
});

test.each(QUICK)('$name: the errors are those shown and those not shown', async ({ load }) => {
  const paths = [write(load())];
  for (const response_format of ['brief', 'concise', 'detailed']) {
    const { digest = [], totals } = await call({ paths, response_format });
    const counted = digest.flatMap((row) => [
      row,
      ...(row.also ?? []).map((other) => ({ level: row.level, ...other })),
    ]);
    const shown = counted.reduce((sum, { level, count }) => sum + (level === 'error' ? count : 0), 0);
    expect(totals?.errors_not_shown ?? 0).toBeGreaterThanOrEqual(0);
    expect(shown + (totals?.errors_not_shown ?? 0)).toBe(totals?.errors ?? 0);
  }
});

async function totalsOf(paths: readonly string[]) {
  const { digest = [], totals, outages } = await call({ paths });
  const rows = digest.map(({ rank, trend, service, first, last, count, course }) =>
    [rank, trend, service, first, last, count, course].join(),
  );
  return { totals, rows: rows.sort(), outages: outages?.map(({ started_at, length_s }) => [started_at, length_s]) };
}

function shuffled<Item>(items: readonly Item[], seed: number): Item[] {
  const rng = createPrng(seed);
  return items
    .map((item) => ({ item, key: rng.nextInt(2 ** 30) }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item);
}

test.each(QUICK)('$name: the order of the files changes nothing', async ({ name, load }) => {
  const logs = load();
  const folder = write(logs);
  const paths = Object.keys(logs).map((file) => `${folder}/${file}`);
  const expected = await totalsOf(paths);
  expect(await totalsOf(paths.toReversed())).toEqual(expected);
  expect(await totalsOf(shuffled(paths, name.length))).toEqual(expected);
});

test.each(loadIncidents().filter(({ id }) => isQuick(id)))(
  '$id: the order of the records of an export changes nothing',
  async ({ id }) => {
    const [header, ...rows] = Object.values(asExport(loadLogs('incidents', id)))
      .join('')
      .trimEnd()
      .split(/\r?\n(?="?\d{4}-)/);
    // The lines of a stack trace have one time, and only their order joins them.
    const moments = [...Map.groupBy(rows.reverse(), (row) => row.slice(0, row.indexOf(','))).values()];
    const totalsIn = (some: typeof moments) =>
      totalsOf([write({ 'export.csv': `${[header, ...some.flat()].join('\n')}\n` })]);
    expect(await totalsIn(shuffled(moments, id.length))).toEqual(await totalsIn(moments));
  },
  120_000,
);
