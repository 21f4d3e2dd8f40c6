/**
 * The messages between native/isolation and quorate, one per line. A request is `OPERATION THREAD NUMBER HEX HEX`, and
 * its thread is stopped until the decision arrives.
 */
import type { Socket } from 'node:net';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import type { Escape } from '../../../../kernel/services/testbed.ts';

export interface SystemCall {
  readonly operation:
    | 'connect'
    | 'bind'
    | 'send'
    | 'open'
    | 'examine'
    | 'trace'
    | 'list'
    | 'execute'
    | 'watch'
    | 'set-attribute'
    | 'set-times'
    | 'mkdir'
    | 'mknod'
    | 'symlink'
    | 'rmdir'
    | 'truncate'
    | 'unlink'
    | 'rename'
    | 'link'
    | 'uninspectable';
  readonly thread: number;
  /** The flags of a file call, the mode of `mkdir`, the cursor of `list`, or 1 for a UDP socket or a traced open. */
  readonly number: number;
  /** A socket address or a path. */
  readonly first: Buffer;
  /** The start of a datagram, the destination of `rename` and `link`, the target of `symlink`, or the capacity of `list`. */
  readonly second: Buffer;
}

/** One started command, with its child processes. */
export interface Launch {
  readonly owner: string;
  readonly isActor: boolean;
  readonly env: NodeJS.ProcessEnv;
}

export interface Caller extends Pick<Escape, 'process'> {
  readonly launch: Launch;
}

/** `skip` reports success without executing the call. `location` replaces its path, and a new file gets the call's mode. */
export type Decision =
  | 'proceed'
  | 'skip'
  | { readonly error: keyof typeof constants.errno }
  | { readonly location: string; readonly isNew?: boolean }
  | { readonly records: Buffer; readonly cursor: number }
  | { readonly sinkPort: number };

export function serveSupervisor(channel: Socket, decide: (call: SystemCall) => Promise<Decision>): void {
  // The channel is reset when its supervisor is killed.
  const lines = createInterface(channel).on('error', () => {});
  lines.on('line', (line) => {
    void decide(decode(line))
      // An error of the policy, such as ENOENT or ENOSPC, becomes the error of the call.
      .catch(
        ({ code = '' }: NodeJS.ErrnoException) => ({ error: code in constants.errno ? code : 'EPERM' }) as Decision,
      )
      .then((decision) => channel.write(`${encode(decision)}\n`));
  });
}

function decode(line: string): SystemCall {
  const [operation, thread, number, first = '', second = ''] = line.split(' ');
  return {
    operation: operation as SystemCall['operation'],
    thread: Number(thread),
    number: Number(number),
    first: Buffer.from(first, 'hex'),
    second: Buffer.from(second, 'hex'),
  };
}

function encode(decision: Decision): string {
  if (decision === 'proceed') return 'p';
  if (decision === 'skip') return 'r 0';
  if ('error' in decision) return `r -${constants.errno[decision.error]}`;
  if ('sinkPort' in decision) return `s ${decision.sinkPort}`;
  if ('records' in decision) return `l ${decision.cursor} ${decision.records.toString('hex')}`;
  return `o ${decision.isNew ? 1 : 0} ${Buffer.from(decision.location).toString('hex')}`;
}
