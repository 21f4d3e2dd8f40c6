/** States the worst outage as a finding, and ranks it against the findings of the detectors. */

import { defined } from '../../../../kernel/defined.ts';
import { formatList } from '../../../../kernel/format.ts';
import type { OutageTrigger } from '../../../../kernel/outage.ts';
import { isFatal } from '../../model/event.ts';
import { type FailureMode, SEVERITY, severityOf } from '../../model/failure-modes.ts';
import { DETECTION_MS, SEVERE_STALL_MS } from '../../model/thresholds.ts';
import { type IncidentEvent, isExcerpt } from '../../table/timeline/incident.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import { assessCertainty, BENIGN } from '../certainty.ts';
import { type Finding, type Situation, spanOf } from '../detectors/finding.ts';
import { formatNodes } from '../detectors/wording.ts';
import type { RankedBurst } from '../rank-bursts.ts';
import type { Diagnosis } from '../rank-findings.ts';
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

/** Puts the fault of the worst outage first, unless a finding names a deeper cause. */
export function withOutages(
  detected: Detection,
  outages: readonly LoggedOutage[],
  situation: Situation,
): readonly Diagnosis[] {
  const findings = withWorstOutage(detected, outages, situation);
  const loss = outages[0]?.loss;
  if (loss === undefined || findings.some(({ mode }) => mode === 'data_loss_risk')) return findings;
  return findings.toSpliced(1, 0, { ...lossFinding(loss, situation), certainty: 'possible', consequences: [] });
}

export type Detection = Record<'findings' | 'episodes', readonly Diagnosis[]> & {
  readonly unexplained: readonly RankedBurst[];
};

function withWorstOutage(
  { findings, episodes, unexplained }: Detection,
  [outage]: readonly LoggedOutage[],
  situation: Situation,
): readonly Diagnosis[] {
  if (outage === undefined) return findings;
  const [first, ...later] = findings;
  const others = later.filter(({ mode }) => !BENIGN.has(mode));
  if (first !== undefined) {
    const isFault = severityOf(first.mode) > SEVERITY.routine;
    // Failed requests are the impact of a fault, and never compete with it.
    if (outage.requests !== undefined && isFault) return findings;
    if (describes(first, outage))
      return [{ ...first, untilMs: Math.max(first.untilMs, outage.untilMs), outage }, ...others];
    const isProven = isFault && first.basis !== 'hint' && !first.isDoubted && coincides(first, outage);
    if (outranks(first, outage) || (isProven && outage.basis === 'failover' && !outage.trigger))
      return [first, ...others];
  }
  // The first finding may belong to another episode than the outage.
  const deeper = [...episodes, ...others].find(
    (each) => coincides(each, outage) && !describes(each, outage) && outranks(each, outage),
  );
  if (deeper !== undefined) return [...new Set([deeper, ...findings])];
  const own =
    outage.trigger === undefined
      ? untriggeredFinding(outage, situation)
      : outageFinding(outage, outage.trigger, situation);
  const rest = findings.filter(({ mode }) => mode !== own?.mode && severityOf(mode) > SEVERITY.routine);
  if (own === undefined) return rest;
  const { certainty, confirmWith } = assessCertainty(own, situation, unexplained);
  return [{ ...own, certainty, ...defined({ confirmWith }), consequences: [], outage }, ...rest];
}

/** States only what the lines show. The message that began with the outage is its first evidence. */
function untriggeredFinding(outage: LoggedOutage, situation: Situation): Finding | undefined {
  const { basis, node, nodes = [node ?? outage.leaderBefore ?? 0], untilMs, opening, missing = [] } = outage;
  const lines =
    basis === 'refusals' || opening?.isAboutPeer ? [...linesOf(outage), opening] : [opening, ...linesOf(outage)];
  const common = {
    score: 0.9,
    cause: describeTrigger(outage, situation),
    nodes,
    fromMs: startOf(outage),
    untilMs,
    evidence: lines.filter((line) => line !== undefined),
  };
  if (basis === 'refusals' || basis === 'alarm')
    return { ...common, mode: 'requests_refused', basis: 'line', isRestated: true };
  if (basis === 'failover' && missing.length > 1 && missing.some(({ kind }) => kind === 'stop'))
    return { ...common, mode: 'quorum_loss', basis: 'logs', nodes: missing.map((fault) => fault.node) };
  return undefined;
}

function outageFinding(outage: LoggedOutage, trigger: OutageTrigger, situation: Situation): Finding {
  const { node, peer, leaderBefore, leaderAfter = leaderBefore, untilMs, line, loss } = outage;
  const isFailover = trigger === 'crash' && node === leaderBefore && leaderAfter !== leaderBefore;
  const restarted = situation.faults.filter((fault) => fault.fromMs <= untilMs && fault.untilMs >= startOf(outage));
  return {
    mode: isFailover ? 'node_crash_leader_failover' : MODES[trigger][0],
    // An excerpt may omit the lines that would show another trigger.
    basis: isExcerpt(situation) ? 'hint' : 'logs',
    score: 0.9,
    cause: describeTrigger(outage, situation),
    nodes: node === undefined ? [...new Set(restarted.map((fault) => fault.node))] : [node, peer ?? []].flat(),
    fromMs: startOf(outage),
    untilMs,
    evidence: trigger === 'empty_restart' && loss ? [loss, line] : linesOf(outage),
  };
}

