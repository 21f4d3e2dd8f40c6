/**
 * Which operations of a history are drawn: all of them if they are few, else the proof and what happened nearest to it,
 * on the same key first. Clients that began after the culprit had completed are left out in any case: nothing they did
 * can matter.
 */
import type { DrawnFinding, DrawnHistory, DrawnOperation } from '../drawn-history.ts';

export interface ShownHistory extends DrawnHistory {
  /** Left out because their clients began after the culprit had completed. */
  readonly later: number;
  /** Left out because others are nearer to the proof. */
  readonly farther: number;
  /** Times count from the first operation of all. */
  readonly startNs: number;
}

/** Farther than anything on the same key. */
const ELSEWHERE = 2 ** 40;

export function shownHistory(history: DrawnHistory, operationsMax: number): ShownHistory {
  const { operations, finding } = history;
  const early = ofEarlyClients(history);
  const shown = early.length <= operationsMax ? early : nearestToProof(early, finding, operationsMax);
  const left = { later: operations.length - early.length, farther: early.length - shown.length };
  return { ...history, ...left, operations: shown, startNs: operations[0]?.invokedNs ?? 0 };
}

function ofEarlyClients({ operations, finding }: DrawnHistory): readonly DrawnOperation[] {
  const end = operations[finding.culprit ?? -1]?.completed ?? Infinity;
  if (end === Infinity) return operations;
  const early = new Set<number>();
  for (const { process, invoked } of operations) if (invoked < end) early.add(process);
  return operations.filter(({ process }) => early.has(process));
}

function nearestToProof(
  operations: readonly DrawnOperation[],
  finding: DrawnFinding,
  operationsMax: number,
): readonly DrawnOperation[] {
  const proof = new Set(finding.proof.map(({ operation }) => operation));
  const proven = operations.filter(({ id }) => proof.has(id));
  const moments = proven.map(({ invoked }) => invoked).sort((a, b) => a - b);
  const keys = new Set(proven.map(({ key }) => keyOf(key)));
  const ranks = Float64Array.from(operations, ({ id, key, invoked }) => {
    if (proof.has(id)) return -1;
    return distanceTo(moments, invoked) + (keys.size > 0 && !keys.has(keyOf(key)) ? ELSEWHERE : 0);
  });
  const last = ranks.toSorted()[operationsMax - 1] ?? 0;
  return operations.filter((_, index) => (ranks[index] ?? 0) <= last).slice(0, operationsMax);
}

export function keyOf(key: unknown): unknown {
  return typeof key === 'object' && key !== null ? JSON.stringify(key) : (key ?? null);
}

/** From the nearest of the sorted moments; from the beginning when there are none. */
function distanceTo(moments: readonly number[], event: number): number {
  let low = 0;
  let high = moments.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((moments[middle] ?? 0) < event) low = middle + 1;
    else high = middle;
  }
  const before = event - (moments[low - 1] ?? (moments.length === 0 ? 0 : -Infinity));
  return Math.min(before, (moments[low] ?? Infinity) - event);
}
