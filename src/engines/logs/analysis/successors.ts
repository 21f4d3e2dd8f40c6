/** Finds the node that took over from a leader that went away. */
import { namesLeader } from '../event.ts';
import { FAILED_AT_ONCE_MS, ONE_INCIDENT_MS, UNNOTICED_MS } from '../thresholds.ts';
import type { Incident, IncidentEvent } from '../timeline/incident.ts';
import type { Disturbance } from './disturbances.ts';
import type { Reign } from './leadership.ts';
import { ANY, indexMoments, indexSpans, upTo } from './time-index.ts';

/** The event in which a node became leader after these crashes; undefined if none of the crashed nodes had led. */
export type SuccessorFinder = (crashes: readonly Disturbance[]) => IncidentEvent | undefined;

const TAKES_OVER: ReadonlySet<string> = new Set(['promotion', 'failover_completed']);
/** A leadership that ended this shortly before the crash still counts. */
const JUST_ENDED_MS = 1000;

export function createSuccessorFinder(incident: Incident & { readonly reigns: readonly Reign[] }): SuccessorFinder {
  const { events, reigns, writers, meter } = incident;
  const byNode = (wanted: string) =>
    indexMoments(
      events.filter(({ type }) => type === wanted),
      ({ node }) => node,
      meter,
    );
  const starts = byNode('process_started');
  const failures = byNode('election_failed');
  // Some nodes win an election and cannot get their first decision confirmed.
  const failedAtOnce = ({ node, timeMs: fromMs }: IncidentEvent): boolean => {
    const untilMs = fromMs + FAILED_AT_ONCE_MS;
    return failures.has(node, { fromMs, untilMs }, ({ timeMs }) => timeMs < untilMs);
  };
  const isTakeover = (event: IncidentEvent): boolean =>
    (namesLeader(event) || TAKES_OVER.has(event.type)) && !failedAtOnce(event);
  const takeovers = indexMoments(events.filter(isTakeover), () => ANY, meter);
  const ofSystem = indexSpans(reigns, ({ event }) => event.system, meter);
  const ofLeader = indexSpans(reigns, ({ event, leader }) => `${event.system} ${leader}`, meter);
  const isAnyStartLogged = writers.some(({ hasStart }) => hasStart);

  const successorOf = ({ node, fromMs: missedMs }: Disturbance): IncidentEvent | undefined => {
    const fromMs = node < writers.length ? missedMs : missedMs - UNNOTICED_MS;
    const untilMs = fromMs + ONE_INCIDENT_MS;
    // A node that has started since then learns who leads, which may be old news.
    const isLearnedAtStart = (event: IncidentEvent): boolean =>
      event.about !== event.node && starts.has(event.node, { fromMs, untilMs: event.timeMs });
    const next = takeovers.find(
      ANY,
      { fromMs, untilMs },
      (event) => event.about !== node && event.timeMs < untilMs && !isLearnedAtStart(event),
    );
    if (next === undefined) return undefined;
    const isEarlier = (reign: Reign): boolean => reign.fromMs < fromMs;
    const hasLed = ofSystem.has(next.system, upTo(fromMs), isEarlier)
      ? ofLeader.has(`${next.system} ${node}`, { fromMs: fromMs - JUST_ENDED_MS, untilMs: fromMs }, isEarlier)
      : fromMs === missedMs || !isAnyStartLogged;
    return hasLed ? next : undefined;
  };
  return (crashes) =>
    crashes.reduce<IncidentEvent | undefined>((found, crash) => found ?? successorOf(crash), undefined);
}
