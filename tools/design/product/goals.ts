/** The requirements of a problem that a product's settings and placement decide, and the test of each. */

import { clientGuarantees } from '../../../src/deployment/guarantees.ts';
import { hasPlainMembers } from '../../../src/deployment/members.ts';
import { survivalVerdict } from '../../../src/deployment/survival/assumed-values.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import { deploymentOf, type Problem, type ProductProblem, requestOf } from '../problem.ts';
import { productFact } from '../review/products.ts';
import { consistencyOf, nodesOf } from '../solution/requirements.ts';

/**
 * - `failures`: writes continue after `failure_tolerance` node failures, or after one.
 * - `writes`: these losses lose no acknowledged write.
 * - `sites`: writes continue after the loss of any site.
 * - `fresh_reads` and `consistency`: clients get the required model without faults, and also with them.
 */
export type Goal = 'failures' | 'writes' | 'sites' | 'fresh_reads' | 'consistency';

const ANALYSIS_STEPS = 2_000_000;
/** Fewer nodes cannot keep a majority after a failure. */
const TOLERANT_NODES_MIN = 3;

/** The most important first. Several sites imply that the loss of one must be survived. */
export function goalsOf(problem: ProductProblem): Goal[] {
  const { sites = {}, consistency_requirement: required = 'eventual' } = problem;
  const mayFail = failuresOf(problem) > 0;
  const goals: readonly (Goal | false)[] = [
    mayFail && 'failures',
    mayFail && required !== 'eventual' && required !== 'causal' && 'writes',
    Object.keys(sites).length > 1 && 'sites',
    ...(required !== 'eventual' && !hasUncheckedReads(problem) ? (['fresh_reads', 'consistency'] as const) : []),
  ];
  return goals.filter((goal) => goal !== false);
}

/** True if the problem requires a consistency model, and there is no model of the reads of these members. */
export function hasUncheckedReads(problem: ProductProblem): boolean {
  const { product, consistency_requirement: required = 'eventual' } = problem;
  return required !== 'eventual' && (product.consistency === undefined || !hasPlainMembers(deploymentOf(problem)));
}

export function failuresOf(problem: Problem): number {
  return problem.failure_tolerance ?? Number((nodesOf(problem) ?? TOLERANT_NODES_MIN) >= TOLERANT_NODES_MIN);
}

/** The arguments with which `analyze_quorum` checks the goals. `failures` is that of the problem. */
export function quorumRequirements(
  goals: readonly Goal[],
  failures: number,
): { failure_tolerance?: number; survive?: ['zone']; no_write_loss?: true } {
  return {
    ...(goals.includes('failures') && { failure_tolerance: failures }),
    ...(goals.includes('sites') && { survive: ['zone'] }),
    ...(goals.includes('writes') && { no_write_loss: true }),
  };
}

/** `holds` means that `analyze_quorum` and `analyze_consistency` give that verdict. Undefined if the product rejects the deployment. */
export function verdictOn(
  deployment: ProductProblem,
  goals: readonly Goal[],
  failures: number,
): VerdictStatus | undefined {
  const result = attempt(() => {
    if (goals.some((goal) => unmetConsistency(deployment, goal) !== undefined)) return 'violated';
    return survivalVerdict(requestOf(deployment, quorumRequirements(goals, failures)), stepBudget(ANALYSIS_STEPS));
  });
  return result.ok ? result.value : undefined;
}

/** True if the product can drop an acknowledged write although no node fails, e.g. by last write wins. */
export function dropsWrites(deployment: ProductProblem): boolean {
  return productFact('loses_nothing', '', deployment)?.holds === false;
}

export function requiredModel(problem: ProductProblem): 'linearizable' | 'causal' {
  return consistencyOf(problem) === 'causal' ? 'causal' : 'linearizable';
}

/** The reason why clients do not get the required model. Undefined if they do, or if the goal is about something else. */
export function unmetConsistency(deployment: ProductProblem, goal: Goal): string | undefined {
  if (goal !== 'consistency' && goal !== 'fresh_reads') return undefined;
  const { product, nodes = TOLERANT_NODES_MIN } = deployment;
  const model = requiredModel(deployment);
  const analysis = clientGuarantees(product, nodes);
  const violation = analysis?.violates.find((each) => each.model === model);
  return goal === 'fresh_reads' && violation?.needsFault === true ? undefined : violation?.because;
}
