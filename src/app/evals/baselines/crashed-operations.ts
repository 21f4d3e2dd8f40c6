/**
 * Checks each read in isolation: its value must come from a write that was not definitely overwritten before the read.
 */
import { type Baseline, jsonLines } from './baseline.ts';

interface Operation {
  readonly f: string;
  readonly key: string;
  readonly input?: number | readonly [number, number];
  readonly output?: number;
  readonly start_ns: number;
  readonly end_ns?: number;
  readonly outcome: string;
}

const START: Operation = { f: 'write', key: '', input: 0, start_ns: -2, end_ns: -1, outcome: 'ok' };

export const crashedOperationsBaseline: Baseline = ({ files }) => {
  const operations = jsonLines<Operation>(files['history.jsonl']);
  for (const key of new Set(operations.map((each) => each.key))) {
    const keyOperations = [START, ...operations.filter((each) => each.key === key)];
    const changes = keyOperations.filter(({ f, outcome }) => f !== 'read' && outcome !== 'failed');
    const observations = keyOperations.flatMap((each) => {
      if (each.f === 'read') return [{ each, value: each.output }];
      return each.f === 'cas' && each.outcome === 'ok' ? [{ each, value: (each.input as [number, number])[0] }] : [];
    });
    if (observations.some(({ each, value }) => !changes.some((change) => mayObserve(change, each, value, changes))))
      return { key };
  }
  return { key: 'none' };
};

function mayObserve(change: Operation, read: Operation, value: unknown, changes: readonly Operation[]): boolean {
  const written = Array.isArray(change.input) ? (change.input as readonly number[])[1] : change.input;
  if (change === read || written !== value || change.start_ns > (read.end_ns ?? Infinity)) return false;
  const endNs = change.end_ns ?? Infinity;
  return !changes.some((other) => other.start_ns > endNs && (other.end_ns ?? Infinity) < read.start_ns);
}
