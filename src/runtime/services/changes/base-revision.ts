/** Implements `BaseRevision`. */

import { readFileSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseDocument } from 'yaml';
import packageJson from '../../../../package.json' with { type: 'json' };
import type { BaseRevision, CacheEntry } from '../../../kernel/services/code-change.ts';
import type { Inputs } from '../../../kernel/services/project-state.ts';
import type { TestbedSpec } from '../../../kernel/services/testbed.ts';
import type { OldVersion } from '../../../kernel/services/versions.ts';
import { arg, text } from '../../../kernel/text.ts';
import { isFile } from '../../files/find-program.ts';
import { ownInputs } from '../../files/own-inputs.ts';
import { writableCache } from '../../files/user-cache.ts';
import { createFileCheckpointStore } from '../../store/checkpoint-store.ts';
import { isWithin } from '../host/files/entries.ts';
import { ENV_FILE } from '../host/isolation/variables.ts';
import { areUnchanged, inputsAsOf, PACKAGES } from '../inputs/traced-files.ts';
import { mayReadChangedVariable, type VariableDigests, variableDigests } from '../inputs/variables.ts';
import { Repository, type RevisionField } from '../upgrade/repository.ts';
import { readChange } from './read-change.ts';

const SINCE: RevisionField = {
  path: 'since',
  expected: 'a git revision, such as origin/main',
  withoutRepository: text`Commit the project to a git repository, or scan without ${arg('since')}.`,
  example: arg('since', 'HEAD~1'),
};
const CACHE_BYTES_MAX = 100 * 1024 ** 2;

interface Stored<Value> {
  readonly value: Value;
  readonly inputs: Inputs;
  readonly variables: VariableDigests;
}

export async function findBase(spec: TestbedSpec, revision: string): Promise<BaseRevision> {
  const directory = realpathSync(spec.directory);
  const repository = await Repository.containing(directory, revision, SINCE);
  const commit = await repository.mergeBaseOf(await repository.commitOf(revision));
  const changed = [...(await repository.changedFiles(commit)), ...(await repository.untrackedFiles())];
  return {
    commit,
    versionsOf: async (path) => {
      const name = isFile(path) ? relative(repository.root, realpathSync(path)) : '';
      if (!changed.includes(name)) return undefined;
      const earlierText = await repository.textOf(commit, name);
      if (earlierText === '') return undefined;
      const earlier = parseDocument(earlierText);
      return [earlier.errors.length > 0 ? null : earlier.toJS(), parseDocument(readFileSync(path, 'utf8')).toJS()];
    },
    readChange: (request) =>
      readChange({ ...request, repository, commit, directory, changed, commands: spec.commands }),
    cacheEntry: (key, old) => cacheEntry(JSON.stringify([packageJson.version, old.directory, key]), old, spec),
  };
}

function cacheEntry<Value>(key: string, old: OldVersion, spec: TestbedSpec): CacheEntry<Value> {
  const [startMs, cache] = [Date.now() + 1, writableCache(process.env)];
  const options = { directory: join(cache ?? '', 'bases'), nowMs: Date.now, totalBytesMax: CACHE_BYTES_MAX };
  const slot = cache === undefined ? undefined : createFileCheckpointStore(options).slot(key);
  // The revision may share the migration of the work tree, but only if it has the same inputs itself.
  const isInput = (path: string): boolean =>
    !isWithin(old.newRoot, path) || PACKAGES.test(path) || ENV_FILE.test(path) || ownInputs.has(path);
  let inputs: Inputs = [];
  return {
    read: async () => {
      const stored = (await slot?.read()) as Stored<Value> | undefined;
      if (stored === undefined || !areUnchanged(stored.inputs)) return undefined;
      if (mayReadChangedVariable(stored.variables, stored.inputs, { ...spec, directory: old.root })) return undefined;
      inputs = stored.inputs;
      return stored.value;
    },
    write: async (value, used) => {
      const known = new Set(inputs.map(([path]) => path));
      const added = used.filter((path) => !known.has(path) && isInput(path));
      inputs = [...inputs, ...inputsAsOf(added, startMs)];
      // A full disk costs only the next call its time.
      await slot?.write({ value, inputs, variables: variableDigests(spec) } satisfies Stored<Value>).catch(() => {});
    },
  };
}
