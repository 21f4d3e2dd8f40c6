/** Converts the measured outages to result records, and decides whether their lengths apply to the named product. */
import type { Calibration } from '../../src/catalog/products/calibration.ts';
import type { OutageRange } from '../../src/catalog/products/leader-outage.ts';
import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import type { Deployment } from '../../src/deployment/deployment.ts';
import { calibrationOf } from '../../src/deployment/detector.ts';
import { lostWritesOf } from '../../src/deployment/leader-loss.ts';
import { describedNodes } from '../../src/deployment/members.ts';
import { writeOutage } from '../../src/deployment/write-outage.ts';
import type { NodeSelector } from '../../src/engines/protocols/kit/fault.ts';
import { isPlanned } from '../../src/engines/simulator/faults/fault-traits.ts';
import type { FaultClass } from '../../src/engines/simulator/outages/fault-class.ts';
import type { Gap } from '../../src/engines/simulator/outages/gaps.ts';
import { gapsIn, type MeasuredRun, type SimulatedOutage } from '../../src/engines/simulator/outages/measure-outages.ts';
import { faultsOfRun } from '../../src/engines/simulator/prepare.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { Fact } from '../../src/kernel/fact.ts';
import { type Outage, type OutageTrigger, worstFirst } from '../../src/kernel/outage.ts';
import type { DiagramOutage } from '../../src/render/diagrams/outage-bands.ts';
import type { WriteOutage } from '../../src/runtime/schemas/outage.ts';
import type { Findings } from './findings.ts';

export interface ReportedOutage extends Outage {
  /** The share of the runs that had this outage. */
  readonly share_of_runs: number;
  /** How often writes stopped in the median run, if more than once. */
  readonly count?: number;
  /** The time for which the old leader, after its return, acknowledged writes that were lost. */
  readonly lost_after_return_s?: number;
  /** The leader lost its role in some run, at least for a while. Absent if the runs cannot rule that out. */
  readonly leader_lost?: boolean;
  /** Replaces `trigger`. */
  readonly planned?: 'shutdown' | 'switchover';
  readonly source: SimulatedOutage;
}

/** A shorter window reflects the assumed replication lag, not a timeout. */
export const LOSS_WINDOW_MS_MIN = 1000;

/** The product's entry in the calibration table, if it covers every fault of the runs. */
export function findCalibration(findings: Findings, model: SimulationModel | undefined): Calibration | undefined {
  const { product, measurement, isUndecided, siteLoss } = findings;
  const calibration = calibrationOf(product?.detector);
  if (calibration === undefined || measurement === undefined || isUndecided || model?.isUncalibrated) return undefined;
  // A single node needs no election, which the measured clusters did.
  if (findings.prepared.request.nodes === 1) return undefined;
  if (siteLoss?.isFatal === true && measurement.outages.some(({ median }) => median.injected.nodes.length > 1))
    return undefined;
  const hasFaults = measurement.faultClasses.every((each) => each !== undefined && calibration.faults.includes(each));
  return hasFaults && missingMechanism(findings) === undefined ? calibration : undefined;
}

/** The product's rule that the runs lack, because their settings select the textbook protocol. */
export function missingMechanism({ product, prepared }: Pick<Findings, 'product' | 'prepared'>): Fact | undefined {
  const { requires = {}, premise } = calibrationOf(product?.detector) ?? {};
  const isSelected = Object.entries(requires).every(([name, value]) => prepared.request.settings[name] === value);
  return isSelected ? undefined : premise;
}

/** Whether a leader that stays in the runs also stays in the product. */
export function predictsStableLeader(findings: Findings): boolean {
  return hasTimes(findings) && findings.calibration?.rebalancing === undefined;
}

/** A measured deviation of the real product from the model, under one of the faults of the runs. */
export function findDeviation({ product, measurement }: Findings): Calibration['deviation'] {
  const deviation = calibrationOf(product?.detector)?.deviation;
  return deviation?.faults.some((fault) => measurement?.faultClasses.includes(fault)) ? deviation : undefined;
}

