/** Compiles a program, and starts its processes in the current thread. */
import { relative, sep } from 'node:path';
import { NotSimulatable, type Sandbox } from '../../../kernel/sandbox.ts';
import { createGlobal } from './builtins/globals.ts';
import { createBuiltin } from './builtins/modules.ts';
import { Compiler } from './loader/compiler.ts';
import { ModuleRegistry } from './loader/registry.ts';
import { watchSharedObjects } from './shared-objects.ts';
import { type Program, running, SimulatedProcess } from './simulated-process.ts';

const ISOLATION_CHECK_STARTS_MAX = 4096;

/** Throws `NotSimulatable` if the entry point or one of its static imports cannot be compiled. */
export function createSandbox(build: Pick<Program, 'argv' | 'directory' | 'environment'> & { entry: string }): Sandbox {
  // The path is relative, because the program itself may be installed in `node_modules`.
  const compiler = new Compiler({
    isCovered: (path) => !relative(build.entry, path).split(sep).includes('node_modules'),
  });
  const entry = compiler.compileEntry(build.entry);
  const program: Program = {
    argv: build.argv,
    directory: build.directory,
    environment: build.environment,
    entry,
    createModules: () => new ModuleRegistry(compiler, { global: createGlobal(), builtin: createBuiltin, refuse }),
    checkIsolation: createIsolationCheck(),
    // The simulator's own frames would distract the reader, and make the logs depend on the caller of the step.
    prepareStackTrace: (error, frames) =>
      [Error.prototype.toString.call(error), ...frames.flatMap((frame) => formatFrame(frame, compiler))].join('\n'),
  };
  return {
    start: (host) => new SimulatedProcess(program, host),
    takeCoverage: () => compiler.takeCoverage(),
    close: () => {},
  };
}

function refuse(error: NotSimulatable): never {
  return running().abort(error);
}

/** A check costs as much as dozens of starts, so the intervals between checks double up to a limit. */
function createIsolationCheck(): () => void {
  const findChange = watchSharedObjects();
  let starts = 0;
  let nextCheck = 1;
  let changed: string | undefined;
  return () => {
    if (++starts === nextCheck) {
      nextCheck += Math.min(starts, ISOLATION_CHECK_STARTS_MAX);
      changed ??= findChange();
    }
    if (changed !== undefined) throw new NotSimulatable(`it modifies ${changed}, which all simulated nodes share`);
  };
}

/** Omits the column, which the transformation does not preserve. */
function formatFrame(frame: NodeJS.CallSite, compiler: Compiler): string[] {
  const path = frame.getFileName() ?? '';
  if (!compiler.has(path)) return [];
  const location = `${path}:${frame.getLineNumber()}`;
  const name = frame.getFunctionName();
  return [name ? `    at ${name} (${location})` : `    at ${location}`];
}
