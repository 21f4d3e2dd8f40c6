import { describe, expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { specificationOf } from '../check/testdata/read-model.ts';
import { machineFor } from '../compile/compiler.ts';
import type { ValueStore } from '../values/value-store.ts';
import { parseLog, type TraceEvent, type TraceLog } from './events.ts';
import { StateArchive } from './state-archive.ts';
import { TextPool } from './text-pool.ts';
import { type RunOutcome, TraceValidator, type ValidatorOptions } from './trace-validator.ts';

/** `Check` evaluates each kind of expression whose result is cached by handle, on values that differ in every line. */
const SPECIFICATION = specificationOf(String.raw`---- MODULE Test ----
EXTENDS Naturals, Sequences, FiniteSets, TLC
VARIABLES log, seen, map, last
Init == log = <<>> /\ seen = {} /\ map = <<>> /\ last = <<>>
Add(v) == log' = Append(log, v) /\ UNCHANGED <<seen, map, last>>
See == seen' = seen \cup {<<Cardinality(seen)>>} /\ UNCHANGED <<log, map, last>>
Put == map' = map @@ ((2 * Cardinality(DOMAIN map)) :> 7) /\ UNCHANGED <<log, seen, last>>
Nest == last' = <<last>> /\ UNCHANGED <<log, seen, map>>
First(v) == log[1] = v /\ UNCHANGED <<log, seen, map, last>>
RECURSIVE Sum(_)
Sum(s) == IF s = <<>> THEN 0 ELSE Head(s) + Sum(Tail(s))
Late == {<<n, n>> : n \in 0 .. 1}
Check(v) ==
  LET pair == <<v, Len(log) % 3>>
      record == IF v = 0 THEN [a |-> 9, b |-> pair] ELSE ("b" :> pair) @@ (ToString(v) :> 9)
  IN /\ last' = <<Sum(pair), Cardinality({i \in DOMAIN pair : pair[i] = 1}), pair \in {1} \X Nat, record.b[2],
                  Len(log) > 5 /\ pair \in Late, Cardinality(1 .. v + 2)>>
     /\ log' = Append(log, v) /\ UNCHANGED <<seen, map>>
Next == (\E v \in 0 .. 2 : Add(v) \/ First(v) \/ Check(v)) \/ See \/ Put \/ Nest
====`);

type Step = Omit<TraceEvent, 'line'>;

const logOf = (steps: readonly Step[]): TraceLog => ({
  name: 'log',
  events: steps.map((step, index) => ({ ...step, line: index + 1 })),
});
const times = (count: number, step: (index: number) => Step): Step[] =>
  Array.from({ length: count }, (_, index) => step(index));
const add = (index: number): Step => ({ action: 'Add', args: [createPrng(index).nextInt(3)] });

function validate(logs: readonly Step[][], options: Partial<ValidatorOptions>): [RunOutcome, ValueStore] {
  const limits = { statesMax: 1e6, bytesMax: 2 ** 30, unloggedStepsMax: 0 };
  const validator = new TraceValidator(SPECIFICATION, { ...limits, ...options });
  return [validator.validate(logs.map(logOf)), validator.model.machine.store];
}

describe('a growing state', () => {
  test.each<[string, (lines: number) => Step[][]]>([
    ['a sequence', (lines) => [times(lines, add)]],
    ['a set', (lines) => [times(lines, () => ({ action: 'See' }))]],
    ['a function', (lines) => [times(lines, () => ({ action: 'Put' }))]],
    ['two logs', (lines) => [times(lines / 2, add), times(lines / 2, () => ({ action: 'See' }))]],
  ])('%s keeps only its latest versions in the store', (_, logsOf) => {
    const lines = 400;
    const [outcome, store] = validate(logsOf(lines), { garbageWordsMax: 2000 });
    expect(outcome).toMatchObject({ kind: 'accepted', matched: lines });
    const size = { words: 0, names: 0 };
    store.measure(size);
    // All versions have about lines² / 2 elements, or half as many for two logs.
    expect(size.words).toBeLessThan(20 * lines);
  });

  test('is restored when the search backtracks to a choice in the first line', () => {
    const steps = [{ action: 'Add' }, ...times(150, add), { action: 'First', args: [2] }];
    expect(validate([steps], { garbageWordsMax: 0 })[0]).toMatchObject({ kind: 'accepted' });
    const rejected = [...steps, { action: 'First', args: [1] }];
    const [outcome] = validate([rejected], { garbageWordsMax: 0 });
    expect(outcome).toMatchObject({
      kind: 'rejected',
      matched: steps.length,
      lastChoice: { event: { line: 1 } },
      blocked: [{ reason: { values: { 'log[1]': '2', v: '1' } } }],
    });
    expect(outcome).toEqual(validate([rejected], { garbageWordsMax: 1e9 })[0]);
  });

  test('may be nested deeper than the call stack', () => {
    const steps = times(20_000, () => ({ action: 'Nest' }));
    // Each level takes two words, so only the last few steps release the values.
    expect(validate([steps], { garbageWordsMax: 2 * steps.length - 10 })[0].kind).toBe('accepted');
  });
});

test('no cache returns a result for a handle that was reused', () => {
  const random = createPrng(1);
  const steps = times(300, (index) => {
    const [v, rest] = [random.nextInt(3), index % 3];
    const last = [
      v + rest,
      Number(v === 1) + Number(rest === 1),
      v === 1,
      rest,
      index > 5 && v === rest && v < 2,
      v + 2,
    ];
    return { action: 'Check', args: [v], state: { last } };
  });
  expect(validate([steps], { garbageWordsMax: 0 })[0]).toMatchObject({ kind: 'accepted' });
});

test('equal values have equal packed handles, in whatever order they were built', () => {
  const machine = machineFor(SPECIFICATION);
  const { store, slots } = machine;
  const archive = new StateArchive(machine, 0);
  const random = createPrng(2);
  const versions = [Array.from({ length: 1500 }, () => random.nextInt(50))];
  for (let round = 0; round < 60; round++) {
    const items = versions.at(-1) as number[];
    const at = random.nextInt(items.length);
    versions.push(
      [items.with(at, 2 ** 30 + at), [...items, at], items.slice(1), items.slice(0, -7)][round % 4] as number[],
    );
  }
  const tupleOf = (items: number[]): number => {
    for (const item of items) store.push(store.integer(item));
    return store.tuple(items.length);
  };
  const pack = (items: number[]): number => archive.pack(tupleOf(items));
  store.settlePins();
  const handles = versions.map(pack);
  expect(new Set(handles).size).toBe(new Set(versions.map(String)).size);
  for (const [index, items] of versions.entries()) {
    archive.load(Int32Array.of(0), 0);
    expect(pack(items)).toBe(handles[index]);
    archive.load(Int32Array.of(0), 0);
    archive.load(Int32Array.of(handles[index] as number), 0);
    expect(slots[0]).toBe(tupleOf(items));
  }
});

describe('lines that repeat the whole state', () => {
  const items = times(1200, add).map(({ args }) => (args as number[])[0] as number);

  test('share their text', () => {
    const pool = new TextPool();
    const lines = times(100, (index) => ({ state: { log: [...items, ...items].slice(0, 2000 + index) } }));
    const texts = lines.map((line) => JSON.stringify(line));
    const pieces = texts.map((text) => pool.split(text));
    expect(pieces.map((each) => each.join(''))).toEqual(texts);
    expect(new Set(pieces.flat()).size).toBeLessThan(texts.length + 20);
  });

  test('are compared in full', () => {
    const lines = times(600, (index) => ({ action: 'Add', state: { log: items.slice(0, index + 1) } }));
    const wrong = { action: 'Add', state: { log: items.slice(0, 601).with(300, 5) } };
    const log = parseLog(
      'log',
      [...lines, wrong].map((line) => `${JSON.stringify(line)}\n`),
    );
    expect(log.events.at(-1)?.state).toBeUndefined();
    const validator = new TraceValidator(SPECIFICATION, { statesMax: 1e6, bytesMax: 2 ** 30, unloggedStepsMax: 0 });
    expect(validator.validate([log])).toMatchObject({ kind: 'rejected', matched: 600 });
  });
});
