/** Compares the lock reports, which come from a few rows, with the stalls of a writer on a million rows and a plain server. */
import { setTimeout as sleep } from 'node:timers/promises';
import type pg from 'pg';
import type { Check } from '../topic.ts';
import { scanMigration } from './compare-rules.ts';
import { withServer } from './plain-server.ts';
import { RULES, SCHEMA } from './rules.ts';
import type { UpgradeBench } from './scan-upgrade.ts';

const CASES = [
  'require-concurrent-index-creation',
  'changing-column-type',
  'adding-field-with-default',
  'adding-not-nullable-field',
  'adding-foreign-key-constraint',
];
const ROWS =
  "insert into users select n, 'user ' || n, n || '@example.com', n % 90, 1 from generate_series(2, 1000000) n";
/** A writer that does not wait for the table needs a few milliseconds. */
const STALL_MS_MIN = 50;

export async function confirmLocks(bench: UpgradeBench): Promise<Check[]> {
  const agreements: boolean[] = [];
  await withServer(async (connect) => {
    const admin = await connect('postgres');
    await admin.query('create database seed');
    const seed = await connect('seed');
    await seed.query(SCHEMA + ROWS);
    await seed.query('vacuum analyze');
    await seed.end();
    for (const name of CASES)
      for (const label of ['unsafe', 'safe'] as const) {
        const sql = RULES[name]![label];
        const isReported = (await scanMigration(bench, sql)).upgrade!.migration!.blocking.length > 0;
        await admin.query('create database test template seed');
        const { migrationMs, stallMs } = await migrateUnderWrites(await connect('test'), await connect('test'), sql);
        await admin.query('drop database test with (force)');
        agreements.push(isReported === stallMs >= Math.max(STALL_MS_MIN, migrationMs / 2));
        bench.record(
          `${name}, ${label}`,
          `${isReported ? 'reported' : 'not reported'}; the longest write took ${stallMs.toFixed(0)} of ${migrationMs.toFixed(0)} ms`,
        );
      }
    await admin.end();
  });
  return [
    {
      claim: 'a writer stalls for most of the migration exactly if quorate reports it',
      measured: `${agreements.filter(Boolean).length} of ${agreements.length}`,
      holds: agreements.every(Boolean),
    },
  ];
}

async function migrateUnderWrites(
  migration: pg.Client,
  writer: pg.Client,
  sql: string,
): Promise<{ readonly migrationMs: number; readonly stallMs: number }> {
  const state = { isMigrating: true, stallMs: 0 };
  const write = (): Promise<unknown> => writer.query("update users set name = 'Ann' where id = 1");
  await write();
  const writes = (async () => {
    while (state.isMigrating) {
      const startMs = performance.now();
      await write();
      state.stallMs = Math.max(state.stallMs, performance.now() - startMs);
      await sleep(2);
    }
  })();
  const startMs = performance.now();
  for (const statement of sql.split(';')) await migration.query(statement);
  const migrationMs = performance.now() - startMs;
  state.isMigrating = false;
  await writes;
  await Promise.all([migration.end(), writer.end()]);
  return { migrationMs, stallMs: state.stallMs };
}
