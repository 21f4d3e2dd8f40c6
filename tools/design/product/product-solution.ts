/** Restates a generic solution for the named product, from its replication rules and its timeouts. */

import { failoverOf } from '../../../src/deployment/failover.ts';
import { deploymentReport } from '../../../src/deployment/report.ts';
import type { DeploymentAnalysis } from '../../../src/deployment/survival/analysis.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { withRelease } from '../../../src/kernel/fact.ts';
import { plural } from '../../../src/kernel/format.ts';
import type { Coverage } from '../../../src/kernel/verdict.ts';
import type { Claim } from '../../../src/runtime/schemas/claim.ts';
import type { DistributedSolution, SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';
import { deploymentOf, nativeSettingsOf, type ProductProblem, situationOf } from '../problem.ts';
import { productUsesProtocol } from '../solution/answer.ts';
import { distancesOf } from '../solution/distances.ts';
import type { Plan } from '../solution/plan.ts';
import { describeWait, replicaWait } from '../solution/replica-wait.ts';
import { lossScenario } from '../solution/scenarios.ts';
import type { ProductFindings } from './answer.ts';
import { designOutage, failoverConfiguration, failoverScenario, timingFields } from './failover.ts';
import { dropsWrites, requiredModel } from './goals.ts';
import { productNextCalls } from './next-calls.ts';
import type { ProductDesign } from './search.ts';
import { acknowledgmentsOf } from './write-latency.ts';

type Solution = Omit<
  DistributedSolution,
  'reproduce' | 'summary' | 'assumptions' | 'next_steps' | keyof Coverage | 'verdict'
>;
type GenericSolution = Solution & { readonly configuration: SolutionConfiguration };

/** True if the design describes the named product: it runs that protocol, in one group of all nodes. */
export function matchesDesign(problem: ProductProblem, plan: Plan, situation: DeploymentAnalysis): boolean {
  return runsDesignProtocol(problem, plan) && situation.layout === undefined;
}

export function runsDesignProtocol(problem: ProductProblem, { group, layer }: Plan): boolean {
  const { product } = problem;
  return (
    productUsesProtocol(problem, group) &&
    layer === undefined &&
    product.simulation?.(product.values, group.nodes).differs === undefined
  );
}

/** `generic` is the configuration of the generic design. */
export function productFindings(
  problem: ProductProblem,
  design: ProductDesign,
  situation: DeploymentAnalysis,
  generic: SolutionConfiguration,
): ProductFindings {
  const { deployment } = design;
  const sizes = sizesOf(generic, situation);
  const detected = failoverOf(deployment.product, 2 * distancesOf(deployment).oneWayMs);
  const failover = (situation.furtherFailures ?? sizes.failure_tolerance) > 0 ? detected : undefined;
  const acknowledgments = acknowledgmentsOf({ ...deployment, nodes: sizes.nodes });
  const distances = distancesOf(deployment);
  const wait = acknowledgments && replicaWait(distances, acknowledgments);
  const latency =
    acknowledgments?.count === 0
      ? 'The leader waits for no replica.'
      : acknowledgments && describeWait(wait, 'from leader to commit', distances);
  const configuration = {
    ...sizes,
    ...(generic.election_timeout_min_ms !== undefined && detected && timingFields(detected)),
    ...defined({
      sites: deployment.sites,
      settings: nativeSettingsOf(deployment),
      write_latency_ms: wait?.minMs === undefined ? undefined : { min: wait.minMs, max: wait.maxMs },
    }),
    ...(failover && failoverConfiguration(designOutage({ ...deployment, nodes: sizes.nodes }, failover))),
  };
  return { problem, design, situation, configuration, failover, wait, latency };
}

export function productSolution(generic: GenericSolution, plan: Plan, findings: ProductFindings): Solution {
  const { design, situation, configuration, failover } = findings;
  const { nodes } = plan.group;
  const problem = { ...design.deployment, nodes };
  const { product } = problem;
  const { title, facts } = product;
  const { failuresSurvived: failures = 0, layout = situation.formula } = situation;
  const isMatch = matchesDesign(problem, plan, situation);
  const performance = isMatch ? generic.performance_characteristics : unmodeledPerformance(title);
  const claims: Claim[] = isMatch ? generic.claims : [{ kind: 'survives_failures', failures }];
  const outage = failover && designOutage({ ...problem, nodes: configuration.nodes }, failover);
  const rule = `the replication rule of ${title}`;
  return {
    ...generic,
    checklist: openChecklist(generic, title),
    // The simulations use the timeouts of the design.
    evidence: generic.evidence.filter(({ kind }) => kind !== 'simulation'),
    performance_characteristics: { ...performance, latency: findings.latency ?? `Not modeled for ${title}.` },
    claims: [...claims, ...claimsOfGoals(design).filter(({ kind }) => claims.every((claim) => claim.kind !== kind))],
    ...(!isMatch && {
      diagram: '',
      evidence: [
        {
          kind: 'computation',
          claim: `writes continue after ${plural(failures, 'node failure')}`,
          method: rule,
          result: layout,
        },
      ],
    }),
    ...(!runsDesignProtocol(problem, plan) && {
      ...withoutProtocol(),
      protocol: `${title.endsWith('Replication') ? title : `${title} replication`} (${layout})`,
      correctness_proof: `The protocol of ${title} was not verified. The failure scenarios are computed from its rule: ${facts[0]?.text}`,
      implementations: [title],
    }),
    configuration,
    failure_scenarios: [
      ...scenariosOf(problem, situation),
      ...(failover === undefined
        ? []
        : [failoverScenario(problem, failover, design.met.includes('sites') ? 'The leader’s site' : 'The leader')]),
    ],
    premises: withRelease(facts, product.versions),
    ...defined({ write_outage: outage, deployment: deploymentReport(deploymentOf(problem)) }),
    next_calls: productNextCalls(design, configuration, outage),
  };
}

function claimsOfGoals({ deployment, met }: ProductDesign): Claim[] {
  const isLinearizable = met.includes('consistency') && requiredModel(deployment) === 'linearizable';
  return [
    ...(met.includes('sites') ? [{ kind: 'survives_site_loss' } as const] : []),
    ...(met.includes('writes') && !dropsWrites(deployment) ? [{ kind: 'loses_nothing' } as const] : []),
    ...(isLinearizable ? [{ kind: 'linearizable' } as const] : []),
  ];
}

/** The fields that `distributed_solution` requires, for a product or a setting that is not modeled. */
export function declinedSolution(subject: string): Solution {
  const refusal = `Not modeled for ${subject}.`;
  return {
    ...withoutProtocol(),
    protocol: refusal,
    correctness_proof: refusal,
    failure_scenarios: [{ scenario: 'Any failure', behavior: refusal, recovery: refusal }],
    performance_characteristics: unmodeledPerformance(subject),
    checklist: [],
    claims: [],
    evidence: [],
    implementations: [],
    diagram: '',
  };
}

function withoutProtocol(): Pick<Solution, 'formal_proof' | 'references' | 'alternatives'> {
  return { formal_proof: [], references: [], alternatives: [] };
}

function unmodeledPerformance(title: string): Solution['performance_characteristics'] {
  const refusal = `Not modeled for ${title}.`;
  return { latency: refusal, throughput: refusal, availability: refusal };
}

/** The answers of the generic design depend on its own timeouts and quorums. */
function openChecklist({ checklist }: Solution, title: string): Solution['checklist'] {
  return checklist.map(({ item }) => ({ item, status: 'open', answer: `Not modeled for ${title}.` }));
}

function sizesOf(configuration: SolutionConfiguration, situation: DeploymentAnalysis): SolutionConfiguration {
  const { failuresSurvived = 0, writeQuorum, readQuorum, replicas, layout } = situation;
  return {
    nodes: configuration.nodes,
    failure_tolerance: failuresSurvived,
    quorum_size: writeQuorum,
    ...((readQuorum !== writeQuorum || 'read_quorum' in configuration) && { read_quorum: readQuorum }),
    ...((replicas !== undefined || ('replicas' in configuration && layout === undefined)) && {
      replicas: replicas ?? configuration.nodes,
    }),
  };
}

/** Follows the worst order of failures: the first, the last that is survived, and the one that stops the cluster. */
function scenariosOf(
  problem: ProductProblem & { readonly nodes: number },
  { fatalNodes }: DeploymentAnalysis,
): Solution['failure_scenarios'] {
  const counts = new Set(
    [1, fatalNodes.length - 1, fatalNodes.length].filter((count) => count > 0 && count <= fatalNodes.length),
  );
  return [...counts].map((count) => ({
    scenario: lossScenario(count, problem.nodes),
    behavior: situationOf({ ...problem, down: fatalNodes.slice(0, count) })?.sentences[0] ?? '',
    recovery: `Follow the recovery procedure of ${problem.product.title} (plan_recovery), starting with the nodes whose data is intact.`,
  }));
}
