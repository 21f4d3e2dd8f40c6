/** Histories beyond the limits of the version-order search, of the vector clocks and of the edges of one key. */
import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { History, Operation, Value } from '../history.ts';
import { checkTransactions, type DecidedModel } from './check-transactions.ts';
import { randomTransactions } from './testdata/random-transactions.ts';
import type { Workload } from './transaction-table.ts';

type Transaction = readonly [process: number, ...micros: Value[]];

/** Appends transactions that do not overlap. */
function extended(transactions: readonly Transaction[], before: readonly Operation[] = []): History {
  const added = transactions.map(([process, ...micros], index): Operation => {
    const id = before.length + index;
    const times = { invoked: 2 * id, completed: 2 * id + 1, invokedLine: id + 1 };
    return { id, process, f: 'txn', key: undefined, input: micros, output: micros, outcome: 'ok', ...times };
  });
  const operations = [...before, ...added];
  const count = operations.reduce((most, { process }) => Math.max(most, process + 1), 0);
  return { operations, processes: Array.from({ length: count }, (_, index) => `${index}`), remarks: [] };
}

const repeat = (length: number, create: (index: number) => Transaction): Transaction[] =>
  Array.from({ length }, (_, index) => create(index));

const verdictOf = (history: History, consistency: DecidedModel, workload: Workload = 'rw-register'): string =>
  checkTransactions(history, { workload, consistency }, stepBudget(1e9)).verdict;

/** The reader sees one write of a transaction, and an older version of its other key. */
const FRACTURED_READ: readonly Transaction[] = [
  [0, ['w', 'x', 1], ['w', 'y', 1]],
  [0, ['r', 'x', 1], ['w', 'x', 2], ['w', 'y', 2]],
  [1, ['r', 'x', 2], ['r', 'y', 1]],
];
const MANY_WRITERS = repeat(2_100, (index) => [100, ['w', 'padding', index]]);
const MANY_SESSIONS = repeat(8_100, (index) => [100 + index, ['w', `padding ${index}`, 1]]);

describe.each<[DecidedModel, DecidedModel, readonly Transaction[]]>([
  ['serializable', 'read-atomic', MANY_WRITERS],
  ['snapshot-isolation', 'read-atomic', MANY_WRITERS],
  ['strong-session-serializable', 'causal', MANY_WRITERS],
  ['causal', 'read-atomic', MANY_SESSIONS],
])('%s beyond its limit', (model, weaker, padding) => {
  it('is violated by a fractured read', () => {
    expect(verdictOf(extended([...FRACTURED_READ, ...padding]), model)).toBe('violated');
  });

  it(`is violated if ${weaker} is, and only if the small history is`, () => {
    const rng = createPrng(11);
    const shape = { transactions: 8, processes: 3, keys: 2, microOperationsMax: 3, failedInTen: 0, openInTen: 1 };
    const verdicts = new Set<string>();
    for (let index = 0; index < 60; index++) {
      const small = randomTransactions(rng, { ...shape, workload: 'rw-register', wrongInTen: 1 });
      const verdict = verdictOf(extended(padding, small.operations), model);
      if (verdictOf(small, weaker) === 'violated') expect(verdict).toBe('violated');
      else if (verdict !== 'unknown') expect(verdict).toBe(verdictOf(small, model));
      verdicts.add(verdict);
    }
    expect(verdicts.size).toBeGreaterThan(1);
  });
});

describe.each([
  ['rw-register', 'w', null],
  ['list-append', 'append', []],
] as const)('%s with more than a million pairs of a read and a missed write', (workload, verb, empty) => {
  const writes = repeat(1_100, (index) => [index % 2, [verb, 'x', index]]);
  const reads = repeat(1_100, () => [2, ['r', 'x', empty]]);

  it.each<[string, DecidedModel, string, readonly Transaction[]]>([
    ['reads before the writes', 'strict-serializable', 'unknown', [...reads, ...writes]],
    ['reads after the writes', 'strict-serializable', 'violated', [...writes, ...reads]],
    ['reads after the writes', 'strong-session-serializable', 'unknown', [...writes, ...reads]],
    ['a read by a writer', 'strong-session-serializable', 'violated', [...writes, ...reads, [1, ['r', 'x', empty]]]],
  ])('%s give %s: %s', (_, model, verdict, transactions) => {
    expect(verdictOf(extended(transactions), model, workload)).toBe(verdict);
  });
});
