import { describe, expect, test } from 'vitest';
import { COUNTER, LOCK } from '../../src/engines/tla/testdata/specifications.ts';
import { callHandler, definitions } from './testdata/call-handler.ts';

const LOCK_MODEL = { specification: LOCK, constants: { Client: '{a, b}', None: 'None' } };
const documentsOf = async (request: object) =>
  ((await callHandler(request)).behaviors ?? []).map((text) => JSON.parse(text));

describe('export', () => {
  test('writes each kind of value as ITF defines it', async () => {
    const specification = definitions(
      'CONSTANT m',
      'VARIABLE x',
      'Init == x = 0',
      'Put(n) == x\' = [list |-> <<n, TRUE, "a\\"b">>, set |-> {m}, map |-> (m :> 2000000000), keys |-> ("1" :> {})]',
      'Next == Put(-1)',
    );
    const [trace] = await documentsOf({
      specification,
      constants: { m: 'm' },
      invariants: ['x \\in {0}'],
      export: 'itf',
    });
    expect(trace.vars).toEqual(['x', 'mbt::actionTaken', 'mbt::arguments']);
    expect(trace.states).toEqual([
      {
        '#meta': { index: 0 },
        x: { '#bigint': '0' },
        'mbt::actionTaken': 'init',
        'mbt::arguments': { '#map': [] },
      },
      {
        '#meta': { index: 1 },
        x: {
          list: [{ '#bigint': '-1' }, true, 'a"b'],
          set: { '#set': ['m'] },
          map: { '#map': [['m', { '#bigint': '2000000000' }]] },
          keys: { '#map': [['1', { '#set': [] }]] },
        },
        'mbt::actionTaken': 'Put',
        'mbt::arguments': { '#map': [['n', { '#bigint': '-1' }]] },
      },
    ]);
  });

  test('omits an argument that has no value', async () => {
    const specification = definitions(
      'VARIABLE q',
      'Init == q = <<>>',
      "Pop(n, first) == q' = IF q = <<>> THEN <<n>> ELSE <<first>>",
      'Next == Pop(1, Head(q))',
    );
    const [{ steps }] = await documentsOf({ specification, invariants: ['q = <<>>'], export: 'json' });
    expect(steps).toEqual([{ state: { q: [] } }, { action: 'Pop', args: { n: 1 }, state: { q: [1] } }]);
  });

  test.each(['itf', 'json'])('gives the loop of a lasso in %s', async (format) => {
    const report = await callHandler({ ...LOCK_MODEL, properties: ['Served'], export: format });
    expect(report.counterexample?.loop_from).toBeDefined();
    expect(JSON.parse(report.behaviors?.[0] ?? '').loop).toBe(report.counterexample?.loop_from);
  });

  test('writes simulated behaviors that trace validation accepts', async () => {
    const model = { specification: COUNTER, constants: { Node: '{a, b}', Most: 3 } };
    const documents = await documentsOf({ ...model, simulate: true, count: 4, depth: 15, export: 'json' });
    const logs = documents.map(({ steps }) => steps.map((step: object) => `${JSON.stringify(step)}\n`).join(''));
    expect(new Set(logs).size).toBe(4);
    for (const log of logs)
      expect(await callHandler({ ...model, trace: [log] })).toMatchObject({
        verdict: 'holds',
        runs: [{ matched: 16 }],
      });
  });

  test('says that there is nothing to export, or too much', async () => {
    expect((await callHandler({ ...LOCK_MODEL, export: 'itf' })).summary).toContain('There is no behavior to export.');
    const many = await callHandler({ ...LOCK_MODEL, simulate: true, count: 1001, depth: 1, export: 'itf' });
    expect([many.behaviors?.length, many.summary]).toEqual([1000, expect.stringContaining('Only 1000 behaviors')]);
  });
});

describe('counts per action', () => {
  test('add up to the generated states, also after a checkpoint', async () => {
    const specification = definitions(
      'VARIABLE x',
      'Init == x = 0',
      "Up == (\\E k \\in 1 .. 3 : x < 300) /\\ x' = x + 1",
      "Reset == x' = 0",
      'Next == Up \\/ Reset',
    );
    const { checkpoint } = await callHandler({ specification, max_states: 100 });
    for (const request of [{ specification }, { continue: checkpoint }])
      expect(await callHandler(request)).toMatchObject({
        states: { generated: 1 + 900 + 301 },
        actions: [
          { action: 'Up', generated: 900 },
          { action: 'Reset', generated: 301 },
        ],
      });
  });
});

describe('evaluate', () => {
  test('uses the constants, the definitions and the first initial state', async () => {
    const report = await callHandler({ ...LOCK_MODEL, evaluate: ['SUBSET Client', '<<holder, TypeOK>>'] });
    expect(report.values?.map(({ value }) => value)).toEqual(['{{}, {a}, {b}, {a, b}}', '<<None, TRUE>>']);
  });

  test('needs no specification, and locates an error', async () => {
    expect((await callHandler({ evaluate: ['Reverse(<<1, 2>>)'] })).summary).toBe('The value is <<2, 1>>.');
    const { errors } = await callHandler({ evaluate: ['1 + Head(<<>>)'] });
    expect(errors).toMatchObject([{ module: 'evaluate', column: 5 }]);
  });

  test.each([
    ['<<AssertError("", Head(<<>>)), AssertError("", 1 + 1)>>', '<<TRUE, FALSE>>'],
    ['IF TLCSet(7, "a") /\\ TLCSet("name", 1) THEN TLCGet("all") ELSE {}', '(7 :> <<"a">>)'],
    ['<<TLCGetAndSet(1, LAMBDA a, b : a + b, 2, 40), TLCGetOrDefault(1, 0), TLCGetOrDefault(2, 0)>>', '<<40, 42, 0>>'],
    ['AssertError("", JavaTime)', undefined],
  ])('supports %s', async (expression, value) => {
    const { values } = await callHandler({ specification: definitions(), evaluate: [expression] });
    expect(values?.[0]?.value).toBe(value);
  });

  test('conflicts with another mode', async () => {
    await expect(callHandler({ evaluate: ['1'], simulate: true })).rejects.toThrow('different checks');
  });
});

describe('Print and PrintT', () => {
  const counter = (size: number) =>
    definitions('VARIABLE x', 'Init == x = Print("start", 0)', `Next == PrintT(<<"x", x>>) /\\ x' = (x + 1) % ${size}`);

  test.each([{}, { simulate: true, count: 3 }])('list distinct values in order with %o', async (options) => {
    const { printed } = await callHandler({ specification: counter(2), ...options });
    expect(printed).toEqual(['"start"', '<<"x", 0>>', '<<"x", 1>>']);
  });

  test('are bounded', async () => {
    const { printed, summary } = await callHandler({ specification: counter(500) });
    expect([printed?.length, summary]).toEqual([100, expect.stringContaining('first 100 distinct printed values')]);
  });
});
