/** Runs Python programs in the sandbox, for tests. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { invariant } from '../../../../kernel/invariant.ts';
import type { NodeInput, Sandbox } from '../../../../kernel/sandbox.ts';
import { type FileSystem, SIMULATED_TMPDIR } from '../../../../kernel/simulated-disk.ts';
import { createDisk } from '../../disk.ts';
import type { Launch } from '../../language.ts';
import type { PythonBuild } from '../build.ts';
import { python } from '../python.ts';

export interface Run {
  readonly stdout: string[];
  readonly stderr: string[];
  /** The reason for the exit or the hang. */
  end?: string;
  steps: number;
}

export interface RunOptions {
  readonly seed?: number;
  /** Each line with its time in microseconds. */
  readonly input?: readonly (readonly [number, NodeInput])[];
  readonly files?: FileSystem;
  readonly wallOffsetUs?: () => number;
  readonly onSend?: (line: string) => void;
}

/** Creates a directory with these files, which is removed after the test. */
export function directoryWith(files: Readonly<Record<string, string>> = {}): string {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-python-')));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}

export function launchOf(command: readonly string[], directory = directoryWith()): Launch {
  const environment = { PATH: process.env.PATH ?? '', GREETING: 'hello', TMPDIR: SIMULATED_TMPDIR, TZ: 'UTC' };
  return { command, directory, environment, scratchDirectory: directoryWith(), isConfined: false };
}

export async function load(launch: Launch, overrides: Partial<PythonBuild> = {}): Promise<Sandbox> {
  const build = await python.prepare(launch);
  invariant(build !== undefined, 'the command runs Python');
  const sandbox = await python.load({ ...build, ...overrides });
  onTestFinished(() => sandbox.close());
  return sandbox;
}

/** Steps a new process until it ends, or has neither timers nor input left. */
export function run(sandbox: Sandbox, { seed = 1, input = [], files, onSend, ...host }: RunOptions = {}): Run {
  const result: Run = { stdout: [], stderr: [], steps: 0 };
  const node = sandbox.start({
    ...host,
    index: 0,
    seed,
    files: files ?? createDisk([]).mount(),
    send: (line) => {
      result.stdout.push(line);
      onSend?.(line);
    },
    log: (line) => void result.stderr.push(line),
    exited: (reason) => {
      result.end = reason;
    },
    hung: (reason) => {
      result.end = `hung: ${reason}`;
    },
  });
  const pending = [...input];
  for (let wakeUs = 0; result.end === undefined && (wakeUs < Infinity || pending.length > 0); result.steps += 1) {
    const [nowUs, line] = ((pending[0]?.[0] ?? Infinity) < wakeUs ? pending.shift() : undefined) ?? [wakeUs];
    wakeUs = node.step(nowUs, line);
    invariant(wakeUs > nowUs, 'the next timer is in the future');
  }
  node.stop();
  return result;
}
