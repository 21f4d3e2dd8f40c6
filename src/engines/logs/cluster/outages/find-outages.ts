/**
 * Lists the outages. For a product whose log table describes its failover, one lasts from the failure that ended a term
 * to the first commit of the next one. Every lookup is indexed, so n events cost O(n log n).
 */

import type { Measurements } from '../../measure/measure.ts';
import { DETECTION_MS, EDGE_MS, IMMEDIATE_FAILURE_MS, NODES_MIN, ONE_INCIDENT_MS } from '../../model/thresholds.ts';
import { ANY, around, indexByTimestamp, indexSpans } from '../../model/time-index.ts';
import type { IncidentEvent } from '../../table/timeline/incident.ts';
import type { Situation } from '../detectors/finding.ts';
import { causeOf } from './causes.ts';
import { Cluster, loggedBy, matches } from './cluster.ts';
import { FAILOVER, type LoggedOutage, startOf } from './outage.ts';
import { withRefusals } from './refusals.ts';
import { findReplicaStalls } from './replica-stalls.ts';
import { findTerms, type Term } from './terms.ts';

/** Returns the outages sorted by start time. */
export function findOutages(situation: Situation, measurements: Measurements): readonly LoggedOutage[] {
  const { events, formats, faults, bursts, meter } = situation;
  if (situation.fromMs === undefined) return [];
  const systems = new Set<string | undefined>(events.map(({ system }) => system));
  const failovers = formats
    .filter(({ failover }) => !failover?.except?.some((other) => systems.has(other)))
    .flatMap(({ id, failover }) =>
      failover !== undefined && (systems.has(id) || systems.has(failover.with))
        ? outagesOf(new Cluster(id, failover, situation, faults))
        : [],
    );
  const downtimes = indexSpans(faults, () => ANY, meter);
  const onsets = indexByTimestamp(
    bursts.filter(({ isAlarming, trend }) => isAlarming && trend !== 'paused'),
    () => ANY,
    meter,
  );
  return withRefusals(failovers, situation, measurements).map((outage) => {
    const fromMs = startOf(outage);
    const missing = downtimes
      .all(ANY, {
        fromMs: Math.min(fromMs + EDGE_MS, outage.latestMs),
        untilMs: Math.max(fromMs, outage.untilMs - EDGE_MS),
      })
      .filter(({ isRemoved, kind, node }) => !(isRemoved && kind === 'stop') || node === outage.leaderBefore);
    const beginning = onsets.all(ANY, { fromMs: fromMs - DETECTION_MS, untilMs: outage.latestMs + EDGE_MS });
    // Only the paused node's own last line can say why it paused.
    const candidates = beginning.filter(({ node }) => outage.trigger !== 'pause' || node === outage.node);
    const [opening] = candidates.toSorted((a, b) => bursts.indexOf(a) - bursts.indexOf(b));
    return { ...outage, missing: [...new Map(missing.map((fault) => [fault.node, fault])).values()], opening };
  });
}

function outagesOf(cluster: Cluster): readonly LoggedOutage[] {
  const terms = findTerms(cluster);
  const all = [
    ...terms.flatMap((term) => failoverOf(term, cluster) ?? []),
    ...(cluster.lines.hasSynchronousSet ? terms.flatMap((term) => findReplicaStalls(term, cluster)) : []),
  ];
  // One fault can end the terms of many partitions, and stall the others.
  const merged: LoggedOutage[] = [];
  for (const outage of all.sort((a, b) => startOf(a) - startOf(b))) {
    const last = merged.at(-1);
    // A leader that is deposed at once does not end an outage.
    const gapMs = last?.isReplicaStall || outage.isReplicaStall ? 0 : IMMEDIATE_FAILURE_MS;
    if (last === undefined || startOf(outage) >= last.untilMs + gapMs) merged.push(outage);
    else if (!outage.isReplicaStall) merged[merged.length - 1] = last.isReplicaStall ? outage : joined(last, outage);
  }
  return merged;
}

function joined(first: LoggedOutage, second: LoggedOutage): LoggedOutage {
  const { end, untilMs, leaderAfter } = second.untilMs > first.untilMs ? second : first;
  const wider = second.trigger === 'restart_all' && { trigger: second.trigger, node: undefined };
  return { ...first, ...wider, end, untilMs, leaderAfter, loss: first.loss ?? second.loss };
}

