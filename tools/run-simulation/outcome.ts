/** Words the worst outage and any loss of writes, with their causes and remedies. `answer.ts` builds sentences of them. */

import {
  explainDemotion,
  explainLoss,
  explainOutage,
  explainPlannedLoss,
  explainReturnLoss,
} from '../../src/catalog/products/outage-causes.ts';
import { calibrationOf } from '../../src/deployment/detector.ts';
import type { Fault } from '../../src/engines/protocols/kit/fault.ts';
import { describeFault } from '../../src/engines/simulator/faults/describe-fault.ts';
import type { FaultClass } from '../../src/engines/simulator/outages/fault-class.ts';
import { type OutageMeasurement, totalOf } from '../../src/engines/simulator/outages/measure-outages.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { formatSeconds } from '../../src/kernel/outage.ts';
import { arg, call, type Text, text } from '../../src/kernel/text.ts';
import type { Findings } from './findings.ts';
import {
  findDeviation,
  hasTimes,
  LOSS_WINDOW_MS_MIN,
  missingMechanism,
  predictsStableLeader,
  type ReportedOutage,
  reportedOutages,
  showsAvailability,
} from './outages.ts';
import { simulationOf } from './product-model.ts';
import { describeCoordinatorLoss } from './site-loss.ts';
import { requestedFaults } from './verdict.ts';

const FAULTS: Readonly<Record<FaultClass, string>> = {
  leader_killed: 'the leader is killed',
  leader_paused: 'the leader pauses',
  leader_isolated: 'the leader is isolated',
  follower_killed: 'a follower is killed',
  follower_paused: 'a follower pauses',
  follower_isolated: 'a follower is isolated',
  leader_stopped: 'the leader shuts down',
  follower_stopped: 'a follower shuts down',
  switchover: 'an operator moves the leadership',
  cut_link: 'the link between the leader and a follower is cut',
  restart_all: 'all nodes are killed and restart',
  empty_restart: 'the leader restarts without its data',
  coordinator_lost: 'the leader loses its coordinator',
};

const MAJORITY_PROTOCOLS = ['raft', 'zab', 'multi-paxos', 'viewstamped-replication'];

const THREE_REPLICAS = 'Use three replicas, of which a write needs two.';
const SPARE_REPLICA = 'Keep more replicas than a write needs.';

interface Explanation {
  /** A clause. */
  readonly cause?: Text | undefined;
  readonly remedy?: Text | undefined;
  /** A sentence about a second effect. */
  readonly detail?: Text | undefined;
}

/** The effect of the measured faults on writes. The cause and the remedy are those of the worst outage. */
export interface Availability extends Explanation {
  /** E.g. "When the leader is killed". */
  readonly trigger: string;
  /** E.g. "stops writes for 5 s". */
  readonly effect: string;
  readonly hasOutage: boolean;
  /** Writes did not resume in the median run. */
  readonly isOngoing?: boolean | undefined;
  /** Whether no write was at risk during the outage; undefined without an outage. */
  readonly isDurable?: boolean;
  /** The object of "loses", if the outage shows how much is lost. */
  readonly lostData?: string | undefined;
  readonly loss?: LossExplanation | undefined;
  readonly notes: Additions;
}

type LossExplanation = Explanation & { readonly cause: Text };

/** Undefined if no fault was measured, or none took effect. */
export function describeAvailability(findings: Findings): Availability | undefined {
  const { measurement } = findings;
  if (measurement === undefined) return undefined;
  const [worst, ...others] = reportedOutages(findings) ?? [];
  if (worst === undefined) return describeNoOutage(findings, measurement);
  const isDurable = worst.lost_writes === 0;
  const { cause, remedy, detail } = explainTiming(worst, findings);
  const loss = isDurable ? undefined : explainLossIn(worst, findings);
  // The primary's demotion is avoidable here, and so is the failover that loses the writes.
  const isAvoidable =
    worst.source.faultClass === 'coordinator_lost' && findings.prepared.request.settings.manager === 'patroni';
  return {
    trigger: describeTrigger(worst, findings),
    effect: `${describeFrequency(worst)}stops ${isDurable ? '' : 'durable '}writes ${describeLength(worst)}`,
    hasOutage: true,
    isOngoing: worst.ongoing,
    isDurable,
    lostData: describeLostData(worst, findings),
    cause,
    remedy,
    loss: loss && isAvoidable && remedy !== undefined ? { ...loss, remedy } : loss,
    notes: {
      facts: [detail, others.length === 1 ? describeSecond(others, findings) : undefined],
      conditions: [
        others.length > 1 ? describeTotal(worst, others, findings) : undefined,
        describeReturnLoss(worst, findings),
        hasTimes(findings) || (findings.siteLoss?.isFatal && worst.ongoing)
          ? undefined
          : describeUncalibrated(findings),
        describeCoordinatorLoss(findings),
      ],
    },
  };
}

