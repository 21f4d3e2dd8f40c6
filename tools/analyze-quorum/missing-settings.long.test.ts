/** Verdicts that depend on a setting that the request omits, or on one that the model lacks. */
import { expect, test } from 'vitest';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import { isModeled, readProductSettings } from '../../src/catalog/products/settings.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { outcomeOf, resultOf } = toolCaller<QuorumReport>('analyze_quorum');

const SAFE = { survive: ['node'], no_write_loss: true };
const replicaSet = (member: object) => ({
  _id: 'rs',
  version: 1,
  members: ['m1', 'm2', 'm3'].map((host, _id) => ({ _id, host, ...member })),
  settings: { getLastErrorDefaults: { w: 1, wtimeout: 0 } },
});
const COMPOSE = { KAFKA_BROKER_ID: 1, KAFKA_MIN_INSYNC_REPLICAS: 2 };
const HELM = { architecture: 'replicaset', replicaCount: 2, arbiter: { enabled: true } };
const DURABLE = { 'min.insync.replicas': 2, 'default.replication.factor': 3 };

test.each<[string, object | undefined, string, string]>([
  ['kafka', COMPOSE, 'unknown', 'Add replication.factor and acks to settings'],
  ['kafka', DURABLE, 'unknown', 'Add acks to settings'],
  ['kafka', { ...DURABLE, acks: 'all' }, 'holds', '3 replicas'],
  ['kafka', { acks: 'all', 'min.insync.replicas': 2, 'replication.factor': 0 }, 'unknown', 'Add replication.factor'],
  ['kafka', { acks: 1 }, 'violated', 'can lose an acknowledged write'],
  ['kafka', { acks: 'all', 'min.insync.replicas': 2, spec: { replicas: 3, roles: ['broker'] } }, 'unknown', 'roles'],
  ['mongodb', undefined, 'unknown', 'Add w to settings'],
  ['mongodb', { image: 'mongo:4.4' }, 'unknown', 'Add w to settings'],
  ['mongodb', HELM, 'unknown', 'arbiter.enabled'],
  ['mongodb', { w: 'majority', arbiter: { enabled: false } }, 'holds', 'not used'],
  ['mongodb', replicaSet({}), 'unknown', 'Add w to settings'],
  ['mongodb', replicaSet({ slaveDelay: 0 }), 'violated', 'w=1'],
  ['mongodb', replicaSet({ secondaryDelaySecs: 0 }), 'holds', 'Assumed: w=majority'],
  ['mongodb', { version: '7.0' }, 'holds', 'Assumed: w=majority'],
  ['rabbitmq', undefined, 'unknown', 'Add queue_type'],
  ['rabbitmq quorum queues', undefined, 'holds', '3 replicas'],
  ['cloudnative-pg', { instances: 3, storage: { size: '20Gi' } }, 'violated', 'can lose an acknowledged write'],
  ['cloudnative-pg', { instances: 3, 'synchronous.number': 1, storage: { size: '1Gi' } }, 'holds', 'not used'],
  ['cloudnative-pg', { 'synchronous.number': 1, synchronous_commit: 'local' }, 'unknown', 'synchronous_commit'],
  ['cloudnative-pg', { instances: 2, 'synchronous.number': 1 }, 'unknown', 'but 2 members'],
  ['kafka', { ...DURABLE, acks: 'all', 'unclean.leader.election.enable': true }, 'violated', 'election.enable=false'],
  ['kafka', { acks: 'all', 'min.insync.replicas': 2, replicas: 3 }, 'unknown', 'what settings.replicas counts'],
  ['patroni', { fsync: 'off' }, 'violated', 'lacks settings.fsync'],
])('no_write_loss for %s with %j is %s', async (system, settings, verdict, text) => {
  const result = await resultOf({ system, node_count: 3, settings, ...SAFE });
  expect(result).toMatchObject({ verdict, summary: expect.stringContaining(text) });
});

