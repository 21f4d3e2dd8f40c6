/** Wires the CLI to the current process: standard streams, signals, the state directory and file access. */
import { performance } from 'node:perf_hooks';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';
import packageJson from '../../../package.json' with { type: 'json' };
import { rootsOfDirectory } from '../../runtime/files/text-files.ts';
import { homeDirectory } from '../../runtime/files/user-account.ts';
import type { OwnedWarmStore } from '../../runtime/programs/warm-store.ts';
import { createFileRunStore } from '../../runtime/store/run-store.ts';
import { runDirectory, stateDirectory } from '../../runtime/store/state-directory.ts';
import type { CliContext } from '../cli/context.ts';
import type { Output, Terminal } from '../cli/terminal.ts';
import { commandOutlines } from './command-outlines.ts';
import { findTool } from './find-tool.ts';
import { lazyExecutor } from './lazy-executor.ts';
import { listedTools } from './listed-tools.ts';

export function createProcessContext(program: string): CliContext {
  const state = stateDirectory(process.env);
  const start = { script: program, runDirectory: runDirectory(state) };
  const runs = createFileRunStore({ directory: start.runDirectory, nowMs: Date.now });
  const workingRoots = rootsOfDirectory(process.cwd());
  // A user with shell access can start any program anyway, so programs are not confined.
  const scope = {
    directory: process.cwd(),
    isConfined: false,
    path: process.env.PATH ?? '',
    simulator: { script: program },
  };
  let warm: OwnedWarmStore | undefined;
  return {
    version: packageJson.version,
    nodeVersion: process.versions.node,
    installation: {
      node: process.execPath,
      program: fileURLToPath(program),
      platform: process.platform,
      home: homeDirectory(),
    },
    registry: listedTools,
    commandOutlines,
    findTool,
    terminal: createTerminal(),
    stateDirectory: state,
    runs,
    interruption: createInterruptSignal,
    createExecutor: (namedRoots = [], timeLimitMs, form, { file = process.env.QUORATE_SOURCES, saveFolder } = {}) =>
      lazyExecutor(async () => {
        const { createCommandExecutor } = await import('./command-executor.ts');
        const sources = { file, stateDirectory: state, saveFolder };
        return createCommandExecutor({
          ...start,
          runs,
          scope,
          workingRoots,
          namedRoots,
          warm,
          timeLimitMs,
          form,
          sources,
        });
      }),
    keepWarm: async () => (warm = (await import('../../runtime/programs/warm-store.ts')).createWarmStore(scope)),
    createPooledExecutor: (fileRoots = [], programsFolder, sourcesFile) =>
      lazyExecutor(async () => {
        const { ForwardingExecutor } = await import('../linux/forwarding-executor.ts');
        return new ForwardingExecutor(listedTools, process.env, {
          workerScript: program,
          stateDirectory: state,
          programsFolder,
          sourcesFile,
          warmTools: ['test_service'],
          fileRoots: [...workingRoots, ...fileRoots],
        });
      }),
    createJobRunner: async (threads, access) => {
      const { createJobRunner } = await import('../../runtime/sweeps/job-runner.ts');
      return createJobRunner({ ...start, fileRoots: workingRoots, ...access }, threads);
    },
    serve: async (options) => {
      const { serveInProcess } = await import('./serve.ts');
      await serveInProcess(options, program);
    },
  };
}

/** Ctrl-C, a request from `kill`, a CI runner or a container runtime, and the end of the terminal session. */
const INTERRUPT_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Aborts on the first of these signals. A second SIGINT or SIGTERM terminates the process as usual. */
function createInterruptSignal(): AbortSignal {
  const controller = new AbortController();
  const interrupt = (): void => {
    // A closing terminal sends SIGHUP twice, from the shell and from the kernel, so that listener stays.
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    controller.abort();
  };
  for (const signal of INTERRUPT_SIGNALS) process.on(signal, interrupt);
  return controller.signal;
}

function createTerminal(): Terminal {
  return {
    out: outputOf(process.stdout),
    err: outputOf(process.stderr),
    // Opens the stream only when it is read.
    stdin: { chunks: { [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator]() }, isTerminal: isatty(0) },
    environment: process.env,
    nowMs: () => performance.now(),
  };
}

function outputOf(stream: NodeJS.WriteStream): Output {
  return {
    write: (text) => void stream.write(text),
    isTerminal: stream.isTTY === true,
    columns: stream.isTTY ? stream.columns : undefined,
  };
}
