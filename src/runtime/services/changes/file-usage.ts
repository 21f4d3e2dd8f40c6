/** Sorts the changed files by what the traced processes have done with them. */
import { realpathSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import type { FileUsage } from '../../../kernel/services/code-change.ts';
import type { OldVersion } from '../../../kernel/services/versions.ts';
import { MARKDOWN } from '../../files/code-fingerprint.ts';
import { isFile } from '../../files/find-program.ts';
import { isWithin } from '../host/files/entries.ts';
import { PACKAGES } from '../inputs/traced-files.ts';
import { findUnbuilt } from '../upgrade/compare-versions.ts';
import { LOCK_FILE, MANIFEST } from '../upgrade/old-version.ts';
import { INCIDENTAL, VersionPair } from '../upgrade/version-pair.ts';
import { languageOf } from './languages.ts';
import { namedAmong } from './named-files.ts';

const HIDDEN = /(?:^|\/)\./;

/** The names are relative to `root`. */
export interface ChangedNames {
  readonly root: string;
  readonly directory: string;
  /** Absent if the revision does not run. */
  readonly old: OldVersion | undefined;
  readonly sources: readonly string[];
  /** The ignored files that differ, such as those of a build. */
  readonly outputs: readonly string[];
  readonly unrelated: ReadonlySet<string>;
  readonly projectFiles: () => Promise<readonly string[]>;
}

export async function usageOf(change: ChangedNames, paths: readonly string[] | undefined): Promise<FileUsage> {
  const { root, directory, old, sources, outputs, unrelated } = change;
  if (paths === undefined) return { used: [...sources, ...outputs], unloaded: [], named: [], unread: [] };
  const versions = new VersionPair({ directory, root, newRoot: root, changedFiles: sources });
  const traced = new Set(paths.map((path) => resolve(path) + (path.endsWith('/') ? '/' : '')));
  const files = [...traced]
    .filter((path) => !INCIDENTAL.test(path) && isFile(path))
    .map((path) => realpathSync.native(path));
  const loaded = new Set(files.flatMap((path) => [versions.nameOf(path) ?? [], versions.sourceOf(path) ?? []].flat()));
  // A manifest takes effect without being read, and a deleted file through the list of its folder.
  const isUsed = (name: string, path = join(root, name)): boolean =>
    loaded.has(name) ||
    traced.has(path) ||
    ((LOCK_FILE.test(name) || MANIFEST.test(name)) && sources.includes(name) && !unrelated.has(name)) ||
    (!isFile(path) && !MARKDOWN.test(name) && traced.has(`${dirname(path)}/`));
  const used = [...sources, ...outputs].filter((name) => isUsed(name));
  const unread = sources.filter((name) => !used.includes(name) && !unrelated.has(name));

  const project = [...loaded].filter((name) => !PACKAGES.test(`/${name}`));
  const languages = new Set(project.flatMap((name) => languageOf(name) ?? []));
  const isScript = (name: string): boolean => languages.has(languageOf(name) ?? '');
  const own = unread.filter(
    (name) => !MARKDOWN.test(name) && !HIDDEN.test(name) && isInUsedProject(join(root, name), directory, traced),
  );
  const unloaded = own.filter((name) => isFile(join(root, name)) && !isBuiltIn(name, change, loaded, isScript));
  // The output of a script is compared by its syntax, but a process may also read a data file beside its build.
  const candidates = own.filter((name) => unloaded.includes(name) || !isScript(name) || !isFile(join(root, name)));
  const others = candidates.length === 0 ? [] : (await change.projectFiles()).filter(isScript);

  const loads = { oldService: old ? loaded : new Set<string>(), newService: loaded, notServed: unread, unread };
  const shown = (name: string): string => relative(directory, join(root, name));
  const runsBuild = outputs.some((name) => loaded.has(name));
  return {
    used,
    unloaded,
    named: namedAmong(candidates, root, { loaded: project.filter(isScript), others }),
    unread: runsBuild ? [] : unread.filter((name) => !unloaded.includes(name)),
    unbuilt: await findUnbuilt(old ?? versions.old, loads, used.length > 0, shown),
  };
}

/**
 * A source of a build has run if its output has. The sources of a bundle or a compiled program cannot be told apart. A
 * compiler that writes one script for each script includes no other file.
 */
function isBuiltIn(
  name: string,
  { sources, outputs }: ChangedNames,
  loaded: ReadonlySet<string>,
  isScript: (name: string) => boolean,
): boolean {
  const isOutputOf = (source: string, output: string): boolean => isScript(output) && stemOf(output) === stemOf(source);
  const own = outputs.filter((output) => isOutputOf(name, output));
  const shared = outputs.filter((output) =>
    isScript(name) ? isScript(output) : !sources.some((source) => isOutputOf(source, output)),
  );
  return (own.length > 0 ? own : shared).some((output) => loaded.has(output));
}

/** A monorepo has other projects beside the folder of the test. One counts if a process has used any path in it. */
function isInUsedProject(path: string, directory: string, traced: ReadonlySet<string>): boolean {
  if (isWithin(directory, path) || isWithin(dirname(path), directory)) return true;
  let project = dirname(path);
  while (!isWithin(dirname(project), directory)) project = dirname(project);
  return [...traced].some((each) => isWithin(project, each));
}

function stemOf(name: string): string {
  return basename(name, extname(name));
}
