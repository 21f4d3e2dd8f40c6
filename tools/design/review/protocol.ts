/** Checks that the problem is feasible, and that the protocol fits the required fault model and consistency. */

import { attempt } from '../../../src/kernel/failure.ts';
import { spellText } from '../../../src/kernel/text.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import { designRequirements } from '../solution/feasibility.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import { consistencyOf } from '../solution/requirements.ts';
import type { Check, ReviewContext } from './check.ts';
import { mustAgree } from './context.ts';
import { productFact } from './products.ts';
import { BYZANTINE_TOLERANT, COORDINATED, CRASH_ONLY, UNISOLATED } from './protocol-names.ts';

/** Any solution to an infeasible problem is wrong. */
export function checkFeasibility({ problem }: ReviewContext): Check[] {
  const { problem_type: type, nodes, failure_tolerance: failures } = problem;
  if ((type !== 'transaction' && !mustAgree(problem)) || nodes === undefined || failures === undefined) return [];
  const claim = `${type} among ${nodes} nodes that survives ${failures} failures`;
  const choice = attempt(() => chooseGroup(designRequirements(problem)));
  const refutation = choice.ok
    ? undefined
    : { computed: choice.failure.expected ?? spellText(choice.failure.nextStep), evidence: choice.failure.message };
  return [{ path: 'protocol', claim, refutation }];
}

export function checkProtocol({ protocol }: ProposedSolution, context: ReviewContext): Check[] {
  return [
    ...checkFaultModel(protocol, context),
    ...checkConsistency(protocol, context),
    ...checkIsolation(protocol, context),
  ];
}

function checkFaultModel(protocol: string, { faultModel }: ReviewContext): Check[] {
  if (faultModel === 'crash') return [];
  const crashOnly = CRASH_ONLY.test(protocol) && !BYZANTINE_TOLERANT.test(protocol);
  const refutation = {
    computed: 'this protocol tolerates only crashes, and a Byzantine node can violate agreement',
    evidence: 'Byzantine agreement needs quorums that share f+1 nodes, n >= 3f+1 (Castro and Liskov 1999)',
  };
  return [{ path: 'protocol', claim: protocol, refutation: crashOnly ? refutation : undefined }];
}

/** For transactions, strong consistency means that intermediate states are never visible. A default is not a claim. */
function checkIsolation(protocol: string, { problem }: ReviewContext): Check[] {
  if (problem.problem_type !== 'transaction' || problem.consistency_requirement === undefined) return [];
  if (consistencyOf(problem) !== 'linearizable') return [];
  const refutation = {
    computed: 'its steps are visible to other transactions before it is decided',
    evidence: 'sagas and reservations give up isolation (Garcia-Molina and Salem 1987; Helland 2007)',
  };
  const claim = `${protocol} isolates transactions`;
  return [{ path: 'protocol', claim, refutation: UNISOLATED.test(protocol) ? refutation : undefined }];
}

function checkConsistency(protocol: string, { problem, isIndependent, nodes }: ReviewContext): Check[] {
  if (!mustAgree(problem)) return [];
  const claim = `${protocol} gives ${problem.consistency_requirement ?? 'strong'} consistency`;
  const product = productFact('linearizable', protocol, problem, nodes);
  if (product?.isDecisive === true) {
    if (problem.consistency_requirement === undefined) return [];
    const refutation = { computed: product.because, evidence: `how ${product.title} replicates with these settings` };
    return [{ path: 'protocol', claim, refutation: product.holds ? undefined : refutation }];
  }
  // Only consensus implies strong consistency; for the other types, the default is not the caller's claim.
  if (isIndependent && problem.consistency_requirement === undefined && problem.problem_type !== 'consensus') return [];
  if (!isIndependent && (!COORDINATED.test(protocol) || product?.holds === false)) return [];
  const refutation = {
    computed:
      'its replicas respond without coordinating, so clients may read stale values and concurrent writes conflict',
    evidence:
      'linearizability and availability on both sides of a partition are mutually exclusive (Gilbert and Lynch 2002)',
  };
  return [{ path: 'protocol', claim, refutation: isIndependent ? refutation : undefined }];
}
