import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { attempt } from '../../../kernel/failure.ts';
import { readHistory } from '../readers/read-history.ts';
import { guessInitial } from './guess-initial.ts';
import { guessModel } from './guess-model.ts';

const operationsIn = (text: string) => readHistory([text]).operations;
const recorded = (name: string): string =>
  readFileSync(new URL(`../linearizability/testdata/${name}`, import.meta.url), 'utf8');

/** One after the other, each answered at once. */
const done = (...deeds: readonly (readonly [f: string, asked: string, answered?: string])[]): string =>
  deeds
    .flatMap(([f, asked, answered = asked]) => [
      `{:process 0, :type :invoke, :f :${f}, :value ${asked}}`,
      `{:process 0, :type :ok, :f :${f}, :value ${answered}}`,
    ])
    .join('\n');

test('of operations that no model has, the one that is odd is named, also if others are as rare', () => {
  const text = done(['put', '1'], ['scan', '[0 9]', '[1]'], ['get', 'nil', '1'], ['get', 'nil', '1']);
  expect(() => guessModel(operationsIn(text))).toThrow('see scan in line 3');
});

describe('the model', () => {
  test.each([
    ['register', done(['write', '1'], ['read', 'nil', '1'])],
    ['cas-register', recorded('etcd_000.log')],
    ['kv', recorded('c01-ok.txt')],
    ['counter', done(['add', '2'], ['read', 'nil', '2'])],
    ['set', done(['add', '2'], ['read', 'nil', '#{2}'])],
    ['fifo-queue', done(['enqueue', '2'], ['dequeue', 'nil', '2'])],
    ['stack', done(['push', '2'], ['pop', 'nil', '2'])],
    ['mutex', done(['acquire', 'nil'], ['release', 'nil'])],
    ['bank', done(['read', 'nil', '{0 9}'], ['transfer', '{:from 0 :to 1 :amount 5}'])],
    ['multi-register', done(['txn', '[[:w :x 1] [:r :x nil]]', '[[:w :x 1] [:r :x 1]]'])],
    ['list-append', done(['txn', '[[:append :x 1] [:r :x nil]]', '[[:append :x 1] [:r :x [1]]]'])],
  ])('%s', (model, text) => {
    expect(guessModel(operationsIn(text))).toBe(model);
  });

  test('is not guessed where none knows all words', () => {
    const guessed = attempt(() => guessModel(operationsIn(done(['write', '1'], ['transfer', '2']))));
    expect(guessed).toMatchObject({ ok: false, failure: { received: 'operations write, transfer' } });
  });
});

describe('the initial value', () => {
  test.each([
    ['a zero that nobody wrote', done(['write', '1'], ['read', 'nil', '0']), 0],
    ['a zero that was written later', done(['read', 'nil', '0'], ['write', '0']), 0],
    ['a zero that was written before', done(['write', '0'], ['read', 'nil', '0']), undefined],
    ['a zero that a compare-and-set replaced', done(['cas', '[0 1]']), 0],
    ['a zero that only a compare-and-set of it can have left', done(['cas', '[0 0]'], ['read', 'nil', '0']), 0],
    [
      'a zero that two compare-and-sets leave in turn',
      done(['cas', '[0 1]'], ['cas', '[1 0]'], ['read', 'nil', '0']),
      0,
    ],
    [
      'a zero that a chain leaves',
      done(['write', '1'], ['cas', '[1 2]'], ['cas', '[2 0]'], ['read', 'nil', '0']),
      undefined,
    ],
    ['another value that nobody wrote', done(['read', 'nil', '7']), undefined],
    ['empty texts of a key-value store', recorded('c01-ok.txt'), ''],
    ['a zero read in a transaction', done(['txn', '[[:r :x nil]]', '[[:r :x 0]]']), 0],
    ['nothing', done(['read', 'nil']), undefined],
  ])('%s: %j', (_, text, value) => {
    expect(guessInitial(operationsIn(text))?.value).toBe(value);
  });
});
