/** Runs a program that makes each kind of write and sync under the supervisor, and checks what survives a power loss. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isData, unsyncedAt } from '../../../kernel/disk-model/crash-state.ts';
import { imageOf } from '../../../kernel/disk-model/disk-image.ts';
import { SUPERVISOR_COMMANDS } from '../../../kernel/disks.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { buildSupervisor } from './build-supervisor.ts';
import { startRecording } from './recorder.ts';

const root = mkdtempSync(join(tmpdir(), 'power-loss-'));
const env = { PATH: process.env.PATH, XDG_CACHE_HOME: join(root, 'cache') };
const writer = join(root, 'writer');
const canCompile = process.platform === 'linux' && spawnSync('cc', ['--version']).status === 0;
let supervisor = '';

afterAll(() => rmSync(root, { recursive: true, force: true }));

/** The file `data` initially has the synced contents `initial`. */
async function losePowerAfter(steps: string, initial = 'old-old') {
  const folder = join(mkdtempSync(join(root, 'case-')), 'folder');
  mkdirSync(folder);
  writeFileSync(join(folder, 'data'), initial);
  const recorder = await startRecording(supervisor, folder, join(folder, '..'), { model: 'ext4' });
  const child = spawn(supervisor, [...recorder.wrap().slice(1), writer, ...steps.split(' ')], { cwd: folder });
  let log = '';
  let pid = 0;
  child.stderr.on('data', (chunk) => {
    log += chunk;
  });
  child.stdout.once('data', (line) => {
    pid = Number(/\d+/.exec(String(line)));
    child.stdin.write(SUPERVISOR_COMMANDS.powerOff);
  });
  const [status] = await once(child, 'close');
  expect(status, log).toBe(0);
  const read = (name: string): string => readFileSync(join(folder, name), 'latin1');
  const recording = await recorder.finish();
  if (typeof recording === 'string') throw new Error(recording);
  const { history, unobserved } = recording;
  const point = history.calls.length;
  expect(unobserved).toEqual([]);
  recording.rollBack(imageOf(history, { point, lost: unsyncedAt(history, point).filter(isData) }));
  return { data: read('data'), read, pid, log, recording };
}

