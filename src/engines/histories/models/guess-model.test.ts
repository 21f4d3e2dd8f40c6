import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { attempt } from '../../../kernel/failure.ts';
import { readHistory } from '../readers/read-history.ts';
import { guessInitial } from './guess-initial.ts';
import { guessModel } from './guess-model.ts';

const operationsIn = (text: string) => readHistory([text]).operations;
const recorded = (name: string): string =>
  readFileSync(new URL(`../linearizability/testdata/${name}`, import.meta.url), 'utf8');

/** A sequential history in which every operation succeeds. */
const sequential = (...calls: readonly (readonly [f: string, input: string, output?: string])[]): string =>
  calls
    .flatMap(([f, input, output = input]) => [
      `{:process 0, :type :invoke, :f :${f}, :value ${input}}`,
      `{:process 0, :type :ok, :f :${f}, :value ${output}}`,
    ])
    .join('\n');

test('names the unsupported operation even if other operations are equally rare', () => {
  const text = sequential(['put', '1'], ['scan', '[0 9]', '[1]'], ['get', 'nil', '1'], ['get', 'nil', '1']);
  expect(() => guessModel(operationsIn(text))).toThrow('see scan in line 3');
});

describe('the model', () => {
  test.each([
    ['register', sequential(['write', '1'], ['read', 'nil', '1'])],
    ['cas-register', recorded('etcd_000.log')],
    ['kv', recorded('c01-ok.txt')],
    ['counter', sequential(['add', '2'], ['read', 'nil', '2'])],
    ['set', sequential(['add', '2'], ['read', 'nil', '#{2}'])],
    ['fifo-queue', sequential(['enqueue', '2'], ['dequeue', 'nil', '2'])],
    ['stack', sequential(['push', '2'], ['pop', 'nil', '2'])],
    ['mutex', sequential(['acquire', 'nil'], ['release', 'nil'])],
    ['bank', sequential(['read', 'nil', '{0 9}'], ['transfer', '{:from 0 :to 1 :amount 5}'])],
    ['multi-register', sequential(['txn', '[[:w :x 1] [:r :x nil]]', '[[:w :x 1] [:r :x 1]]'])],
    ['list-append', sequential(['txn', '[[:append :x 1] [:r :x nil]]', '[[:append :x 1] [:r :x [1]]]'])],
  ])('%s', (model, text) => {
    expect(guessModel(operationsIn(text))).toBe(model);
  });

  test('is not inferred if no model supports all operations', () => {
    const guessed = attempt(() => guessModel(operationsIn(sequential(['write', '1'], ['transfer', '2']))));
    expect(guessed).toMatchObject({ ok: false, failure: { received: 'operations write, transfer' } });
  });
});

describe('the initial value', () => {
  test.each([
    ['an unwritten zero', sequential(['write', '1'], ['read', 'nil', '0']), 0],
    ['a zero that was written later', sequential(['read', 'nil', '0'], ['write', '0']), 0],
    ['a zero that was written before', sequential(['write', '0'], ['read', 'nil', '0']), undefined],
    ['a zero that a compare-and-set replaced', sequential(['cas', '[0 1]']), 0],
    ['a zero written only by a compare-and-set from zero', sequential(['cas', '[0 0]'], ['read', 'nil', '0']), 0],
    [
      'a zero written by a cycle of two compare-and-sets',
      sequential(['cas', '[0 1]'], ['cas', '[1 0]'], ['read', 'nil', '0']),
      0,
    ],
    [
      'a zero written by a chain of compare-and-sets',
      sequential(['write', '1'], ['cas', '[1 2]'], ['cas', '[2 0]'], ['read', 'nil', '0']),
      undefined,
    ],
    ['an unwritten nonzero value', sequential(['read', 'nil', '7']), undefined],
    ['empty strings in a key-value store', recorded('c01-ok.txt'), ''],
    ['a zero read in a transaction', sequential(['txn', '[[:r :x nil]]', '[[:r :x 0]]']), 0],
    ['a null read', sequential(['read', 'nil']), undefined],
  ])('%s: %j', (_, text, value) => {
    expect(guessInitial(operationsIn(text))?.value).toBe(value);
  });
});
