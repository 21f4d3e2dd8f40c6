import { expect, test } from 'vitest';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<Rendered<SimulationReport>>('run_simulation');
const KAFKA = { acks: 'all', 'replication.factor': 3 };
const FAILOVER = { nodes: 3, runs: 1, scenario: 'leader-lost' };

// Each range is the documented timeout, give or take a heartbeat and the product's fixed waits.
test.each([
  ['etcd', {}, 0.9, 2.1],
  ['etcd', { 'election-timeout': 5000, 'heartbeat-interval': 500 }, 4.5, 10.1],
  ['etcd', { ETCD_ELECTION_TIMEOUT: '3s' }, 2.9, 6.1],
  ['consul', { raft_multiplier: 2 }, 1.6, 6],
  ['zookeeper', { tickTime: 1000, syncLimit: 4 }, 0.2, 0.5],
  ['zookeeper', { tickTime: 1000, syncLimit: 4, connections: false }, 3.5, 5.5],
  ['kafka', { ...KAFKA, KAFKA_BROKER_SESSION_TIMEOUT_MS: 18_000, 'replica.lag.time.max.ms': 10_000 }, 16, 18.1],
  ['mongodb', { w: 'majority', electionTimeoutMillis: 5000 }, 3, 5.8],
  ['mongodb', { w: 'majority', election_timeout_min_ms: 200, election_timeout_max_ms: 400 }, 0.15, 0.5],
  ['mysql-group-replication', { group_replication_member_expel_timeout: 0 }, 5, 7.1],
  ['patroni', { ttl: 60, loop_wait: 5, retry_timeout: 10 }, 55, 61],
  ['redis-sentinel', { 'down-after-milliseconds': 5000 }, 5, 7.5],
  ['redis-cluster', { 'cluster-node-timeout': 2000 }, 2.5, 5],
])('%s with %j fails over in %d to %d s', async (system, settings, min, max) => {
  const { verdict, metrics } = await resultOf({
    ...FAILOVER,
    system,
    settings,
    nodes: system === 'redis-cluster' ? 6 : 3,
  });
  expect(verdict).not.toBe('unknown');
  expect(metrics.failover_ms?.min).toBeGreaterThanOrEqual(1000 * min);
  expect(metrics.failover_ms?.max).toBeLessThanOrEqual(1000 * max);
});

test.each([
  ['kafka', { acks: 1 }, KAFKA, 3],
  ['redpanda', { acks: 0 }, { ...KAFKA, acks: -1 }, 3],
  ['mongodb', { w: 1 }, { w: 4 }, 5],
  ['patroni', { synchronous_mode: 'on', synchronous_commit: 'local' }, { synchronous_mode: 'on' }, 3],
])('a failover of %s loses a write with %j, and none with %j', async (system, weak, strong, nodes) => {
  const call = { ...FAILOVER, scenario: 'leader-down', system, nodes };
  const lossy = await resultOf({ ...call, settings: weak });
  expect(lossy).toMatchObject({ verdict: 'violated', metrics: { lost_writes: { runs: 1 } } });
  expect((await resultOf({ replay: lossy.counterexample?.replay })).verdict).toBe('violated');
  expect(await resultOf({ ...call, settings: strong })).toMatchObject({
    verdict: 'holds',
    metrics: { lost_writes: { count: 0 } },
  });
});

test.each([
  [2, 'violated'],
  [3, 'holds'],
])('with %i copies, a Raft leader that keeps one of four followers gives %s', async (write_copies, verdict) => {
  const call = { protocol: 'raft', nodes: 5, runs: 1, duration_ms: 3000, settle_ms: 0, scenario: 'majority-partition' };
  expect((await resultOf({ ...call, settings: { write_copies }, workload: { read_fraction: 0 } })).verdict).toBe(
    verdict,
  );
});

test.each(productsWith('replication'))(
  'with an unmodeled setting, no field claims that $id is safe',
  async ({ id }) => {
    const call = {
      system: id,
      settings: { learners: 1 },
      scenario: 'none',
      runs: 1,
      duration_ms: 600,
      settle_ms: 0,
    };
    const report: Partial<Rendered<SimulationReport>> = await resultOf(call);
    const { verdict, invariants = [], metrics } = report;
    expect(verdict).toBe('unknown');
    expect(invariants.filter((each) => each.verdict === 'holds')).toEqual([]);
    expect(metrics?.lost_writes ?? metrics?.availability).toBeUndefined();
  },
);

test.each(['cockroachdb', 'redpanda'])('%s gets no timings of textbook Raft', async (system) => {
  const { summary, metrics } = await resultOf({ ...FAILOVER, duration_ms: 3000, system });
  expect(summary).not.toMatch(/\d ms|availability|etcd/);
  expect(metrics?.failover_ms ?? metrics?.availability).toBeUndefined();
});

test.each([
  ['etcd', true],
  ['zookeeper', false],
])('the result for %s says that linearizability holds: %s', async (system, isLinearizable) => {
  const { invariants } = await resultOf({ system, scenario: 'none', runs: 1, duration_ms: 1000 });
  expect(invariants.some(({ kind, verdict }) => kind === 'history' && verdict === 'holds')).toBe(isLinearizable);
});

test('the summary keeps the latency on a network that the caller describes', async () => {
  const { summary } = await resultOf({ ...FAILOVER, system: 'etcd', network: { one_way_ms: 20 } });
  expect(summary).toContain('Writes took');
});

test.each([
  ['mongodb', true],
  ['redis-sentinel', true],
  ['etcd', false],
])('%s tolerates a pause of 3 s with its default timeouts: %s', async (system, isTolerated) => {
  const faults = [{ kind: 'pause', at_ms: 500, until_ms: 3500, nodes: ['leader'] }];
  const { summary } = await resultOf({ system, faults, runs: 1 });
  expect(summary.includes('the leader stays')).toBe(isTolerated);
});

test('a run that is too short for a failover is lengthened, and the summary says so', async () => {
  const { summary, assumptions } = await resultOf({ ...FAILOVER, system: 'kafka', duration_ms: 1000 });
  expect(summary).toContain('duration_ms had no effect');
  expect([summary, ...assumptions].join()).toMatch(/duration_ms had no effect.*45000 ms/);
});

test('timeouts that the product rejects get no verdict, and contradicting ones an error', async () => {
  const { verdict, summary } = await resultOf({ ...FAILOVER, system: 'etcd', settings: { 'heartbeat-interval': 900 } });
  expect([verdict, summary]).toEqual([
    'unknown',
    expect.stringMatching(/^There is no verdict, because etcd requires election-timeout/),
  ]);
  const settings = { 'election-timeout': 2000, ETCD_ELECTION_TIMEOUT: 3000 };
  expect(await failureOf({ system: 'etcd', settings })).toMatchObject({ code: 'input/conflict' });
});
