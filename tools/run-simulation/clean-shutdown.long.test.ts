import { expect, test } from 'vitest';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<SimulationReport>('run_simulation');

const shutdown = (nodes: string[], untilMs?: number) => ({
  faults: [{ kind: 'crash', graceful: true, nodes, at_ms: 2000, until_ms: untilMs }],
});
const SENTINEL = { system: 'redis-sentinel', nodes: 3, runs: 1 };
const RESTART = { ...SENTINEL, ...shutdown(['leader'], 5000) };
const UNSAVED = /with appendonly no and no shutdown snapshot \(save, shutdown-on-sigterm\)/i;

test.each([
  [{ save: '' }],
  [{ save: '""' }],
  [{ save: "''" }],
  [{ save: false }],
  [{ save: [] }],
  [{ save: ['900 1', '300 10', ''] }],
  [{ 'save ""': true }],
  [{ commonConfiguration: 'save ""' }],
  [{ 'redis.conf': 'save 900 1\nsave 300 10\nsave 60 10000\nsave ""\nappendonly no' }],
  [{ 'redis.conf': "# save 900 1\nsave ''\n" }],
  [{ command: 'redis-server --save "" --appendonly no' }],
  [{ command: ['redis-server', '--save', '', '--appendonly', 'no'] }],
  [{ VALKEY_EXTRA_FLAGS: '--save ""' }],
  [{ 'shutdown-on-sigterm': 'nosave' }],
  [{ save: '60 1', 'shutdown-on-sigterm': 'nosave now' }],
])('a Sentinel primary with %j returns empty from a clean restart', async (settings) => {
  const { verdict, summary } = await resultOf({ ...RESTART, settings });
  expect(verdict).toBe('violated');
  expect(summary).toMatch(UNSAVED);
  expect(summary).toContain('CONFIG SET appendonly yes');
});

test.each([
  [{}],
  [{ appendonly: 'no' }],
  [{ save: '3600 1 300 100' }],
  [{ save: ['900 1', '300 10'] }],
  [{ 'redis.conf': 'save ""\nsave 900 1\nsave 300 10\nsave 60 10000' }],
  [{ save: '', appendonly: 'yes' }],
  [{ save: '', 'shutdown-on-sigterm': 'save' }],
  [{ 'shutdown-on-sigterm': 'nosave', appendonly: 'yes' }],
  [{ 'shutdown-on-sigterm': 'default', 'shutdown-timeout': 10 }],
])('a Sentinel primary with %j keeps its data in a clean restart', async (settings) => {
  const { verdict, summary } = await resultOf({ ...RESTART, settings });
  expect(verdict).toBe('holds');
  expect(summary).not.toContain('not used');
});

test.each([
  ['a rolling restart', { system: 'valkey-sentinel', scenario: 'rolling-restart' }, 'holds'],
  // An outage of all nodes has no verdict unless a run loses data.
  ['a restart of all servers', shutdown(['n1', 'n2', 'n3'], 5000), 'unknown'],
])('%s without persistence loses the data unless the remedy is applied', async (_, call, after) => {
  const settings = { 'down-after-milliseconds': 10_000, save: '', appendonly: 'no' };
  const { verdict, summary } = await resultOf({ ...SENTINEL, ...call, settings });
  expect(verdict).toBe('violated');
  expect(summary).toMatch(UNSAVED);
  const remedied = await resultOf({ ...SENTINEL, ...call, settings: { ...settings, appendonly: 'yes' } });
  expect(remedied.verdict).toBe(after);
  expect(remedied.summary).not.toMatch(UNSAVED);
});

test('a replica without persistence copies the primary after a clean restart', async () => {
  const call = { ...SENTINEL, ...shutdown(['follower'], 5000), settings: { save: '' } };
  expect((await resultOf(call)).verdict).toBe('holds');
});

test('a primary that stays down until the failover does not erase its replicas', async () => {
  const settings = { save: '', 'down-after-milliseconds': 2000 };
  const { verdict, summary } = await resultOf({ ...SENTINEL, scenario: 'leader-shutdown', settings });
  expect(verdict).not.toBe('holds');
  expect(summary).not.toMatch(UNSAVED);
});

test.each([[{ 'shutdown-on-sigterm': 'now' }], [{ 'shutdown-timeout': 0 }]])(
  'a primary with %j exits before its replicas have every write',
  async (settings) => {
    const call = { ...SENTINEL, ...shutdown(['leader']), settings: { ...settings, 'down-after-milliseconds': 2000 } };
    const { verdict, summary } = await resultOf(call);
    expect(verdict).toBe('violated');
    expect(summary).toContain('exits before its replicas have every write');
  },
);

test('before Redis 6.2, the verdict needs the save line', async () => {
  const call = { ...RESTART, system: 'Redis 6.0 Sentinel' };
  expect(await resultOf(call)).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining('add save') });
  expect((await resultOf({ ...call, settings: { save: '900 1' } })).verdict).toBe('holds');
  expect((await resultOf({ ...call, system: 'Redis 6.2 Sentinel' })).verdict).toBe('holds');
});

test('an unreadable schedule is an error', async () => {
  expect(await failureOf({ ...RESTART, settings: { save: 'often' } })).toMatchObject({ path: 'settings.save' });
});

