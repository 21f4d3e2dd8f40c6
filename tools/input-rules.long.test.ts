import { describe, expect, test } from 'vitest';
import { toolCaller } from './testdata/tool-caller.ts';

interface Report {
  readonly summary: string;
  readonly verdict?: string;
  readonly [field: string]: unknown;
}

const resultOf = (tool: string, input: object): Promise<Report> => toolCaller<Report>(tool).resultOf(input);
const failureOf = (tool: string, input: object) => toolCaller<Report>(tool).failureOf(input);
const roles = (...all: readonly string[]) => all.map((role, index) => ({ id: `n${index + 1}`, role }));

describe('analyze_quorum', () => {
  test.each<[object, string]>([
    [{ system: 'tikv', node_count: 3, down: ['tikv1', 'tikv2'] }, 'violated'],
    [{ system: 'etcd', node_count: 3, down: ['etcd-0', 'etcd-1'] }, 'violated'],
    [{ system: 'etcd', sites: { east: 2, west: 1 }, down: ['east-1'] }, 'holds'],
    [{ system: 'postgresql', node_count: 2, down: ['primary'] }, 'violated'],
    [{ system: 'postgresql', node_count: 2, down: ['replica'] }, 'holds'],
    [{ system: 'redis-cluster', node_count: 6, down: ['master1', 'replica1'] }, 'violated'],
    [{ system: 'redis-cluster', node_count: 6, down: ['master1', 'replica2'], settings: { masters: 3 } }, 'holds'],
    [{ system: 'redis-cluster', node_count: 3, down: ['n1'] }, 'violated'],
    [
      { system: 'redis-sentinel', nodes: roles('master', 'replica', 'sentinel', 'sentinel'), down: ['n1', 'n3'] },
      'violated',
    ],
    [{ system: 'redis-sentinel', nodes: roles('master+sentinel', 'replica+sentinel'), down: ['n2'] }, 'holds'],
    [{ system: 'elasticsearch', nodes: roles('master,data_hot', 'data_hot,ingest'), down: ['n1'] }, 'violated'],
    [{ system: 'Postgres with Patroni', node_count: 3, failure_tolerance: 1 }, 'holds'],
    [{ system: 'zookeeper', node_count: 3, settings: { tickTime: 2000 }, down: ['n1'] }, 'holds'],
    [{ system: 'kafka', node_count: 3, settings: { KAFKA_CFG_MIN_INSYNC_REPLICAS: 3 }, down: ['n1'] }, 'violated'],
    [{ system: 'cassandra', node_count: 1, replication_factor: 3, reads: 'QUORUM', writes: 'QUORUM' }, 'violated'],
    [
      {
        system: 'cassandra',
        sites: { a: 3, b: 1 },
        settings: { cl: 'QUORUM', replication: { a: 3, b: 1 } },
        down: ['b'],
      },
      'holds',
    ],
    [
      { system: 'kafka', node_count: 3, settings: { 'process.roles': ['controller', 'broker'] }, down: ['1', '2'] },
      'violated',
    ],
    [{ system: 'rabbitmq 3.12', node_count: 3, settings: { 'ha-mode': 'all' }, down: ['n1', 'n2'] }, 'holds'],
    [{ system: 'rabbitmq', node_count: 3, settings: { queue_type: 'classic' }, down: ['n1'] }, 'violated'],
    [
      {
        nodes: [
          { id: 'a', dc: 'x' },
          { id: 'b', dc: 'x' },
          { id: 'c', dc: 'y' },
        ],
        down: ['x'],
      },
      'violated',
    ],
    [{ system: 'mongodb', node_count: 3, settings: { w: 5 } }, 'violated'],
    [{ system: 'cloudnative-pg', node_count: 2, settings: { 'synchronous.number': 2 } }, 'violated'],
    [{ system: 'clickhouse', node_count: 2, settings: { insert_quorum: 2 }, down: ['n2'] }, 'violated'],
    [
      { system: 'clickhouse', node_count: 3, settings: { insert_quorum: 'auto', replication_factor: 3 }, down: ['n2'] },
      'holds',
    ],
    [{ system: 'ceph', node_count: 4, settings: { k: 2, m: 2 }, failure_tolerance: 1 }, 'holds'],
    [{ system: 'ceph', node_count: 4, settings: { k: 2, m: 2 }, failure_tolerance: 2 }, 'violated'],
    [{ system: 'proxmox', node_count: 2, down: ['n1'] }, 'violated'],
    [{ system: 'proxmox', node_count: 2, settings: { two_node: 1 }, down: ['n1'] }, 'holds'],
  ])('%j is %s', async (input, verdict) => {
    expect((await resultOf('analyze_quorum', input)).verdict).toBe(verdict);
  });

  test('pause_minority stops a queue whose own members are up', async () => {
    const input = { system: 'rabbitmq', node_count: 4, replication_factor: 1, down: ['n1', 'n2'] };
    const { summary } = await resultOf('analyze_quorum', {
      ...input,
      settings: { cluster_partition_handling: 'pause_minority' },
    });
    expect(summary).toContain('pauses every remaining node');
  });

  test.each<object>([
    { system: 'hazelcast', node_count: 4 },
    { system: 'Aurora PostgreSQL', node_count: 2 },
    { system: 'etcd', nodes: roles('leader', 'follower', 'gateway') },
    { system: 'etcd', nodes: roles('leader', 'follower', 'witness') },
    { system: 'patroni', node_count: 2 },
    { system: 'patroni', nodes: roles('leader', 'replica', 'etcd') },
  ])('%j claims no verdict, and says why first', async (input) => {
    for (const down of [['n2'], ['n1']]) {
      const { verdict, summary } = await resultOf('analyze_quorum', { ...input, down });
      expect(verdict).toBe('unknown');
      expect(summary).toMatch(/^[^.]*verdict/);
      expect(summary).not.toContain('Holds');
    }
  });

  test.each<[object, string]>([
    [{ system: 'ectd', node_count: 3 }, 'system'],
    [{ system: 'etcd', node_count: 6, down: ['dc1'] }, 'down[0]'],
    [{ system: 'kafka', node_count: 3, down: ['zk1'] }, 'down[0]'],
    [{ system: 'etcd', node_count: 1, down: ['a', 'b'] }, 'down[1]'],
  ])('%j is ambiguous', async (input, path) => {
    expect((await failureOf('analyze_quorum', input)).path).toBe(path);
  });
});

