/**
 * Measures what a run has exercised. The same predicates decide whether a fault or a run continues, and whether a run
 * without a violation may be reported as `holds`, so a slow machine lengthens a run instead of weakening its verdict.
 */

import { isNetworkFault } from '../faults/schedule.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { TestPlan } from '../test-plan.ts';
import type { InjectedFault, TestRecord } from '../test-record.ts';
import { WORKLOADS } from '../workloads/catalog.ts';
import { silentMajority } from './healthy-majority.ts';

/** A finished or running test run. */
export interface RunSnapshot {
  readonly plan: Pick<TestPlan, 'command' | 'workload' | 'nodes' | 'expects'>;
  readonly record: Pick<TestRecord, 'operations' | 'faults' | 'peerTraffic'>;
}

/** If only the leader of five nodes responds, one request in five succeeds; half of that share is still accepted. */
const REQUESTS_PER_SUCCESS_MAX = 10;
const SUCCESSES_MIN = 10;
/** This many successful responses suffice, regardless of the number of failed requests. */
const SUCCESSES_SUFFICIENT = 100;
/** A fault continues this long after a failover, so that both sides of the partition can diverge. */
const AFTER_TAKEOVER_MS = 500;

export function responsesNeeded(requests: number): number {
  return Math.min(SUCCESSES_SUFFICIENT, Math.max(SUCCESSES_MIN, Math.ceil(requests / REQUESTS_PER_SUCCESS_MAX)));
}

export function successes(operations: readonly ClientOperation[]): ClientOperation[] {
  return operations.filter(({ outcome }) => outcome === 'ok');
}

export function hasEnoughSuccesses(operations: readonly ClientOperation[]): boolean {
  return successes(operations).length >= responsesNeeded(operations.length);
}

export function writeRequests({ plan, record }: RunSnapshot): ClientOperation[] {
  const { isWrite } = WORKLOADS[plan.workload];
  return isWrite === undefined ? [] : record.operations.filter(isWrite);
}

/** True for workloads without writes. */
export function hasAcknowledgedWrite(testRun: RunSnapshot): boolean {
  return WORKLOADS[testRun.plan.workload].isWrite === undefined || successes(writeRequests(testRun)).length > 0;
}

export function tookEffect({ kind, messagesAffected }: InjectedFault): boolean {
  return messagesAffected > 0 || !isNetworkFault(kind);
}

/** The requests sent after the first effective fault began; undefined if no fault took effect. */
export function requestsSinceFirstFault({ record }: RunSnapshot): ClientOperation[] | undefined {
  const first = record.faults.find(tookEffect);
  return first && record.operations.filter(({ startMs }) => startMs >= first.fromMs);
}

/** Successful operations that began and ended within the interval. */
export function successesDuring(
  { fromMs, toMs }: Pick<InjectedFault, 'fromMs' | 'toMs'>,
  operations: readonly ClientOperation[],
): ClientOperation[] {
  return successes(operations).filter(({ startMs, endMs = Infinity }) => startMs >= fromMs && endMs <= toMs);
}

/** Whether the clients may stop, once the faults are over. */
export function hasEnoughOperations(testRun: RunSnapshot): boolean {
  const sinceFault = requestsSinceFirstFault(testRun);
  return (
    hasAcknowledgedWrite(testRun) &&
    hasEnoughSuccesses(testRun.record.operations) &&
    (sinceFault === undefined || hasEnoughSuccesses(sinceFault))
  );
}

export function hasServers({ command }: RunSnapshot['plan']): boolean {
  return 'server' in command;
}

/**
 * Whether each kind of network fault must affect traffic. Maelstrom nodes can only use the simulated network, so a
 * default fault may have no effect. Servers can bypass the relays, and then even a default fault tests nothing.
 */
export function requiresTraffic({ plan, record }: RunSnapshot): boolean {
  const isExempt = !plan.expects.traffic && record.peerTraffic === 0;
  return (plan.expects.everyFault || hasServers(plan)) && !isExempt;
}

/** Whether a fault of this kind has taken effect. */
export function hasKindTakenEffect(kind: InjectedFault['kind'], faults: readonly InjectedFault[]): boolean {
  return faults.some((fault) => fault.kind === kind && tookEffect(fault));
}

export function hasSuccessDuringNetworkFault({ record: { faults, operations } }: RunSnapshot): boolean {
  return faults.some(
    (fault) => isNetworkFault(fault.kind) && tookEffect(fault) && successesDuring(fault, operations).length > 0,
  );
}

/** Two nodes have no majority without each other. */
export function toleratesOneFailure({ nodes, expects }: RunSnapshot['plan']): boolean {
  return expects.failover && nodes.length > 2;
}

/** The nodes that the fault separates from its target, and that could therefore take over. */
export function possibleSuccessors({ kind, target }: InjectedFault, nodes: number): number[] {
  const others = Array.from({ length: nodes }, (_, node) => node).filter((node) => node !== target.targetNode);
  if (kind === 'command' || target.isFollower === true) return [];
  if (!isNetworkFault(kind)) return others.filter((node) => !target.processes.includes(node));
  // The other network faults leave the leader in contact with its followers.
  if (kind !== 'cut' && kind !== 'succession') return [];
  return others.filter((node) => target.links.some(([from, to]) => from === target.targetNode && to === node));
}

/** Whether a node that the fault separates from its target acknowledged a write during the fault. */
export function hasTakeover(fault: InjectedFault, testRun: RunSnapshot): boolean {
  const successors = possibleSuccessors(fault, testRun.plan.nodes.length);
  return successesDuring(fault, writeRequests(testRun)).some(({ node }) => successors.includes(node));
}

/** Whether a fault that has reached its planned end, `fault.toMs`, should be extended. */
export function needsMoreTime(fault: InjectedFault, testRun: RunSnapshot): boolean {
  const { plan, record } = testRun;
  if (!tookEffect(fault)) return requiresTraffic(testRun) && !hasKindTakenEffect(fault.kind, record.faults);
  if (!plan.expects.failover || fault.target.processes.length === plan.nodes.length) return false;
  if (hasServers(plan) && possibleSuccessors(fault, plan.nodes.length).length > 0) {
    return !hasTakeover({ ...fault, toMs: fault.toMs - AFTER_TAKEOVER_MS }, testRun);
  }
  if (silentMajority(fault, testRun) !== undefined) return true;
  if (hasServers(plan) && !isNetworkFault(fault.kind)) return false;
  const isSilent = successesDuring(fault, record.operations).length === 0;
  return toleratesOneFailure(plan) && isSilent && !hasSuccessDuringNetworkFault(testRun);
}
