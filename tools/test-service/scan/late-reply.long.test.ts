/** ioredis sends the commands of all requests on one connection, so a held command also holds the other request. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { callerIn, projectWith, scanIn } from '../testdata/project.ts';

const serverWith = (
  write: string,
) => `const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
const redis = new (require('ioredis'))(process.env.REDIS_URL);
async function show() {
  if (await redis.get('plan')) return;
  const { rows } = await pool.query('select name from plans');
  await redis.set('plan', rows[0].name, 'EX', 600, 'NX');
}
async function rename() {
  await pool.query("update plans set name = 'pro'");
  await ${write};
}
require('node:http').createServer(async ({ method }, response) => {
  await (method === 'GET' ? show() : rename());
  response.end();
}).listen(process.env.PORT);`;

function projectOf(write: string): string {
  const scan = { recording: [{ get: '/plan' }, { put: '/plan' }] };
  return projectWith(
    { service: 'node server.cjs', postgres: 'plans.sql', redis: true, replicas: 1, faults: [], scan },
    { 'server.cjs': serverWith(write), 'plans.sql': "create table plans as select 'free' as name;" },
  );
}

test('one process leaves a stale value in a cache after a late reply, and the scenario repeats that', async () => {
  const directory = projectOf("redis.del('plan')");
  const { verdict, summary, scan } = await scanIn(directory);
  expect(verdict, summary).toBe('violated');
  const [finding] = scan.findings;
  expect(finding?.text).toContain(`B ran before the reply to A's "select name from plans" had arrived`);
  const { file, steps } = parse(readFileSync(join(directory, finding!.scenario_file!), 'utf8'));
  expect((await callerIn(directory).resultOf({ file, scenario: { steps } })).verdict).toBe('violated');
});

test('a writer that stores the new value has no such race', async () => {
  const { verdict, summary } = await scanIn(projectOf("redis.set('plan', 'pro', 'EX', 600)"));
  expect(verdict, summary).toBe('holds');
});
