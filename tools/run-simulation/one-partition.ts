/** Reduces a cluster of brokers to the replicas of one partition, which is what the simulator runs. */
import { nodesAtSites } from '../../src/catalog/products/nodes-at-sites.ts';
import type { Sites } from '../../src/engines/simulator/latency/site-regions.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { simulationOf } from './product-model.ts';
import type { SimulationToolRequest } from './schema.ts';

const REPLICAS_MIN = 2;

export function simulateOnePartition(request: SimulationToolRequest): Adjustment<SimulationToolRequest> | undefined {
  const { deployment, sites, down = [], faults = [], network } = request;
  const nodes = nodesAtSites(sites, request.nodes, 'nodes');
  if (nodes === undefined) return undefined;
  const { partition } = simulationOf(deployment?.product, nodes) ?? {};
  if (partition === undefined || partition.replicas < REPLICAS_MIN || partition.replicas >= nodes) return undefined;
  const named = [...down, ...faults.flatMap((fault) => [fault.nodes, fault.from, fault.command_nodes].flat())];
  // A broker that the caller names may or may not have a replica.
  const namesBroker = named.some((name = '') => /^n\d+$/.test(name) && !Object.hasOwn(sites ?? {}, name));
  if (namesBroker || (network?.regions.length ?? 0) > 0) return undefined;
  const { replicas, isSpread } = partition;
  const placed = sites && placeReplicas(sites, replicas, isSpread, named);
  if (named.some((name = '') => Object.hasOwn(sites ?? {}, name) && placed?.[name] === undefined)) return undefined;
  return {
    change: { nodes: replicas, sites: placed },
    conditions: [`These nodes are the replicas of one partition, in the cluster of ${nodes}.`],
  };
}

/** The worst placement: the sites that a fault names come first, and then the largest. */
function placeReplicas(sites: Sites, replicas: number, isSpread: boolean, named: readonly unknown[]): Sites {
  const slots = Object.entries(sites)
    .sort(([a, sizeA], [b, sizeB]) => Number(named.includes(b)) - Number(named.includes(a)) || sizeB - sizeA)
    .flatMap(([site, size]) => Array.from({ length: size }, (_, rank) => ({ site, rank })));
  const chosen = (isSpread ? slots.toSorted((a, b) => a.rank - b.rank) : slots).slice(0, replicas);
  return Object.fromEntries(chosen.map(({ site, rank }) => [site, rank + 1]));
}
