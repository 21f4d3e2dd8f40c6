import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SearchCheckpoint } from '../../src/engines/services/search/search-record.ts';
import { createFileCheckpointStore } from '../../src/runtime/store/checkpoint-store.ts';
import { createProject } from '../../src/runtime/sweeps/testdata/project.ts';
import { SavedSearch, type SearchInputs } from './saved-search.ts';

const INPUTS: SearchInputs = {
  version: '1',
  file: 'f',
  faults: 'kill',
  dependencies: () => ({ inputs: [] }),
  findChanged: () => undefined,
  environment: 'e',
  outputs: [],
};
const CHECKPOINT = { planDigest: 'p', covered: ['a', 'b'] } as unknown as SearchCheckpoint;

function open(directory: string, changes: Partial<SearchInputs> = {}, mayResume = true): Promise<SavedSearch> {
  const slot = createFileCheckpointStore({ directory, nowMs: Date.now }).slot('key');
  return SavedSearch.open(slot, mayResume, () => ({ ...INPUTS, ...changes }));
}

async function storeWithCheckpoint(): Promise<string> {
  const directory = createProject();
  await (await open(directory)).save(CHECKPOINT);
  return directory;
}

test.each([
  [{ version: '2' }, 'the version of quorate'],
  [{ file: 'g' }, 'the test file'],
  [{ faults: '' }, 'the list of faults'],
  [{ findChanged: () => '/lib/a.js' }, '/lib/a.js'],
  [{ environment: 'x' }, 'an environment variable'],
])('after the change %j, a search starts over and names %s', async (changes, cause) => {
  const saved = await open(await storeWithCheckpoint(), changes);
  expect([saved.resume, saved.describeStart('p')]).toEqual([undefined, expect.stringContaining(cause)]);
});

test('a checkpoint resumes unless the caller restarts or its file is damaged', async () => {
  const directory = await storeWithCheckpoint();
  expect((await open(directory)).resume).toEqual(CHECKPOINT);
  expect((await open(directory, {}, false)).resume).toBeUndefined();
  const file = join(directory, ...readdirSync(directory));
  writeFileSync(file, readFileSync(file, 'utf8').replace('"b"', '"x"'));
  expect((await open(directory)).resume).toBeUndefined();
});

test('an unusable store or a project without a fingerprint gives a note', async () => {
  const unusable = await open(join(createProject({ file: '' }), 'file'));
  expect(await unusable.save(CHECKPOINT)).toContain('There is no checkpoint');
  expect(await (await open(createProject(), { dependencies: () => undefined })).save(CHECKPOINT)).toContain(
    'too many files',
  );
});
