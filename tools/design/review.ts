/**
 * Recomputes what a proposed solution claims: the claims that it makes in fields, its settings, its protocol against
 * the fault model, and the sentences that `solve_problem` would write.
 *
 * It does not judge proofs, and it reads no other sentences: the answer lists those.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { type Basis, type Verdict, weakestBasis, withNotes } from '../../src/kernel/verdict.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import type { ProposedSolution } from '../../src/runtime/schemas/solution.ts';
import type { Check } from './review/check.ts';
import { type JudgedClaim, judgeClaims } from './review/claims.ts';
import { checkConfiguration } from './review/configuration.ts';
import { checkImplementations, checkLiterature } from './review/literature.ts';
import { checkFeasibility, checkProtocol } from './review/protocol.ts';
import { sortSentences } from './review/recomputed.ts';
import { checkRetries } from './review/retries.ts';
import { type ReviewFindings, reviewVerdict, type Violation } from './review/review-verdict.ts';
import { reviewSetting } from './review/setting.ts';
import { checkTimeouts } from './review/timeouts.ts';
import type { Work } from './solution/plan.ts';

export type Review = ReviewFindings & Verdict;

const LITERATURE = { crash: ['ongaro2014'], byzantine: ['castro1999', 'malkhi1998'] } as const;

/** `citedRuns` are the caller's checks of the stored runs that the solution cites. */
export function reviewSolution(
  problem: DistributedProblem,
  solution: ProposedSolution,
  work: Work,
  citedRuns: readonly Check[] = [],
): Review {
  const setting = reviewSetting(problem, solution);
  const claims = judgeClaims(solution, setting);
  const { checks: sentences, unread } = sortSentences(solution, setting, work);
  const feasibility = checkFeasibility(setting);
  const literature = checkLiterature(solution);
  const implementations = checkImplementations(solution, setting);
  const checks = [
    ...feasibility,
    ...checkProtocol(solution, setting),
    ...checkConfiguration(setting),
    ...checkTimeouts(setting),
    ...checkRetries(setting),
    ...literature,
    ...implementations,
    ...sentences,
    ...citedRuns,
  ];
  const violated = claims.filter(({ verdict }) => verdict === 'violated');
  const violations = [...violated.map(asViolation), ...checks.flatMap(toViolation).filter(isNew)];
  const claimsChecked = claims.filter(({ verdict }) => verdict !== 'unknown').length + checks.length;
  const decisive = violations.length > 0 ? violations : checks;
  const findings: ReviewFindings = {
    basis: weakestBasis(['proof', ...decisive.map(({ path }) => basisAt(path, solution))]),
    claims,
    unread,
    violations,
    claimsChecked,
    designClaimsChecked: claimsChecked - feasibility.length - literature.length - citedRuns.length,
    references: LITERATURE[setting.faultModel].map((id) => reference(id)),
  };
  return withNotes({ ...findings, ...reviewVerdict(findings) }, [
    ...uncheckedNote('references', solution.references, literature),
    ...uncheckedNote('implementations', solution.implementations, implementations),
  ]);
}

/** Only entries in our own catalogs can be checked. The others do not affect the verdict. */
function uncheckedNote(list: string, entries: readonly unknown[] = [], checks: readonly Check[]): string[] {
  const unchecked = entries.length - checks.length;
  return unchecked === 0 ? [] : [`${unchecked} of ${entries.length} in solution.${list} could not be looked up.`];
}

/** A sentence that reports a simulation or an exploration is checked by repeating it; all else is computed exactly. */
function basisAt(path: string, { evidence = [], checklist = [] }: ProposedSolution): Basis {
  const [, list, index] = /^(evidence|checklist)\[(\d+)\]/.exec(path) ?? [];
  const method = list === 'evidence' ? evidence[Number(index)]?.kind : checklist[Number(index)]?.status;
  if (method === 'simulation' || method === 'simulated') return 'sampled';
  return method === 'exploration' ? 'exhaustive' : 'proof';
}

function asViolation({ path, claim, computed, evidence }: JudgedClaim): Violation {
  return { path, claim, computed, evidence };
}

/** Several checks may find the same fault. */
function isNew({ path, computed }: Violation, index: number, all: readonly Violation[]): boolean {
  return all.findIndex((other) => other.path === path && other.computed === computed) === index;
}

/** Enough of a claim to find it in the text. */
const CLAIM_CHARACTERS_MAX = 300;

function toViolation({ path, claim, refutation }: Check): Violation[] {
  if (refutation === undefined) return [];
  const quoted = claim.length <= CLAIM_CHARACTERS_MAX ? claim : `${claim.slice(0, CLAIM_CHARACTERS_MAX)}…`;
  return [{ path, claim: quoted, ...refutation }];
}
