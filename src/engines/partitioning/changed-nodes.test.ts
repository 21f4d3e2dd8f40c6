import { expect, test } from 'vitest';
import { changedNodes } from './changed-nodes.ts';

const NODES = ['a', 'b', 'c'].map((id) => ({ id, weight: 1, zone: `z-${id}` }));

test('applies removals, then weight changes, then additions', () => {
  const changed = changedNodes(NODES, {
    add: [{ id: 'b', weight: 3, zone: 'new' }],
    remove: ['b'],
    reweight: [{ id: 'c', weight: 2 }],
  });
  expect(changed.map(({ id, weight, zone }) => `${id} ${weight} ${zone}`)).toEqual(['a 1 z-a', 'c 2 z-c', 'b 3 new']);
});

test.each([
  [{ remove: ['d'] }, 'does not exist'],
  [{ reweight: [{ id: 'A', weight: 2 }] }, 'does not exist'],
  [{ add: [{ id: 'a', weight: 1, zone: '' }] }, 'already exists'],
  [{ remove: ['a', 'b', 'c'] }, 'removes every node'],
])('rejects an invalid change: %o', (change, message) => {
  expect(() => changedNodes(NODES, change)).toThrow(message);
});
