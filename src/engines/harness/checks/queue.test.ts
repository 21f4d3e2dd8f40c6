import { expect, test } from 'vitest';
import { itemAt } from '../../../kernel/invariant.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Outcome } from '../../histories/history.ts';
import type { ClientOperation } from '../operation-log.ts';
import { operations, recordedRun } from '../testdata/recorded-run.ts';
import { checkQueue, queueNotes } from './queue.ts';

const enqueue = (value: number, outcome: Outcome = 'ok', atMs = 0) =>
  operations(1, atMs, { f: 'enqueue', input: { value }, outcome });
const dequeue = (value: number | null, outcome: Outcome = 'ok', fields = {}) =>
  operations(1, 10, { f: 'dequeue', outcome, ...(outcome === 'ok' && { output: { value, ...fields } }) });

function drained(...history: ClientOperation[][]) {
  const final = dequeue(null);
  return recordedRun({ workload: 'queue', operations: [...history.flat(), ...final], conclusion: { final } });
}

type Call = readonly [isEnqueue: boolean, value: number, outcome: Outcome];

/** Executes the calls on a bag, with every possible effect of the indeterminate ones. The bag must end empty. */
function isPossible([call, ...rest]: readonly Call[], bag: readonly number[]): boolean {
  if (call === undefined) return bag.length === 0;
  const [isEnqueue, value, outcome] = call;
  if (outcome !== 'ok' && isPossible(rest, bag)) return true;
  if (outcome === 'failed') return false;
  if (isEnqueue) return isPossible(rest, [...bag, value]);
  return bag.some((each, index) => (outcome === 'open' || each === value) && isPossible(rest, bag.toSpliced(index, 1)));
}

test('agrees with an exhaustive search', () => {
  const rng = createPrng(1);
  const outcome = (): Outcome => itemAt(['ok', 'ok', 'open', 'failed'] as const, rng.nextInt(4));
  const kinds = new Set<string | undefined>();
  for (let round = 0; round < 1_000; round++) {
    const calls = [
      ...[0, 1, 2].map((value): Call => [true, value, outcome()]),
      ...Array.from({ length: rng.nextInt(5) }, (): Call => [false, rng.nextInt(4), outcome()]),
    ];
    const [finding] = checkQueue(
      drained(...calls.map(([isEnqueue, ...rest]) => (isEnqueue ? enqueue : dequeue)(...rest))),
    );
    expect(finding === undefined, JSON.stringify(calls)).toBe(isPossible(calls, []));
    kinds.add(finding?.kind);
  }
  expect(kinds).toEqual(new Set([undefined, 'lost', 'duplicated', 'wrong-answer']));
});

test('a marked redelivery and an excused loss are allowed, and noted', () => {
  const run = drained(enqueue(1), enqueue(2), dequeue(1, 'ok', { redelivered: true }), dequeue(1), dequeue(0, 'open'));
  expect(checkQueue(run)).toEqual([]);
  expect(queueNotes(run).join(' ')).toMatch(/No client received 1 acknowledged message.* 1 dequeue returned/);
});

test('only a complete drain after the acknowledgment shows a loss', () => {
  expect(checkQueue(drained(enqueue(1, 'ok', 20)))).toEqual([]);
  const conclusion = { final: dequeue(null), isUnfinished: true } as const;
  expect(checkQueue(recordedRun({ operations: enqueue(1), conclusion }))).toEqual([]);
});
