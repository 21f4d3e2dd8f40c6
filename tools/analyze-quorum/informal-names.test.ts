/** An informal name is kept only if it denotes one node, and the choice of that node does not change the answer. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import { resolveInformalNames } from './informal-names.ts';
import { type QuorumReport, quorumRequestSchema } from './schema.ts';

const { resultOf, failureOf } = toolCaller<QuorumReport>('analyze_quorum');

const ETCD = { system: 'etcd', node_count: 3 };
const POSTGRESQL = { system: 'postgresql', node_count: 3 };
const REDIS = { system: 'redis-cluster', node_count: 6 };
const SENTINEL = { system: 'redis-sentinel', node_count: 3 };
const SITES = { system: 'etcd', sites: { east: 2, west: 1 } };
const ROLES = {
  system: 'mongodb',
  nodes: ['primary', 'secondary', 'secondary'].map((role, at) => ({ id: `m${at}`, role })),
};

const SINGLE = [
  'broker2',
  'etcd-0',
  'node 3',
  'etcd node 2',
  'k8s-master-1',
  'db02',
  'N2',
  'b',
  '1',
  '10.0.0.17',
  'leader',
  ...['etcd-11', 'broker101', 'zk07', 'rabbit@node2', 'mongo2:27017', 'ip-10-0-1-23', 'kafka-prod-eu-1', 'kafka-1-0'],
  ...['etcd-0.etcd.default.svc', 'https://etcd2:2379', '10.0.0.7:2379', '[fd00::7]:2379', '8e9e05c52164694d', '1001'],
  ...['dc1-kafka01', 'us-east-1-db-3', 'i-0abc12de', 'gandalf', 'redis', 'node4', 'replica9', 'd', '0', 'pod/etcd-0'],
];

test.each(SINGLE)('%s is one node', async (name) => {
  const { verdict, now, summary } = await resultOf({ ...ETCD, down: [name] });
  expect([verdict, now?.down.length]).toEqual(['holds', 1]);
  expect(summary).toContain(`${name} is ${now?.down[0]}`);
});

test.each<[object, string[], string[]]>([
  [ETCD, ['etcd-0', 'etcd-2'], ['n1', 'n3']],
  [ETCD, ['n0', 'n1'], ['n1', 'n2']],
  [POSTGRESQL, ['N1'], ['n1']],
  [ETCD, ['2', '3'], ['n2', 'n3']],
  [ETCD, ['master1', 'master2'], ['n1', 'n2']],
  [ETCD, ['10.0.0.7', '10.0.1.7'], ['n1', 'n2']],
  [ETCD, ['n1', 'node2'], ['n1', 'n2']],
  [POSTGRESQL, ['primary', 'replica'], ['n1', 'n2']],
  [POSTGRESQL, ['master1', 'replica2', 'replica3'], ['n1', 'n2', 'n3']],
  [{ ...POSTGRESQL, settings: { synchronous_standby_names: 'ANY 1 (x, y)' } }, ['y'], ['n3']],
  [REDIS, ['master2', 'replica2'], ['n2', 'n5']],
  [SENTINEL, ['master', 'sentinel0', 'sentinel2'], ['n1', 'sentinel0', 'sentinel2']],
  [SITES, ['east-2', 'west/node1'], ['n2', 'n3']],
  [ROLES, ['PRIMARY'], ['m0']],
  [ETCD, ['etcd-0', 'etcd-3'], ['n1', 'n2']],
  [ETCD, ['replica', 'n2'], ['n2', 'n3']],
  [ETCD, ['mongo:27017', 'mongo:27018'], ['n1', 'n2']],
  [{ system: 'cassandra', node_count: 100, replication_factor: 3 }, ['c-101', 'c-205', 'c-317'], ['n1', 'n2', 'n3']],
  [SENTINEL, ['sentinel7'], ['sentinel7']],
  [SITES, ['east-17'], ['n1']],
  [{ ...SITES, sites: { east: 1, west: 1, north: 1 } }, ['host17'], ['n1']],
])('in %j, %j is %j', async (cluster, down, ids) => {
  expect((await resultOf({ ...cluster, down })).now?.down).toEqual(ids);
});

const SEVERAL = [
  ...[
    'all 3',
    'all-3',
    'any2',
    'at least 2',
    'nodes 2',
    'replicas2',
    '2',
    '2 nodes',
    '2nodes',
    'two',
    'broker101-103',
    'n1/n2',
    '2 of 3',
    'x2',
  ],
  ...['n1 n2', 'n1+n2', 'n1-n3', 'n1-3', 'n1..n3', 'n1n2', 'n1 and n2', 'a and b', 'leader and node2', '1.2'],
  ...['replicas', 'majority', 'all', 'dc1', 'shard1', 'us-east-1', 'learner1', 'n4', 'us-east-1a', 'all-etcd'],
];

test.each<[object, string[]]>([
  ...SEVERAL.map((name): [object, string[]] => [ETCD, [name]]),
  [ETCD, ['n1', 'node1']],
  [ETCD, ['node-1', 'node1']],
  [ETCD, ['a', 'A']],
  [ETCD, ['leader', 'primary']],
  [ETCD, ['zk07', 'zk07.example.com']],
  [ETCD, ['a1x', 'b1x', 'c1x', 'd1x']],
  [{ system: 'kafka', node_count: 3 }, ['zk07']],
  [POSTGRESQL, ['pg-prod-eu-7']],
  [ETCD, ['replica', 'replica']],
  [POSTGRESQL, ['db1']],
  [REDIS, ['master', 'replica']],
  [SENTINEL, ['node1', 'sentinel1']],
  [SENTINEL, ['sentinel1', 'sentinel-1']],
  [SITES, ['eats']],
  [SITES, ['east 2']],
  [SITES, ['east-1', 'n1']],
  [ROLES, ['secondary']],
])('in %j, %j is refused with a call that works', async (cluster, down) => {
  const { code, path, nextCall } = await failureOf({ ...cluster, down });
  expect([code, path]).toEqual(['input/invalid', expect.stringMatching(/^down\[\d]$/)]);
  expect((await resultOf(nextCall?.arguments)).now?.down).not.toEqual([]);
});

test.each<[object, string]>([
  [{ ...ETCD, down: ['2'] }, '"down":["n1","n2"] or "down":["n2"]'],
  [{ ...ETCD, behind: ['n1-n3'] }, '"behind":["n1","n2","n3"] or "behind":["n1","n3"]'],
  [{ ...ETCD, down: ['n1', 'node1'] }, '"down":["n1","n2"] or "down":["n1"]'],
  [{ ...POSTGRESQL, down: ['db1'] }, '"down":["n1"] or "down":["n2"]'],
  [{ ...ROLES, down: ['secondary'] }, '"down":["m1"], "down":["m2"] or "down":["m1","m2"]'],
])('the refusal of %j shows its readings', async (input, readings) => {
  expect((await failureOf(input)).expected).toBe(`one id for each node, such as ${readings}`);
});

test('an unsplit list is never its last node', () => {
  const request = quorumRequestSchema.parse({ ...ETCD, down: ['n1,n2'] });
  expect(() => resolveInformalNames(request)).toThrow('does not identify one of the nodes');
});

test.each([
  ['mongodb', 'secondaries'],
  ['mongodb', 'arbiters'],
  ['redis-cluster', 'primaries'],
  ['patroni', 'standbys'],
  ['repmgr', 'witnesses'],
  ['etcd', 'peers'],
  ['kafka', 'kafka-controllers'],
  ['ceph-osd', 'osds'],
  ['etcd', 'zones'],
])('for %s, the plural %s is not one node', async (system, name) => {
  const { path } = await failureOf({ system, node_count: 3, down: [name] });
  expect(path).toBe('down[0]');
});

test.each(['atlas', 'zeus', 'postgres', 'etcd-aws', 'workers-a.example.com'])('%s is one host', async (name) => {
  expect((await resultOf({ node_count: 3, down: [name] })).now?.down).toEqual(['n1']);
});
