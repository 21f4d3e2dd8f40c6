/** The module instances of one process, with the semantics of `require` and `import`. */
import { fileURLToPath, pathToFileURL } from 'node:url';
import { NotSimulatable } from '../../../../kernel/sandbox.ts';
import type { CompiledModule, Compiler, Importer } from './compiler.ts';
import type { ImportKind } from './resolve.ts';

export type Exports = Record<string, unknown>;

export interface Realm {
  readonly global: Exports;
  /** Returns the exports of a built-in module, whose name has no `node:` prefix. */
  builtin(name: string): unknown;
  /** Ends the evaluation of the program. */
  refuse(error: NotSimulatable): never;
}

/** The resolver may miss a module that the real runtime finds, so callers must not report this as a crash. */
export class ModuleNotFound extends Error {
  readonly code: string;

  constructor(specifier: string, importer: string, kind: ImportKind) {
    super(`Cannot find module '${specifier}' imported from ${importer}`);
    this.code = kind === 'import' ? 'ERR_MODULE_NOT_FOUND' : 'MODULE_NOT_FOUND';
  }
}

/** The views of a module's exports that transformed code reads. */
class Importable {
  exports: Exports;
  readonly isEsm: boolean;
  private commonJsNamespace: Exports | undefined;

  constructor(exports: Exports, isEsm: boolean) {
    this.exports = exports;
    this.isEsm = isEsm;
  }

  get default(): unknown {
    return this.isEsm ? this.exports.default : this.exports;
  }

  /** The default import in a file that tsx compiles to CommonJS. */
  get interopDefault(): unknown {
    return this.isEsm || this.exports?.__esModule ? this.exports.default : this.exports;
  }

  get namespace(): Exports {
    if (this.isEsm) return this.exports;
    this.commonJsNamespace ??= Object.create(Object(this.exports), {
      default: { value: this.exports, enumerable: true },
    }) as Exports;
    return this.commonJsNamespace;
  }
}

/** Both `module` in CommonJS and `$module` in transformed code. */
class ModuleInstance extends Importable {
  readonly filename: string;
  readonly parent: ModuleInstance | null;
  loaded = false;
  readonly require: (specifier: string) => unknown;
  readonly #registry: ModuleRegistry;
  readonly #compiled: CompiledModule;
  #meta: object | undefined;

  constructor(registry: ModuleRegistry, compiled: CompiledModule, parent: ModuleInstance | null) {
    super({}, compiled.isEsm);
    this.filename = compiled.path;
    this.parent = parent;
    this.#registry = registry;
    this.#compiled = compiled;
    registry.main ??= this;
    this.require = registry.createRequire(compiled, this);
  }

  get id(): string {
    return this.parent === null ? '.' : this.filename;
  }

  get path(): string {
    return this.#compiled.directory;
  }

  get declared(): Exports {
    return this.#registry.declaredGlobals;
  }

  get meta(): object {
    this.#meta ??= {
      url: pathToFileURL(this.filename).href,
      filename: this.filename,
      dirname: this.path,
      main: this.parent === null,
      resolve: (specifier: string): string => {
        const target = this.#registry.resolve(specifier, this.#compiled, 'import');
        return typeof target === 'string' ? `node:${target}` : pathToFileURL(target.path).href;
      },
    };
    return this.#meta;
  }

  link(specifier: string): Importable {
    return this.#registry.load(this.#registry.resolve(specifier, this.#compiled, 'import'), this);
  }

  async import(specifier: unknown): Promise<Exports> {
    await Promise.resolve();
    const target = this.#registry.resolve(String(specifier), this.#compiled, 'import');
    if (typeof target !== 'string') await this.#registry.loadAsynchronously(target, this, new Set());
    return this.#registry.load(target, this).namespace;
  }

  exportAll({ exports }: Importable): void {
    for (const name of Object.keys(exports)) {
      if (name === 'default' || Object.hasOwn(this.exports, name)) continue;
      Object.defineProperty(this.exports, name, { enumerable: true, get: () => exports[name] });
    }
  }
}

export class ModuleRegistry {
  main: ModuleInstance | undefined;
  private readonly compiler: Compiler;
  private readonly realm: Realm;
  private readonly instances = new Map<CompiledModule | string, Importable>();
  private readonly evaluations = new Map<CompiledModule, unknown>();
  private declared: Exports | undefined;

