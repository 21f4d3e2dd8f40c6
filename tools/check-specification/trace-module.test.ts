/** Hand-written trace modules, in the idioms that are common with TLC. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SpecificationResult } from './schema.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-trace-module-'));
const folder = join(root, 'allowed');
mkdirSync(folder);
afterAll(() => rmSync(root, { recursive: true }));
const { resultOf } = toolCaller<SpecificationResult>('check_specification', { files: createTextFiles([folder]) });

const TRACE = String.raw`---- MODULE Trace ----
EXTENDS Naturals, Sequences, TLC, Json, IOUtils
VARIABLES x, hidden, l
Log == SelectSeq(ndJsonDeserialize(IF "JSON" \in DOMAIN IOEnv THEN IOEnv.JSON ELSE "good.ndjson"), LAMBDA e : "x" \in DOMAIN e)
Init == x = 0 /\ hidden = 0 /\ l = 1
Step == l <= Len(Log) /\ x' = x + 1 /\ x' = Log[l].x /\ l' = l + 1
Next == Step /\ UNCHANGED hidden
Guess == Step /\ hidden' \in {2 * hidden, 2 * hidden + 1}
Matched == [](l <= Len(Log) => [](TLCGet("queue") = 1 \/ l > Len(Log)))
Accepted == TLCGet("stats").diameter - 1 = Len(Log)
Exit == l > Len(Log) => TLCSet("exit", TRUE)
====`;
for (const [name, text] of Object.entries({
  'Trace.tla': TRACE,
  'good.ndjson': '{"x": 1}\n{"note": 1.5}\n{"x": 2}\n{"x": 3}\n',
  'bad.ndjson': '{"x": 1}\n{"note": 1.5}\n{"x": 5}\n{"x": 3}\n',
  'cut.ndjson': '{"x": 1}\n{"x"',
  'empty.ndjson': '',
  '../outside.ndjson': '{"x": 1}\n',
}))
  writeFileSync(join(folder, name), text);

const check = (config: string, options: object = {}): Promise<SpecificationResult> =>
  resultOf({ path: 'Trace.tla', config: `INIT Init ${config} CHECK_DEADLOCK FALSE`, ...options });

describe.each([false, true])('with depth_first=%s', (isDepthFirst) => {
  test.each([
    'NEXT Next PROPERTY Matched',
    'NEXT Guess POSTCONDITION Accepted',
    'NEXT Guess POSTCONDITION Accepted CONSTRAINT Exit',
  ])('%s accepts a log, and names the line of another', async (config) => {
    expect(await check(config, { depth_first: isDepthFirst })).toMatchObject({ verdict: 'holds', basis: 'observed' });
    expect(await check(config, { depth_first: isDepthFirst, env: { JSON: 'bad.ndjson' } })).toMatchObject({
      verdict: 'violated',
      departure: { lines: [{ line: 3, conjunct: { text: "x' = Log[l].x", values: { "x'": '2', 'Log[l].x': '5' } } }] },
    });
  });
});

test('a folder has one run per file and per subfolder', async () => {
  mkdirSync(join(folder, 'runs/two'), { recursive: true });
  for (const [name, x] of Object.entries({ one: 2, 'two/a': 2, 'two/b': 1 }))
    writeFileSync(join(folder, `runs/${name}.ndjson`), JSON.stringify({ action: 'Next', state: { x } }));
  const specification = "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1";
  expect((await resultOf({ specification, trace: ['./runs/'] })).runs).toEqual([
    { name: 'one.ndjson', status: 'violated', lines: 1, matched: 0 },
    { name: 'two', status: 'holds', lines: 2, matched: 2 },
  ]);
});

test('depth-first search follows one guess to the end', async () => {
  const { states } = await check('NEXT Guess POSTCONDITION Accepted CONSTRAINT Exit', { depth_first: true });
  expect(states).toMatchObject({ distinct: 7, depth: 4 });
});

test('an exit without a postcondition is unknown', async () => {
  expect((await check('NEXT Guess CONSTRAINT Exit', { invariants: ['x < 9'] })).verdict).toBe('unknown');
});

test('IOEnv does not contain the environment of the process', async () => {
  vi.stubEnv('JSON', 'bad.ndjson');
  const { verdict } = await check('NEXT Next PROPERTY Matched');
  vi.unstubAllEnvs();
  expect(verdict).toBe('holds');
});

test.each([
  ['cut.ndjson', 'line 2, is not JSON'],
  ['empty.ndjson', 'is empty'],
  ['missing.ndjson', 'does not exist'],
  ['../outside.ndjson', 'outside the directories'],
])('%s is an error', async (file, message) => {
  const { verdict, errors } = await check('NEXT Next PROPERTY Matched', { env: { JSON: file } });
  expect([verdict, errors?.[0]?.message]).toEqual(['unknown', expect.stringContaining(message)]);
});

test('\\cdot generates and tests the composition of two actions', async () => {
  const specification = String.raw`EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\ y = 0
Add == x' \in {x + 1, x + 2}
Copy(value) == Add \cdot (x' = 10 * value)
Next == y = 0 /\ y' = 1 /\ Copy(x + 1)`;
  const options = { specification, check_deadlock: false, invariants: ['x \\in {0, 20, 30}'] };
  expect(await resultOf({ ...options, properties: ['[][Copy(x + 1)]_x'] })).toMatchObject({
    verdict: 'holds',
    states: { distinct: 3 },
  });
  expect((await resultOf({ ...options, properties: ['[][Add \\cdot Add]_x'] })).verdict).toBe('violated');
});

test('searches and folds have no recursion limit', async () => {
  const specification = String.raw`EXTENDS SequencesExt, BagsExt
s == [i \in 1 .. 20000 |-> i]
ASSUME SelectInSeq(s, LAMBDA e : e > 19998) = 19999 /\ SelectLastInSeq(s, LAMBDA e : e < 3) = 2
ASSUME SumBag(1 :> 20000) = 20000 /\ BagCardinality(SetToBag(1 .. 20000)) = 20000 /\ Max(1 .. 20000) = 20000
ASSUME MapThenFoldSet(LAMBDA e, rest : <<e>> \o rest, <<>>, LAMBDA e : 2 * e, Max, 1 .. 3) = <<6, 4, 2>>`;
  expect((await resultOf({ specification })).verdict).toBe('holds');
});

test.each([
  ["x = 0 /\\ x' = i", 21],
  ["i > 18 /\\ x < 20 /\\ x' = x + i", 5],
  ["x > 0 /\\ 1 \\div x = 1 /\\ x' = i", 1],
  ["i > 20 /\\ 1 \\div x = 1 /\\ x' = i", 1],
])('hoisting guards out of the loop keeps the steps of %s', async (body, distinct) => {
  const specification = `EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == \\E i \\in 1 .. 20 : ${body}`;
  const result = await resultOf({ specification, check_deadlock: false, properties: ['[][Next]_x'] });
  expect(result).toMatchObject({ verdict: 'holds', states: { distinct } });
});
