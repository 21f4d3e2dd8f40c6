import { describe, expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SpecificationResult } from './schema.ts';

const { resultOf, failureOf } = toolCaller<SpecificationResult>('check_specification');

const specification = String.raw`EXTENDS Naturals, Sequences
VARIABLES up, inbox, x
Init == up = <<FALSE, TRUE>> /\ inbox = <<{}, {[type |-> "ping", hops |-> 1]}>> /\ x = 0
Add(d) == x' = x + d /\ UNCHANGED <<up, inbox>>
Reset(n) == x' = 0 /\ UNCHANGED <<up, inbox>>
Receive(n) == \E m \in inbox[n] : m.hops <= x /\ inbox' = [inbox EXCEPT ![n] = {}] /\ UNCHANGED <<up, x>>
Next == \E n \in 1 .. 2 : Add(n) \/ (up[n] /\ Reset(n)) \/ Receive(n)`;

const logOf = (...lines: object[]): string => lines.map((line) => `${JSON.stringify(line)}\n`).join('');
const validate = (lines: object[], options: object = {}): Promise<SpecificationResult> =>
  resultOf({ specification, trace: [logOf(...lines)], ...options });

describe('a rejection says why', () => {
  test.each([
    [{ action: 'Reset', args: [1] }, { conjunct: { text: 'up[n]', values: { n: '1', 'up[n]': 'FALSE' } } }],
    [{ action: 'Reset', args: [3] }, { mismatch: { field: 'n', logged: '3', possible: ['1', '2'] } }],
    [{ action: 'Receive', args: [1] }, { conjunct: { values: { 'inbox[n]': '{}', n: '1' } } }],
    [{ action: 'Receive', args: [2] }, { conjunct: { text: 'm.hops <= x', values: { 'm.hops': '1', x: '0' } } }],
    [{ action: 'Receive', args: { 'm.type': 'pong' } }, { mismatch: { field: 'm.type', possible: ['"ping"'] } }],
    [{ action: 'Add', state: { x: 5 } }, { mismatch: { field: 'x', possible: ['1', '2'] } }],
    [{ state: { 'up[3]': true } }, { mismatch: { field: 'up[3]', possible: [] } }],
    [{ state: { up: { 1: false } } }, { mismatch: { field: 'up', possible: ['<<FALSE, TRUE>>'] } }],
  ])('%j', async (line, reason) => {
    expect(await validate([line])).toMatchObject({
      verdict: 'violated',
      departure: { lines: [{ line: 1, ...reason }] },
    });
  });

  test('names the last line with a choice', async () => {
    const one = { action: 'Add', args: [1] };
    const { departure } = await validate([one, { action: 'Add' }, one, { ...one, state: { x: 9 } }]);
    expect(departure).toMatchObject({
      last_choice: { line: 2 },
      lines: [{ line: 4, mismatch: { possible: ['4', '5'] } }],
    });
  });
});

test('a PlusCal label is an action, and its generated guard is printed', async () => {
  const algorithm =
    'EXTENDS Naturals\n(* --algorithm A { variable x = 0; process (p \\in 1 .. 2) { One: x := 1; Two: x := 2; } } *)';
  const trace = [logOf({ action: 'One', args: [1] }, { action: 'Two', args: { self: 2 } })];
  expect((await resultOf({ specification: algorithm, trace })).departure?.lines).toMatchObject([
    { line: 2, conjunct: { text: 'pc[self] = "Two"', values: { 'pc[self]': '"One"', self: '2' } } },
  ]);
});

test('an invariant is violated only if every matching behavior violates it', async () => {
  const invariants = ['x # 1'];
  expect((await validate([{ action: 'Add' }], { invariants })).verdict).toBe('holds');
  expect(
    await validate([{ action: 'Add' }, { action: 'Add', args: [1], state: { x: 2 } }], { invariants }),
  ).toMatchObject({
    verdict: 'violated',
    departure: { property: 'x # 1', lines: [{ line: 1 }], state: { x: '1' } },
  });
});

test('a limit is unknown, and an exhausted search is violated', async () => {
  const lines = [{ action: 'Add', args: [1], state: { x: 7 } }];
  const verdict = async (options: object): Promise<string> => (await validate(lines, options)).verdict;
  expect(await verdict({ max_unlogged_steps: 2 })).toBe('unknown');
  expect(await verdict({ max_unlogged_steps: 3 })).toBe('holds');
  expect(await verdict({ max_unlogged_steps: 3, max_states: 3 })).toBe('unknown');
  expect(await verdict({ unlogged_actions: ['Reset'] })).toBe('violated');
});

