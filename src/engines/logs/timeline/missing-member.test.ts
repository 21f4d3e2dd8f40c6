import { expect, test } from 'vitest';
import { diagnoseMutation } from '../testdata/mutations.ts';

const ID = '54eefa6fe3f04fbb';
const IDS: Readonly<Record<string, string>> = {
  'etcd-1': 'aa31e802467daf42',
  'etcd-2': 'e31e6a8d84ba91d1',
  'etcd-3': '58bfa506d4897897',
  'etcd-4': '6743c49a26cce58e',
};

/** Builds logs in which every member reports the election of a node that has no log. */
function namesIn(members: readonly string[], before = ''): readonly string[] {
  const logs = members.map((name) => ({
    name,
    text: `${before}raft2026/03/04 08:18:15 INFO: raft.node: ${IDS[name]} elected leader ${ID} at term 33`,
  }));
  return diagnoseMutation({ name: 'whole', logs }).situation.names.names;
}

test.each([
  [['etcd-2', 'etcd-3', 'etcd-4'], `${ID} (presumably etcd-1)`],
  [['etcd-1', 'etcd-2', 'etcd-4'], `${ID} (presumably etcd-3)`],
  [['etcd-1', 'etcd-2', 'etcd-3'], `${ID} (presumably etcd-0 or etcd-4)`],
  [['etcd-1', 'etcd-4'], ID],
])('given %j, names the missing member %s', (members, name) => {
  expect(namesIn(members).at(-1)).toBe(name);
});

test('prefers the name from a logged member list', () => {
  const list = `2026-03-04 08:18:10.000000 I | etcdserver/membership: added member ${ID} [http://blue:2380] to cluster 1c\n`;
  expect(namesIn(['etcd-2', 'etcd-3', 'etcd-4'], list).at(-1)).toBe('blue');
});
