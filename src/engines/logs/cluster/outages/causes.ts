/** Determines why a term ended. The leader's own log takes precedence over the reports of its peers. */

import {
  DETECTION_MS,
  EDGE_MS,
  PAUSE_MIN_MS,
  SAME_LOSS_MS,
  SIMULTANEOUS_MS,
  TRANSFER_MS,
} from '../../model/thresholds.ts';
import { around, type Span, widened } from '../../model/time-index.ts';
import type { IncidentEvent } from '../../table/timeline/incident.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import { type Cluster, loggedBy } from './cluster.ts';
import { crashOnset, lastRenewal, notBefore, onsetAt, silentOnset } from './onsets.ts';
import { type Cause, startOf } from './outage.ts';
import type { Term } from './terms.ts';

type CauseFinder = (term: Term, cluster: Cluster) => Cause | undefined;

const FINDERS: readonly CauseFinder[] = [crash, lostLease, pause, rejoin, partition, unknownCause];

/** Returns undefined for a planned handover, and for a term that did not end in a failure. */
export function causeOf(term: Term, cluster: Cluster): Cause | undefined {
  const majority = lostMajority(term, cluster);
  if (majority !== undefined) return majority;
  const recent = { fromMs: Math.max(term.fromMs + 1, term.untilMs - TRANSFER_MS), untilMs: term.untilMs };
  if (cluster.last('leadership_transfer', recent) !== undefined) return undefined;
  // A fault before the leader's last renewal did not end its term.
  const { timeMs: fromMs = term.fromMs } = lastRenewal(term, cluster) ?? {};
  return FINDERS.reduce<Cause | undefined>((found, find) => found ?? find({ ...term, fromMs }, cluster), undefined);
}

function leaderFault(kind: NodeFault['kind'], term: Term, cluster: Cluster): NodeFault | undefined {
  return cluster
    .faultsIn(term)
    .findLast((fault) => fault.kind === kind && fault.node === term.leader && fault.untilMs > term.fromMs);
}

function crash(term: Term, cluster: Cluster): Cause | undefined {
  const own = leaderFault('crash', term, cluster);
  if (own === undefined) return undefined;
  const crashes = cluster
    .faultsIn({ fromMs: own.fromMs, untilMs: Math.min(own.untilMs, term.untilMs) })
    .filter(({ kind, node }) => kind === 'crash' && cluster.members.has(cluster.host(node)));
  // The crash of an idle node is dated early, so only the time of its restart ties it to this outage.
  const restarted = crashes.filter(({ untilMs }) => untilMs < Math.min(own.untilMs, term.untilMs) + DETECTION_MS);
  const hosts = new Set(restarted.map(({ node }) => cluster.host(node)));
  const onset = crashOnset(own, term, cluster);
  if (hosts.size < Math.max(2, cluster.members.size)) {
    const isWitnessed = own.evidence.some(({ type }) => type !== 'process_started');
    return { ...onset, trigger: isWitnessed ? 'crash' : undefined, node: term.leader };
  }
  const closed = own.closed ?? restarted.find((fault) => fault.closed !== undefined)?.closed;
  const dated = closed === undefined ? onset : { ...onsetAt(closed, cluster), earliestMs: onset.earliestMs };
  return { ...dated, trigger: 'restart_all' };
}

function pause(term: Term, cluster: Cluster): Cause | undefined {
  const fault = leaderFault('pause', term, cluster);
  // A leader whose peers all failed is silent too, so only a successor shows that it paused.
  if (
    fault === undefined ||
    term.next === undefined ||
    term.next.about === term.leader ||
    fault.untilMs < term.untilMs - EDGE_MS
  )
    return undefined;
  // The election of a successor alone does not show that writes stopped.
  const line = fault.evidence.find(({ type }) => type !== 'leader_elected');
  const onset = silentOnset(term, cluster) ?? (line && { latestMs: Math.min(line.timeMs, term.untilMs), line });
  if (onset === undefined) return undefined;
  return { ...notBefore(fault.lastLineMs ?? fault.fromMs, onset), trigger: 'pause', node: term.leader };
}

/** A leader that cannot renew its lease demotes itself. It was partitioned if its peers could not reach it either. */
function lostLease(term: Term, cluster: Cluster): Cause | undefined {
  const { leader: node } = term;
  const demotion = cluster.first('leader_stepped_down:dcs_unreachable', term, loggedBy(node));
  if (demotion === undefined) return undefined;
  const after = { ...term, fromMs: demotion.timeMs };
  const isIsolated = cluster.first('member_unreachable:timeout', after, ({ about }) => about === node) !== undefined;
  const onset = isIsolated ? silentOnset(term, cluster) : undefined;
  return { ...(onset ?? onsetAt(demotion, cluster)), trigger: isIsolated ? 'partition' : 'coordinator_lost', node };
}

/** A member that campaigned while it was cut off answers the leader with a higher term. */
function rejoin(term: Term, cluster: Cluster): Cause | undefined {
  const { leader, next } = term;
  const line = cluster.last('term_advanced:response', term, loggedBy(leader));
  if (line === undefined || cluster.first('leader_stepped_down:quorum_lost', term, loggedBy(leader))) return undefined;
  const { term: higher = 0 } = line.details;
  if (higher <= (term.number ?? 0)) return undefined;
  // A leader that was itself replaced learns of its successor at once.
  if (next?.details.term === higher && next.timeMs - line.timeMs < SAME_LOSS_MS) return undefined;
  return { ...onsetAt(line, cluster), trigger: 'rejoin', node: line.peer };
}

