/**
 * Detects network partitions between running nodes: an isolated side, or a single failed link.
 *
 * Nodes that were down or paused are excluded (`analysis/node-faults.ts`). A partition is partial if a third node
 * reached both sides.
 */

import { type Contact, findContacts } from '../analysis/contacts.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import { createSuccessorFinder } from '../analysis/successors.ts';
import { ANY, indexByTimestamp, indexSpans, type TimeIndex, widened } from '../analysis/time-index.ts';
import { LONG_ABSENCE_MS, SIMULTANEOUS_MS } from '../thresholds.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { formatDuration, formatNodes } from './wording.ts';

export function detectNetwork(situation: Situation): readonly Finding[] {
  const partitions = situation.faults.filter(({ kind }) => kind === 'partition');
  const reported = situation.events.filter(({ type }) => type === 'partial_partition_detected');
  const contacts = indexContacts(situation);
  const concurrent = indexSpans(partitions, () => ANY, situation.meter);
  const isAlone = (fault: NodeFault): boolean =>
    !concurrent.has(ANY, widened(fault, SIMULTANEOUS_MS), (other) => other !== fault);
  const findings = [
    ...partitions.map((partition) => partitionFinding(partition, situation, contacts, isAlone(partition))),
    ...unreachableFindings(situation),
  ];
  if (reported.length === 0) return findings;
  const nodes = [...new Set(reported.flatMap(({ node, about }) => [node, about]))];
  return [
    ...findings,
    {
      mode: 'partial_partition',
      basis: 'line',
      score: 0.97,
      cause: `${formatNodes(nodes, situation.names)} could not reach each other, although other nodes reached both`,
      nodes,
      ...spanOf(reported),
      evidence: reported.slice(0, 4),
    },
  ];
}

function partitionFinding(
  { node, apart, fromMs, untilMs, evidence }: NodeFault,
  { names, writers }: Situation,
  contacts: TimeIndex<Contact>,
  isAlone: boolean,
): Finding {
  const others = writers.map((_, other) => other).filter((other) => other !== node && !apart.includes(other));
  const observers = new Set(evidence.flatMap((event) => (event.about === node ? [event.node] : [])));
  const thirdParties = others.filter((other) => !observers.has(other));
  // The absence of errors proves nothing. A third node must have heard from both sides.
  const reached = thirdParties.filter((other) =>
    [node, ...apart].every((end) => contacts.has(pairOf(other, end), { fromMs, untilMs })),
  );
  const isOneLink = apart.length === 1 && thirdParties.length > 0 && writers.length > 2;
  // Links that fail together are more likely one partition.
  const isPartial = isOneLink && (isAlone || reached.length > 0);
  const nodeName = formatNodes([node], names);
  const peerNames = formatNodes(apart, names);
  const cause = isPartial
    ? `${nodeName} and ${peerNames} could not reach each other, while ${formatNodes(reached.length > 0 ? reached : thirdParties, names)} ${reached.length > 0 ? 'reached both' : 'lost neither'}`
    : `${nodeName} was partitioned from ${peerNames}${untilMs > fromMs ? ` for ${formatDuration(untilMs - fromMs)}` : ''}; both sides kept running`;
  return {
    mode: isPartial ? 'partial_partition' : 'network_partition',
    basis: isOneLink && reached.length === 0 ? 'hint' : 'logs',
    score: 0.85,
    cause,
    nodes: [node, ...apart],
    fromMs,
    untilMs,
    evidence: evidence.slice(0, 6),
  };
}

function indexContacts(situation: Situation): TimeIndex<Contact> {
  return indexByTimestamp(findContacts(situation), ({ sender, event }) => pairOf(sender, event.node), situation.meter);
}

function pairOf(one: number, other: number): string {
  return `${Math.min(one, other)} ${Math.max(one, other)}`;
}

