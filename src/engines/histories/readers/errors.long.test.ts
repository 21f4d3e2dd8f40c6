/** Error messages for malformed input, snapshotted in testdata/errors.txt. */
import { describe, expect, test } from 'vitest';
import { FailureError, renderFailure } from '../../../kernel/failure.ts';
import { type ReadOptions, readHistory } from './read-history.ts';

const MALFORMED_INPUTS: readonly [title: string, text: string, options?: ReadOptions][] = [
  ['an empty file', ''],
  ['an empty vector', '[]'],
  ['only comments', '; nothing\n; here\n'],
  ['no history at all', 'Dear Sir or Madam,\nplease check.'],
  ['truncated inside a map', '{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :o'],
  ['truncated inside a string', '{:process 0, :type :invoke, :f :put, :key "a", :value "x 0'],
  ['truncated after a key', '{:process 0, :type'],
  ['a vector of operations that is not closed', '[{:process 0, :type :invoke, :f :read, :value nil}\n'],
  ['a mismatched bracket', '[{:process 0, :type :invoke, :f :cas, :value [1 2}]'],
  ['one bracket too many', '{:process 0, :type :invoke, :f :read}}\n'],
  ['a key without a value', '{:process 0, :type :invoke, :f}'],
  ['a duplicate key', '{:process 0, :type :invoke, :f :read, :type :ok}'],
  ['an unknown escape', '{:process 0, :type :invoke, :f :write, :value "a\\q"}'],
  ['a malformed number', '{:process 0, :type :invoke, :f :write, :value 12x}'],
  ['deeply nested brackets', '['.repeat(1000)],
  ['deeply nested discards', '#_'.repeat(1000)],
  ['invalid UTF-8', '{:process 0, :type :invoke, :f :write, :value "x"}\n{:process 0, :type :ok, :value "\uFFFD"}'],
  ['an unknown type', '{:process 0, :type :okay, :f :read}'],
  ['no type', '{:process 0, :f :read}'],
  ['a process that is a list', '{:process [0], :type :invoke, :f :read}'],
  ['no function name', '{:process 0, :type :invoke, :value 3}'],
  ['a record that is not an operation', '{:process 0, :type :invoke, :f :read}\n17'],
  ['a tuple that is too short', '[0 :invoke]'],
  ['JSON without a colon', '{"process": 0, "type" "invoke"}'],
  ['JSON with an invalid literal', '[{"process": 0, "type": "invoke", "value": undefined}]'],
  ['truncated JSON', '[{"process": 0, "type": "invoke", "f": "read", "value": null},\n {"process": 0'],
  [
    'a completion without an invocation',
    '{:process 0, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value 3}',
  ],
  [
    'a process that completes after its own info',
    '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :info, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}',
  ],
  [
    'two operations open in one process',
    '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :invoke, :f :read, :value nil}',
  ],
  [
    'a completion of another operation',
    '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :read, :value 1}',
  ],
  ['a log with a truncated value', 'INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2'],
  ['an operation that ends before it starts', '{"process": 0, "f": "read", "output": 1, "start_ns": 10, "end_ns": 9}'],
  ['an operation with a misspelled field', '{"process": 0, "f": "read", "start_ns": 10, "ends_ns": 12}'],
  ['an operation without a start', '{"process": 0, "f": "read", "end_ns": 12}'],
  ['an operation that is ok but did not end', '{"process": 0, "f": "read", "start_ns": 10, "outcome": "ok"}'],
  ['a malformed register line', 'c 0 0 1 5\nr 0 0 1\n'],
  ['a malformed transaction line', 'w 0 1\n---\nx 0 1\n'],
  ['a malformed Plume line', 'w(0,1,1,1)\nw(0,1,1)\n'],
  ['a malformed session', 'w(x,1)|r(x)'],
  ['more operations than allowed', 'c 0 0 1 5\nc 1 1 1 6\n', { operationsMax: 1 }],
];

describe('malformed input', () => {
  test('fails with a location, a cause and a next step', async () => {
    const report = MALFORMED_INPUTS.map(
      ([title, text, options]) => `## ${title}\n\n${failureOf(text, options)}\n`,
    ).join('\n');
    await expect(report).toMatchFileSnapshot('testdata/errors.txt');
  });

  test.each(MALFORMED_INPUTS)('%s: fails the same way at any chunk size', (_, text, options) => {
    expect(failureOf(text.split(''), options)).toBe(failureOf(text, options));
  });

  test('rejects an unterminated line or token before it exhausts memory', () => {
    function* unterminated(end: string, start: string): Generator<string> {
      yield start;
      for (let index = 0; index < 1000; index++) yield 'x'.repeat(1_000_000);
      yield end;
    }
    for (const start of [
      'c 0 0 1 5\n',
      '{:process 0, :type :invoke, :value "',
      '{:process 0, :type :invoke, :value ',
    ]) {
      expect(failureOf(unterminated('\n', start))).toContain('longer than 16777216 characters');
    }
  });

  test('rejects an unclosed bracket before it exhausts memory', () => {
    function* unclosed(): Generator<string> {
      yield '{:process 0, :type :invoke, :value [';
      for (let index = 0; index < 100; index++) yield `"${'x'.repeat(1_000_000)}" `;
    }
    expect(failureOf(unclosed())).toContain('a record is longer than 67108864 characters');
  });
});

function failureOf(text: Iterable<string>, options: ReadOptions = {}): string {
  try {
    readHistory(typeof text === 'string' ? [text] : text, options);
    return 'no failure';
  } catch (error) {
    if (error instanceof FailureError) return renderFailure(error.failure);
    throw error;
  }
}
