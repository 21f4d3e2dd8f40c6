import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { attempt } from '../../../kernel/failure.ts';
import type { History, Operation, Value } from '../history.ts';
import type { ModelSpec } from '../models/catalog.ts';
import { checkLinearizability } from './linearizability.ts';
import { LinearizabilityStream } from './linearizability-stream.ts';
import { possibleFinalStates, possibleResults } from './possible-outcomes.ts';
import { EventFeed } from './testdata/event-feed.ts';

type Call = readonly [process: number, f: string, input: Value, output: Value, invoked: number, completed?: number];

function historyOf(...calls: readonly Call[]): History {
  const operations = calls.map(([process, f, input, output, invoked, completed = Infinity], id): Operation => {
    const outcome = completed === Infinity ? 'open' : 'ok';
    return { id, process, f, key: undefined, input, output, outcome, invoked, completed, invokedLine: invoked + 1 };
  });
  return { operations, processes: ['a', 'b', 'c', 'd', 'e'], remarks: [] };
}

const REGISTER: ModelSpec = { name: 'register' };
const check = (history: History, spec: ModelSpec, steps = 1e6) =>
  checkLinearizability(history, spec, {}, stepBudget(steps));

describe('the result', () => {
  it('reports the culprit, the possible states and their writers, the previous operation and a linearized prefix', () => {
    const history = historyOf([0, 'write', 1, null, 0, 1], [1, 'write', 2, null, 2, 3], [2, 'read', null, 1, 4, 5]);
    const [, second, stale] = history.operations;
    expect(check(history, REGISTER)).toEqual({
      verdict: 'violated',
      model: 'register',
      operations: 3,
      partitions: 1,
      decidedBy: [{ algorithm: 'zones', partitions: 1 }],
      peakConfigurations: 0,
      violation: {
        key: undefined,
        culprit: stale,
        sentence: 'process c read 1 (line 5), but at that point the value had to be 2 (written by process b)',
        isLocated: true,
        isUnwritten: false,
        states: [{ state: '2', why: 'the operation would have returned 2', writers: [second] }],
        previousOk: second,
        longestPrefix: [0, 1],
        operations: history.operations,
      },
    });
  });

  it('lists the possible states after concurrent appends that were overwritten unread', () => {
    const appends = Array.from(
      { length: 10 },
      (_, index): Call => [index, 'append', `${index}`, null, index, 10 + index],
    );
    const history = historyOf(
      ...appends,
      [0, 'put', 'a', null, 20, 21],
      [0, 'get', null, 'a', 22, 23],
      [0, 'append', 'b', null, 24, 26],
      [1, 'append', 'c', null, 25, 27],
      [0, 'get', null, 'a', 28, 29],
    );
    const { violation } = check(history, { name: 'kv', initial: '' });
    expect(violation?.states.map(({ state }) => state).sort()).toEqual(['abc', 'acb']);
  });

  it('holds for an empty history', () => {
    expect(check(historyOf(), REGISTER)).toMatchObject({ verdict: 'holds', partitions: 0 });
  });

  it('checks keys independently and reports the violated key', () => {
    const good = historyOf([0, 'write', 1, null, 0, 1], [0, 'read', null, 1, 2, 3]).operations;
    const bad = historyOf([1, 'write', 1, null, 4, 5], [1, 'read', null, null, 6, 7]).operations;
    const operations = [...good.map((each) => ({ ...each, key: 'x' })), ...bad.map((each) => ({ ...each, key: 'y' }))];
    const numbered = operations.map((operation, id) => ({ ...operation, id }));
    const result = check({ operations: numbered, processes: ['a', 'b'], remarks: [] }, REGISTER);
    expect(result).toMatchObject({ verdict: 'violated', partitions: 2, violation: { key: 'y' } });
    expect(result.violation!.sentence).toContain('at that point y had to be 1');
  });

  it('is unknown when the budget runs out, with the cause and advice', () => {
    // Only a search shows that even additions give no odd sum.
    const open = Array.from({ length: 14 }, (_, index): Call => [index, 'add', 2 << index, null, index]);
    const history = historyOf(...open, [20, 'read', null, 2 ** 14 + 1, 100, 101]);
    expect(check(history, { name: 'counter' }, 3000)).toMatchObject({
      verdict: 'unknown',
      unknown: {
        cause: 'steps',
        overlapping: 15,
        open: 14,
        advice: expect.stringContaining('14 operations never completed'),
      },
    });
    expect(check(history, { name: 'counter' }, 1e8).verdict).toBe('violated');
  });

  it('is unknown when memory runs out', () => {
    const open = Array.from({ length: 18 }, (_, index): Call => [index, 'add', 2 << index, null, index]);
    const history = historyOf(...open, [20, 'read', null, 2 ** 18 + 1, 100, 101]);
    const result = checkLinearizability(history, { name: 'counter' }, { bytesMax: 1e6 }, stepBudget(1e8));
    expect(result).toMatchObject({ verdict: 'unknown', unknown: { cause: 'memory' } });
  });

  it('treats a failed compare-and-set as an observation only with failedCasObserves', () => {
    const write = historyOf([0, 'write', 1, null, 0, 1], [1, 'cas', [1, 2], null, 2, 3]);
    const operations = write.operations.map((each) =>
      each.f === 'cas' ? { ...each, outcome: 'failed' as const } : each,
    );
    const history = { ...write, operations };
    expect(check(history, { name: 'cas-register' }).verdict).toBe('holds');
    const result = check(history, { name: 'cas-register', failedCasObserves: true });
    expect(result.violation!.sentence).toBe(
      'process b found something other than 1 (line 3), but at that point the value had to be 1 (written by process a)',
    );
  });
});