/** Handles nodes without a log. Only the connection errors hint at whether they crashed or were partitioned. */
function unreachableFindings(situation: Situation): readonly Finding[] {
  const unreachable = situation.faults.filter(({ kind }) => kind === 'unreachable');
  if (unreachable.length === 0) return [];
  const successorOf = createSuccessorFinder(situation);
  const longestAbsences = new Map<number, number>();
  for (const { about, details } of situation.events)
    longestAbsences.set(about, Math.max(longestAbsences.get(about) ?? 0, details.durationMs ?? 0));
  const lostTogether = groupSimultaneous(
    unreachable.filter(
      (fault) => successorOf([fault]) === undefined && (longestAbsences.get(fault.node) ?? 0) <= LONG_ABSENCE_MS,
    ),
  );
  return unreachable.flatMap((fault): readonly Finding[] => {
    const { node, apart, fromMs, untilMs, evidence } = fault;
    const successor = successorOf([fault]);
    const isClosed = evidence.some(({ details }) => isClosedKind(details.kind));
    const nodeName = formatNodes([node], situation.names);
    const common = {
      basis: 'hint' as const,
      nodes: [node, ...apart],
      fromMs,
      untilMs,
      evidence: evidence.slice(0, 6),
      confirmWith: `the log of ${nodeName} for that time`,
    };
    const lostContact = `${formatNodes(apart, situation.names)} lost contact with ${nodeName}`;
    const absenceMs = longestAbsences.get(node) ?? 0;
    if (absenceMs > LONG_ABSENCE_MS) {
      const cause = `${nodeName} has been unreachable for ${formatDuration(absenceMs)}, but is still a cluster member`;
      return [{ ...common, mode: 'membership_mistake', score: 0.65, cause }];
    }
    if (successor !== undefined) {
      const cause = `${lostContact}, and ${formatNodes([successor.about], situation.names)} took over as leader`;
      return [
        {
          ...common,
          mode: 'node_crash_leader_failover',
          score: 0.8,
          cause,
        },
      ];
    }
    const wasLeader = evidence.some(({ type }) => type === 'leader_lost');
    if (wasLeader && isClosed) {
      const cause = `${lostContact}, their leader, whose connections closed at once: it may have died`;
      return [{ ...common, mode: 'node_crash_leader_failover', score: 0.65, cause }];
    }
    const losses = evidence.filter(({ type }) => type === 'leader_lost').map(({ timeMs }) => timeMs);
    const isSimultaneous = losses.length > 1 && Math.max(...losses) - Math.min(...losses) < SIMULTANEOUS_MS;
    const starved = {
      ...common,
      mode: 'leader_starvation_or_network' as const,
      score: 0.5,
      cause: `${lostContact}, their leader, simultaneously: it was starved, or its network failed`,
    };
    const together = lostTogether.get(fault) ?? [];
    if (together.length > 1) return together[0] === fault ? [isolationFinding(together, situation)] : [];
    // The lines cannot distinguish these causes, so they form one finding with the more likely mode.
    const cause = isClosed
      ? `${lostContact}: it died, was partitioned, or changed its address`
      : `${lostContact}: it was partitioned, stalled, died, or changed its address`;
    const unreachable = {
      ...common,
      mode: isClosed ? 'node_crash' : 'network_partition',
      score: isClosed ? 0.6 : 0.55,
      cause,
    };
    return [...(isSimultaneous ? [starved] : []), unreachable as Finding];
  });
}

/** Groups the peers that a single observer lost at about the same time, with no sign that they died or led it. */
function groupSimultaneous(faults: readonly NodeFault[]): ReadonlyMap<NodeFault, readonly NodeFault[]> {
  const silent = faults.filter(
    ({ apart, evidence }) =>
      apart.length === 1 &&
      evidence.every(({ type, details }) => type !== 'leader_lost' && !isClosedKind(details.kind)),
  );
  const latest = new Map<number | undefined, NodeFault[]>();
  return new Map(
    silent
      .toSorted((a, b) => a.fromMs - b.fromMs)
      .map((fault) => {
        const previous = latest.get(fault.apart[0]) ?? [];
        const group = fault.fromMs - (previous[0]?.fromMs ?? -Infinity) <= SIMULTANEOUS_MS ? previous : [];
        group.push(fault);
        latest.set(fault.apart[0], group);
        return [fault, group];
      }),
  );
}

function isClosedKind(kind: string | undefined): boolean {
  return kind === 'reset' || kind === 'closed';
}

/** The loss of several peers at once points to the observer, so the finding must not blame one of them. */
function isolationFinding(faults: readonly NodeFault[], { names }: Situation): Finding {
  const peers = faults.map(({ node }) => node);
  const observer = faults[0]?.apart ?? [];
  const evidence = faults.flatMap((fault) => fault.evidence.slice(0, 2));
  return {
    mode: 'network_partition',
    basis: 'hint',
    score: 0.55,
    cause: `${formatNodes(observer, names)} lost contact with ${formatNodes(peers, names)} at the same time: it was itself partitioned or stalled, or they failed together`,
    nodes: [...peers, ...observer],
    ...spanOf(faults.flatMap((fault) => fault.evidence)),
    evidence: evidence.slice(0, 6),
    confirmWith: 'the logs of those nodes for that time',
  };
}
