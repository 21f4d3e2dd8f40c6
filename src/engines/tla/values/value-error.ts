/**
 * An evaluation error, such as a value of the wrong type or a function applied outside its domain. Callers add the
 * source location (`at`) and the state; the innermost location wins.
 */
import type { Span } from '../syntax/source.ts';

export class ValueError extends Error {
  override readonly name = 'ValueError';
  at: Span | undefined;
  /** A suggested fix, as a sentence. */
  readonly advice: string | undefined;

  constructor(message: string, at?: Span, advice?: string) {
    super(message);
    this.at = at;
    this.advice = advice;
  }
}

/** Converts a caught error to an evaluation error. Any other error is a bug in the checker and is rethrown. */
export function evaluationError(error: unknown): ValueError {
  if (error instanceof ValueError) return error;
  if (error instanceof RangeError && error.message.includes('allocation failed'))
    return new ValueError(
      'the system is out of memory',
      undefined,
      'Lower max_memory_mb, so that the search ends with a checkpoint.',
    );
  // Stack overflow.
  if (error instanceof RangeError) return new ValueError('recursion is too deep or does not terminate');
  throw error;
}

/** An integer exceeds 32 bits. */
export class OverflowError extends ValueError {}