describe.runIf(canCompile)('after a power loss', () => {
  beforeAll(async () => {
    supervisor = await buildSupervisor(env, root);
    execFileSync('cc', ['-pthread', '-o', writer, join(import.meta.dirname, 'testdata', 'writer.c')]);
  });

  const writes = 'write pwrite=2 writev pwritev pwritev2 sendfile splice copy_file_range aio_write'.split(' ');
  test.each(writes)('%s survives only if it was synced', async (write) => {
    expect(await losePowerAfter(`open seek=2 ${write}`)).toMatchObject({
      data: 'old-old',
    });
    expect(await losePowerAfter(`open seek=2 ${write} fsync`)).toMatchObject({ data: 'olnewld' });
  });

  const syncs = 'fsync fdatasync sync syncfs aio_fsync thread_fsync'.split(' ');
  test.each(syncs)('%s keeps earlier writes and not later ones', async (sync) => {
    expect((await losePowerAfter(`open write ${sync} write write`)).data).toBe('new-old');
  });

  test.each([
    ['O_SYNC write', 'new-old'],
    ['O_DSYNC seek=7 write', 'old-oldnew'],
    ['open RWF_SYNC', 'new-old'],
    ['open RWF_DSYNC', 'new-old'],
    ['open aio_write_dsync', 'new-old'],
    ['open pwrite=4 O_DSYNC write', 'new-new'],
    ['O_DSYNC write open pwrite=4', 'new-old'],
    ['open write close', 'old-old'],
    ['open write close O_RDONLY fsync', 'new-old'],
    ['open write open=other fsync', 'old-old'],
    ['open write sync_file_range=7', 'old-old'],
    ['O_APPEND write fsync write', 'old-oldnew'],
    ['O_TRUNC write', ''],
    ['open write ftruncate=2 ftruncate=3', 'ol\0'],
    ['O_RDONLY failing_ftruncate', 'old-old'],
    ['open fallocate=9', 'old-old\0\0'],
    ['open fallocate=9 fsync pwrite=6', 'old-old\0\0'],
    ['open mmap store=0', 'old-old'],
    ['open mmap store=0 MS_ASYNC', 'old-old'],
    ['open mmap close store=0 MS_SYNC store=4', 'new-old'],
    ['open mmap store=0 fdatasync store=4', 'new-old'],
    ['open=next write rename=next', ''],
    ['open=next write fsync rename=next', 'new'],
    ['open=next write rename=next fsync write', 'new'],
    ['open write unlink open write fsync', 'new'],
    ['open write fork fsync write', 'new-old'],
  ])('%s leaves %j', async (steps, data) => {
    expect((await losePowerAfter(steps)).data).toBe(data);
  });

  test('random writes and syncs leave the contents of the last sync', async () => {
    const rng = createPrng(1);
    for (let round = 0; round < 10; round++) {
      const initial = 'x'.repeat(3 * 4_096 + 1);
      let current = initial;
      let synced = initial;
      const steps = Array.from({ length: 60 }, () => {
        if (rng.nextInt(15) === 0) {
          synced = current;
          return 'fdatasync';
        }
        // The offsets lie around page boundaries.
        const offset = 4_096 * (1 + rng.nextInt(5)) - rng.nextInt(6);
        current = `${current.slice(0, offset).padEnd(offset, '\0')}new${current.slice(offset + 3)}`;
        return `pwrite=${offset}`;
      });
      expect((await losePowerAfter(`open ${steps.join(' ')}`, initial)).data === synced).toBe(true);
    }
  });

  test('O_DSYNC syncs only its own pages', async () => {
    const { data } = await losePowerAfter('open write O_DSYNC pwrite=4096');
    expect([data.slice(0, 3), data.slice(4096)]).toEqual(['old', 'new']);
  });

  test('replaying a recording gives the real folder, except for the changes of another process', async () => {
    const folder = mkdtempSync(join(root, 'shell-'));
    const script = `mkdir -p a/b; seq 5000 >a/b/c; ln a/b/c hard; ln -s a/b soft; echo 1 >>soft/c; mv a z; cp -r z y
      for n in 1 2 3 4; do seq 3000 >>shared & done; wait; truncate -s 5000 hard; sed -i s/1/one/ y/b/c; rm -r z`;
    const recorder = await startRecording(supervisor, folder, root, { model: 'posix' });
    execFileSync(supervisor, [...recorder.wrap().slice(1), 'sh', '-ec', script], { cwd: folder });
    writeFileSync(join(folder, 'foreign'), '');
    expect(await recorder.finish()).toMatchObject({ unobserved: ['foreign'] });
  });

  test('a child in another session is dead', async () => {
    expect(existsSync(`/proc/${(await losePowerAfter('fork')).pid}`)).toBe(false);
  });

  test('a file outside the folder is neither counted nor changed', async () => {
    const { read, recording } = await losePowerAfter('open=../folder-other write');
    expect([read('../folder-other'), recording.history.calls.length]).toEqual(['new', 0]);
  });

  test('a large sparse mapping is rolled back', async () => {
    expect((await losePowerAfter('open ftruncate=20000000 mmap store=0 MS_SYNC store=4')).data.slice(0, 7)).toBe(
      'new-old',
    );
  });

  test('io_uring is refused, and the log says so', async () => {
    expect((await losePowerAfter('io_uring')).log).toContain('io_uring is disabled');
  });

  test('the supervisor passes on the exit status of the server', () => {
    expect(spawnSync(supervisor, [root, '/dev/null', '-', 'sh', '-c', 'exit 5']).status).toBe(5);
    expect(spawnSync(supervisor, [root, '/dev/null', '-', 'sh', '-c', 'kill -TERM $$']).signal).toBe('SIGTERM');
  });

  test('the cached supervisor needs no compiler', async () => {
    expect(await buildSupervisor({ ...env, PATH: root }, root)).toBe(supervisor);
    expect(readdirSync(join(root, 'cache', 'quorate'))).toHaveLength(1);
  });
});

test.runIf(process.platform === 'linux')('a missing compiler is reported with the remedy', async () => {
  await expect(buildSupervisor({ PATH: root, XDG_CACHE_HOME: join(root, 'empty') }, root)).rejects.toMatchObject({
    failure: { received: 'no cc in PATH', nextStep: expect.stringContaining('apt install gcc') },
  });
});

test('another system is refused', async () => {
  await expect(buildSupervisor(env, root, 'darwin')).rejects.toThrow('power-loss is not available on this system');
});
