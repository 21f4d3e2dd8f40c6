/** Starts one program in its own process group, reads its output by line, and signals it. */
import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { constants } from 'node:os';
import type { ProgramListener, RunningProgram } from '../../kernel/programs.ts';
import { trySyscall } from '../files/file-failures.ts';
import { readShebang } from '../files/shebang.ts';
import { descendantsOf, oldestDescendant, sendSignal } from './servers/process-tree.ts';

export interface ProcessSpec {
  readonly command: readonly string[];
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
  /** The user and group id, if they differ from ours. */
  readonly id?: number;
  /**
   * By default, signals go to the process group. `tree` adds all descendants. `descendants` spares the first process,
   * nsenter, which has to reap its child and then exits by itself.
   */
  readonly signals?: 'tree' | 'descendants';
  /** The number of wrapper processes, such as nsenter, above the main process of the program. */
  readonly wrappers?: number;
  /** The whole standard input. */
  readonly input?: string | Uint8Array;
  /** Receives a socket whose other end is the program's file descriptor 3. */
  readonly onChannel?: (channel: Socket) => void;
}

/** Maximum message length. */
const LINE_LENGTH_MAX = 8_000_000;

export function startProcess(
  { command: [file = '', ...args], directory, env, id, signals, wrappers = 0, input, onChannel }: ProcessSpec,
  listener: ProgramListener,
  notifyWatchdog: (event: 'began' | 'ended', group: number) => void,
  onEnd: () => void,
): RunningProgram {
  const stdio = Array.from({ length: onChannel ? 4 : 3 }, () => 'pipe' as const);
  const child = spawn(file, args, { cwd: directory, detached: true, stdio, env, uid: id, gid: id });
  onChannel?.(child.stdio[3] as Socket);
  const { pid } = child;
  if (pid !== undefined) notifyWatchdog('began', pid);
  let hasEnded = false;
  const ended = (reason: string): void => {
    if (hasEnded) return;
    hasEnded = true;
    if (pid !== undefined) notifyWatchdog('ended', pid);
    onEnd();
    listener.ended(
      reason,
      child.signalCode ? 128 + constants.signals[child.signalCode] : pid && (child.exitCode ?? undefined),
    );
  };
  child.on('error', (error) => ended(`cannot be started: ${describeSpawnError(error, file)}`));
  child.on('exit', () => {
    // Kill any child processes, which would otherwise keep the output pipes open.
    if (pid !== undefined) sendSignal(-pid, 'SIGKILL');
    // A server that daemonized is out of reach and may keep them open, but its exit must still be reported.
    if (signals !== undefined)
      setTimeout(() => ended(exitReason(child.exitCode, child.signalCode)), OUTPUT_GRACE_MS).unref();
  });
  child.on('close', (code, signal) => ended(exitReason(code, signal)));
  child.stdin.on('error', () => {});
  if (input !== undefined) child.stdin.end(input);
  readLines(child.stdout, listener.line);
  readLines(child.stderr, listener.log);
  const signal = (name: NodeJS.Signals): void => {
    if (pid === undefined || hasEnded) return;
    const descendants = signals === undefined ? [] : descendantsOf(pid);
    const sparesRoot = signals === 'descendants' && descendants.length > 0;
    for (const each of descendants) sendSignal(each, name);
    if (!sparesRoot) sendSignal(-pid, name);
    // nsenter stops itself when its child stops.
    else if (name !== 'SIGSTOP') sendSignal(pid, 'SIGCONT');
  };
  return {
    pid,
    write: (line) => {
      if (!hasEnded) child.stdin.write(`${line}\n`);
    },
    pause: () => signal('SIGSTOP'),
    resume: () => signal('SIGCONT'),
    kill: (name) => {
      if (name === undefined) signal('SIGKILL');
      // A server shuts its children down in its own order.
      else if (pid !== undefined && !hasEnded) sendSignal(oldestDescendant(pid, wrappers), name);
    },
  };
}

/** The kernel reports a missing interpreter as a missing script. */
function describeSpawnError({ code, message }: NodeJS.ErrnoException, file: string): string {
  const shebang = code === 'ENOENT' ? trySyscall(() => readShebang(file)) : undefined;
  return typeof shebang === 'string' ? `${message}; its interpreter is ${JSON.stringify(shebang)}` : message;
}

const OUTPUT_GRACE_MS = 2_000;

function exitReason(code: number | null, signal: NodeJS.Signals | null): string {
  return signal === null ? `exit code ${code}` : `killed by ${signal}`;
}

function readLines(stream: NodeJS.ReadableStream, onLine: (text: string) => void): void {
  let rest = '';
  stream.setEncoding('utf8');
  stream.on('data', (chunk: string) => {
    const lines = (rest + chunk).split('\n');
    rest = (lines.pop() ?? '').slice(0, LINE_LENGTH_MAX);
    for (const line of lines) onLine(line);
  });
  stream.on('end', () => {
    if (rest !== '') onLine(rest);
  });
}
