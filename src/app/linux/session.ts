/**
 * Starts `quorate bridge` behind the operator's prefix. `ssh` passes its arguments to a shell and `docker exec` does
 * not, so no quoting suits both: the command is two fixed words, and everything else travels on its standard input.
 */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdir, rmdir } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { dirname, join, relative, sep } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import packageJson from '../../../package.json' with { type: 'json' };
import { isInside } from '../../runtime/files/is-inside.ts';
import { programEnvironment } from '../../runtime/processes/program-environment.ts';
import { failToReach } from './failures.ts';
import { linuxPath, realPath } from './paths.ts';
import { type Channel, HEARTBEAT_MS, type Job, openChannel } from './protocol.ts';
import type { Target } from './target.ts';

/** Long enough for WSL to boot, and shorter than the timeout of an MCP host. */
export const REPLY_TIMEOUT_MS = 30_000;
const SHUTDOWN_TIMEOUT_MS = 5_000;
const FLUSH_MS = 500;
const OUTPUT_LENGTH_MAX = 600;

export class Session {
  readonly channel: Channel;
  private readonly target: Target;
  private readonly child: ChildProcessWithoutNullStreams;
  /** Describes how the prefix has ended. */
  private readonly ended: Promise<string>;
  private output = '';
  private hasTimedOut = false;

  /** Resolves when the bridge has accepted the job. `signal` aborts only the wait for that. */
  static async open(target: Target, folder: string, job: Job, signal?: AbortSignal): Promise<Session> {
    // In a container, the parents of the project exist only as its mount point.
    const mounted =
      target.root && isInside(realPath(folder), target.root) ? relative(realPath(folder), target.root) : '';
    const name = join(mounted, `.quorate-${randomUUID()}`).replaceAll(sep, '/');
    // A read-only folder gets no marker.
    const marker = await mkdir(join(folder, name)).then(
      () => name,
      () => '.',
    );
    const session = new Session(target);
    const timer = setTimeout(() => session.timeOut(), REPLY_TIMEOUT_MS);
    const abort = (): void => session.kill();
    signal?.addEventListener('abort', abort);
    if (signal?.aborted) abort();
    try {
      const { version } = packageJson;
      session.channel.send({ type: 'start', version, folder: linuxPath(folder, target.mount), marker, job });
      await session.waitUntilReady();
      return session;
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener('abort', abort);
      await rmdir(join(folder, name)).catch(() => {});
    }
  }

  private constructor(target: Target) {
    const [program, ...args] = target.prefix;
    const child = spawn(program || '""', [...args, 'quorate', 'bridge'], {
      // Windows looks for a program in its working directory first, so that must not be the project.
      cwd: dirname(process.execPath),
      env: programEnvironment(process.env),
      // Ctrl-C must not reach the prefix, which still has to deliver the partial result.
      detached: process.platform !== 'win32',
      windowsHide: true,
    });
    const keep = (text: string): void => {
      // wsl.exe writes its own errors in UTF-16.
      this.output = (this.output + text.replaceAll('\0', '')).slice(-OUTPUT_LENGTH_MAX);
    };
    child.stdin.on('error', () => {});
    child.stderr.setEncoding('utf8').on('data', keep);
    this.target = target;
    this.child = child;
    this.channel = openChannel(child.stdout, child.stdin, (line) => keep(`${line}\n`));
    this.ended = new Promise((resolve) => {
      child.on('error', (error) => resolve(error.message));
      child.on('close', (code, signal) => resolve(signal ?? `exit code ${code}`));
    });
    // A process that the prefix has left behind may hold the pipes open.
    child.on('exit', () => void delay(FLUSH_MS, undefined, { ref: false }).then(() => this.closePipes()));
  }

  /** The bridge stops its job when its input ends, which also happens if this process is killed. */
  interrupt(): void {
    this.child.stdin.end();
  }

  /** Times out once the bridge has fallen silent. It counts intervals, because this machine may sleep. */
  watchHeartbeat(): void {
    let [bytes, silentMs] = [0, 0];
    const timer = setInterval(() => {
      const { bytesRead } = this.child.stdout as Socket;
      silentMs = bytesRead === bytes ? silentMs + HEARTBEAT_MS : 0;
      bytes = bytesRead;
      if (silentMs >= REPLY_TIMEOUT_MS) this.timeOut();
    }, HEARTBEAT_MS);
    void this.ended.then(() => clearInterval(timer));
  }

  timeOut(): void {
    this.hasTimedOut = true;
    this.kill();
  }

  async close(): Promise<void> {
    this.interrupt();
    const timer = setTimeout(() => this.kill(), SHUTDOWN_TIMEOUT_MS);
    await this.ended;
    clearTimeout(timer);
  }

  /** Reports why the messages have ended early. */
  async fail(stage: 'start' | 'lost'): Promise<never> {
    await this.close();
    const status = this.hasTimedOut ? `no reply in ${REPLY_TIMEOUT_MS / 1000} s` : await this.ended;
    const output = this.output.trim();
    const cause = this.child.pid === undefined ? 'missing' : this.hasTimedOut ? 'timeout' : stage;
    return failToReach(this.target, cause, output === '' ? status : `${status}, after ${JSON.stringify(output)}`);
  }

  private async waitUntilReady(): Promise<void> {
    for (;;) {
      const { value: message } = await this.channel.messages.next();
      if (message === undefined) return this.fail('start');
      if (message.type === 'ready') return;
      if (message.type !== 'refused') continue;
      await this.close();
      failToReach(this.target, message.reason, message.received);
    }
  }

  private kill(): void {
    try {
      if (this.child.pid !== undefined) process.kill(-this.child.pid, 'SIGKILL');
    } catch {
      // Windows has no process groups.
      this.child.kill('SIGKILL');
    }
    this.closePipes();
  }

  private closePipes(): void {
    for (const pipe of this.child.stdio) pipe?.destroy();
  }
}
