/**
 * Restates a linearizability violation of the lin-kv workload as the anomaly that an engineer would look for: two
 * compare-and-sets from one value, a lost write, or a stale read. The checker has already decided the verdict.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../../histories/history.ts';
import { sameValue } from '../../histories/values.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { TestRun } from '../test-plan.ts';
import { asNumber } from '../workloads/client-values.ts';
import { causeOfLoss, possibleSuccessors } from './fault-effects.ts';
import type { Finding } from './finding.ts';
import { describeAcknowledgment, describeDelay, describeNextFault, describeWrite, responderOf } from './write-text.ts';

type Explanation = Pick<Finding, 'text' | 'nodes'> & Partial<Pick<Finding, 'atMs' | 'loss'>>;

/** `culprit` is the operation that no linearization explains. Undefined if the violation has none of these forms. */
export function explainRegisterViolation(testRun: TestRun, culprit: ClientOperation): Explanation | undefined {
  const observed = observedBy(culprit);
  if (observed === undefined) return undefined;
  const operations = testRun.record.operations.filter(({ key = null }) => sameValue(key, culprit.key ?? null));
  const sources = operations.filter(
    (operation) =>
      operation.outcome !== 'failed' &&
      writtenBy(operation) === observed &&
      operation.startMs <= (culprit.endMs ?? Infinity),
  );
  if ((sources.length === 0) !== (observed === null)) return undefined;
  // A value that was written twice may be replaced twice.
  const rival =
    sources.length > 1
      ? undefined
      : operations.find(
          (other) =>
            other !== culprit &&
            other.f === 'cas' &&
            observedBy(other) === observed &&
            other.startMs <= (culprit.endMs ?? Infinity),
        );
  if (culprit.f === 'cas' && rival !== undefined) return explainDoubleReplace(testRun, rival, culprit);
  const writtenByMs = latestEffectMs(
    sources,
    operations.filter((each) => observedBy(each) === observed),
  );
  const between = operations.filter(
    (each) =>
      each.outcome === 'ok' &&
      (each.endMs ?? Infinity) < culprit.startMs &&
      (each.startMs > writtenByMs || each === rival),
  );
  const missed = between.findLast(({ f }) => f !== 'read');
  if (missed !== undefined) return explainMissedWrite(testRun, missed, culprit, operations);
  const newer = between.findLast((read) => observedBy(read) !== observed);
  return newer && culprit.f === 'read' ? explainNonMonotonicRead(testRun, newer, culprit) : undefined;
}

/** The writes of a value have taken effect once they are acknowledged, and a unique write also once it is observed. */
function latestEffectMs(writes: readonly ClientOperation[], observers: readonly ClientOperation[]): number {
  const endOf = ({ outcome, endMs = Infinity }: ClientOperation): number => (outcome === 'ok' ? endMs : Infinity);
  const acknowledgedMs = Math.max(-Infinity, ...writes.map(endOf));
  return writes.length > 1 ? acknowledgedMs : observers.reduce((ms, each) => Math.min(ms, endOf(each)), acknowledgedMs);
}

/** The value that a successful operation found in the register. */
function observedBy({ f, input, output = null, outcome }: ClientOperation): Value | undefined {
  if (outcome !== 'ok' || f === 'write') return undefined;
  return asNumber(f === 'cas' ? ((input as readonly Value[])[0] ?? null) : output);
}

function writtenBy({ f, input }: ClientOperation): Value | undefined {
  if (f === 'read') return undefined;
  return asNumber(f === 'cas' ? ((input as readonly Value[])[1] ?? null) : input);
}

function explainDoubleReplace(testRun: TestRun, first: ClientOperation, second: ClientOperation): Explanation {
  const describe = (cas: ClientOperation): string =>
    `${responderOf(testRun, cas)} acknowledged the compare-and-set to ${canonicalJson(writtenBy(cas) ?? null)} by ${cas.process}`;
  const clients = first.process === second.process ? 'one client twice' : 'two clients both';
  const replaced = `${canonicalJson(observedBy(second) ?? null)} in key ${canonicalJson(second.key ?? null)}`;
  return {
    text: `${clients} replaced ${replaced}: ${describe(first)}, and ${describe(second)}`,
    nodes: [...new Set([first.node, second.node])],
  };
}

function explainNonMonotonicRead(testRun: TestRun, first: ClientOperation, second: ClientOperation): Explanation {
  const newer = `${canonicalJson(observedBy(first) ?? null)} in key ${canonicalJson(first.key ?? null)}`;
  const delay = describeDelay(second.startMs - (first.endMs ?? 0));
  return {
    text: `a stale read missed the value ${newer}: a read on ${responderOf(testRun, first)} returned it, and ${delay} later a read on ${responderOf(testRun, second)} found ${describeOlder(second)}`,
    nodes: [...new Set([second.node, first.node])],
  };
}

function describeOlder(operation: ClientOperation): string {
  const observed = observedBy(operation) ?? null;
  return observed === null ? 'no value' : `the older value ${canonicalJson(observed)}`;
}

function explainMissedWrite(
  testRun: TestRun,
  write: ClientOperation,
  culprit: ClientOperation,
  operations: readonly ClientOperation[],
): Explanation {
  const value = writtenBy(write) ?? null;
  const { endMs: acknowledgedMs = 0 } = write;
  const evidence =
    `${describeAcknowledgment(testRun, write)}, and ${describeDelay(culprit.startMs - acknowledgedMs)} later a ` +
    `${culprit.f === 'cas' ? 'compare-and-set' : 'read'} on ${responderOf(testRun, culprit)} found ${describeOlder(culprit)}`;
  const nodes = [...new Set([culprit.node, write.node])];
  const isSeenAgain = operations.some((later) => later.startMs > culprit.startMs && observedBy(later) === value);
  if (isSeenAgain || !(culprit.f === 'cas' || hasWriterFailed(testRun, write, culprit))) {
    return { text: `a stale read missed ${describeWrite(value, write.key)}: ${evidence}`, nodes };
  }
  const presentMs = operations.findLast((read) => observedBy(read) === value)?.startMs ?? acknowledgedMs;
  const fault = causeOfLoss(testRun.record.faults, acknowledgedMs, presentMs, culprit.startMs);
  const nextFault = describeNextFault(testRun, acknowledgedMs, 'the acknowledgment', fault);
  const hasFault = testRun.record.faults.some(({ fromMs, toMs }) => toMs > acknowledgedMs && fromMs < culprit.startMs);
  const text = `${describeWrite(value, write.key)} was lost: ${evidence}${hasFault ? nextFault : ''}`;
  return { text, nodes, atMs: acknowledgedMs, ...(fault?.disk && { loss: { write, read: culprit, fault } }) };
}

/**
 * Returns true if the server that acknowledged the write was stopped before the read, or was isolated and replaced. Until
 * another server takes over, the reader may merely lag.
 */
function hasWriterFailed({ plan, record }: TestRun, write: ClientOperation, read: ClientOperation): boolean {
  return record.faults.some((fault) => {
    if (fault.toMs < write.startMs || fault.fromMs > (read.endMs ?? 0)) return false;
    const { processes, targetNode } = fault.target;
    if (processes.includes(write.node)) return true;
    const successors = possibleSuccessors(fault, plan.nodes.length);
    const isTakeover = ({ f, outcome, node, startMs, endMs = Infinity }: ClientOperation): boolean =>
      f !== 'read' && outcome === 'ok' && node === read.node && startMs > fault.fromMs && endMs < read.startMs;
    return targetNode === write.node && successors.includes(read.node) && record.operations.some(isTakeover);
  });
}
