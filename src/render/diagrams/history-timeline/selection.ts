/**
 * Selects the operations to render: all of them if there are few, otherwise the proof and the operations nearest to it
 * or to the worst outage, preferring the same key. Clients that started after the culprit completed are always omitted, since they cannot
 * affect the violation.
 */
import type { DiagramHistory, DiagramOperation } from '../history-data.ts';

export interface VisibleHistory extends DiagramHistory {
  /** The number of operations omitted because their client started after the culprit completed. */
  readonly omittedLate: number;
  /** The number of operations omitted because they are too far from the proof. */
  readonly omittedDistant: number;
  /** The time origin: the invocation of the first operation in the full history. */
  readonly startNs: number;
}

/** Distance penalty that ranks other keys after every operation on the same key. */
const OTHER_KEY_PENALTY = 2 ** 40;
/** About two screens. */
const NEARBY_OPERATIONS = 40;

export function visibleHistory(history: DiagramHistory, operationsMax: number): VisibleHistory {
  const { operations, finding } = history;
  const early = withoutLateClients(history);
  const active = finding.isOtherCheck ? withoutEmptyLanes(early, history) : early;
  const visible = active.length <= operationsMax ? active : nearestToProof(active, history, operationsMax);
  const omitted = { omittedLate: operations.length - early.length, omittedDistant: early.length - visible.length };
  return { ...history, ...omitted, operations: visible, startNs: operations[0]?.invokedNs ?? 0 };
}

function withoutLateClients({ operations, finding }: DiagramHistory): readonly DiagramOperation[] {
  const end = operations[finding.culprit ?? -1]?.completed ?? Infinity;
  if (end === Infinity) return operations;
  const early = new Set<number>();
  for (const { process, invoked } of operations) if (invoked < end) early.add(process);
  return operations.filter(({ process }) => early.has(process));
}

/** A client gets a new name after each timeout, so most lanes of a long test are empty around its violation. */
function withoutEmptyLanes(
  operations: readonly DiagramOperation[],
  history: DiagramHistory,
): readonly DiagramOperation[] {
  if (operations.length <= NEARBY_OPERATIONS) return operations;
  const clients = new Set(nearestToProof(operations, history, NEARBY_OPERATIONS).map(({ process }) => process));
  return operations.filter(({ process }) => clients.has(process));
}

function nearestToProof(
  operations: readonly DiagramOperation[],
  { finding, outages = [] }: DiagramHistory,
  operationsMax: number,
): readonly DiagramOperation[] {
  const proof = new Set(finding.proof.map(({ operation }) => operation));
  const proofOperations = operations.filter(({ id }) => proof.has(id));
  const [worst] = outages;
  const outageEdges = (worst === undefined ? [] : [worst.fromMs, worst.untilMs]).flatMap(
    (ms) => operations.findLast(({ invokedNs = 0 }) => invokedNs <= ms * 1e6) ?? [],
  );
  const moments = [...proofOperations, ...outageEdges].map(({ invoked }) => invoked).sort((a, b) => a - b);
  const keys = new Set(proofOperations.map(({ key }) => keyOf(key)));
  const ranks = Float64Array.from(operations, ({ id, key, invoked }) => {
    if (proof.has(id)) return -1;
    return distanceTo(moments, invoked) + (keys.size > 0 && !keys.has(keyOf(key)) ? OTHER_KEY_PENALTY : 0);
  });
  const sorted = ranks.toSorted();
  const last = sorted[operationsMax - 1] ?? 0;
  // Ties get only the room that the better ranks leave, so that they cannot displace the end of the proof.
  let ties = operationsMax - sorted.indexOf(last);
  return operations.filter((_, index) => (ranks[index] === last ? ties-- > 0 : (ranks[index] ?? 0) < last));
}

export function keyOf(key: unknown): unknown {
  return typeof key === 'object' && key !== null ? JSON.stringify(key) : (key ?? null);
}

/** The distance to the nearest of the sorted moments, or to the start if there are none. */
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
