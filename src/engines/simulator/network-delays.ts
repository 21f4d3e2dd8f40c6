/**
 * Builds the delay model of a request: one distribution for all links, or half the round-trip times between regions.
 */

import { fail, renderReceived } from '../../kernel/failure.ts';
import type { NetworkRequest } from '../protocols/kit/conditions.ts';
import {
  constantDelay,
  type DelayModel,
  exponentialDelay,
  lognormalDelay,
  matrixDelay,
  normalDelay,
  uniformDelay,
} from './latency/delay-model.ts';
import { regionRttMs } from './latency/region-rtt.ts';

/** Delays between nodes. */
export function delayOf(network: NetworkRequest, nodeCount: number): DelayModel {
  const { distribution, oneWayMs, spreadMs } = network;
  if (network.regions.length > 0)
    return matrixDelay(delayMatrix(regionsOf(network, nodeCount), regionsOf(network, nodeCount), network));
  switch (distribution) {
    case 'constant':
      return constantDelay(oneWayMs);
    case 'uniform':
      return uniformDelay(oneWayMs, oneWayMs + spreadMs);
    case 'exponential':
      return exponentialDelay(oneWayMs, spreadMs);
    case 'normal':
      return normalDelay(oneWayMs, spreadMs);
    case 'lognormal':
      // For a narrow lognormal distribution, sigma is about the standard deviation divided by the median.
      return lognormalDelay(oneWayMs, oneWayMs === 0 ? 0 : spreadMs / oneWayMs);
  }
}

/**
 * Delays between clients and nodes, indexed by client and node. By default, clients are assigned round-robin to the
 * node regions.
 */
export function clientDelayOf(network: NetworkRequest, nodeCount: number, clients: number): DelayModel {
  const { regions, clientRegions } = network;
  if (regions.length === 0) return constantDelay(network.clientOneWayMs);
  const nodes = regionsOf(network, nodeCount);
  const availableRegions = clientRegions.length > 0 ? clientRegions : regions;
  const assignedRegions = Array.from(
    { length: clients },
    (_, client) => availableRegions[client % availableRegions.length] ?? '',
  );
  return matrixDelay(delayMatrix(assignedRegions, nodes, network));
}

/** Nodes without a region, such as coordinators, are placed in the first region. */
function regionsOf({ regions }: NetworkRequest, nodeCount: number): string[] {
  if (regions.length > nodeCount) {
    fail('input/conflict', {
      message: 'there are more regions than nodes',
      path: 'network.regions',
      received: renderReceived(regions.length),
      expected: `at most ${nodeCount}, one for each node`,
      nextStep: 'List one region per node, in order; a region may appear more than once.',
    });
  }
  return Array.from({ length: nodeCount }, (_, node) => regions[node] ?? regions[0] ?? '');
}

/** The one-way delay matrix. Within a region, the delay is the smaller of `clientOneWayMs` and the measured value. */
function delayMatrix(
  from: readonly string[],
  to: readonly string[],
  { dataset, clientOneWayMs }: NetworkRequest,
): number[][] {
  return from.map((a) =>
    to.map((b) => {
      const oneWayMs = regionRttMs(dataset, a, b) / 2;
      return a === b ? Math.min(oneWayMs, clientOneWayMs) : oneWayMs;
    }),
  );
}
