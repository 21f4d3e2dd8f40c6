/**
 * Classifies per-node faults: crash, clean shutdown, pause or network partition. The faulty node's log is often silent,
 * so the silence is interpreted together with its peers' reports. While peers report a node as unreachable:
 *
 * - If it restarted, its log ended, or it refused connections, it was down: a crash, unless it logged a shutdown.
 * - If it logged nothing and then resumed without a restart, it was paused.
 * - If both sides kept logging that the other did not answer, it was partitioned (`partitions.ts`).
 *
 * A node without a log can be classified only by a refused connection or a shutdown that it announced to peers. Every
 * other absence is `unreachable`, for an unknown reason.
 */

import type { EventType } from '../../model/event.ts';
import {
  DETECTION_MS,
  EDGE_MS,
  ISOLATION_REPORT_MS,
  NODES_MIN,
  ONE_INCIDENT_MS,
  QUIET_END_MS,
  REPORTED_PAUSE_MIN_MS,
  ROLLING_RESTART_STEP_MS,
  SILENCE_OVERLAP_MS,
  START_MS,
  SUSPICION_MS,
  TIMESTAMP_RESOLUTION_MS,
} from '../../model/thresholds.ts';
import { ANY, indexByTimestamp, indexSpans, type Span, TimeIndex, widened } from '../../model/time-index.ts';
import { hostOf, type Incident, type IncidentEvent } from '../../table/timeline/incident.ts';
import { type Absence, createObserverChecks, findAbsences, type ObserverChecks } from './absences.ts';
import { type Activity, findActivities, type Restart } from './activity.ts';
import type { Burst } from './bursts.ts';
import { withCrashTimes } from './crash-times.ts';
import { findLinks } from './links.ts';
import { findPartitions } from './partitions.ts';

export interface NodeFault {
  readonly kind: 'crash' | 'stop' | 'pause' | 'partition' | 'unreachable';
  readonly node: number;
  readonly fromMs: number;
  /** Infinity if the fault lasts beyond the end of the logs. */
  readonly untilMs: number;
  /** Supporting events, most relevant first. */
  readonly evidence: readonly IncidentEvent[];
  /** For a partition or an unreachable node: the nodes on the other side. */
  readonly apart: readonly number[];
  /** The time of the node's last line, if that was long before its peers lost contact with it at `fromMs`. */
  readonly lastLineMs?: number;
  /** For a crash: the line of a peer whose connection closed at that moment. */
  readonly closed?: IncidentEvent;
  /** For a stop: no line reports it, but it is part of a rolling restart. */
  readonly isUnlogged?: true;
  /** The node was removed from the cluster, and no longer counts toward its quorum. */
  readonly isRemoved?: true;
}

export function findNodeFaults(incident: Incident, bursts: readonly Burst[]): readonly NodeFault[] {
  const { meter } = incident;
  const activities = findActivities(incident);
  const links = findLinks(incident);
  const absences = findAbsences(incident, links).filter((absence) => !wasFalseAlarm(absence, activities[absence.node]));
  const context = absenceContextOf(absences, activities, incident);
  const classified = absences.map((absence) => classifyAbsence(absence, context));
  const detected = indexSpans(
    classified.filter(({ kind }) => DOWN.has(kind)),
    ({ node }) => node,
    meter,
  );
  const undetected = activities.flatMap(({ restarts, node }) =>
    restarts
      .filter(({ startMs }) => !detected.has(node, { fromMs: startMs - DETECTION_MS, untilMs: startMs }))
      .map((restart) => restartFault(node, restart, { fromMs: restart.downMs }, [])),
  );
  const dated = withCrashTimes(
    withRemovals([...mergeDuplicates(classified), ...undetected], incident),
    links,
    incident,
  );
  const all = findPartitions(dated, incident, bursts);
  // An address that matches no log is assumed to belong to a node that had a fault at that time, if there is one.
  const identified = indexSpans(
    all.filter(({ kind }) => kind !== 'unreachable'),
    () => ANY,
    meter,
  );
  const isExplained = (each: NodeFault): boolean => {
    if (each.node < activities.length || each.kind === 'stop') return false;
    const isStopping = ({ kind, evidence: [stop] }: NodeFault): boolean =>
      kind === 'stop' && Math.abs((stop?.timeMs ?? 0) - each.fromMs) < TIMESTAMP_RESOLUTION_MS;
    const fits = (other: NodeFault): boolean =>
      other.node !== each.node && (each.kind === 'unreachable' || isStopping(other));
    return identified.has(ANY, widened(each, START_MS), fits);
  };
  return withRollingRestart(
    all.filter((each) => !isExplained(each)).sort((a, b) => a.fromMs - b.fromMs),
    incident,
  );
}

