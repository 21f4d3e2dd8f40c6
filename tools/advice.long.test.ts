/** Advice shows its premises, and is about the product and the settings of the call. */

import { expect, test } from 'vitest';
import { productsWith } from '../src/catalog/products/catalog.ts';
import { findDetector } from '../src/deployment/detector.ts';
import type { DistributedSolution } from '../src/runtime/schemas/solution.ts';
import type { RetryReport } from './generate-retry-config/schema.ts';
import { toolCaller } from './testdata/tool-caller.ts';
import type { TimeoutReport } from './tune-timeouts/schema.ts';
import { otherTimeoutCalls } from './tune-timeouts/scope.ts';

const timeouts = toolCaller<TimeoutReport>('tune_timeouts');

test.each<[string, object, string]>([
  ['analyze_quorum', { system: 'minio', node_count: 4 }, 'min.io'],
  ['analyze_consistency', { system: 'minio' }, 'min.io'],
  ['analyze_consistency', { system: 'etcd' }, 'etcd.io'],
  ['tune_timeouts', { system: 'patroni' }, 'patroni'],
  ['tune_timeouts', { system: 'MariaDB Galera' }, 'galeracluster'],
  ['plan_recovery', { system: 'etcd', scenario: 'member-lost' }, 'etcd.io'],
])('the brief result of %s %j links its decisive premise', async (tool, input, host) => {
  const { premises } = await toolCaller(tool).resultOf({ ...input, response_format: 'brief' });
  expect(premises).toEqual([{ url: expect.stringContaining(host) }]);
});

test.each([
  ['systemd', 'executed'],
  ['k3s', 'docs'],
])('the etcd runbook for %s is labeled %s', async (deployment, verified) => {
  const result = await toolCaller('plan_recovery').resultOf({ system: 'etcd', scenario: 'quorum-lost', deployment });
  expect(result.premises).toMatchObject([{ verified }]);
});

test.each(['Kafka without ZooKeeper', 'Apache Atlas'])('%s gets no advice for another product', async (system) => {
  const result = await timeouts.resultOf({ system, rtt_ms: 5 });
  expect(result.summary).toContain('not modeled');
  expect(JSON.stringify(result)).not.toMatch(/zookeeper\.session|mongo|reconfig/i);
});

test('every suggested timeout call has an answer with a source', async () => {
  for (const { id } of productsWith('elections')) {
    for (const call of otherTimeoutCalls(id))
      expect((await timeouts.resultOf(call.arguments)).premises?.[0]?.url, call.purpose).toMatch(/^https:/);
  }
});

test('a Patroni key expires between ttl - loop_wait and ttl after a crash', async () => {
  const settings = { ttl: '1m', loop_wait: 40 };
  const result = await timeouts.resultOf({ system: 'patroni', rtt_ms: 1, settings });
  expect(result.failover_windows[0]).toMatchObject({ min_ms: 20_003, max_ms: 60_006 });
  expect(result.failover_ms.p50).toBe(40_000);
  expect(result.config.content).toBe('ttl: 60\nloop_wait: 40\nretry_timeout: 10\n');
  expect(
    await timeouts.resultOf({ system: 'patroni', rtt_ms: 1, settings: { ...settings, failsafe_mode: true } }),
  ).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining('failsafe_mode is not modeled') });
});

test('settings that violate a rule of the product are reported', async () => {
  const { summary } = await timeouts.resultOf({ system: 'patroni', settings: { ttl: 30, loop_wait: 20 } });
  expect(summary).toContain('requires ttl to be at least loop_wait + 2 × retry_timeout');
});

test.each([
  [{ settings: { ttl: 'long' } }, 'settings.ttl'],
  [{ settings: { ttl: 5 } }, 'settings.ttl'],
  [{ settings: { loop_wait: 40 } }, 'settings'],
  [{ settings: { ttl: 60 }, node_timeouts_ms: [1, 2] }, 'node_timeouts_ms'],
])('tune_timeouts rejects %j', async (input, path) => {
  expect((await timeouts.failureOf({ system: 'patroni', ...input })).path).toBe(path);
});

test.each(['concise', 'brief'])('%s retry code keeps the given delays', async (format) => {
  const delays = { max_attempts: 6, initial_delay_ms: 4000, multiplier: 2, jitter_mode: 'none' };
  const { summary, configs } = await toolCaller<RetryReport>('generate_retry_config').resultOf({
    ...delays,
    targets: ['tenacity'],
    response_format: format,
  });
  expect(configs[0]?.content).toMatch(/\b64\b/);
  expect(summary).toContain('set max_delay_ms if that is too long');
});

test('the solution for Kafka has its in-sync replicas and its session timeout, not a Raft majority', async () => {
  const settings = { 'replication.factor': 3, 'min.insync.replicas': 2 };
  const problem = { problem_type: 'replication', system: 'kafka', nodes: 5, settings };
  const solution = await toolCaller<DistributedSolution>('solve_problem').resultOf(problem);
  const { summary, protocol, configuration, failure_scenarios: scenarios } = solution;
  expect(configuration).toMatchObject({
    replicas: 3,
    quorum_size: 2,
    failure_tolerance: 1,
    election_timeout_min_ms: 9000,
  });
  expect(scenarios.map(({ behavior }) => /writes can stop/.test(behavior))).toEqual([false, true, false]);
  expect(scenarios[2]?.behavior).toContain('calibrated on Kafka');
  expect(JSON.stringify([summary, protocol, scenarios])).not.toContain('Raft');
});

test.each(['kafka', 'postgresql'])(
  'a review accepts the configuration for %s, but not a higher tolerance',
  async (system) => {
    const problem = { problem_type: 'replication', system, nodes: 3 };
    const { protocol, configuration, claims } =
      await toolCaller<DistributedSolution>('solve_problem').resultOf(problem);
    const review = (change: object) =>
      toolCaller('review_solution').resultOf({
        problem,
        solution: { protocol, claims, configuration: { ...configuration, ...change } },
      });
    expect((await review({})).violations).toEqual([]);
    expect((await review({ failure_tolerance: 3 })).verdict).toBe('violated');
  },
);

test.each([
  ['kafka 2 zones', 'Kafka brokers'],
  ['strimzi 0.40', 'Kafka brokers'],
  ['kafka 2.x', 'Kafka with ZooKeeper'],
  ['cockroachdb 3 regions', 'CockroachDB'],
  ['elasticsearch 6', 'Elasticsearch before 7'],
  ['golang sarama', 'Sarama'],
  ['rancher rke2', 'Embedded etcd'],
])('the timeouts of %s are those of %s', (name, title) => {
  expect(findDetector(name)?.title).toBe(title);
});
