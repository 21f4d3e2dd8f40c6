import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createPrng, type Prng } from '../../kernel/prng.ts';
import { NotSimulatable } from '../../kernel/sandbox.ts';
import { type FileSystem, type OpenFlags, SIMULATED_TMPDIR } from '../../kernel/simulated-disk.ts';
import { createDisk } from './disk.ts';
import { DISK_BYTES_MAX } from './disk-volume.ts';

const scratch = fs.mkdtempSync(join(tmpdir(), 'quorate-disk-'));
afterAll(() => fs.rmSync(scratch, { recursive: true }));

const LOG = `${SIMULATED_TMPDIR}/log`;
const STATE = `${SIMULATED_TMPDIR}/state`;
const DRAFT = `${SIMULATED_TMPDIR}/draft`;

/** A real directory with the file `a` and the directory `b`, which contains the file `a`. */
function createOriginals(): string {
  const root = fs.mkdtempSync(join(scratch, 'root-'));
  fs.writeFileSync(join(root, 'a'), 'original');
  fs.mkdirSync(join(root, 'b'));
  fs.writeFileSync(join(root, 'b/a'), 'nested');
  return root;
}

function append(files: FileSystem, path: string, text: string, sync = false): void {
  const descriptor = files.open(path, { append: true, create: true });
  files.write(descriptor, Buffer.from(text));
  if (sync) files.sync(descriptor);
  files.close(descriptor);
}

/** Returns the file's text, or the error code. */
function readText(files: FileSystem, path: string): unknown {
  return outcomeOf(() => {
    const bytes = Buffer.alloc(files.stat(path).size);
    files.read(files.open(path, { read: true }), bytes);
    return bytes.toString();
  });
}

function outcomeOf(action: () => unknown): unknown {
  try {
    return action();
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? error;
  }
}

describe.runIf(process.platform === 'linux')('compared with the real file system', () => {
  type Operations = Omit<FileSystem, 'seek'>;
  const { O_RDONLY, O_WRONLY, O_RDWR, O_APPEND, O_CREAT, O_EXCL, O_TRUNC } = fs.constants;
  const real: Operations = {
    open: (path, { read, write, append, create, exclusive, truncate }) => {
      const access = write ? (read ? O_RDWR : O_WRONLY) : O_RDONLY;
      const creation = (create ? O_CREAT : 0) | (exclusive ? O_EXCL : 0) | (truncate ? O_TRUNC : 0);
      return fs.openSync(path, access | creation | (append ? O_APPEND : 0));
    },
    close: fs.closeSync,
    read: (descriptor, into, position) => fs.readSync(descriptor, into, 0, into.length, position ?? null),
    write: (descriptor, bytes, position) => void fs.writeSync(descriptor, bytes, 0, bytes.length, position),
    truncate: fs.ftruncateSync,
    sync: () => {},
    stat: (file) => {
      const status = typeof file === 'number' ? fs.fstatSync(file) : fs.statSync(file);
      return { isDirectory: status.isDirectory(), size: status.isDirectory() ? 4096 : status.size };
    },
    rename: fs.renameSync,
    unlink: fs.unlinkSync,
    makeDirectory: (path) => fs.mkdirSync(path),
    removeDirectory: fs.rmdirSync,
    list: (path) => fs.readdirSync(path).sort(),
  };

  function randomFlags(prng: Prng): OpenFlags {
    const chance = (odds: number): boolean => prng.nextInt(odds) === 0;
    const write = !chance(4);
    const create = chance(2);
    const read = !write || !chance(4);
    return { read, write, create, append: write && chance(3), exclusive: create && chance(4), truncate: chance(5) };
  }

  function runRandomOperations(files: Operations, root: string, prng: Prng): unknown[] {
    const open: number[] = [];
    const name = (): string => 'abc'.charAt(prng.nextInt(3));
    const path = (): string => join(root, name(), prng.nextInt(3) === 0 ? name() : '');
    const position = (): number | undefined => (prng.nextInt(2) === 0 ? undefined : prng.nextInt(1500));
    const withFile = (use: (descriptor: number) => unknown) => (): unknown =>
      open.length > 0 && use(open[prng.nextInt(open.length)] as number);
    const write = withFile((file) => files.write(file, Buffer.alloc(1 + prng.nextInt(400), name()), position()));
    const read = withFile((file) => {
      const into = Buffer.alloc(1 + prng.nextInt(2000));
      return into.toString('latin1', 0, files.read(file, into, position()));
    });
    const operations = [
      ...[write, write, read, read],
      () => open.push(files.open(path(), randomFlags(prng))),
      () => open.push(files.open(path(), randomFlags(prng))),
      withFile((file) => files.close(open.splice(open.indexOf(file), 1)[0] as number)),
      withFile((file) => files.truncate(file, prng.nextInt(1500))),
      withFile((file) => files.sync(file)),
      withFile((file) => files.stat(file)),
      () => files.stat(path()),
      () => files.rename(path(), path()),
      () => files.unlink(path()),
      () => files.makeDirectory(path()),
      () => files.removeDirectory(path()),
      () => files.list(prng.nextInt(2) === 0 ? root : path()),
    ];
    const outcomes = Array.from({ length: 200 }, () => outcomeOf(operations[prng.nextInt(16)] as () => unknown));
    for (const descriptor of open) files.close(descriptor);
    return outcomes;
  }

  it('gives the same results and errors for random operations, and leaves the originals unchanged', () => {
    const shared = createOriginals();
    for (let seed = 0; seed < 60; seed++) {
      const simulated = runRandomOperations(createDisk([]).mount(), shared, createPrng(seed));
      expect(simulated, `seed ${seed}`).toEqual(runRandomOperations(real, createOriginals(), createPrng(seed)));
    }
    expect(fs.readdirSync(shared, { recursive: true, encoding: 'utf8' }).sort()).toEqual(['a', 'b', 'b/a']);
    expect(fs.readFileSync(join(shared, 'a'), 'utf8')).toBe('original');
  });
});

