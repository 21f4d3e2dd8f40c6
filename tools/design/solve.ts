/**
 * Builds a solution for a problem. The problem type determines a plan: the protocol, the number of replicas, and any
 * layer on top. The rest is derived from the plan in the same way for all types: sizes and timeouts come from the
 * engines, properties and proofs from the protocol cards, failure scenarios from simulated runs, and exhaustive
 * evidence from model-checking a small cluster.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { type Answer, addToAnswer } from '../../src/kernel/answer.ts';
import { renderAnswer } from '../../src/kernel/render-answer.ts';
import type { Shortfall } from '../../src/kernel/verdict.ts';
import type { Design, DistributedSolution, SolutionConfiguration } from '../../src/runtime/schemas/solution.ts';
import { ignoredProblemNotes } from './ignored.ts';
import { claimsOfPlan } from './plan-claims.ts';
import { hasProduct, type Problem, situationOf } from './problem.ts';
import { planConflicts } from './problem-types/conflict.ts';
import { planConsensus } from './problem-types/consensus.ts';
import { planPartitioning } from './problem-types/partitioning.ts';
import { planReplication } from './problem-types/replication.ts';
import { planTransactions } from './problem-types/transaction.ts';
import { productAnswer, productShortfall } from './product/answer.ts';
import { matchesDesign, productFindings, productSolution, runsDesignProtocol } from './product/product-solution.ts';
import type { ProductDesign } from './product/search.ts';
import { designAnswer, designShortfall, productDetails, productUsesProtocol } from './solution/answer.ts';
import { checklistFor } from './solution/checklist.ts';
import { explorationEvidence, simulationEvidence } from './solution/describe-results.ts';
import type { Exploration } from './solution/exploration.ts';
import { precomputedExploration } from './solution/explore.ts';
import { designRequirements } from './solution/feasibility.ts';
import { findingsOf, type SolutionFindings } from './solution/findings.ts';
import { groupEvidence } from './solution/group-evidence.ts';
import { nextCalls } from './solution/next-steps.ts';
import { estimatePerformance } from './solution/performance.ts';
import type { Plan, SolveContext } from './solution/plan.ts';
import { formalProof, proofText } from './solution/proof.ts';
import type { ReplicaGroup } from './solution/replica-group.ts';
import { nodesOf, type Requirements } from './solution/requirements.ts';
import { type RetrySettings, retrySettings } from './solution/retry.ts';
import { describeScenarios } from './solution/scenarios.ts';
import { simulateGroup } from './solution/simulate-group.ts';
import { gossipMsOf } from './solution/timeouts.ts';
import { writeDiagram } from './solution/write-diagram.ts';
import { missedTargets, withTargets } from './targets/answer.ts';
import type { Comparison } from './targets/choice.ts';
import { genericChoice } from './targets/generic-options.ts';
import { productChoice } from './targets/product-options.ts';

export interface SolveResult {
  /** The solution with its answer rendered, as a review or a handoff reads it. */
  readonly solution: Omit<DistributedSolution, 'reproduce' | 'verdict' | 'basis' | 'exercised'>;
  readonly answer: Answer;
  readonly shortfall: Shortfall;
  /** The generic design; undefined if the problem names a product that works differently. */
  readonly design: Design | undefined;
  /** All runs and explorations. */
  readonly findings: SolutionFindings;
  readonly plan: Plan;
  /** The problem with the settings and the placement of the design. */
  readonly deployment: Problem;
}

type Planner = (requirements: Requirements, context: SolveContext) => Plan;

const PLANNERS: Readonly<Record<Problem['problem_type'], Planner>> = {
  consensus: planConsensus,
  replication: planReplication,
  partitioning: planPartitioning,
  transaction: planTransactions,
  conflict: planConflicts,
};

