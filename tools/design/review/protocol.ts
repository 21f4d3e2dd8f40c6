/**
 * Whether the problem has a solution, and whether the protocol fits the required fault model and consistency.
 */
import { attempt } from '../../../src/kernel/failure.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import { consistencyOf, requirementsOf } from '../solution/requirements.ts';
import type { Check, ReviewSetting } from './check.ts';
import { productFact } from './products.ts';
import { AGREEING, BYZANTINE_READY, CRASH_ONLY, UNISOLATED } from './protocol-names.ts';
import { mustAgree } from './setting.ts';

/** Any solution to an infeasible problem is wrong. */
export function checkFeasibility({ problem }: ReviewSetting): Check[] {
  const { problem_type: type, nodes, failure_tolerance: failures } = problem;
  if ((type !== 'transaction' && !mustAgree(problem)) || nodes === undefined || failures === undefined) return [];
  const claim = `${type} among ${nodes} nodes that survives ${failures} failures`;
  const choice = attempt(() => chooseGroup(requirementsOf(problem)));
  const refutation = choice.ok
    ? undefined
    : { computed: choice.failure.expected ?? choice.failure.nextStep, evidence: choice.failure.message };
  return [{ path: 'protocol', claim, refutation }];
}

export function checkProtocol({ protocol }: ProposedSolution, setting: ReviewSetting): Check[] {
  return [...faultsMet(protocol, setting), ...consistencyMet(protocol, setting), ...isolationMet(protocol, setting)];
}

function faultsMet(protocol: string, { faultModel }: ReviewSetting): Check[] {
  if (faultModel === 'crash') return [];
  const crashOnly = CRASH_ONLY.test(protocol) && !BYZANTINE_READY.test(protocol);
  const refutation = {
    computed: 'this protocol tolerates only crashes; a lying node can break agreement',
    evidence: 'Byzantine agreement needs quorums that share f+1 nodes, n >= 3f+1 (Castro and Liskov 1999)',
  };
  return [{ path: 'protocol', claim: protocol, refutation: crashOnly ? refutation : undefined }];
}

/** For transactions, strong consistency means that others never see intermediate states. */
function isolationMet(protocol: string, { problem }: ReviewSetting): Check[] {
  if (problem.problem_type !== 'transaction' || consistencyOf(problem) !== 'linearizable') return [];
  const refutation = {
    computed: 'others see its steps before the transaction is decided',
    evidence: 'sagas and reservations give up isolation (Garcia-Molina and Salem 1987; Helland 2007)',
  };
  const claim = `${protocol} isolates transactions`;
  return [{ path: 'protocol', claim, refutation: UNISOLATED.test(protocol) ? refutation : undefined }];
}

function consistencyMet(protocol: string, { problem, isIndependent, nodes }: ReviewSetting): Check[] {
  if (!mustAgree(problem)) return [];
  const claim = `${protocol} gives ${problem.consistency_requirement ?? 'strong'} consistency`;
  const product = productFact('linearizable', protocol, problem, nodes);
  if (product?.decides === true) {
    if (problem.consistency_requirement === undefined) return [];
    const refutation = { computed: product.because, evidence: `how ${product.title} replicates with these settings` };
    return [{ path: 'protocol', claim, refutation: product.holds ? undefined : refutation }];
  }
  if (!isIndependent && (!AGREEING.test(protocol) || product?.holds === false)) return [];
  const refutation = {
    computed: 'its replicas answer without agreeing, so clients may read old values and concurrent writes conflict',
    evidence:
      'linearizability and availability on both sides of a partition are mutually exclusive (Gilbert and Lynch 2002)',
  };
  return [{ path: 'protocol', claim, refutation: isIndependent ? refutation : undefined }];
}
