/** The requirements of a problem that a product's settings and placement decide, and the test of each. */
import { resolveProduct } from '../../../src/catalog/products/catalog.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import { applyInputRules } from '../../../src/kernel/input-rules.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import { deploymentRequest } from '../../analyze-quorum/deployment.ts';
import { handleAnalyzeQuorum } from '../../analyze-quorum/handler.ts';
import { QUORUM_INPUT_RULES } from '../../analyze-quorum/input-rules.ts';
import type { QuorumRequest } from '../../analyze-quorum/schema.ts';
import { clientGuarantees, productFact } from '../review/products.ts';
import { consistencyOf, nodesOf } from '../solution/requirements.ts';
import type { Deployment } from './deployment-rules.ts';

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
export function goalsOf(problem: Deployment): Goal[] {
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

/** True if the problem requires a consistency model, and the product has no model of its reads. */
export function hasUncheckedReads({
  system = '',
  consistency_requirement: required = 'eventual',
}: Deployment): boolean {
  return required !== 'eventual' && resolveProduct(system, 'replication').consistency === undefined;
}

export function failuresOf(problem: Deployment): number {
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

export function quorumRequestOf(deployment: Deployment, goals: readonly Goal[], failures: number): QuorumRequest {
  return {
    ...deploymentRequest({ ...deployment, down: undefined }),
    ...quorumRequirements(goals, failures),
  };
}

/** `holds` means that `analyze_quorum` and `analyze_consistency` give that verdict. Undefined if the product rejects the deployment. */
export function verdictOn(deployment: Deployment, goals: readonly Goal[], failures: number): VerdictStatus | undefined {
  const result = attempt((): VerdictStatus => {
    if (goals.some((goal) => unmetConsistency(deployment, goal) !== undefined)) return 'violated';
    const { input, undecided } = applyInputRules(quorumRequestOf(deployment, goals, failures), QUORUM_INPUT_RULES);
    if (undecided.length > 0) return 'unknown';
    return handleAnalyzeQuorum(input, stepBudget(ANALYSIS_STEPS), () => {}, { isBrief: true }).verdict;
  });
  return result.ok ? result.value : undefined;
}

/** True if the product can drop an acknowledged write although no node fails, e.g. by last write wins. */
export function dropsWrites(deployment: Deployment): boolean {
  return productFact('loses_nothing', '', deployment)?.holds === false;
}

export function requiredModel(problem: Deployment): 'linearizable' | 'causal' {
  return consistencyOf(problem) === 'causal' ? 'causal' : 'linearizable';
}

/** The reason why clients do not get the required model. Undefined if they do, or if the goal is about something else. */
export function unmetConsistency(deployment: Deployment, goal: Goal): string | undefined {
  if (goal !== 'consistency' && goal !== 'fresh_reads') return undefined;
  const { system = '', settings = {}, nodes = TOLERANT_NODES_MIN } = deployment;
  const model = requiredModel(deployment);
  const analysis = clientGuarantees(resolveProduct(system, 'replication'), settings, nodes);
  const violation = analysis?.violates.find((each) => each.model === model);
  return goal === 'fresh_reads' && violation?.needsFault === true ? undefined : violation?.because;
}
