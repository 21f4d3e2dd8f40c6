/** A diagnostic for a specification, with the same four parts as a tool failure. */
import type { Text } from '../../../kernel/text.ts';
import type { Span } from './source.ts';

export interface Problem {
  readonly at: Span;
  /** One clause that starts in lowercase and has no period, e.g. `found "&&"`. */
  readonly message: string;
  /** Present if the configuration is at fault, although the position is in the module. */
  readonly kind?: 'missing_constant';
  /** The input that would have been accepted. */
  readonly expected?: string;
  /** A suggested fix, as a sentence. */
  readonly nextStep?: string;
  /** The fix as arguments of `check_specification`, which each front end spells in its own way. */
  readonly argumentAdvice?: Text;
  /** Set on a warning about ignored input that could change the verdict: an imperative clause without a period. */
  readonly remedy?: Text;
}

/** Maximum number of reported problems. Later errors are mostly caused by the first few. */
export const PROBLEMS_MAX = 20;

/** Aborts parsing of one unit. The parser records the problem and continues with the next unit. */
export class ProblemError extends Error {
  override readonly name = 'ProblemError';
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.message);
    this.problem = problem;
  }
}
