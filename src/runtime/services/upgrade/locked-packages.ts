/**
 * Compares two versions of a lock file or a manifest. A release, a further package or a change to the development
 * packages changes the file, but no package of the old service.
 */
import { basename } from 'node:path';
import { parse } from 'smol-toml';
import * as z from 'zod';

type Packages = Map<string, string>;

const table = z.record(z.string(), z.unknown()).default({});
const NPM_LOCK = z.object({
  packages: z.record(
    z.string(),
    z.object({
      version: z.string().optional(),
      resolved: z.string().optional(),
      dev: z.boolean().optional(),
      dependencies: table,
    }),
  ),
});
const NPM_MANIFEST = z.object({
  dependencies: table,
  devDependencies: table,
  optionalDependencies: table,
  peerDependencies: table,
  overrides: table,
  resolutions: table,
  pnpm: table,
});
const dependencies = z.array(z.object({ name: z.string() }));
const groups = z.record(z.string(), dependencies).default({});
/** uv lists the dependencies of each package, and Poetry 2 its `groups`. */
const PYTHON_LOCK = z.object({
  package: z.array(
    z.object({
      name: z.string(),
      version: z.string().optional(),
      source: table,
      dependencies: dependencies.catch([]),
      'optional-dependencies': groups,
      'dev-dependencies': groups,
      groups: z.array(z.string()).optional(),
    }),
  ),
});
/** The group that both tools use for `add --dev`. Any other group may contain the server. */
const DEVELOPMENT = 'dev';

const READERS: Readonly<Record<string, (text: string) => Packages>> = {
  'package-lock.json': readNpmLock,
  'package.json': readNpmManifest,
  'uv.lock': readPythonLock,
  'poetry.lock': readPythonLock,
};

/** False for a format that is not known. */
export function keepsPackages(name: string, before: string, after: string): boolean {
  const [old, current] = [packagesOf(name, before), packagesOf(name, after)];
  if (old === undefined || current === undefined) return false;
  // npm may install another version of a dependency inside an old package.
  const isInOldPackage = (path: string): boolean =>
    !old.has(path) && old.has(path.replace(/(.*)\/node_modules\/.*/, '$1'));
  return [...old].every(([key, value]) => current.get(key) === value) && ![...current.keys()].some(isInOldPackage);
}

function packagesOf(name: string, text: string): Packages | undefined {
  try {
    return READERS[basename(name)]?.(text);
  } catch {
    return undefined;
  }
}

/** The project's own entry is left out. */
function readNpmLock(text: string): Packages {
  const { '': project, ...packages } = NPM_LOCK.parse(JSON.parse(text)).packages;
  const needed = Object.entries(packages).filter(([, { dev }]) => !dev || !hasProductionPackages(project));
  return new Map(needed.map(([path, { version, resolved }]) => [path, `${version} ${resolved}`]));
}

function readNpmManifest(text: string): Packages {
  const { dependencies: direct, devDependencies, ...others } = NPM_MANIFEST.parse(JSON.parse(text));
  const ranges = Object.entries(hasProductionPackages({ dependencies: direct }) ? direct : devDependencies);
  return new Map([...ranges, ['', others] as const].map(([name, range]) => [name, JSON.stringify(range)]));
}

function readPythonLock(text: string): Packages {
  const all = PYTHON_LOCK.parse(parse(text)).package;
  const projects = all.filter(({ source }) => (source.editable ?? source.virtual) !== undefined);
  const needed = new Set(projects.length > 0 ? projects : all.filter((each) => each.groups?.join() !== DEVELOPMENT));
  // The loop also visits the packages that it adds.
  for (const each of needed) {
    const { [DEVELOPMENT]: _, ...otherGroups } = each['dev-dependencies'];
    const lists = [each.dependencies, ...Object.values(each['optional-dependencies']), ...Object.values(otherGroups)];
    const names = new Set(lists.flat().map(({ name }) => name));
    for (const other of all) if (names.has(other.name)) needed.add(other);
  }
  const entries = [...needed].filter(({ source }) => (source.editable ?? source.virtual) !== '.');
  return new Map(entries.map((each) => [`${each.name} ${each.version}`, JSON.stringify(each.source)]));
}

/** A project that bundles its code may list all of its packages for development. */
function hasProductionPackages(project: { readonly dependencies: object } | undefined): boolean {
  return Object.keys(project?.dependencies ?? {}).length > 0;
}
