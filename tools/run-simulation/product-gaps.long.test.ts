import { expect, test } from 'vitest';
import { UNMODELED_FAULTS } from '../../src/catalog/products/calibration.ts';
import { productsWith, settingsOf } from '../../src/catalog/products/catalog.ts';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<Rendered<SimulationReport>>('run_simulation');
const SHORT = { nodes: 3, runs: 1, duration_ms: 1000, settle_ms: 3000 };
const PAIR = { system: 'patroni', nodes: 2, settings: { dcs: 'colocated' } };

test.each([
  [{ ...PAIR, scenario: 'leader-down' }, 'can stop accepting writes'],
  [{ system: 'mongodb', nodes: 9, scenario: 'leader-down' }, 'at most 7 voting members'],
  [{ system: 'redpanda', nodes: 5, down: ['n1', 'n2'] }, 'can stop'],
  [{ system: 'zookeeper', scenario: 'stale-reads' }, 'not linearizable'],
  [{ system: 'kafka', scenario: 'power outage' }, 'saved to its disk'],
  [{ system: 'kafka', settings: { acks: 1 }, scenario: 'one-node-down' }, 'can lose acknowledged'],
  [{ system: 'kafka', settings: { 'replication.factor': 1 } }, 'A partition with 1 replica'],
  [{ system: 'redpanda', settings: { acks: 1 }, scenario: 'none' }, 'can lose acknowledged'],
  [{ system: 'redlock', scenario: 'clock-jump' }, 'not model clock skew'],
  [{ system: 'redlock', scenario: 'one-node-down' }, 'unsaved locks'],
  [{ system: 'elasticsearch', scenario: 'none' }, '30 s (cluster.fault_detection.leader_check.retry_count × '],
  [{ system: 'redis-sentinel', scenario: 'partial-partition' }, 'On a real Valkey'],
  [{ system: 'mysql-group-replication', scenario: 'f-plus-one-nodes-down' }, 'may need an operator'],
  [{ system: 'consul', scenario: 'disk-stall' }, 'slow disk on the leader'],
  [{ system: 'mongodb', scenario: 'disk-stall' }, 'may stall writes'],
  [{ system: 'cassandra', scenario: 'clock-skew' }, 'not model clock skew'],
  [{ system: 'redis-cluster', scenario: 'leader-down' }, 'without a replica cannot fail over'],
  [{ system: 'hazelcast', scenario: 'zone failure' }, 'Look up in its manual'],
  [{ system: 'cockroachdb', scenario: 'leader-lost' }, '6 s (COCKROACH_RANGE_LEASE_DURATION)'],
  [{ system: 'galera', down: ['n1', 'n2'] }, 'In galera: With n1, n2 down'],
  [{ system: 'cockroachdb', nodes: 5, down: ['n1', 'n2'] }, 'In cockroachdb: With n1, n2 down'],
])('%j has no verdict, and the summary says what the product does', async (request, expected) => {
  const report: Partial<Rendered<SimulationReport>> = await resultOf({ ...SHORT, ...request });
  const { verdict, summary, invariants = [] } = report;
  expect(invariants.filter((each) => each.verdict !== 'unknown')).toEqual([]);
  expect({ verdict, summary }).toEqual({ verdict: 'unknown', summary: expect.stringContaining(expected) });
});

test.each([
  [{ system: 'redis-sentinel', down: ['n1', 'n2'] }, 'In Redis Sentinel: With n1, n2 down'],
  [{ system: 'mongodb', settings: { w: 3 }, down: ['n3'] }, 'writes stop'],
])('%j never accepts a write, and the summary gives the rule of the product', async (request, expected) => {
  const report = await resultOf({ ...SHORT, ...request });
  expect(report).toMatchObject({ verdict: 'violated', summary: expect.stringContaining(expected) });
});

const crash = (nodes: string[], at_ms: number, until_ms?: number) => ({ kind: 'crash', nodes, at_ms, until_ms });
const loss = (at_ms: number, until_ms: number) => ({ kind: 'link', loss_probability: 1, at_ms, until_ms });

