/**
 * Finds the partitions among the absences of running nodes. Concurrent absences are merged into that of the node that
 * lost the most peers. Reports from a node that was itself down or paused are ignored.
 */

import { namesOwnReason } from '../../decode/patterns/error-kind.ts';
import type { EventType } from '../../model/event.ts';
import { DETECTION_MS, EDGE_MS, RECENT_START_MS, RECURRENCES_MIN, START_MS } from '../../model/thresholds.ts';
import { around, hullOf, indexByTimestamp, indexSpans, type Span, widened } from '../../model/time-index.ts';
import { hostOf, type Incident, type IncidentEvent } from '../../table/timeline/incident.ts';
import type { Burst } from './bursts.ts';
import { silencesOf } from './silences.ts';

interface Fault extends Span {
  readonly kind: string;
  readonly node: number;
  readonly apart: readonly number[];
  readonly evidence: readonly IncidentEvent[];
}

/** Faults of other kinds are returned unchanged. */
export function findPartitions<NodeFault extends Fault>(
  faults: readonly NodeFault[],
  incident: Incident,
  bursts: readonly Burst[],
): readonly NodeFault[] {
  const wasRunning = ({ kind, node }: Fault): boolean => kind === 'unreachable' && node < incident.writers.length;
  const others = faults.filter((fault) => !wasRunning(fault));
  const downtimes = indexSpans(others, ({ node }) => node, incident.meter);
  // An idle server shows no silence of its own, but shares the pause of its host.
  const pauses = indexSpans(
    others.filter(({ kind }) => kind === 'pause'),
    ({ node }) => hostOf(node, incident),
    incident.meter,
  );
  // A restarted process refuses connections until it listens.
  const isStarting = ({ node, fromMs, evidence }: Fault): boolean =>
    evidence.every(({ details: { kind } }) => kind === 'refused' || kind === 'reset') &&
    downtimes.has(node, { fromMs: fromMs - RECENT_START_MS, untilMs: fromMs });
  const partitions = faults
    .filter((fault) => !isStarting(fault))
    .filter((fault) => wasRunning(fault) && !pauses.has(hostOf(fault.node, incident), around(fault.fromMs, EDGE_MS)))
    .map((partition) => ({
      ...partition,
      apart: partition.apart.filter((node) => !downtimes.has(node, around(partition.fromMs, START_MS))),
    }))
    .filter(({ apart }) => apart.length > 0);
  const isProven = createPartitionCheck(incident, bursts);
  const merged = episodesOf(partitions).flatMap((episode) => mergeEpisode(episode, incident));
  return [...others, ...merged.map((fault) => (isProven(fault) ? { ...fault, kind: 'partition' } : fault))];
}

/** A node logs these events about itself when it reaches too few others. */
const ISOLATION_EVENTS: ReadonlySet<EventType> = new Set(['quorum_lost', 'no_leader', 'dcs_unreachable']);

/**
 * Peers also lose a node that is slow or rejects them. So both sides must have lost contact, one of them must have
 * waited for an answer in vain, and neither may have begun to log an error about names or credentials.
 */
function createPartitionCheck(incident: Incident, bursts: readonly Burst[]): (fault: Fault) => boolean {
  const { events, meter } = incident;
  const host = ({ node }: { readonly node: number }): number => hostOf(node, incident);
  const isolations = indexByTimestamp(
    events.filter(({ type, details }) => ISOLATION_EVENTS.has(type) || details.kind === 'quorum_lost'),
    host,
    meter,
  );
  const rejections = bursts.filter(
    ({ trend, count, message: { text, level } }) =>
      trend === 'new' && level > 0 && count >= RECURRENCES_MIN && namesOwnReason(text),
  );
  const otherErrors = indexByTimestamp(rejections, host, meter);
  const isUnanswered = ({ type, details: { kind } }: IncidentEvent): boolean =>
    type.endsWith('_down') || ISOLATION_EVENTS.has(type) || kind === 'timeout' || kind === 'peer_disconnected';
  return (fault) => {
    const reports = fault.evidence.filter((event) => host(event) !== hostOf(event.about, incident));
    const isOwn = (event: IncidentEvent): boolean => host(event) === host(fault);
    const own = [...reports.filter(isOwn), ...isolations.all(host(fault), widened(fault, DETECTION_MS)).slice(0, 1)];
    const isMutual = own.length > 0 && !reports.every(isOwn);
    const isRejected = [fault.node, ...fault.apart].some((node) =>
      otherErrors.has(host({ node }), widened(fault, EDGE_MS)),
    );
    return isMutual && fault.evidence.some(isUnanswered) && !isRejected && !wasSilent(fault, incident);
  };
}

/** A node that logged nothing during a long absence may have paused, whatever it reported when it woke. */
function wasSilent({ node, fromMs, untilMs }: Fault, incident: Incident): boolean {
  const covers = (silence: Span): boolean => silence.fromMs < fromMs - EDGE_MS && silence.untilMs >= untilMs - EDGE_MS;
  return untilMs - fromMs > DETECTION_MS && silencesOf(incident, node).find({ fromMs, untilMs }, covers) !== undefined;
}

/** Groups partitions into episodes, separated by periods without a partition. Merging never crosses episodes. */
function episodesOf<Item extends Span>(partitions: readonly Item[]): readonly (readonly Item[])[] {
  const episodes: Item[][] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const partition of partitions.toSorted((a, b) => a.fromMs - b.fromMs)) {
    if (partition.fromMs > endMs + EDGE_MS) episodes.push([]);
    episodes.at(-1)?.push(partition);
    endMs = Math.max(endMs, partition.untilMs, partition.fromMs + EDGE_MS);
  }
  return episodes;
}

/** Attributes the failed links to the host with the most of them, until none is left. */
function mergeEpisode<NodeFault extends Fault>(partitions: readonly NodeFault[], incident: Incident): NodeFault[] {
  const host = (node: number): number => hostOf(node, incident);
  const merged: NodeFault[] = [];
  let rest = partitions.toSorted((a, b) => b.apart.length - a.apart.length || a.fromMs - b.fromMs);
  while (rest.length > 0) {
    incident.meter(rest.length);
    const peers = new Map<number, Map<number, number>>();
    const link = (one: number, other: number): void => {
      peers.set(host(one), (peers.get(host(one)) ?? new Map()).set(host(other), other));
    };
    for (const { node, apart } of rest) {
      for (const observer of apart) {
        link(node, observer);
        link(observer, node);
      }
    }
    const peersOf = ({ node }: Fault): number[] => [...(peers.get(host(node))?.values() ?? [])];
    const main = rest.reduce((best, each) => (peersOf(each).length > peersOf(best).length ? each : best));
    const isInvolved = ({ node, apart }: Fault): boolean => [node, ...apart].map(host).includes(host(main.node));
    const group = rest.filter(isInvolved);
    const evidence = group.flatMap((each) => each.evidence).sort((a, b) => a.timeMs - b.timeMs);
    merged.push({
      ...main,
      ...hullOf(group),
      apart: peersOf(main).filter((peer) => host(peer) !== host(main.node)),
      evidence,
    });
    rest = rest.filter((each) => !isInvolved(each));
  }
  return merged;
}
