/** Rejects infeasible problems, citing the impossibility result and suggesting an alternative. */

import { fail } from '../../../src/kernel/failure.ts';
import { plural } from '../../../src/kernel/format.ts';
import { arg, text } from '../../../src/kernel/text.ts';
import { type Problem, situationOf } from '../problem.ts';
import type { Candidate } from './candidates.ts';
import { type Requirements, requirementsOf } from './requirements.ts';

/**
 * A product with an external coordinator can survive the loss of half its nodes. The generic design cannot, so it drops
 * that tolerance instead of reporting the product's deployment as infeasible.
 */
export function designRequirements(problem: Problem): Requirements {
  const requirements = requirementsOf(problem);
  const { nodes = Infinity, failures, consistency, faultModel } = requirements;
  const lacksMajority = consistency === 'linearizable' && faultModel === 'crash' && nodes <= 2 * failures;
  if (problem.product === undefined || !lacksMajority) return requirements;
  const { failuresSurvived = 0, scope } = situationOf({ ...problem, nodes }) ?? {};
  return failuresSurvived < failures
    ? { ...requirements, productScope: scope ?? '' }
    : requirementsOf({ ...problem, failure_tolerance: undefined });
}

/**
 * `candidate` is the best protocol for the requirements. Fails with `solution/infeasible` if there are too few nodes
 * for it, or if the nodes are always partitioned.
 */
export function checkFeasible(candidate: Candidate, requirements: Requirements): void {
  const { nodes, failures, nodeAvailability } = requirements;
  if (nodes !== undefined && nodes < candidate.replicasPerFailure * failures + 1) {
    failTooFewNodes(candidate, nodes, requirements);
  }
  if (nodeAvailability <= 0 && nodes !== 1) failAlwaysPartitioned(requirements);
}

function failTooFewNodes(candidate: Candidate, nodes: number, requirements: Requirements): never {
  const { replicasPerFailure } = candidate;
  const { failures, faultModel, productScope } = requirements;
  const needed = replicasPerFailure * failures + 1;
  const maxFailures = Math.floor((nodes - 1) / replicasPerFailure);
  const kind = faultModel === 'byzantine' ? 'Byzantine failure' : 'failure';
  // A product's own quorums do not change with the requirement.
  const weakerHint =
    productScope === undefined && isFeasibleWithEventual(candidate, nodes, requirements)
      ? text` Or set ${arg('consistency_requirement', 'eventual')}, for which these nodes are enough.`
      : '';
  const thirdSiteHint =
    faultModel === 'crash' && failures > 1
      ? text` If the goal is to survive the loss of one of two sites, more nodes do not help: add a voter at a third site, e.g. ${arg('sites', { a: 2, b: 2, c: 1 })}.`
      : '';
  const witnessHint =
    faultModel === 'crash' && requirements.type === 'replication' && nodes > failures
      ? ' These nodes are also enough for the data if a witness, an external store or an operator decides the failover, as with a primary and a standby.'
      : '';
  const scope = productScope ? `${productScope} ` : '';
  return fail('solution/infeasible', {
    message: `${plural(nodes, 'node')} cannot survive ${plural(failures, kind)}: ${theoremOf(candidate, requirements)}`,
    path: 'nodes',
    received: `nodes ${nodes}, failure_tolerance ${failures}`,
    expected: `at least ${plural(needed, 'node')} for ${plural(failures, 'failure')}`,
    nextStep: text`${scope}Use ${needed} nodes, or set ${arg('failure_tolerance')} to ${maxFailures}, which ${plural(nodes, 'node')} can survive.${thirdSiteHint}${weakerHint}${witnessHint}`,
  });
}

function theoremOf({ consistency }: Candidate, { faultModel, type }: Requirements): string {
  if (faultModel === 'byzantine') {
    return 'Byzantine agreement is impossible with n <= 3f (Pease, Shostak and Lamport 1980; Castro and Liskov 1999)';
  }
  if (consistency !== 'linearizable') return 'data stored on n nodes is lost when all n fail, so n >= f+1';
  return type === 'consensus' || type === 'transaction'
    ? 'crash-tolerant consensus needs n >= 2f+1, or both sides of a partition could decide (Lamport 1998; Dwork, Lynch and Stockmeyer 1988)'
    : 'two sides of a partition cannot both respond and stay consistent (CAP: Gilbert and Lynch 2002), so the side that continues must be a majority, n >= 2f+1';
}

/** Deciding the next log entry or the outcome of a transaction requires consensus, however weak the reads are. */
function isFeasibleWithEventual(
  { consistency }: Candidate,
  nodes: number,
  { faultModel, type, failures }: Requirements,
): boolean {
  const mustAgree = type === 'consensus' || type === 'transaction' || faultModel === 'byzantine';
  return consistency === 'linearizable' && !mustAgree && nodes > failures;
}

function failAlwaysPartitioned({ consistency, failures }: Requirements): never {
  const singleNode = failures > 0 ? text`or use one node with ${arg('failure_tolerance', 0)}` : 'or use one node';
  const isStrong = consistency === 'linearizable';
  return fail('solution/infeasible', {
    message: isStrong
      ? 'nodes that never reach each other cannot be both available and consistent (CAP: Gilbert and Lynch 2002)'
      : 'nodes that never reach each other never converge: updates must arrive eventually (Demers et al. 1987)',
    path: 'network_assumptions.partition_probability',
    received: 'partition_probability 1',
    expected: 'less than 1',
    nextStep: isStrong
      ? text`Use a probability at which a majority is usually connected, e.g. 0.01; ${singleNode}.`
      : text`Use any probability below 1, e.g. 0.5; ${singleNode}.`,
  });
}