test.each<[string, object, RegExp, object]>([
  [
    'analyze_consistency',
    { system: 'kafka', settings: { acks: 1 } },
    /not modeled/,
    { verdict: 'unknown', guarantees: [] },
  ],
  [
    'analyze_consistency',
    { system: 'redis', settings: { WAITAOF: 1 }, required: ['linearizable'] },
    /settings.WAITAOF is not modeled/,
    { verdict: 'unknown' },
  ],
  [
    'analyze_consistency',
    { system: 'postgresql', replicas: 2, reads: 'any', settings: { num_sync: 1, synchronous_commit: 'remote_apply' } },
    /remote_apply/,
    { guarantees_without_faults: expect.arrayContaining(['read-your-writes']) },
  ],
  ['run_simulation', { protocol: 'raft', scenario: 'leader crash', runs: 1 }, /leader-down/, { verdict: 'holds' }],
  ['run_simulation', { system: 'vault', protocol: 'raft', runs: 1 }, /nothing was run/, { verdict: 'unknown' }],
  ['analyze_consistency', { system: 'cassandra', settings: { cl: 'QUORUM', rf: 2 } }, /N = 2, R = 2, W = 2/, {}],
  ['generate_retry_config', { max_attempts: 1000 }, /max_attempts is outside/, { policy: { max_attempts: 100 } }],
  [
    'plan_transaction',
    { steps: [{ name: 'save', type: 'sql' }], pattern: 'seata' },
    /seata is not modeled.*type of save/,
    {},
  ],
  ['tune_timeouts', { rtt_ms: 1, rtt_p99_ms: 500 }, /treated as a pause/, {}],
  ['tune_timeouts', { system: 'etcd', nodes: 2 }, /not a majority.*Assumed: a median round trip of 1 ms/, {}],
  [
    'generate_retry_config',
    { targets: ['brpc', 'gRPC'] },
    /There is no generator for brpc/,
    { configs: [{ target: 'grpc' }] },
  ],
  [
    'generate_retry_config',
    { attempt_timeout_ms: 50, latency_ms: [90, 90] },
    /100% of attempts time out/,
    { success_probability: 0 },
  ],
  [
    'plan_transaction',
    { steps: ['consume event', 'update order', 'publish event', 'commit offset'] },
    /inbox table/,
    { pattern: 'outbox' },
  ],
  ['solve_problem', { problem_type: 'conflict', system: 'couchdb' }, /^couchdb is not modeled/, {}],
  ['plan_partitions', { system: 'graphite', nodes: 2 }, /^The placement and limits of graphite are not modeled/, {}],
  [
    'plan_recovery',
    { system: 'etcd', scenario: 'disk of a node failed' },
    /^These steps apply only if [^.]*\(assumed scenario: member-lost\)/,
    { scenario: 'member-lost' },
  ],
  [
    'plan_recovery',
    { system: 'etcd', scenario: 'member-lost', topology: { nodes: ['a', 'b', 'c'], affected: ['a', 'b'] } },
    /Only 1 of 3 members remain, so the runbook is for a lost quorum/,
    { scenario: 'quorum-lost' },
  ],
  [
    'plan_recovery',
    { system: 'etcd', scenario: 'quorum-lost', topology: { nodes: ['a', 'b', 'c'], affected: ['a'] } },
    /which is a quorum/,
    { scenario: 'member-lost' },
  ],
])('%s answers %j', async (tool, input, summary, fields) => {
  expect(await resultOf(tool, input)).toMatchObject({ ...fields, summary: expect.stringMatching(summary) });
});

