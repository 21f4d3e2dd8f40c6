import { expect, test } from 'vitest';
import { neighborsIn } from './topology.ts';

const NAMES = ['n0', 'n1', 'n2', 'n3', 'n4', 'n5', 'n6'];

test.each([
  // n0 n1 n2
  // n3 n4 n5
  // n6
  ['grid', { n0: 'n1 n3', n2: 'n1 n5', n3: 'n0 n4 n6', n4: 'n1 n3 n5', n6: 'n3' }],
  ['line', { n0: 'n1', n3: 'n2 n4', n6: 'n5' }],
  ['total', { n1: 'n0 n2 n3 n4 n5 n6' }],
  ['tree', { n0: 'n1 n2', n1: 'n0 n3 n4', n2: 'n0 n5 n6', n6: 'n2' }],
  ['tree4', { n0: 'n1 n2 n3 n4', n1: 'n0 n5 n6', n2: 'n0' }],
] as const)('%s', (topology, expected) => {
  const actual = neighborsIn(topology, NAMES);
  expect(Object.keys(actual)).toEqual(NAMES);
  for (const [name, neighbors] of Object.entries(expected)) expect(actual[name]).toEqual(neighbors.split(' '));
});

test('one node has no neighbors', () => {
  expect(neighborsIn('tree', ['n0'])).toEqual({ n0: [] });
});
