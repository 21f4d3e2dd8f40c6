import fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { findJsonSyntaxError } from './json-syntax-error.ts';

test.each<[string, number, string]>([
  ['', 0, 'a value'],
  ['   ', 3, 'a value'],
  ['abc', 0, 'a value'],
  ['nul', 0, 'a value'],
  ['{a: 1}', 1, 'a property name in double quotes, or "}"'],
  ['{"a": 1,}', 8, 'a property name in double quotes'],
  ['{"a" 1}', 5, '":"'],
  ['{"a":}', 5, 'a value'],
  ['[1, 2', 5, '"," or the closing bracket'],
  ['[1 2]', 3, '"," or the closing bracket'],
  ['[1,]', 3, 'a value'],
  ['[1}', 2, '"," or the closing bracket'],
  ['{]', 1, 'a property name in double quotes, or "}"'],
  ['01', 1, 'the end of the input'],
  ['1.', 1, 'the end of the input'],
  ['{} {}', 3, 'the end of the input'],
  ["['a']", 1, 'a value or "]"'],
  ['"abc', 4, 'a closing quote'],
  ['"a\nb"', 2, 'a closing quote, or the character as an escape like \\n'],
  ['"a\\x"', 2, 'an escape like \\" or \\u00e9'],
])('reports an error in %j at offset %i, expecting %s', (text, offset, expected) => {
  expect(findJsonSyntaxError(text)).toEqual({ offset, expected });
});

test('reports an error exactly when JSON.parse rejects the input', () => {
  const mutated = fc
    .tuple(
      fc.json(),
      fc.nat(),
      fc.constantFrom('', ',', ':', '"', '\\', '{', '}', '[', ']', '0', '-', 'e', '\n', ' ', 't'),
    )
    .map(([text, position, piece]) => {
      const at = position % (text.length + 1);
      return text.slice(0, at) + piece + text.slice(at + (position % 2));
    });
  fc.assert(
    fc.property(mutated, (text) => {
      expect(findJsonSyntaxError(text) === undefined).toBe(isJson(text));
    }),
    { seed: 42, numRuns: caseCount(3_000) },
  );
});

test('the prefix before an error can be completed to valid JSON, so the error is not reported late', () => {
  const error = findJsonSyntaxError('{"a": [1, {"b": tru}]}');
  expect(error).toEqual({ offset: 16, expected: 'a value' });
  expect(isJson(`${'{"a": [1, {"b": tru}]}'.slice(0, error?.offset)}0}]}`)).toBe(true);
});

test('handles very deep and very long input', () => {
  expect(findJsonSyntaxError('['.repeat(1_000_000))).toEqual({ offset: 1_000_000, expected: 'a value or "]"' });
  expect(findJsonSyntaxError(`"${'x'.repeat(5_000_000)}`)?.offset).toBe(5_000_001);
});

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
