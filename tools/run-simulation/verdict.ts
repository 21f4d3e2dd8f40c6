/**
 * The verdict of a simulation. Runs without a violation hold only if a write was acknowledged, the faults took
 * effect, a failover was tested, and writes resumed.
 */

import type { Fault } from '../../src/engines/protocols/kit/fault.ts';
import { includesLeader } from '../../src/engines/simulator/faults/fault-traits.ts';
import { faultsOfRun } from '../../src/engines/simulator/prepare.ts';
import type { RunSummary } from '../../src/engines/simulator/summary.ts';
import type { Answer } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Requirement, unknown, type Verdict, violated } from '../../src/kernel/verdict.ts';
import type { Findings } from './findings.ts';
import { countFinished, isIncomplete, type PropertyVerdict } from './invariants.ts';
import { findDeviation, mayLoseEarlyWrites, reportedOutages, showsAvailability } from './outages.ts';
import { firstElectionMs, neededDurationMs } from './run-length.ts';
import { DURATION_MS_MAX } from './schema.ts';

/** `answerFor` receives the requirements that the runs do not meet. */
export function simulationVerdict(findings: Findings, answerFor: (unmet: readonly Requirement[]) => Answer): Verdict {
  const { prepared, runs } = findings;
  const states = isQuery(prepared) && { given_states: prepared.request.given?.length ?? 0 };
  const requires = requirementsOf(findings);
  const unmet = requires.filter(({ isMet }) => !isMet);
  const evidence = { ...answerFor(unmet), basis: 'sampled', exercised: exercisedBy(runs) } as const;
  if (findings.isUndecided) return unknown(evidence);
  if (findings.example !== undefined || isStalled(findings)) return violated(evidence);
  if (unmet.length > 0) return unknown(evidence);
  return holdsIfExercised({ ...evidence, exercised: { ...states, ...evidence.exercised }, requires, unused: [] });
}

/** True if writes never resume in some run. */
export function isStalled({ stalls }: Findings): boolean {
  return (stalls?.seeds.length ?? 0) > 0;
}

/** The later requirements are meaningful only for finished runs in which every property was decided. */
function requirementsOf(findings: Findings): readonly [Requirement, ...Requirement[]] {
  const { prepared, runs, invariants, isUndecided } = findings;
  const finished = runsFinished(findings);
  if (!finished.isMet || isQuery(prepared)) return [finished];
  const writes = exercisedBy(runs).acknowledged_writes;
  // An input rule that withholds the verdict also withholds that of each property.
  const open = invariants.find(({ verdict, kind }) => verdict === 'unknown' && isSafety(kind) && !isUndecided);
  if (open !== undefined && writes > 0) {
    const remedy = text`${open.kind === 'history' ? 'lower' : 'raise'} ${arg('duration_ms')}`;
    return [{ isMet: false, missing: `The property "${open.name}" is ${open.first}`, remedy }];
  }
  return [
    bugManifested(findings),
    writeAcknowledged(findings, writes),
    ...faultsTookEffect(findings),
    failoverTested(findings),
    settingsGiven(findings),
    ...(findings.isSafetyOnly ? [] : writesResumed(findings)),
  ];
}

function isSafety(kind: PropertyVerdict['kind']): boolean {
  return kind === 'always' || kind === 'history';
}

export const NOT_CALIBRATED: Requirement = {
  isMet: false,
  missing: 'There is no verdict on availability',
  remedy: text`for a verdict on safety alone, set ${arg('safety_only', true)}`,
};

function writesResumed(findings: Findings): Requirement[] {
  const { stalls, measurement, prepared } = findings;
  const isOngoing = measurement?.outages.some(({ gaps }) => gaps.some((gap) => gap.isOngoing)) === true;
  const longerMs =
    Math.max(prepared.request.durationMs, neededDurationMs(prepared)) + 2 * (stalls?.waitMs ?? prepared.timeout.ms);
  return [
    {
      isMet: stalls?.isComplete !== false,
      missing: 'The time limit ended the check that writes resume',
      remedy: text`raise ${arg('time_limit_ms')}`,
    },
    {
      isMet: !isOngoing || !failoverTested(findings).isMet,
      missing: 'Some runs ended before writes resumed',
      remedy: text`set ${arg('duration_ms', Math.min(DURATION_MS_MAX, longerMs))}`,
    },
    {
      isMet: !findings.isRestartAssumed || !measurement?.outages.some(({ median }) => median.outlastsFault),
      missing: 'Writes resumed only after a restart, which the scenario does not mention',
      remedy: text`add "and restart" or "permanently" to the ${arg('scenario')}`,
    },
    showsAvailability(findings) ? MET : NOT_CALIBRATED,
  ];
}

