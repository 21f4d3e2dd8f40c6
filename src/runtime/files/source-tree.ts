/**
 * Finds the source files of a program under test. Its imports cannot be observed in every language and mode, so all
 * source files of its project count.
 */

import { type Dirent, existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isInside } from './is-inside.ts';

const SOURCE_NAME = /\.(?:[cm]?[jt]sx?|py|go|rb|php|java|kt|cs|rs|sql|prisma)$/;
/** These files pin the dependencies, which are not read. */
const MANIFEST_NAME =
  /^(?:go\.(?:mod|sum)|(?:package|package-lock|tsconfig)\.json|(?:yarn|uv|poetry)\.lock|pnpm-lock\.yaml|pyproject\.toml|requirements\.txt)$/;
const SKIPPED_DIRECTORY = /^(?:\..*|node_modules|__pycache__|site-packages)$/;
const PROJECT_MARKERS = ['package.json', 'go.mod', 'pyproject.toml'];
/** Bounds the work if the project is, for example, a home directory. */
const ENTRIES_MAX = 20_000;

export function isSourceName(path: string): boolean {
  return SOURCE_NAME.test(path);
}

/**
 * The nearest directory with a project manifest from `start` up to `base`, or else `start`. The result is relative to
 * `base`, and undefined if `start` is outside it.
 */
export function findProjectRoot(start: string, base: string): string | undefined {
  const path = resolve(base, start);
  if (!isInside(base, path)) return undefined;
  const route = relative(base, path) || '.';
  for (let folder = route; ; folder = dirname(folder)) {
    if (PROJECT_MARKERS.some((marker) => existsSync(join(base, folder, marker)))) return folder;
    if (folder === dirname(folder)) return route;
  }
}

/** The source files and manifests under `root`, relative to it and in breadth-first order. Links to directories are not followed. */
export function listSources(root: string): string[] {
  const sources: string[] = [];
  const folders = [''];
  let visited = 0;
  for (const folder of folders) {
    for (const entry of sortedEntries(join(root, folder))) {
      if (++visited > ENTRIES_MAX) return sources;
      const { name } = entry;
      if (!entry.isDirectory()) {
        if (isSourceName(name) || MANIFEST_NAME.test(name)) sources.push(join(folder, name));
      } else if (!SKIPPED_DIRECTORY.test(name)) folders.push(join(folder, name));
    }
  }
  return sources;
}

function sortedEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).sort((left, right) => (left.name < right.name ? -1 : 1));
  } catch {
    // A missing or unreadable directory has no sources.
    return [];
  }
}

export function repositoryOf(start: string): string | undefined {
  for (let folder = start; folder !== dirname(folder); folder = dirname(folder))
    if (existsSync(join(folder, '.git'))) return folder;
  return undefined;
}