describe.skipIf(process.platform === 'win32')('a simulated disk', () => {
  it('hides files, and the contents of directories', () => {
    const root = createOriginals();
    const files = createDisk([join(root, 'a'), join(root, 'b')]).mount();
    expect([files.list(root), files.list(join(root, 'b')), files.list(SIMULATED_TMPDIR)]).toEqual([['b'], [], []]);
  });

  it('discards writes to /dev/null, and refuses other devices', () => {
    const disk = createDisk([]);
    const files = disk.mount();
    append(files, '/dev/null', 'text');
    expect([readText(files, '/dev/null'), disk.usage.written.size]).toEqual(['', 0]);
    expect(() => files.open('/dev/zero', { read: true })).toThrow(NotSimulatable);
  });

  it('seeks from the start, the offset and the end', () => {
    const files = createDisk([]).mount();
    append(files, LOG, 'abcdef');
    const file = files.open(LOG, { read: true });
    expect([files.seek(file, 2, 'start'), files.seek(file, 1, 'current'), files.seek(file, -1, 'end')]).toEqual([
      2, 3, 5,
    ]);
    expect(() => files.seek(file, -7, 'end')).toThrow('EINVAL');
  });

  it('fails with ENOSPC at its size limit, until a file is removed', () => {
    const files = createDisk([]).mount();
    files.truncate(files.open(STATE, { write: true, create: true }), DISK_BYTES_MAX);
    expect(() => append(files, LOG, 'x')).toThrow('ENOSPC');
    files.unlink(STATE);
    append(files, LOG, 'x');
    expect(readText(files, LOG)).toBe('x');
  });

  it.each([true, false])('counts a log file (append: %s) as read only once it is read', (append) => {
    const disk = createDisk([]);
    const files = disk.mount();
    const descriptor = files.open(STATE, { read: true, write: true, append, create: true });
    expect(disk.usage.read).toEqual(new Set());
    files.read(descriptor, new Uint8Array(1));
    expect(disk.usage.read).toEqual(new Set([STATE]));
  });

  it('keeps everything at a crash, and ignores the crashed process', () => {
    const disk = createDisk([]);
    const crashed = disk.mount();
    append(crashed, DRAFT, 'kept');
    crashed.rename(DRAFT, STATE);
    disk.crash();
    expect(() => append(crashed, STATE, 'late')).toThrow('EIO');
    expect(readText(disk.mount(), STATE)).toBe('kept');
    expect(disk.usage).toEqual({
      written: new Set([DRAFT, STATE]),
      read: new Set([STATE]),
      recoveredBytes: 4,
      writtenBytes: 4,
      operations: { create: 1, write: 1, truncate: 0, sync: 0, rename: 1, remove: 0 },
      lostChanges: 0,
    });
  });
});

