/** Starts the interpreter that forks a process for each start of a node. `bootstrap/fork_server.py` is the server. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { FileCoverage } from '../../../kernel/code-coverage.ts';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import { BOOTSTRAP_MODULES } from './bootstrap.generated.ts';
import type { PythonBuild } from './build.ts';
import { Channel, type FifoPaths } from './channel.ts';

/** The real time after which a step counts as blocked in a native call. The thread pool gives up later. */
export const STEP_BLOCKED_SECONDS = 25;

export interface ForkServer {
  /** Returns the connection to a new process, which waits for its first step. */
  fork(seed: number): Channel;
  /** See `Sandbox.takeCoverage`. */
  takeCoverage(): FileCoverage[];
  /** Kills the server and all of its processes. */
  close(): void;
}

interface CoveredFile extends Omit<FileCoverage, 'ran'> {
  /** The index of the file's first flag. */
  readonly offset: number;
}

export async function startForkServer(build: PythonBuild): Promise<ForkServer> {
  const prefix = join(build.scratchDirectory, randomUUID());
  const paths: FifoPaths = { requestPath: `${prefix}.requests`, responsePath: `${prefix}.responses` };
  const { loader = '', ...modules } = BOOTSTRAP_MODULES;
  // In its own session, the server survives a signal to quorate's process group, and cleans up when its input ends.
  const server = spawn(build.executable, [...build.options, '-c', loader], {
    cwd: build.directory,
    env: build.environment,
    detached: true,
  });
  let errors = '';
  server.stderr.on('data', (chunk: Buffer) => {
    errors += chunk.toString();
  });
  server.on('error', (error) => {
    errors += error.message;
  });
  // The failure is reported when the server's output ends.
  server.stdin.on('error', () => {});
  const ended = new Promise<false>((resolve) => server.once('close', () => resolve(false)));

  /** Until the FIFOs are connected, the server acknowledges each request with a NUL byte on its standard output. */
  async function request(text: string): Promise<void> {
    const acknowledged = new Promise<true>((resolve) => {
      const listener = (chunk: Buffer): void => {
        if (!chunk.includes(0)) return;
        server.stdout.off('data', listener);
        resolve(true);
      };
      server.stdout.on('data', listener);
    });
    server.stdin.write(text);
    if (!(await Promise.race([acknowledged, ended])))
      throw new NotSimulatable(`the Python sandbox failed to start (${errors.trim().split('\n').at(-1)})`);
  }

  const limits = { stepCpuSeconds: build.stepCpuSeconds, stepBlockedSeconds: STEP_BLOCKED_SECONDS };
  await request(`${JSON.stringify({ ...build.entry, ...paths, ...limits, modules })}\n`);
  const control = new Channel(paths);
  await request('\n').catch((error: unknown) => {
    control.close();
    throw error;
  });
  control.markConnected();
  const covered = JSON.parse(call(control, 's').toString()) as CoveredFile[];

  return {
    fork: (seed) => fork(control, paths, seed),
    takeCoverage(): FileCoverage[] {
      const flags = new Uint8Array(call(control, 't'));
      return covered
        .map(({ path, sites, offset }) => ({ path, sites, ran: flags.slice(offset, offset + sites.length) }))
        .filter(({ ran }) => ran.includes(1));
    },
    close(): void {
      control.close();
      server.stdin.destroy();
    },
  };
}

function fork(control: Channel, paths: FifoPaths, seed: number): Channel {
  call(control, 'c');
  const channel = new Channel(paths);
  try {
    call(control, `f${seed}`);
  } catch (error) {
    channel.close();
    throw error;
  }
  channel.markConnected();
  return channel;
}

function call(control: Channel, command: string): Buffer {
  control.send(0, 0, command);
  const reply = control.receive();
  if (typeof reply === 'string') throw new NotSimulatable('the Python interpreter ended unexpectedly');
  return reply.payload;
}
