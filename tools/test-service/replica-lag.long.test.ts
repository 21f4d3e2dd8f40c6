import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { startHotStandby } from './testdata/hot-standby.ts';
import { projectWith, run, scanIn } from './testdata/project.ts';

const SERVICE = fileURLToPath(new URL('testdata/replica.cjs', import.meta.url));
const FILES = {
  'service.cjs': readFileSync(SERVICE, 'utf8'),
  'schema.sql': 'create table notes (id serial, body text); create table copies (body text)',
};
const ENVIRONMENT = { postgres: 'schema.sql', env: { READ_URL: '$REPLICA_DATABASE_URL' } };
const search = (post: string, fields = {}, input = {}) =>
  run({ ...ENVIRONMENT, actions: [{ post }], ...fields }, input, FILES);

test('a bug, its fix and a list of statements behave as on a real hot standby', async () => {
  const { primary, standby } = startHotStandby();
  primary.query(FILES['schema.sql']);
  await expect.poll(() => standby.query("select to_regclass('copies')")).toBe('copies');
  standby.query('select pg_wal_replay_pause()');
  const service = spawn(process.execPath, [SERVICE], {
    env: { PORT: '0', DATABASE_URL: primary.url, READ_URL: standby.url },
  });
  onTestFinished(() => void service.kill());
  const port = Number(String(await once(service.stdout, 'data')));
  const post = (path: string) => fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST' });

  const failed = await post('/bug');
  const bug = await search('/bug');
  expect([failed.status, bug.verdict]).toEqual([500, 'violated']);
  expect(JSON.stringify(bug)).toContain(`500 ${await failed.text()}`);

  const real = await (await post('/probe')).text();
  const never = { 'same results': `select from quorate.responses where body = '${real}'` };
  expect((await search('/probe', { never }, { scenario: bug.scenario })).summary).toMatch(
    /^same results: the replica lagged/,
  );

  const waiting = post('/fixed');
  await once(service.stdout, 'data');
  standby.query('select pg_wal_replay_resume()');
  expect(await (await waiting).json()).toBe('a');
  expect(await search('/fixed')).toMatchObject({ verdict: 'holds', exercised: { replica_lags: 1 } });
});

test('a stale response holds, and a stale value that is stored does not', async () => {
  expect((await search('/stale', { strict: true })).verdict).toBe('holds');
  expect((await search('/copy')).summary).toMatch(/^The final state matches no serial order: the replica lagged/);
});

test.each([
  ['/unused', 'replica/unused', 'No statement reached'],
  ['/transaction', 'replica/unsupported', 'spanned the end'],
  ['/truncate', 'replica/unsupported', 'TRUNCATE ran'],
  ['/lock', 'replica/unsupported', 'pg_advisory_xact_lock'],
])('%s is unknown', async (path, code, text) => {
  expect(await search(path)).toMatchObject({
    verdict: 'unknown',
    reason_codes: expect.arrayContaining([code]),
    summary: expect.stringContaining(text),
  });
});

test('lag without a replica is an error', async () => {
  await expect(search('/bug', { env: {}, faults: ['lag'] })).rejects.toThrow('needs a read replica');
});

test('a scan names the faults that it does not inject', async () => {
  const project = projectWith({ ...ENVIRONMENT, faults: ['stop'] }, { ...FILES, 'requests.yaml': '- post: /stale' });
  expect((await scanIn(project, { scan: 'requests.yaml' })).summary).toContain(
    'fault lag and the fault stop had no effect',
  );
});
