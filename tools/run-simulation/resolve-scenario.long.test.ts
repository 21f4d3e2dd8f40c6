import { expect, test } from 'vitest';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { slugify } from '../../src/kernel/slugify.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import { mayBeCleanRestart, plannedReading, scenarioReadings } from './scenario-readings.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<Rendered<SimulationReport>>('run_simulation', { form: 'whole' });
const RAFT = { protocol: 'raft', nodes: 3, runs: 1, duration_ms: 1000, settle_ms: 0 };

test.each([
  ['primary failure', 'leader-down'],
  ['failover', 'leader-down'],
  ['leader dies permanently', 'leader-lost'],
  ['replica crash', 'one-node-down'],
  ['leader isolated from followers', 'split-brain'],
  ['leader in a minority partition', 'majority-partition'],
  ['gc pause', 'pause'],
  ['packet loss', 'message-loss'],
  ['loss of quorum', 'f-plus-one-nodes-down'],
  ['follower pause', ''],
  ['slow disk on a follower', ''],
  ['network failure', ''],
  ['leader slowdown', ''],
  ['automatic failover', 'leader-down'],
  ['failover after a crash', 'leader-down'],
  ['manual failover', ''],
  ['CLUSTER FAILOVER', ''],
])('"%s" has the reading "%s"', (name, expected) => {
  expect(scenarioReadings(slugify(name)).join()).toBe(expected);
});

test.each([
  ['leader crash and clock skew', /clock-skew.*leader-down/],
  ['two followers down', /"nodes":\["n2","n3"\]/],
  ['2 of 5 nodes down', /nodes=5/],
  ['manual failover', /switchover.*leader-lost/],
])('"%s" is refused, with its readings', async (scenario, readings) => {
  expect(await failureOf({ ...RAFT, scenario })).toMatchObject({ nextStep: expect.stringMatching(readings) });
});

test.each([
  ['node failure', 'one-node-down', 'leader-down'],
  ['network partition', 'split-brain', 'minority-partition'],
])('"%s" runs as %s, and holds because %s holds too', async (scenario, assumed, other) => {
  const call = { ...RAFT, duration_ms: 3000, settle_ms: 1000 };
  const { verdict, summary, hash, next_calls: calls } = await resultOf({ ...call, scenario });
  expect([verdict, hash]).toEqual(['holds', (await resultOf({ ...call, scenario: assumed })).hash]);
  expect(summary).toContain(`Assumed scenario: ${assumed}`);
  expect(calls?.[0]?.arguments).toEqual({ ...call, scenario: other });
});

test('"node failure" has no verdict if only the failure of the leader loses writes', async () => {
  const call = { system: 'redis-sentinel', nodes: 3, runs: 1, settings: { 'down-after-milliseconds': 1000 } };
  const verdicts = [];
  for (const scenario of ['one-node-down', 'leader-down', 'node failure'])
    verdicts.push((await resultOf({ ...call, scenario })).verdict);
  expect(verdicts).toEqual(['holds', 'violated', 'unknown']);
});

test('a scenario can give the size of the cluster', async () => {
  expect((await resultOf({ ...RAFT, nodes: undefined, scenario: '2 of 7 nodes down' })).nodes).toHaveLength(7);
});

test.each([
  ['consul', 'manual failover'],
  ['postgresql', 'rolling-restart'],
  ['redpanda', 'rolling upgrade'],
  ['consul', 'leader-shutdown'],
])('%s gets no verdict and no figures for "%s"', async (system, scenario) => {
  const { verdict, summary, outages, metrics, invariants } = await resultOf({ system, nodes: 3, scenario, runs: 1 });
  expect([verdict, outages, metrics, invariants]).toEqual(['unknown', undefined, undefined, undefined]);
  expect(summary).toMatch(/^There is no verdict: A clean restart or switchover of \D* is not simulated\D*$/);
});

test.each([
  ['manual failover', 'switchover'],
  ['step down', 'switchover'],
  ['primary restart', 'leader-shutdown'],
  ['controlled shutdown', 'leader-shutdown'],
  ['node maintenance', 'leader-shutdown'],
  ['upgrade', 'graceful-rolling-restart'],
  ['restart all nodes one by one', 'graceful-rolling-restart'],
  ['replica restart', undefined],
  ['cluster restart', undefined],
])('for a calibrated product, "%s" means %s', (name, expected) => {
  expect([mayBeCleanRestart(slugify(name)), plannedReading(slugify(name))]).toEqual([true, expected]);
});

test('a protocol has no clean shutdown, so its rolling restart has a verdict', async () => {
  expect((await resultOf({ ...RAFT, duration_ms: 3000, scenario: 'rolling-restart' })).verdict).toBe('holds');
});

test('a site keeps a name that is also a role', async () => {
  const { faults } = await resultOf({ ...RAFT, sites: { primary: 2, standby: 1 }, down: ['primary'] });
  expect(faults.join()).toMatch(/n1.*n2/);
});

test('a role that stands for one node cannot be repeated', async () => {
  expect((await failureOf({ ...RAFT, down: ['replica', 'standby'] })).nextStep).toContain('["n2","n3"]');
});

test('timeout_ms of a lock is not taken for one of its timeouts', async () => {
  const call = { system: 'redlock', settings: { timeout_ms: 100 }, scenario: 'none', runs: 1, duration_ms: 500 };
  expect((await resultOf(call)).assumptions.join()).not.toContain('acquire_timeout_ms');
});