/** The product, if any, must have a model. Fails with `solution/infeasible` if no protocol can solve the problem. */
export function solve(given: Problem, context: SolveContext): SolveResult {
  const { design, requirements, comparison } = chooseDesign(given, context);
  const problem = design?.deployment ?? given;
  const plan = PLANNERS[requirements.type](requirements, context);
  const { group, layer } = plan;
  const situation = situationOf({ ...problem, nodes: group.nodes });
  const retry = retrySettings(group.noticeMs, group.noticeMs);
  const hasOwnTimeouts = productUsesProtocol(problem, group);
  // Compute the evidence first: it always finishes, while the simulations may use up the rest of the budget.
  const evidence = groupEvidence(plan, requirements);
  const groupObservations = simulateGroup(group, context);
  const explorations = [...groupExplorations(group, context), ...(layer?.explorations ?? [])];
  const observations = [...groupObservations].map(([name, observation]) => ({ name, observation }));
  const solution = {
    protocol: plan.protocol,
    correctness_proof: proofText(group, layer, explorations),
    formal_proof: formalProof(group, layer),
    failure_scenarios: [...describeScenarios(group, groupObservations), ...(layer?.scenarios ?? [])],
    performance_characteristics: estimatePerformance(plan, requirements),
    configuration: { ...configurationOf(group, retry, hasOwnTimeouts), ...layer?.configuration },
    claims: claimsOfPlan(plan, requirements, problem),
    alternatives: plan.alternatives,
    checklist: checklistFor(group, groupObservations, retry),
    implementations: [...(layer?.implementations ?? group.card.implementations)],
    diagram: layer?.diagram ?? writeDiagram(group),
    evidence: [
      ...evidence,
      ...(layer?.evidence ?? []),
      ...explorations.map(explorationEvidence),
      ...simulationEvidence(observations.map(({ observation }) => observation)),
    ],

    references: [...new Set([...group.card.references, ...(layer?.references ?? [])])].map((id) => reference(id)),

    next_calls: nextCalls(problem, group, requirements),
  };
  const product =
    hasProduct(given) && design && situation
      ? productFindings(given, design, situation, solution.configuration)
      : undefined;
  const described =
    product === undefined
      ? designAnswer(problem, plan, requirements, situation)
      : productAnswer(
          product,
          productDetails(plan, requirements, product.situation, runsDesignProtocol(product.design.deployment, plan)),
          comparison && missedTargets(comparison),
        );
  const missedGoals = product === undefined ? designShortfall(problem, group, situation) : productShortfall(product);
  const { shortfall, ...targeted } = withTargets(
    {
      solution: product === undefined ? solution : productSolution(solution, plan, product),
      answer: described,
      shortfall: missedGoals,
    },
    comparison,
  );
  const { answer } = addToAnswer(targeted, ignoredProblemNotes(given, nodesOf(given) ?? group.nodes));
  return {
    solution: { ...targeted.solution, ...renderAnswer(answer) },
    answer,
    shortfall,
    design:
      product === undefined || matchesDesign(product.design.deployment, plan, product.situation) ? solution : undefined,
    deployment: problem,
    findings: findingsOf([...observations, ...(plan.compared ?? [])], explorations),
    plan,
  };
}

interface ChosenDesign {
  /** Undefined without a product. */
  readonly design: ProductDesign | undefined;
  readonly requirements: Requirements;
  /** Undefined if the problem has no write latency, RPO or clients. */
  readonly comparison: Comparison | undefined;
}

function chooseDesign(problem: Problem, context: SolveContext): ChosenDesign {
  if (hasProduct(problem)) {
    const { design, comparison } = productChoice(problem);
    return { design, requirements: designRequirements(design.deployment), comparison };
  }
  const planFor = (requirements: Requirements): Plan =>
    PLANNERS[requirements.type](requirements, { ...context, isBrief: true });
  const { design: requirements, comparison } = genericChoice(problem, planFor);
  return { design: undefined, requirements, comparison };
}

function groupExplorations(group: ReplicaGroup, context: SolveContext): Exploration[] {
  const exploration = precomputedExploration(group.candidate.id, context);
  return exploration === undefined ? [] : [exploration];
}

function configurationOf(group: ReplicaGroup, retry: RetrySettings, hasOwnTimeouts: boolean): SolutionConfiguration {
  const { nodes, replicas, failures, writeQuorum, readQuorum, timeouts, candidate, oneWayMs } = group;
  return {
    nodes,
    failure_tolerance: failures,
    ...(replicas === nodes ? {} : { replicas }),
    quorum_size: writeQuorum,
    ...(readQuorum === writeQuorum ? {} : { read_quorum: readQuorum }),
    ...(hasOwnTimeouts ? {} : timeouts),
    ...(candidate.messageDelays === 0 ? { gossip_interval_ms: gossipMsOf(oneWayMs) } : {}),
    retry,
  };
}
