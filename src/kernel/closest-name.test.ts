import { expect, test } from 'vitest';
import { closestName } from './closest-name.ts';

test.each([
  ['nodse', 'nodes'],
  ['Nodes', 'nodes'],
  ['node', 'nodes'],
  ['reed', 'reads'],
  ['node_cuont', 'node_count'],
  ['latency_limit', 'latency_limit_ms'],
  ['quorum', undefined],
  ['', undefined],
  ['n'.repeat(1e6), undefined],
])('%#: suggests the closest name', (input, expected) => {
  expect(closestName(input, ['nodes', 'reads', 'node_count', 'latency_limit_ms'])).toBe(expected);
});

test('ignores separators within a name', () => {
  expect(closestName('db1', ['web-01', 'db-01'])).toBe('db-01');
});