function explainLossIn(outage: ReportedOutage, findings: Findings): LossExplanation | undefined {
  const { source, planned } = outage;
  if (isRestart(outage)) return explainWriteLoss(findings, source.median.injected.fault);
  return (
    (planned && explainPlannedLoss(findings.product ?? {}, source, findings.prepared.request.settings)) ??
    explainWriteLoss(findings)
  );
}

/** How to get the length of an outage, for a calibrated product whose outages were not measured. */
export function describeUnmeasured({ product, prepared, measurement, isUndecided }: Findings): Text | undefined {
  if (product === undefined || calibrationOf(product.detector) === undefined || isUndecided || measurement)
    return undefined;
  if (prepared.request.scenario === 'swarm')
    return text`For the length of an outage, name a fault, e.g. ${arg('scenario', 'leader-lost')}.`;
  if (requestedFaults(prepared).length === 0) return undefined;
  return text`The outage was not measured in time: raise ${arg('time_limit_ms')}, or lower ${arg('duration_ms')}.`;
}

function describeSecond([second]: readonly ReportedOutage[], findings: Findings): string | undefined {
  return (
    second &&
    `${describeTrigger(second, findings)}, writes ${describeFrequency(second)}also stop ${describeLength(second)}.`
  );
}

function describeTotal({ source }: ReportedOutage, others: readonly ReportedOutage[], findings: Findings): string {
  const { count, totalMs } = totalOf(source.run.gaps);
  if (!hasTimes(findings) || count < 2) return `The field outages lists ${plural(others.length, 'more outage')}.`;
  return `In all, the median run has ${count} outages, which last ${formatSeconds(totalMs / 1000)} together.`;
}

function describeFrequency({ share_of_runs: share }: ReportedOutage): string {
  if (share >= 1) return '';
  return share > 0.5 ? 'usually ' : 'sometimes ';
}

export function titleOf({ product, prepared, calibration }: Findings): string {
  if (product === undefined) return prepared.definition.title;
  return calibration === undefined ? `the model of ${product.title}` : product.title;
}

function describeUncalibrated(findings: Findings): Text {
  const { product } = findings;
  const missing = missingMechanism(findings);
  if (missing !== undefined) return `With these settings, this rule is not simulated: ${missing.text}`;
  if (product?.detector !== undefined && calibrationOf(product.detector) === undefined)
    return text`This case is not calibrated: ${call('tune_timeouts')} estimates the time of a failover.`;
  return text`This case is not calibrated: ${call('test_implementation')} can measure the outage on a real ${product?.title ?? ''} cluster.`;
}

function describeNoOutage(
  findings: Findings,
  { faultClasses, resolutionMs }: OutageMeasurement,
): Availability | undefined {
  const { prepared, runs, product, siteLoss } = findings;
  if (runs.every(({ effectiveFaults, exhausted }) => effectiveFaults.length === 0 && !exhausted)) return undefined;
  const faults = faultClasses.flatMap((each) => (each === undefined ? [] : [FAULTS[each]]));
  const event = siteLoss?.event ?? (faults.length === faultClasses.length ? formatList(faults, 'or') : undefined);
  const trigger = event === undefined ? 'Under these faults' : `When ${event}`;
  const result = (effect: string, condition: Text | undefined): Availability => ({
    trigger,
    effect,
    hasOutage: false,
    notes: { conditions: [condition] },
  });
  const deviation = findDeviation(findings);
  if (product !== undefined && deviation !== undefined)
    return result(
      'is designed to continue with the same leader, but may not',
      `On a real ${calibrationOf(product.detector)?.release} cluster, ${deviation.observed}.`,
    );
  if (!showsAvailability(findings)) return result('may or may not stop writes', describeUncalibrated(findings));
  if (!hasTimes(findings)) return result('keeps accepting writes', describeUncalibrated(findings));
  const isStable = predictsStableLeader(findings) && runs.every(({ elections }) => elections <= 1);
  const since = prepared.request.settings.pre_vote === 'true' ? simulationOf(product)?.preVoteSince : undefined;
  return result(
    `keeps accepting writes${isStable ? ' with the same leader' : ''} (no outage exceeded ${formatSeconds(resolutionMs / 1000)})`,
    since && `This assumes pre-vote, the default since ${since}: without it, a rejoining follower forces an election.`,
  );
}

