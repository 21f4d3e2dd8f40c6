/**
 * Resolves module specifiers to files. It accepts the union of what Node.js and tsx accept: extensions are optional, and
 * `./a.js` may name `./a.ts`.
 */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createPathsMatcher, getTsconfig, type TsConfigResult } from 'get-tsconfig';
import { type PathConditions, type PathConditionsMap, resolveExports, resolveImports } from 'resolve-pkg-maps';

export type ImportKind = 'import' | 'require';

interface Manifest {
  readonly directory: string;
  readonly name?: string;
  readonly type?: string;
  readonly main?: string;
  readonly exports?: PathConditions;
  readonly imports?: PathConditionsMap;
}

const EXTENSIONS = ['.js', '.json', '.node', '.ts', '.mts', '.cts'];
const TYPESCRIPT_EXTENSIONS = ['.ts', ...EXTENSIONS];

export function isTypeScript(path: string): boolean {
  return /\.[cm]?ts$/.test(path);
}

export class Resolver {
  private readonly manifests = new Map<string, Manifest | undefined>();
  private readonly tsconfigs = new Map<string, unknown>();

  /** Returns the real path of the file, or undefined if there is none. */
  resolve(specifier: string, importer: string, kind: ImportKind): string | undefined {
    const prefersTypeScript = isTypeScript(importer);
    const path = specifier.startsWith('file:') ? fileURLToPath(specifier) : specifier;
    if (isAbsolute(path) || /^\.\.?(?:\/|$)/.test(path)) {
      return this.resolvePath(resolve(dirname(importer), path), prefersTypeScript);
    }
    const tsconfig = prefersTypeScript ? this.tsconfig(importer) : undefined;
    for (const candidate of (tsconfig && createPathsMatcher(tsconfig)?.(specifier)) ?? []) {
      const file = this.resolvePath(candidate, true);
      if (file !== undefined) return file;
    }
    return specifier.startsWith('#')
      ? this.resolvePrivate(specifier, importer, kind)
      : this.resolvePackage(specifier, importer, kind);
  }

  /** Resolves an absolute path to a file, to a file with an added extension, or to the entry point of a directory. */
  resolvePath(path: string, prefersTypeScript = false): string | undefined {
    const file = findFile(path, prefersTypeScript);
    if (file !== undefined) return file;
    const main = this.manifest(path)?.main;
    const bases = main === undefined ? ['index'] : [main, join(main, 'index'), 'index'];
    return bases.map((base) => findFile(join(path, base), prefersTypeScript)).find((found) => found !== undefined);
  }

  /** Whether the extension or the enclosing package declares the file to be an ES module. */
  isDeclaredModule(path: string): boolean {
    return /\.m[jt]s$/.test(path) || (!/\.c[jt]s$/.test(path) && this.enclosingPackage(path)?.type === 'module');
  }

  tsconfig(path: string): TsConfigResult | undefined {
    try {
      return getTsconfig(dirname(path), 'tsconfig.json', this.tsconfigs) ?? undefined;
    } catch {
      // Node.js runs TypeScript without reading the file, so a broken `extends` must not prevent a simulation.
      return undefined;
    }
  }

  private resolvePrivate(specifier: string, importer: string, kind: ImportKind): string | undefined {
    const { imports, directory = '' } = this.enclosingPackage(importer) ?? {};
    const target = imports && firstTarget(() => resolveImports(imports, specifier, conditions(kind)));
    return target === undefined ? undefined : this.resolve(target, join(directory, 'package.json'), kind);
  }

  private resolvePackage(specifier: string, importer: string, kind: ImportKind): string | undefined {
    const [, name = '', subpath = ''] = /^((?:@[^/]+\/)?[^/]+)\/?(.*)$/.exec(specifier) ?? [];
    const own = this.enclosingPackage(importer);
    if (own?.name === name && own.exports) return resolveExported(own, subpath, kind);
    for (const directory of ancestors(importer)) {
      const manifest = this.manifest(join(directory, 'node_modules', name));
      if (manifest?.exports) return resolveExported(manifest, subpath, kind);
      const file = this.resolvePath(join(directory, 'node_modules', specifier));
      if (file !== undefined) return file;
    }
    return undefined;
  }

  private enclosingPackage(path: string): Manifest | undefined {
    for (const directory of ancestors(path)) {
      if (basename(directory) === 'node_modules') break;
      const manifest = this.manifest(directory);
      if (manifest !== undefined) return manifest;
    }
    return undefined;
  }

  private manifest(directory: string): Manifest | undefined {
    if (!this.manifests.has(directory)) {
      const path = join(directory, 'package.json');
      this.manifests.set(directory, isFile(path) ? { ...JSON.parse(readText(path)), directory } : undefined);
    }
    return this.manifests.get(directory);
  }
}

/** Reads a source file without its byte order mark. */
export function readText(path: string): string {
  return readFileSync(path, 'utf8').replace(/^\uFEFF/, '');
}

function resolveExported({ exports = {}, directory }: Manifest, subpath: string, kind: ImportKind): string | undefined {
  const target = firstTarget(() => resolveExports(exports, subpath, conditions(kind)));
  return target === undefined ? undefined : findFile(join(directory, target), false);
}

function conditions(kind: ImportKind): string[] {
  return ['node', 'module-sync', kind];
}

/** `resolve-pkg-maps` throws if a path is not exported. */
function firstTarget(lookUp: () => readonly string[]): string | undefined {
  try {
    return lookUp()[0];
  } catch {
    return undefined;
  }
}

function findFile(path: string, prefersTypeScript: boolean): string | undefined {
  const source = path.replace(/\.([cm]?)js$/, '.$1ts');
  const candidates = prefersTypeScript
    ? [source, path, ...TYPESCRIPT_EXTENSIONS.map((extension) => path + extension)]
    : [path, ...EXTENSIONS.map((extension) => path + extension), source];
  const file = candidates.find(isFile);
  return file === undefined ? undefined : realpathSync(file);
}

function isFile(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
  } catch {
    // ENOTDIR: a parent of the path is a file.
    return false;
  }
}

function* ancestors(path: string): Generator<string> {
  for (let child = path; dirname(child) !== child; child = dirname(child)) yield dirname(child);
}
