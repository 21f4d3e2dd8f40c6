import type { EvalOutcome } from '../../evals/run-evals.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';

/** The exit code is `unknown` if any question was skipped or could not be checked. */
export function exitCodeOfOutcome({ results, skipped }: EvalOutcome): ExitCode {
  if (results.some(({ outcome }) => outcome === 'failed')) return EXIT.violated;
  return skipped.length > 0 || results.some(({ outcome }) => outcome === 'error') ? EXIT.unknown : EXIT.done;
}
