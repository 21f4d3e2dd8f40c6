/**
 * Recomputes what a proposed solution claims: its structured claims, its settings, whether its protocol fits the fault
 * model, and any sentences that `solve_problem` would generate.
 *
 * Proofs and other free text are not checked; the result lists them.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { deploymentReport } from '../../src/deployment/report.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import { type Basis, type Verdict, weakestBasis } from '../../src/kernel/verdict.ts';
import { CLAIM_KINDS, findClaimKind } from '../../src/runtime/schemas/claim.ts';
import type { ProposedSolution } from '../../src/runtime/schemas/solution.ts';
import type { DeploymentReport } from '../../src/runtime/schemas/system.ts';
import { deploymentOf, hasProduct, type Problem } from './problem.ts';
import { hasUncheckedReads } from './product/goals.ts';
import { type ReviewFindings, reviewVerdict, type Violation } from './review/answer.ts';
import type { Check } from './review/check.ts';
import { type CheckedClaim, checkClaims } from './review/claims.ts';
import { checkConfiguration } from './review/configuration.ts';
import { reviewContext } from './review/context.ts';
import { designedProblem } from './review/designed-problem.ts';
import { checkFeasibility, checkProtocol } from './review/protocol.ts';
import { affirmedProtocol } from './review/protocol-names.ts';
import { classifySentences } from './review/recomputed.ts';
import { checkImplementations, checkReferences } from './review/references.ts';
import { checkRequirements } from './review/requirements.ts';
import { checkRetries } from './review/retries.ts';
import { checkTargets } from './review/targets.ts';
import { checkTimeouts } from './review/timeouts.ts';
import type { SolveContext } from './solution/plan.ts';

export type Review = ReviewFindings & Verdict & { readonly deployment: DeploymentReport };

const REFERENCES = { crash: ['ongaro2014'], byzantine: ['castro1999', 'malkhi1998'] } as const;

const UNMODELED_SETTING = {
  path: 'configuration.settings',
  text: 'a setting that is not modeled, and can change the outcome',
};
const UNCHECKED_READS = {
  path: 'problem.consistency_requirement',
  text: 'the reads of this deployment are not modeled',
};

/** `citedRuns` are the caller's checks of the stored runs that the solution cites. */
export function reviewSolution(
  given: Problem,
  proposed: ProposedSolution,
  solveContext: SolveContext,
  citedRuns: readonly Check[] = [],
): Review {
  const { problem, solution, isUndecided } = designedProblem(given, proposed);
  const affirmed = { ...solution, protocol: affirmedProtocol(solution.protocol) };
  const context = reviewContext(problem, affirmed);
  const claims = checkClaims(affirmed, context);
  const { checks: sentences, unread } = classifySentences(given, solution, context, solveContext);
  const feasibility = checkFeasibility(context);
  const referenceChecks = checkReferences(solution);
  const implementations = checkImplementations(affirmed, context);
  const targets = checkTargets(affirmed.protocol, context);
  const checks = [
    ...feasibility,
    ...checkRequirements({ ...affirmed, configuration: proposed.configuration }, context),
    ...targets.checks,
    ...checkProtocol(affirmed, context),
    ...withProductSizes(checkConfiguration(context), solution, context),
    ...checkTimeouts(context),
    ...checkRetries(context),
    ...referenceChecks,
    ...implementations,
    ...sentences,
    ...citedRuns,
  ];
  const violated = claims.filter(({ verdict }) => verdict === 'violated');
  const violations = [...violated.map(asViolation), ...checks.flatMap(toViolation).filter(isFirstOccurrence)];
  const claimsChecked = claims.filter(({ verdict }) => verdict !== 'unknown').length + checks.length;
  const decisive = violations.length > 0 ? violations : checks;
  const findings: ReviewFindings = {
    basis: weakestBasis(['proof', ...decisive.map(({ path }) => basisAt(path, solution))]),
    claims,
    unread: [
      ...(isUndecided ? [UNMODELED_SETTING] : []),
      ...(hasProduct(problem) && hasUncheckedReads(problem) ? [UNCHECKED_READS] : []),
      ...targets.unread,
      ...unread,
    ],
    violations,
    claimsChecked,
    designClaimsChecked: claimsChecked - feasibility.length - referenceChecks.length - citedRuns.length,
    references: REFERENCES[context.faultModel].map((id) => reference(id)),
  };
  return addToAnswer(
    {
      ...findings,
      ...reviewVerdict(findings),
      deployment: deploymentReport(deploymentOf(problem), context.settings.nodes?.value),
    },
    {
      facts: claims.flatMap(({ remarks = [] }) => remarks),
      conditions: [
        ...targets.conditions,
        ...unknownKindsNote(solution),
        ...uncheckedNote('references', solution.references, referenceChecks),
        ...uncheckedNote('implementations', solution.implementations, implementations),
      ],
    },
  );
}