  constructor(compiler: Compiler, realm: Realm) {
    this.compiler = compiler;
    this.realm = realm;
  }

  /** The global object, except that accessing a missing property throws as an undeclared variable does. */
  get declaredGlobals(): Exports {
    const check = (name: string): string => {
      if (name in this.realm.global) return name;
      throw new ReferenceError(`${name} is not defined`);
    };
    this.declared ??= new Proxy(this.realm.global, {
      get: (global, name: string) => global[check(name)],
      set: (global, name: string, value) => Reflect.set(global, check(name), value),
    });
    return this.declared;
  }

  /** Evaluates the entry point. Returns its exports, or a promise if the program uses top-level await. */
  run(entry: CompiledModule): Exports | Promise<void> {
    this.main = new ModuleInstance(this, entry, null);
    if (!this.compiler.isAsynchronous(entry)) return this.load(entry, null).exports;
    return this.loadAsynchronously(entry, null, new Set());
  }

  resolve(specifier: string, importer: Importer, kind: ImportKind): CompiledModule | string {
    try {
      const target = this.compiler.resolve(specifier, importer, kind);
      if (target !== undefined) return target;
    } catch (error) {
      if (error instanceof NotSimulatable) this.realm.refuse(error);
      throw error;
    }
    throw new ModuleNotFound(specifier, importer.path, kind);
  }

  load(target: CompiledModule | string, parent: ModuleInstance | null): Importable {
    const cached = this.instances.get(target);
    if (cached !== undefined) return cached;
    if (typeof target === 'string') {
      const builtin = new Importable(this.realm.builtin(target) as Exports, false);
      this.instances.set(target, builtin);
      return builtin;
    }
    const instance = this.main?.filename === target.path ? this.main : new ModuleInstance(this, target, parent);
    this.instances.set(target, instance);
    try {
      const { exports, require } = instance;
      const { path, directory, isEsm } = target;
      const self = isEsm ? undefined : exports;
      const result = target.evaluate.call(
        self,
        this.realm.global,
        instance,
        exports,
        require,
        instance,
        path,
        directory,
      );
      if (target.hasTopLevelAwait) this.evaluations.set(target, result);
    } catch (error) {
      this.instances.delete(target);
      throw error;
    }
    instance.loaded = true;
    return instance;
  }

  /** Evaluates the static imports first, waiting for each. `importers` detects cycles. */
  async loadAsynchronously(
    target: CompiledModule,
    parent: ModuleInstance | null,
    importers: Set<CompiledModule>,
  ): Promise<void> {
    if (importers.has(target)) return;
    importers.add(target);
    for (const specifier of target.imports) {
      const imported = this.resolve(specifier, target, 'import');
      const importer = this.main ?? null;
      if (typeof imported === 'string' || !this.compiler.isAsynchronous(imported)) this.load(imported, importer);
      else await this.loadAsynchronously(imported, importer, importers);
    }
    this.load(target, parent);
    await this.evaluations.get(target);
  }

  createRequire(importer: Importer, parent: ModuleInstance | null): (specifier: string) => unknown {
    const require = (specifier: string): unknown => {
      const target = this.resolve(specifier, importer, 'require');
      if (typeof target !== 'string' && target.isEsm && this.compiler.isAsynchronous(target)) {
        this.realm.refuse(new NotSimulatable(`it requires ${target.path}, which uses top-level await`));
      }
      const { exports, isEsm } = this.load(target, parent);
      if (isEsm && !('__esModule' in exports)) Object.defineProperty(exports, '__esModule', { value: true });
      return exports;
    };
    require.main = this.main;
    require.cache = {};
    require.resolve = (specifier: string): string => {
      const target = this.resolve(specifier, importer, 'require');
      return typeof target === 'string' ? specifier : target.path;
    };
    return require;
  }

  /** `createRequire` of `node:module`. */
  createRequireAt(location: string | URL): (specifier: string) => unknown {
    const path = String(location).startsWith('file:') ? fileURLToPath(location) : String(location);
    return this.createRequire(this.compiler.importerAt(path), this.main ?? null);
  }
}
