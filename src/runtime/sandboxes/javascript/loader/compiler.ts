/** Compiles each source file once per thread. */
import { isBuiltin } from 'node:module';
import { basename, dirname } from 'node:path';
import { runInThisContext } from 'node:vm';
import type { FileCoverage } from '../../../../kernel/code-coverage.ts';
import { NotSimulatable } from '../../../../kernel/sandbox.ts';
import { type ImportKind, isTypeScript, Resolver, readText } from './resolve.ts';
import { type TransformedModule, transformModule } from './transform.ts';
import { compileTypeScript } from './typescript.ts';

/** A location from which specifiers are resolved. */
export interface Importer {
  readonly path: string;
  readonly resolved: Record<ImportKind, Map<string, Resolved>>;
}

export interface CompiledModule extends Importer, Omit<TransformedModule, 'code' | 'sites'> {
  readonly directory: string;
  readonly evaluate: (this: unknown, ...parameters: unknown[]) => unknown;
}

/** A file, the name of a built-in module without `node:`, or undefined if there is no such module. */
type Resolved = CompiledModule | string | undefined;

interface CompilerOptions {
  /** Specifiers that the realm provides like built-in modules. */
  readonly provided?: readonly string[];
  /** See `transformModule`. */
  readonly isInstrumented?: boolean;
  /** Selects the files whose coverage is recorded. */
  readonly isCovered?: (path: string) => boolean;
}

export class Compiler {
  private readonly options: CompilerOptions;
  private readonly resolver = new Resolver();
  private readonly modules = new Map<string, CompiledModule>();
  private readonly asynchronous = new Map<CompiledModule, boolean>();
  private readonly coverage: FileCoverage[] = [];

  constructor(options: CompilerOptions = {}) {
    this.options = options;
  }

  /** Compiles a file and everything that it visibly imports, so that no step has to wait for the compiler. */
  compileEntry(path: string): CompiledModule {
    const entry = this.compile(path);
    for (const importer of this.modules.values()) {
      for (const specifier of importer.imports) this.resolve(specifier, importer, 'import');
      for (const { specifier, kind } of importer.lazyImports) {
        try {
          this.resolve(specifier, importer, kind);
        } catch {
          // The program may never reach this import. If it does, `resolve` throws again.
        }
      }
    }
    return entry;
  }

  /** Whether the file is part of the program. */
  has(path: string): boolean {
    return this.modules.has(path);
  }

  paths(): Iterable<string> {
    return this.modules.keys();
  }

  /** See `Sandbox.takeCoverage`. */
  takeCoverage(): FileCoverage[] {
    const files = this.coverage.flatMap((file) => (file.ran.includes(1) ? { ...file, ran: file.ran.slice() } : []));
    for (const { ran } of this.coverage) ran.fill(0);
    return files;
  }

  importerAt(path: string): Importer {
    return this.modules.get(path) ?? { path, resolved: { import: new Map(), require: new Map() } };
  }

  /** Throws `NotSimulatable` if the file exists but cannot be compiled. */
  resolve(specifier: string, importer: Importer, kind: ImportKind): Resolved {
    const cache = importer.resolved[kind];
    const cached = cache.get(specifier);
    if (cached !== undefined || cache.has(specifier)) return cached;
    const isProvided = isBuiltin(specifier) || this.options.provided?.includes(specifier) === true;
    const path = isProvided ? undefined : this.resolver.resolve(specifier, importer.path, kind);
    const builtin = isProvided ? specifier.replace(/^node:/, '') : undefined;
    cache.set(specifier, path === undefined ? builtin : this.compile(path));
    return cache.get(specifier);
  }

  /** Whether the module or one of its static imports uses top-level await. */
  isAsynchronous(root: CompiledModule): boolean {
    let result = this.asynchronous.get(root);
    if (result === undefined) {
      const graph = new Set([root]);
      for (const importer of graph) {
        for (const specifier of importer.imports) {
          const imported = this.resolve(specifier, importer, 'import');
          if (typeof imported === 'object') graph.add(imported);
        }
      }
      result = [...graph].some(({ hasTopLevelAwait }) => hasTopLevelAwait);
      this.asynchronous.set(root, result);
    }
    return result;
  }

  private compile(path: string): CompiledModule {
    const cached = this.modules.get(path);
    if (cached !== undefined) return cached;
    if (path.endsWith('.node')) throw new NotSimulatable(`it loads the native add-on ${basename(path)}`);
    try {
      const flags = this.options.isCovered?.(path) === true ? unusedGlobalName() : undefined;
      const { code, sites, ...properties } = this.transform(path, flags);
      if (sites.length > 0) {
        // A global constant is also visible to a function that the program rebuilds from its source text.
        const ran = runInThisContext(`const ${flags}=new Uint8Array(${sites.length});${flags}`) as Uint8Array;
        this.coverage.push({ path, sites, ran });
      }
      const evaluate = runInThisContext(code, { filename: path }) as CompiledModule['evaluate'];
      const compiled = { ...properties, ...this.importerAt(path), directory: dirname(path), evaluate };
      this.modules.set(path, compiled);
      return compiled;
    } catch (error) {
      throw new NotSimulatable(`${path} cannot be compiled: ${(error as Error).message}${quoteLine(path, error)}`);
    }
  }

  private transform(path: string, flags: string | undefined): TransformedModule {
    const text = readText(path);
    if (path.endsWith('.json')) return transformModule(`module.exports=JSON.parse(${JSON.stringify(text)})`, false);
    const source = isTypeScript(path)
      ? compileTypeScript(text, this.resolver.tsconfig(path)?.config.compilerOptions)
      : text;
    return transformModule(source, this.resolver.isDeclaredModule(path), { ...this.options, flags });
  }
}

const QUOTED_LENGTH_MAX = 120;

/** Acorn and Sucrase both give a syntax error a `loc`. */
function quoteLine(path: string, error: unknown): string {
  const { loc } = error as { readonly loc?: { readonly line: number } };
  const text = loc && readText(path).split('\n')[loc.line - 1]?.trim();
  return text ? ` in \`${text.slice(0, QUOTED_LENGTH_MAX)}\`` : '';
}

let globalNames = 0;

/** Another copy of this module may have declared names in the same realm. */
function unusedGlobalName(): string {
  for (;;) {
    const name = `$quorateRan${globalNames++}`;
    if (runInThisContext(`typeof ${name}`) === 'undefined') return name;
  }
}
