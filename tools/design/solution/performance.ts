/** Expected performance: closed-form estimates with their units and assumptions. */

import type { ConsensusCard } from '../../../src/catalog/knowledge/entries.ts';
import { formatDuration } from '../../../src/kernel/duration.ts';
import { formatPercent, plural } from '../../../src/kernel/format.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Distances } from './distances.ts';
import { type Plan, scopeOf } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';
import { describeWait, phasesWait, replicaWait } from './replica-wait.ts';
import type { Requirements } from './requirements.ts';
import { gossipMsOf } from './timeouts.ts';

type Performance = DistributedSolution['performance_characteristics'];

export function estimatePerformance(plan: Plan, { nodeAvailability, distances }: Requirements): Performance {
  const { group, layer } = plan;
  const { throughput, availability } = group.card.performance;
  const { write: up, downtimeSecondsPerYear: downtime } = group.availability;
  const condition = group.isSticky ? 'A client can write while its own replica is up.' : availability;
  return {
    latency: layer?.latency ?? latencyOf(group, distances),
    throughput: layer?.throughput ?? [messagesOf(group), throughput].filter(Boolean).join(' '),
    availability:
      `${formatAvailability(up)}${scopeOf(plan, 'for')} with each node reachable ${formatPercent(nodeAvailability)} of the time, independently ` +
      `(${formatDowntime(downtime.write)} a year without writes). ${layer?.availability ?? condition}`,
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

function latencyOf({ card, candidate, writeQuorum, replicas, oneWayMs }: ReplicaGroup, distances: Distances): string {
  if (replicas === 1) return '0 ms between nodes: the only replica responds after one durable write.';
  const wait = replicaWait(distances, { replicas, count: writeQuorum - 1, areNearest: true });
  if (isConsensus(card)) {
    const { roundTripsPerCommit: trips } = card.performance;
    const span = `from leader to commit (${plural(trips, 'round trip')} to the fastest quorum)`;
    return describeWait(trips === 1 ? wait : phasesWait(distances, replicas, trips), span, distances);
  }
  if (candidate.messageDelays > 0)
    return describeWait(
      wait,
      `between nodes, if a replica coordinates a write to ${plural(writeQuorum, 'replica')}`,
      distances,
    );
  const rounds = Math.ceil(Math.log2(Math.max(2, replicas)));
  return (
    `0 ms between nodes: one replica responds without coordinating. The other replicas see the write after about ${plural(rounds, 'round')} of gossip, ` +
    `one every ${gossipMsOf(oneWayMs)} ms.`
  );
}

function messagesOf({ card, candidate, replicas }: ReplicaGroup): string | undefined {
  if (isConsensus(card)) {
    const { quadratic, linear, constant } = card.performance.messageTerms;
    const messages = quadratic * replicas ** 2 + linear * replicas + constant;
    return `${messages} messages per committed operation (${card.performance.messageFormula} at n = ${replicas}).`;
  }
  return candidate.messageDelays === 0
    ? undefined
    : `At most ${2 * replicas} messages per operation (2N with N = ${replicas} replicas).`;
}

function isConsensus(card: ReplicaGroup['card']): card is ConsensusCard {
  return card.problem === 'consensus';
}
