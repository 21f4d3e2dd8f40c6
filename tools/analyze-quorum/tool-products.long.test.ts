/** Clusters with many replica groups, and settings and roles as their products spell them. Expected values follow the manuals. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<QuorumReport>('analyze_quorum');

const roles = (...names: readonly string[]) => names.map((role, index) => ({ id: `n${index + 1}`, role }));
const QUORUM = { read: 'quorum', write: 'QUORUM' };

test.each<[object, number]>([
  [{ system: 'cockroachdb', node_count: 5 }, 1],
  [{ system: 'cockroachdb', node_count: 9, settings: { num_replicas: 7 } }, 2],
  [{ system: 'scylladb', node_count: 9, settings: QUORUM }, 1],
  [{ system: 'cassandra', node_count: 9, replication_factor: 5, settings: QUORUM }, 2],
  [{ system: 'kafka', node_count: 6, settings: { acks: -1, replication_factor: 3, 'min.insync.replicas': 2 } }, 1],
  [{ system: 'kafka', node_count: 3, settings: { 'offsets.topic.replication.factor': 1 } }, 0],
  [{ system: 'kafka', nodes: roles('controller', 'broker', 'broker', 'broker') }, 0],
  [{ system: 'redpanda', node_count: 3 }, 1],
  [{ system: 'opensearch', nodes: roles('master', 'master', 'data', 'data') }, 0],
  [{ system: 'elasticsearch', node_count: 5, replication_factor: 3 }, 2],
  [{ system: 'rabbitmq', node_count: 5 }, 1],
  [{ system: 'nats', node_count: 3 }, 0],
  [{ system: 'vault', nodes: roles('voter', 'voter', 'voter', 'non-voter', 'non-voter') }, 1],
  [{ system: 'galera', nodes: [{ id: 'a', weight: 2 }, { id: 'b' }, { id: 'c', role: 'garbd' }] }, 0],
  [{ system: 'clickhouse-keeper', node_count: 2 }, 0],
  [{ system: 'ceph', node_count: 5 }, 2],
  [{ system: 'cloudnative-pg', node_count: 3, settings: { 'synchronous.number': 1 } }, 1],
  [{ system: 'etcd', nodes: [{ id: 'a' }, { id: 'b' }, { id: 'c', learner: true }] }, 0],
  [{ system: 'patroni', node_count: 5, settings: { synchronous_mode: true } }, 1],
  [{ system: 'patroni', node_count: 2, settings: { dcs: 'external' } }, 1],
  [{ nodes: roles('leader', 'follower', 'learner') }, 0],
  [{ node_count: 7, replication_factor: 3 }, 1],
  [{ system: 'redis-sentinel', nodes: roles('master', 'replica', 'replica', 'sentinel', 'sentinel', 'sentinel') }, 2],
  [{ system: 'patroni', nodes: roles('leader', 'replica', 'replica', 'etcd', 'etcd', 'etcd') }, 1],
])('%j survives %i failures', async (input, failures) => {
  expect((await resultOf(input)).failure_tolerance).toBe(failures);
});

const REDIS = ['m1', 'm2', 'm3', 'r1', 'r2', 'r3'].map((id, index) => ({
  id,
  host: ['h1', 'h1', 'h3', 'h2', 'h2', 'h3'][index],
}));

test.each<[object, reads: boolean, writes: boolean]>([
  [{ system: 'cassandra', node_count: 6, settings: QUORUM, down: ['n1', 'n2'] }, false, false],
  [
    { system: 'cassandra', sites: { a: 2, b: 2, c: 2 }, settings: { ...QUORUM, sites: 'racks' }, down: ['a'] },
    true,
    true,
  ],
  [{ system: 'redis-cluster', nodes: REDIS, down: ['m1', 'm2'] }, false, false],
  [
    {
      system: 'redis-cluster',
      nodes: roles('replica', 'replica', 'replica', 'master', 'master', 'master'),
      down: ['n1', 'n2'],
    },
    true,
    true,
  ],
  [{ system: 'cloudnative-pg', node_count: 3, down: ['n1'], settings: { minSyncReplicas: 1 } }, true, true],
  [{ system: 'rabbitmq', node_count: 3, down: ['n1'], behind: ['n2'] }, false, false],
  [
    { system: 'kafka', replication_factor: 3, settings: { 'min.insync.replicas': 2 }, behind: ['n1', 'n2'] },
    true,
    false,
  ],
  [
    {
      system: 'kafka',
      sites: { a: 3, b: 3 },
      replication_factor: 3,
      settings: { 'min.insync.replicas': 2 },
      down: ['b'],
    },
    true,
    false,
  ],
  [
    { system: 'mongodb', nodes: [{ id: 'a' }, { id: 'b', priority: 0 }, { id: 'c', arbiterOnly: true }], down: ['a'] },
    false,
    false,
  ],
  [
    {
      system: 'patroni',
      nodes: roles('Leader', 'Sync Standby', 'Replica'),
      settings: { synchronous_mode: 'on', dcs: 'external' },
      down: ['n1', 'n2'],
    },
    false,
    false,
  ],
  [
    {
      system: 'postgresql',
      nodes: ['p', 'a', 'b'],
      settings: { synchronous_standby_names: 'FIRST 1 ("b")' },
      down: ['b'],
    },
    true,
    false,
  ],
])('%j: reads %s, writes %s', async (input, reads, writes) => {
  expect((await resultOf(input)).now).toMatchObject({ reads, writes });
});

test('sizes and intersection refer to one replica group, and the summary states the placement', async () => {
  const { summary, quorum_size: size, checks } = await resultOf({ system: 'cassandra', node_count: 9 });
  expect([size, checks.quorums_intersect]).toEqual([1, false]);
  expect(summary).toContain('replication_factor=3. Assumed: a token range may be on any 3 nodes.');
});

test('checks name what holds and what does not', async () => {
  const { checks } = await resultOf({ system: 'etcd', sites: { paris: 3, rome: 2 } });
  expect(checks).toEqual({ quorums_intersect: true, survives_node_loss: true, survives_site_loss: false });
});

test('rack-aware Kafka restarts one rack at a time', async () => {
  const { restart } = await resultOf({
    system: 'kafka',
    replication_factor: 3,
    sites: { a: 2, b: 2, c: 2 },
    settings: { 'min.insync.replicas': 2 },
  });
  expect(restart).toEqual({
    batch_count: 3,
    proven_minimal: true,
    batches: [
      ['n1', 'n2'],
      ['n3', 'n4'],
      ['n5', 'n6'],
    ],
  });
});

test('a setting that is not modeled is named, and contradictory spellings are rejected', async () => {
  expect((await resultOf({ system: 'patroni', settings: { ttl: 30 } })).summary).toContain('settings.ttl was not used');
  const conflict = { system: 'kafka', replication_factor: 2, settings: { 'default.replication.factor': 3 } };
  expect((await failureOf(conflict)).code).toBe('input/conflict');
});

test('a failover to a replica that is behind names the data loss', async () => {
  const { summary } = await resultOf({ system: 'cloudnative-pg', node_count: 2, down: ['n1'], behind: ['n2'] });
  expect(summary).toMatch(/continue.*no up-to-date copy/);
});

test('more synchronous standbys than exist block every write', async () => {
  const { verdict } = await resultOf({ system: 'postgresql', node_count: 2, settings: { num_sync: 2 } });
  expect(verdict).toBe('violated');
});

test('an unknown product gets the facts to look up', async () => {
  expect((await resultOf({ system: 'hazelcast', node_count: 4 })).summary).toContain('how many replicas each item has');
});

test.each([
  [1, 'violated', /allows split brain/],
  [2, 'holds', /reads and writes continue/],
  [3, 'violated', /writes can stop.*3 of 3 master/],
])('Elasticsearch with minimum_master_nodes %i and 1 of 3 nodes down is %s', async (minimum, verdict, summary) => {
  const settings = { 'discovery.zen.minimum_master_nodes': minimum };
  const result = await resultOf({ system: 'elasticsearch', node_count: 3, settings, down: ['n1'] });
  expect(result.verdict).toBe(verdict);
  expect(result.summary).toMatch(summary);
});

test('neither survival nor an outage is confirmed with a setting that is not modeled', async () => {
  const input = { system: 'galera', node_count: 3, settings: { 'pc.ignore_quorum': true } };
  expect((await resultOf({ ...input, down: ['n1'] })).verdict).toBe('unknown');
  expect((await resultOf({ ...input, failure_tolerance: 1 })).verdict).toBe('unknown');
  expect((await resultOf({ ...input, down: ['n1', 'n2'] })).verdict).toBe('unknown');
});

test('settings may be nested as in a manifest', async () => {
  const settings = { postgresql: { synchronous: { method: 'any', number: 1 } } };
  const input = { system: 'cloudnative-pg', settings, down: ['n2'] };
  expect((await resultOf({ ...input, node_count: 2 })).now?.writes).toBe(false);
  expect((await resultOf({ ...input, node_count: 3 })).verdict).toBe('holds');
  const twice = { ...settings, 'postgresql.synchronous.number': 2 };
  expect((await failureOf({ ...input, settings: twice })).code).toBe('input/invalid');
});

test('MongoDB without a majority still serves reads from a secondary', async () => {
  const input = { system: 'mongodb', node_count: 3, down: ['n1', 'n2'] };
  expect((await resultOf(input)).summary).toContain('readPreference=secondaryPreferred still reads');
  const settings = { readPreference: 'secondaryPreferred' };
  expect((await resultOf({ ...input, settings })).now).toMatchObject({ reads: true, writes: false });
  expect((await resultOf({ ...input, settings, down: ['n1'] })).verdict).toBe('holds');
  expect((await resultOf({ ...input, down: ['n1', 'n2', 'n3'] })).summary).not.toContain('secondary');
});

test('a JetStream outage is attributed to the meta group only if that lost its majority', async () => {
  const halved = await resultOf({ system: 'nats', sites: { east: 3, west: 3 }, down: ['west'] });
  expect(halved.summary).toMatch(/meta group needs 4 of 6 servers/);
  expect((await resultOf({ system: 'nats', node_count: 3, down: ['n1'] })).summary).not.toContain('meta group');
});

test('advises against growing a single member while the new member is down', async () => {
  const { summary } = await resultOf({ membership_change: { from: ['a'], to: ['a', 'b'] }, down: ['b'] });
  expect(summary).toMatch(/^Do not add b yet/);
});

test.each<[string, string[], string[], boolean]>([
  ['k3s', ['server', 'server', 'agent', 'agent'], ['n2'], false],
  ['k3s', ['server', 'server', 'server', 'agent', 'agent'], ['n1', 'n4', 'n5'], true],
  ['k3s', ['control-plane,etcd,master', 'control-plane,etcd,master', 'worker'], ['n1'], false],
  ['kubeadm', ['control-plane', 'worker', 'worker'], ['n1'], false],
  ['rke2', ['etcd', 'etcd', 'control-plane', 'control-plane'], ['n1'], false],
  ['rke2', ['etcd', 'etcd', 'etcd', 'control-plane', 'control-plane'], ['n1', 'n4'], true],
  ['rke2', ['etcd', 'etcd', 'etcd', 'control-plane'], ['n4'], false],
])('only the etcd members of %s vote: %j without %j', async (system, names, down, writes) => {
  const { now, verdict } = await resultOf({ system, nodes: roles(...names), down });
  expect(now?.writes).toBe(writes);
  expect(verdict).not.toBe('unknown');
});

test('an unknown role is declined without an outcome', async () => {
  const result = await resultOf({ system: 'vault', nodes: roles('voter', 'voter', 'gateway'), down: ['n1'] });
  expect(result.summary).toMatch(/^The role "gateway" is not modeled/);
  expect([result.verdict, result.now]).toEqual(['unknown', undefined]);
});

const OFFSETS = 'offsets.topic.replication.factor';
const MIN_ISR = 'min.insync.replicas';

test.each<[object, string]>([
  [{ system: 'kafka', node_count: 3, settings: { [OFFSETS]: 1, [MIN_ISR]: 2 } }, 'reject every offset commit'],
  [{ system: 'kafka', node_count: 3, replication_factor: 1, settings: { [MIN_ISR]: 2 } }, 'reject every write'],
  [{ system: 'kafka', node_count: 1, settings: { [OFFSETS]: 3 } }, '__consumer_offsets topic with 3 replicas cannot'],
  [{ system: 'kafka', node_count: 2, replication_factor: 3 }, 'cannot be created on 2 nodes'],
  [{ system: 'redpanda', node_count: 1, replication_factor: 3 }, 'cannot be created on 1 node'],
  [{ system: 'redpanda', node_count: 3, replication_factor: 2 }, 'must be odd'],
  [{ system: 'cockroachdb', node_count: 3, replication_factor: 2 }, 'rejects num_replicas=2'],
  [{ system: 'nats', node_count: 2, replication_factor: 3 }, 'cannot be created on 2 nodes'],
  [{ node_count: 1, replication_factor: 3 }, 'every write fails'],
])('%j does not hold, because the product may reject the setting', async (input, reason) => {
  const { verdict, summary } = await resultOf(input);
  expect(verdict).toBe('unknown');
  expect(summary).toContain(reason);
});

test('Kafka settings that fit the brokers hold', async () => {
  const settings = { [OFFSETS]: 3, [MIN_ISR]: 3 };
  expect((await resultOf({ system: 'kafka', node_count: 3, replication_factor: 3, settings })).verdict).toBe('holds');
});

test.each([
  [4, 5, '3 replicas per range, 2 needed'],
  [6, 7, '5 replicas per range, 3 needed'],
  [5, 7, '5 replicas per range, 3 needed'],
  [4, 4, '4 replicas per range, 3 needed'],
])('CockroachDB on %i nodes with num_replicas %i has %s', async (nodes, factor, layout) => {
  const { summary, assumptions } = await resultOf({
    system: 'cockroachdb',
    node_count: nodes,
    replication_factor: factor,
  });
  expect(summary).toContain(layout);
  expect([summary, ...assumptions].join().includes('A higher num_replicas does')).toBe(factor <= nodes);
});

test.each<[RegExp, object, object]>([
  [/even size.*3 would survive as many/, { system: 'etcd', node_count: 4 }, { node_count: 5 }],
  [
    /commits without replication/,
    { system: 'patroni', node_count: 2, settings: { synchronous_mode: true, dcs: 'external' }, down: ['n2'] },
    { node_count: 3 },
  ],
])('the summary says %s only where it applies', async (pitfall, input, remedy) => {
  expect((await resultOf(input)).summary).toMatch(pitfall);
  expect((await resultOf({ ...input, ...remedy })).summary).not.toMatch(pitfall);
});

test('quorum_size counts the Sentinels that run elsewhere', async () => {
  const input = { system: 'redis-sentinel', nodes: roles('master+sentinel', 'replica+sentinel') };
  expect((await resultOf({ ...input, settings: { sentinels: 5 } })).quorum_size).toBe(3);
});
