/** A restartable child process of the stress test. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const STARTUP_TIMEOUT_MS = 120_000;

export interface StressProcess {
  /** Resolves once the process accepts connections on the port. */
  readonly listening: (port: number) => Promise<void>;
  readonly killAndRestart: () => Promise<void>;
  readonly stop: (signal?: NodeJS.Signals) => Promise<void>;
}

export function startProcess(command: string, options: SpawnOptions): StressProcess {
  const start = (): ChildProcess => spawn('sh', ['-c', `exec ${command}`], { ...options, stdio: 'ignore' });
  let child = start();
  const stop = async (signal: NodeJS.Signals = 'SIGKILL'): Promise<void> => {
    if (child.exitCode !== null || child.signalCode !== null) return;
    killTree(child.pid!, signal);
    await once(child, 'exit');
  };
  return {
    stop,
    async killAndRestart() {
      await stop();
      child = start();
    },
    async listening(port) {
      const deadlineMs = performance.now() + STARTUP_TIMEOUT_MS;
      while (!(await acceptsConnections(port))) {
        if (child.exitCode !== null || performance.now() > deadlineMs) throw new Error(`${command} did not start`);
        await sleep(20);
      }
    },
  };
}

/** Also signals the workers of a prefork server. A separate process group would survive Ctrl-C. */
function killTree(pid: number, signal: NodeJS.Signals): void {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    process.kill(pid, signal);
    for (const child of children) killTree(Number(child), signal);
  } catch {
    // The process has already exited.
  }
}

function acceptsConnections(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}
