/** Compiles a program, and starts its processes in the current thread. */
import type { Sandbox } from '../../../kernel/sandbox.ts';
import { createGlobal } from './builtins/globals.ts';
import { createBuiltin } from './builtins/modules.ts';
import { Compiler } from './loader/compiler.ts';
import { ModuleRegistry } from './loader/registry.ts';
import { type Program, running, SimulatedProcess } from './simulated-process.ts';
import { installThreadHooks } from './thread-hooks.ts';

/** Throws `NotSimulatable` if the entry point or one of its static imports cannot be compiled. */
export function createSandbox(build: Pick<Program, 'argv' | 'directory' | 'environment'> & { entry: string }): Sandbox {
  const compiler = new Compiler();
  const entry = compiler.compileEntry(build.entry);
  const program: Program = {
    argv: build.argv,
    directory: build.directory,
    environment: build.environment,
    main: () => {
      const registry: ModuleRegistry = new ModuleRegistry(compiler, {
        global: createGlobal(),
        builtin: (name) => createBuiltin(name, registry),
        refuse: (error) => running().abort(error),
      });
      return registry.run(entry);
    },
    // The simulator's own frames would distract the reader, and make the logs depend on the caller of the step.
    prepareStackTrace: (error, frames) =>
      [Error.prototype.toString.call(error), ...frames.flatMap((frame) => formatFrame(frame, compiler))].join('\n'),
  };
  return { start: (host) => new SimulatedProcess(program, host), close: installThreadHooks() };
}

/** Omits the column, which the transformation does not preserve. */
function formatFrame(frame: NodeJS.CallSite, compiler: Compiler): string[] {
  const path = frame.getFileName() ?? '';
  if (!compiler.has(path)) return [];
  const location = `${path}:${frame.getLineNumber()}`;
  const name = frame.getFunctionName();
  return [name ? `    at ${name} (${location})` : `    at ${location}`];
}
