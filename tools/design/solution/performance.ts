/**
 * Expected performance: closed-form estimates with their units and assumptions, and measurements from the fault-free
 * runs. Benchmarking on real hardware is left to the user.
 */

import type { ConsensusCard } from '../../../src/catalog/knowledge/entries.ts';
import { formatDuration } from '../../../src/kernel/duration.ts';
import { formatPercent, plural } from '../../../src/kernel/format.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { medianOf, rounded } from './describe-results.ts';
import type { Layer } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';
import { type GroupObservations, nodesDown } from './simulate-group.ts';
import { gossipMsOf } from './timeouts.ts';

type Performance = DistributedSolution['performance_characteristics'];

export function estimatePerformance(
  group: ReplicaGroup,
  nodeAvailability: number,
  observations: GroupObservations,
  layer: Layer | undefined,
): Performance {
  const { write: up, downtimeSecondsPerYear: downtime } = group.availability;
  return {
    latency: [latencyOf(group), layer?.latency, simulatedLatency(observations)].filter(Boolean).join(' '),
    throughput: [messagesOf(group), layer?.throughput, group.card.performance.throughput].filter(Boolean).join(' '),
    availability:
      `${formatAvailability(up)} with each node reachable ${formatPercent(nodeAvailability)} of the time, independently ` +
      `(${formatDowntime(downtime.write)} a year without a quorum). ${group.card.performance.availability}`,
  };
}

/** Availability is never reported as 100%, since nodes can fail. */
const AVAILABILITY_MAX = 0.9999999999;

function formatAvailability(up: number): string {
  return up > AVAILABILITY_MAX ? `More than ${formatPercent(AVAILABILITY_MAX)}` : formatPercent(up);
}

function formatDowntime(seconds: number): string {
  return seconds < 1 ? 'less than a second' : formatDuration(1_000 * seconds, { units: ['h', 'min', 's'] });
}

function latencyOf({ card, candidate, writeQuorum, replicas, oneWayMs }: ReplicaGroup): string {
  if (replicas === 1) return '0 ms between nodes: the only node responds after one durable write.';
  if (isConsensus(card)) {
    const { roundTripsPerCommit, clientRoundTrips } = card.performance;
    return (
      `${2 * roundTripsPerCommit * oneWayMs} ms from leader to commit (${plural(roundTripsPerCommit, 'round trip')} to the fastest quorum), ` +
      `${2 * clientRoundTrips * oneWayMs} ms for a client equally far away, plus one durable write.`
    );
  }
  if (candidate.messageDelays > 0) {
    return `${2 * oneWayMs} ms between nodes: a round trip to the ${writeQuorum === 1 ? 'fastest replica' : `${writeQuorum} fastest replicas`}, plus one durable write.`;
  }
  const rounds = Math.ceil(Math.log2(Math.max(2, replicas)));
  return (
    `0 ms between nodes: one replica responds without coordinating. The other replicas see the write after about ${plural(rounds, 'round')} of gossip, ` +
    `one every ${gossipMsOf(oneWayMs)} ms.`
  );
}

function simulatedLatency(observations: GroupObservations): string | undefined {
  const writes = observations.get(nodesDown(0))?.runs.flatMap(({ writesDuringFault }) => writesDuringFault) ?? [];
  if (writes.length === 0) return undefined;
  return `Simulated with clients 1 ms away: median ${rounded(medianOf(writes.map(({ latencyMs }) => latencyMs)))} ms.`;
}

function messagesOf({ card, candidate, replicas }: ReplicaGroup): string | undefined {
  if (isConsensus(card)) {
    const { quadratic, linear, constant } = card.performance.messageTerms;
    const messages = quadratic * replicas ** 2 + linear * replicas + constant;
    return `${messages} messages per committed operation (${card.performance.messageFormula} at n = ${replicas}).`;
  }
  return candidate.messageDelays === 0
    ? undefined
    : `${2 * replicas} messages per operation (2N with N = ${replicas} replicas).`;
}

function isConsensus(card: ReplicaGroup['card']): card is ConsensusCard {
  return card.problem === 'consensus';
}
