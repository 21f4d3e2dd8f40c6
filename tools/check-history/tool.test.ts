import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { createTextFiles } from '../../src/runtime/runs/text-files.ts';
import { askTool } from '../testdata/ask-tool.ts';
import type { HistoryReport } from './schema.ts';

const RECORDED = fileURLToPath(new URL('../../src/engines/histories/linearizability/testdata/', import.meta.url));

const files = createTextFiles([RECORDED]);
const { answerTo: check, refusalOf } = askTool<HistoryReport>('check_history', { files });

const line = (process: number, f: string, members: object): string => JSON.stringify({ process, f, ...members });

describe('histories of real stores, read by path, the model guessed', () => {
  test.each([
    ['etcd_000.log', 'violated', 'cas-register'],
    ['etcd_002.log', 'holds', 'cas-register'],
    ['etcd_018.log', 'holds', 'cas-register'],
    ['etcd_050.log', 'violated', 'cas-register'],
    ['c01-ok.txt', 'holds', 'kv'],
    ['c10-bad.txt', 'violated', 'kv'],
  ])('%s: %s, as Porcupine says', async (path, verdict, model) => {
    expect(await check({ path, observe_failed_cas: true })).toMatchObject({ verdict, model });
  });

  test('a violation comes with the operation, the states, and few operations that prove it', async () => {
    const { witness, ruled_out, operations } = await check({ path: 'c10-bad.txt' });
    expect(operations).toMatchObject({ total: 405, ok: 405, objects: 10 });
    expect(witness).toMatchObject({
      key: '7',
      culprit: { process: '8', did: 'read ""', line: 154, completed_line: 157 },
      minimal_history: [{ did: 'appended "x 0 7 y"' }, { did: 'read ""' }],
      is_minimal: true,
    });
    expect(ruled_out).not.toEqual([]);
  });

  test('what is inline is judged as what is in a file', async () => {
    const history = readFileSync(`${RECORDED}c10-bad.txt`, 'utf8');
    const inline = await check({ history });
    const byPath = await check({ path: 'c10-bad.txt' });
    expect({ ...inline, reproduce: '' }).toEqual({ ...byPath, reproduce: '' });
  });
});

describe('transactions', () => {
  const longFork = 'w(x,1)|w(y,1)|r(x,1)r(y,0)|r(x,0)r(y,1)';

  test.each([
    ['serializable', 'violated'],
    ['snapshot-isolation', 'violated'],
    ['causal', 'holds'],
    ['read-atomic', 'holds'],
  ])('a long fork under %s: %s', async (consistency, verdict) => {
    expect((await check({ history: longFork, consistency })).verdict).toBe(verdict);
  });

  test('every level has a verdict, whichever was asked for', async () => {
    const { levels, summary } = await check({ history: longFork, consistency: 'snapshot-isolation' });
    expect(levels?.holds).toEqual(['read-uncommitted', 'read-committed', 'read-atomic', 'causal']);
    expect(levels?.violated).toEqual(['prefix', 'snapshot-isolation', 'serializable']);
    expect(levels?.not_checked).toEqual([]);
    expect(summary).toContain('It does satisfy causal.');
  });

  test.each([
    [':process 0, ', 'Read: 2 transactions by 1 client (all lines name "0") on 2 keys, in 3 ms.'],
    ['', 'Read: 2 transactions (the file names no clients) on 2 keys, in 3 ms.'],
  ])('the answer says what was read: %s', async (process, read) => {
    const event = (type: string, ms: number, value: string) =>
      `{:type :${type}, :f :txn, ${process}:time ${ms}000000, :value ${value}}`;
    const history = [
      event('invoke', 0, '[[:append 1 1]]'),
      event('ok', 1, '[[:append 1 1]]'),
      event('invoke', 2, '[[:r 1 nil] [:append 2 1]]'),
      event('ok', 3, '[[:r 1 [1]] [:append 2 1]]'),
    ].join('\n');
    expect((await check({ history })).summary).toContain(read);
  });

  test('a cycle is told step by step, with its transactions', async () => {
    const { witness, anomalies } = await check({ history: longFork });
    expect(witness?.cycle).toHaveLength(4);
    expect(witness?.minimal_history).toHaveLength(4);
    expect(anomalies[0]).toMatchObject({ type: 'G-nonadjacent-item', forbidden: true });
  });
});

describe('what is weaker than linearizable', () => {
  /** The second read is stale, and each client saw its own order. */
  const stale = [
    line(0, 'write', { input: 1, start_ns: 0, end_ns: 10 }),
    line(0, 'write', { input: 2, start_ns: 20, end_ns: 30 }),
    line(1, 'read', { output: 1, start_ns: 40, end_ns: 50 }),
    line(1, 'read', { output: 2, start_ns: 60, end_ns: 70 }),
    line(1, 'read', { output: 1, start_ns: 80, end_ns: 90 }),
  ];

  test('a stale read breaks linearizability alone', async () => {
    const { verdict, ruled_out, strongest_not_ruled_out, witness, levels } = await check({
      history: stale.slice(0, 3).join('\n'),
    });
    // The read of 1 begins 10 ns after the write of 2 ended: both clocks off by 5 make them touch.
    expect(witness?.clock_slack_ns).toBe(5);
    expect({ verdict, ruled_out, strongest_not_ruled_out }).toEqual({
      verdict: 'violated',
      ruled_out: ['linearizable'],
      strongest_not_ruled_out: ['sequential'],
    });
    expect(levels?.violated).toEqual(['linearizable']);
    expect(levels?.holds).toContain('sequential');
  });

  test('a client that sees time go back breaks monotonic reads too', async () => {
    const { verdict, witness } = await check({ history: stale.join('\n'), consistency: 'sequential' });
    expect(verdict).toBe('violated');
    expect(witness?.minimal_history.length).toBeGreaterThan(1);
    const own = await check({ history: stale.join('\n'), consistency: 'read-your-writes' });
    // The reader wrote nothing, so it had no writes of its own to miss.
    expect(own).toMatchObject({ verdict: 'unknown', summary: expect.stringMatching(/^No process read a key after/) });
  });
});

