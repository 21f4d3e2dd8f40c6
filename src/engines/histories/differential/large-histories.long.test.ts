/**
 * Histories too large for brute force, with more transactions or concurrent operations than fit in one machine word.
 * Each is a small random history with a known verdict, padded with operations that cannot change the verdict.
 */
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { History, Operation, Value } from '../history.ts';
import { DepthFirstSearch } from '../linearizability/depth-first-search.ts';
import { FrontierSearch } from '../linearizability/frontier-search.ts';
import { LinearizabilityStream } from '../linearizability/linearizability-stream.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { decisionProblem } from '../linearizability/search-problem.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import { checkTransactions } from '../transactions/check-transactions.ts';
import { someCommitOrder } from '../transactions/testdata/every-commit-order.ts';
import { randomTransactions, type TransactionShape } from '../transactions/testdata/random-transactions.ts';
import { REAL_TIME, REFERENCE_OBJECTS, recordHistory, verdictByDefinition } from './testdata/reference-objects.ts';

const EVENTS_PER_PART = 1000;

/** Concatenates the histories, giving each its own processes. */
function concatenated(parts: readonly (readonly Operation[])[]): History {
  const processes: string[] = [];
  const operations = parts.flatMap((part, index) => {
    const first = processes.length;
    for (let process = 0; part.some((each) => each.process >= process); process++)
      processes.push(`${index}.${process}`);
    const shift = index * EVENTS_PER_PART;
    return part.map((each) => ({
      ...each,
      process: first + each.process,
      invoked: shift + each.invoked,
      completed: shift + each.completed,
    }));
  });
  return { operations: operations.map((each, id) => ({ ...each, id, invokedLine: id + 1 })), processes, remarks: [] };
}

describe.each(['rw-register', 'list-append'] as const)('%s', (workload) => {
  const shape: TransactionShape = {
    workload,
    transactions: 5,
    processes: 3,
    keys: 2,
    microOperationsMax: 2,
    wrongInTen: 6,
    failedInTen: 0,
    openInTen: 0,
  };
  const onOwnKeys = ({ operations }: History, part: number): Operation[] => {
    const renamed = (micros: Value): Value =>
      (micros as [string, number, Value][]).map(([verb, key, value]) => [verb, 10 * part + key, value]);
    return operations.map((each) => ({ ...each, input: renamed(each.input), output: renamed(each.output) }));
  };

  test.each(['read-atomic', 'prefix', 'snapshot-isolation', 'serializable'] as const)(
    'independent groups of transactions satisfy %s exactly if each group does',
    (consistency) => {
      const rng = createPrng(3);
      const pool = Array.from({ length: 150 }, () => randomTransactions(rng, shape));
      const valid = pool.filter((history) => someCommitOrder(history, consistency, 'none'));
      const invalid = pool.filter((history) => !valid.includes(history));
      for (let run = 0; run < 16; run++) {
        const parts = Array.from({ length: 15 }, () => valid[rng.nextInt(valid.length)]!);
        if (run % 2 === 1) parts[rng.nextInt(parts.length)] = invalid[rng.nextInt(invalid.length)]!;
        const { verdict } = checkTransactions(
          concatenated(parts.map(onOwnKeys)),
          { workload, consistency },
          stepBudget(1e8),
        );
        expect(verdict, `run ${run}`).toBe(run % 2 === 1 ? 'violated' : 'holds');
      }
    },
  );
});

function streamed({ operations }: History, spec: ModelSpec): string {
  const stream = new LinearizabilityStream(spec, stepBudget(1e8));
  const events = operations.flatMap((operation) => [
    { time: operation.invoked, send: () => stream.invoke(operation) },
    { time: Math.min(operation.completed, 2 ** 29), send: () => stream.complete(operation) },
  ]);
  for (const { send } of events.sort((a, b) => a.time - b.time)) send();
  return stream.finish().verdict;
}

const operation = (f: string, input: Value, process: number, invoked: number, completed: number): Operation => ({
  id: 0,
  process,
  f,
  key: undefined,
  input,
  output: null,
  outcome: completed === Infinity ? 'open' : 'ok',
  invoked,
  completed,
  invokedLine: 0,
});

test.each([30, 62, 140])('%i open compare-and-sets that can never succeed do not change the verdict', (count) => {
  const rng = createPrng(count);
  const padding = Array.from({ length: count }, (_, index) =>
    operation('cas', [-1 - index, 1], index, index, Infinity),
  );
  for (let run = 0; run < 25; run++) {
    const object = REFERENCE_OBJECTS['cas-register']!(rng);
    const { operations } = recordHistory(rng, object, 7);
    const history = concatenated([padding, operations]);
    const model = modelOf(object.spec);
    const problem = () => decisionProblem(interpretAll(history.operations, model), model);
    const verdicts = [
      new FrontierSearch(problem()).advance(1e7),
      new DepthFirstSearch(problem()).advance(1e7),
      streamed(history, object.spec),
    ];
    expect(verdicts, `run ${run}`).toEqual(new Array(3).fill(verdictByDefinition(object, operations, REAL_TIME)));
  }
});

test.each([
  [-1, 'holds'],
  [-2, 'violated'],
])('a stream evicts old states but keeps an open write: a final read of %i %s', (output, verdict) => {
  const writes = Array.from({ length: 10_000 }, (_, index) =>
    operation('write', index, 1, 2 * index + 1, 2 * index + 2),
  );
  const operations = [
    operation('write', -1, 0, 0, Infinity),
    ...writes,
    { ...operation('read', null, 1, 1e5, 1e5 + 1), output },
  ];
  expect(streamed(concatenated([operations]), { name: 'register' })).toBe(verdict);
});