test.each([
  [{ system: 'redis-sentinel', faults: [crash(['n1', 'n2'], 500)] }, 'unknown'],
  [{ system: 'redis-sentinel', faults: [crash(['n1'], 500), crash(['n2'], 35_000)] }, 'violated'],
  [{ system: 'redis-sentinel', scenario: 'split-brain' }, 'violated'],
  [{ system: 'redis-sentinel', faults: [crash(['leader'], 500, 3500)] }, 'violated'],
  [{ ...PAIR, scenario: 'leader-down' }, 'unknown'],
  [{ system: 'patroni', nodes: 2, scenario: 'leader-down', settings: { dcs: 'external' } }, 'violated'],
  [{ ...PAIR, faults: [loss(400, 500), crash(['leader'], 500)] }, 'unknown'],
  [{ ...PAIR, faults: [loss(400, 600), crash(['leader'], 500)] }, 'violated'],
  [{ system: 'patroni', scenario: 'leader-down' }, 'violated'],
  [{ system: 'patroni', faults: [crash(['leader'], 500, 3500)] }, 'holds'],
  [{ system: 'patroni', faults: [crash(['leader'], 500), crash(['n3'], 3000, 3100)] }, 'violated'],
])('writes lost in a failover count only if the product would fail over: %j is %s', async (request, expected) => {
  const { verdict, metrics } = await resultOf({ ...SHORT, ...request });
  expect(verdict).toBe(expected);
  expect((metrics?.lost_writes?.count ?? 0) > 0).toBe(expected === 'violated');
});

test('every product that runs as Raft lists a slow leader disk, which the Raft model ignores', () => {
  const raft = productsWith('replication').filter((each) => each.simulation?.(settingsOf(each), 3).protocol === 'raft');
  const { products } = UNMODELED_FAULTS.find(({ trait }) => trait === 'slow_leader_disk') ?? {};
  expect(products).toEqual(expect.arrayContaining(raft.map(({ id }) => id)));
});

test('two Sentinels do not fail over', async () => {
  const { assumptions } = await resultOf({ ...SHORT, system: 'redis-sentinel', nodes: 2, scenario: 'leader-lost' });
  expect(assumptions.join()).toContain('failover=none');
});

test('a Cassandra quorum is a majority of the replicas, not of the nodes', async () => {
  const request = { system: 'cassandra', nodes: 6, scenario: 'none', settings: { consistency: 'QUORUM' } };
  expect((await resultOf({ ...SHORT, ...request })).assumptions.join()).toContain('n_replicas=3, write_quorum=2');
});

test.each([
  ['two nodes down', '2 of 3 nodes'],
  ['all nodes crash', '3 of 3 nodes'],
  ['follower partition', 'minority-partition'],
  ['master restarts without persistence', 'the leader with an empty disk'],
  ['leader restarts empty', 'the leader with an empty disk'],
  ['leader crash', 'leader-down (the leader crashes and restarts)'],
])('the scenario "%s" means %s', async (scenario, expected) => {
  expect((await resultOf({ ...SHORT, protocol: 'raft', scenario })).summary).toContain(expected);
});

test.each(['membership change', 'zone partition', 'two zones down', 'etcd down', '2 nodes partitioned'])(
  'the scenario "%s" is not replaced by a different one',
  async (scenario) => {
    expect(await failureOf({ ...SHORT, protocol: 'raft', scenario })).toMatchObject({ path: 'scenario' });
  },
);

test.each([
  [2, true],
  [3, false],
])('with %i etcd members, the crash of a follower stops writes: %s', async (nodes, isStopped) => {
  const { summary } = await resultOf({ system: 'etcd', nodes, runs: 1, duration_ms: 4000, scenario: 'one-node-down' });
  expect(summary.includes('too few for a write')).toBe(isStopped);
});

test.each([
  ['redis-sentinel', { a: 2, b: 2 }, 'a', 'unknown', 'no verdict on availability'],
  ['redis-sentinel', { a: 2, b: 3 }, 'a', 'violated', 'acknowledged writes in 1 of 1 run'],
  ['redis-sentinel', { a: 2, b: 3 }, 'b', 'violated', 'acknowledged writes in 1 of 1 run'],
  ['patroni', { a: 2, b: 1 }, 'a', 'unknown', 'does not fail over'],
])('%s at %j with site %s isolated follows the votes of each side', async (system, sites, site, verdict, text) => {
  const faults = [{ kind: 'partition', at_ms: 500, nodes: [site] }];
  const report = await resultOf({ system, sites, faults, runs: 1, duration_ms: 4000 });
  expect(report).toMatchObject({ verdict, summary: expect.stringContaining(text) });
});

