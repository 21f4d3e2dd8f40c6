/** Runs small programs in the sandbox and, as the oracle, in a real process. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { NodeHost, Sandbox } from '../../../../kernel/sandbox.ts';
import type { SimulatedDisk } from '../../../../kernel/simulated-disk.ts';
import { createDisk } from '../../disk.ts';
import type { Launch } from '../../language.ts';
import { javascript } from '../javascript.ts';

/** Source texts by relative path. The first file is the entry point. */
export type Files = Readonly<Record<string, string>>;

export interface Outcome {
  readonly stdout: string[];
  readonly stderr: string[];
  /** Undefined while the process runs. */
  exit: string | undefined;
}

export interface RunOptions {
  /** One line arrives every 10 ms. */
  readonly lines?: readonly string[];
  readonly seed?: number;
  readonly disk?: SimulatedDisk;
  readonly untilUs?: number;
  readonly host?: Partial<NodeHost>;
}

const LINE_INTERVAL_US = 10_000;

export function writeProgram(files: Files): Launch {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-javascript-')));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  const command = [join(directory, Object.keys(files)[0] ?? ''), '--size', '3'];
  return { command, directory, environment: { MODE: 'test' }, scratchDirectory: directory, isConfined: false };
}

export async function loadProgram(launch: Launch): Promise<Sandbox> {
  const build = await javascript.prepare(launch);
  if (build === undefined) throw new Error('The command is not JavaScript.');
  const sandbox = await javascript.load(build);
  onTestFinished(() => sandbox.close());
  return sandbox;
}

/** Starts one process, and steps it from a macrotask until it has nothing to do. */
export function runSimulated(sandbox: Sandbox, options: RunOptions = {}): Promise<Outcome> {
  return new Promise((resolve) => {
    // The inner executor runs synchronously, and turns an exception into a rejection.
    setImmediate(() => resolve(new Promise<Outcome>((done) => done(runSteps(sandbox, options)))));
  });
}

function runSteps(sandbox: Sandbox, options: RunOptions): Outcome {
  const { lines = [], seed = 1, disk = createDisk([]), untilUs = 1e10 } = options;
  const outcome: Outcome = { stdout: [], stderr: [], exit: undefined };
  const node = sandbox.start({
    index: 0,
    seed,
    files: disk.mount(),
    send: (line) => void outcome.stdout.push(line),
    log: (line) => void outcome.stderr.push(line),
    exited: (reason) => {
      outcome.exit = reason;
    },
    hung: () => {},
    ...options.host,
  });
  let wakeUs = 0;
  const runUntil = (endUs: number): void => {
    while (wakeUs <= endUs) wakeUs = node.step(wakeUs);
  };
  lines.forEach((line, index) => {
    runUntil(index * LINE_INTERVAL_US - 1);
    wakeUs = node.step(index * LINE_INTERVAL_US, line);
  });
  runUntil(untilUs);
  node.stop();
  return outcome;
}

export function runReal(launch: Launch, lines: readonly string[] = [], flags: readonly string[] = []): Outcome {
  const { stdout, stderr, status } = spawnSync(process.execPath, [...flags, ...launch.command], {
    cwd: launch.directory,
    env: launch.environment,
    input: lines.map((line) => `${line}\n`).join(''),
    encoding: 'utf8',
  });
  return { stdout: stdout.split('\n').slice(0, -1), stderr: stderr.split('\n'), exit: `exit code ${status}` };
}
