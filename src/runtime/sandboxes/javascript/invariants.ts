/** Loads a user's invariant file. It runs with the real built-in modules, outside any simulated process. */
import { Console } from 'node:console';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import type { InvariantHooks } from '../../../kernel/sandbox.ts';
import { createGlobalPrototype } from './lazy-properties.ts';
import { Compiler } from './loader/compiler.ts';
import { type Exports, ModuleRegistry } from './loader/registry.ts';
import { Resolver } from './loader/resolve.ts';

const HOOK_NAMES = ['onMessage', 'onState', 'onCrash'] as const satisfies readonly (keyof InvariantHooks)[];
const EXPECTED = `a JavaScript or TypeScript file that exports at least one of ${HOOK_NAMES.join(', ')}`;

/** Returns a function that evaluates the file and its imports again, so that their variables are reset. */
export async function loadInvariantFile(path: string): Promise<() => InvariantHooks> {
  const reject = (message: string, nextStep: string): never =>
    fail('input/invalid', { message, path: 'invariants', received: path, expected: EXPECTED, nextStep });
  const file =
    new Resolver().resolvePath(resolve(path)) ?? reject('the invariant file does not exist', 'Check the path.');
  try {
    const evaluate = compileInvariants(file);
    if (Object.keys(evaluate()).length > 0) return evaluate;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    reject(`the invariant file cannot be loaded: ${reason}`, 'Fix the file, and run the test again.');
  }
  return reject('the invariant file exports no hook', 'Add `export function onMessage(message, cluster) { … }`.');
}

function compileInvariants(path: string): () => InvariantHooks {
  const compiler = new Compiler();
  const entry = compiler.compileEntry(path);
  if (compiler.isAsynchronous(entry)) throw new Error('top-level await is not supported');
  const require = createRequire(path);
  // Standard output may carry the MCP protocol.
  const console = new Console(process.stderr);
  const prototype = createGlobalPrototype((name) => (name === 'console' ? console : Reflect.get(globalThis, name)));
  return () => {
    const registry = new ModuleRegistry(compiler, {
      global: Object.create(prototype) as Exports,
      builtin: (name) => require(`node:${name}`),
      refuse: (error) => {
        throw error;
      },
    });
    return selectHooks(registry.run(entry) as Exports);
  };
}

function selectHooks(exports: Exports): InvariantHooks {
  const hooks: Record<string, unknown> = {};
  for (const name of HOOK_NAMES) {
    const owner = exports[name] === undefined ? (exports.default as Exports | undefined) : exports;
    const hook = owner?.[name];
    if (typeof hook === 'function') hooks[name] = hook.bind(owner);
    else if (hook !== undefined) throw new TypeError(`${name} is not a function`);
  }
  return hooks;
}
