/** Loads a user's invariant file. It runs with the real built-in modules, outside any simulated process. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { closestName } from '../../../kernel/closest-name.ts';
import { fail } from '../../../kernel/failure.ts';
import { HOOK_NAMES, type InvariantFile } from '../../../kernel/sandbox.ts';
import { guardBuiltin, guardHook } from './hook-guards.ts';
import { createGlobalPrototype } from './lazy-properties.ts';
import { Compiler } from './loader/compiler.ts';
import { type Exports, ModuleRegistry } from './loader/registry.ts';
import { Resolver } from './loader/resolve.ts';

const EXPECTED = `a JavaScript or TypeScript file that exports at least one of ${HOOK_NAMES.join(', ')}`;

/** Returns a function that evaluates the file and its imports again, so that their variables are reset. */
export async function loadInvariantFile(path: string): Promise<() => InvariantFile> {
  const reject = (message: string, nextStep: string): never =>
    fail('input/invalid', { message, path: 'invariants', received: path, expected: EXPECTED, nextStep });
  const file =
    new Resolver().resolvePath(resolve(path)) ?? reject('the invariant file does not exist', 'Check the path.');
  try {
    const evaluate = compileInvariants(file);
    const hooks = evaluate();
    if (HOOK_NAMES.some((name) => name in hooks)) return evaluate;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    reject(`the invariant file cannot be loaded: ${reason}`, 'Fix the file, and run the test again.');
  }
  return reject('the invariant file exports no hook', 'Add `export function onMessage(message, cluster) { … }`.');
}

function compileInvariants(path: string): () => InvariantFile {
  const compiler = new Compiler();
  const entry = compiler.compileEntry(path);
  if (compiler.isAsynchronous(entry)) throw new Error('top-level await is not supported');
  const require = createRequire(path);
  const prototype = createGlobalPrototype((name) => guardBuiltin(name, Reflect.get(globalThis, name)));
  return () => {
    const registry = new ModuleRegistry(compiler, {
      global: Object.create(prototype) as Exports,
      builtin: (name) => guardBuiltin(name, require(`node:${name}`)),
      refuse: (error) => {
        throw error;
      },
    });
    return selectHooks(registry.run(entry) as Exports);
  };
}

function selectHooks(exports: Exports): InvariantFile {
  const hooks: Record<string, unknown> = {};
  const sources: string[] = [];
  for (const name of HOOK_NAMES) {
    const owner = exports[name] === undefined ? (exports.default as Exports | undefined) : exports;
    const hook = owner?.[name];
    if (hook === undefined) continue;
    if (typeof hook !== 'function') throw new TypeError(`${name} is not a function`);
    hooks[name] = guardHook(hook.bind(owner));
    sources.push(String(hook));
  }
  return { ...hooks, unusedExports: unusedExports(exports, sources) };
}

/** An exported function is a helper if a hook or another helper refers to it. Throws if its name is a misspelled hook. */
function unusedExports(exports: Exports, hookSources: readonly string[]): string[] {
  const members = [exports, exports.default ?? {}].flatMap((owner) => Object.entries(owner));
  const unused = new Map(
    members.filter(([name, value]) => typeof value === 'function' && !HOOK_NAMES.some((hook) => hook === name)),
  );
  const sources = [...hookSources];
  for (const source of sources) {
    for (const word of unused.size === 0 ? [] : (source.match(/[\p{ID_Continue}$]+/gu) ?? [])) {
      if (word === 'default' || !unused.has(word)) continue;
      sources.push(String(unused.get(word)));
      unused.delete(word);
    }
  }
  // A default export that has the hooks as properties is their owner.
  if (HOOK_NAMES.some((name) => name in Object(exports.default))) unused.delete('default');
  for (const name of unused.keys()) {
    const closest = closestName(name, HOOK_NAMES);
    if (closest !== undefined) throw new Error(`it exports ${name}, which is not a hook; did you mean ${closest}?`);
  }
  return [...unused.keys()];
}
