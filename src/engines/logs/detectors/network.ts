/**
 * Nodes that ran but could not reach each other: one side cut off, or only one link.
 *
 * Rules out nodes that were down or stood still (`analysis/disturbances.ts`). A partition is partial when somebody
 * reached both ends.
 */

import type { Disturbance } from '../analysis/disturbances.ts';
import { createSuccessorFinder } from '../analysis/successors.ts';
import { indexMoments, type TimeIndex } from '../analysis/time-index.ts';
import type { EventType } from '../event.ts';
import { AT_ONCE_MS, LONG_GONE_MS } from '../thresholds.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { lengthOf, nameList } from './wording.ts';

export function detectNetwork(situation: Situation): readonly Finding[] {
  const cuts = situation.disturbances.filter(({ kind }) => kind === 'cut');
  const stated = situation.events.filter(({ type }) => type === 'partial_partition_detected');
  const meetings = indexMeetings(situation);
  const found = [...cuts.map((cut) => cutFinding(cut, situation, meetings)), ...goneFindings(situation)];
  if (stated.length === 0) return found;
  const nodes = [...new Set(stated.flatMap(({ node, about }) => [node, about]))];
  return [
    ...found,
    {
      mode: 'partial_partition',
      basis: 'line',
      score: 0.97,
      cause: `${nameList(nodes, situation.names)} could not reach each other, although other nodes reached both`,
      nodes,
      ...spanOf(stated),
      evidence: stated.slice(0, 4),
    },
  ];
}

function cutFinding(
  { node, apart, fromMs, untilMs, evidence }: Disturbance,
  { names, writers }: Situation,
  meetings: TimeIndex<Meeting>,
): Finding {
  const others = writers.map((_, other) => other).filter((other) => other !== node && !apart.includes(other));
  const observers = new Set(evidence.flatMap((event) => (event.about === node ? [event.node] : [])));
  const between = others.filter((other) => !observers.has(other));
  const isPartial = apart.length === 1 && between.length > 0 && writers.length > 2;
  // That a node complained of neither proves nothing; that it heard from both does.
  const reached = between.filter((other) =>
    [node, ...apart].every((end) => meetings.has(pairOf(other, end), { fromMs, untilMs })),
  );
  const who = nameList([node], names);
  const whom = nameList(apart, names);
  const cause = isPartial
    ? `${who} and ${whom} could not reach each other, while ${nameList(reached.length > 0 ? reached : between, names)} ${reached.length > 0 ? 'reached both' : 'missed neither'}`
    : `${who} was cut off from ${whom}${untilMs > fromMs ? ` for ${lengthOf(untilMs - fromMs)}` : ''}; both sides kept running`;
  return {
    mode: isPartial ? 'partial_partition' : 'network_partition',
    basis: isPartial && reached.length === 0 ? 'hint' : 'logs',
    score: 0.85,
    cause,
    nodes: [node, ...apart],
    fromMs,
    untilMs,
    evidence: evidence.slice(0, 6),
  };
}

/** One node of the pair heard from the other. */
interface Meeting {
  readonly pair: string;
  readonly timeMs: number;
}

function indexMeetings({ events, meter }: Situation): TimeIndex<Meeting> {
  const meetings = events
    .filter(({ type }) => MEETINGS.has(type))
    .flatMap(({ node, about, peer, timeMs }) =>
      [about, peer].flatMap((other) =>
        other === undefined || other === node ? [] : [{ pair: pairOf(node, other), timeMs }],
      ),
    );
  return indexMoments(meetings, ({ pair }) => pair, meter);
}

function pairOf(one: number, other: number): string {
  return `${Math.min(one, other)} ${Math.max(one, other)}`;
}

const MEETINGS: ReadonlySet<EventType> = new Set<EventType>([
  'leader_elected',
  'became_follower',
  'vote_granted',
  'vote_rejected',
  'term_advanced',
  'member_joined',
  'member_recovered',
  'replica_connected',
  'resync',
]);

/** Nodes whose own logs are missing: only how the connections ended hints at whether they died or were cut off. */
function goneFindings(situation: Situation): readonly Finding[] {
  const gone = situation.disturbances.filter(({ kind }) => kind === 'gone');
  if (gone.length === 0) return [];
  const successorOf = createSuccessorFinder(situation);
  const longestAbsences = new Map<number, number>();
  for (const { about, details } of situation.events)
    longestAbsences.set(about, Math.max(longestAbsences.get(about) ?? 0, details.durationMs ?? 0));
  return gone.flatMap((disturbance): readonly Finding[] => {
    const { node, apart, fromMs, untilMs, evidence } = disturbance;
    const successor = successorOf([disturbance]);
    const isClosed = evidence.some(({ details }) => details.kind === 'reset' || details.kind === 'closed');
    const who = nameList([node], situation.names);
    const common = {
      basis: 'hint' as const,
      nodes: [node, ...apart],
      fromMs,
      untilMs,
      evidence: evidence.slice(0, 6),
      wouldDecide: `the log of ${who} for that time`,
    };
    const missed = `${nameList(apart, situation.names)} lost contact with ${who}`;
    const goneMs = longestAbsences.get(node) ?? 0;
    if (goneMs > LONG_GONE_MS) {
      const cause = `${who} has been gone for ${lengthOf(goneMs)}, and the others still count it as a member`;
      return [{ ...common, mode: 'membership_mistake', score: 0.65, cause }];
    }
    if (successor !== undefined) {
      const cause = `${missed}, and ${nameList([successor.about], situation.names)} took over as leader`;
      return [
        {
          ...common,
          mode: 'node_crash_leader_failover',
          score: 0.8,
          cause,
        },
      ];
    }
    const hasLed = evidence.some(({ type }) => type === 'leader_lost');
    if (hasLed && isClosed) {
      const cause = `${missed}, their leader, whose connections closed at once: it may have died`;
      return [{ ...common, mode: 'node_crash_leader_failover', score: 0.65, cause }];
    }
    const losses = evidence.filter(({ type }) => type === 'leader_lost').map(({ timeMs }) => timeMs);
    const isAtOnce = losses.length > 1 && Math.max(...losses) - Math.min(...losses) < AT_ONCE_MS;
    const starved = {
      ...common,
      mode: 'leader_starvation_or_network' as const,
      score: 0.5,
      cause: `${missed}, their leader, all at once: it had no time to answer, or its network failed`,
    };
    // These lines cannot tell them apart, so that it is one guess, under the likelier name.
    const cause = isClosed
      ? `${missed}: it died, was cut off, or moved to another address`
      : `${missed}: it was cut off, died, or moved to another address`;
    const gone = {
      ...common,
      mode: isClosed ? 'node_crash' : 'network_partition',
      score: isClosed ? 0.6 : 0.55,
      cause,
    };
    return [...(isAtOnce ? [starved] : []), gone as Finding];
  });
}
