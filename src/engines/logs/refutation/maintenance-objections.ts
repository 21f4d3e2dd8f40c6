/**
 * Recognizes maintenance in findings about lost connections. Peers log the same errors for a node that an operator
 * stopped as for one that crashed, so only the pattern of the outages distinguishes them.
 */

import type { NodeFault } from '../analysis/node-faults.ts';
import { ANY, indexByTimestamp, indexSpans, widened } from '../analysis/time-index.ts';
import type { Finding, Situation } from '../detectors/finding.ts';
import { formatNodes } from '../detectors/wording.ts';
import { type EventType, namesLeader } from '../event.ts';
import type { FailureMode } from '../failure-modes.ts';
import { isEvent } from '../key-lines.ts';
import {
  CLUSTER_SHUTDOWN_MS,
  DETECTION_MS,
  NODES_MIN,
  ROLLING_RESTART_STEP_MS,
  SLOW_START_MS,
  TRANSFER_MS,
} from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import type { Objection } from './objection.ts';

type MaintenanceCheck = (finding: Finding) => Objection | undefined;

/** Failure modes that a stopped node imitates. */
const LOST_NODE_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'node_crash',
  'node_crash_leader_failover',
  'quorum_loss',
  'network_partition',
  'insufficient_evidence',
  'dcs_unavailable',
  'election_failed',
  'leader_flapping',
]);

export function createMaintenanceCheck(situation: Situation): MaintenanceCheck {
  const checks = [clusterShutdownCheck(situation), peerRestartCheck(situation), rollingRestartCheck(situation)];
  return (finding) => {
    const { mode, basis, evidence } = finding;
    const isAboutConnections = evidence.every((line) => isEvent(line) && !isUnplanned(line));
    if (!LOST_NODE_MODES.has(mode) || basis === 'line' || evidence.length === 0 || !isAboutConnections)
      return undefined;
    return checks.reduce<Objection | undefined>((found, check) => found ?? check(finding), undefined);
  };
}

const UNPLANNED_KINDS: ReadonlySet<string | undefined> = new Set(['timeout', 'session_expired', 'dcs_unreachable']);

/** A stopped process closes or refuses connections at once. It causes no timeout, and logs no crash. */
function isUnplanned({ type, details: { kind } }: IncidentEvent): boolean {
  return type === 'process_crashed' || UNPLANNED_KINDS.has(kind);
}

const RECOVERY_EVENTS: ReadonlySet<EventType> = new Set<EventType>([
  'member_recovered',
  'member_joined',
  'became_follower',
  'promotion',
]);

/** The last node of a cluster that is being stopped loses its peers first. Many servers do not log their own exit. */
function clusterShutdownCheck({ events, writers, meter }: Situation): MaintenanceCheck {
  const ownEvents = (eventType: EventType) =>
    indexByTimestamp(
      events.filter(({ type, node, about }) => type === eventType && node === about),
      ({ node }) => node,
      meter,
    );
  const stops = ownEvents('shutdown_requested');
  const starts = ownEvents('process_started');
  const recoveries = indexByTimestamp(
    events.filter((event) => namesLeader(event) || RECOVERY_EVENTS.has(event.type)),
    () => ANY,
    meter,
  );
  return ({ nodes, fromMs, evidence }) => {
    if (recoveries.has(ANY, { fromMs, untilMs: fromMs + CLUSTER_SHUTDOWN_MS })) return undefined;
    const isStopping = (node: number): boolean => {
      const { hasStart, firstMs = 0, lastMs = 0 } = writers[node] ?? {};
      // An excerpt ends where its author cut it.
      const isWholeLog = hasStart === true || fromMs - firstMs > SLOW_START_MS;
      const hasStop = stops.has(node, { fromMs, untilMs: fromMs + CLUSTER_SHUTDOWN_MS });
      // A startup that cannot connect also ends its log with these errors.
      const start = starts.findLast(node, { fromMs: fromMs - CLUSTER_SHUTDOWN_MS, untilMs: fromMs });
      const isRunning =
        start === undefined ||
        start.details.kind === 'ready' ||
        recoveries.has(ANY, { fromMs: start.timeMs, untilMs: fromMs });
      return hasStop || (isWholeLog && isRunning && lastMs - fromMs < DETECTION_MS);
    };
    const witnesses = evidence.map(({ node }) => node);
    // The log of a lost node shows whether it was shut down.
    const hasLostLog = nodes.some((node) => node < writers.length && !witnesses.includes(node));
    return !hasLostLog && witnesses.every(isStopping)
      ? { effect: 'dismiss', reason: 'connections closed just before a shutdown or the end of the log' }
      : undefined;
  };
}

