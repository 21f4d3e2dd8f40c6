/** Compares two versions of a lock file. A release or a further package changes it, but no package of the old version. */
import { basename } from 'node:path';
import { parse } from 'smol-toml';
import * as z from 'zod';

const NPM = z.object({
  packages: z.record(z.string(), z.object({ version: z.string().optional(), resolved: z.string().optional() })),
});
/** uv and Poetry. */
const PYTHON = z.object({
  package: z.array(
    z.object({
      name: z.string(),
      version: z.string().optional(),
      source: z.record(z.string(), z.unknown()).default({}),
    }),
  ),
});

/** False for a format that is not known. */
export function keepsPackages(name: string, before: string, after: string): boolean {
  const [old, current] = [packagesOf(name, before), packagesOf(name, after)];
  if (old === undefined || current === undefined) return false;
  // npm may install another version of a dependency inside an old package.
  const isInOldPackage = (path: string): boolean =>
    !old.has(path) && old.has(path.replace(/(.*)\/node_modules\/.*/, '$1'));
  return [...old].every(([key, value]) => current.get(key) === value) && ![...current.keys()].some(isInOldPackage);
}

/** The project's own entry is left out. */
function packagesOf(name: string, text: string): Map<string, string> | undefined {
  try {
    if (basename(name) === 'package-lock.json') {
      const entries = Object.entries(NPM.parse(JSON.parse(text)).packages).filter(([path]) => path !== '');
      return new Map(entries.map(([path, each]) => [path, JSON.stringify(each)]));
    }
    if (!['uv.lock', 'poetry.lock'].includes(basename(name))) return undefined;
    const entries = PYTHON.parse(parse(text)).package.filter(
      ({ source }) => (source.editable ?? source.virtual) !== '.',
    );
    return new Map(entries.map((each) => [`${each.name} ${each.version}`, JSON.stringify(each.source)]));
  } catch {
    return undefined;
  }
}
