/** Compares the files that the processes of an upgrade have loaded with the files that have changed. */

import { readFileSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import type { LoadedFile, OldVersion, VersionComparison } from '../../../kernel/services/versions.ts';
import { MARKDOWN } from '../../files/code-fingerprint.ts';
import { fileIdentity } from '../../files/file-identity.ts';
import { isFile } from '../../files/find-program.ts';
import { isWithin } from '../host/files/entries.ts';
import { ENV_FILE } from '../host/isolation/variables.ts';
import { isByproduct } from '../inputs/traced-files.ts';
import { readUpMigration } from '../migration-tools/read-scripts.ts';
import { UP_MIGRATION } from '../migration-tools/tool.ts';
import { LOCK_FILE, MANIFEST, packageFolders } from './old-version.ts';
import { Repository } from './repository.ts';
import { INCIDENTAL, VersionPair } from './version-pair.ts';

/** The folder and the name of the innermost package of a module. */
const NODE_MODULE = /^(.*\bnode_modules\/((?:@[^/]+\/)?[^/]+))\/.*\.(?:[cm]?[jt]s|wasm)$/;

/** The names that each role has loaded, relative to the root of its version. */
interface Loads {
  readonly oldService: ReadonlySet<string>;
  readonly newService: ReadonlySet<string>;
  /** The changed files that a build may have read instead. */
  readonly notServed: readonly string[];
  readonly unread: readonly string[];
}

/** `testFiles` apply to both versions. Only their names are compared, because a path may lead through a symbolic link. */
export async function compareVersions(
  old: OldVersion,
  all: readonly LoadedFile[],
  testFiles: readonly string[],
): Promise<VersionComparison> {
  const { root, newRoot } = old;
  const versions = new VersionPair(old);
  const loaded = all.filter(({ path }) => !INCIDENTAL.test(path) && isFile(path));
  const namesOf = (files: readonly LoadedFile[]): Set<string> =>
    new Set(files.flatMap(({ path }) => [versions.nameOf(path) ?? [], versions.sourceOf(path) ?? []].flat()));
  const service = loaded.filter(({ isMigration }) => !isMigration);
  const [read, served] = [namesOf(loaded), namesOf(service)];
  const changed = old.changedFiles.filter(
    (name) => !name.split('/').some(isByproduct) && !testFiles.some((path) => basename(path) === basename(name)),
  );
  const loads: Loads = {
    oldService: namesOf(service.filter(({ isOld }) => isOld)),
    newService: namesOf(service.filter(({ isOld }) => !isOld)),
    notServed: changed.filter((name) => !served.has(name)),
    unread: changed.filter((name) => !read.has(name)),
  };
  const isAdded = (name: string): boolean => !isFile(join(root, name));
  const differing = loaded.filter(({ path }) => versions.differs(path));
  const hasServiceChange = differing.some(({ isMigration }) => !isMigration);
  const migrationFiles = [...namesOf(differing.filter(({ isOld }) => !isOld))].filter((name) => !served.has(name));
  const shown = (name: string): string => relative(join(newRoot, relative(root, old.directory)), join(newRoot, name));
  const unbuilt = service.length > 0 ? await findUnbuilt(old, loads, hasServiceChange, shown) : undefined;
  return {
    hasChange: differing.length > 0,
    hasRemoval: changed.some((name) => !isFile(join(newRoot, name)) || LOCK_FILE.test(name) || MANIFEST.test(name)),
    runsBuild: differing.some(({ path }) => !old.changedFiles.includes(versions.nameOf(path) ?? '')),
    unread: loads.unread.map(shown),
    migrationFiles: migrationFiles.sort((a, b) => Number(isAdded(b)) - Number(isAdded(a))).map(shown),
    migrationScripts: migrationFiles.flatMap((name) =>
      isAdded(name) && UP_MIGRATION.test(basename(name)) ? readUpMigration(join(newRoot, name)) : [],
    ),
    unbuilt,
  };
}

/** As in make, an output is out of date if it is older than a source. Any changed file may be such a source. */
export async function findUnbuilt(
  { root, newRoot }: OldVersion,
  loads: Loads,
  hasServiceChange: boolean,
  shown: (name: string) => string,
): Promise<VersionComparison['unbuilt']> {
  const [notServed = [], unread = []] = [loads.notServed, loads.unread].map((names) =>
    names.filter((name) => !MARKDOWN.test(name) && !LOCK_FILE.test(name)),
  );
  if (notServed[0] === undefined) return undefined;
  const repository = await Repository.containing(newRoot, 'HEAD');
  const packages = packageFolders(newRoot, await repository.untrackedEntries());
  const isPackaged = (name: string): boolean => packages.some((folder) => isWithin(folder, name));
  const sources = new Set((await repository.currentFiles()).filter((name) => !isPackaged(name)));
  const locks = [...sources].filter((name) => LOCK_FILE.test(name) && isFile(join(newRoot, name)));
  const locked = locks.map((name) => readFileSync(join(newRoot, name), 'latin1')).join();
  const isOutput = (name: string): boolean =>
    [root, newRoot].every((each) => isFile(join(each, name))) &&
    (isPackaged(name) ? isGeneratedModule(name, newRoot, locked) : !sources.has(name) && !ENV_FILE.test(name));
  const shared = [...loads.oldService].find(
    (name) => isOutput(name) && fileIdentity(join(root, name)) === fileIdentity(join(newRoot, name)),
  );
  if (shared !== undefined) return { reason: 'shared', output: shown(shared), source: shown(notServed[0]) };
  const ageOf = (name: string): number => -(statSync(join(newRoot, name), { throwIfNoEntry: false })?.mtimeMs ?? 0);
  const [output] = [...loads.newService].filter(isOutput).sort((a, b) => ageOf(a) - ageOf(b));
  const source = unread.find((name) => output === undefined || ageOf(name) < ageOf(output));
  if (source === undefined) return undefined;
  if (output !== undefined) return { reason: 'stale', output: shown(output), source: shown(source) };
  const runsSources = hasServiceChange || [...loads.newService].some((name) => sources.has(name));
  return runsSources ? undefined : { reason: 'outside', source: shown(source) };
}

/** No package manager has installed the module: its package has no manifest, or the lock files do not name it. */
function isGeneratedModule(name: string, root: string, locked: string): boolean {
  const [, folder, owner] = NODE_MODULE.exec(name) ?? [];
  if (folder === undefined || owner === undefined || owner === '.cache') return false;
  return owner.startsWith('.') || !isFile(join(root, folder, 'package.json')) || !(locked || owner).includes(owner);
}
