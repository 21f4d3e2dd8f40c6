/** Compares the search with a brute force over all subsets of the operations, under pairwise ordering rules. */
import { expect, test } from 'vitest';
import type { DiskImage } from '../../../kernel/disk-model/disk-image.ts';
import { type DiskModel, type FileEvent, PAGE_BYTES } from '../../../kernel/disk-model/file-history.ts';
import { fileEvent, historyOf } from '../../../kernel/disk-model/testdata/file-events.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { explainCrash } from './describe-crash.ts';
import type { Recover } from './recovery.ts';
import { type SearchOptions, searchStates } from './search-states.ts';

function search(
  model: DiskModel,
  events: readonly FileEvent[],
  workers: SearchOptions<string>['workers'],
  statesMax = Infinity,
) {
  const after = (_: number, callback: () => void) => {
    callback();
    return () => {};
  };
  return searchStates({
    history: historyOf(model, events),
    workers,
    firstPoint: 0,
    acknowledgedAt: (point) => point,
    rng: createPrng(1),
    hasBudget: (states) => states < statesMax,
    onProgress: () => {},
    programs: { after, nowMs: () => 0 },
    isRepeatable: true,
  });
}

/** Shows the first byte of each block. */
function show(image: DiskImage, block: number): string {
  const files = [...image].map(([name, { size, pages }]) => {
    const at = (offset: number): number => pages.get(Math.floor(offset / PAGE_BYTES))?.[offset % PAGE_BYTES] ?? 0;
    return `${name}=${Array.from({ length: size / block }, (_, index) => at(index * block)).join('')}`;
  });
  return files.sort().join(' ');
}

/** Each state with the last point at which it is checked. */
async function statesOf(model: DiskModel, events: readonly FileEvent[], block = PAGE_BYTES) {
  const states: Record<string, number> = {};
  const collect: Recover<string> = async ({ point }, image) => {
    states[show(image, block)] = point;
    return { outcome: 'passed' };
  };
  expect((await search(model, events, [collect])).isExhaustive).toBe(true);
  return states;
}

const write = (inode: number, start: number, value: number, length = PAGE_BYTES): FileEvent =>
  fileEvent('write', inode, { start, bytes: new Uint8Array(length).fill(value) });

type Operation = FileEvent & { readonly isAppend?: boolean };

function randomProgram(rng: Prng): Operation[] {
  const files = new Map([['data', { inode: 1, pages: 0 }]]);
  return Array.from({ length: 8 }, (_, index): Operation => {
    const [name, other] = rng.nextInt(2) === 0 ? ['data', 'tmp'] : ['tmp', 'data'];
    const file = files.get(name);
    if (file === undefined) {
      files.set(name, { inode: index + 2, pages: 0 });
      return fileEvent('create', index + 2, { names: [name] });
    }
    const choice = rng.nextInt(10);
    if (choice < 2) return fileEvent('sync', choice * file.inode);
    if (choice < 4) {
      files.delete(name);
      if (choice === 2) files.set(other, file);
      return fileEvent(choice === 2 ? 'rename' : 'unlink', file.inode, { names: [name, other] });
    }
    const page = rng.nextInt(file.pages + 1);
    const isAppend = page === file.pages;
    file.pages += Number(isAppend);
    return { ...write(file.inode, page * PAGE_BYTES, index + 1), isAppend };
  });
}

/** Whether on ext4 the later operation cannot persist without the earlier one. */
function requires(program: readonly Operation[], later: number, earlier: number): boolean {
  const [a, b] = [itemAt(program, earlier), itemAt(program, later)];
  if (a.kind === 'write') {
    const isOrdered = b.kind === 'write' && (a.start === b.start || (a.isAppend === true && b.isAppend === true));
    return a.inode === b.inode && (b.kind === 'sync' || isOrdered);
  }
  if (b.kind !== 'sync') return b.isAppend !== false;
  return (
    b.inode === 0n || program.slice(earlier, later).some(({ kind, inode }) => kind !== 'sync' && inode === b.inode)
  );
}

function replay(operations: readonly Operation[]): string {
  const names = new Map([['data', 1n]]);
  for (const {
    kind,
    inode,
    names: [name = '', other = ''],
  } of operations) {
    if (kind === 'rename' || kind === 'unlink') names.delete(name);
    if (kind === 'rename' || kind === 'create') names.set(kind === 'rename' ? other : name, inode);
  }
  const files = [...names].map(([name, file]) => {
    const pages: unknown[] = [];
    for (const { kind, inode, start, bytes } of operations)
      if (kind === 'write' && inode === file) pages[start / PAGE_BYTES] = bytes[0];
    return `${name}=${pages.join('')}`;
  });
  return files.sort().join(' ');
}

