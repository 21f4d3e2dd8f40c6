/** The migration stores a random id, which shows whether it ran again. */
import { readdirSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { loadImage, saveImage } from './migration-cache.ts';
import { NO_OBSERVATIONS, StoreProject } from './testdata/store-project.ts';

const MIGRATION = `psql -qc "create table run as select gen_random_uuid() as id, now() as at, '$(. ./value.sh)'::text as value"`;

let project: StoreProject;

beforeEach(() => {
  project = new StoreProject();
  vi.stubEnv('QUORATE_MIGRATION_CACHE', 'on');
  return () => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    project.close();
  };
});

async function run(count = 1) {
  const testbeds = await project.startRun('postgres', { command: ['sh', 'migrate.sh'] });
  const read = async () => {
    const testbed = await testbeds.open();
    await testbed.recreate();
    return (
      await testbed.query('select id, value, round(extract(epoch from now() - at)) as age from run', NO_OBSERVATIONS)
    )[0];
  };
  return Promise.all(Array.from({ length: count }, read));
}

function migrateWith(value: string): void {
  project.write('migrate.sh', MIGRATION);
  project.write('value.sh', value);
}

test('testbeds and runs share a migration and its time of day until one of its inputs changes', async () => {
  migrateWith('cat ../package/* optional 2>/dev/null; printf "$SUFFIX"; date > $TMPDIR/run.log');
  project.write('../package/1', 'a');
  const [first, second] = await run(2);
  expect(second).toEqual(first);
  project.write('unrelated.js', '');
  expect(await run()).toEqual([first]);

  const path = join(project.root, 'package/1');
  const { atimeMs, mtimeMs } = statSync(path);
  project.write('../package/1', 'b');
  utimesSync(path, atimeMs / 1_000, mtimeMs / 1_000);
  expect(await run()).toMatchObject([{ value: 'b' }]);
  project.write('../package/1', 'a');
  expect(await run()).toEqual([first]);
  project.write('../package/1', 'b');
  project.write('../package/2', 'c');
  expect(await run()).toMatchObject([{ value: 'bc' }]);
  project.write('optional', 'd');
  expect(await run()).toMatchObject([{ value: 'bcd' }]);
  vi.stubEnv('SUFFIX', 'e');
  expect(await run()).toMatchObject([{ value: 'bcde' }]);
});

test('a fresh checkout in another CI run keeps the migration, and data with a secret stays out of the shared folder', async () => {
  vi.stubEnv('XDG_CACHE_HOME', join(project.root, 'cache'));
  const counts = () =>
    ['migrations', 'private-migrations'].map((name) => readdirSync(join(project.root, 'cache/quorate', name)).length);
  migrateWith('echo $ADMIN_TOKEN');
  const first = await run();
  migrateWith('echo $ADMIN_TOKEN');
  vi.stubEnv('GITHUB_RUN_ID', '2');
  expect(await run()).toEqual(first);
  vi.stubEnv('ADMIN_TOKEN', 'c9Xk2Lq7Zr4Tv8Bm');
  expect(await run()).toMatchObject([{ value: 'c9Xk2Lq7Zr4Tv8Bm' }]);
  expect(counts()).toEqual([1, 1]);
});

test('an edit of a Python function keeps the migration, unless that ran the function or read its text', async () => {
  const models = (seed: string, view: string, constant = 1) =>
    project.write(
      'models.py',
      `LIMIT = ${constant}\n\ndef seed():\n    return '${seed}'\n\ndef view():\n    ${view}\n`,
    );
  migrateWith('python3 -c "import models; print(models.seed(), models.LIMIT)"');
  models('a', 'pass');
  const first = await run();
  models('a', 'x = 1\n    return x');
  expect(await run()).toEqual(first);
  models('b', 'pass');
  expect(await run()).toMatchObject([{ value: 'b 1' }]);
  models('b', 'pass', 2);
  expect(await run()).toMatchObject([{ value: 'b 2' }]);
  migrateWith('python3 -c "import inspect, models; print(inspect.getsource(models.view).split()[-1])"');
  await run();
  models('b', 'return 7', 2);
  expect(await run()).toMatchObject([{ value: '7' }]);
});

test('the files of a migration stay private, and are cached with its result', async () => {
  migrateWith('rm old; mkdir client; cat /proc/sys/kernel/random/uuid > client/id');
  project.write('old', '');
  const filesOfRun = async (): Promise<string> => {
    const testbed = await (await project.startRun('postgres', { command: ['sh', 'migrate.sh'] })).open();
    await testbed.recreate();
    return (await testbed.runCheck('cat client/id; ls', NO_OBSERVATIONS)).output;
  };
  const first = await filesOfRun();
  expect(first).toMatch(/^[\w-]{36}\nclient\nmigrate.sh\nvalue.sh$/);
  expect(await filesOfRun()).toBe(first);
  expect(readdirSync(project.directory)).toEqual(['migrate.sh', 'old', 'value.sh']);
});

test.each(['echo $PORT', 'echo 1 > $TMPDIR/key'])('each testbed runs a migration with: %s', async (value) => {
  migrateWith(value);
  const [first, second] = await run(2);
  expect(second).not.toEqual(first);
});

test('the cache rejects damaged entries, and removes expired ones', () => {
  vi.stubEnv('XDG_CACHE_HOME', project.root);
  project.write('file', 'data');
  const cache = join(project.root, 'quorate/migrations');
  const image = { folder: project.directory, wallMs: Date.now() };
  const migrated = { inputs: [], hasSecret: false };
  const load = (key: string) => loadImage(key, join(project.root, key), () => true);
  for (const key of ['intact', 'damaged']) saveImage(key, image, migrated);
  rmSync(join(cache, `${image.wallMs}-damaged/image/file`));
  expect([load('intact')?.wallMs, load('damaged')]).toEqual([image.wallMs, undefined]);
  vi.spyOn(Date, 'now').mockReturnValue(image.wallMs + 13 * 3_600_000);
  expect(load('intact')).toBeUndefined();
  saveImage('new', { ...image, wallMs: Date.now() }, migrated);
  expect(readdirSync(cache).filter((name) => !name.endsWith('new'))).toEqual([]);
});
