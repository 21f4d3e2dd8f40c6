/**
 * Readers reject files written by a newer version of quorate with this failure, instead of misreading or deleting them.
 */
import type { Failure } from './failure.ts';

/** Data without a format number has format 1. */
export function isNewer(format: unknown, supported: number): boolean {
  return typeof format === 'number' && format > supported;
}

/** `subject` names the data, such as `the transcript`; `location` is its file path or argument name. */
export function newerFormatFailure(
  subject: string,
  location: string,
  format: unknown,
  supported: number,
): Omit<Failure, 'code'> {
  return {
    message: `${subject} was written by a newer version of quorate`,
    path: location,
    received: `format ${String(format)}`,
    expected: `format ${supported} or older`,
    nextStep: 'Update quorate and repeat the call; nothing was changed.',
  };
}
