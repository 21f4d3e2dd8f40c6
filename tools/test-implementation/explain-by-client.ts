/**
 * Checks whether a client bug explains a violation: a retried write may take effect twice, and a write that was
 * reported as failed may take effect.
 */

import { describeOperation, type Finding } from '../../src/engines/harness/checks/finding.ts';
import type { ClientBug } from '../../src/engines/harness/client-probe.ts';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import type { TestRun } from '../../src/engines/harness/test-plan.ts';
import { chunksToRemove } from '../../src/kernel/delta-debugging.ts';
import type { HistoryReport } from '../check-history/schema.ts';

/** Operations that were pending within this time of a fault's start or end may have lost their connection. */
const NEAR_MS = 500;
/** More suspects make the linearizability search too slow. */
const SUSPECTS_MAX = 60;

type CheckHistory = (operations: readonly ClientOperation[]) => HistoryReport['verdict'] | undefined;

export function explainByClient({ record }: TestRun, clientBug: ClientBug, check: CheckHistory): Finding | undefined {
  const suspects = record.operations.filter((operation) => isSuspect(operation, record.faults)).slice(0, SUSPECTS_MAX);
  const explains = (subset: readonly ClientOperation[]): boolean =>
    check(relaxHistory(record.operations, subset)) === 'holds';
  if (!explains(suspects)) return undefined;
  const needed = minimize(suspects, explains);
  const [first] = needed;
  if (first === undefined) return undefined;
  const behavior =
    clientBug === 'repeats-writes' ? 'the client retries a write' : 'the client reports a write as failed';
  const effect = first.outcome === 'failed' ? 'took effect, although it was reported as failed' : 'took effect twice';
  return {
    kind: `client-${clientBug}`,
    atMs: first.endMs ?? first.startMs,
    operation: first,
    nodes: [first.node],
    text: `${behavior} when its connection drops. The history is valid if ${describeOperation(first)} ${effect}`,
    others: needed.length - 1,
  };
}

function isSuspect({ f, startMs, endMs = Infinity }: ClientOperation, faults: TestRun['record']['faults']): boolean {
  const isPending = (atMs: number): boolean => startMs < atMs + NEAR_MS && endMs > atMs - NEAR_MS;
  return f !== 'read' && faults.some(({ fromMs, toMs }) => isPending(fromMs) || isPending(toMs));
}

/** Rewrites the history so that the given operations may have taken effect once more than the client reported. */
function relaxHistory(operations: readonly ClientOperation[], subset: readonly ClientOperation[]): ClientOperation[] {
  const suspects = new Set(subset);
  return operations.flatMap((operation): ClientOperation[] => {
    if (!suspects.has(operation)) return [operation];
    const { endMs: _, output: __, ...invocation } = operation;
    const indeterminate: ClientOperation = { ...invocation, outcome: 'open' };
    if (operation.outcome === 'failed') return [indeterminate];
    return operation.f === 'write'
      ? [operation, { ...indeterminate, process: `${operation.process} again` }]
      : [operation];
  });
}

/** Delta debugging: removes halves, quarters, … as long as the remaining suspects explain the violation. */
function minimize(
  suspects: readonly ClientOperation[],
  isEnough: (subset: readonly ClientOperation[]) => boolean,
): readonly ClientOperation[] {
  let needed = suspects;
  for (const { start, end } of chunksToRemove(() => needed.length)) {
    const fewer = needed.toSpliced(start, end - start);
    if (isEnough(fewer)) needed = fewer;
  }
  return needed;
}
