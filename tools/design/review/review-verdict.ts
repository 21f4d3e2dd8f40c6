/** The verdict on a reviewed solution: `holds` only if it makes at least one claim and every statement was checked. */
import { plural } from '../../../src/kernel/format.ts';
import { type Basis, holdsIfExercised, type Verdict, violated, withNotes } from '../../../src/kernel/verdict.ts';
import type { Reference } from '../../../src/runtime/schemas/common-fields.ts';
import type { CheckedClaim } from './claims.ts';
import type { ClaimedText } from './texts.ts';

export interface Violation {
  /** Path into the solution, e.g. `failure_scenarios[2].behavior`. */
  readonly path: string;
  readonly claim: string;
  readonly computed: string;
  readonly evidence: string;
}

export interface ReviewFindings {
  /** The weakest method behind a check. */
  readonly basis: Basis;
  readonly claims: readonly CheckedClaim[];
  /** Sentences and settings that were not checked. */
  readonly unread: readonly ClaimedText[];
  readonly violations: readonly Violation[];
  readonly claimsChecked: number;
  /** Checked claims about the design, excluding feasibility and citations. */
  readonly designClaimsChecked: number;
  readonly references: readonly Reference[];
}

export function reviewVerdict(review: ReviewFindings): Verdict {
  const { basis, violations, claims, unread, claimsChecked, designClaimsChecked } = review;
  const exercised = { claims: claimsChecked };
  const uncheckedCount = unread.length + claims.filter(({ verdict }) => verdict === 'unknown').length;
  const unchecked = `${plural(uncheckedCount, 'statement')} ${uncheckedCount === 1 ? 'was' : 'were'} not checked`;
  const [first] = violations;
  if (first !== undefined) {
    const isSingular = violations.length === 1;
    const count = `${violations.length} of ${plural(claimsChecked, 'claim')} ${isSingular ? 'is' : 'are'} false`;
    const summary = `${count}. ${isSingular ? 'At' : 'The first, at'} ${first.path}: ${first.computed}.`;
    return withNotes(violated({ summary, basis, exercised }), uncheckedCount === 0 ? [] : [`${unchecked}.`]);
  }
  const summary = `No false claim among the ${claimsChecked} that were checked.`;
  const verdict = holdsIfExercised({
    summary,
    basis,
    exercised,
    requires: [
      {
        isMet: uncheckedCount > 0 || designClaimsChecked > 0,
        missing: 'The solution makes no claim that can be checked',
        remedy: 'add solution.claims, e.g. [{"kind":"survives_failures","failures":1}], or solution.configuration',
      },
    ],
    unused:
      uncheckedCount === 0
        ? []
        : [
            {
              what: unchecked,
              remedy: 'see not_checked and claims, and restate sentences in solution.claims or solution.configuration',
            },
          ],
  });
  const scope = 'The verdict covers these claims, not properties that the solution leaves unstated.';
  return withNotes(verdict, verdict.verdict === 'holds' ? [scope] : claimsChecked > 0 ? [summary] : []);
}
