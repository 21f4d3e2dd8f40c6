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
const DESIGN_FIELDS = ['evidence', 'configuration.retry'];
const ESTIMATED_FIELDS = ['performance_characteristics', 'checklist'];
const PROTOCOL_FIELDS = ['diagram', 'references', 'alternatives'];

const PLACEHOLDERS = 'in JSON, ignore the fields that generic_fields lists.';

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
  const isLeaderless = findProduct(product.id, 'log')?.isLeaderless === true;
  const timing =
    isLeaderless || generic.configuration.election_timeout_min_ms === undefined ? undefined : defaultTiming(product.id);
  const isOwnProtocol =
    productUsesProtocol(problem, group) &&
    layer === undefined &&
    product.simulation?.(settingsOf(product, settings), nodes).differs === undefined;
  const unmodeled = [...(timing === undefined ? TIMING_FIELDS : []), 'gossip_interval_ms', 'partitions'].filter(
    (name) => name in generic.configuration,
  );
  return {
    ...generic,
    summary:
      unmodeled.length === 0
        ? generic.summary
        : `${generic.summary} Only the quorums of ${title} are modeled here; ${PLACEHOLDERS}`,
    ...(!isOwnProtocol && {
      ...unmodeledProse(generic, title),
      formal_proof: [],
      protocol: `${title.endsWith('Replication') ? title : `${title} replication`} (${layout})`,
      correctness_proof: `The protocol of ${title} was not verified. The failure scenarios are computed from its rule: ${facts[0]?.text}`,
      implementations: [title],
      assumptions: [...situation.assumptions, 'Nodes fail independently of each other.'],
    }),
    configuration: { ...generic.configuration, ...sizesOf(generic, situation), ...timing },
    failure_scenarios: scenariosOf(product, { ...problem, nodes }, situation),
    claims:
      isOwnProtocol && situation.layout === undefined ? generic.claims : [{ kind: 'survives_failures', failures }],
    generic_fields: [
      ...DESIGN_FIELDS,
      ...(isOwnProtocol ? ESTIMATED_FIELDS : PROTOCOL_FIELDS),
      ...unmodeled.map((name) => `configuration.${name}`),
    ],
    premises: withRelease(facts, product.versions),
    next_steps: [],
    next_calls: [
      { purpose: 'Other outages', tool: 'analyze_quorum', arguments: defined({ system, settings, node_count: nodes }) },
      { purpose: 'Timeouts for your network', tool: 'tune_timeouts', arguments: { system } },
    ],
  };
}

/** Declines a product without a replication model. Only the fields that cannot hold a refusal keep the generic design. */
export function declinedSolution(generic: Solution, system: string): Solution {
  const refusal = `Not modeled for ${system}.`;
  return {
    ...generic,
    ...unmodeledProse(generic, system),
    summary: `${system} is not modeled, so there is no design for it; ${PLACEHOLDERS} Omit system for a generic design.`,
    protocol: refusal,
    correctness_proof: refusal,
    formal_proof: [],
    failure_scenarios: [{ scenario: 'Any failure', behavior: refusal, recovery: refusal }],
    implementations: [],
    assumptions: [],
    generic_fields: ['configuration', 'claims', 'evidence', ...PROTOCOL_FIELDS],
    next_steps: [],
    next_calls: [],
  };
}

/** The estimates and simulations of the generic design use its own timeouts and quorums. */
function unmodeledProse(
  { checklist }: Solution,
  title: string,
): Pick<Solution, 'performance_characteristics' | 'checklist'> {
  const refusal = `Not modeled for ${title}.`;
  return {
    performance_characteristics: { latency: refusal, throughput: refusal, availability: refusal },
    checklist: checklist.map(({ item }) => ({ item, status: 'open', answer: refusal })),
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