/** A leader steps down, or is stopped, while a majority of the members is down. The last of them is the trigger. */
function lostMajority(term: Term, cluster: Cluster): Cause | undefined {
  const stepDown = cluster.last('leader_stepped_down', { ...term, fromMs: term.fromMs + 1 }, loggedBy(term.leader));
  const atMs = stepDown?.timeMs ?? (leaderFault('crash', term, cluster) ?? leaderFault('stop', term, cluster))?.fromMs;
  if (atMs === undefined || cluster.lines.hasSynchronousSet || cluster.lines.takeover === 'promotion') return undefined;
  const isDown = ({ kind, node, fromMs }: NodeFault): boolean =>
    node === term.leader
      ? kind === 'stop'
      : kind !== 'partition' && kind !== 'unreachable' && (stepDown !== undefined || fromMs < atMs - EDGE_MS);
  const down = cluster.faultsIn(around(atMs, 0)).filter(isDown);
  const needed = Math.ceil(Math.max(3, cluster.members.size) / 2);
  const last = down[needed - 1];
  if (last === undefined || term.untilMs - atMs < EDGE_MS) return undefined;
  const line = (stepDown ?? last.evidence[0]) as IncidentEvent;
  const trigger = last.kind === 'crash' || last.kind === 'pause' ? last.kind : undefined;
  const estimatedMs = last.kind === 'stop' ? last.fromMs : last.closed?.timeMs;
  return {
    estimatedMs,
    latestMs: Math.min(atMs, estimatedMs === undefined ? atMs : estimatedMs + EDGE_MS),
    line,
    trigger,
    node: last.node,
  };
}

function partition(term: Term, cluster: Cluster): Cause | undefined {
  const onset = failureOnset(term, cluster);
  if (onset === undefined) return undefined;
  const host = cluster.host(term.leader);
  const hostsOf = ({ node, apart }: NodeFault): number[] => [node, ...apart].map((each) => cluster.host(each));
  const fault = cluster
    .faultsIn({ fromMs: onset.line.timeMs, untilMs: term.untilMs + EDGE_MS })
    .findLast((each) => each.kind === 'partition' && hostsOf(each).includes(host));
  if (fault === undefined) return undefined;
  const [peer = host, ...others] = hostsOf(fault).filter((each) => each !== host);
  const { leader: node, next } = term;
  if (others.length > 0 && cluster.host(fault.node) === host) return { ...onset, trigger: 'partition', node };
  if (others.length === 0 && !cluster.members.has(peer)) {
    if (wasUnanswered(node, around(term.untilMs, EDGE_MS), cluster)) return { ...onset, trigger: 'partition', node };
    return { ...onsetAt(onset.line, cluster), trigger: 'coordinator_lost', node };
  }
  const isAlone = cluster
    .faultsIn(widened(fault, SIMULTANEOUS_MS))
    .every((each) => each === fault || each.kind !== 'partition');
  if (cluster.members.size < 3 || (others.length === 0 && !isAlone)) return { ...onset, trigger: 'partition', node };
  // The link explains no lost quorum by itself.
  if (others.length === 0 && cluster.first('leader_stepped_down:quorum_lost', term, loggedBy(node))) return undefined;
  // The leader still reached other replicas, so it committed until it was replaced.
  const replaced = { ...onsetAt(next ?? onset.line, cluster), earliestMs: startOf(onset), line: onset.line };
  if (others.length === 0) return { ...replaced, trigger: 'cut_link', node, peer };
  // An isolated follower can force a failover only where replicas do not elect the leader.
  if (cluster.lines.takeover !== 'promotion') return undefined;
  const wasPromoted = next !== undefined && cluster.host(next.about) === peer;
  return { ...(wasPromoted ? onset : replaced), trigger: wasPromoted ? 'partition' : 'rejoin', node: fault.node };
}

/** Whether a replica gave up a request that the node had left unanswered. */
function wasUnanswered(node: number, span: Span, cluster: Cluster): boolean {
  const isOverdue = ({ peer, details: { durationMs = 0 } }: IncidentEvent): boolean =>
    peer === node && durationMs > PAUSE_MIN_MS;
  return cluster.first('request_failed:unanswered', span, isOverdue) !== undefined;
}

/** One follower that loses the leader stops no writes, so the leader must have stepped down or been replaced. */
function failureOnset(term: Term, cluster: Cluster): Cause | undefined {
  const { leader, next } = term;
  const line = cluster.last('leader_stepped_down', { ...term, fromMs: term.fromMs + 1 }, loggedBy(leader));
  if (line === undefined && (next === undefined || next.about === leader)) return undefined;
  // A timeout from a fault that has ended did not cause this takeover.
  const ended = cluster.faultsIn(term).filter(({ untilMs }) => untilMs < (line?.timeMs ?? term.untilMs) - DETECTION_MS);
  const fromMs = ended.reduce((latest, { untilMs }) => Math.max(latest, untilMs), term.fromMs);
  // A leader without a quorum commits nothing, so a later timeout, as of a node that has just woken, dates nothing.
  const untilMs = line?.details.kind === 'quorum_lost' ? line.timeMs + EDGE_MS : term.untilMs;
  const span = { ...term, fromMs, untilMs: Math.min(untilMs, term.untilMs) };
  return silentOnset(span, cluster) ?? (line && { latestMs: line.timeMs, line });
}

/** A single log cannot tell an outage of the cluster from the isolation of its own node. */
function unknownCause(term: Term, cluster: Cluster): Cause | undefined {
  const isWitnessed = cluster.members.size > 1 || term.next?.node === term.next?.about;
  // A leader that is removed does not hand over.
  const stop = leaderFault('stop', term, cluster);
  if (!isWitnessed || (stop !== undefined && !stop.isRemoved)) return undefined;
  return failureOnset(term, cluster);
}
