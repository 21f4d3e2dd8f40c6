/**
 * Checks that no acknowledged element is lost and no unexpected element appears, for queues that are drained at the end
 * and for replicated sets. Reordering, duplicates and stale reads are allowed (Jepsen's `total-queue` and `set-full`).
 *
 * - Queue: an element is lost if its enqueue was acknowledged before the last drain began and it was never dequeued.
 * - Set: an element is lost if its add was acknowledged before the last read began and that read lacks it.
 *
 * Linear in the size of the history.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Operation, Value } from '../history.ts';
import { isList, show } from '../values.ts';
import { failModelMismatch } from './actions.ts';

const ADDS: ReadonlySet<string> = new Set(['enqueue', 'enq', 'offer', 'add', 'insert', 'broadcast']);
const READS: ReadonlySet<string> = new Set(['read', 'get', 'elements']);

export interface Losses {
  /** Number of acknowledged elements. */
  readonly acknowledged: number;
  readonly lost: readonly Operation[];
  /**
   * Acknowledged elements that were never observed, but after which no read or drain began, so a loss is undetectable.
   */
  readonly unverified: readonly Operation[];
  /** Reads or takes that returned an element that was never added. */
  readonly unexpected: readonly { readonly operation: Operation; readonly element: Value }[];
  /** Number of open takes. Each may have consumed an element that appears lost. */
  readonly openTakes: number;
  /** Number of successful reads, takes and drains. */
  readonly completedReads: number;
  readonly isDrained: boolean;
}

/** Whether the history is from a drained-queue or broadcast test. */
export function isLossTest(operations: readonly Operation[]): boolean {
  return operations.some(({ f }) => f === 'drain' || f === 'broadcast');
}

export function findLosses(operations: readonly Operation[]): Losses {
  const attempted = new Map<string, Operation>();
  for (const operation of operations) {
    if (!ADDS.has(operation.f)) continue;
    const name = canonicalJson(operation.input);
    // An element added twice counts as acknowledged if either add was.
    if (attempted.get(name)?.outcome !== 'ok') attempted.set(name, operation);
  }
  const takes = operations.filter(({ f }) => !ADDS.has(f));
  const completed = takes.filter(({ outcome }) => outcome === 'ok');
  const observations = completed.map((operation) => ({ operation, elements: elementsOf(operation) }));
  const unexpected = observations.flatMap(({ operation, elements }) => {
    const element = elements.find((each) => !attempted.has(canonicalJson(each)));
    return element === undefined ? [] : [{ operation, element }];
  });
  const acknowledged = [...attempted].filter(([, { outcome }]) => outcome === 'ok');
  const isSet = takes.every(({ f }) => READS.has(f));
  const lost = isSet ? lostFromSet(acknowledged, observations) : lostFromQueue(acknowledged, observations);
  return {
    acknowledged: acknowledged.length,
    lost,
    unverified: unverifiedOf(acknowledged, observations, isSet),
    unexpected,
    openTakes: isSet ? 0 : takes.filter(({ outcome }) => outcome === 'open').length,
    completedReads: completed.length,
    isDrained: isSet || completed.some(({ f }) => f === 'drain'),
  };
}

type Observations = readonly { readonly operation: Operation; readonly elements: readonly Value[] }[];
type NamedAdds = readonly (readonly [name: string, operation: Operation])[];

function elementsOf(operation: Operation): readonly Value[] {
  const { f, output } = operation;
  if (output === null) return [];
  if (!READS.has(f) && f !== 'drain') return output === 'empty' || output === 'exhausted' ? [] : [output];
  if (isList(output)) return output;
  return failModelMismatch(operation, `${f} must return a list`, {
    received: show(output),
    expected: 'a list of elements',
    nextStep: 'check which model the history is for',
  });
}

function unverifiedOf(acknowledged: NamedAdds, observations: Observations, isSet: boolean): Operation[] {
  const lastRead = observations.reduce(
    (last, { operation: { f, invoked } }) => (isSet || f === 'drain' ? Math.max(last, invoked) : last),
    -1,
  );
  const late = acknowledged.filter(([, put]) => put.completed > lastRead);
  if (late.length === 0) return [];
  const observed = new Set(observations.flatMap(({ elements }) => elements.map((element) => canonicalJson(element))));
  return late.flatMap(([name, put]) => (observed.has(name) ? [] : [put]));
}

function lostFromQueue(acknowledged: NamedAdds, observations: Observations): Operation[] {
  const taken = new Set(observations.flatMap(({ elements }) => elements.map((element) => canonicalJson(element))));
  const lastDrain = Math.max(
    -1,
    ...observations.flatMap(({ operation: { f, invoked } }) => (f === 'drain' ? [invoked] : [])),
  );
  return acknowledged.flatMap(([name, put]) => (put.completed < lastDrain && !taken.has(name) ? [put] : []));
}

/** An element is lost if the last read to begin lacks it, although its add completed before that read. */
function lostFromSet(acknowledged: NamedAdds, observations: Observations): Operation[] {
  const reads = [...observations].sort((a, b) => a.operation.invoked - b.operation.invoked);
  const lastObserved = new Map<string, number>();
  for (const { operation, elements } of reads) {
    for (const element of elements) lastObserved.set(canonicalJson(element), operation.invoked);
  }
  const lastRead = reads.at(-1)?.operation.invoked ?? -1;
  return acknowledged.flatMap(([name, add]) => {
    const isLost = add.completed < lastRead && (lastObserved.get(name) ?? -1) < lastRead;
    return isLost ? [add] : [];
  });
}
