/** The verdict on a reviewed solution: `holds` only if it makes at least one claim and every statement was checked. */
import { addToAnswer, minor } from '../../../src/kernel/answer.ts';
import { plural } from '../../../src/kernel/format.ts';
import { arg, call, text } from '../../../src/kernel/text.ts';
import { type Basis, holdsIfExercised, type Verdict, violated } from '../../../src/kernel/verdict.ts';
import { CLAIM_KINDS } from '../../../src/runtime/schemas/claim.ts';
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

const CLAIMS = arg('solution.claims');
const CONFIGURATION = arg('solution.configuration');
const NODE_COUNT =
  'Claims refer to the node count in the configuration, or in the problem if the configuration has none.';
const RESTATE_HINT = text`Restate the unchecked statements in ${CLAIMS} (quote the sentence in text) or ${CONFIGURATION}. Kinds: ${CLAIM_KINDS.join(', ')}.`;

export function reviewVerdict(review: ReviewFindings): Verdict {
  const { basis, violations, claims, unread, claimsChecked, designClaimsChecked } = review;
  const common = { basis, exercised: { claims: claimsChecked }, details: [minor(NODE_COUNT)] };
  const restate = unread.length === 0 ? undefined : RESTATE_HINT;
  const uncheckedCount = unread.length + claims.filter(({ verdict }) => verdict === 'unknown').length;
  const unchecked = `${plural(uncheckedCount, 'statement')} ${uncheckedCount === 1 ? 'was' : 'were'} not checked`;
  const [first] = violations;
  if (first !== undefined) {
    const isSingular = violations.length === 1;
    const count = `${violations.length} of ${plural(claimsChecked, 'claim')} ${isSingular ? 'is' : 'are'} false`;
    return violated({
      ...common,
      outcome: `${count}${isSingular ? ',' : '. The first is'} at ${first.path}: ${first.computed}.`,
      conditions: uncheckedCount === 0 ? [] : [`${unchecked}.`],
      nextSteps: [text`Correct the false claims, or ask ${call('solve_problem')} for a design.`, restate],
    });
  }
  const outcome = `No false claim among the ${claimsChecked} that were checked.`;
  const verdict = holdsIfExercised({
    ...common,
    outcome,
    nextSteps: [restate],
    requires: [
      {
        isMet: uncheckedCount > 0 || designClaimsChecked > 0,
        missing: 'The solution makes no claim that can be checked',
        remedy: text`add ${CLAIMS}, e.g. [{"kind":"survives_failures","failures":1}], or ${CONFIGURATION}`,
      },
    ],
    unused:
      uncheckedCount === 0
        ? []
        : [
            {
              what: unchecked,
              remedy: text`see not_checked and claims, and restate sentences in ${CLAIMS} or ${CONFIGURATION}`,
            },
          ],
  });
  const scope = 'The verdict covers these claims, not properties that the solution leaves unstated.';
  return addToAnswer(
    verdict,
    verdict.verdict === 'holds' ? { conditions: [scope] } : { facts: claimsChecked > 0 ? [outcome] : [] },
  );
}
