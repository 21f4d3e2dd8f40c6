/**
 * What goes wrong while an expression is evaluated: a value of the wrong type, a function applied outside its domain.
 * Whoever evaluates adds the place (`at`) and the state; the innermost place stays.
 */
import type { Place } from '../syntax/source.ts';

export class ValueError extends Error {
  override readonly name = 'ValueError';
  at: Place | undefined;
  /** What is likely meant, as a sentence. */
  readonly advice: string | undefined;

  constructor(message: string, at?: Place, advice?: string) {
    super(message);
    this.at = at;
    this.advice = advice;
  }
}

/** What went wrong while evaluating; anything else is a mistake of ours, and thrown on. */
export function evaluationError(error: unknown): ValueError {
  if (error instanceof ValueError) return error;
  // The stack of calls is full.
  if (error instanceof RangeError) return new ValueError('a recursion goes too deep, or never ends');
  throw error;
}