test.each([
  [undefined, undefined, 'holds'],
  [2, 1, 'holds'],
  [1, 2, 'violated'],
  [{ a: 1 }, { b: 1 }, 'holds'],
  [{ a: 1 }, { a: 1, b: 1 }, 'violated'],
])('the clocks %j and %j order two logs', async (first, second, verdict) => {
  const trace = [logOf({ action: 'Receive', clock: first }), logOf({ action: 'Add', clock: second })];
  expect((await resultOf({ specification, trace })).verdict).toBe(verdict);
});

test('lists the actions that were not taken', async () => {
  const { never_fired: neverFired } = await validate([{ action: 'Add' }, { state: { 'inbox[2]': [] } }]);
  expect(neverFired?.map(({ action }) => action)).toEqual(['Reset']);
});

describe('unused input', () => {
  test.each([
    ['vars', { action: 'Add', vars: { x: 8 } }],
    ['x', { action: 'Add', x: 8 }],
    ['up[1]', { action: 'Add', 'up[1]': true }],
    ['data', { action: 'Add', data: { after: { x: 8 } } }],
    ['State', { action: 'Add', State: { y: 8 } }],
    ['params', { action: 'Add', params: [8] }],
    ['d', { action: 'Add', d: 8 }],
    ['event', { event: 'Reset', state: { x: 1 } }],
    ['clok', { action: 'Add', clok: 1 }],
  ])('the field %s withholds holds', async (field, line) => {
    expect(await validate([{ action: 'Reset' }, line])).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringContaining(`The field "${field}" (trace, line 2) was not compared`),
      runs: [{ status: 'unknown' }],
    });
  });

  test('logger metadata is named, and is harmless', async () => {
    const metadata = { level: 'info', time: 17, msg: 'Add', node: 'a', tags: ['raft'], context: { host: 'h' }, d: 1 };
    expect(await validate([{ action: 'Add', args: [1], ...metadata }])).toMatchObject({
      verdict: 'holds',
      summary: expect.stringContaining('The fields "level", "time", "msg"'),
    });
  });

  test.each([
    [{ action: 'Add' }, 'unknown'],
    [{ action: 'Add', args: [3] }, 'violated'],
  ])('an empty log beside %j is named, and the verdict is %s', async (line, verdict) => {
    expect(await resultOf({ specification, trace: [logOf(line), '\n'] })).toMatchObject({
      verdict,
      summary: expect.stringContaining('The log trace[1] is empty'),
    });
  });

  test('clocks of different kinds are an error', async () => {
    const trace = [logOf({ action: 'Receive', clock: 1 }), logOf({ action: 'Add', clock: { b: 2 } })];
    await expect(resultOf({ specification, trace })).rejects.toThrow('cannot be compared with a timestamp');
  });

  test.each([
    [{ properties: ['[](x = 1 => [](x = 1))'] }, 'unknown', 'was not checked'],
    [{ properties: ['x = 1 ~> x = 9'] }, 'holds', 'cannot decide liveness'],
    [{ constraints: ['x < 1'] }, 'holds', 'x < 1 was not applied'],
    [{ depth_first: true }, 'holds', 'depth_first had no effect'],
    [{ config: 'INIT Init NEXT Next CONSTANT Recieve = 1' }, 'unknown', 'correct the name Recieve'],
  ])('the setting %j gives %s', async (options, verdict, note) => {
    const lines = [1, 2].map((d) => ({ action: 'Add', args: [d] }));
    expect(await validate(lines, options)).toMatchObject({ verdict, summary: expect.stringContaining(note) });
  });
});

test.each([
  ['{"action": "Add"}\nstarting\n', 'line 2: the line is not JSON'],
  ['{"action": "Add"}\n\n{"action": "A', 'line 3: the log ends in the middle of a line'],
  ['\n', 'is empty'],
  ['[1]\n', 'line 1: the line is not a JSON object'],
  ['{"event": "Add"}', 'line 1: the line has neither'],
  ['{"action": "add"}', 'line 1: "add" is not an action'],
  ['{"action": 1}', 'line 1: "action" is not a string'],
  ['{"action": "Add", "args": [1, 2]}', 'line 1: Add has 1 argument'],
  ['{"action": "Add", "args": {"e": 1}}', 'line 1: "e" is not an argument of Add'],
  ['{"state": {"y": 1}}', 'line 1: "y" is not a variable'],
  ['{"action": "Add", "state": {"x": "1"}}', 'line 1: x has the wrong type'],
])('the log %j is an error', async (log, message) => {
  expect((await failureOf({ specification, trace: [log] })).message).toContain(message);
});
