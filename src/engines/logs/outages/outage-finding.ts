/** States the worst outage as a finding, and ranks it against the findings of the detectors. */

import type { OutageTrigger } from '../../../kernel/outage.ts';
import { type Finding, type Situation, spanOf } from '../detectors/finding.ts';
import { formatNodes } from '../detectors/wording.ts';
import { isShort } from '../excerpt-concern.ts';
import { type FailureMode, SEVERITY, severityOf } from '../failure-modes.ts';
import { DETECTION_MS } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type LoggedOutage, linesOf, startOf } from './outage.ts';

/** The failure modes that describe each trigger. The first is the default. */
const MODES: Readonly<Record<OutageTrigger, readonly [FailureMode, ...FailureMode[]]>> = {
  crash: ['node_crash', 'node_crash_leader_failover', 'quorum_loss', 'no_failover'],
  pause: ['process_pause'],
  partition: ['network_partition'],
  cut_link: ['partial_partition'],
  rejoin: ['network_partition', 'partial_partition'],
  restart_all: ['quorum_loss'],
  empty_restart: ['data_loss_risk'],
  coordinator_lost: ['dcs_unavailable', 'network_partition'],
};

export function outageFinding(outage: LoggedOutage, trigger: OutageTrigger, situation: Situation): Finding {
  const { node, peer, leaderBefore, leaderAfter = leaderBefore, untilMs, line, loss } = outage;
  const isFailover = trigger === 'crash' && node === leaderBefore && leaderAfter !== leaderBefore;
  const restarted = situation.faults.filter((fault) => fault.fromMs <= untilMs && fault.untilMs >= startOf(outage));
  return {
    mode: isFailover ? 'node_crash_leader_failover' : MODES[trigger][0],
    // An excerpt may omit the lines that would show another trigger.
    basis: isShort(situation) ? 'hint' : 'logs',
    score: 0.9,
    cause: describeTrigger(outage, situation),
    nodes: node === undefined ? [...new Set(restarted.map((fault) => fault.node))] : [node, peer ?? []].flat(),
    fromMs: startOf(outage),
    untilMs,
    evidence: trigger === 'empty_restart' && loss ? [loss, line] : linesOf(outage),
  };
}

/** Logs do not show which of the discarded writes had been acknowledged. */
export function lossFinding(loss: IncidentEvent, { names }: Situation): Finding {
  return {
    mode: 'data_loss_risk',
    basis: 'hint',
    score: 0.75,
    cause: `${formatNodes([loss.node], names)} discarded writes that it had accepted as leader`,
    nodes: [loss.node],
    ...spanOf([loss]),
    evidence: [loss],
    confirmWith: 'whether clients had received acknowledgments for them',
  };
}

/** Whether the finding describes the fault of this outage. */
export function describes(finding: Finding, outage: LoggedOutage, trigger: OutageTrigger): boolean {
  const { mode, basis } = finding;
  const fits = MODES[trigger].includes(mode) || mode === 'leader_flapping' || (mode === 'split_brain' && !!outage.loss);
  return fits && (basis !== 'line' || mode === 'process_pause') && coincides(finding, outage);
}

/** A failure that a line states, such as a full disk, is the deeper cause of an outage, or a worse incident. */
export function outranks(finding: Finding, outage: LoggedOutage): boolean {
  if (finding.isInjected) return true;
  if (finding.isDoubted || (finding.basis !== 'line' && !DEEPER_MODES.has(finding.mode))) return false;
  if (outage.loss !== undefined && finding.mode === 'data_loss_risk') return false;
  return coincides(finding, outage) || (!outage.loss && severityOf(finding.mode) >= SEVERITY.outage);
}

const DEEPER_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'auth_failure',
  'clock_jump',
  'disk_error',
  'dns_failure',
  'membership_mistake',
  'no_failover',
  'replication_topology_error',
  'unsafe_bootstrap',
]);

export function coincides({ fromMs, untilMs }: Finding, outage: LoggedOutage): boolean {
  return fromMs <= outage.untilMs + DETECTION_MS && untilMs >= startOf(outage) - DETECTION_MS;
}

export function describeTrigger(outage: LoggedOutage, { writers, names }: Situation): string {
  const { trigger, node, peer, leaderBefore, leaderAfter = leaderBefore, isReplicaStall } = outage;
  const name = (each = leaderBefore): string => writers[each]?.hostName ?? formatNodes([each], names);
  const follower = isReplicaStall ? 'a synchronous replica' : 'a follower';
  const subject = `${name(node)}, ${(node ?? leaderBefore) === leaderBefore ? 'the leader' : follower},`;
  const texts: Readonly<Record<OutageTrigger | 'unknown', string>> = {
    crash: `${subject} died`,
    pause: `${subject} paused`,
    partition: `${subject} was partitioned`,
    cut_link: `${subject} lost its link to ${name(peer)}`,
    rejoin: isReplicaStall
      ? `${name(node)} rejoined, and was made synchronous before it replicated again`
      : `${name(node)} rejoined with a higher term and deposed the leader`,
    restart_all: 'all nodes restarted together, without a logged shutdown',
    empty_restart: `${subject} restarted without its data, and its replicas resynced from it`,
    coordinator_lost: `${subject} could not reach its coordinator, and lost its role`,
    unknown: isReplicaStall ? `${subject} stopped replicating` : `${subject} was lost for an unknown reason`,
  };
  return `${texts[trigger ?? 'unknown']}${leaderAfter === leaderBefore ? '' : `; ${name(leaderAfter)} took over`}`;
}
