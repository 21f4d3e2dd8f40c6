/** The options that `sweep`, `worker` and `queue` share. */
import { availableParallelism } from 'node:os';
import { fail } from '../../../kernel/failure.ts';
import { parseInteger } from '../commands/parse-integer.ts';
import type { Terminal } from '../terminal.ts';

const THREADS_MAX = 1_000;

export const QUEUE_OPTION = [
  '-q, --queue <address>',
  'Redis or Valkey server, e.g. redis://127.0.0.1:6379; default QUORATE_QUEUE, which keeps a password out of the process list',
] as const;

export function queueOf(flag: string | undefined, { environment }: Terminal): string | undefined {
  return flag ?? (environment.QUORATE_QUEUE || undefined);
}

export function requireQueue(flag: string | undefined, terminal: Terminal): string {
  return (
    queueOf(flag, terminal) ??
    fail('input/invalid', {
      message: 'the address of the queue is missing',
      path: '--queue',
      expected: 'this option, or the variable QUORATE_QUEUE',
      nextStep: 'For example --queue redis://127.0.0.1:6379.',
    })
  );
}

export function threadsOf(threads: string | undefined): number {
  return threads === undefined ? availableParallelism() : parseInteger('--threads', threads, { max: THREADS_MAX });
}