test('ext4: the search checks exactly the states of the brute force, each at its last point', async () => {
  const rng = createPrng(1);
  for (let round = 0; round < 100; round++) {
    const program = randomProgram(rng);
    const expected: Record<string, number> = {};
    for (let point = 0; point <= program.length; point++) {
      const done = [...program.keys()].slice(0, point);
      for (let mask = 0; mask < 2 ** point; mask++) {
        const kept = done.filter((index) => (mask >> index) & 1);
        const mayLose = (index: number): boolean =>
          program[index]?.kind !== 'sync' && !kept.some((later) => later > index && requires(program, later, index));
        if (done.every((index) => kept.includes(index) || mayLose(index)))
          expected[replay(kept.map((index) => itemAt(program, index)))] = point;
      }
    }
    expect(await statesOf('ext4', program)).toEqual(expected);
  }
});

test('only POSIX tears an append at a sector, and reorders its parts', async () => {
  const states = async (model: DiskModel) => Object.keys(await statesOf(model, [write(1, 0, 7, 1024)], 512)).sort();
  expect(await states('ext4')).toEqual(['data=', 'data=77']);
  expect(await states('posix')).toEqual(['data=', 'data=00', 'data=07', 'data=7', 'data=70', 'data=77']);
});

test('only POSIX needs a sync of the directory for a new file', async () => {
  const events = [fileEvent('create', 2, { names: ['new'] }), fileEvent('sync', 2), fileEvent('sync', 0)];
  expect(await statesOf('ext4', events)).toEqual({ 'data=': 1, 'data= new=': 3 });
  expect(await statesOf('posix', events)).toEqual({ 'data=': 2, 'data= new=': 3 });
});

const TWO_FILES = [fileEvent('create', 2, { names: ['log'] }), write(2, 0, 1), write(1, 0, 2)];
const passes: Recover<string> = async () => ({ outcome: 'passed' });
const fails: Recover<string> = async () => ({ outcome: 'failed', evidence: '' });

test('a failure is shrunk to the file that matters', async () => {
  const needsData: Recover<string> = (state, image) =>
    (state.point === TWO_FILES.length && image.get('data')?.size === 0 ? fails : passes)(state, image);
  const { failure } = await search('ext4', TWO_FILES, [needsData]);
  expect(failure?.state.lost.map(({ inode }) => inode.path)).toEqual(['data']);
});

test('a failure counts only if it happens again in the original folder', async () => {
  expect(await search('ext4', TWO_FILES, [passes, fails])).toEqual({ states: 5, isExhaustive: true });
  let calls = 0;
  const flaky: Recover<string> = (...crash) => (calls++ === 0 ? fails : passes)(...crash);
  expect((await search('ext4', TWO_FILES, [flaky])).failure?.outcome).toBe('unconfirmed');
});

test('a limited or cancelled search is not exhaustive', async () => {
  expect(await search('ext4', TWO_FILES, [passes], 4)).toEqual({ states: 4, isExhaustive: false });
  expect(await search('ext4', TWO_FILES, [async () => ({ outcome: 'cancelled' })])).toEqual({
    states: 0,
    isExhaustive: false,
  });
});

test('a recommended sync removes the failing files from the run, and no sync removes those of another class', async () => {
  const overwrites = [0, 1].map((index) => write(1, 2 * index * PAGE_BYTES, index + 1, 2 * PAGE_BYTES));
  const events = [write(1, 0, 9, 4 * PAGE_BYTES), fileEvent('sync', 1), ...overwrites];
  const kinds = new Set<string | undefined>();
  for (const bad of Object.keys(await statesOf('ext4', events)).filter((files) => files !== 'data=')) {
    const recover: Recover<string> = (state, image) => (show(image, PAGE_BYTES) === bad ? fails : passes)(state, image);
    const { cause, state } = (await search('ext4', events, [recover])).failure ?? {};
    const synced = cause?.isFixedBySync
      ? events.toSpliced((state?.lost[0]?.call ?? 0) + 1, 0, fileEvent('sync', 1))
      : events.flatMap((event) => [event, fileEvent('sync', 1)]);
    expect(bad in (await statesOf('ext4', synced)), bad).toBe(!cause?.isFixedBySync);
    kinds.add(cause?.kind);
  }
  expect(kinds).toEqual(new Set(['not atomic', 'torn write', 'missing order']));
});

test('the description of a loss says that sync_file_range counted for nothing', () => {
  const history = historyOf('ext4', [write(1, 0, 1), fileEvent('hint', 1, { names: ['sync_file_range'] })]);
  expect(explainCrash(history, { point: 2, lost: history.changes })).toContain(
    'sync_file_range(data) counted for nothing',
  );
});
