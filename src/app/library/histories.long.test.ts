import { describe, expect, test } from 'vitest';
import type { Model, Operation } from './api/histories.ts';
import { checkHistory, createRecorder } from './histories.ts';

/** One operation after another, each by its own process. */
const sequential = (...calls: Partial<Operation>[]): Operation[] =>
  calls.map((call, index) => ({ process: index, f: '', start_ns: 10 * index, end_ns: 10 * index + 5, ...call }));

const queue: Model<number[], number> = {
  initial: [],
  reads: ['size'],
  step: (items, { f, input }) => {
    if (f === 'size') return { state: items, output: items.length };
    if (f === 'take') return { output: items.shift(), state: items };
    return items.length < 2 ? { state: [...items, input] } : undefined;
  },
};

/** `flip` sets the state to either side, and only a `look` shows which. */
const coin: Model<string> = {
  initial: 'edge',
  step: (side, { f }) => (f === 'flip' ? [{ state: 'heads' }, { state: 'tails' }] : { state: side, output: side }),
};

describe('a custom model', () => {
  /** The oracle: tries every order of the operations, in which open ones may be left out. */
  function isLinearizable(remaining: readonly Operation[], items: readonly number[]): boolean {
    if (remaining.every(({ end_ns }) => end_ns === undefined)) return true;
    return remaining.some((next) => {
      if (remaining.some(({ end_ns = Infinity }) => end_ns < next.start_ns)) return false;
      if (next.f === 'put' && items.length === 2) return false;
      const expected = { put: undefined, take: items[0], size: items.length }[next.f];
      if (next.end_ns !== undefined && next.output !== expected) return false;
      const after = { put: [...items, next.input as number], take: items.slice(1) }[next.f] ?? items;
      return isLinearizable(
        remaining.filter((other) => other !== next),
        after,
      );
    });
  }

  test('agrees with a search of all orders on random histories', async () => {
    let seed = 1;
    const below = (bound: number): number => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % bound;
    };
    const counts = { holds: 0, violated: 0, unknown: 0 };
    for (let round = 0; round < 150; round++) {
      const history = Array.from({ length: 5 }, (_, process): Operation => {
        const f = ['put', 'put', 'take', 'size'][below(4)]!;
        const start_ns = below(20);
        const started = { process, f, start_ns, ...(f === 'put' && { input: 1 + below(2) }) };
        if (below(5) === 0) return started;
        const output = { take: [undefined, 1, 2][below(3)], size: below(3) }[f];
        return { ...started, output, end_ns: start_ns + below(15) };
      });
      const { verdict } = await checkHistory({ history, model: queue });
      expect(verdict !== 'violated', JSON.stringify(history)).toBe(isLinearizable(history, []));
      counts[verdict] += 1;
    }
    expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(30);
  });

  test('receives names and values as they were recorded', async () => {
    const model: Model<unknown> = {
      initial: null,
      step: (state, { f, input }) => (f === 'Set_Pair' ? { state: input, output: null } : { state, output: state }),
    };
    const history = sequential(
      { f: 'Set_Pair', input: ['x', 'nil'], output: null },
      { f: 'read', output: ['x', 'nil'] },
    );
    expect(await checkHistory({ history, model })).toMatchObject({ verdict: 'holds' });
  });

  test('treats keys as separate objects, skips failed operations, and draws a violation', async () => {
    const history = sequential(
      { f: 'put', key: 'a', input: 1 },
      { f: 'put', key: 'b', input: 2, outcome: 'failed' },
      { f: 'take', key: 'b' },
      { f: 'size', key: 'a', output: 1 },
      { f: 'take', key: 'a', output: 2 },
    );
    expect(await checkHistory({ history: history.slice(0, 4), model: queue })).toMatchObject({ verdict: 'holds' });
    const { witness, page_html } = await checkHistory({ history, model: queue, include: ['page_html'] });
    expect(witness?.minimal_history.map(({ line }) => line)).toEqual([1, 5]);
    expect(witness?.possible_states).toEqual([{ state: '[1]', why_not: 'the operation would have returned 1' }]);
    expect(page_html).toContain('<html');
  });

  test.each([
    ['tails', 'holds'],
    ['heads', 'violated'],
  ])('may be nondeterministic: tails and then %s is %s', async (output, verdict) => {
    const history = sequential({ f: 'flip' }, { f: 'look', output: 'tails' }, { f: 'look', output });
    expect(await checkHistory({ history, model: coin })).toMatchObject({ verdict });
  });

  test.each([
    ['nothing is written', sequential({ f: 'size', output: 0 }, { f: 'take' })],
    ['the read precedes the write', sequential({ f: 'size', output: 0 }, { f: 'put', input: 1 })],
  ])('gives unknown if %s', async (_, history) => {
    expect(await checkHistory({ history, model: queue })).toMatchObject({ verdict: 'unknown' });
  });

  const limited = (initial: number, change: (f: string, input: number) => number, max = Infinity): Model<number> => ({
    initial,
    step: (count, { f, input }) => {
      const state = count + change(f, input as number);
      return state >= 0 && state <= max ? { state } : undefined;
    },
  });
  const permits = (f: string): number => (f === 'release' ? 1 : -1);
  const alternating: Model<string> = {
    initial: '',
    step: (seen, { f }) => (seen.endsWith('bab') && f === 'a' ? undefined : { state: (seen + f).slice(-3) }),
  };
  const calls = (...names: string[]) => sequential(...names.map((f) => ({ f, input: 5 })));

  test.each([
    ['a semaphore', limited(2, permits), calls('acquire', 'acquire', 'release', 'acquire')],
    ['a rate limiter', limited(1000, permits), calls('acquire', 'release', 'acquire')],
    ['a bounded queue', limited(0, () => 1, 100), calls('put', 'put')],
    ['an account', limited(500, (f, amount) => (f === 'deposit' ? amount : -amount)), calls('deposit', 'withdraw')],
    ['a model that rejects only after a mix of operations', alternating, calls('b', 'a')],
  ])('holds for %s whose limit the history does not reach', async (_, model, history) => {
    expect(await checkHistory({ history, model: model as Model<unknown> })).toMatchObject({ verdict: 'holds' });
  });

  test.each<[string, Model<unknown>['step']]>([
    ['has unbounded states', (state, { f }) => ({ state: [...(state as string[]), f] })],
    [
      'throws in distant states',
      (state) => ({ state: (state as []).length > 5 ? expect.fail() : [0, ...(state as [])] }),
    ],
  ])('gives unknown for a model that accepts everything and %s', async (_, step) => {
    const result = await checkHistory({ history: calls('a', 'b', 'a'), model: { initial: [], step } });
    expect(result).toMatchObject({ verdict: 'unknown' });
  });

  test.each<[string, object, RegExp]>([
    ['a Set as its state', { initial: new Set(), step: () => undefined }, /model\.initial.*instance of Set/],
    ['no step', { initial: 0 }, /missing \(at model\.step\)/],
    ['a step that returns a bare state', { initial: 0, step: () => 1 }, /got 1; expected \{ state, output\? \}/],
    ['an async step', { initial: 0, step: async () => ({ state: 1 }) }, /got a Promise/],
    ['a misspelled output', { initial: 0, step: () => ({ state: 1, ouput: 1 }) }, /did you mean "output"/],
    ['a step that throws', { initial: 0, step: () => JSON.parse('{') }, /threw an exception for flip.*SyntaxError/],
    ['a read that writes', { initial: 0, reads: ['look'], step: () => ({ state: 1 }) }, /look is listed as a read/],
    ['reads and nondeterminism', { ...coin, reads: ['look'] }, /requires a deterministic model/],
  ])('is rejected if it has %s', async (_, model, message) => {
    const history = sequential({ f: 'flip' }, { f: 'look', output: 'tails' });
    await expect(checkHistory({ history, model: model as Model<unknown> })).rejects.toThrow(message);
  });

  test('rejects settings that would have no effect', async () => {
    const check = { history: sequential({ f: 'flip' }), model: coin, consistency: 'causal' };
    await expect(checkHistory(check)).rejects.toThrow(/got "consistency"; expected only the keys/);
  });
});

