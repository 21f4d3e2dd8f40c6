/**
 * Detects quorum loss: the system reports it, or a node repeatedly starts elections while its peers are unreachable.
 *
 * A single failed election followed by a successful one is `election_failed`. A cluster that never had a leader in
 * these logs but can reach its members has not lost its quorum.
 */

import { defined } from '../../../../kernel/defined.ts';
import { namesLeader } from '../../model/event.ts';
import { FAILED_ELECTIONS_MIN, LEAVING_MS, LIVELOCK_ELECTIONS_MIN, WINNER_KNOWN_MS } from '../../model/thresholds.ts';
import { ANY, around, indexByTimestamp, indexSpans } from '../../model/time-index.ts';
import type { IncidentEvent } from '../../table/timeline/incident.ts';
import { readyTimes } from '../analysis/readiness.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { formatNodes } from './wording.ts';

/** Cluster states in which a component is too small to serve requests. */
const UNAVAILABLE_VIEWS: ReadonlySet<string | undefined> = new Set(['non_primary', 'fail']);

const STEPPED_DOWN = 'stepped down as leader, because a majority did not answer in time';

/** A node that is shutting down briefly loses its quorum, which does not count. */
export function reportedQuorumLosses({ events, faults, meter }: Situation): readonly IncidentEvent[] {
  const stops = indexSpans(
    faults.filter(({ kind }) => kind === 'stop'),
    ({ node }) => node,
    meter,
  );
  return events.filter(
    ({ type, details, node, timeMs }) =>
      (type === 'quorum_lost' || (type === 'view_change' && UNAVAILABLE_VIEWS.has(details.kind))) &&
      !stops.has(node, { fromMs: timeMs, untilMs: timeMs + LEAVING_MS }),
  );
}

export function detectQuorumLoss(situation: Situation): readonly Finding[] {
  const { events, names, meter } = situation;
  const reported = reportedQuorumLosses(situation);
  const elections = events.filter(namesLeader);
  const wins = indexByTimestamp(elections, () => ANY, meter);
  // Losing an election to another candidate is not a failure.
  const isLostToOtherCandidate = ({ type, timeMs }: IncidentEvent): boolean =>
    type === 'election_failed' &&
    wins.has(ANY, around(timeMs, WINNER_KNOWN_MS), (win) => Math.abs(win.timeMs - timeMs) < WINNER_KNOWN_MS);
  const failed = events.filter(
    (event) => (event.type === 'election_failed' || event.type === 'no_leader') && !isLostToOtherCandidate(event),
  );
  const started = events.filter(({ type }) => type === 'election_started');
  const lastLeader = elections.at(-1);
  const followingSinceMs = new Map(
    events.filter(({ type }) => type === 'became_follower').map(({ node, timeMs }) => [node, timeMs]),
  );
  const unsuccessful = [...failed, ...started].filter(
    ({ node, timeMs }) => timeMs > Math.max(lastLeader?.timeMs ?? 0, followingSinceMs.get(node) ?? 0),
  );
  const unreachable = events.filter(
    ({ type }) => type === 'member_unreachable' || type === 'confirmed_down' || type === 'suspected_down',
  );
  if (reported.length > 0)
    return [quorumFinding(reported, 0.78, 'reported that there was no quorum', unreachable, names)];
  if (unsuccessful.length < FAILED_ELECTIONS_MIN) {
    const stepDowns = events.filter(
      ({ details, timeMs }) => details.kind === 'quorum_lost' && timeMs >= (lastLeader?.timeMs ?? 0),
    );
    if (stepDowns.length > 0) return [quorumFinding(stepDowns, 0.72, STEPPED_DOWN, unreachable, names)];
    const hasLeader = events.some((event) => namesLeader(event) || event.type === 'became_follower');
    const leaderless = hasLeader ? [] : failed.filter(({ type }) => type === 'no_leader');
    return leaderless.length === 0
      ? electionFailed(failed, situation)
      : [quorumFinding(leaderless, 0.45, 'saw no leader', unreachable, names)];
  }
  return failedCampaigns(unsuccessful, unreachable, names);
}

function failedCampaigns(
  unsuccessful: readonly IncidentEvent[],
  unreachable: readonly IncidentEvent[],
  names: Situation['names'],
): readonly Finding[] {
  const candidates = new Set(unsuccessful.filter(({ type }) => type === 'election_started').map(({ node }) => node));
  if (unreachable.length === 0 && candidates.size > 1 && unsuccessful.length >= LIVELOCK_ELECTIONS_MIN) {
    const description = 'repeatedly started elections without a winner, although all were reachable';
    const confirmation = 'their election timeouts, and the round-trip time of a vote';
    return [
      {
        ...quorumFinding(unsuccessful, 0.6, description, [], names),
        mode: 'election_livelock',
        confirmWith: confirmation,
      },
    ];
  }
  const score = unreachable.length > 0 ? 0.82 : 0.6;
  // A node that only waits for a leader may be unable to reach a cluster that has one.
  const hasCampaigned = unsuccessful.some(({ type }) => type !== 'no_leader');
  const description = hasCampaigned ? 'could not elect a leader' : 'saw no leader';
  return [quorumFinding(unsuccessful, score, description, unreachable, names)];
}

function quorumFinding(
  events: readonly IncidentEvent[],
  score: number,
  description: string,
  unreachable: readonly IncidentEvent[],
  names: Situation['names'],
): Finding {
  const nodes = [...new Set(events.map(({ node }) => node))];
  return {
    mode: 'quorum_loss',
    basis: 'hint',
    isRestated: true,
    score,
    cause: `${formatNodes(nodes, names)} ${description}`,
    nodes,
    ...spanOf(events),
    evidence: [...events.slice(0, 3), ...unreachable.slice(0, 3)],
    // The error of a connection says why a member did not respond.
    ...defined({
      decisiveLine: unreachable.slice(0, 3).find(({ details }) => (details.reason ?? details.kind) !== undefined),
    }),
    confirmWith: 'the logs of the members that did not respond',
  };
}

/** Ignores split votes during startup, which are normal when nodes start together. */
function electionFailed(failed: readonly IncidentEvent[], situation: Situation): readonly Finding[] {
  const { names } = situation;
  const readyAt = readyTimes(situation);
  const isSettled = ({ node, timeMs }: IncidentEvent): boolean => timeMs >= (readyAt[node] ?? Number.NEGATIVE_INFINITY);
  const [first] = failed.filter((event) => event.type === 'election_failed' && isSettled(event));
  if (first === undefined) return [];
  const cause = `an election at ${formatNodes([first.node], names)} had no winner`;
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