export function runsFinished({ prepared: { request }, runs }: Findings): Requirement {
  const cut = runs.find(({ exhausted }) => exhausted !== undefined);
  const partial = cut
    ? `, and ${Math.floor(cut.durationMs)} of ${request.durationMs + request.settleMs} ms of another`
    : '';
  const progress = `after ${countFinished(runs)} of ${plural(request.runs, 'run')}${partial}`;
  return {
    isMet: !isIncomplete(request, runs),
    missing: `The simulation stopped early (${cut?.exhausted ?? 'time limit reached'} ${progress})`,
    remedy: text`raise ${arg('time_limit_ms')}, or lower ${arg('runs')} or ${arg('duration_ms')}`,
  };
}

/** Given states without writers, faults or a seeded bug ask only about those states. */
export function isQuery(prepared: Findings['prepared']): boolean {
  const { given, variant } = prepared.request;
  return (
    given !== undefined && variant === undefined && !hasWriters(prepared) && requestedFaults(prepared).length === 0
  );
}

function exercisedBy(runs: readonly RunSummary[]) {
  return {
    runs: countFinished(runs),
    acknowledged_writes: sumOf(runs, ({ acknowledgedWrites }) => acknowledgedWrites),
    fault_kinds: new Set(runs.flatMap(({ effectiveFaults }) => effectiveFaults)).size,
  };
}

function hasWriters({ request }: Findings['prepared']): boolean {
  const { clients, readFraction, operationsMax } = request.workload;
  return clients > 0 && readFraction < 1 && operationsMax !== 0;
}

/** Called only if no property was violated, so a seeded bug has not manifested. */
function bugManifested({ prepared }: Findings): Requirement {
  const { variant } = prepared.request;
  return {
    isMet: variant === undefined,
    missing: `The bug ${variant} did not manifest`,
    remedy: 'use conditions that trigger it',
  };
}

function writeAcknowledged({ prepared }: Findings, writes: number): Requirement {
  return {
    isMet: writes > 0,
    missing: 'No write was acknowledged',
    remedy: hasWriters(prepared)
      ? text`leave a quorum reachable for part of the run, or raise ${arg('duration_ms')}`
      : text`add clients that write to the ${arg('workload')}`,
  };
}

const FAULT_REMEDIES: Readonly<Record<Fault['kind'], string>> = {
  partition: 'separate nodes that exchange messages, or lengthen the partition',
  crash: 'name a node that is up at that time',
  pause: 'name a node of the cluster',
  slow: 'set delay_ms above 0, for a node that sends messages at that time',
  'slow-disk': 'set delay_ms above 0, for a node that writes to its disk at that time',
  clock: 'set clock_rate or jump_ms',
  link: 'set loss_probability, duplication_probability or reordering_probability, or lengthen the fault',
  command: 'send a supported command to a node that accepts it, such as the leader',
};

/** Excludes random faults, because the caller did not request a specific kind. */
export function requestedFaults(prepared: Findings['prepared']): readonly Fault[] {
  const { scenario, faults, seed } = prepared.request;
  return scenario === 'swarm' ? faults : faultsOfRun(prepared, seed);
}

function faultsTookEffect({ prepared, runs }: Findings): Requirement[] {
  return [...new Set(requestedFaults(prepared).map(({ kind }) => kind))].map((kind) => ({
    isMet: runs.some(({ effectiveFaults }) => effectiveFaults.includes(kind)),
    missing: `No ${kind} fault took effect`,
    remedy: FAULT_REMEDIES[kind],
  }));
}

/** Whether runs without a lost write may say that none is lost. */
export function rulesOutLoss(findings: Findings): boolean {
  return failoverTested(findings).isMet && settingsGiven(findings).isMet;
}

/** Without faults, or without a property about lost writes, the verdict does not depend on these settings. */
export function settingsGiven({ missingSettings, metrics, runs }: Findings): Requirement {
  const isAboutLoss =
    metrics.lostWrites !== undefined && runs.some(({ effectiveFaults }) => effectiveFaults.length > 0);
  const names = formatList(missingSettings);
  return {
    isMet: missingSettings.length === 0 || !isAboutLoss,
    missing: `Whether writes are lost depends on ${names}`,
    remedy: text`add ${names} to ${arg('settings')}`,
  };
}

