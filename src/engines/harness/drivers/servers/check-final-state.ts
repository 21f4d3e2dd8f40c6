/** Checks the data that the servers of a store returned after the workload against the acknowledged writes. */

import { causeOfLoss } from '../../checks/fault-effects.ts';
import type { Finding } from '../../checks/finding.ts';
import { namesOf } from '../../checks/finding.ts';
import { describeAcknowledgment, describeNextFault, describeWrite } from '../../checks/write-text.ts';
import { successes } from '../../operation-log.ts';
import type { TestRun } from '../../test-plan.ts';
import type { ServerState } from './final-state.ts';
import { idOfElement, missingEverywhere, serverStates } from './final-state.ts';
import { isStillReading } from './slow-servers.ts';

export function checkFinalState(testRun: TestRun): Finding[] {
  const { plan, record } = testRun;
  const states = serverStates(plan.workload, record.operations, record.finalReads);
  const responding = states.filter(({ failure }) => failure === undefined);
  return responding.length === 0 ? findUnreadable(testRun, states) : findMissing(testRun, responding);
}

/** Reports a store that no longer returns its data. If no read ever succeeded, the client may be at fault instead. */
function findUnreadable(testRun: TestRun, states: readonly ServerState[]): Finding[] {
  const { isWrite = () => false } = testRun.plan.workload;
  const succeeded = successes(testRun.record.operations);
  const lastRead = succeeded.findLast((operation) => !isWrite(operation));
  const writes = succeeded.filter(isWrite).length;
  const failure = states[0]?.failure;
  if (failure === undefined || lastRead === undefined || writes === 0 || isStillReading(testRun)) return [];
  const nodes = states.map(({ node }) => node);
  const { endMs: atMs = 0 } = lastRead;
  const text =
    `no server returned the data after all faults had healed, so ${writes} acknowledged writes are lost or ` +
    `unreadable: the final read on ${namesOf(testRun, [failure.node])} failed with ` +
    `${JSON.stringify(failure.error ?? 'no response')}${describeNextFault(testRun, atMs, 'the last successful read')}`;
  return [{ kind: 'unreadable', atMs, forMs: failure.startMs - atMs, text, operation: failure, nodes, others: 0 }];
}

/** A write is lost if no responding server has it. Otherwise a replica has diverged or never caught up. */
function findMissing(testRun: TestRun, states: readonly ServerState[]): Finding[] {
  const lost = missingEverywhere(states);
  const behind = states.filter(({ missing }) => missing.length > 0);
  const [first, ...others] = lost.length > 0 ? lost : (behind[0]?.missing ?? []);
  if (first === undefined) return [];
  const { write, key, value } = first;
  const { endMs: atMs = 0 } = write;
  const lacks = states.map(({ missing }) => missing.some((element) => idOfElement(element) === idOfElement(first)));
  const nodes = states.filter((_, index) => lacks[index]).map(({ node }) => node);
  const holders = states.filter((_, index) => !lacks[index]).map(({ node }) => node);
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  const fate =
    lost.length > 0
      ? `was lost${more}: ${describeAcknowledgment(testRun, write)}, and the final read on ${namesOf(testRun, nodes)} lacks it`
      : `never reached ${namesOf(testRun, nodes)}${more}: ${describeAcknowledgment(testRun, write)}, and the final read on ${namesOf(testRun, holders)} has it`;
  const loss = lost.length > 0 ? locateLoss(testRun, first) : undefined;
  const text = `${describeWrite(value, key)} ${fate}${describeNextFault(testRun, atMs, 'the acknowledgment', loss?.fault)}`;
  const forMs = Math.max(...testRun.record.finalReads.map(({ startMs }) => startMs)) - atMs;
  const kind = lost.length > 0 ? 'lost' : 'diverged';
  return [{ kind, atMs, forMs, text, operation: write, nodes, others: others.length, ...(loss && { loss }) }];
}

/** A write was lost between the last read that returned it and the next one. */
function locateLoss({ plan, record }: TestRun, { write, key, value }: ServerState['missing'][number]): Finding['loss'] {
  const { endMs: acknowledgedMs = 0 } = write;
  const reads = successes(record.operations).flatMap((read) => {
    const list =
      read.startMs > acknowledgedMs ? plan.workload.lists?.observed(read).find((each) => each.key === key) : undefined;
    return list === undefined ? [] : { read, hasValue: list.values.includes(value) };
  });
  const last = reads.findLastIndex(({ hasValue }) => hasValue);
  const fault = causeOfLoss(record.faults, acknowledgedMs, reads[last]?.read.startMs);
  const { read } = reads.slice(last + 1).find((each) => each.read.startMs > (fault?.toMs ?? 0)) ?? {};
  return read && { write, read, fault };
}
