/** Sites, distances, partitions and planned failovers in `run_simulation`. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<SimulationReport>('run_simulation');
const BRIEF = { runs: 2, response_format: 'brief' };
const REGIONS = { 'us-east-1': 2, 'us-west-2': 2, 'eu-west-1': 1 };
const DURABLE_KAFKA = { acks: 'all', 'replication.factor': 3, 'min.insync.replicas': 2 };

test('an unknown site leaves the distances between the other sites', async () => {
  const sites = { 'third-site': 1, 'us-east-1': 1, 'us-west-2': 3 };
  const call = { system: 'etcd', scenario: 'leader-down', runs: 1 };
  const regions = ['us-east-1', 'us-east-1', 'us-west-2', 'us-west-2', 'us-west-2'];
  const { hash, summary } = await resultOf({ ...call, sites });
  expect(hash).toBe((await resultOf({ ...call, nodes: 5, network: { regions } })).hash);
  expect(summary).toContain('the nodes of third-site have the delays of us-east-1');
});

test('sites that are named after regions have the delays of those regions', async () => {
  const call = { system: 'etcd', scenario: 'leader-down', runs: 1 };
  const regions = ['us-east-1', 'us-east-1', 'us-west-2', 'us-west-2', 'eu-west-1'];
  const named = await resultOf({ ...call, sites: REGIONS });
  expect(named.hash).toBe((await resultOf({ ...call, nodes: 5, network: { regions } })).hash);
  expect(named.metrics.write_latency_ms?.p50).toBeGreaterThan(60);
  expect(named.summary).not.toContain('ms apart');
  expect((await resultOf({ ...call, sites: { a: 2, b: 1 } })).summary).toContain('1 to 3 ms apart');
  const given = await resultOf({ ...call, sites: REGIONS, network: { one_way_ms: 5 } });
  expect(given.metrics.write_latency_ms?.p50).toBeLessThan(20);
});

test.each([
  { scenario: 'region-down' },
  { scenario: 'AZ outage' },
  { faults: [{ kind: 'crash', at_ms: 5000, nodes: ['us-east-1'] }] },
  { down: ['us-east-1'] },
])('the loss of a site has a calibrated length: %j', async (fault) => {
  const {
    outages,
    calibrated_on: release,
    summary,
  } = await resultOf({ ...BRIEF, system: 'etcd', sites: REGIONS, ...fault });
  expect([release, summary]).toEqual(['etcd 3.4', expect.stringMatching(/^When (?:site us-east-1|the leader’s site)/)]);
  // The followers wait for one to two election timeouts of 1 s.
  expect(outages?.[0]?.min_length_s).toBeGreaterThan(0.9);
  expect(outages?.[0]?.min_length_s).toBeLessThan(2.5);
});

test('site-down takes the site whose loss stops the cluster, and needs sites', async () => {
  const call = { ...BRIEF, system: 'etcd', scenario: 'site-down' };
  const { summary, outages } = await resultOf({ ...call, sites: { b: 1, a: 3, c: 1 } });
  expect([summary, outages?.[0]?.ongoing]).toEqual([expect.stringMatching(/^When site a fails.*no majority/), true]);
  expect(await failureOf(call)).toMatchObject({ path: 'sites', nextStep: expect.stringContaining('us-east-1') });
});

test('twelve Kafka brokers run as one partition, which survives a site only if it is spread', async () => {
  const call = { ...BRIEF, system: 'kafka', sites: { a: 4, b: 4, c: 4 }, scenario: 'site-down' };
  const spread = await resultOf({ ...call, settings: { ...DURABLE_KAFKA, 'broker.rack': 'zone' } });
  expect(spread.summary).toMatch(/active controller.*one partition, in the cluster of 12/);
  expect(spread.outages?.[0]?.length_s).toBeGreaterThan(7);
  const packed = await resultOf({ ...call, settings: { ...DURABLE_KAFKA, 'broker.rack': 'none' } });
  expect(packed.outages?.[0]).toMatchObject({ ongoing: true });
});

test.each([
  [{ system: 'patroni', nodes: 12 }, 'nodes', 'Patroni'],
  [{ system: 'kafka', sites: { a: 6, b: 6 }, down: ['n7'] }, 'sites', 'Kafka'],
])('the refusal of %j names the product and the argument', async (call, path, title) => {
  expect(await failureOf(call)).toMatchObject({ path, message: expect.stringContaining(title) });
});

test('the refusal of a coordinator outage has a call that works', async () => {
  const call = { ...BRIEF, system: 'patroni', nodes: 3 };
  const { nextStep } = await failureOf({ ...call, scenario: 'dcs-down' });
  const faults: unknown = JSON.parse(/faults=(\[.*\])/.exec(nextStep)?.[1] ?? '');
  expect((await resultOf({ ...call, faults })).summary).toContain('demotes itself');
});

test('a suggested call repeats the deployment', async () => {
  const call = { system: 'etcd 3.4', sites: REGIONS, settings: { 'election-timeout': 2000 }, scenario: 'none' };
  const { next_calls: calls } = await resultOf({ ...call, runs: 1 });
  expect(calls?.at(-1)?.arguments).toEqual({ ...call, scenario: 'swarm', runs: 100 });
});

test.each([
  ['kafka', { acks: 1, 'replication.factor': 3 }, 'controlled-shutdown', 'shutdown', 'violated'],
  ['kafka', DURABLE_KAFKA, 'preferred leader election', 'switchover', 'holds'],
  ['mongodb', { w: 1 }, 'stepdown', 'switchover', 'holds'],
  ['patroni', {}, 'switchover', 'switchover', 'holds'],
  ['etcd', {}, 'rolling upgrade', 'shutdown', 'holds'],
  ['zookeeper', {}, 'switchover', 'shutdown', 'holds'],
  ['redis-sentinel', { 'down-after-milliseconds': 3000 }, 'manual failover', 'switchover', 'violated'],
])('%s with %j under "%s" is a %s that %s', async (system, settings, scenario, planned, verdict) => {
  const report = await resultOf({ ...BRIEF, system, settings, scenario });
  expect(report).toMatchObject({ verdict, calibrated_on: expect.any(String) });
  expect(report.outages?.[0]).toMatchObject({ planned, lost_writes: verdict === 'holds' ? 0 : 'possible' });
  // No planned failover of these waits for a timeout.
  expect(report.outages?.[0]?.length_s).toBeLessThan(3);
});

test('a Redis server without appendonly keeps its data across a shutdown, but not across a crash', async () => {
  const fault = { kind: 'crash', at_ms: 2000, until_ms: 3000, nodes: ['leader'] };
  const call = { ...BRIEF, system: 'redis-sentinel', settings: { 'down-after-milliseconds': 5000 } };
  expect((await resultOf({ ...call, faults: [fault] })).verdict).toBe('violated');
  expect((await resultOf({ ...call, faults: [{ ...fault, graceful: true }] })).verdict).toBe('holds');
});

test('a switchover of a product without a calibration has no verdict', async () => {
  expect(await resultOf({ ...BRIEF, system: 'consul', scenario: 'switchover' })).toMatchObject({ verdict: 'unknown' });
});

test('a run is traced only within the time limit', async () => {
  let nowMs = 0;
  const late = toolCaller<SimulationReport>('run_simulation', { nowMs: () => (nowMs += 400) });
  const call = { protocol: 'raft', scenario: 'leader-down', runs: 1, time_limit_ms: 1000 };
  const showsRestart = ({ timeline }: Pick<SimulationReport, 'timeline'>): boolean => /restart/.test(timeline.join());
  expect([await resultOf(call), await late.resultOf(call)].map(showsRestart)).toEqual([true, false]);
});
