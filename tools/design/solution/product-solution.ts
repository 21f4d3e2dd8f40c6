/** Restates a generic solution for the named product, from its replication rules and its timeouts. */

import { findProduct, resolveProduct, settingsOf } from '../../../src/catalog/products/catalog.ts';
import type { ProductFacet } from '../../../src/catalog/products/product.ts';
import { defaultSettings } from '../../../src/engines/elections/fitted-settings.ts';
import { timingOf } from '../../../src/engines/elections/tune.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { withRelease } from '../../../src/kernel/fact.ts';
import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { analyzeDeployment, type DeploymentAnalysis } from '../../analyze-quorum/deployment.ts';
import type { Plan } from './plan.ts';
import { lossScenario } from './scenarios.ts';
import { productUsesProtocol } from './summary.ts';

type Solution = Omit<DistributedSolution, 'reproduce'>;
type Product = ProductFacet<'replication'>;

const TIMING_FIELDS = ['election_timeout_min_ms', 'election_timeout_max_ms', 'heartbeat_interval_ms'] as const;

/** Released results have these fields for every product, so they stay, and `generic_fields` names them. */
const DESIGN_FIELDS = ['performance_characteristics', 'checklist', 'evidence', 'configuration.retry'];
const PROTOCOL_FIELDS = ['formal_proof', 'diagram', 'references'];

export function productSolution(
  generic: Solution,
  problem: DistributedProblem,
  { group, layer }: Plan,
  situation: DeploymentAnalysis,
): Solution {
  const { system = '', settings } = problem;
  const product = resolveProduct(system, 'replication');
  const { title, facts } = product;
  const { nodes } = group;
  const { failuresSurvived: failures = 0, layout = situation.formula } = situation;
  const timing = generic.configuration.election_timeout_min_ms === undefined ? undefined : defaultTiming(system);
  const isOwnProtocol =
    productUsesProtocol(problem, group) &&
    layer === undefined &&
    product.simulation?.(settingsOf(product, settings), nodes).differs === undefined;
  const unmodeled = [...(timing === undefined ? TIMING_FIELDS : []), 'gossip_interval_ms', 'partitions'].filter(
    (name) => name in generic.configuration,
  );
  return {
    ...generic,
    ...(!isOwnProtocol && {
      protocol: `${title} replication (${layout})`,
      correctness_proof: `The protocol of ${title} was not verified. The failure scenarios are computed from its rule: ${facts[0]?.text}`,
      implementations: [title],
      alternatives: [{ protocol: generic.protocol, why_not: `The problem names ${title}.` }, ...generic.alternatives],
      assumptions: [...situation.assumptions, 'Nodes fail independently of each other.'],
    }),
    configuration: { ...generic.configuration, ...sizesOf(generic, situation), ...timing },
    failure_scenarios: scenariosOf(product, { ...problem, nodes }, situation),
    claims:
      isOwnProtocol && situation.layout === undefined ? generic.claims : [{ kind: 'survives_failures', failures }],
    generic_fields: [
      ...DESIGN_FIELDS,
      ...(isOwnProtocol ? [] : PROTOCOL_FIELDS),
      ...unmodeled.map((name) => `configuration.${name}`),
    ],
    premises: withRelease(facts, product.versions),
    next_steps: [...(layer?.nextSteps ?? [])],
    next_calls: [
      { purpose: 'Other outages', tool: 'analyze_quorum', arguments: defined({ system, settings, node_count: nodes }) },
      { purpose: 'Timeouts for your network', tool: 'tune_timeouts', arguments: { system } },
    ],
  };
}

function sizesOf({ configuration }: Solution, situation: DeploymentAnalysis) {
  const { failuresSurvived = 0, writeQuorum, readQuorum, replicas } = situation;
  return {
    failure_tolerance: failuresSurvived,
    quorum_size: writeQuorum,
    ...((readQuorum !== writeQuorum || 'read_quorum' in configuration) && { read_quorum: readQuorum }),
    ...((replicas !== undefined || 'replicas' in configuration) && { replicas: replicas ?? configuration.nodes }),
  };
}

/** A plain database must not get the timeouts of a cluster manager that it may not run. */
function defaultTiming(system: string): Record<(typeof TIMING_FIELDS)[number], number> | undefined {
  const model = findProduct(system, 'elections');
  if (model === undefined || findProduct(model.id, 'replication')?.id !== findProduct(system, 'replication')?.id)
    return undefined;
  const { timeoutMinMs, timeoutMaxMs, heartbeatMs } = timingOf(model, defaultSettings(model));
  return {
    election_timeout_min_ms: Math.round(timeoutMinMs),
    election_timeout_max_ms: Math.round(timeoutMaxMs),
    heartbeat_interval_ms: Math.round(heartbeatMs),
  };
}

/** Follows the worst order of failures: the first, the last that is survived, and the one that stops the cluster. */
function scenariosOf(
  { title }: Product,
  problem: DistributedProblem & { readonly nodes: number },
  { fatalNodes }: DeploymentAnalysis,
): Solution['failure_scenarios'] {
  const counts = new Set(
    [1, fatalNodes.length - 1, fatalNodes.length].filter((count) => count > 0 && count <= fatalNodes.length),
  );
  return [...counts].map((count) => ({
    scenario: lossScenario(count, problem.nodes),
    behavior: analyzeDeployment({ ...problem, down: fatalNodes.slice(0, count) })?.sentences[0] ?? '',
    recovery: `Follow the recovery procedure of ${title} (plan_recovery), starting with the nodes whose data is intact.`,
  }));
}