describe('a power loss', () => {
  /** The distinct contents of `paths` over many power losses, most frequent first. */
  function outcomes(paths: readonly string[], run: (files: FileSystem) => void): string[] {
    const counts = new Map<string, number>();
    for (let seed = 0; seed < 500; seed++) {
      const disk = createDisk([]);
      run(disk.mount());
      disk.crash(createPrng(seed));
      const files = disk.mount();
      const outcome = paths.map((path) => readText(files, path)).join();
      counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
    }
    return [...counts].sort((left, right) => right[1] - left[1]).map(([outcome]) => outcome);
  }

  function replaceState(files: FileSystem, syncsData: boolean): void {
    append(files, STATE, 'old', true);
    append(files, DRAFT, 'N', syncsData);
    files.rename(DRAFT, STATE);
  }

  it('usually loses all unsynced appends, and otherwise keeps a prefix that may be torn', () => {
    const found = outcomes([LOG], (files) => {
      append(files, LOG, 'a', true);
      append(files, LOG, 'bc');
      append(files, LOG, 'de');
    });
    expect(found[0]).toBe('a');
    expect(found.sort()).toEqual(['a', 'ab', 'abc', 'abcd', 'abcde']);
  });

  it('can empty a file that was rewritten in place', () => {
    const found = outcomes([STATE], (files) => {
      append(files, STATE, 'old', true);
      files.write(files.open(STATE, { write: true, truncate: true }), Buffer.from('NE'));
    });
    expect(found.sort()).toEqual(['', 'N', 'NE', 'old']);
  });

  it('tears an overwrite only between sectors', () => {
    const found = outcomes([STATE], (files) => {
      append(files, STATE, 'o'.repeat(1024), true);
      files.write(files.open(STATE, { write: true }), Buffer.alloc(1024, 'n'));
    });
    expect(found.map((text) => text.lastIndexOf('n') + 1).sort((left, right) => left - right)).toEqual([0, 512, 1024]);
  });

  it('keeps a synced new file and its new parents, and writes with O_SYNC', () => {
    const found = outcomes([`${STATE}/wal`, LOG], (files) => {
      files.write(files.open(LOG, { write: true, create: true, sync: true }), Buffer.from('b'));
      files.makeDirectory(STATE);
      append(files, `${STATE}/wal`, 'a', true);
    });
    expect(found).toEqual(['a,b']);
  });

  it('can lose a rename until the directory is synced', () => {
    expect(outcomes([STATE, DRAFT], (files) => replaceState(files, true)).sort()).toEqual(['N,ENOENT', 'old,N']);
    const found = outcomes([STATE, DRAFT], (files) => {
      replaceState(files, true);
      files.sync(files.open(SIMULATED_TMPDIR, { read: true }));
    });
    expect(found).toEqual(['N,ENOENT']);
  });

  it('can keep a rename without the data', () => {
    expect(outcomes([STATE], (files) => replaceState(files, false)).sort()).toEqual(['', 'N', 'old']);
  });

  it('never keeps a removal without an earlier rename', () => {
    const found = outcomes([STATE, LOG], (files) => {
      append(files, LOG, 'log', true);
      replaceState(files, true);
      files.unlink(LOG);
    });
    expect(found.sort()).toEqual(['N,ENOENT', 'N,log', 'old,log']);
  });

  it('loses what was still unsynced at an earlier crash, and counts it', () => {
    const disk = createDisk([]);
    const files = disk.mount();
    append(files, LOG, 'a', true);
    append(files, LOG, 'b');
    disk.crash();
    disk.mount();
    disk.crash(createPrng(0));
    expect([readText(disk.mount(), LOG), disk.usage.lostChanges, disk.usage.operations.sync]).toEqual(['a', 1, 1]);
  });
});

it.each([
  ['', 'a'],
  ['c', 'a\0c'],
])('a write whose sync failed is readable until the crash, even after another sync of "%s"', (later, recovered) => {
  const disk = createDisk([]);
  const files = disk.mount();
  append(files, LOG, 'a', true);
  disk.inject({ code: 'EIO', count: 1, affected: 0 });
  expect(() => append(files, LOG, 'b', true)).toThrow('EIO');
  append(files, LOG, later, true);
  expect(readText(files, LOG)).toBe(`ab${later}`);
  disk.crash();
  expect(readText(disk.mount(), LOG)).toBe(recovered);
});
