/**
 * From a problem to a solution. The type of problem decides on a plan: which protocol, on how many replicas, and what
 * is built on them. The rest follows from the plan in the same way for all types: sizes and timeouts come from the
 * engines, properties and arguments from the protocol cards and their papers, failure scenarios from simulated runs,
 * and the model checker explores every schedule of a small cluster.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { remarkOn, settingsOf, systemNamed } from '../../src/catalog/products/catalogue.ts';
import { plural } from '../../src/kernel/format.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import type { DistributedSolution } from '../../src/runtime/schemas/solution.ts';
import { situationOf } from '../analyze-quorum/situation.ts';
import { claimsOfPlan } from './claims-of-plan.ts';
import { ignoredProblemNotes } from './ignored.ts';
import { planConflicts } from './problem-types/conflict.ts';
import { planConsensus } from './problem-types/consensus.ts';
import { planPartitioning } from './problem-types/partitioning.ts';
import { planReplication } from './problem-types/replication.ts';
import { planTransactions } from './problem-types/transaction.ts';
import { checklistFor } from './solution/checklist.ts';
import type { Exploration } from './solution/exploration.ts';
import { exploreInTheSmall } from './solution/explored.ts';
import { findingsOf, type SolutionFindings } from './solution/findings.ts';
import { groupEvidence } from './solution/group-evidence.ts';
import { tryGroup } from './solution/group-trials.ts';
import { fewerVoters, nextSteps } from './solution/next-steps.ts';
import { explorationEvidence, simulationEvidence } from './solution/observed-in-words.ts';
import { estimatePerformance } from './solution/performance.ts';
import type { Plan, Work } from './solution/plan.ts';
import { formalProof, proofText } from './solution/proof.ts';
import type { ReplicaGroup } from './solution/replica-group.ts';
import { type Requirements, requirementsOf } from './solution/requirements.ts';
import { type RetrySettings, retrySettings } from './solution/retry.ts';
import { describeScenarios } from './solution/scenarios.ts';
import { gossipMsOf } from './solution/timeouts.ts';
import { writeDiagram } from './solution/write-diagram.ts';

export interface Solved {
  /** Everything but the command that reproduces it. */
  readonly solution: Omit<DistributedSolution, 'reproduce'>;
  /** All runs and explorations. */
  readonly findings: SolutionFindings;
}

type Planner = (requirements: Requirements, work: Work) => Plan;

const PLANNERS: Readonly<Record<DistributedProblem['problem_type'], Planner>> = {
  consensus: planConsensus,
  replication: planReplication,
  partitioning: planPartitioning,
  transaction: planTransactions,
  conflict: planConflicts,
};

/** Fails with `solution/infeasible` if no protocol can solve the problem. */
export function solve(problem: DistributedProblem, work: Work): Solved {
  const requirements = requirementsOf(problem);
  const plan = PLANNERS[requirements.type](requirements, work);
  const { group, layer } = plan;
  const situation = situationOf({ ...problem, nodes: group.nodes });
  const retry = retrySettings(group.noticeMs);
  const hasOwnTimeouts = isProducts(problem, group);
  // These parts always finish, so they come first: runs and explorations may use up the rest of the budget.
  const evidence = groupEvidence(group);
  const trials = tryGroup(group, work);
  const explorations = [...exploredGroup(group, work), ...(layer?.explorations ?? [])];
  const observations = [...trials].map(([name, observation]) => ({ name, observation }));
  const allObservations = [...observations, ...(layer?.observations ?? [])];
  const solution = {
    summary: [
      ...(situation?.sentences ?? []),
      ...aboutProduct(problem, group),
      summarize(plan, requirements, hasOwnTimeouts),
      ...ignoredProblemNotes(problem, group.nodes),
    ].join(' '),
    protocol: plan.protocol,
    correctness_proof: proofText(group, layer, explorations),
    formal_proof: formalProof(group, layer),
    failure_scenarios: [...describeScenarios(group, trials), ...(layer?.scenarios ?? [])],
    performance_characteristics: estimatePerformance(group, requirements.nodeAvailability, trials, layer),
    configuration: { ...configurationOf(group, retry, hasOwnTimeouts), ...layer?.configuration },
    claims: claimsOfPlan(plan, requirements, problem),
    alternatives: plan.alternatives,
    checklist: [...checklistFor(group, trials, retry), ...(layer?.checklist ?? [])],
    implementations: [...(layer?.implementations ?? []), ...group.card.implementations],
    diagram: layer?.diagram ?? writeDiagram(group),
    evidence: [
      ...evidence,
      ...(layer?.evidence ?? []),
      ...explorations.map(explorationEvidence),
      ...simulationEvidence(allObservations.map(({ observation }) => observation)),
    ],
    assumptions: [
      ...defaultsUsed(group, requirements),
      ...(situation?.assumptions ?? []),
      'Nodes fail independently of each other.',
      ...group.card.liveness.map((condition) => `Progress needs: ${condition}`),
      ...(layer?.assumptions ?? []),
    ],
    references: [...new Set([...group.card.references, ...(layer?.references ?? [])])].map((id) => reference(id)),
    next_steps: [...(layer?.nextSteps ?? []), ...nextSteps(group, requirements)],
  };
  return { solution, findings: findingsOf([...allObservations, ...(plan.compared ?? [])], explorations) };
}