function describeTrigger({ source: { faultClass, median } }: ReportedOutage, { prepared, siteLoss }: Findings): string {
  if (siteLoss !== undefined) return `When ${siteLoss.event}${median.isRejoin ? ' and then returns' : ''}`;
  if (prepared.request.scenario === 'graceful-rolling-restart')
    return `In a rolling restart, when ${FAULTS[faultClass ?? 'follower_stopped']}`;
  const { atMs } = median.injected.fault;
  const active = requestedFaults(prepared).filter((fault) => fault.atMs <= atMs && atMs < (fault.untilMs ?? Infinity));
  if (active.length > 1 && !median.isRejoin)
    return `With ${formatList(active.map((fault) => describeFault(fault, prepared.names)))}`;
  if (faultClass === undefined)
    return `${median.isRejoin ? 'After a period with' : 'With'} ${describeFault(median.injected.fault, prepared.names)}`;
  if (!median.isRejoin) return `When ${FAULTS[faultClass]}`;
  return `When ${FAULTS[faultClass]} and then ${faultClass === 'cut_link' ? 'restored' : 'rejoins'}`;
}

function describeLostData(outage: ReportedOutage, findings: Findings): string | undefined {
  const { lostSpanMs } = outage.source.median;
  if (isRestart(outage)) return 'all data that it had not saved';
  if (!hasTimes(findings) || lostSpanMs <= LOSS_WINDOW_MS_MIN) return undefined;
  return `about ${formatSeconds(lostSpanMs / 1000)} of acknowledged writes`;
}

function describeReturnLoss({ source: { median } }: ReportedOutage, findings: Findings): string | undefined {
  if (median.returnLossMs <= LOSS_WINDOW_MS_MIN) return undefined;
  return explainReturnLoss(findings.prepared.request.settings, hasTimes(findings) ? median.returnLossMs : undefined);
}

function describeLength({
  length_s: length,
  min_length_s: min = 0,
  max_length_s: max = 0,
  count,
  total_s: total = 0,
  source,
}: ReportedOutage): string {
  const { isOngoing, outlastsFault, leaderAfter, injected } = source.median;
  if (isOngoing) return 'for the rest of the run';
  if (count !== undefined && length !== undefined)
    return `${count} times, for ${formatSeconds(total)} in total and ${formatSeconds(length)} at most`;
  if (source.repeats.count > 1) return 'repeatedly';
  if (length === undefined && outlastsFault) return 'at least until the fault ends';
  if (length === undefined) return leaderAfter === injected.leader ? 'temporarily' : 'until another node takes over';
  const range =
    formatSeconds(min) === formatSeconds(max) ? '' : ` (range ${formatSeconds(min)} to ${formatSeconds(max)})`;
  return `for ${formatSeconds(length)}${range}`;
}

/** The crashed leader resumed its role. */
function isRestart({ source: { median } }: ReportedOutage): boolean {
  return (
    median.injected.fault.kind === 'crash' && median.leaderAfter === median.injected.leader && median.lostSpanMs > 0
  );
}

function explainTiming(outage: ReportedOutage, findings: Findings): Explanation {
  const { product, prepared, calibration } = findings;
  const { settings } = prepared.request;
  const { source } = outage;
  const isTimed = calibration !== undefined && !lacksReplicas(outage, findings);
  const timeout =
    product && ((isTimed && explainOutage(product, source, settings)) || explainDemotion(source, settings));
  return timeout ?? explainStall(outage, findings);
}

