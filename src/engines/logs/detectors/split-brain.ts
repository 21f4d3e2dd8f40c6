/**
 * Two primaries at a time: two nodes that each acted as leader of one group, or a system that says that its sides
 * diverged.
 *
 * Not every second leader is one. In Raft, an old leader that has not heard of a higher term commits nothing: a stale
 * leader for a moment. Two leaders in *one* term cannot happen in a correct Raft; where logs say so, a vote was not
 * persisted, an identity was copied, or they speak of different groups.
 */

import type { Reign } from '../analysis/leadership.ts';
import { around, indexMoments, indexSpans, since, type TimeIndex, upTo } from '../analysis/time-index.ts';
import { namesLeader } from '../event.ts';
import { HANDOVER_MS, YOUNG_SERVER_MS } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import type { Finding, Situation } from './finding.ts';
import { nameList } from './wording.ts';

export function detectSplitBrain(situation: Situation): readonly Finding[] {
  const found = [...stated(situation), ...oneTerm(situation), ...overlapping(situation)];
  return found.length > 0 ? found : discarded(situation);
}

/** Not where one side had paused itself: the systems say the same when it comes back. */
function stated({ events, names }: Situation): readonly Finding[] {
  const hasPaused = events.some(({ type, details }) => type === 'member_paused' && details.kind === 'pause_minority');
  const evidence = events.filter(
    ({ type, details }) => !hasPaused && type === 'partition_detected' && details.kind === 'split_brain',
  );
  const [first] = evidence;
  if (first === undefined) return [];
  const nodes = [...new Set(evidence.flatMap(({ node, about }) => [node, about]))];
  const { term } = first.details;
  const cause =
    term === undefined
      ? `${nameList(nodes, names)} ran apart from each other, so that both sides may have served clients`
      : `two leaders were seen in term ${term}. ${TWO_IN_ONE_TERM}`;
  const untilMs = evidence.at(-1)?.timeMs ?? first.timeMs;
  return [
    {
      mode: 'split_brain',
      basis: 'line',
      score: 0.96,
      cause,
      nodes,
      fromMs: first.timeMs,
      untilMs,
      evidence: evidence.slice(0, 5),
    },
  ];
}

const TWO_IN_ONE_TERM =
  'Consensus rules that out, so a vote was lost in a restart, two nodes share an identity, these are different groups, or a label is stale';

function oneTerm({ reigns, names }: Situation): readonly Finding[] {
  const byTerm = new Map<string, Reign>();
  for (const reign of reigns) {
    if (reign.term === undefined) continue;
    const key = `${reign.event.system} ${reign.group} ${reign.term}`;
    const other = byTerm.get(key);
    if (other === undefined || other.leader === reign.leader) {
      byTerm.set(key, reign);
      continue;
    }
    const nodes = [other.leader, reign.leader];
    const cause = `${nameList(nodes, names)} both led term ${reign.term}. ${TWO_IN_ONE_TERM}`;
    return [
      {
        mode: 'split_brain',
        // Each of the reasons is another mistake.
        basis: 'hint',
        score: 0.9,
        cause,
        nodes,
        fromMs: other.fromMs,
        untilMs: reign.fromMs,
        evidence: [other.event, reign.event],
        wouldDecide: 'the stored vote and the identity of both nodes',
      },
    ];
  }
  return [];
}

/**
 * A primary that was replaced without noticing, and was made a replica of the new one later, took writes in between
 * that are gone.
 */
