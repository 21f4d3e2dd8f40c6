/** The input rules of a problem, for the tools that design, review or hand it off. */
import { findProduct, productById, substitutionNote } from '../../src/catalog/products/catalog.ts';
import type { Topic } from '../../src/catalog/products/configuration.ts';
import { outageTopics } from '../../src/catalog/products/decisive-settings.ts';
import { readDeployment } from '../../src/deployment/read.ts';
import { unmodeledName } from '../../src/deployment/read-product.ts';
import { survivalVerdict } from '../../src/deployment/survival/assumed-values.ts';
import { usualSize } from '../../src/deployment/survival/product-model.ts';
import { survivalRequest } from '../../src/deployment/survival/request.ts';
import { splitTimers } from '../../src/deployment/timers.ts';
import { requireModeled } from '../../src/deployment/unmodeled-settings.ts';
import { isMeasuredRegion } from '../../src/engines/simulator/latency/site-regions.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import type { Adjustment, Adjustments, InputRule } from '../../src/kernel/input-rules.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import type { Problem } from './problem.ts';
import { failuresOf } from './product/goals.ts';
import { nodesOf } from './solution/requirements.ts';

type Adjusted = Adjustment<DistributedProblem> | undefined;

export const PROBLEM_RULES = [
  replaceUnmodeledProduct,
  selectPartitionedProduct,
  requireClientSites,
  read,
] satisfies InputRule<DistributedProblem>[];

function replaceUnmodeledProduct(problem: DistributedProblem): Adjusted {
  const system = unmodeledName(problem);
  if (system === undefined) return undefined;
  if (!/^(?:generic|raft|(?:multi.?)?paxos|pbft)$/i.test(system))
    return {
      remedy: text`Omit ${arg('system')} for a generic design.`,
      undecided: { reason: `${system} is not modeled, so there is no verdict.` },
    };
  return {
    change: { system: undefined, settings: undefined },
    conditions: [
      text`${system} is not a product, so ${arg('system')} and ${arg('settings')} had no effect: the requirements determine the protocol.`,
    ],
  };
}

/** Plain `redis` resolves to Sentinel, which does not partition data. Settings may be those of Sentinel. */
function selectPartitionedProduct(problem: DistributedProblem): Adjusted {
  const { problem_type: type, system = '', settings } = problem;
  const { id, nodesMin = 0 } = findProduct(system, 'replication')?.partitionedAs ?? {};
  if (type !== 'partitioning' || id === undefined || settings !== undefined) return undefined;
  if (substitutionNote(system, 'replication') === '' || (nodesOf(problem) ?? nodesMin) < nodesMin) return undefined;
  return { change: { system: id }, conditions: [`The model of ${productById(id).title} is used for ${system}.`] };
}

function requireClientSites({ sites, client_sites: clients = [] }: DistributedProblem): undefined {
  if (clients.length === 0) return;
  const names = Object.keys(sites ?? {});
  if (names.length === 0)
    fail('input/missing', {
      message: 'the distance of the clients depends on where the nodes are',
      path: 'sites',
      received: `client_sites ${renderReceived(clients)}`,
      expected: 'the number of nodes at each site',
      nextStep: text`Add e.g. ${arg('sites', { 'us-east-1': 2, 'us-east-2': 2, 'us-west-2': 1 })}, or omit ${arg('client_sites')}.`,
    });
  const index = clients.findIndex((name) => !names.includes(name) && !isMeasuredRegion(name));
  if (index >= 0)
    fail('input/invalid', {
      message: 'the clients are neither at a site of the cluster nor in a cloud region with measured distances',
      path: `client_sites[${index}]`,
      received: renderReceived(clients[index]),
      expected: `one of ${names.join(', ')}, or a region such as eu-west-1`,
      nextStep: text`Name the nearest site, e.g. ${arg('client_sites', names.slice(0, 1))}, and add your own round trip to it.`,
    });
}

function read(problem: DistributedProblem, budget: Budget): Adjustments<Problem> {
  const { system, settings, nodes, sites, down } = problem;
  if (system === undefined) return undefined;
  const failures = failuresOf(problem);
  const survive = Object.keys(sites ?? {}).length > 1 ? (['zone'] as const) : undefined;
  const requirements = down === undefined ? { failure_tolerance: Math.max(1, failures), survive } : { down };
  const { deployment, notes } = readDeployment(
    { system, settings, node_count: nodes, sites },
    {
      sizeArgument: 'nodes',
      named: down ?? [],
      usualSize: usualSize({ failure_tolerance: Math.max(1, failures) }),
      verdictOf: (each) => survivalVerdict(survivalRequest(each, requirements), budget),
    },
  );
  const { product, nodes: members } = deployment;
  invariant(product !== undefined, 'a product was named');
  const size = members?.length ?? deployment.node_count;
  if (sites !== undefined && size !== undefined && size !== nodesOf(problem))
    fail('input/conflict', {
      message: `${product.name} has ${size} members, but the sites have fewer`,
      path: 'sites',
      received: renderReceived(sites),
      expected: `${size} nodes in all`,
      nextStep: text`Count every member in ${arg('sites')}, also one without data.`,
    });
  const { others } = splitTimers(product.detector, product.otherSettings);
  return [
    { change: { product, members, nodes: sites === undefined ? size : nodes } },
    ...notes,
    requireModeled(product, others, DESIGN_TOPICS),
  ];
}

/** A design has a placement, consistent reads and a failover, so nearly every topic decides it. */
export const DESIGN_TOPICS: readonly Topic[] = [
  ...outageTopics(true),
  'placement',
  'reads',
  'timing',
  'automatic failover',
];
