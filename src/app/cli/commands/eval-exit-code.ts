import type { EvalOutcome } from '../../evals/run-evals.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';

/** What could not be asked or checked is unknown. */
export function exitCodeOfOutcome({ results, leftOut }: EvalOutcome): ExitCode {
  if (results.some(({ outcome }) => outcome === 'failed')) return EXIT.violated;
  return leftOut.length > 0 || results.some(({ outcome }) => outcome === 'error') ? EXIT.unknown : EXIT.done;
}