/** A member that was removed while it ran has stopped as planned. One that had died before is no longer missing. */
function withRemovals(faults: readonly NodeFault[], { events }: Incident): readonly NodeFault[] {
  const removals = events.filter(
    ({ type, details: { kind } }) => type === 'member_left' && (kind === 'member_removed' || kind === 'decommissioned'),
  );
  const byNode = Map.groupBy(removals, ({ about }) => about);
  return faults.map((fault) => {
    const removal = byNode.get(fault.node)?.find(({ timeMs }) => timeMs > fault.fromMs - ONE_INCIDENT_MS);
    if (removal === undefined || Number.isFinite(fault.untilMs)) return fault;
    const isPlanned = removal.timeMs < fault.fromMs + TIMESTAMP_RESOLUTION_MS;
    return { ...fault, isRemoved: true, ...(isPlanned && { kind: 'stop', evidence: [removal, ...fault.evidence] }) };
  });
}

/** Some servers log nothing when they are stopped. Crashes do not hit each node exactly once, and one at a time. */
function withRollingRestart(faults: readonly NodeFault[], { writers }: Incident): readonly NodeFault[] {
  const restarts = faults.filter(({ kind, untilMs }) => kind === 'crash' && Number.isFinite(untilMs));
  const isInTurn = restarts.every(({ node, fromMs, evidence }, index) => {
    const gapMs = fromMs - (restarts[index - 1]?.untilMs ?? fromMs);
    return node < writers.length && gapMs >= 0 && gapMs < ROLLING_RESTART_STEP_MS && !evidence.some(isUnplanned);
  });
  const nodes = new Set(restarts.map(({ node }) => node));
  if (!isInTurn || nodes.size < NODES_MIN || nodes.size < Math.max(writers.length, restarts.length)) return faults;
  return faults.map((fault) => (restarts.includes(fault) ? { ...fault, kind: 'stop', isUnlogged: true } : fault));
}

const UNPLANNED_KINDS: ReadonlySet<string | undefined> = new Set(['timeout', 'session_expired', 'dcs_unreachable']);

/** A stopped process closes or refuses connections at once. It causes no timeout, and logs no crash. */
export function isUnplanned({ type, details: { kind } }: IncidentEvent): boolean {
  return type === 'process_crashed' || UNPLANNED_KINDS.has(kind);
}

/** Suspicions are confirmed or withdrawn within seconds, so a node that stayed silent much longer was merely idle. */
function wasFalseAlarm({ reports, fromMs, untilMs }: Absence, activity: Activity | undefined): boolean {
  const silence = activity?.silenceOver(fromMs, untilMs);
  return (
    silence !== undefined &&
    silence.untilMs > untilMs + SUSPICION_MS &&
    reports.every(({ type }) => type === 'suspected_down') &&
    !endsInRestart(silence, activity)
  );
}

function endsInRestart(silence: Span, activity: Activity | undefined): boolean {
  return activity?.restarts.some(({ downMs }) => downMs === silence.fromMs) === true;
}