const DURABLE_KAFKA = { acks: 'all', 'replication.factor': 3, 'min.insync.replicas': 2 };
const NO_VOLUME = [
  { 'persistence.enabled': false },
  { 'volumes.data.emptyDir': {} },
  { tmpfs: '/data' },
  { volume: 'emptyDir' },
  { 'data.kind': 'tmpfs' },
  { disablePersistence: true },
];

/** The settings with which a clean restart loses data, besides a missing volume. The first name decides. */
const VOLATILE: Readonly<Record<string, readonly object[]>> = {
  cassandra: [{ durable_writes: false }],
  consul: [{ dev: true }],
  etcd: [],
  kafka: [
    { 'storage.type': 'ephemeral', ...DURABLE_KAFKA },
    { 'storage.volumes.0.type': 'ephemeral', ...DURABLE_KAFKA },
  ],
  mongodb: [
    { 'storage.engine': 'inMemory' },
    { storageEngine: 'inMemory' },
    { 'storage.inMemory.engineConfig.inMemorySizeGB': 4 },
  ],
  'mysql-group-replication': [],
  patroni: [{ unlogged: true }, { unlogged_tables: 'sessions' }],
  'pg-auto-failover': [{ unlogged: true }],
  postgresql: [{ unlogged: true }],
  'redis-cluster': [{ save: '' }, { 'shutdown-on-sigterm': 'nosave' }],
  'redis-sentinel': [
    { REDIS_RDB_POLICY_DISABLED: 'yes' },
    { persistence: 'none' },
    { rdb: false },
    { 'shutdown-on-sigint': 'nosave' },
  ],
  redlock: [{ save: '' }],
  redpanda: [{ 'storage.persistentVolume.enabled': false }],
  zookeeper: [],
};

test('the table has every simulated product', () => {
  const simulated = productsWith('replication').filter(({ simulation }) => simulation !== undefined);
  expect(Object.keys(VOLATILE)).toEqual(simulated.map(({ id }) => id).sort());
});

test.each(Object.entries(VOLATILE).flatMap(([system, own]) => [...own, ...NO_VOLUME].map((each) => [system, each])))(
  'a clean restart of %s with %j has no verdict, and the answer names the setting',
  async (system, settings) => {
    const nodes = system === 'redis-cluster' ? 6 : 3;
    const { verdict, summary } = await resultOf({ ...RESTART, system, nodes, settings });
    expect(verdict).toBe('unknown');
    expect(summary).toContain(Object.keys(settings)[0]);
    expect(summary).not.toContain('not used');
  },
);

test.each([[{ 'persistence.enabled': true }], [{ 'storage.type': 'persistent-claim' }]])(
  'a persistent volume, as in %j, leaves the verdict',
  async (volume) => {
    const settings = { ...volume, ...DURABLE_KAFKA };
    expect((await resultOf({ ...RESTART, system: 'kafka', settings })).verdict).toBe('holds');
  },
);

test.each([
  ['redis-sentinel', { save: '', appendonly: 'no' }, false],
  ['redis-sentinel', { command: 'redis-server --save ""' }, false],
  ['redis-cluster', { 'shutdown-on-sigterm': 'nosave' }, false],
  ['patroni', { volume: 'emptyDir' }, false],
  ['etcd', { 'persistence.enabled': false }, false],
  ['redis-sentinel', { save: '', appendonly: 'yes' }, true],
  ['redis-cluster', { save: '60 1' }, true],
  ['etcd', { 'persistence.enabled': true }, true],
])('analyze_quorum plans a restart of %s with %j only if it keeps the data', async (system, settings, isPlanned) => {
  const input = { system, node_count: system === 'redis-cluster' ? 6 : 3, settings };
  const { restart, summary } = await toolCaller('analyze_quorum').resultOf(input);
  expect([restart !== undefined, !String(summary).includes('a restart can lose data')]).toEqual([isPlanned, isPlanned]);
});

test.each([
  ['redis-sentinel', 3, 'min-replicas-to-write 100'],
  ['valkey 9.1 sentinel', 3, 'COORDINATED'],
  ['redis-cluster', 6, 'CLUSTER FAILOVER'],
])('the restart plan of %s includes its switchover', async (system, count, command) => {
  const { restart } = await toolCaller('analyze_quorum').resultOf({ system, node_count: count });
  expect(restart).toMatchObject({ before_leader: expect.stringContaining(command) });
});

test.each([
  ['run_simulation', 'kafka', { 'controlled.shutdown.enable': false, ...DURABLE_KAFKA }],
  ['run_simulation', 'mongodb', { enableElectionHandoff: false }],
  ['tune_timeouts', 'patroni', { pause: true }],
])('%s gives no time for a handover that %s turns off with %j', async (tool, system, settings) => {
  const question = tool === 'run_simulation' ? { scenario: 'leader-shutdown', runs: 1 } : { rtt_ms: 1 };
  const result = await toolCaller(tool).resultOf({ system, settings, ...question });
  expect(result).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(Object.keys(settings)[0]!) });
  expect([result.outages, result.failover_ms]).toEqual([undefined, undefined]);
});

test('the restart of a single node gets no time from the calibration of a cluster', async () => {
  const call = { system: 'mongodb', nodes: 1, settings: { w: 1 }, scenario: 'rolling-restart', runs: 1 };
  const { outages = [], calibrated_on: release } = await resultOf(call);
  expect([release, outages.map((outage) => outage.length_s)]).toEqual([undefined, [undefined]]);
});
