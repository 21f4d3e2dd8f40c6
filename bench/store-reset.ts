/** Measures whether the cost of a reset between two schedules follows the writes, and not the size of the seed. */
import type { Testbed } from '../src/kernel/services/testbed.ts';
import { CLIENTS, directUrl, StoreProject } from '../src/runtime/services/stores/testdata/store-project.ts';
import { median, type Row, type Topic } from './topic.ts';

const [SMALL, LARGE] = [30_000, 300_000];
const RESETS = 100;
const RATIO_MAX = 2;
const TABLE = 'create table items (id serial primary key, name text); insert into items (name)';
const SQL_WRITES =
  "update items set name = 'a' where id = 100; delete from items where id = 20000; insert into items (name) values ('b')";

const STORE_NAMES = ['postgres', 'mysql', 'redis'] as const;
type StoreName = (typeof STORE_NAMES)[number];

const WORKLOADS: Record<StoreName, (rows: number) => { schema?: string; setup?: string; writes: string }> = {
  postgres: (rows) => ({
    schema: `${TABLE} select md5(n::text) from generate_series(1, ${rows}) n;`,
    writes: SQL_WRITES,
  }),
  mysql: (rows) => ({ schema: `${TABLE} select md5(seq) from seq_1_to_${rows};`, writes: SQL_WRITES }),
  redis: (rows) => ({
    setup: `EVAL for\tn=1,${rows}\tdo\tredis.call('SET',n,n)end 0`,
    writes: 'SET 100 a; DEL 20000; SET new b',
  }),
};

export const storeReset: Topic = {
  name: 'store-reset',
  compares: 'the slowdown of a reset with 300,000 seeded rows over one with 30,000, for the same three writes',
  async run(note) {
    const rows: Row[] = [];
    for (const name of STORE_NAMES) {
      const [peerMs, oursMs] = [await measure(name, SMALL, note), await measure(name, LARGE, note)];
      rows.push({ name, oursMs, peerMs, ratio: oursMs / peerMs });
    }
    return {
      rows,
      context: { repetitions: `median of ${RESETS} resets, each with a read of the changed rows` },
      checks: rows.map(({ name, ratio }) => ({
        claim: `ten times the seed at most doubles a reset of ${name}`,
        measured: `${ratio.toFixed(2)}×`,
        holds: ratio <= RATIO_MAX,
      })),
    };
  },
};

async function measure(name: StoreName, size: number, note: (line: string) => void): Promise<number> {
  const { schema, setup, writes } = WORKLOADS[name](size);
  const project = new StoreProject();
  try {
    const testbed = await project.open(name, schema);
    const client = await CLIENTS[name](await directUrl(testbed, name));
    if (setup !== undefined) await client.run(setup);
    await testbed.snapshot();
    const times: number[] = [];
    while (times.length < RESETS) {
      await client.run(writes);
      times.push(await timeReset(testbed));
    }
    client.close();
    const mean = times.reduce((sum, ms) => sum + ms) / RESETS;
    note(`${name}, ${size} rows: median ${median(times).toFixed(1)} ms, mean ${mean.toFixed(1)} ms`);
    return median(times);
  } finally {
    project.close();
  }
}

async function timeReset(testbed: Testbed): Promise<number> {
  const startMs = performance.now();
  await testbed.changes();
  if (!(await testbed.restore())) throw new Error(testbed.restoreObstacle());
  return performance.now() - startMs;
}
