/**
 * Collects the license texts of all third-party code and data in the bundles, from esbuild's metafiles. There are three
 * sources:
 *
 * - a package in `node_modules`, with every license and NOTICE file in it, which covers the code that it vendors;
 * - a package that such a package has already bundled, according to its source maps. Its text is in `licenses/`;
 * - a folder of this repository that has its own license file, with the README that credits the authors.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, resolve } from 'node:path';
import type { Metafile } from 'esbuild';

export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt';

const EMBEDDED_LICENSES = 'scripts/build/licenses';
const LICENSE_FILE = /^(?:licen[sc]e|copying)(?:[-._].*)?(?<!\.(?:[cm]?[jt]s|json|map))$/i;
const NOTICE_FILE = /^(?:notice|third[-_]?party[-_]?notices)(?:\.md|\.txt)?$/i;
/** The folder and the name of the innermost package on a path. */
const PACKAGE = /^(?:.*\/)?node_modules\/((?:@[^/]+\/)?[^/]+)/;
const RULE = '='.repeat(80);

interface Component {
  readonly title: string;
  readonly folder: string;
  /** Paths from `folder`. */
  readonly files: readonly string[];
}

/** The metafiles' paths must be relative to `root`. Throws if a bundled package has no license text. */
export function thirdPartyNotices(root: string, metafiles: readonly Metafile[]): string {
  const inputs = metafiles
    .flatMap(({ outputs }) => Object.values(outputs))
    .flatMap((output) => Object.entries(output.inputs))
    .flatMap(([path, { bytesInOutput }]) => (bytesInOutput > 0 ? [path] : []));
  const ofPackages = inputs.filter((path) => PACKAGE.test(path));
  const ownFolders = distinct(inputs.filter((path) => !PACKAGE.test(path)).flatMap(ancestorsOf));
  const components = [
    ...distinct(ofPackages.map((path) => PACKAGE.exec(path)?.[0] ?? '')).map((folder) =>
      installedPackage(resolve(root, folder)),
    ),
    ...distinct(ofPackages.flatMap((path) => embeddedNames(resolve(root, path)))).map((name) =>
      embeddedPackage(root, name),
    ),
    ...ownFolders.flatMap((folder) => licensedFolder(root, folder)),
  ];
  const introduction = 'quorate contains the following third-party software and data, under their own licenses.';
  return `${[introduction, ...distinct(components.map(renderComponent))].join('\n\n')}\n`;
}

function distinct(texts: readonly string[]): string[] {
  return [...new Set(texts)].sort();
}

/** Excludes the root, whose license is quorate's. */
function ancestorsOf(path: string): string[] {
  const folder = posix.dirname(path);
  return folder === posix.dirname(folder) ? [] : [folder, ...ancestorsOf(folder)];
}

function installedPackage(folder: string): Component {
  const manifest = readFileSync(join(folder, 'package.json'), 'utf8');
  const { name, version, license } = JSON.parse(manifest) as { name: string; version: string; license?: unknown };
  const files = legalFilesIn(folder);
  if (!files.some((file) => !file.includes('/') && LICENSE_FILE.test(file))) {
    throw new Error(
      `${name} ${version} is bundled, but ${folder} has no license file. Replace the package, or do not bundle it.`,
    );
  }
  return { title: `${name} ${version}${typeof license === 'string' ? ` (${license})` : ''}`, folder, files };
}

/** The license and NOTICE files of a package, without those of its dependencies. The top-level files come first. */
function legalFilesIn(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  const files = entries.filter(
    (each) => each.isFile() && (LICENSE_FILE.test(each.name) || NOTICE_FILE.test(each.name)),
  );
  const nested = entries
    .filter((each) => each.isDirectory() && each.name !== 'node_modules')
    .flatMap(({ name }) => legalFilesIn(join(folder, name)).map((file) => `${name}/${file}`));
  return [...files.map(({ name }) => name).sort(), ...nested.sort()];
}

function embeddedNames(file: string): string[] {
  // WebAssembly has no source map.
  if (file.endsWith('libpg-query.js')) return ['libpg_query', 'postgresql'];
  if (!existsSync(`${file}.map`)) return [];
  const { sources = [] } = JSON.parse(readFileSync(`${file}.map`, 'utf8')) as { sources?: readonly string[] };
  return sources.flatMap((source) => PACKAGE.exec(source)?.[1] ?? []);
}

function embeddedPackage(root: string, name: string): Component {
  // Uploads to claude.ai reportedly fail for a path with `@`.
  const file = `${name.replace('@', '')}.txt`;
  const path = join(root, EMBEDDED_LICENSES, file);
  if (!existsSync(path)) {
    throw new Error(
      `${name} is embedded in a bundled package, but has no license file. Add its license as ${EMBEDDED_LICENSES}/${file}.`,
    );
  }
  return {
    title: `${name} (embedded in another package)`,
    folder: dirname(path),
    files: [posix.basename(`${name}.txt`)],
  };
}

function licensedFolder(root: string, path: string): Component[] {
  const folder = resolve(root, path);
  // The modules that plugins create have no folder.
  const names = existsSync(folder) ? readdirSync(folder).sort() : [];
  const licenses = names.filter((name) => LICENSE_FILE.test(name));
  const credits = names.filter((name) => name === 'README.md' || NOTICE_FILE.test(name));
  return licenses.length === 0 ? [] : [{ title: path, folder, files: [...credits, ...licenses] }];
}

function renderComponent({ title, folder, files }: Component): string {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n').trimEnd();
  return [`${RULE}\n${title}\n${RULE}`, ...files.map((file) => `--- ${file}\n\n${read(file)}`)].join('\n\n');
}