/** Logs do not show which of the discarded writes had been acknowledged. */
function lossFinding(loss: IncidentEvent, { names }: Situation): Finding {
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
function describes(finding: Finding, outage: LoggedOutage): boolean {
  const { mode, basis } = finding;
  if (outage.trigger === undefined) return false;
  const fits =
    MODES[outage.trigger].includes(mode) || mode === 'leader_flapping' || (mode === 'split_brain' && !!outage.loss);
  return fits && (basis !== 'line' || mode === 'process_pause') && coincides(finding, outage);
}

/** A failure that a line states, such as a full disk, is the deeper cause of an outage, or a worse incident. */
function outranks(finding: Finding, outage: LoggedOutage): boolean {
  const { mode, basis } = finding;
  if (finding.isInjected || (mode === 'resource_alarm' && outage.basis === 'alarm')) return true;
  // A run of refusals states its own reason, so only a line that began with it can give a better one.
  if (outage.basis !== 'failover') {
    const isAtStart = finding.evidence.some(({ timeMs }) => Math.abs(timeMs - startOf(outage)) < SEVERE_STALL_MS);
    const isCited = finding.evidence.some(
      ({ source, line }) => source === outage.line.source && line === outage.line.line,
    );
    return severityOf(mode) > SEVERITY.routine && !finding.isDoubted && (basis === 'line' ? isAtStart : isCited);
  }
  if (finding.isDoubted || severityOf(mode) === SEVERITY.routine || (basis !== 'line' && !DEEPER_MODES.has(mode)))
    return false;
  if (outage.loss !== undefined && mode === 'data_loss_risk') return false;
  return coincides(finding, outage) || (!outage.loss && severityOf(mode) >= SEVERITY.outage);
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

function coincides({ fromMs, untilMs }: Finding, outage: LoggedOutage): boolean {
  return fromMs <= outage.untilMs + DETECTION_MS && untilMs >= startOf(outage) - DETECTION_MS;
}

/** Completes "n1 …". A restart alone does not show how the previous process ended. */
export function describeAbsence({ kind, evidence, isRemoved }: NodeFault, nodeCount = 1): string {
  const was = nodeCount > 1 ? 'were' : 'was';
  if (kind === 'stop') return `${was} ${isRemoved ? 'removed' : 'stopped'}`;
  if (kind === 'pause') return 'paused';
  if (kind === 'partition') return `${was} partitioned`;
  if (kind === 'unreachable') return `${was} unreachable for an unknown reason`;
  return evidence.some(isFatal) ? 'exited with a fatal error' : 'went down without a logged shutdown';
}

export function describeTrigger(outage: LoggedOutage, { writers, names }: Situation): string {
  const { trigger, node, peer, leaderBefore, leaderAfter = leaderBefore, isReplicaStall } = outage;
  const { basis, nodes = [], missing = [] } = outage;
  const name = (each = leaderBefore ?? -1): string => writers[each]?.hostName ?? formatNodes([each], names);
  const follower = isReplicaStall ? 'a synchronous replica' : 'a follower';
  const subject = `${name(node)}, ${(node ?? leaderBefore) === leaderBefore ? 'the leader' : follower},`;
  const removed = missing.find((fault) => fault.isRemoved && fault.node === leaderBefore);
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
    unknown: `${subject} ${isReplicaStall ? 'stopped replicating' : removed ? describeAbsence(removed) : 'was lost for an unknown reason'}`,
  };
  const takeover = leaderAfter === leaderBefore ? '' : `, after which ${name(leaderAfter)} took over`;
  const role = nodes.length === 1 && leaderBefore !== undefined ? subject : formatNodes(nodes, names);
  if (outage.requests !== undefined) return `requests to ${outage.requests.service} failed${takeover}`;
  if (basis !== 'failover')
    return `${role} ${basis === 'alarm' ? 'ran out of a resource' : 'refused or failed requests'}${takeover}`;
  // Without a trigger, a member that did not respond is all that explains why a stop cost the quorum.
  const isUnexplained = trigger === undefined && missing.some(({ kind }) => kind === 'stop');
  const down = missing.filter(({ kind }) => kind !== 'unreachable' || isUnexplained);
  const isSeveral = down.length > 1 && (trigger === undefined || trigger === 'crash' || trigger === 'pause');
  const absences = [...Map.groupBy(down, (fault) => describeAbsence(fault)).values()].map(
    (faults) =>
      `${formatList([...new Set(faults.map((fault) => name(fault.node)))])} ${describeAbsence(faults[0] as NodeFault, faults.length)}`,
  );
  return `${isSeveral && !isReplicaStall ? absences.join(', and ') : texts[trigger ?? 'unknown']}${takeover}`;
}