describe('the recorder', () => {
  const timeout = new Error('timeout');

  test.each([
    [false, 'holds'],
    [true, 'violated'],
  ])('a write that threw is visible; isDefiniteFailure %s gives %s', async (isDefinite, verdict) => {
    const recorder = createRecorder({ isDefiniteFailure: () => isDefinite });
    await recorder.record({ process: 1, f: 'write', input: 1 }, () => {});
    await expect(recorder.record({ process: 1, f: 'write', input: 2 }, () => Promise.reject(timeout))).rejects.toBe(
      timeout,
    );
    expect(await recorder.record({ process: 1, f: 'read' }, () => 2)).toBe(2);
    expect(await checkHistory({ history: recorder.history(), model: 'register' })).toMatchObject({ verdict });
  });

  test('records overlap, copies values, and allows one operation per process', async () => {
    const recorder = createRecorder();
    const elements = [1];
    let finish = (): void => {};
    const slow = recorder.record(
      { process: 1, f: 'add', input: 2 },
      () => new Promise<void>((done) => (finish = done)),
    );
    await recorder.record({ process: 2, f: 'read' }, () => elements);
    await expect(recorder.record({ process: 1, f: 'read' }, () => [])).rejects.toThrow(/already has an operation/);
    expect(recorder.history()[0]).not.toHaveProperty('end_ns');
    elements.push(2);
    finish();
    await slow;
    const [add, read] = recorder.history();
    expect(read!.output).toEqual([1]);
    expect([add!.start_ns < read!.start_ns, read!.end_ns! < add!.end_ns!]).toEqual([true, true]);
  });
});
