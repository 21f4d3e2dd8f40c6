import { expect, test } from 'vitest';
import { naturalKeys, naturalNodes } from './natural-partitioning.ts';

test.each<[unknown, unknown]>([
  ['a b c', ['a', 'b', 'c']],
  ['a\nb\nc\n', ['a', 'b', 'c']],
  ['rack 1; rack 2', ['rack 1', 'rack 2']],
  ['["a","b"]', ['a', 'b']],
  ['5 nodes', 5],
  ['1,000', 1000],
  ['1 000', 1000],
  ['3', 3],
  ['5 apples', ['5', 'apples']],
])('nodes %j are %j', (given, nodes) => {
  expect(naturalNodes(given)).toEqual(nodes);
});

test('a list of keys may be written as text, and a single key may look nearly like one', () => {
  expect(naturalKeys('["x","y"]')).toEqual(['x', 'y']);
  expect(naturalKeys('[x')).toEqual(['[x']);
});