test.each<[string, number | undefined, object | undefined, string, string]>([
  ['kafka', 3, undefined, 'unknown', 'replication.factor=1 (the default), the requirement is violated'],
  ['kafka', 3, { 'log.dirs': '/k' }, 'unknown', 'assumes that replication.factor=1'],
  ['redpanda', 3, { acks: 'all' }, 'unknown', 'assumes that replication.factor=1'],
  [
    'cassandra',
    3,
    { consistency: 'QUORUM' },
    'unknown',
    'replication_factor=1 (the default), the requirement is violated',
  ],
  ['rabbitmq', 3, { 'listeners.tcp.default': 5672 }, 'unknown', 'assumes that queue_type=classic'],
  [
    'redis-cluster',
    6,
    { appendonly: 'yes' },
    'unknown',
    'cluster-replicas=0 (the default), the requirement is violated',
  ],
  [
    'clickhouse',
    4,
    { insert_quorum: 2, keeper: 'external' },
    'unknown',
    'replication_factor=2, the requirement is violated',
  ],
  ['clickhouse', 3, { insert_quorum: 2, keeper: 'external' }, 'holds', 'one shard'],
  ['glusterfs', 6, { 'cluster.quorum-type': 'auto' }, 'unknown', 'replica=2, the requirement is violated'],
  ['etcd', 3, { replicaCount: 2 }, 'unknown', 'replicaCount is 2'],
  ['patroni', 3, { replicas: 2 }, 'holds', 'not used'],
  ['nomad', 5, { bootstrap_expect: 3 }, 'holds', 'not used'],
  ['etcd', undefined, { replicas: 1 }, 'unknown', 'replicas is 1'],
  ['etcd', 3, { replicaCount: 3 }, 'holds', 'not used'],
  ['mongodb', 3, { w: 'majority', spec: { arbiters: 1 } }, 'violated', 'n3 the arbiter'],
  ['elasticsearch', 3, { image: 'elasticsearch:6.8.23' }, 'unknown', 'settings.image'],
  ['elasticsearch', 3, { image: 'elasticsearch:8.15.0' }, 'holds', 'not used'],
])('surviving a failure of %s on %s nodes with %j is %s', async (system, count, settings, verdict, text) => {
  const result = await resultOf({ system, node_count: count, settings, survive: ['node'] });
  expect(result).toMatchObject({ verdict, summary: expect.stringContaining(text) });
});

const ANY_ONE = { synchronous_standby_names: 'ANY 1 (*)' };
const EVERY_REPLICA = { ...DURABLE, acks: 'all', 'min.insync.replicas': 3, 'unclean.leader.election.enable': true };

test.each<[string, object, string, string]>([
  ['postgresql', { synchronous_standby_names: 'FIRST 2 (*)' }, 'holds', 'does not cover availability'],
  ['postgresql', ANY_ONE, 'holds', 'promotes the standby with the most WAL'],
  ['postgresql', { synchronous_standby_names: 'n2' }, 'holds', 'promotes the standby with the most WAL'],
  ['postgresql', { synchronous_standby_names: '' }, 'violated', "synchronous_standby_names='ANY 1 (*)'"],
  ['postgresql', { ...ANY_ONE, synchronous_commit: 'local' }, 'violated', 'set synchronous_commit=on'],
  ['postgresql', { ...ANY_ONE, fsync: 'off' }, 'unknown', 'fsync'],
  ['mysql', { rpl_semi_sync_source_enabled: true }, 'violated', 'can lose an acknowledged write'],
  ['kafka', EVERY_REPLICA, 'holds', 'does not cover availability'],
])('no_write_loss alone for %s with %j is %s', async (system, settings, verdict, text) => {
  const result = await resultOf({ system, node_count: 3, settings, no_write_loss: true });
  expect(result).toMatchObject({ verdict, summary: expect.stringContaining(text) });
});

