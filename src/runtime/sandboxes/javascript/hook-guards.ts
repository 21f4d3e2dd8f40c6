/**
 * Keeps the failures of invariant hooks from being lost. Hooks run during a node's step, so the failure of their
 * asynchronous work would be blamed on the node, or would come after the run. `console.assert` would only print.
 */
import { AssertionError } from 'node:assert';
import { Console } from 'node:console';
import { format } from 'node:util';
import { promiseHooks } from 'node:v8';

type Callback = (...args: unknown[]) => unknown;

const SCHEDULERS: ReadonlySet<unknown> = new Set([
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'nextTick',
]);

/** The promises that the running hook has created; undefined outside a hook. */
let created: Promise<unknown>[] | undefined;
let isWatchingPromises = false;

/** The result returns a promise if the hook created any, so that the caller refuses it as asynchronous. */
export function guardHook(hook: Callback): Callback {
  if (!isWatchingPromises) promiseHooks.onInit((promise) => void created?.push(promise));
  isWatchingPromises = true;
  return (...args) => {
    const promises: Promise<unknown>[] = [];
    created = promises;
    try {
      const result = hook(...args);
      return promises[0] ?? result;
    } finally {
      created = undefined;
      for (const promise of promises) promise.catch(() => {});
    }
  };
}

/** The invariant file's version of a global variable or a built-in module. */
export function guardBuiltin(name: string, value: unknown): unknown {
  if (name === 'console') return createConsole();
  if (name === 'process' || name === 'timers') {
    return new Proxy(value as object, {
      get: (target, key) => (key === 'exit' ? refuseExit : guardScheduler(key, Reflect.get(target, key))),
      set: (target, key, assigned) => (key === 'exitCode' ? refuseExit() : Reflect.set(target, key, assigned)),
    });
  }
  return guardScheduler(name, value);
}

/** An exit would end the simulator's thread, and nothing would read the exit code. */
function refuseExit(): never {
  throw new TypeError('process.exit and process.exitCode cannot report a result; return a message instead');
}

function createConsole(): Console {
  // Standard output may carry the MCP protocol.
  return Object.assign(new Console(process.stderr), {
    assert: (condition: unknown, ...message: unknown[]): void => {
      if (!condition) throw new AssertionError({ message: format(...message) || 'console.assert failed' });
    },
  });
}

function guardScheduler(name: string | symbol, value: unknown): unknown {
  if (!SCHEDULERS.has(name)) return value;
  return new Proxy(value as Callback, {
    apply: (schedule, owner, args) => {
      if (created !== undefined) throw new TypeError(`a hook is synchronous, so it cannot call ${String(name)}`);
      return Reflect.apply(schedule, owner, args);
    },
  });
}