/** Checks for peers without a log that handed over leadership, or were briefly gone while another node was restarted. */
function peerRestartCheck({ events, faults, writers, names, meter }: Situation): MaintenanceCheck {
  const outages = indexSpans(faults, ({ node }) => node, meter);
  const restarts = indexSpans(
    faults.filter(({ kind, untilMs }) => kind === 'stop' && Number.isFinite(untilMs)),
    () => ANY,
    meter,
  );
  const transfers = indexByTimestamp(
    events.filter(({ type }) => type === 'leadership_transfer'),
    ({ peer }) => peer ?? -1,
    meter,
  );
  const isPlanned = (fault: NodeFault): boolean => {
    const { node, fromMs, untilMs } = fault;
    if (untilMs - fromMs > SLOW_START_MS) return false;
    return (
      transfers.has(node, { fromMs: fromMs - TRANSFER_MS, untilMs: fromMs }) ||
      restarts.has(ANY, widened(fault, ROLLING_RESTART_STEP_MS))
    );
  };
  return (finding) => {
    const lost = finding.nodes.flatMap((node) => outages.all(node, finding)).filter(({ kind }) => kind !== 'stop');
    if (lost.length === 0 || !lost.every((fault) => fault.node >= writers.length && isPlanned(fault))) return undefined;
    const peers = formatNodes([...new Set(lost.map(({ node }) => node))], names);
    return { effect: 'dismiss', reason: `${peers} seems to have been stopped for maintenance` };
  };
}

/** Some servers log nothing when they are stopped. Crashes do not hit each node exactly once, and one at a time. */
function rollingRestartCheck({ events, faults, writers, names }: Situation): MaintenanceCheck {
  const restarts = faults.filter(({ kind, untilMs }) => kind === 'crash' && Number.isFinite(untilMs));
  const nodes = [...new Set(restarts.map(({ node }) => node))];
  const isInTurn = restarts.every(({ node, fromMs, evidence }, index) => {
    const gapMs = fromMs - (restarts[index - 1]?.untilMs ?? fromMs);
    return node < writers.length && gapMs >= 0 && gapMs < ROLLING_RESTART_STEP_MS && !evidence.some(isUnplanned);
  });
  const isRolling =
    isInTurn && nodes.length >= NODES_MIN && nodes.length === writers.length && nodes.length === restarts.length;
  const reason = `${formatNodes(nodes, names)} restarted one at a time, as in a rolling restart`;
  // A leader that hands over its role just before it exits was stopped on purpose.
  const precedesExit = ({ type, peer, timeMs }: IncidentEvent): boolean =>
    type === 'leadership_transfer' &&
    restarts.some(({ node, fromMs }) => node === peer && Math.abs(fromMs - timeMs) < TRANSFER_MS);
  const instead = { mode: 'planned_restart', cause: reason, confirmWith: 'whether an operator stopped them' } as const;
  const objection: Objection =
    isRolling && events.some(precedesExit)
      ? { effect: 'doubt', reason: 'no line reports a shutdown', instead }
      : { effect: 'dismiss', reason };
  return ({ fromMs }) => (isRolling && fromMs <= (restarts.at(-1)?.untilMs ?? 0) ? objection : undefined);
}