describe('an operation that does not match the model', () => {
  it.each<[string, ModelSpec, Call]>([
    ['an unknown operation', REGISTER, [0, 'enqueue', 1, null, 6, 7]],
    ['a compare-and-set with one value', { name: 'cas-register' }, [0, 'cas', 1, null, 6, 7]],
    ['a counter read that returns a string', { name: 'counter' }, [0, 'read', null, 'many', 6, 7]],
    ['a malformed transaction', { name: 'list-append' }, [0, 'txn', 'x', null, 6, 7]],
    [
      'an operation without a row',
      { name: 'table', initial: 'a', rows: [{ from: 'a', f: 'go', to: 'a' }] },
      [0, 'stop', null, null, 6, 7],
    ],
  ])('fails with the line number: %s', (_, spec, calls) => {
    const failed = attempt(() => check(historyOf(calls), spec));
    expect(failed).toMatchObject({ ok: false, failure: { code: 'input/invalid', path: 'line 7' } });
  });
});

describe('possible outcomes', () => {
  const history = historyOf(
    [0, 'write', 1, null, 0, 1],
    [1, 'write', 2, null, 2],
    [2, 'read', null, null, 3],
    [3, 'write', 3, null, 4, 5],
    [4, 'read', null, 3, 6, 7],
  );

  it('an open read may return the value from any linearization', () => {
    expect(possibleResults(history, REGISTER, 2, stepBudget(1e6))).toEqual({ results: [1, 3, 2], isComplete: true });
  });

  it('a completed read may return any value consistent with the other operations', () => {
    expect(possibleResults(history, REGISTER, 4, stepBudget(1e6))).toEqual({ results: [3, 2], isComplete: true });
  });

  it('a counter read may include an open increment', () => {
    const counted = historyOf([0, 'inc', null, null, 0, 1], [1, 'inc', null, null, 2], [2, 'read', null, 1, 3, 4]);
    const result = possibleResults(counted, { name: 'counter' }, 2, stepBudget(1e6));
    expect(result).toEqual({ results: [1, 2], isComplete: true });
  });

  it('an open write may have taken effect last', () => {
    const [result] = possibleFinalStates(history, REGISTER, stepBudget(1e6));
    expect(result).toMatchObject({ outcome: 'all', states: [{ value: 3 }, { value: 2 }] });
  });

  it('a non-linearizable history has no final state', () => {
    const wrong = historyOf([0, 'write', 1, null, 0, 1], [1, 'read', null, null, 2, 3]);
    expect(possibleFinalStates(wrong, REGISTER, stepBudget(1e6))).toEqual([
      { key: undefined, states: [], outcome: 'none' },
    ]);
  });
});

describe('a stream', () => {
  it('reports a violation once all earlier invocations are resolved, and keeps that verdict', () => {
    const feed = new EventFeed(new LinearizabilityStream(REGISTER, stepBudget(1e6)));
    const write = feed.invoke({ process: 0, f: 'write', key: 'x', input: 1 });
    const slow = feed.invoke({ process: 1, f: 'read', key: 'x', input: null });
    expect(feed.complete(write, 'ok').verdict).toBe('holds');
    const stale = feed.invoke({ process: 2, f: 'read', key: 'x', input: null });
    expect(feed.complete(stale, 'ok', null).verdict).toBe('holds');
    const result = feed.complete(slow, 'ok', 1);
    expect(result).toMatchObject({ verdict: 'violated', culprit: { id: stale }, states: ['1'] });
    const later = feed.invoke({ process: 2, f: 'read', key: 'x', input: null });
    expect(feed.complete(later, 'ok', 1)).toEqual(result);
  });

  it('uses bounded memory on a long stream of unique values', () => {
    const stream = new LinearizabilityStream(REGISTER, stepBudget(1e9));
    const feed = new EventFeed(stream);
    for (let value = 0; value < 20_000; value++) {
      const write = feed.invoke({ process: 0, f: 'write', key: undefined, input: value });
      const read = feed.invoke({ process: 1, f: 'read', key: undefined, input: null });
      feed.complete(write, 'ok');
      feed.complete(read, 'ok', value);
      if (stream.waiting > 0 || stream.statesHeld > 10_000)
        expect({ value, states: stream.statesHeld }).toBeUndefined();
    }
    const read = feed.invoke({ process: 1, f: 'read', key: undefined, input: null });
    expect(feed.complete(read, 'ok', 0)).toMatchObject({ verdict: 'violated', states: ['19999'] });
  });
});
