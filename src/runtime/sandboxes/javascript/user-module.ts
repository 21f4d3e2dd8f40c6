/**
 * Loads a user's deterministic module, such as a workload. It runs in quorate's own threads, so its loops are
 * instrumented: an endless one ends with an error that has its line, whichever thread it is in.
 */
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { getHeapStatistics } from 'node:v8';
import type { UserModule } from '../../../kernel/user-module.ts';
import { ownInputs } from '../../files/own-inputs.ts';
import { guardBuiltin } from './hook-guards.ts';
import { createGlobalPrototype } from './lazy-properties.ts';
import { Compiler } from './loader/compiler.ts';
import { type Exports, ModuleRegistry } from './loader/registry.ts';
import { missingBuiltin } from './newer-builtins.ts';

/** The module need not have quorate installed beside it. */
const PROVIDED: Readonly<Record<string, Exports>> = {
  'quorate/test': { defineWorkload: (definition: unknown) => definition, defineStub: (handler: unknown) => handler },
};

/** The members of globals and built-in modules that give another result in each run. */
const NONDETERMINISTIC: Readonly<Record<string, RegExp>> = {
  Math: /^random$/,
  Date: /^now$/,
  'Temporal.Now': /^instant$|ISO$/,
  performance: /^now$/,
  process: /^(?:hrtime|uptime)$/,
  crypto: /^(?:random|getRandomValues)/,
};

const CALL_MS_MAX = 20_000;
const HEAP_GROWTH_BYTES_MAX = 512 * 1024 ** 2;
const ITERATIONS_PER_CHECK = 4_096;
const STACK_FRAME = /^\s*at (?:.*? \()?(.+?):(\d+):\d+\)?$/gm;

/** Replaces a global or a built-in module. */
export type BuiltinGuard = (name: string, value: unknown) => unknown;

/** `path` is the full path of a file. Errors of the compiler are thrown by the first `evaluate`. */
export function loadUserModule(
  path: string,
  guard: BuiltinGuard = (_, value) => value,
  deterministicSources = 'the random and id that the generator receives',
): UserModule {
  const compiler = new Compiler({ provided: Object.keys(PROVIDED), isInstrumented: true });
  const require = createRequire(path);
  const loops = new LoopGuard();
  let yielded: readonly [path: string, line: number] | undefined;
  const prototype = Object.assign(
    createGlobalPrototype((name) => restrict(name, guard(name, Reflect.get(globalThis, name)), deterministicSources)),
    {
      $loop: () => loops.iterate(),
      $yield: (value: unknown, file: string, line: number) => {
        yielded = [file, line];
        return value;
      },
    },
  );
  return {
    evaluate: () => {
      const entry = compiler.compileEntry(path);
      if (compiler.isAsynchronous(entry)) throw new Error('top-level await is not supported');
      const registry = new ModuleRegistry(compiler, {
        global: Object.create(prototype) as Exports,
        builtin: (name) => PROVIDED[name] ?? restrict(name, guard(name, require(`node:${name}`)), deterministicSources),
        refuse: (error) => {
          throw error;
        },
      });
      const exports = namingMissingBuiltin(() => registry.run(entry) as Exports);
      for (const file of compiler.paths()) ownInputs.add(file);
      return exports;
    },
    guarded: (iterationsMax, call) => {
      loops.reset(iterationsMax);
      yielded = undefined;
      return namingMissingBuiltin(call);
    },
    placeOf: (error) => {
      const frames = [...String((error as Partial<Error> | undefined)?.stack).matchAll(STACK_FRAME)];
      const [, file, line] =
        frames.find(([, each = '']) => compiler.has(each) && !each.includes('/node_modules/')) ?? [];
      return file && `${basename(file)}:${line}`;
    },
    lastYield: () => yielded && `${basename(yielded[0])}:${yielded[1]}`,
  };
}

function namingMissingBuiltin<Result>(call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    const message = missingBuiltin(error);
    // The error keeps its stack, which locates the call.
    throw message === undefined ? error : Object.assign(error as Error, { message });
  }
}

function restrict(name: string, value: unknown, deterministicSources: string): unknown {
  const guarded = guardBuiltin(name, value);
  if (name === 'Temporal')
    return Object.create(Temporal, { Now: { value: restrict('Temporal.Now', Temporal.Now, deterministicSources) } });
  if (!Object.hasOwn(NONDETERMINISTIC, name)) return guarded;
  const refuse = (call: string): never => {
    throw new Error(`${call} is not deterministic; use ${deterministicSources}`);
  };
  return new Proxy(guarded as new (...args: unknown[]) => object, {
    get: (target, key) => {
      const member = String(key);
      return NONDETERMINISTIC[name]?.test(member) ? () => refuse(`${name}.${member}()`) : Reflect.get(target, key);
    },
    construct: (Target, args) => (args.length === 0 ? refuse(`new ${name}()`) : new Target(...args)),
  });
}

class LoopGuard {
  private iterations = 0;
  private iterationsMax = 0;
  private start: { readonly ms: number; readonly heapBytes: number } | undefined;
  private exceeded: string | undefined;

  reset(iterationsMax: number): void {
    this.iterations = 0;
    this.iterationsMax = iterationsMax;
    this.start = undefined;
    this.exceeded = undefined;
  }

  /** Once a limit is exceeded, every iteration throws, so that a loop that catches the error ends too. */
  iterate(): void {
    this.iterations += 1;
    if (this.iterations % ITERATIONS_PER_CHECK === 0) this.exceeded ??= this.exceededLimit();
    if (this.exceeded !== undefined) throw new RangeError(`a loop did not end within ${this.exceeded}`);
  }

  private exceededLimit(): string | undefined {
    const now = { ms: performance.now(), heapBytes: getHeapStatistics().used_heap_size };
    this.start ??= now;
    if (this.iterations > this.iterationsMax) return `${this.iterationsMax / 1e6} million iterations`;
    if (now.ms - this.start.ms > CALL_MS_MAX) return `${CALL_MS_MAX / 1_000} s`;
    const hasGrown = now.heapBytes - this.start.heapBytes > HEAP_GROWTH_BYTES_MAX;
    return hasGrown ? `${HEAP_GROWTH_BYTES_MAX / 1024 ** 2} MiB of memory` : undefined;
  }
}
