/**
 * The time limit of calls that read files: longer for large files, and longer than a host would wait.
 */
import { statSync } from 'node:fs';
import { fail } from '../../../kernel/failure.ts';
import { TIME_LIMIT_MS_MAX } from '../../../runtime/schemas/answer.ts';

const BYTES_PER_MS = 1000;

/**
 * The limit `asked` for with --time-limit-ms, or one that fits the size of the files. Reading takes a small part of it,
 * so a large file is read to its end, and a hard one does not run forever.
 */
export function timeLimitMs(asked: string | undefined, bytes: number): number {
  if (asked === undefined) return TIME_LIMIT_MS_MAX + Math.ceil(bytes / BYTES_PER_MS);
  const limitMs = Number(asked);
  if (Number.isSafeInteger(limitMs) && limitMs > 0) return limitMs;
  return fail('input/invalid', {
    message: 'the time limit is not a number of milliseconds',
    path: '--time-limit-ms',
    received: JSON.stringify(asked),
    expected: 'a whole number, 1 or more',
    nextStep: 'For ten minutes: --time-limit-ms 600000',
  });
}

/** Missing files count as empty; the tool reports them. */
export function fileBytes(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}