describe('what could have happened', () => {
  test('an unanswered read may return what is written beside it', async () => {
    const history = [
      line(0, 'write', { input: 1, start_ns: 0, end_ns: 10 }),
      line(1, 'read', { start_ns: 20 }),
      line(2, 'write', { input: 2, start_ns: 30 }),
    ].join('\n');
    const { outcomes, order } = await check({ history, include: ['outcomes', 'order'] });
    expect(outcomes?.open_reads.map(({ may_return }) => [...may_return].sort())).toEqual([['1', '2']]);
    expect(outcomes?.final_states).toEqual([{ object: 'the object', states: expect.arrayContaining(['1', '2']) }]);
    expect(outcomes?.complete).toBe(true);
    expect(order?.[0]?.operations.map(({ did }) => did)[0]).toBe('wrote 1');
  });
});

test('a bank begins with the balances that were read first', async () => {
  const reading = (b: number): string =>
    [
      line(0, 'read', { output: { a: 9, b: 0 }, start_ns: 0, end_ns: 10 }),
      line(0, 'transfer', { input: { from: 'a', to: 'b', amount: 5 }, start_ns: 20, end_ns: 30 }),
      line(1, 'read', { output: { a: 4, b }, start_ns: 40, end_ns: 50 }),
    ].join('\n');
  expect(await check({ history: reading(5) })).toMatchObject({ verdict: 'holds', model: 'bank' });
  expect((await check({ history: reading(0) })).verdict).toBe('violated');
});

describe('an object of one’s own', () => {
  const table = {
    initial: 'free',
    rows: [
      { from: 'free', f: 'take', output: true, to: 'taken' },
      { from: 'taken', f: 'take', output: false, to: 'taken' },
      { from: 'taken', f: 'give', to: 'free' },
    ],
  };
  const taking = (output: boolean): string =>
    [
      line(0, 'take', { output: true, start_ns: 0, end_ns: 10 }),
      line(1, 'take', { output, start_ns: 20, end_ns: 30 }),
    ].join('\n');

  test('is judged by its table', async () => {
    expect((await check({ history: taking(false), table })).verdict).toBe('holds');
    expect((await check({ history: taking(true), table })).verdict).toBe('violated');
  });
});

describe('what cannot be judged is refused with the way out', () => {
  const register = line(0, 'write', { input: 1, start_ns: 0, end_ns: 10 });

  test.each([
    ['nothing to read', {}, 'input/missing', 'history'],
    ['two sources', { history: register, path: 'x' }, 'input/conflict', 'path'],
    ['a file outside', { path: '/etc/passwd' }, 'file/not_allowed', undefined],
    [
      'transactions asked of a register',
      { history: register, consistency: 'serializable' },
      'input/conflict',
      'consistency',
    ],
    [
      'real time without times',
      { history: 'r(x,1)|w(x,1)', consistency: 'linearizable' },
      'input/conflict',
      'consistency',
    ],
    ['a model that does not fit', { history: register, model: 'mutex' }, 'input/invalid', 'line 1'],
    ['words that no model knows', { history: line(0, 'frob', { start_ns: 0 }) }, 'input/missing', 'model'],
    ['a table that is not there', { history: register, model: 'table' }, 'input/missing', 'table'],
    [
      'a text cut short',
      { history: '[{:process 0, :type :invoke' },
      'history/unreadable',
      expect.stringContaining('line 1'),
    ],
  ])('%s', async (_, input, code, path) => {
    expect(await refusalOf(input)).toMatchObject({ code, ...(path === undefined ? {} : { path }) });
  });
});

test('under sequential consistency a late read may return what time rules out for a linearizable store', async () => {
  const history = [
    line(0, 'write', { input: 1, start_ns: 0, end_ns: 10 }),
    line(1, 'write', { input: 2, start_ns: 20, end_ns: 30 }),
    line(2, 'read', { start_ns: 40 }),
  ].join('\n');
  const outcomesUnder = async (consistency: string) => {
    const { outcomes } = await check({ history, consistency, include: ['outcomes'] });
    return [outcomes?.open_reads[0]?.may_return.toSorted(), outcomes?.final_states[0]?.states.toSorted()];
  };
  expect(await outcomesUnder('linearizable')).toEqual([['2'], ['2']]);
  expect(await outcomesUnder('sequential')).toEqual([
    ['1', '2', 'null'],
    ['1', '2'],
  ]);
});