/** True if the settings acknowledge a write before the successor has it, and the failovers do not wait for that. */
export function mayLoseEarlyWrites({ prepared, calibration, measurement }: Findings): boolean {
  const { definition, config } = prepared;
  const isHandover = measurement?.faultClasses.every((each) => each === 'switchover' || each?.endsWith('_stopped'));
  const isLossless = isHandover === true && calibration?.planned.waitsForSuccessor === true;
  return definition.acknowledgesEarly?.(config) === true && !isLossless;
}

export function hasTimes({ product, calibration }: Findings): boolean {
  return product === undefined || calibration !== undefined;
}

/**
 * Whether the product accepts writes where its model does. Without a calibration, that is known only for crashes of
 * replicas, which are checked against its voting rules.
 */
export function showsAvailability(findings: Findings): boolean {
  const { prepared, measurement } = findings;
  const { nodes, seed } = prepared.request;
  if (hasTimes(findings) || measurement === undefined) return true;
  const isReplica = (node: NodeSelector): boolean => typeof node !== 'number' || node < nodes;
  const areCrashes = faultsOfRun(prepared, seed).every((each) => each.kind === 'crash' && each.nodes.every(isReplica));
  // A rule that the runs lack could stop the writes that they keep accepting.
  return areCrashes && (missingMechanism(findings) === undefined || measurement.outages.length > 0);
}

/**
 * Worst first. Lengths are statistics over all runs. Start times and nodes are those of one run, the median run of the
 * worst outage. Undefined if nothing was measured, or if an empty list would be an uncalibrated claim.
 */
export function reportedOutages(findings: Findings): ReportedOutage[] | undefined {
  const { measurement } = findings;
  if (measurement === undefined) return undefined;
  const recordsIn = (run?: MeasuredRun): ReportedOutage[] =>
    worstFirst(
      measurement.outages.map((outage) =>
        recordOf(outage, (run && gapsIn(run, outage)[0]) ?? outage.median, measurement.runs, findings),
      ),
    );
  const outages = recordsIn(recordsIn()[0]?.source.run);
  if (hasTimes(findings)) return outages;
  if (outages.length === 0) return undefined;
  return outages.map(withoutTimes);
}

/** Covers all outages of all runs. Clients cannot choose how a leader fails, so it also covers the product's `failover`. */
export function simulatedWriteOutage(
  outages: readonly Omit<ReportedOutage, 'source'>[],
  findings: Findings,
  failover: OutageRange | undefined,
  deployment: Deployment | undefined,
): WriteOutage | undefined {
  if (outages.length === 0) return undefined;
  const { calibration, prepared, metrics } = findings;
  const isFailover = outages.some((each) => each.leader_lost && !each.planned);
  const awaitsFailover = outages.some(
    (each) => each.ongoing && each.node !== undefined && each.node === each.leader_before,
  );
  const isLost = (metrics.lostWrites?.count ?? 0) > 0 || outages.some((each) => each.lost_writes !== 0);
  // Runs that lose nothing are only samples of what the product's rules allow.
  const ofRules =
    (isFailover || awaitsFailover) && deployment
      ? lostWritesOf(describedNodes(deployment) ? deployment : { ...deployment, node_count: prepared.request.nodes })
      : undefined;
  const lengthsMs = outages
    .flatMap((each) => [each.min_length_s, each.max_length_s])
    .map((s) => Math.round(1000 * (s ?? Infinity)));
  const bounds = isFailover ? failover : undefined;
  const minMs = Math.min(...lengthsMs, bounds?.minMs ?? Infinity);
  const maxMs = Math.max(Math.max(...lengthsMs) + (calibration?.overheadMs ?? 0), bounds?.maxMs ?? 0);
  return writeOutage({
    range: maxMs === Infinity ? undefined : { minMs, maxMs },
    lostWrites: isLost ? 'possible' : (ofRules ?? (hasTimes(findings) ? 'none' : 'unknown')),
    calibration,
    roundTripMs: 2 * prepared.request.network.oneWayMs,
  });
}

/** The count of repetitions depends on the timeouts too. */
function withoutTimes(outage: ReportedOutage): ReportedOutage {
  const { length_s: _median, min_length_s: _min, max_length_s: _max, ...rest } = outage;
  const { count: _count, total_s: _total, lost_after_return_s: _lost, ...untimed } = rest;
  return untimed;
}