test.each<[object, string]>([
  [{ system: 'dqlite' }, 'no runbook for dqlite'],
  [{ system: 'galera', deployment: 'kubernetes' }, 'bitnami'],
  [{ system: 'Consul on Kubernetes' }, 'another deployment'],
  [{ system: 'consul', version: '0.6.4' }, 'require 1.7'],
  [{ deployment: 'k3s', scenario: 'disk-full' }, 'k3s'],
  [{ scenario: 'member-lost', topology: { nodes: ['a', 'b', 'c'] } }, 'topology.affected'],
  [{ scenario: 'split-brain', topology: { nodes: ['a', 'b'], affected: ['b'] } }, 'needs a majority'],
  [{ scenario: 'corrupt member', topology: { nodes: ['a'], affected: ['a'] } }, 'no peer'],
])('plan_recovery gives an outline without commands for %j', async (change, reason) => {
  const { summary, steps, outline } = await resultOf('plan_recovery', {
    system: 'etcd',
    scenario: 'quorum-lost',
    ...change,
  });
  expect(summary).toContain(reason);
  expect(steps).toEqual([]);
  expect(JSON.stringify(outline)).toMatch(/^\["1\. (?!.*\{\{)/);
});

test.each<[object, RegExp]>([
  [{ system: 'patroni', node_count: 2, settings: { dcs: 'etcd' } }, /depends on where the DCS.*losing either one/],
  [{ system: 'patroni', node_count: 3, settings: { dcs: 'Consul' } }, /Assumed: .*each node also runs a DCS member/],
  [{ system: 'yugabytedb', sites: { east: 3, west: 3 }, replication_factor: 3 }, /loss of site east or west\./],
  [{ system: 'etcd', sites: { east: 2, west: 1 } }, /loss of site east\./],
])('the summary of analyze_quorum for %j matches %s', async (input, summary) => {
  expect((await resultOf('analyze_quorum', input)).summary).toMatch(summary);
});