function defaultsUsed(group: ReplicaGroup, { nodes, defaults }: Requirements): string[] {
  const all = [...(nodes === undefined ? [`nodes ${group.nodes}`] : []), ...defaults];
  return all.length === 0 ? [] : [`Defaults used: ${all.join(', ')}.`];
}

function exploredGroup(group: ReplicaGroup, work: Work): Exploration[] {
  const exploration = exploreInTheSmall(group.candidate.id, work);
  return exploration === undefined ? [] : [exploration];
}

/** Whether the product that is meant runs the protocol of the design. */
function isProducts({ system: name, settings }: DistributedProblem, { candidate, nodes }: ReplicaGroup): boolean {
  if (name === undefined) return false;
  const product = systemNamed(name, 'replication');
  return product.simulation?.(settingsOf(product, settings), nodes).protocol === candidate.id;
}

/** The design is a protocol in general: the timeouts of a product, and often its promises, are others. */
function aboutProduct(problem: DistributedProblem, group: ReplicaGroup): string[] {
  const { system: name, settings } = problem;
  const { nodes, card } = group;
  if (name === undefined) return [];
  const { title } = systemNamed(name, 'replication');
  const relation = isProducts(problem, group)
    ? `${title} works like this; tune_timeouts gives its timeouts.`
    : `This is a design with ${card.name}, which is not how ${title} works.`;
  const remark = remarkOn(name, settings, nodes);
  return remark === '' ? [relation] : [relation, `${title} itself: ${remark}`];
}

/** Few systems run more voters. */
const VOTERS_MAX = 9;

function summarize(
  { protocol, group, layer }: Plan,
  { failures: asked }: Requirements,
  hasOwnTimeouts: boolean,
): string {
  const { nodes, replicas, writeQuorum, failures, sizes, timeouts, candidate } = group;
  const kind = candidate.faultModel === 'byzantine' ? 'Byzantine failure' : 'node failure';
  const where = `${protocol} on ${plural(nodes, 'node')}`;
  const more = layer === undefined ? '' : ` ${layer.summary}`;
  if (nodes === 1) return `${where}: no other node to agree with, and unavailable whenever this one is down.${more}`;
  if (sizes === undefined) {
    return (
      `${where}: a write waits for ${plural(writeQuorum, 'replica')}, a read for 1. Both sides of a partition continue, and replicas ` +
      `converge afterwards.${more}`
    );
  }
  const timer = candidate.id === 'pbft' ? 'view-change timeout' : 'election timeout';
  const range = `, ${timer} ${timeouts?.election_timeout_min_ms}–${timeouts?.election_timeout_max_ms} ms`;
  const stopped =
    replicas === nodes
      ? ` With ${nodes - writeQuorum + 1} down it stops accepting writes and loses nothing committed.`
      : '';
  const fewer = replicas > VOTERS_MAX ? fewerVoters(group, asked).map((step) => ` ${step}`) : [];
  return `${where}: quorum ${writeQuorum}${replicas === nodes ? '' : ` of ${replicas}`}, survives ${plural(failures, kind)}${hasOwnTimeouts ? '' : range}.${stopped}${fewer.join('')}${more}`;
}

function configurationOf(
  group: ReplicaGroup,
  retry: RetrySettings,
  hasOwnTimeouts: boolean,
): DistributedSolution['configuration'] {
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
