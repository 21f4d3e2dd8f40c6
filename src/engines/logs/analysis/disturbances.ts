/**
 * What befell single nodes: a crash, an orderly stop, a standstill, or a cut link. The guilty node's own log is often
 * silent, so that its silence is read together with what the others say of it. While others miss a node,
 *
 * - it started again, its log ended, or its port refused connections: it was down, and had crashed unless it had said
 * that it stops;
 * - it wrote nothing and went on afterwards without a start: it stood still;
 * - it wrote on: the link was cut.
 *
 * Of a node without a log only a refused connection says which, or that it had told others that it stops; otherwise
 * it is gone, and nobody can tell how.
 */
import { groupBy } from '../../../kernel/group-by.ts';
import type { EventType } from '../event.ts';
import {
  ALONE_MS,
  NOTICED_MS,
  QUIET_END_MS,
  SILENCE_OVERLAP_MS,
  STAMP_STEP_MS,
  START_MS,
  SUSPICION_MS,
  TOLD_PAUSE_MIN_MS,
} from '../thresholds.ts';
import type { Incident, IncidentEvent } from '../timeline/incident.ts';
import { type Activity, findActivities, type Restart } from './activity.ts';
import { joinCuts } from './joined-cuts.ts';
import { createObserverChecks, findOutages, type ObserverChecks, type Outage } from './outages.ts';
import { ANY, indexMoments, indexSpans, type Span, TimeIndex, widened } from './time-index.ts';

export interface Disturbance {
  readonly kind: 'crash' | 'stop' | 'standstill' | 'cut' | 'gone';
  readonly node: number;
  readonly fromMs: number;
  /** Infinity when it had not ended by the end of the logs. */
  readonly untilMs: number;
  /** What shows it, the most telling first. */
  readonly evidence: readonly IncidentEvent[];
  /** For a cut: who missed the node, or was missed by it. */
  readonly apart: readonly number[];
  /** The time of the node's last line, if the node was quiet long before `fromMs`, when its peers lost it. */
  readonly lastLineMs?: number;
}

export function findDisturbances(incident: Incident): readonly Disturbance[] {
  const { meter } = incident;
  const activities = findActivities(incident);
  const outages = findOutages(incident).filter((outage) => !wasFalseAlarm(outage, activities[outage.node]));
  const context = outageContextOf(outages, activities, incident);
  const judged = outages.map((outage) => judgeOutage(outage, context));
  const noticed = indexSpans(judged, ({ node }) => node, meter);
  const unnoticed = activities.flatMap(({ restarts, node }) =>
    restarts
      .filter(({ startMs }) => !noticed.has(node, { fromMs: startMs - NOTICED_MS, untilMs: startMs }))
      .map((restart) => restarted(node, restart, { fromMs: restart.downMs }, [])),
  );
  const all = [...onceEach(joinCuts(judged, meter)), ...unnoticed];
  // An address that no log claims belongs to a node that was away just then, if there is one.
  const known = indexSpans(
    all.filter(({ kind }) => kind !== 'gone'),
    () => ANY,
    meter,
  );
  const isExplained = (each: Disturbance): boolean =>
    each.kind === 'gone' && known.has(ANY, widened(each, START_MS), ({ node }) => node !== each.node);
  return all.filter((each) => !isExplained(each)).sort((a, b) => a.fromMs - b.fromMs);
}

/**
 * A suspicion becomes a certainty, or is taken back, within seconds: a node that was silent for longer after it just
 * had nothing to say.
 */
function wasFalseAlarm({ complaints, fromMs, untilMs }: Outage, own: Activity | undefined): boolean {
  const silence = own?.silenceOver(fromMs, untilMs);
  return (
    silence !== undefined &&
    silence.untilMs > untilMs + SUSPICION_MS &&
    complaints.every(({ type }) => type === 'suspected_down')
  );
}

/**
 * One restart, or one end, may be behind several outages: others miss the node until it is replaced as leader, and
 * again when it is back.
 */
function onceEach(disturbances: readonly Disturbance[]): readonly Disturbance[] {
  const groups = groupBy(disturbances, (each) =>
    DOWN.has(each.kind) ? `${each.kind} ${each.node} ${each.untilMs}` : each,
  );
  return [...groups.values()].map((group) => ({
    ...group.reduce((first, each) => (each.fromMs < first.fromMs ? each : first)),
    evidence: [...new Set(group.flatMap(({ evidence }) => evidence))],
  }));
}