const MET: Requirement = { isMet: true, missing: '', remedy: '' };

/**
 * Writes are lost in a failover, so runs that ended before one show nothing about it. If the settings allow a loss, a
 * failover without one was only luck.
 */
function failoverTested(findings: Findings): Requirement {
  const { prepared, runs } = findings;
  const { request, definition, config, timeout } = prepared;
  if (definition.failoverTimeoutMs === undefined || request.schedule !== undefined) return MET;
  const hasFailover = hadFailover(findings);
  const neededMs = neededDurationMs(prepared);
  const leaderFaults = requestedFaults(prepared).filter((fault) => targetsLeader(fault, request.nodes));
  // A short run of random faults is a smaller sample, but no fault in it outlasts a timeout that exceeds the run.
  const isTooShort =
    request.scenario === 'swarm'
      ? request.durationMs < timeout.ms
      : request.durationMs < neededMs &&
        (runs.some((run) => run.leaderFaults > 0) ||
          leaderFaults.some((fault) => isOutage(fault) || definition.acknowledgesEarly?.(config) === true));
  if (!hasFailover && isTooShort) {
    const missing = 'The runs ended before a failover could lose writes';
    return { isMet: false, missing, remedy: text`set ${arg('duration_ms', neededMs)}` };
  }
  const electedMs = firstElectionMs(prepared);
  const isPremature = (fault: Fault): boolean =>
    isOutage(fault) && fault.nodes.includes('leader') && fault.atMs > 0 && fault.atMs < electedMs;
  if (!hasFailover && leaderFaults.some(isPremature) && runs.every((run) => run.leaderFaults === 0)) {
    const missing = 'The fault started before the first election and caused no failover';
    return { isMet: false, missing, remedy: `start it at ${electedMs} ms or later` };
  }
  const showsLoss = definition.acknowledgesEarly?.(config) === true && request.scenario !== 'leader-lost';
  return {
    isMet: !canLoseWrites(findings, hasFailover),
    missing: `With these settings, a failover of ${findings.product?.title ?? definition.title} can lose acknowledged writes, but these runs lost none`,
    remedy: showsLoss
      ? text`use ${arg('scenario', 'leader-lost')}, which shows the loss`
      : text`raise ${arg('runs')} to find the loss`,
  };
}

/** True if another node succeeded the leader, in the runs or while the outages were measured. */
export function hadFailover({ runs, measurement }: Findings): boolean {
  const gaps = measurement?.outages.flatMap((outage) => outage.gaps) ?? [];
  return (
    runs.some(({ leaderChanges }) => leaderChanges > 0) ||
    gaps.some(({ leaderAfter, injected: { leader } }) => leader !== undefined && (leaderAfter ?? leader) !== leader)
  );
}

function isOutage(fault: Fault): fault is Extract<Fault, { kind: 'crash' | 'pause' | 'partition' }> {
  return fault.kind === 'crash' || fault.kind === 'pause' || fault.kind === 'partition';
}

/** A leader also loses its role if its coordinator, whose index follows the replicas, is out of reach. */
function targetsLeader(fault: Fault, replicas: number): boolean {
  if (fault.kind === 'link') return false;
  const nodes = [...fault.nodes, ...(fault.kind === 'partition' ? (fault.from ?? []) : [])];
  return nodes.some((node) => includesLeader(node) || node === replicas);
}

/** True if other seeds or longer runs of this request could lose a write. */
function canLoseWrites(findings: Findings, hasFailover: boolean): boolean {
  const { request, definition, config } = findings.prepared;
  const isAtRisk = reportedOutages(findings)?.some(({ lost_writes: lost }) => lost !== 0);
  if (isAtRisk || findDeviation(findings)?.losesWrites) return true;
  const isRandom =
    request.scenario === 'swarm' ||
    request.network.lossProbability > 0 ||
    requestedFaults(findings.prepared).some(
      (fault) => fault.kind === 'link' && fault.lossProbability + fault.reorderingProbability > 0,
    );
  if (definition.acknowledgesEarly?.(config) !== true)
    return isRandom && definition.allowsLossyFailover?.(config) === true;
  if (!mayLoseEarlyWrites(findings)) return isRandom;
  // Asynchronous replication is a usual mode of primary-backup, so a fault that causes no failover keeps its answer.
  return hasFailover || isRandom || request.protocol !== 'primary-backup';
}

function sumOf(runs: readonly RunSummary[], count: (run: RunSummary) => number): number {
  return runs.reduce((sum, run) => sum + count(run), 0);
}