function overlapping(situation: Situation): readonly Finding[] {
  const { reigns, events, disturbances, names, meter } = situation;
  const roles = indexMoments(events.filter(isOwnRole), ({ node }) => node, meter);
  const downtimes = indexSpans(
    disturbances.filter(({ kind }) => kind !== 'cut'),
    ({ node }) => node,
    meter,
  );
  const demotions = indexMoments(
    events
      .filter(({ type }) => DEMOTED.has(type))
      .flatMap((event) => [event.node, event.about].map((node) => ({ node, timeMs: event.timeMs, event }))),
    ({ node }) => node,
    meter,
  );
  const last = new Map<string, Reign>();
  for (const next of reigns) {
    const old = last.get(next.group);
    last.set(next.group, next);
    if (old === undefined || old.leader === next.leader || hasTerms(old, next)) continue;
    // Others may take a node for the leader long after it stepped down.
    if (roles.findLast(old.leader, upTo(next.fromMs))?.type === 'leader_stepped_down') continue;
    const wasDown = downtimes.has(old.leader, around(next.fromMs, 0));
    const demoted = demotions.find(old.leader, since(next.fromMs), ({ timeMs }) => timeMs > next.fromMs)?.event;
    if (wasDown || demoted === undefined || demoted.timeMs - next.fromMs < HANDOVER_MS) continue;
    const resync = fullResyncs(situation).find(old.leader, since(demoted.timeMs));
    const evidence: readonly IncidentEvent[] = [next.event, demoted, ...(resync === undefined ? [] : [resync])];
    const cause = `${names.names[old.leader]} stayed primary after ${names.names[next.leader]} was promoted; the writes that it accepted until it was demoted are lost`;
    return [
      {
        mode: 'split_brain',
        basis: 'logs',
        score: 0.94,
        cause,
        nodes: [old.leader, next.leader],
        fromMs: next.fromMs,
        untilMs: demoted.timeMs,
        evidence,
        wouldDecide: 'the writes that the old primary acknowledged in that time',
      },
    ];
  }
  return [];
}

function isOwnRole(event: IncidentEvent): boolean {
  const { type, node, about } = event;
  return node === about && (type === 'leader_stepped_down' || type === 'promotion' || namesLeader(event));
}

function fullResyncs({ events, meter }: Situation): TimeIndex<IncidentEvent> {
  const resyncs = events.filter(({ type, details }) => type === 'resync' && details.kind === 'full_resync');
  return indexMoments(resyncs, ({ node }) => node, meter);
}

/** Where leaders have terms, one that was replaced commits nothing. */
function hasTerms(...reigns: readonly Reign[]): boolean {
  return reigns.some(({ term }) => term !== undefined);
}

const DEMOTED = new Set(['leader_stepped_down', 'became_follower']);

/** A primary that is told to follow another, and has to fetch all data anew, had written what nobody else has. */
function discarded(situation: Situation): readonly Finding[] {
  const { events, names } = situation;
  const resyncs = fullResyncs(situation);
  const startedAt = new Map<number, number>();
  for (const { type, node, about, timeMs } of events)
    if (type === 'process_started' && about === node) startedAt.set(node, timeMs);
  for (const demoted of events) {
    if (demoted.type !== 'leader_stepped_down' || demoted.about !== demoted.node) continue;
    if (demoted.timeMs - (startedAt.get(demoted.node) ?? Number.NEGATIVE_INFINITY) < YOUNG_SERVER_MS) continue;
    const untilMs = demoted.timeMs + YOUNG_SERVER_MS;
    const resync = resyncs.find(demoted.node, { fromMs: demoted.timeMs, untilMs }, ({ timeMs }) => timeMs < untilMs);
    if (resync === undefined) continue;
    const cause = `${names.names[demoted.node]} acted as primary until it was told to follow another node, and then replaced its data with that node's: the writes that it had accepted meanwhile are lost`;
    const evidence = [demoted, resync];
    const wouldDecide = 'when the other node was promoted, and what clients have written here since';
    return [
      {
        mode: 'split_brain',
        basis: 'logs',
        score: 0.65,
        cause,
        nodes: [demoted.node],
        fromMs: demoted.timeMs,
        untilMs: resync.timeMs,
        evidence,
        wouldDecide,
      },
    ];
  }
  return [];
}