function recordOf(source: SimulatedOutage, shown: Gap, runs: number, findings: Findings): ReportedOutage {
  const { prepared, metrics } = findings;
  const { median, gaps, repeats } = source;
  const { nodes, leader, fault } = median.injected;
  const lengths = gaps.map(({ lengthMs }) => secondsOf(lengthMs));
  const hasFailover = gaps.some(({ leaderAfter, injected }) => (leaderAfter ?? injected.leader) !== injected.leader);
  const leaderLost = hasFailover || gaps.some(({ stepDownMs }) => stepDownMs !== undefined);
  const isAtRisk = (metrics.lostWrites?.count ?? 0) > 0 || mayLoseEarlyWrites(findings);
  const awaitsFailover = median.isOngoing && nodes.some((node) => node === leader);
  const mayLose = gaps.some(({ lostWrites }) => lostWrites > 0) || ((hasFailover || awaitsFailover) && isAtRisk);
  const { leader_after: leaderAfter, ...cause } = causeOf(shown, source.faultClass, prepared.names);
  return {
    start_s: secondsOf(shown.startMs),
    ...(median.isOngoing
      ? { ongoing: true }
      : {
          length_s: secondsOf(median.lengthMs),
          min_length_s: Math.min(...lengths),
          max_length_s: Math.max(...lengths),
        }),
    ...(repeats.count > 1 && { count: repeats.count, total_s: secondsOf(repeats.totalMs) }),
    ...(median.returnLossMs > LOSS_WINDOW_MS_MIN && { lost_after_return_s: secondsOf(median.returnLossMs) }),
    ...cause,
    ...(isPlanned(fault) && { planned: fault.kind === 'crash' ? 'shutdown' : 'switchover' }),
    ...((leaderLost || predictsStableLeader(findings)) && {
      ...defined({ leader_after: leaderAfter }),
      leader_lost: leaderLost,
    }),
    // The count would only reflect the rate of the probe.
    lost_writes: mayLose ? 'possible' : 0,
    share_of_runs: Number((gaps.length / runs).toFixed(2)),
    source,
  };
}

const OWN_TRIGGERS = ['cut_link', 'restart_all', 'empty_restart', 'coordinator_lost'] as const satisfies FaultClass[];
const KIND_TRIGGERS = ['crash', 'pause', 'partition'] as const;

/** The fault of a gap, and the leaders before and after it. */
function causeOf(
  { injected, isRejoin, leaderAfter }: Gap,
  faultClass: FaultClass | undefined,
  names: readonly string[],
): Pick<Outage, 'trigger' | 'node' | 'leader_before' | 'leader_after'> {
  const { fault, nodes, leader } = injected;
  const nameOf = (node: number | undefined): string | undefined => (node === undefined ? undefined : names[node]);
  const kind = KIND_TRIGGERS.find((each) => each === fault.kind && !isPlanned(fault));
  const trigger: OutageTrigger | undefined =
    kind !== undefined && isRejoin ? 'rejoin' : (OWN_TRIGGERS.find((each) => each === faultClass) ?? kind);
  const isPeerRejoining = isRejoin && faultClass === 'cut_link';
  return defined({
    trigger,
    node: nodes.length === 1 && !isPeerRejoining ? nameOf(nodes[0]) : undefined,
    leader_before: nameOf(leader),
    leader_after: nameOf(leaderAfter),
  });
}

/** Each interval without writes in one run, worst first. A record omits what the result does not claim. */
export function outagesOfRun(
  run: MeasuredRun,
  outages: readonly ReportedOutage[],
  findings: Findings,
): DiagramOutage[] {
  return outages.flatMap(({ source, leader_lost: leaderLost }) =>
    gapsIn(run, source).map((gap) => {
      const { leader_after: leaderAfter, ...cause } = causeOf(gap, source.faultClass, findings.prepared.names);
      return {
        fromMs: gap.startMs,
        untilMs: gap.startMs + gap.lengthMs,
        ...cause,
        ...defined({
          leader_after: leaderLost === undefined ? undefined : leaderAfter,
          length_s: gap.isOngoing || !hasTimes(findings) ? undefined : secondsOf(gap.lengthMs),
          ongoing: gap.isOngoing || undefined,
          lost_writes: gap.lostWrites > 0 ? ('possible' as const) : undefined,
        }),
      };
    }),
  );
}

function secondsOf(ms: number): number {
  return Math.round(ms / 10) / 100;
}