/**
 * Merges absences caused by the same crash or shutdown. Peers may report a node once until it is replaced as leader,
 * and again when it returns.
 */
function mergeDuplicates(faults: readonly NodeFault[]): readonly NodeFault[] {
  const groups = Map.groupBy(faults, (each) =>
    DOWN.has(each.kind) || each.kind === 'pause' ? `${each.kind} ${each.node} ${each.untilMs}` : each,
  );
  return [...groups.values()].map((group) => ({
    ...group.reduce((first, each) => (each.fromMs < first.fromMs ? each : first)),
    evidence: [...new Set(group.flatMap(({ evidence }) => evidence))],
  }));
}

const DOWN: ReadonlySet<NodeFault['kind']> = new Set(['crash', 'stop']);

interface AbsenceContext extends ObserverChecks {
  readonly activities: readonly Activity[];
  readonly incident: Incident;
  /** The next three indexes are keyed by the node that logged the event. */
  readonly events: TimeIndex<IncidentEvent>;
  readonly pauses: TimeIndex<IncidentEvent>;
  readonly restarts: TimeIndex<Restart>;
  /** Each report until the end of its absence, by the host that logged it. */
  readonly reports: TimeIndex<IncidentEvent & Span>;
  /** Shutdowns that a peer logged, by the node that stopped. */
  readonly announcedShutdowns: TimeIndex<IncidentEvent>;
}

function absenceContextOf(
  absences: readonly Absence[],
  activities: readonly Activity[],
  incident: Incident,
): AbsenceContext {
  const { events, meter } = incident;
  const writerOf = ({ node }: IncidentEvent): number => node;
  const pauses = events.filter(
    ({ type, details }) => type === 'process_pause' && (details.durationMs ?? 0) >= REPORTED_PAUSE_MIN_MS,
  );
  const announcedShutdowns = events.filter(({ type, node, about }) => type === 'shutdown_requested' && node !== about);
  const restarts = activities.flatMap((activity) => activity.restarts);
  const downtimeOf = ({ downMs, startMs }: Restart): Span => ({ fromMs: downMs, untilMs: startMs });
  return {
    ...createObserverChecks(absences, incident),
    activities,
    incident,
    events: indexByTimestamp(events, writerOf, meter),
    reports: indexSpans(
      absences.flatMap(({ reports, untilMs }) =>
        firstOfEachKind(reports).map((report) => ({ ...report, fromMs: report.timeMs, untilMs })),
      ),
      ({ node }) => hostOf(node, incident),
      meter,
    ),
    pauses: new TimeIndex(pauses, writerOf, pauseOf, meter),
    restarts: new TimeIndex(restarts, ({ start }) => start.node, downtimeOf, meter),
    announcedShutdowns: indexByTimestamp(announcedShutdowns, ({ about }) => about, meter),
  };
}

/** A pause is logged when it ends. */
function pauseOf({ timeMs, details: { durationMs = 0 } }: IncidentEvent): Span {
  return { fromMs: timeMs - durationMs, untilMs: timeMs };
}

