import { expect, test } from 'vitest';
import { callHandler, definitions } from './testdata/call-handler.ts';

const LOCK = definitions(
  'VARIABLE held',
  'Init == held = 0',
  "Take == held = 0 /\\ held' = 1",
  "Give == held = 1 /\\ held' = 0",
  'Next == Take \\/ Give',
);
const holding = (from: string, to: string): string =>
  `{"action":"Take","clock":${from}}\n{"action":"Give","clock":${to}}`;

test.each(['#', '47000000000000000#', '1700000000.00000000#', '{"a":47000000000000000#}'])(
  'clocks such as %s keep their order',
  async (pattern) => {
    const at = (time: number): string => pattern.replace('#', String(time));
    const verdictOf = async (end: number) =>
      (
        await callHandler({
          specification: LOCK,
          trace: [holding(at(1), at(end)), `{"state":{"held":0}}\n${holding(at(3), at(4))}`],
        })
      ).verdict;
    expect([await verdictOf(2), await verdictOf(5)]).toEqual(['holds', 'violated']);
  },
);

const validate = (key: string, state: object) =>
  callHandler({
    specification: definitions('VARIABLE f', `Init == f = (${key} :> [term |-> 1])`, "Next == f' = f"),
    trace: [JSON.stringify({ state })],
  });

test.each([
  ['<<"a", "b">>', 'a, b', 'holds'],
  ['<<"a", "b">>', '<<"a","b">>', 'holds'],
  ['<<"a", "b">>', 'b, a', 'violated'],
  ['{1, 2}', '{2,1}', 'holds'],
  ['[to |-> 1, at |-> <<2>>]', '[at|-><<2>>, to|->1]', 'holds'],
])('the key %s, logged as %s: %s', async (key, logged, verdict) => {
  expect((await validate(key, { [`f[${logged}].term`]: 1 })).verdict).toBe(verdict);
  expect((await validate(key, { f: { [logged]: { term: 1 } } })).verdict).toBe(verdict);
});

test('a misspelled field is an input error', async () => {
  await expect(validate('2', { 'f[2].trem': 1 })).rejects.toMatchObject({
    failure: { expected: 'one of the fields term' },
  });
});

test.each([
  [{ k: 1 }, 'holds'],
  [{ k: 2 }, 'holds'],
  [{ k: 7 }, 'violated'],
  [[1, 2], 'violated'],
])('actions that share a name are compared with %j', async (args, verdict) => {
  const specification = definitions(
    'VARIABLE x',
    'Init == x = 0',
    "Next == (LET Do(k) == x' = k IN Do(1)) \\/ (LET Do(j, k) == x' = k IN Do(5, 2))",
  );
  expect((await callHandler({ specification, trace: [JSON.stringify({ action: 'Do', args })] })).verdict).toBe(verdict);
});
