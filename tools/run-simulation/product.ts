/**
 * Translates a request about a product, its sites and outages into a request about a protocol, its nodes and faults.
 */

import { nodesAtSites } from '../../src/catalog/products/nodes-at-sites.ts';
import type { DeployedProduct } from '../../src/deployment/deployment.ts';
import { DEFAULT_NODE_COUNT } from '../../src/deployment/members.ts';
import { getProtocol } from '../../src/engines/protocols/catalog.ts';
import type { Sites } from '../../src/engines/simulator/latency/site-regions.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import { arg, call, text } from '../../src/kernel/text.ts';
import type { NodeIndex } from '../../src/kernel/units.ts';
import { assumedSize, simulationOf } from './product-model.ts';
import { productTimeouts } from './product-timings.ts';
import type { SimulationToolRequest } from './schema.ts';

export function asProtocol(original: SimulationToolRequest): SimulationToolRequest {
  const input = { ...original, nodes: nodesAtSites(original.sites, original.nodes, 'nodes') };
  const { product } = input.deployment ?? {};
  return expandSites(product === undefined ? input : runAs(product, input));
}

function runAs(system: DeployedProduct, input: SimulationToolRequest): SimulationToolRequest {
  const nodes = input.nodes ?? input.given_states?.length ?? assumedSize(system, input);
  const definition = simulationOf(system, nodes);
  invariant(definition !== undefined, 'a product without a simulation is answered before any run');
  const { protocol } = definition;
  if (input.protocol !== undefined && getProtocol(input.protocol).name !== protocol) {
    fail('input/conflict', {
      message: `${system.title} runs another protocol`,
      path: 'protocol',
      received: renderReceived(input.protocol),
      expected: protocol,
      nextStep: 'Omit protocol.',
    });
  }
  checkSize(system.title, protocol, nodes, input.sites === undefined ? 'nodes' : 'sites');
  return {
    ...input,
    protocol,
    nodes,
    settings: { ...definition.settings, ...(productTimeouts(input)?.settings ?? input.settings) },
  };
}

function checkSize(title: string, protocol: string, nodes: number, path: 'nodes' | 'sites'): void {
  const { min, max } = getProtocol(protocol).nodes;
  if (min <= nodes && nodes <= max) return;
  const example = path === 'nodes' ? DEFAULT_NODE_COUNT : { a: 1, b: 1, c: 1 };
  fail('input/invalid', {
    message: `${title} is not simulated with ${plural(nodes, 'node')}`,
    path,
    received: renderReceived(nodes),
    expected: `${min} to ${max} nodes, which are the replicas of one group`,
    nextStep: text`Pass e.g. ${arg(path, example)}. ${call('analyze_quorum')} takes the whole cluster.`,
  });
}

/** Numbers the nodes in order: `{paris: 2, rome: 1}` gives n1 and n2, then n3. */
export function nodesOfSites(sites: Sites): NodeIndex[][] {
  let next = 0;
  return Object.values(sites).map((count) => Array.from({ length: count }, () => next++));
}

function expandSites(input: SimulationToolRequest): SimulationToolRequest {
  const { sites = {}, down = [] } = input;
  const members = nodesOfSites(sites).map((site) => site.map((node) => `n${node + 1}`));
  const nodesOf = (names: readonly string[]): string[] =>
    names.flatMap((name) => members[Object.keys(sites).indexOf(name)] ?? [name]);
  const faults = input.faults?.map((fault) => ({
    ...fault,
    nodes: fault.nodes === undefined ? undefined : nodesOf(fault.nodes),
    from: fault.from === undefined ? undefined : nodesOf(fault.from),
  }));
  const crashed = down.length === 0 ? [] : [{ ...DOWN, nodes: nodesOf(down) }];
  return {
    ...input,
    faults: faults === undefined && crashed.length === 0 ? undefined : [...crashed, ...(faults ?? [])],
  };
}

/** A permanent crash at time 0. */
export const DOWN = {
  kind: 'crash',
  at_ms: 0,
  direction: 'both',
  loses_disk: false,
  graceful: false,
  torn_write: false,
  delay_ms: 0,
  clock_rate: 1,
  jump_ms: 0,
  loss_probability: 0,
  duplication_probability: 0,
  reordering_probability: 0,
} as const satisfies NonNullable<SimulationToolRequest['faults']>[number];
