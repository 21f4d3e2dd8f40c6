/** What is wrong with a specification, at a place: the same four parts as a failure has. */
import type { Place } from './source.ts';

export interface Problem {
  readonly at: Place;
  /** One clause that begins in lower case and has no full stop, e.g. `found "&&"`. */
  readonly message: string;
  /** What would have been accepted there. */
  readonly expected?: string;
  /** What is likely meant, as a sentence. */
  readonly nextStep?: string;
}

/** Most problems that are told at once: more would only repeat what the first ones say. */
export const PROBLEMS_MAX = 20;

/** Ends the reading of one unit; the parser collects the problem and goes on with the next. */
export class ProblemError extends Error {
  override readonly name = 'ProblemError';
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.message);
    this.problem = problem;
  }
}