/** `restart` is the crash after which the old leader resumed. Undefined if the settings do not explain a loss. */
export function explainWriteLoss(findings: Findings, restart?: Fault): LossExplanation | undefined {
  const { protocol, nodes, settings, variant } = findings.prepared.request;
  if (findings.product === undefined) {
    const { mode, promote, manager } = settings;
    // Other promotion rules can also lose the writes of a synchronous primary.
    if (protocol !== 'primary-backup' || mode !== 'asynchronous' || (variant ?? promote ?? manager)) return undefined;
    return {
      cause: 'the primary acknowledges writes before a backup has them',
      remedy: text`To prevent the loss, use ${arg('settings', { mode: 'semi_synchronous' })}.`,
    };
  }
  const loss = findings.isUndecided ? undefined : explainLoss(findings.product.id, settings, restart);
  if (loss?.replicas === undefined || loss.replicas <= nodes) return loss;
  return { ...loss, detail: text`A simulation of the safe settings needs ${arg('nodes', loss.replicas)}.` };
}

/** True if writes waited for the fault to end, because a write or a failover needs every replica. */
function lacksReplicas(
  { source: { median, faultClass } }: ReportedOutage,
  { prepared: { request } }: Findings,
): boolean {
  if (faultClass === undefined || faultClass === 'restart_all' || !(median.outlastsFault || median.isOngoing))
    return false;
  const { min_isr: minIsr, write_copies: copies, min_backups: backups, failover, manager, mode } = request.settings;
  const needsMajority = MAJORITY_PROTOCOLS.includes(request.protocol) && request.nodes <= 2;
  const needsAll =
    mode === 'synchronous' || [minIsr, copies, Number(backups) + 1].some((count) => Number(count) >= request.nodes);
  return (
    faultClass !== 'coordinator_lost' && (needsMajority || needsAll || (manager === 'sentinel' && failover === 'none'))
  );
}

/** Explains an outage whose length the fault decides. */
function explainStall(outage: ReportedOutage, findings: Findings): Explanation {
  const { faultClass, median } = outage.source;
  const { protocol, nodes, settings } = findings.prepared.request;
  const down = median.injected.fault.kind === 'partition' ? 0 : median.injected.nodes.length;
  if (
    MAJORITY_PROTOCOLS.includes(protocol) &&
    (faultClass === undefined || (down > 1 && down < nodes)) &&
    2 * down >= nodes &&
    (median.outlastsFault || median.isOngoing)
  )
    return { cause: 'no majority remains', remedy: 'Restore enough nodes for a majority.' };
  if (settings.failover === 'manual' && median.isOngoing && faultClass?.startsWith('leader'))
    return { cause: 'failover is manual' };
  const { atMs, untilMs = atMs, kind } = median.injected.fault;
  const length = formatSeconds((untilMs - atMs) / 1000);
  const until = median.isOngoing ? '' : `, until the fault ends after ${length}`;
  if (settings.mode === 'synchronous' && lacksReplicas(outage, findings))
    return {
      cause: `a synchronous write waits for every node${until}`,
      remedy: findings.product ? undefined : text`Use ${arg('settings', { mode: 'semi_synchronous' })}.`,
    };
  if (lacksReplicas(outage, findings))
    return {
      cause: `the remaining nodes are too few for a write or a failover${until}`,
      // With asynchronous replication, the failover that another node allows loses writes.
      ...(settings.mode !== 'asynchronous' && { remedy: nodes < 3 ? THREE_REPLICAS : SPARE_REPLICA }),
    };
  if (!median.outlastsFault || median.isOngoing) return {};
  const isFailoverPossible = faultClass?.startsWith('leader') === true && median.leaderAfter === median.injected.leader;
  if (outage.length_s === undefined)
    return kind === 'crash'
      ? { remedy: 'Let clients retry for the downtime plus the startup and recovery of the servers.' }
      : {};
  const stability = outage.leader_lost === false ? ', so the leader stays' : '';
  return {
    cause: isFailoverPossible
      ? `the fault ends after ${length}, before any failover${stability}`
      : `writes resume only after the fault of ${length} has ended`,
    ...(findings.product && {
      remedy:
        'Let clients retry for longer than the ' +
        `outage${kind === 'crash' ? ', plus the startup time of the servers' : ''}.`,
    }),
  };
}