function classifyAbsence(absence: Absence, context: AbsenceContext): NodeFault {
  const { node, reports, fromMs, untilMs, hasRecovered } = absence;
  const activity = context.activities[node];
  const evidence = firstOfEachKind(reports);
  const restart = restartDuring(absence, context);
  if (restart !== undefined) {
    const isExitLogged = restart.stop !== undefined || activity?.hasLoggedCrash(restart.downMs) === true;
    return restartFault(
      node,
      restart,
      onsetOf(absence, restart.downMs, isExitLogged || fromMs >= restart.startMs),
      evidence,
    );
  }
  const areObserversFaulty = context.areObserversUnreachable(absence);
  if (activity !== undefined && !areObserversFaulty && !hasRecovered && hasEnded(absence, activity, context))
    return finalFault(activity, absence, evidence);
  const pause = context.pauses.find(node, absence);
  if (pause !== undefined) return { kind: 'pause', node, ...pauseOf(pause), evidence, apart: [] };
  const shutdown =
    activity === undefined
      ? context.announcedShutdowns.find(node, { fromMs: fromMs - DETECTION_MS, untilMs })
      : undefined;
  if (shutdown !== undefined)
    return { kind: 'stop', node, fromMs, untilMs, evidence: [shutdown, ...evidence], apart: [] };
  const isRefused = reports.some(({ details }) => details.kind === 'refused');
  const isUnresponsive = !areObserversFaulty && (isRefused || !context.isObserverIsolated(absence));
  const silence = activity !== undefined && isUnresponsive ? pauseSilence(absence, activity, context) : undefined;
  // A process that is shutting down is silent because it has exited, even if its next start is not recognized.
  const stop = silence === undefined ? undefined : activity?.stopBefore(silence.lastLineMs ?? silence.fromMs);
  if (silence !== undefined && stop !== undefined)
    return { kind: 'stop', node, ...silence, evidence: [stop, ...evidence], apart: [] };
  if (isRefused && (activity === undefined || silence !== undefined))
    return { kind: 'crash', node, fromMs, untilMs, ...silence, evidence: refusedFirst(evidence), apart: [] };
  // An idle node stays silent after it resumes.
  const resumed = hasRecovered && untilMs < (silence?.untilMs ?? 0) - EDGE_MS && { untilMs };
  if (silence !== undefined) return { kind: 'pause', node, ...silence, ...resumed, evidence, apart: [] };
  const isolationEvents =
    activity === undefined || areObserversFaulty ? [] : isolationEventsAfter(absence, activity, context);
  const apart = [
    ...new Set(
      reports.filter((report) => isExplicit(report) || isolationEvents.length > 0).map((report) => report.node),
    ),
  ];
  return { kind: 'unreachable', node, fromMs, untilMs, evidence: [...evidence, ...isolationEvents], apart };
}

/** An idle node may recover from one fault and crash later, with no line between the two. */
function restartDuring(absence: Absence, { restarts }: AbsenceContext): Restart | undefined {
  const { node, reports, fromMs, untilMs, hasRecovered } = absence;
  const lastReportMs = reports.at(-1)?.timeMs ?? fromMs;
  const hasExited = reports.some(({ details: { kind } }) => kind === 'refused' || IMMEDIATE.has(kind));
  return restarts.find(
    node,
    widened(absence, START_MS),
    ({ downMs, startMs }) =>
      startMs > fromMs - START_MS &&
      (hasRecovered && !hasExited ? startMs : downMs) < untilMs + START_MS &&
      downMs < lastReportMs + DETECTION_MS,
  );
}

type Onset = Pick<NodeFault, 'fromMs' | 'lastLineMs'>;

/** Connection errors that peers detect immediately. Other failures are detected only after a timeout. */
const IMMEDIATE: ReadonlySet<string | undefined> = new Set(['closed', 'reset']);

/**
 * Estimates the onset of a silent failure. A healthy node may log nothing for hours, so the time of its last line is
 * used only if peers lost contact soon afterward, or if `endsAtLastLine` is set.
 */
function onsetOf({ reports: [first], fromMs }: Absence, lastLineMs: number, endsAtLastLine = false): Onset {
  const detectionMs = IMMEDIATE.has(first?.details.kind) ? SILENCE_OVERLAP_MS : DETECTION_MS;
  const wasQuiet = !endsAtLastLine && fromMs - lastLineMs > detectionMs;
  return wasQuiet ? { fromMs, lastLineMs } : { fromMs: Math.min(lastLineMs, fromMs) };
}

function restartFault(
  node: number,
  { start, stop, crash, startMs }: Restart,
  onset: Onset,
  reportEvents: readonly IncidentEvent[],
): NodeFault {
  // The lines that show the exit come before the line that shows the return.
  const exit = [stop ?? crash ?? []].flat();
  const evidence = [...exit, ...reportEvents.slice(0, 1), start, ...reportEvents.slice(1)];
  return { kind: stop === undefined ? 'crash' : 'stop', node, ...onset, untilMs: startMs, evidence, apart: [] };
}

