/** Verdicts that depend on the release, on what a site is, or on a value that the request omits. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { resultOf } = toolCaller<QuorumReport>('analyze_quorum');

const MIRRORED = { 'ha-mode': 'all' };
const ACKS_1 = { 'replication.factor': 2, 'min.insync.replicas': 2, acks: '1', 'process.roles': 'broker' };
const CAPPED = { 'replication.factor': 2, 'min.insync.replicas': 3, acks: 'all' };

test.each<[string, number, object, string, string]>([
  ['rabbitmq 4.3', 2, MIRRORED, 'violated', 'ha-mode had no effect, because RabbitMQ 4.0 removed it'],
  ['RabbitMQ cluster v4.0.5 on Kubernetes', 3, MIRRORED, 'violated', 'a classic queue is on one node'],
  ['rabbitmq mirrored queues 4', 3, {}, 'violated', 'RabbitMQ 4.0 removed it'],
  ['rabbitmq', 3, { ...MIRRORED, version: '4.1', queue_type: 'quorum' }, 'holds', 'RabbitMQ 4.0 removed it'],
  ['rabbitmq 3.12', 2, MIRRORED, 'holds', 'mirror'],
  ['rabbitmq 3.12', 2, { ...MIRRORED, 'x-queue-type': 'quorum' }, 'violated', 'quorum queue'],
  ['rabbitmq quorum queues 3.13', 2, MIRRORED, 'violated', 'quorum queue'],
  ['rabbitmq', 2, MIRRORED, 'unknown', 'depends on the release'],
  ['rabbitmq 3.12', 2, { ...MIRRORED, partition_handling: 'pause_minority' }, 'violated', 'survive 1 failure'],
  ['rabbitmq 4.3', 2, { partition_handling: 'pause_minority' }, 'violated', 'RabbitMQ 4.3 removed it'],
  ['kafka 4.1', 2, ACKS_1, 'violated', '2 for consumers to see it'],
  ['kafka', 3, ACKS_1, 'violated', '2 for consumers to see it'],
  ['kafka 3.6', 3, ACKS_1, 'holds', 'survives 1 failure'],
  ['kafka 3.6', 2, ACKS_1, 'violated', 'can stop reads'],
  ['kafka 3.6', 3, CAPPED, 'violated', 'even with every node up'],
  ['kafka 4.0 with zookeeper', 3, { 'replication.factor': 3 }, 'unknown', 'cannot use zookeeper'],
  ['opensearch 2', 3, { minimum_master_nodes: 1 }, 'holds', 'had no effect'],
  ['patroni 3.3', 3, { synchronous_mode: 'quorum' }, 'holds', 'Patroni 4.0 introduced that value'],
  ['tempo 3.0', 3, {}, 'unknown', 'not modeled'],
  ['tempo 2.8', 3, {}, 'holds', 'survives 1 failure'],
  ['tempo', 3, { version: '3.0' }, 'unknown', 'not modeled'],
  ['mimir 3.0', 3, {}, 'unknown', 'not modeled'],
  ['mimir', 3, { version: '3.1.0' }, 'unknown', 'not modeled'],
  ['mimir classic 3.0', 3, {}, 'holds', 'survives 1 failure'],
  ['mimir 3.0 classic', 3, {}, 'holds', 'survives 1 failure'],
  ['mimir 2.17', 3, {}, 'holds', 'survives 1 failure'],
])('one failure of %s on %i nodes with %j is %s', async (system, count, settings, verdict, text) => {
  const result = await resultOf({ system, node_count: count, settings, failure_tolerance: 1 });
  expect(result).toMatchObject({ verdict, summary: expect.stringContaining(text) });
});

test.each<[string, object, boolean]>([
  ['mysql 9.5', {}, true],
  ['mysql', { version: '26.10.0' }, true],
  ['mysql 8.4', {}, false],
  ['mysql', {}, false],
  ['mariadb 11.4', {}, false],
  ['mysql', { version: '10.11.6-MariaDB-log' }, false],
])('%s with %j lacks the old semisynchronous plugins: %s', async (system, version, isRemoved) => {
  const settings = { rpl_semi_sync_master_enabled: 'ON', rpl_semi_sync_master_timeout: 1e9, ...version };
  const { verdict, summary } = await resultOf({ system, node_count: 2, settings, down: ['n2'] });
  expect([verdict, summary.includes('MySQL 9.5 removed them')]).toEqual([isRemoved ? 'holds' : 'violated', isRemoved]);
});

const oneEach = (...names: string[]) => ({ sites: Object.fromEntries(names.map((name) => [name, 1])) });
const listed = (field: string, ...names: string[]) => ({
  nodes: names.map((name, at) => ({ id: `n${at + 1}`, [field]: name })),
});

test.each<[string, object, string]>([
  ['region', oneEach('eu-west-1a', 'eu-west-1b', 'eu-west-1c'), 'violated'],
  ['region', oneEach('eu-west-1a', 'us-central1-a', 'eastus-1'), 'holds'],
  ['region', oneEach('eu-west-1', 'eu-west-1b', 'oslo'), 'violated'],
  ['region', oneEach('paris', 'rome', 'oslo'), 'holds'],
  ['region', oneEach('az1', 'az2', 'az3'), 'unknown'],
  ['region', listed('zone', 'a', 'b', 'c'), 'unknown'],
  ['region', listed('zone', 'a', 'a', 'c'), 'violated'],
  ['region', listed('zone', 'us-east1-b', 'us-east1-c', 'us-west1-a'), 'violated'],
  ['region', listed('region', 'a', 'b', 'c'), 'holds'],
  ['host', { sites: { paris: 3, rome: 2 } }, 'unknown'],
  ['host', oneEach('paris', 'rome', 'oslo'), 'holds'],
  ['host', { node_count: 2 }, 'violated'],
  ['host', listed('host', 'h1', 'h1', 'h2'), 'violated'],
])('surviving a %s of etcd with %j is %s', async (kind, layout, verdict) => {
  const result = await resultOf({ system: 'etcd', ...layout, survive: [kind] });
  const check = verdict === 'unknown' ? undefined : verdict === 'holds';
  expect([result.verdict, result.checks[`survives_${kind}_loss`]]).toEqual([verdict, check]);
});

const NINE_ZONES = oneEach(
  ...['us-east-1', 'us-west-2', 'eu-west-1'].flatMap((region) => ['a', 'b', 'c'].map((zone) => region + zone)),
);

test.each<[string, object, string]>([
  ['cockroachdb', { locality: 'region=us-east-1,zone=a' }, 'holds'],
  ['cockroachdb', { survival_goal: 'region', locality: 'region=us-east-1' }, 'holds'],
  ['cockroachdb', {}, 'unknown'],
  ['tikv', { 'location-labels': ['region', 'zone'], pd: 'external' }, 'holds'],
  ['tikv', { 'location-labels': ['zone'] }, 'violated'],
])('surviving one of three regions of %s with %j is %s', async (system, settings, verdict) => {
  expect((await resultOf({ system, ...NINE_ZONES, settings, survive: ['region'] })).verdict).toBe(verdict);
});

const NODE = { node_count: 3, survive: ['node'] };
const ZONE = { sites: { a: 2, b: 2, c: 2 }, survive: ['zone'] };

test.each<[string, object]>([
  ...['kafka', 'redpanda', 'rabbitmq', 'cassandra', 'scylladb', 'nats', 'qdrant'].map((id): [string, object] => [
    id,
    NODE,
  ]),
  ...['tikv', 'cockroachdb', 'yugabytedb'].map((id): [string, object] => [id, ZONE]),
  ['kafka', { ...ZONE, replication_factor: 3 }],
  ['kafka', { ...listed('zone', 'a', 'b', 'c'), survive: ['zone'], settings: { version: '3.9', log: { dirs: '/k' } } }],
  ['rabbitmq', { ...NODE, node_count: 2, settings: MIRRORED }],
  ['etcd', { survive: ['node'] }],
])('%s with %j has a call for each verdict', async (system, input) => {
  const { verdict, next_calls: calls = [] } = await resultOf({ system, ...input });
  const results = await Promise.all(calls.map((call) => resultOf(call.arguments)));
  expect([verdict, ...results.map((each) => each.verdict).sort()]).toEqual(['unknown', 'holds', 'violated']);
});

test.each<[string, object, string]>([
  ['kafka', { node_count: 3, failure_tolerance: 3 }, 'violated'],
  ['kafka', { ...NODE, replication_factor: 3 }, 'holds'],
  ['kafka', { ...oneEach('a', 'b', 'c'), survive: ['zone'], replication_factor: 3 }, 'holds'],
  ['kafka', { node_count: 3 }, 'holds'],
  ['rabbitmq', { ...NODE, node_count: 2 }, 'violated'],
  ['mongodb', NODE, 'holds'],
  ['cockroachdb', NODE, 'holds'],
  ['tikv', { ...ZONE, settings: { 'max-replicas': 3, 'location-labels': ['zone', 'host'] } }, 'holds'],
])('no omitted value decides %s with %j, which is %s', async (system, input, verdict) => {
  expect((await resultOf({ system, ...input })).verdict).toBe(verdict);
});

test('a review does not confirm a claim that rests on an omitted setting', async () => {
  const verdictWith = async (settings?: object) => {
    const { claims } = await toolCaller<{ claims: { verdict: string }[] }>('review_solution').resultOf({
      problem: { problem_type: 'replication', system: 'kafka', nodes: 3, failure_tolerance: 1, settings },
      solution: { protocol: 'Kafka', claims: [{ kind: 'survives_failures', failures: 1 }] },
    });
    return claims[0]?.verdict;
  };
  expect([await verdictWith(), await verdictWith({ 'replication.factor': 3 })]).toEqual(['unknown', 'holds']);
});