const DOWN: ReadonlySet<Disturbance['kind']> = new Set(['crash', 'stop']);

interface OutageContext extends ObserverChecks {
  readonly activities: readonly Activity[];
  readonly incident: Incident;
  /** These are indexed by the node that logged them. */
  readonly events: TimeIndex<IncidentEvent>;
  readonly complaints: TimeIndex<IncidentEvent>;
  readonly pauses: TimeIndex<IncidentEvent>;
  readonly restarts: TimeIndex<Restart>;
  /** Shutdowns that a peer logged, by the node that stopped. */
  readonly goodbyes: TimeIndex<IncidentEvent>;
}

function outageContextOf(
  outages: readonly Outage[],
  activities: readonly Activity[],
  incident: Incident,
): OutageContext {
  const { events, meter } = incident;
  const writerOf = ({ node }: IncidentEvent): number => node;
  const pauses = events.filter(
    ({ type, details }) => type === 'process_pause' && (details.durationMs ?? 0) >= TOLD_PAUSE_MIN_MS,
  );
  const goodbyes = events.filter(({ type, node, about }) => type === 'shutdown_requested' && node !== about);
  const restarts = activities.flatMap((activity) => activity.restarts);
  const downtimeOf = ({ downMs, startMs }: Restart): Span => ({ fromMs: downMs, untilMs: startMs });
  return {
    ...createObserverChecks(outages, incident),
    activities,
    incident,
    events: indexMoments(events, writerOf, meter),
    complaints: indexMoments(
      outages.flatMap(({ complaints }) => complaints),
      writerOf,
      meter,
    ),
    pauses: new TimeIndex(pauses, writerOf, pauseOf, meter),
    restarts: new TimeIndex(restarts, ({ start }) => start.node, downtimeOf, meter),
    goodbyes: indexMoments(goodbyes, ({ about }) => about, meter),
  };
}

/** A node logs a pause at its end. */
function pauseOf({ timeMs, details: { durationMs = 0 } }: IncidentEvent): Span {
  return { fromMs: timeMs - durationMs, untilMs: timeMs };
}

function judgeOutage(outage: Outage, context: OutageContext): Disturbance {
  const { node, complaints, fromMs, untilMs } = outage;
  const own = context.activities[node];
  const evidence = firstOfEach(complaints);
  const restart = context.restarts.find(
    node,
    widened(outage, START_MS),
    ({ downMs, startMs }) => startMs > fromMs - START_MS && downMs < untilMs + START_MS,
  );
  if (restart !== undefined) {
    const hasSaidSo = restart.stop !== undefined || own?.hasLoggedCrash(restart.downMs) === true;
    return restarted(node, restart, onsetOf(outage, restart.downMs, hasSaidSo || fromMs >= restart.startMs), evidence);
  }
  const isOthersFault = context.isMissed(outage);
  if (own !== undefined && !isOthersFault && hasEnded(outage, own, context)) return ended(own, outage, evidence);
  const pause = context.pauses.find(node, outage);
  if (pause !== undefined) return { kind: 'standstill', node, ...pauseOf(pause), evidence, apart: [] };
  const goodbye = own === undefined ? context.goodbyes.find(node, { fromMs: fromMs - NOTICED_MS, untilMs }) : undefined;
  if (goodbye !== undefined)
    return { kind: 'stop', node, fromMs, untilMs, evidence: [goodbye, ...evidence], apart: [] };
  const isRefused = complaints.some(({ details }) => details.kind === 'refused');
  const isAway = !isOthersFault && (isRefused || !context.isMissedByLoner(outage));
  const silence = own !== undefined && isAway ? quietTime(outage, own, context) : undefined;
  if (isRefused && (own === undefined || silence !== undefined))
    return { kind: 'crash', node, fromMs, untilMs, ...silence, evidence: refusedFirst(evidence), apart: [] };
  if (silence !== undefined) return { kind: 'standstill', node, ...silence, evidence, apart: [] };
  const alone = own === undefined || isOthersFault ? [] : aloneAfter(outage, own, context);
  const apart = [...new Set(complaints.filter((told) => isStated(told) || alone.length > 0).map((told) => told.node))];
  return {
    kind: own === undefined ? 'gone' : 'cut',
    node,
    fromMs,
    untilMs,
    evidence: [...evidence, ...alone],
    apart,
  };
}

