/**
 * Measures what a run has exercised. The same predicates decide whether a fault or a run continues, and whether a run
 * without a violation may be reported as `holds`, so a slow machine lengthens a run instead of weakening its verdict.
 */

import { isNetworkFault } from '../faults/kinds.ts';
import type { ClientOperation } from '../operation-log.ts';
import { successes } from '../operation-log.ts';
import { clientNodes } from '../roles.ts';
import type { TestPlan } from '../test-plan.ts';
import type { InjectedFault, TestRecord } from '../test-record.ts';
import { possibleSuccessors, successesDuring, tookEffect } from './fault-effects.ts';

/** A finished or running test run. */
export interface RunSnapshot {
  readonly plan: Pick<TestPlan, 'workload' | 'nodes' | 'expects' | 'roles' | 'deployment'>;
  readonly record: Pick<TestRecord, 'operations' | 'faults' | 'peerTraffic'>;
}

/** If only the leader of five nodes responds, one request in five succeeds; half of that share is still accepted. */
const REQUESTS_PER_SUCCESS_MAX = 10;
const SUCCESSES_MIN = 10;
/** This many successful responses suffice, regardless of the number of failed requests. */
const SUCCESSES_SUFFICIENT = 100;

export function responsesNeeded(requests: number): number {
  return Math.min(SUCCESSES_SUFFICIENT, Math.max(SUCCESSES_MIN, Math.ceil(requests / REQUESTS_PER_SUCCESS_MAX)));
}

export function hasEnoughSuccesses(operations: readonly ClientOperation[]): boolean {
  return successes(operations).length >= responsesNeeded(operations.length);
}

export function writeRequests({ plan, record }: RunSnapshot): ClientOperation[] {
  const { isWrite } = plan.workload;
  return isWrite === undefined ? [] : record.operations.filter(isWrite);
}

/** True for workloads without writes. */
export function hasAcknowledgedWrite(testRun: RunSnapshot): boolean {
  return testRun.plan.workload.isWrite === undefined || successes(writeRequests(testRun)).length > 0;
}

/** The requests sent after the first effective fault began; undefined if no fault took effect. */
export function requestsSinceFirstFault({ record }: RunSnapshot): ClientOperation[] | undefined {
  const first = record.faults.find(tookEffect);
  return first && record.operations.filter(({ startMs }) => startMs >= first.fromMs);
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

export function hasSuccessDuringNetworkFault({ record: { faults, operations } }: RunSnapshot): boolean {
  return faults.some(
    (fault) => isNetworkFault(fault.kind) && tookEffect(fault) && successesDuring(fault, operations).length > 0,
  );
}

/** Two nodes have no majority without each other. */
export function toleratesOneFailure({ nodes, expects }: RunSnapshot['plan']): boolean {
  return expects.failover && nodes.length > 2;
}

/** Whether a node that the fault separates from its target acknowledged a write during the fault. */
export function hasTakeover(fault: InjectedFault, testRun: RunSnapshot): boolean {
  const successors = possibleSuccessors(fault, testRun.plan.nodes.length);
  // Another role acknowledges the writes of a role without clients.
  const isBackend = successors.length > 0 && !clientNodes(testRun.plan).includes(fault.target.targetNode);
  return successesDuring(fault, writeRequests(testRun)).some(({ node }) => isBackend || successors.includes(node));
}

/** Nodes that are not expected to communicate, and did not, give a network fault nothing to affect. */
export function isTrafficExpected({ plan, record }: RunSnapshot): boolean {
  return plan.expects.traffic || record.peerTraffic !== 0;
}

/** Whether some node could be expected to serve requests during the fault. */
export function expectsService({ target }: InjectedFault, { plan }: RunSnapshot): boolean {
  return plan.expects.failover && target.processes.length < plan.nodes.length;
}

/** Whether no request has succeeded during this fault or any network fault, although the cluster should tolerate it. */
export function awaitsFirstSuccess(fault: InjectedFault, testRun: RunSnapshot): boolean {
  const isSilent = successesDuring(fault, testRun.record.operations).length === 0;
  return toleratesOneFailure(testRun.plan) && isSilent && !hasSuccessDuringNetworkFault(testRun);
}
