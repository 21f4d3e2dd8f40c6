/**
 * Measures what a run has exercised. The same predicates decide whether a fault or a run continues, and whether a run
 * without a violation may be reported as `holds`, so a slow machine lengthens a run instead of weakening its verdict.
 */
import type { TrialOperation } from './clients.ts';
import { isNetworkFault } from './faults.ts';
import type { TrialPlan } from './test-plan.ts';
import type { StruckFault, TrialRecord } from './test-record.ts';
import { WORKLOADS } from './workloads/catalogue.ts';

/** A finished or running trial. */
export interface Observed {
  readonly plan: Pick<TrialPlan, 'command' | 'workload' | 'nodes' | 'expects'>;
  readonly record: Pick<TrialRecord, 'operations' | 'faults' | 'peerTraffic'>;
}

/** If only the leader of five nodes answers, one request in five succeeds; half of that share is still accepted. */
const REQUESTS_PER_ANSWER_MAX = 10;
const ANSWERS_MIN = 10;
/** This many answers suffice however many requests failed. */
const ANSWERS_SUFFICIENT = 100;
/** A fault continues this long after a takeover, so that both sides can diverge. */
const AFTER_TAKEOVER_MS = 500;

export function answersNeeded(requests: number): number {
  return Math.min(ANSWERS_SUFFICIENT, Math.max(ANSWERS_MIN, Math.ceil(requests / REQUESTS_PER_ANSWER_MAX)));
}

export function answered(operations: readonly TrialOperation[]): TrialOperation[] {
  return operations.filter(({ outcome }) => outcome === 'ok');
}

export function hasEnoughAnswers(operations: readonly TrialOperation[]): boolean {
  return answered(operations).length >= answersNeeded(operations.length);
}

export function writeRequests({ plan, record }: Observed): TrialOperation[] {
  const { isWrite } = WORKLOADS[plan.workload];
  return isWrite === undefined ? [] : record.operations.filter(isWrite);
}

/** True for workloads without writes. */
export function hasAcknowledgedWrite(trial: Observed): boolean {
  return WORKLOADS[trial.plan.workload].isWrite === undefined || answered(writeRequests(trial)).length > 0;
}

export function tookEffect({ kind, messagesStruck }: StruckFault): boolean {
  return messagesStruck > 0 || !isNetworkFault(kind);
}

/** Requests sent once a fault had taken effect; undefined if none has. */
export function requestsSinceFirstFault({ record }: Observed): TrialOperation[] | undefined {
  const first = record.faults.find(tookEffect);
  return first && record.operations.filter(({ startMs }) => startMs >= first.fromMs);
}

/** Successful operations that began and ended within the interval. */
export function answeredDuring(
  { fromMs, toMs }: Pick<StruckFault, 'fromMs' | 'toMs'>,
  operations: readonly TrialOperation[],
): TrialOperation[] {
  return answered(operations).filter(({ startMs, endMs = Infinity }) => startMs >= fromMs && endMs <= toMs);
}

/** Whether the clients may stop, once the faults are over. */
export function hasEnoughOperations(trial: Observed): boolean {
  const sinceFault = requestsSinceFirstFault(trial);
  return (
    hasAcknowledgedWrite(trial) &&
    hasEnoughAnswers(trial.record.operations) &&
    (sinceFault === undefined || hasEnoughAnswers(sinceFault))
  );
}

export function hasServers({ command }: Observed['plan']): boolean {
  return 'server' in command;
}

/**
 * Whether each kind of network fault must hit traffic. Maelstrom nodes have no network but ours, so a default fault may
 * miss. Servers can bypass the relays, and then even a default fault tests nothing.
 */
export function requiresTraffic({ plan, record }: Observed): boolean {
  const isExcused = !plan.expects.traffic && record.peerTraffic === 0;
  return (plan.expects.everyFault || hasServers(plan)) && !isExcused;
}

/** Whether a fault of this kind has taken effect. */
export function hasKindTakenEffect(kind: StruckFault['kind'], faults: readonly StruckFault[]): boolean {
  return faults.some((fault) => fault.kind === kind && tookEffect(fault));
}

export function hasAnswerDuringNetworkFault({ record: { faults, operations } }: Observed): boolean {
  return faults.some(
    (fault) => isNetworkFault(fault.kind) && tookEffect(fault) && answeredDuring(fault, operations).length > 0,
  );
}

/** Two nodes have no majority without each other. */
export function toleratesOneFailure({ nodes, expects }: Observed['plan']): boolean {
  return expects.failover && nodes.length > 2;
}

/** The nodes that the fault separates from its target, and that could therefore take over. */
export function possibleSuccessors({ kind, target }: StruckFault, nodes: number): number[] {
  const others = Array.from({ length: nodes }, (_, node) => node).filter((node) => node !== target.aimedAt);
  if (!isNetworkFault(kind)) return others.filter((node) => !target.processes.includes(node));
  // The other network faults leave the leader in contact with its followers.
  if (kind !== 'cut' && kind !== 'succession') return [];
  return others.filter((node) => target.links.some(([from, to]) => from === target.aimedAt && to === node));
}

/** Whether a node on the other side acknowledged a write during the fault. */
export function hasTakeover(fault: StruckFault, trial: Observed): boolean {
  const successors = possibleSuccessors(fault, trial.plan.nodes.length);
  return answeredDuring(fault, writeRequests(trial)).some(({ node }) => successors.includes(node));
}

/** Whether a fault that has lasted its planned time, until `fault.toMs`, should continue. */
export function needsMoreTime(fault: StruckFault, trial: Observed): boolean {
  const { plan, record } = trial;
  if (!tookEffect(fault)) return requiresTraffic(trial) && !hasKindTakenEffect(fault.kind, record.faults);
  if (!plan.expects.failover || fault.target.processes.length === plan.nodes.length) return false;
  if (hasServers(plan) && possibleSuccessors(fault, plan.nodes.length).length > 0) {
    return !hasTakeover({ ...fault, toMs: fault.toMs - AFTER_TAKEOVER_MS }, trial);
  }
  const isSilent = answeredDuring(fault, record.operations).length === 0;
  return toleratesOneFailure(plan) && isSilent && !hasAnswerDuringNetworkFault(trial);
}