test.each([1, 2, 3].flatMap((acks) => [1, 2, 3].map((failures) => [acks, failures])))(
  'PostgreSQL with %i synchronous standbys keeps its writes in %i failures only if a copy remains',
  async (acks = 0, failures = 0) => {
    const settings = { synchronous_standby_names: `ANY ${acks} (*)` };
    const input = { system: 'postgresql', node_count: 4, settings, no_write_loss: true, failure_tolerance: failures };
    expect((await resultOf(input)).checks.keeps_acknowledged_writes).toBe(acks + 1 > failures);
  },
);

test.each<[string, object, string]>([
  ['kafka', { 'broker.id': 1, 'offsets.topic.replication.factor': 3 }, 'replication.factor=3'],
  ['kafka', { 'min.insync.replicas': 2 }, 'replication.factor=3'],
  ['redpanda', { acks: 'all' }, 'replication.factor=3'],
  ['rabbitmq', { 'listeners.tcp.default': 5672 }, 'queue_type=quorum'],
])('the figures of %s with %j use its own default, and the summary names %s', async (system, settings, other) => {
  const { failure_tolerance: tolerance, summary } = await resultOf({ system, node_count: 3, settings });
  expect([tolerance, summary]).toEqual([0, expect.stringContaining(other)]);
});

test.each<[object, string]>([
  [{ system: 'elasticsearch', node_count: 5, settings: { replicas: 3 }, failure_tolerance: 2 }, 'unknown'],
  [{ system: 'elasticsearch', node_count: 3, settings: { replicas: 1 }, failure_tolerance: 1 }, 'holds'],
  [{ system: 'nats', node_count: 3, settings: { replicas: 3 }, survive: ['node'] }, 'unknown'],
  [{ system: 'nats', node_count: 3, settings: { replicas: 1 }, survive: ['node'] }, 'violated'],
])('replicas may count pods, so %j is %s', async (input, verdict) => {
  const result = await resultOf(input);
  expect(result).toMatchObject({ verdict, summary: expect.stringContaining('not the number of pods') });
  const readings = await Promise.all((result.next_calls ?? []).map((call) => resultOf(call.arguments)));
  // If replicas counts pods, NATS lacks num_replicas.
  const asPods = 'failure_tolerance' in input ? 'violated' : 'unknown';
  expect(readings.map((each) => each.verdict)).toEqual(verdict === 'unknown' ? ['holds', asPods] : []);
});

/** The products whose manuals give the model's replication factor as the default. */
const DOCUMENTED_FACTOR = ['tikv', 'cockroachdb', 'yugabytedb', 'ceph-osd', 'pulsar', 'longhorn', 'ingester-ring'];
const WRITE_CONCERNS = { acks: 'all', w: 'majority', write: 'QUORUM' };
const OTHER_SAFE_SETTINGS = { 'min.insync.replicas': 2, read: 'QUORUM', insert_quorum: 2, write_consistency_factor: 2 };

test.each(productsWith('replication').map((product) => [product.id, product] as const))(
  'no_write_loss for %s does not hold on an assumed replication factor or write concern',
  async (system, product) => {
    const modeled = (settings: object) => Object.entries(settings).filter(([name]) => isModeled(product, name));
    const isAssumed = ([name]: readonly [string, unknown]): boolean =>
      name !== 'replication_factor' || !DOCUMENTED_FACTOR.includes(system);
    const decisive = modeled({ replication_factor: 3, ...WRITE_CONCERNS });
    for (const omitted of decisive.filter(isAssumed)) {
      const settings = Object.fromEntries([...modeled(OTHER_SAFE_SETTINGS), ...decisive.filter((e) => e !== omitted)]);
      const outcome = await outcomeOf({ system, node_count: system === 'clickhouse' ? 6 : 3, settings, ...SAFE });
      expect(outcome.ok && outcome.value.verdict, omitted[0]).toMatch(/^(?:unknown|violated)$/);
    }
    const declared = Object.keys(readProductSettings(product, {}));
    for (const { name, impliedBy = [] } of product.assumedDefaults ?? [])
      expect(declared).toEqual(expect.arrayContaining([name, ...impliedBy]));
  },
);
