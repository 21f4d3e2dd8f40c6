import type { EvalOutcome } from '../../evals/run-evals.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';

/**
 * The exit code is `unknown` if any question was skipped or could not be checked. A self-test is the default run, which
 * passes without the optional libraries.
 */
export function exitCodeOfOutcome({ results, skipped }: EvalOutcome, isSelfTest = false): ExitCode {
  if (results.some(({ outcome }) => outcome === 'failed')) return EXIT.violated;
  const required = results.filter(({ fields }) => !(isSelfTest && fields.some(({ unchecked }) => unchecked)));
  return skipped.length > 0 || required.some(({ outcome }) => outcome === 'error') ? EXIT.unknown : EXIT.done;
}
