/** Joins the results of a folder whose tool is unknown, and which therefore runs both with and without transactions. */
import { type CodedVerdict, unknownBecause } from '../../../src/kernel/services/coded-verdict.ts';
import { MIGRATION_TOOLS } from '../../../src/kernel/services/versions.ts';
import { type VerdictStatus, withNotes } from '../../../src/kernel/verdict.ts';

export interface Advice {
  /** Empty if every order has failed, and undefined if that is undecided. */
  readonly safeOrder: string[] | undefined;
  readonly rollback: VerdictStatus;
}

/** The result in one mode. */
export interface Outcome {
  readonly verdict: VerdictStatus;
  /** Identifies the unaccepted risks. */
  readonly problems: string;
  /** The sentences about the failures and those risks. */
  readonly text: string;
  /** The sentences about blocking statements that fail nothing. */
  readonly warnings: readonly string[];
  readonly accepted: readonly string[];
  readonly advice: Advice | undefined;
}

/** `verdict` and `plain` are the result without transactions. `setting` shows how the test file names the tool. */
export function joinModes(verdict: CodedVerdict, plain: Outcome, wrapped: Outcome, setting: string): CodedVerdict {
  if (plain.verdict === wrapped.verdict && (plain.verdict === 'violated' || plain.problems === wrapped.problems)) {
    const warnings = wrapped.warnings.filter((each) => !plain.warnings.includes(each));
    return withNotes(verdict, warnings.length > 0 ? ['With a transaction per file:', ...warnings] : []);
  }
  const message = [
    'The migration tool is unknown, and the result differs with its use of transactions:',
    `set ${setting}, where NAME is one of ${MIGRATION_TOOLS.join(', ')}.`,
    `With a transaction per file: ${wrapped.text} Without: ${plain.text}`,
  ].join(' ');
  const codes = 'reason_codes' in verdict ? verdict.reason_codes : [];
  return unknownBecause(
    { code: 'upgrade/unknown_tool', message },
    { basis: 'observed', exercised: verdict.exercised },
    codes,
  );
}