type Onset = Pick<Disturbance, 'fromMs' | 'lastLineMs'>;

/** Peers notice these at once; other failures only after a timeout. */
const IMMEDIATE: ReadonlySet<string | undefined> = new Set(['closed', 'reset']);

/**
 * When a silent node failed. A healthy node may log nothing for hours, so its last line counts only if the peers lost
 * it soon after, or if `isLastLineTheEnd`.
 */
function onsetOf({ complaints: [first], fromMs }: Outage, lastLineMs: number, isLastLineTheEnd = false): Onset {
  const detectionMs = IMMEDIATE.has(first?.details.kind) ? SILENCE_OVERLAP_MS : NOTICED_MS;
  const wasQuiet = !isLastLineTheEnd && fromMs - lastLineMs > detectionMs;
  return wasQuiet ? { fromMs, lastLineMs } : { fromMs: Math.min(lastLineMs, fromMs) };
}

function restarted(
  node: number,
  { start, stop, startMs }: Restart,
  onset: Onset,
  told: readonly IncidentEvent[],
): Disturbance {
  const evidence = stop === undefined ? [start, ...told] : [stop, start, ...told];
  return { kind: stop === undefined ? 'crash' : 'stop', node, ...onset, untilMs: startMs, evidence, apart: [] };
}

/** A leader that was replaced is missed although nobody says so. */
function isStated({ type }: IncidentEvent): boolean {
  return type !== 'leader_elected';
}

function hasEnded({ complaints, fromMs }: Outage, { lastMs }: Activity, { incident }: OutageContext): boolean {
  const { untilMs = 0 } = incident;
  return complaints.some(isStated) && lastMs < fromMs + START_MS && untilMs - lastMs > QUIET_END_MS;
}

function ended(own: Activity, outage: Outage, told: readonly IncidentEvent[]): Disturbance {
  const { node, lastMs, finalStop } = own;
  const evidence = finalStop === undefined ? told : [finalStop, ...told];
  const kind = finalStop === undefined ? 'crash' : 'stop';
  const onset = onsetOf(outage, lastMs, finalStop !== undefined || own.hasLoggedCrash(lastMs));
  return { kind, node, ...onset, untilMs: Number.POSITIVE_INFINITY, evidence, apart: [] };
}

/**
 * The silence of a node that was missed, if it stood still: none if it had missed others itself when it fell silent,
 * or was alone for a while when it spoke again. Then it just had nothing to say.
 */
function quietTime(outage: Outage, own: Activity, context: OutageContext): (Span & Onset) | undefined {
  const { node, fromMs, untilMs } = outage;
  const silence = own.silenceOver(fromMs, untilMs);
  if (silence === undefined || aloneAfter(outage, own, context).length > 0) return undefined;
  const before = { fromMs: Math.min(fromMs, silence.fromMs) - START_MS, untilMs: silence.fromMs + STAMP_STEP_MS };
  if (context.complaints.has(node, before, ({ timeMs }) => timeMs > before.fromMs)) return undefined;
  return silence.fromMs < fromMs ? { ...silence, ...onsetOf(outage, silence.fromMs) } : silence;
}

/**
 * What a node said when it spoke again and found itself without the others; nothing if it found them soon after. Who
 * wakes up from a standstill finds all its time-outs expired at once, and the others next.
 */
function aloneAfter(
  { fromMs, untilMs }: Outage,
  { node, lastMs, silenceOver }: Activity,
  { events }: OutageContext,
): readonly IncidentEvent[] {
  const atMs = silenceOver(fromMs, untilMs)?.untilMs;
  if (atMs === undefined || lastMs < atMs + STAMP_STEP_MS) return [];
  const said = events.all(node, { fromMs: atMs, untilMs: atMs + ALONE_MS });
  const isBack = said.some(({ type, about }) => type === 'became_follower' || (about !== node && !ALONE.has(type)));
  return isBack ? [] : said.filter(({ type }) => ALONE.has(type));
}

const ALONE: ReadonlySet<EventType> = new Set<EventType>(['quorum_lost', 'no_leader']);

/** One complaint of each kind by each node. */
function firstOfEach(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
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
