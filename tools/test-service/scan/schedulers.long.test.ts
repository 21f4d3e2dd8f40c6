/** Cron libraries in the web process. `npm run bench -- scan-schedulers` measures the real ones. */
import { expect, test } from 'vitest';
import { projectWith, scanIn } from '../testdata/project.ts';

const SERVER = `const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
const job = () => pool.query(process.env.JOB);
const SCHEDULERS = {
  none() {},
  // Like node-cron 3, it compares the time of day with its pattern once a second, and never repeats a time.
  cron(last = Date.now()) {
    setInterval(() => {
      if (Date.now() <= last || new Date().getSeconds() % 30 !== Number(process.env.SECOND)) return;
      last = Date.now();
      job();
    }, 1000);
  },
  // Like APScheduler, it remembers the time of its next run, and skips a late one.
  interval(next = Date.now() + 1_800_000) {
    for (; next <= Date.now(); next += 1_800_000) if (Date.now() - next <= 1000) job();
    setTimeout(SCHEDULERS.interval, next - Date.now(), next);
  },
};
SCHEDULERS[process.env.SCHEDULER]();
if (process.env.TIMER) setInterval(() => pool.query(process.env.TIMER), 900_000);
require('node:http').createServer(async ({ url }, response) => {
  const { rows: [{ n }] } = await pool.query('select n from counters where id = 1');
  await pool.query(url === '/racy' ? \`update counters set n = \${n + 1} where id = 1\` : 'update counters set n = n + 1 where id = 1');
  response.end();
}).listen(process.env.PORT);
`;
const SCHEMA = `create table counters (id int primary key, n int); insert into counters values (1, 0);
create table tokens (id serial primary key, expires_at timestamptz);`;
const CLEAN_UP = 'delete from tokens where expires_at < now()';
const INSERT = 'insert into tokens default values';

function scan(env: object, post = '/safe') {
  const file = { service: 'node app.cjs', postgres: 'schema.sql', replicas: 1, env, scan: { recording: [{ post }] } };
  return scanIn(projectWith(file, { 'app.cjs': SERVER, 'schema.sql': SCHEMA }), { response_format: 'detailed' });
}

test.each([
  { SCHEDULER: 'cron', SECOND: 0, JOB: CLEAN_UP },
  // The jumps of the idle period end at this second.
  { SCHEDULER: 'cron', SECOND: 16, JOB: CLEAN_UP },
  { SCHEDULER: 'cron', SECOND: 0, JOB: INSERT },
  { SCHEDULER: 'interval', JOB: CLEAN_UP },
  { SCHEDULER: 'interval', JOB: INSERT },
])('a job on other data costs one start and no run: %o', async (env) => {
  const [plain, { verdict, cost }] = [await scan({ SCHEDULER: 'none' }), await scan(env)];
  expect([verdict, cost!.runs, cost!.starts]).toEqual(['holds', plain.cost!.runs, plain.cost!.starts + 1]);
});

test.each(['cron', 'interval'])('the %s job runs if it uses the data of the case', async (SCHEDULER) => {
  const { verdict, cost } = await scan({ SCHEDULER, SECOND: 0, JOB: 'select n from counters where n > 1' });
  expect(verdict).toBe('holds');
  expect(cost!.purposes.find(({ purpose }) => purpose === 'serial')!.starts).toBeGreaterThan(0);
});

test.each(['cron', 'interval'])('a plain timer beside the %s job adds no start', async (SCHEDULER) => {
  const env = { SCHEDULER, SECOND: 0, JOB: 'select n from counters where n > 1' };
  const [alone, { verdict, cost }] = [await scan(env), await scan({ ...env, TIMER: 'select n from counters' })];
  expect([verdict, cost!.starts]).toEqual(['holds', alone.cost!.starts]);
});

test('the rows of an unrelated job are no part of a finding', async () => {
  const idsOf = async (SCHEDULER: string) =>
    (await scan({ SCHEDULER, SECOND: 0, JOB: INSERT }, '/racy')).scan.findings.map(({ id }) => id);
  const expected = await idsOf('none');
  expect(expected).toHaveLength(1);
  expect(await idsOf('cron')).toEqual(expected);
});
