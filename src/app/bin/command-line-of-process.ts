/**
 * What the command line needs of this process: its streams, its interrupts, and where it keeps and reads files.
 */
import { homedir } from 'node:os';
import { performance } from 'node:perf_hooks';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import packageJson from '../../../package.json' with { type: 'json' };
import { registry } from '../../../tools/index.ts';
import { createFileCheckpointStore } from '../../runtime/runs/checkpoint-store.ts';
import { createInProcessExecutor } from '../../runtime/runs/in-process-executor.ts';
import { createInterruptibleExecutor } from '../../runtime/runs/interruptible-executor.ts';
import { createThreadedParts } from '../../runtime/runs/parts.ts';
import { createPrograms } from '../../runtime/runs/programs.ts';
import { createFileRunStore } from '../../runtime/runs/run-store.ts';
import { runDirectory, stateDirectory } from '../../runtime/runs/state-directory.ts';
import { createTextFiles, rootsOfDirectory } from '../../runtime/runs/text-files.ts';
import { createPooledExecutor } from '../../runtime/runs/worker-pool.ts';
import type { CommandLine } from '../cli/context.ts';
import type { Output, Terminal } from '../cli/terminal.ts';

/**
 * So much of a function's bytecode runs before V8 compiles it to fast code, six times its default. Most commands end
 * within a second, and would spend a quarter of it on code that they hardly use.
 */
const BYTES_BEFORE_COMPILING = 800_000;

export function commandLineOfProcess(program: string): CommandLine {
  // V8 prints an error for a flag that it does not know, and this one was removed after Node 20.
  if (process.versions.node.startsWith('20.')) setFlagsFromString(`--interrupt-budget=${BYTES_BEFORE_COMPILING}`);
  const state = stateDirectory(process.env);
  const nowMs = (): number => performance.now();
  const runs = createFileRunStore({ directory: runDirectory(state), nowMs: Date.now });
  const checkpoints = createFileCheckpointStore({ directory: runDirectory(state), nowMs: Date.now });
  const workingRoots = rootsOfDirectory(process.cwd());
  const runParts = createThreadedParts({ script: program, runDirectory: runDirectory(state), fileRoots: workingRoots });
  return {
    version: packageJson.version,
    nodeVersion: process.versions.node,
    installation: {
      node: process.execPath,
      program: fileURLToPath(program),
      platform: process.platform,
      home: homedir(),
    },
    registry,
    terminal: terminalOfProcess(nowMs),
    stateDirectory: state,
    runs,
    interruption: interruptionOfProcess,
    createExecutor: (namedRoots = [], timeLimitMs) => {
      const fileRoots = [...workingRoots, ...namedRoots];
      const files = createTextFiles(fileRoots, process.cwd());
      // Who can type a command can start programs anyway.
      const place = { directory: process.cwd(), isConfined: false, path: process.env.PATH ?? '' };
      // The command began when the process did, at 0.
      const programs = createPrograms(place, 0);
      return createInterruptibleExecutor(
        { script: program, runDirectory: runDirectory(state), fileRoots, workingDirectory: process.cwd(), timeLimitMs },
        createInProcessExecutor({ registry, runs, checkpoints, files, programs, nowMs, runParts, timeLimitMs }),
      );
    },
    createPooledExecutor: (fileRoots = [], programsFolder) =>
      createPooledExecutor({
        workerScript: program,
        stateDirectory: state,
        programsFolder,
        fileRoots: [...workingRoots, ...fileRoots],
      }),
    createJobRunner: async (threads, access) => {
      const { createJobRunner } = await import('../../runtime/sweeps/job-runner.ts');
      return createJobRunner(
        { script: program, runDirectory: runDirectory(state), fileRoots: workingRoots, ...access },
        threads,
      );
    },
    serve: async (options) => {
      const { serveInProcess } = await import('./serve.ts');
      await serveInProcess(options, program);
    },
  };
}

/** The second interrupt ends the process as usual. */
function interruptionOfProcess(): AbortSignal {
  const controller = new AbortController();
  process.once('SIGINT', () => controller.abort());
  return controller.signal;
}

function terminalOfProcess(nowMs: () => number): Terminal {
  return {
    out: outputOf(process.stdout),
    err: outputOf(process.stderr),
    // Opens the stream only when it is read.
    stdin: { chunks: { [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator]() }, isTerminal: isatty(0) },
    environment: process.env,
    nowMs,
  };
}

function outputOf(stream: NodeJS.WriteStream): Output {
  return {
    write: (text) => void stream.write(text),
    isTerminal: stream.isTTY === true,
    columns: stream.isTTY ? stream.columns : undefined,
  };
}