/** Majority arithmetic does not refute the sizes that follow from the rules of the named product. */
function withProductSizes(
  checks: readonly Check[],
  { protocol, configuration = {} }: ProposedSolution,
  { problem, situation }: ReturnType<typeof reviewContext>,
): readonly Check[] {
  const { product } = problem;
  if (product === undefined || situation === undefined || !protocol.includes(product.title)) return checks;
  const { failuresSurvived = 0, writeQuorum, readQuorum } = situation;
  if (failuresSurvived < (problem.failure_tolerance ?? 0)) return checks;
  const sizes = { failure_tolerance: failuresSurvived, quorum_size: writeQuorum, read_quorum: readQuorum };
  const confirmed = Object.entries(sizes).flatMap(([name, value]) =>
    configuration[name] === value ? `configuration.${name}` : [],
  );
  return checks.map((check) => (confirmed.includes(check.path) ? { ...check, refutation: undefined } : check));
}

function unknownKindsNote({ claims = [] }: ProposedSolution): string[] {
  const hasUnknownKind = claims.some(({ kind }) => findClaimKind(kind) === undefined);
  return hasUnknownKind ? [`Only these kinds of claims are checked: ${CLAIM_KINDS.join(', ')}.`] : [];
}

/** Only entries in the built-in catalogs can be checked. Other entries do not affect the verdict. */
function uncheckedNote(list: string, entries: readonly unknown[] = [], checks: readonly Check[]): string[] {
  const unchecked = entries.length - checks.length;
  return unchecked === 0 ? [] : [`${unchecked} of ${entries.length} in solution.${list} could not be looked up.`];
}

/** A claim about a simulation or a model check is verified by rerunning it. All other claims are computed exactly. */
function basisAt(path: string, { evidence = [], checklist = [] }: ProposedSolution): Basis {
  const [, list, index] = /^(evidence|checklist)\[(\d+)\]/.exec(path) ?? [];
  const method = list === 'evidence' ? evidence[Number(index)]?.kind : checklist[Number(index)]?.status;
  if (method === 'simulation' || method === 'simulated') return 'sampled';
  return method === 'exploration' ? 'exhaustive' : 'proof';
}

function asViolation({ path, claim, computed, evidence }: CheckedClaim): Violation {
  return { path, claim, computed, evidence };
}

/** Several checks may report the same violation. */
function isFirstOccurrence({ path, computed }: Violation, index: number, all: readonly Violation[]): boolean {
  return all.findIndex((other) => other.path === path && other.computed === computed) === index;
}

/** Long enough to locate the claim in the solution. */
const CLAIM_CHARACTERS_MAX = 300;

function toViolation({ path, claim, refutation }: Check): Violation[] {
  if (refutation === undefined) return [];
  const quoted = claim.length <= CLAIM_CHARACTERS_MAX ? claim : `${claim.slice(0, CLAIM_CHARACTERS_MAX)}…`;
  return [{ path, claim: quoted, ...refutation }];
}
