/**
 * Whether answers that contradict the promise fit it once the client's own mistake is allowed for: writes that it sent
 * again may take effect twice, and writes that it calls failed may take effect.
 */

import type { ClientHabit } from '../../src/engines/harness/client-habit.ts';
import type { TrialOperation } from '../../src/engines/harness/clients.ts';
import { describeOperation, type Finding, type Trial } from '../../src/engines/harness/findings/finding.ts';
import type { HistoryReport } from '../check-history/schema.ts';

/** Operations that were under way so shortly before or after a fault began or ended can have lost their connection. */
const NEAR_MS = 500;
/** More, and the search for an order takes too long. */
const SUSPECTS_MAX = 60;

type Judge = (operations: readonly TrialOperation[]) => HistoryReport['verdict'] | undefined;

export function explainByClient({ record }: Trial, habit: ClientHabit, judge: Judge): Finding | undefined {
  const suspects = record.operations.filter((operation) => isSuspect(operation, record.faults)).slice(0, SUSPECTS_MAX);
  const explains = (some: readonly TrialOperation[]): boolean => judge(allowed(record.operations, some)) === 'holds';
  if (!explains(suspects)) return undefined;
  const needed = fewest(suspects, explains);
  const [first] = needed;
  if (first === undefined) return undefined;
  const what = habit === 'repeats-writes' ? 'the client sends a write again' : 'the client says that a write failed';
  const effect = first.outcome === 'failed' ? 'took effect, although it says "failed"' : 'took effect twice';
  return {
    kind: `client-${habit}`,
    atMs: first.endMs ?? first.startMs,
    operation: first,
    nodes: [first.node],
    text: `${what} when its connection ends. The answers hold if ${describeOperation(first)} ${effect}`,
    others: needed.length - 1,
  };
}

function isSuspect({ f, startMs, endMs = Infinity }: TrialOperation, faults: Trial['record']['faults']): boolean {
  const isUnderWay = (atMs: number): boolean => startMs < atMs + NEAR_MS && endMs > atMs - NEAR_MS;
  return f !== 'read' && faults.some(({ fromMs, toMs }) => isUnderWay(fromMs) || isUnderWay(toMs));
}

/** The history in which these may have taken effect once more than the client said. */
function allowed(operations: readonly TrialOperation[], some: readonly TrialOperation[]): TrialOperation[] {
  const suspects = new Set(some);
  return operations.flatMap((operation): TrialOperation[] => {
    if (!suspects.has(operation)) return [operation];
    const { endMs: _, output: __, ...begun } = operation;
    const mayHappen: TrialOperation = { ...begun, outcome: 'open' };
    if (operation.outcome === 'failed') return [mayHappen];
    return operation.f === 'write' ? [operation, { ...mayHappen, process: `${operation.process} again` }] : [operation];
  });
}

/** Leaves out halves, quarters, … as long as the others are enough. */
function fewest(
  suspects: readonly TrialOperation[],
  isEnough: (some: readonly TrialOperation[]) => boolean,
): readonly TrialOperation[] {
  let needed = suspects;
  for (let size = Math.ceil(needed.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < needed.length; ) {
      const fewer = [...needed.slice(0, from), ...needed.slice(from + size)];
      if (isEnough(fewer)) needed = fewer;
      else from += size;
    }
  }
  return needed;
}
