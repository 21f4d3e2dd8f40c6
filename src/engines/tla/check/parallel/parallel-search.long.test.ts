import { describe, expect, test } from 'vitest';
import { type Budget, stepBudget } from '../../../../kernel/budget.ts';
import type { ToolThread } from '../../../../kernel/call-services.ts';
import { ByteReader, ByteWriter } from '../../../model-checker/explore/checkpoint-codec.ts';
import type { Specification } from '../../names/specification.ts';
import { SpecificationCheck } from '../check-specification.ts';
import type { SearchLimits } from '../search.ts';
import { specificationOf } from '../testdata/read-model.ts';
import { createSearchWorker, type WorkerMessage } from './search-worker.ts';
import { CASES, HOLDS, LIMITS, resultOf, sequentialResult, specificationFor, THRESHOLDS } from './testdata/cases.ts';

interface Options {
  readonly count?: number;
  readonly limits?: SearchLimits;
  readonly steps?: number;
  readonly saved?: ByteReader;
  /** Decides whether a worker crashes after it has run a task. */
  readonly crashes?: (kind: string) => boolean;
  readonly workerSpecification?: Specification;
}

/**
 * Runs the workers on this thread. A worker starts its task while another thread is in the middle of a chunk, so later
 * chunks overtake earlier ones, as with real threads.
 */
async function checkInterleaved(specification: Specification, options: Options = {}) {
  const { count = 3, limits = LIMITS, steps = Number.MAX_SAFE_INTEGER, saved, crashes } = options;
  const waiting: (() => void)[] = [];
  const tasks: string[] = [];
  const preempting = (inner: Budget): Budget => ({
    spend: (cost) => {
      waiting.shift()?.();
      return inner.spend(cost);
    },
    get exhausted() {
      return inner.exhausted;
    },
    stepsSpent: 0,
  });
  const start = (): ToolThread => {
    const budget = preempting(stepBudget(Number.MAX_SAFE_INTEGER));
    const handle = createSearchWorker(options.workerSpecification ?? specification, budget);
    const run = (message: WorkerMessage): unknown => {
      const result = handle(message);
      const kind = 'task' in message ? message.task.kind : 'compile';
      tasks.push(kind);
      if (crashes?.(kind) === true) throw new Error('out of memory');
      return result;
    };
    const call = (message: unknown): Promise<unknown> =>
      new Promise((resolve) => {
        const copy = structuredClone(message) as WorkerMessage;
        waiting.push(() => resolve(new Promise((done) => done(run(copy)))));
        queueMicrotask(() => waiting.shift()?.());
      });
    return { call, close: async () => {} };
  };
  const check = new SpecificationCheck(specification, limits, saved);
  const receive = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  const source = { count, start, receive, thresholds: THRESHOLDS };
  const { outcome, notes } = await check.runInParallel(preempting(stepBudget(steps)), source);
  return { check, outcome, notes, tasks, result: resultOf(check, outcome) };
}

/** Each state has new values, so both hash tables grow. */
const GRID = specificationOf(String.raw`---- MODULE Test ----
EXTENDS Naturals
VARIABLE p
Init == p \in {<<x, 0, <<x>> >> : x \in 0..2999}
Next == \E d \in {0, 1} : LET x == (p[1] + d) % 3000  y == (p[2] + 1) % 8 IN p' = <<x, y, <<x, y>> >>
====`);

let cachedGridResult: ReturnType<typeof sequentialResult> | undefined;

function gridResult(): ReturnType<typeof sequentialResult> {
  cachedGridResult ??= sequentialResult(GRID, LIMITS);
  return cachedGridResult;
}

describe('the parallel search gives the result of the sequential search', () => {
  test.each(CASES)('with $name', async ({ configuration, expected, ...each }) => {
    const specification = specificationFor(configuration);
    const limits = { ...LIMITS, ...each.limits };
    const { result, tasks } = await checkInterleaved(specification, { limits });
    expect(result).toEqual(sequentialResult(specification, limits));
    expect(result.summary).toBe(expected);
    expect(tasks).toContain(/Fair/.test(configuration) ? 'edges' : 'expand');
  });

  test.each(['compile', 'expand', 'commit', 'grow-states', 'grow-values'])('if a worker fails in %s', async (kind) => {
    let crashed = 0;
    const { result, notes } = await checkInterleaved(GRID, { crashes: (each) => each === kind && crashed++ === 0 });
    expect(notes).toEqual(['A worker failed, and the search continued without it: out of memory.']);
    expect(result).toEqual(gridResult());
  });

  test('if a worker has compiled other values', async () => {
    const specification = specificationFor(HOLDS.configuration);
    const workerSpecification = specificationFor(HOLDS.configuration, 3);
    const { result, notes } = await checkInterleaved(specification, { workerSpecification });
    expect(notes.join()).toContain('A worker failed');
    expect(result).toEqual(sequentialResult(specification, LIMITS));
  });

  test('across checkpoints, whatever the number of workers before and after', async () => {
    let saved: ByteReader | undefined;
    for (const count of [3, 1, 2]) {
      const { check, outcome } = await checkInterleaved(GRID, { count, steps: 15_000, ...(saved && { saved }) });
      expect(outcome.stop?.limit.kind).toBe('steps');
      const into = new ByteWriter(2 ** 24);
      check.save(into);
      saved = new ByteReader(into.written);
    }
    const { result } = await checkInterleaved(GRID, { ...(saved && { saved }) });
    expect(result).toEqual(gridResult());
  });
});

describe('a search that cannot use its workers says why', () => {
  const spec = 'SPECIFICATION Spec CHECK_DEADLOCK FALSE';
  test.each([
    ['calls TLCSet', `${spec} INVARIANT Counting POSTCONDITION Report`, {}],
    ['TLCCache', `${spec} INVARIANT Caching`, {}],
    ['random operators', `${spec} INVARIANT Random`, {}],
    ['depth-first', spec, { isDepthFirst: true }],
    ['memory limit', spec, { bytesMax: 2 ** 23 }],
  ])('%s', async (reason, configuration, overrides) => {
    const specification = specificationFor(configuration);
    const limits = { ...LIMITS, ...overrides };
    const { result, notes } = await checkInterleaved(specification, { limits });
    expect(notes).toEqual([expect.stringContaining(reason)]);
    expect(result).toEqual(sequentialResult(specification, limits));
  });
});

test('the memory limit covers the shared memory', async () => {
  const growing = specificationOf(String.raw`---- MODULE Test ----
EXTENDS Naturals
VARIABLE f
Init == f \in {[i \in 1..2000 |-> x] : x \in 1..20}
Next == f' = [f EXCEPT ![1] = @ + 1]
====`);
  const limits = { ...LIMITS, bytesMax: 2 ** 25 };
  const { outcome, tasks } = await checkInterleaved(growing, { limits });
  expect(tasks).toContain('expand');
  expect(outcome.stop?.limit.kind).toBe('memory');
  expect(outcome.counts.distinct * 8000).toBeLessThan(limits.bytesMax);
});

test('a small search starts no thread', async () => {
  const start = (): never => expect.unreachable();
  const check = new SpecificationCheck(specificationFor(HOLDS.configuration), LIMITS);
  const source = { count: 8, start, receive: async () => {} };
  const { outcome, notes } = await check.runInParallel(stepBudget(Number.MAX_SAFE_INTEGER), source);
  expect([outcome.verdict, notes]).toEqual(['holds', []]);
});
