/**
 * The replicas of one data item: their number, the read and write quorum sizes, and the resulting availability.
 *
 * Agreement needs intersecting quorums (`quorum/fault-model.ts`). Without agreement, the write quorum is the size of
 * the minority side of a partition, so that both sides stay available, and the read quorum is 1. With gossip, a write
 * does not wait for other replicas.
 */

import type { ProtocolCard } from '../../../src/catalog/knowledge/entries.ts';
import { protocolCard } from '../../../src/catalog/knowledge/protocol-cards.ts';
import { type AvailabilityReport, availability } from '../../../src/engines/availability/availability.ts';
import { choose, node } from '../../../src/engines/quorum/expressions/expression.ts';
import { type QuorumSizes, quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { createQuorumSystem, type QuorumSystem } from '../../../src/engines/quorum/quorum-system.ts';
import type { Budget } from '../../../src/kernel/budget.ts';
import type { Milliseconds } from '../../../src/kernel/units.ts';
import type { Candidate } from './candidates.ts';
import type { Requirements } from './requirements.ts';
import { detectionMsOf, type ElectionTimeouts, electionTimeouts } from './timeouts.ts';

export interface ReplicaGroup {
  readonly candidate: Candidate;
  readonly card: ProtocolCard;
  /** The cluster size. Each group uses `replicas` of these nodes. */
  readonly nodes: number;
  readonly replicas: number;
  /** The number of replica failures that reads and writes tolerate. */
  readonly failures: number;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  /** Quorum sizes for the fault model; undefined if the protocol does not use agreement. */
  readonly sizes: QuorumSizes | undefined;
  readonly system: QuorumSystem;
  /** True if each client must stay with one replica, and is therefore only as available as that replica. */
  readonly isSticky: boolean;
  readonly availability: AvailabilityReport;
  readonly oneWayMs: Milliseconds;
  /** Undefined if there are no elections. */
  readonly timeouts: ElectionTimeouts | undefined;
  /** The maximum time to detect a failure. */
  readonly noticeMs: Milliseconds;
}

export interface GroupOptions {
  /** Whether to use only as many nodes as the fault tolerance requires, leaving the rest to other groups. */
  readonly isOneOfMany?: boolean;
}

export function replicaGroup(
  candidate: Candidate,
  requirements: Requirements,
  budget: Budget,
  { isOneOfMany = false }: GroupOptions = {},
): ReplicaGroup {
  const { failures, nodeAvailability, consistency, distances } = requirements;
  const { oneWayMs } = distances;
  const needed = candidate.replicasPerFailure * failures + 1;
  const nodes = requirements.nodes ?? Math.max(needed, replicasFor(failures));
  const shape =
    candidate.consistency === 'linearizable'
      ? consensusShape(candidate, isOneOfMany ? Math.min(nodes, needed) : nodes)
      : independentShape(candidate, nodes, requirements);
  const system = thresholdSystem(shape);
  const isSticky = consistency === 'causal' && shape.sizes === undefined;
  const reachable = isSticky ? thresholdSystem({ ...shape, replicas: 1 }) : system;
  const card = protocolCard(candidate.id);
  const timeouts = electionTimeouts(card, oneWayMs);
  return {
    candidate,
    card,
    nodes,
    ...shape,
    system,
    isSticky,
    availability: availability({ system: reachable, defaultAvailability: nodeAvailability, budget }),
    oneWayMs,
    timeouts,
    noticeMs: detectionMsOf(timeouts, oneWayMs),
  };
}

type Shape = Pick<ReplicaGroup, 'replicas' | 'failures' | 'readQuorum' | 'writeQuorum' | 'sizes'>;

function consensusShape({ faultModel }: Candidate, replicas: number): Shape {
  const sizes = quorumSizes({ faultModel, nodeCount: replicas });
  const { quorumSize, failureTolerance } = sizes;
  return { replicas, failures: failureTolerance, readQuorum: quorumSize, writeQuorum: quorumSize, sizes };
}

function independentShape({ messageDelays }: Candidate, nodes: number, required: Requirements): Shape {
  const { failures } = required;
  if (messageDelays === 0) return { replicas: nodes, failures, readQuorum: 1, writeQuorum: 1, sizes: undefined };
  const replicas = Math.min(nodes, replicasFor(failures));
  const minoritySize = Math.min(failures, replicas - failures);
  const { writeQuorum = Math.max(1, minoritySize) } = required;
  return { replicas, failures, readQuorum: 1, writeQuorum, sizes: undefined };
}

/** Enough replicas for a majority to survive the failures. */
function replicasFor(failures: number): number {
  return 2 * failures + 1;
}

function thresholdSystem({ replicas, readQuorum, writeQuorum }: Shape): QuorumSystem {
  const indices = Array.from({ length: replicas }, (_, index) => index);
  const quorumsOf = (size: number) => choose(size, indices.map(node));
  const writes = quorumsOf(writeQuorum);
  const reads = readQuorum === writeQuorum ? writes : quorumsOf(readQuorum);
  return createQuorumSystem({ nodes: indices.map((index) => ({ id: `n${index + 1}` })), reads, writes });
}