/** False for an implicit report, which is inferred from the election of a new leader. */
function isExplicit({ type }: IncidentEvent): boolean {
  return type !== 'leader_elected';
}

function hasEnded({ reports, fromMs }: Absence, { lastMs }: Activity, { incident }: AbsenceContext): boolean {
  const { untilMs = 0 } = incident;
  return reports.some(isExplicit) && lastMs < fromMs + START_MS && untilMs - lastMs > QUIET_END_MS;
}

function finalFault(activity: Activity, absence: Absence, reportEvents: readonly IncidentEvent[]): NodeFault {
  const { node, lastMs, finalStop } = activity;
  const evidence = finalStop === undefined ? reportEvents : [finalStop, ...reportEvents];
  const kind = finalStop === undefined ? 'crash' : 'stop';
  const onset = onsetOf(absence, lastMs, finalStop !== undefined || activity.hasLoggedCrash(lastMs));
  return { kind, node, ...onset, untilMs: Number.POSITIVE_INFINITY, evidence, apart: [] };
}

/**
 * Returns the silence of an unreachable node if it indicates a pause. The node was idle rather than paused if its
 * host reported unreachable peers before the silence ended, or if it stayed isolated for a while after it.
 */
function pauseSilence(absence: Absence, activity: Activity, context: AbsenceContext): (Span & Onset) | undefined {
  const { node, fromMs, untilMs } = absence;
  const silence = activity.silenceOver(fromMs, untilMs);
  if (silence === undefined || isolationEventsAfter(absence, activity, context).length > 0) return undefined;
  const host = hostOf(node, context.incident);
  const isIsolated = ({ timeMs, about }: IncidentEvent): boolean =>
    timeMs < silence.untilMs - TIMESTAMP_RESOLUTION_MS && hostOf(about, context.incident) !== host;
  if (context.reports.has(host, { fromMs: fromMs - START_MS, untilMs }, isIsolated)) return undefined;
  return silence.fromMs < fromMs ? { ...silence, ...onsetOf(absence, silence.fromMs) } : silence;
}

/**
 * Returns the events that show a node was still isolated after a silence; empty if it reached its peers soon. A node
 * that resumes from a pause sees all its timeouts expire at once, but then reconnects.
 */
function isolationEventsAfter(
  { fromMs, untilMs }: Absence,
  { node, lastMs, silenceOver }: Activity,
  { events }: AbsenceContext,
): readonly IncidentEvent[] {
  const atMs = silenceOver(fromMs, untilMs)?.untilMs;
  if (atMs === undefined || lastMs < atMs + TIMESTAMP_RESOLUTION_MS) return [];
  const logged = events.all(node, { fromMs: atMs, untilMs: atMs + ISOLATION_REPORT_MS });
  const isBack = logged.some(
    ({ type, about }) => type === 'became_follower' || (about !== node && !ISOLATION_EVENTS.has(type)),
  );
  return isBack ? [] : logged.filter(({ type }) => ISOLATION_EVENTS.has(type));
}

const ISOLATION_EVENTS: ReadonlySet<EventType> = new Set<EventType>(['quorum_lost', 'no_leader']);

/** Keeps the first event of each type and kind from each node. */
function firstOfEachKind(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  const seen = new Set<string>();
  return events.filter(({ node, type, details }) => {
    const name = `${node} ${type} ${details.kind}`;
    return !seen.has(name) && seen.add(name).size > 0;
  });
}

function refusedFirst(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  const isRefused = ({ details }: IncidentEvent): boolean => details.kind === 'refused';
  return [...events.filter(isRefused), ...events.filter((event) => !isRefused(event))];
}