test('Sentinels that are split evenly start no failover, so safety holds', async () => {
  const faults = [{ kind: 'partition', at_ms: 500, nodes: ['a'] }];
  const call = { system: 'redis-sentinel', sites: { a: 2, b: 2 }, faults, runs: 1, duration_ms: 4000 };
  expect(await resultOf({ ...call, safety_only: true })).toMatchObject({ verdict: 'holds' });
});

test.each([
  [{}, /with the same leader.*default since etcd 3\.5/],
  [{ pre_vote: false }, /deposes the leader\. Set pre-vote=true/],
])('the summary says if a rejoining etcd follower causes an election with %j', async (settings, text) => {
  const faults = [{ kind: 'partition', at_ms: 800, until_ms: 5000, nodes: ['follower'] }];
  expect((await resultOf({ ...SHORT, duration_ms: 3000, system: 'etcd', settings, faults })).summary).toMatch(text);
});

test('an etcd release before 3.5 runs without pre-vote', async () => {
  const faults = [{ kind: 'partition', at_ms: 800, until_ms: 5000, nodes: ['follower'] }];
  const { summary } = await resultOf({ ...SHORT, duration_ms: 3000, system: 'etcd 3.4.18', faults });
  expect(summary).toMatch(/deposes the leader.*Assumed: pre_vote=false/);
});

test.each([
  ['leader', 'unknown'],
  ['follower', 'holds'],
])('a slow disk of an etcd %s has the verdict %s on safety', async (node, verdict) => {
  const faults = [{ kind: 'slow-disk', at_ms: 500, until_ms: 900, nodes: [node], delay_ms: 200 }];
  expect((await resultOf({ ...SHORT, system: 'etcd', faults, safety_only: true })).verdict).toBe(verdict);
});

test.each([
  ['redis-sentinel', true],
  ['etcd', false],
])('a failover of %s can lose a lock: %s', async (system, canLose) => {
  const { summary, verdict, metrics } = await resultOf({ ...SHORT, system, protocol: 'lock' });
  expect([verdict, metrics, summary.includes('can lose the lock')]).toEqual(['unknown', undefined, canLose]);
});

test('a misspelled product gets a suggestion', async () => {
  expect((await failureOf({ system: 'mongdb' })).nextStep).toContain('"mongodb"');
});

test('a paused holder of a Redis lock is not protected by fencing tokens that Redis lacks', async () => {
  const { summary } = await resultOf({ system: 'redis', protocol: 'lock', scenario: 'pause', runs: 2 });
  const generic = { protocol: 'lease-lock', settings: { fencing: false } };
  expect(summary).toContain('protocol=lease-lock settings={"fencing":false}');
  expect((await resultOf({ ...generic, scenario: 'pause', runs: 2 })).summary).toContain('violates "mutual exclusion');
});

test('a Redis Cluster without a size is simulated as one shard', async () => {
  const report = await resultOf({ system: 'redis-cluster', scenario: 'none', runs: 1, duration_ms: 1000 });
  expect(report).toMatchObject({ verdict: 'holds', summary: expect.stringContaining('one shard') });
});

test('the crash of a Kafka follower stalls writes until its session of 9 s expires', async () => {
  const { metrics } = await resultOf({ system: 'kafka', runs: 1, duration_ms: 45_000, scenario: 'one-node-down' });
  expect(metrics.availability?.mean).toBeCloseTo(1 - 9 / 45, 1);
});

test.each([
  [{ system: 'cassandra' }, /^[^.]*can be stale\. [^.]*R \+ W = 2.*covers only[^.]*replicas converge/],
  [{ protocol: 'dynamo', settings: { read_quorum: 1 } }, /^[^.]*stale.*covers only[^.]*replicas converge/],
  [{ protocol: 'zab', settings: { reads: 'local' } }, /^[^.]*stale.*covers only/],
  [{ protocol: 'dynamo', settings: { sloppy_quorum: false } }, /^(?!.*stale)/],
  [{ system: 'etcd' }, /^(?!.*stale)/],
])('the first sentence for %j says whether reads can be stale', async (request, expected) => {
  const { verdict, summary, assumptions } = await resultOf({ ...SHORT, scenario: 'none', ...request });
  expect(verdict).toBe('holds');
  expect([summary, ...assumptions].join(' ')).toMatch(expected);
});