function failoverOf(term: Term, cluster: Cluster): LoggedOutage | undefined {
  const { leader, next } = term;
  // The successor may be a node whose log is missing.
  if (next === undefined && cluster.members.size < NODES_MIN) return undefined;
  const cause = causeOf(term, cluster);
  if (cause === undefined || (next === undefined && term.untilMs - cause.latestMs < EDGE_MS)) return undefined;
  const end = next && firstCommit(next, cluster);
  const untilMs = end === undefined ? term.untilMs : cluster.timeOf(end);
  const roles = { leaderBefore: leader, leaderAfter: next?.about, takeoverMs: next && cluster.timeOf(next) };
  // A new leader commits only when its synchronous replicas follow it, so the takeover gives no upper bound.
  const earliestMs = cluster.lines.hasSynchronousSet ? undefined : cause.earliestMs;
  const outage = { ...cause, ...roles, ...FAILOVER, earliestMs, system: cluster.system, end, untilMs };
  if (next === undefined) return outage;
  if (matches(next, cluster.lines.resumes)) return withLossAtRestart(outage, next, cluster);
  const loss = next.about === leader ? undefined : discardedWrites(term, cluster);
  if (loss === undefined) return outage;
  const soon = { fromMs: loss.timeMs, untilMs: loss.timeMs + ONE_INCIDENT_MS };
  const counted = cluster.first(
    'log_truncated',
    soon,
    ({ node, details }) => node === leader && details.have !== undefined,
  );
  return { ...outage, loss, discardedWrites: counted?.details.have };
}

function firstCommit(takeover: IncidentEvent, cluster: Cluster): IncidentEvent {
  const soon = { fromMs: takeover.timeMs, untilMs: takeover.timeMs + ONE_INCIDENT_MS };
  const { commits = [] } = cluster.lines;
  return commits.flatMap((key) => cluster.first(key, soon, loggedBy(takeover.about)) ?? [])[0] ?? takeover;
}

/** Returns the line at which the old leader discarded writes after its return, unless a replica had to confirm them. */
function discardedWrites(term: Term, cluster: Cluster): IncidentEvent | undefined {
  const { leader, untilMs: fromMs, next } = term;
  const synchronous = cluster.last('isr_change', term, loggedBy(leader));
  if (synchronous?.details.kind === 'isr_expand' && synchronous.about === next?.about) return undefined;
  const returnMs = Math.max(fromMs, ...cluster.faultsIn(around(fromMs, EDGE_MS)).map(({ untilMs }) => untilMs));
  const isOwn = ({ node, about }: IncidentEvent): boolean => node === leader && about === leader;
  const span = { fromMs, untilMs: returnMs + ONE_INCIDENT_MS };
  const untilMs = cluster.first(cluster.lines.takeover, { ...span, fromMs: fromMs + 1 }, isOwn)?.timeMs ?? span.untilMs;
  return cluster.lines.discards?.flatMap((key) => cluster.first(key, { fromMs, untilMs }, isOwn) ?? [])[0];
}

/** A leader that restarts with no data, or with an old snapshot, overwrites its replicas in a full resync. */
function withLossAtRestart(outage: LoggedOutage, ready: IncidentEvent, cluster: Cluster): LoggedOutage {
  const isOwn = loggedBy(ready.node);
  const after = { fromMs: ready.timeMs, untilMs: ready.timeMs + ONE_INCIDENT_MS };
  const loaded = cluster.last('data_loaded', { fromMs: outage.latestMs, untilMs: ready.timeMs }, isOwn);
  const loss =
    cluster.first(
      'replication_error:partial_resync_refused',
      after,
      (event) => isOwn(event) && !!event.details.reason,
    ) ?? cluster.first('resync:full_resync', after, (event) => isOwn(event) && event.about !== event.node);
  if (loss === undefined || (loaded !== undefined && loaded.details.kind !== 'snapshot')) return outage;
  const isEmpty = loaded === undefined && outage.trigger !== 'restart_all';
  return { ...outage, loss, trigger: isEmpty ? 'empty_restart' : outage.trigger };
}
