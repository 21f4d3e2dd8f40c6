/**
 * Too few members to decide anything: the system says so, or one node stands for election again and again while it
 * cannot reach the others.
 *
 * An election that fails once and succeeds soon is `election_failed`. A cluster that never had a leader in these logs
 * but reaches its members is not this.
 */

import { readyTimes } from '../analysis/readiness.ts';
import { ANY, around, indexMoments, indexSpans } from '../analysis/time-index.ts';
import { namesLeader } from '../event.ts';
import { LEAVING_MS, LIVELOCK_ELECTIONS_MIN, VAIN_ELECTIONS_MIN, WINNER_KNOWN_MS } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { nameList } from './wording.ts';

/** Views in which a part of the cluster is too small to serve anybody. */
const SERVES_NOBODY: ReadonlySet<string | undefined> = new Set(['non_primary', 'fail']);

export function detectQuorumLoss(situation: Situation): readonly Finding[] {
  const { events, names, disturbances, meter } = situation;
  const stops = indexSpans(
    disturbances.filter(({ kind }) => kind === 'stop'),
    ({ node }) => node,
    meter,
  );
  // Who leaves is alone for a moment.
  const isLeaving = ({ node, timeMs }: IncidentEvent): boolean =>
    stops.has(node, { fromMs: timeMs, untilMs: timeMs + LEAVING_MS });
  const stated = events.filter(
    (event) =>
      (event.type === 'quorum_lost' || (event.type === 'view_change' && SERVES_NOBODY.has(event.details.kind))) &&
      !isLeaving(event),
  );
  const elections = events.filter(namesLeader);
  const wins = indexMoments(elections, () => ANY, meter);
  // Who loses an election to another one has not failed.
  const isLost = ({ type, timeMs }: IncidentEvent): boolean =>
    type === 'election_failed' &&
    wins.has(ANY, around(timeMs, WINNER_KNOWN_MS), (won) => Math.abs(won.timeMs - timeMs) < WINNER_KNOWN_MS);
  const failed = events.filter(
    (event) => (event.type === 'election_failed' || event.type === 'no_leader') && !isLost(event),
  );
  const started = events.filter(({ type }) => type === 'election_started');
  const lastLeader = elections.at(-1);
  const found = new Map(
    events.filter(({ type }) => type === 'became_follower').map(({ node, timeMs }) => [node, timeMs]),
  );
  const vain = [...failed, ...started].filter(
    ({ node, timeMs }) => timeMs > Math.max(lastLeader?.timeMs ?? 0, found.get(node) ?? 0),
  );
  const unreachable = events.filter(
    ({ type }) => type === 'member_unreachable' || type === 'confirmed_down' || type === 'suspected_down',
  );
  if (stated.length > 0) return [finding(stated, 0.78, 'reported that there was no quorum', unreachable, names)];
  if (vain.length < VAIN_ELECTIONS_MIN) {
    const hasLeader = events.some((event) => namesLeader(event) || event.type === 'became_follower');
    const leaderless = hasLeader ? [] : failed.filter(({ type }) => type === 'no_leader');
    return leaderless.length === 0
      ? electionFailed(failed, situation)
      : [finding(leaderless, 0.45, 'saw no leader', unreachable, names)];
  }
  const candidates = new Set(vain.filter(({ type }) => type === 'election_started').map(({ node }) => node));
  if (unreachable.length === 0 && candidates.size > 1 && vain.length >= LIVELOCK_ELECTIONS_MIN) {
    const says = 'stood for election again and again, and none of them won although nobody was missing';
    const would = 'their election timeouts, and how long a vote takes between them';
    return [{ ...finding(vain, 0.6, says, [], names), mode: 'election_livelock', wouldDecide: would }];
  }
  const score = unreachable.length > 0 ? 0.82 : 0.6;
  return [finding(vain, score, 'could not find a leader: too few members answered', unreachable, names)];
}

function finding(
  told: readonly IncidentEvent[],
  score: number,
  says: string,
  unreachable: readonly IncidentEvent[],
  names: Situation['names'],
): Finding {
  const nodes = [...new Set(told.map(({ node }) => node))];
  return {
    mode: 'quorum_loss',
    basis: 'hint',
    score,
    cause: `${nameList(nodes, names)} ${says}`,
    nodes,
    ...spanOf(told),
    evidence: [...told.slice(0, 3), ...unreachable.slice(0, 3)],
    wouldDecide: 'the logs of the members that did not answer',
  };
}

/** Nodes that start together stand in each other's way at first. */
function electionFailed(failed: readonly IncidentEvent[], situation: Situation): readonly Finding[] {
  const { names } = situation;
  const readyAt = readyTimes(situation);
  const isSettled = ({ node, timeMs }: IncidentEvent): boolean => timeMs >= (readyAt[node] ?? Number.NEGATIVE_INFINITY);
  const [first] = failed.filter((event) => event.type === 'election_failed' && isSettled(event));
  if (first === undefined) return [];
  const cause = `an election at ${names.names[first.node]} had no winner`;
  const nodes = [first.node];
  return [
    {
      mode: 'election_failed',
      basis: 'hint',
      score: 0.74,
      cause,
      nodes,
      fromMs: first.timeMs,
      untilMs: first.timeMs,
      evidence: failed.slice(0, 3),
    },
  ];
}
