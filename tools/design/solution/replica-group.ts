/**
 * The replicas of one piece of data: how many there are, how many a write and a read wait for, and how often that many
 * are up.
 *
 * Agreement needs quorums that intersect (`quorum/fault-model.ts`). Without agreement, a write waits for as many
 * replicas as the smaller side of a partition has, so that both sides continue, and a read for one; gossip waits for
 * none.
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
import { type ElectionTimeouts, electionTimeouts, noticeMsOf } from './timeouts.ts';

export interface ReplicaGroup {
  readonly candidate: Candidate;
  readonly card: ProtocolCard;
  /** All nodes of the system; each group is on `replicas` of them. */
  readonly nodes: number;
  readonly replicas: number;
  /** The number of lost replicas with which reads and writes continue. */
  readonly failures: number;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  /** The quorums for the fault model, if there is agreement. */
  readonly sizes: QuorumSizes | undefined;
  readonly system: QuorumSystem;
  readonly availability: AvailabilityReport;
  readonly oneWayMs: Milliseconds;
  /** Undefined if there are no elections. */
  readonly timeouts: ElectionTimeouts | undefined;
  /** The longest time until a failure is noticed. */
  readonly noticeMs: Milliseconds;
}

export interface GroupOptions {
  /** Uses only as many nodes as the failures need, because other groups use the rest. */
  readonly isOneOfMany?: boolean;
}

export function replicaGroup(
  candidate: Candidate,
  requirements: Requirements,
  budget: Budget,
  { isOneOfMany = false }: GroupOptions = {},
): ReplicaGroup {
  const { failures, nodeAvailability, oneWayMs } = requirements;
  const needed = candidate.copiesPerFailure * failures + 1;
  const nodes = requirements.nodes ?? Math.max(needed, copiesOf(failures));
  const shape =
    candidate.gives === 'linearizable'
      ? agreeing(candidate, isOneOfMany ? Math.min(nodes, needed) : nodes)
      : independent(candidate, nodes, failures);
  const system = anyOf(shape);
  const card = protocolCard(candidate.id);
  const timeouts = electionTimeouts(card, oneWayMs);
  return {
    candidate,
    card,
    nodes,
    ...shape,
    system,
    availability: availability({ system, defaultAvailability: nodeAvailability, budget }),
    oneWayMs,
    timeouts,
    noticeMs: noticeMsOf(timeouts, oneWayMs),
  };
}

type Shape = Pick<ReplicaGroup, 'replicas' | 'failures' | 'readQuorum' | 'writeQuorum' | 'sizes'>;

function agreeing({ faultModel }: Candidate, replicas: number): Shape {
  const sizes = quorumSizes({ faultModel, nodeCount: replicas });
  const { quorumSize, failureTolerance } = sizes;
  return { replicas, failures: failureTolerance, readQuorum: quorumSize, writeQuorum: quorumSize, sizes };
}

function independent({ messageDelays }: Candidate, nodes: number, failures: number): Shape {
  if (messageDelays === 0) return { replicas: nodes, failures, readQuorum: 1, writeQuorum: 1, sizes: undefined };
  const replicas = Math.min(nodes, copiesOf(failures));
  const smallerSide = Math.min(failures, replicas - failures);
  return { replicas, failures, readQuorum: 1, writeQuorum: Math.max(1, smallerSide), sizes: undefined };
}

/** Enough that the failures leave a majority. */
function copiesOf(failures: number): number {
  return 2 * failures + 1;
}

function anyOf({ replicas, readQuorum, writeQuorum }: Shape): QuorumSystem {
  const indices = Array.from({ length: replicas }, (_, index) => index);
  const quorumsOf = (size: number) => choose(size, indices.map(node));
  const writes = quorumsOf(writeQuorum);
  const reads = readQuorum === writeQuorum ? writes : quorumsOf(readQuorum);
  return createQuorumSystem({ nodes: indices.map((index) => ({ id: `n${index + 1}` })), reads, writes });
}
