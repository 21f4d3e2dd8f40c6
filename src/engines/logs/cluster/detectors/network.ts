/**
 * Detects network partitions between running nodes: an isolated side, or a single failed link.
 *
 * Nodes that were down or paused are excluded (`analysis/node-faults.ts`). A partition is partial if a third node
 * reached both sides.
 */

import { LONG_ABSENCE_MS, SIMULTANEOUS_MS } from '../../model/thresholds.ts';
import { ANY, indexByTimestamp, indexSpans, type TimeIndex, widened } from '../../model/time-index.ts';
import { type Contact, findContacts } from '../analysis/contacts.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { formatNodes, formatSpan } from './wording.ts';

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
    : `${nodeName} was partitioned from ${peerNames}${untilMs > fromMs ? ` for ${formatSpan(untilMs - fromMs)}` : ''}, while both sides kept running`;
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

/** The reports do not show whether the node died, stalled or was cut off, so the finding only restates them. */
/** A member without a log that is unreachable for very long was probably removed without telling the cluster. */
function unreachableFindings({ faults, events, names, writers }: Situation): readonly Finding[] {
  const longestAbsences = new Map<number, number>();
  for (const { about, details } of events)
    longestAbsences.set(about, Math.max(longestAbsences.get(about) ?? 0, details.durationMs ?? 0));
  return faults.flatMap(({ kind, node, apart, fromMs, untilMs, evidence }): Finding[] => {
    const absenceMs = node < writers.length ? 0 : (longestAbsences.get(node) ?? 0);
    if (kind !== 'unreachable' || apart.length === 0 || absenceMs <= LONG_ABSENCE_MS) return [];
    const name = formatNodes([node], names);
    const cause = `${name} has been unreachable for ${formatSpan(absenceMs)}, but is still a cluster member`;
    const common = { basis: 'hint', isRestated: true, nodes: [node, ...apart], fromMs, untilMs } as const;
    const confirmWith = `the log of ${name} for that time`;
    return [{ ...common, mode: 'membership_mistake', score: 0.65, cause, confirmWith, evidence: evidence.slice(0, 6) }];
  });
}
