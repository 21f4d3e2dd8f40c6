/** Mixes seeded calls with edits, and compares each verdict with that of a new server on a copy of the project. */
import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createPrng } from '../../src/kernel/prng.ts';
import { ROOT } from '../run-test-command.ts';
import { type Check, median } from '../topic.ts';
import type { Bench } from './plugin.ts';

const CALLS = 200;
const GROWTH_MAX = 1.2;
const app = (
  lock: string,
): string => `const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
require('node:http').createServer(async (request, response) => {
  const client = await pool.connect();
  await client.query('begin');
  const { rows } = await client.query('select from seats' + ${lock});
  const taken = await client.query('select from tickets');
  if (taken.rowCount < rows.length) await client.query('insert into tickets values (default)');
  await client.query('commit');
  client.release();
  response.end();
}).listen(process.env.PORT);`;
const schema = (seats: number): string =>
  `create table seats as select generate_series(1, ${seats}); create table tickets (id serial primary key);`;

/** The variants of each file. The service reads `lock.cjs` only at a request. */
const FILES: Readonly<Record<string, readonly string[]>> = {
  'quorate.yaml': ['{ service: node app.cjs, postgres: schema.sql }'],
  'app.cjs': [app("require('./lock.cjs')"), app("''"), app("' for update'"), app('(')],
  'lock.cjs': ["module.exports = '';", "module.exports = ' for update';"],
  'schema.sql': [schema(1), schema(2)],
  'NOTES.md': ['first', 'second'],
};
const SEARCH = {
  actions: [{ post: '/', times: 2 }],
  never: { oversold: 'select from tickets offset (select count(*) from seats)' },
  faults: [],
};
const QUESTIONS = [
  SEARCH,
  { ...SEARCH, scenario: { steps: [{ do: 'hold', node: 'A', at: 'app.cjs:8', nodes: ['B'] }] } },
];

export async function compareWarmCalls({ plugin, note }: Bench): Promise<Check[]> {
  const [warm = '', cold = '', temporary = ''] = [0, 1, 2].map(() => mkdtempSync(join(tmpdir(), 'quorate-bench-')));
  // Under root, the stores run as another user.
  chmodSync(temporary, 0o711);
  for (const folder of [warm, cold]) symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  const state = new Map(Object.entries(FILES).map(([name, [text = '']]) => [name, text]));
  const write = (folder: string, names = [...state.keys()]): void => {
    for (const name of names) writeFileSync(join(folder, name), state.get(name)!);
  };
  const [random, expected, differences, sizes] = [
    createPrng(1),
    new Map<string, string>(),
    [] as number[],
    [] as number[],
  ];
  const pick = <Each>(list: readonly Each[]): Each => list[random.nextInt(list.length)]!;
  write(warm);
  await plugin.session(
    warm,
    async (call, pid) => {
      for (let index = 0; index < CALLS; index++) {
        const name = pick([...state.keys()].slice(1));
        if (random.nextFloat() < 0.4) {
          state.set(name, pick(FILES[name]!));
          write(warm, [name]);
        }
        const question = pick(QUESTIONS);
        const { verdict } = await call(question);
        const key = JSON.stringify([...state, question]);
        write(cold);
        expected.set(key, expected.get(key) ?? (await plugin.session(cold, (first) => first(question))).verdict);
        if (verdict !== expected.get(key)) differences.push(index);
        sizes.push(Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1_024);
        note(`call ${index}: ${verdict}, cold ${expected.get(key)}, ${sizes.at(-1)?.toFixed(0)} MB`);
      }
      process.kill(pid, 'SIGKILL');
    },
    { temporary },
  );
  await sleep(5_000);
  const left = [...readdirSync(temporary), ...processesIn([warm, temporary])];
  for (const folder of [warm, cold, temporary]) rmSync(folder, { recursive: true });
  const [early, late] = [median(sizes.slice(CALLS / 4, CALLS / 2)), median(sizes.slice(-CALLS / 4))];
  return [
    {
      claim: `each of ${CALLS} warm calls has the verdict of a cold one`,
      measured: `${differences.length} differ, in ${expected.size} combinations of files and question`,
      holds: differences.length === 0,
    },
    {
      claim: 'memory stays flat from the second quarter of the calls to the last',
      measured: `${early.toFixed(0)} MB, then ${late.toFixed(0)} MB`,
      holds: late <= GROWTH_MAX * early,
    },
    { claim: 'no process or file remains after SIGKILL', measured: left.join() || 'none', holds: left.length === 0 },
  ];
}

function processesIn(folders: readonly string[]): string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      const text = readlinkSync(`/proc/${pid}/cwd`) + readFileSync(`/proc/${pid}/environ`, 'utf8');
      return folders.some((folder) => text.includes(folder));
    } catch {
      return false; // The entry is no running process.
    }
  });
}
