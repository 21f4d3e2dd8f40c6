/** Whole configurations, as packages ship them and as people paste them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { productsWith } from '../src/catalog/products/catalog.ts';
import { maskSettings } from '../src/runtime/registry/mask-settings.ts';
import { toolCaller } from './testdata/tool-caller.ts';

const call = (tool: string, input: object) => toolCaller(tool).resultOf(input);
const STOCK = new Map<string, object>(
  readFileSync(new URL('testdata/stock-configurations.jsonl', import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .map(({ system, settings }) => [system, settings]),
);

test.each<[string, number, object, object, string]>([
  ['etcd', 3, {}, { ETCD_FORCE_NEW_CLUSTER: true }, 'holds unknown'],
  ['zookeeper', 3, {}, { peerType: 'observer' }, 'holds unknown'],
  ['kafka', 3, { 'default.replication.factor': 1 }, { 'default.replication.factor': 3 }, 'violated holds'],
  ['redis-sentinel', 3, { quorum: 2 }, { 'sentinel monitor': 'mymaster 127.0.0.1 6379 3' }, 'holds violated'],
  ['redis-cluster', 6, {}, { 'cluster-replicas': 1 }, 'unknown holds'],
  ['patroni', 3, {}, { tags: { nofailover: true } }, 'holds unknown'],
  ['postgresql', 3, {}, { wal_level: 'minimal' }, 'violated unknown'],
  ['corosync', 1, {}, { 'quorum.last_man_standing': 1 }, 'violated unknown'],
  ['etcd 3.4', 3, {}, { DAEMON_ARGS: '--force-new-cluster' }, 'holds unknown'],
  ['etcd 3.7', 3, {}, { 'force-new-cluster': true }, 'holds unknown'],
  ['nats', 3, {}, { num_replicas: 3 }, 'unknown holds'],
  ['opensearch', 3, {}, { 'cluster.no_cluster_manager_block': 'all' }, 'holds unknown'],
  ['galera', 3, { wsrep_provider: 'none' }, { wsrep_provider: '/usr/lib/libgalera_smm.so' }, 'unknown holds'],
  ['mariadb galera', 3, {}, { wsrep_provider_options: 'gcache.size=1G; pc.ignore_sb=true' }, 'holds unknown'],
])(
  'the stock configuration of %s has the verdict of its relevant lines',
  async (system, count, relevant, decisive, verdicts) => {
    const analyze = (settings: unknown) =>
      call('analyze_quorum', { system, node_count: count, failure_tolerance: 1, settings });
    const whole = await analyze(STOCK.get(system));
    const changed = await analyze({ ...STOCK.get(system), ...decisive });
    expect([whole.verdict, changed.verdict].join(' '), String(whole.summary)).toBe(verdicts);
    expect(whole.checks).toEqual((await analyze(relevant)).checks);
    // A decline names only the settings that decide.
    expect(String(whole.summary).match(/ not used|nothing was computed/g)).toHaveLength(1);
  },
);

test.each(['etcd', 'zookeeper', 'redis-sentinel', 'redis-cluster', 'patroni', 'postgresql', 'kafka'])(
  'the other tools find no decisive setting in the stock configuration of %s',
  async (system) => {
    const input = { system, settings: STOCK.get(system) };
    const results = [
      await call('analyze_consistency', input),
      await call('tune_timeouts', input),
      await call('run_simulation', { ...input, nodes: 3, scenario: 'none', runs: 1 }),
    ];
    for (const { summary } of results)
      expect(summary).not.toMatch(/can change (?:the outcome|what)|Not modeled:|Check your value/);
  },
);

test.each(['redis', 'valkey'])('%s with Sentinel accepts the stock redis.conf', async (system) => {
  const result = await call('analyze_quorum', { system, failure_tolerance: 1, settings: STOCK.get('redis-cluster') });
  expect(result.verdict).toBe('holds');
});

test.each([
  ['cassandra', { default_secondary_index: 'sai' }, 'holds'],
  ['cassandra', { secondary_index: true }, 'unknown'],
  ['kafka', { 'zookeeper.connect': 'zk:2181' }, 'holds'],
])('a simulation of %s with %j is %s', async (system, settings, verdict) => {
  expect(await call('run_simulation', { system, settings, scenario: 'none', runs: 1 })).toMatchObject({ verdict });
});

const SERVERS = { 'server.1': 'a:2888:3888', 'server.2': 'b:2888:3888', 'server.3': 'c:2888:3888:observer' };
const MEMBERS = [
  { host: 'a:1', tags: {} },
  { host: 'b:1', priority: 1 },
  { host: 'c:1', arbiterOnly: true },
];

test.each<[string, object, object, string, string]>([
  ['zookeeper', { node_count: 3 }, { dataDir: '/d', ...SERVERS }, 'violated', 'make c a voting member'],
  ['zookeeper', { down: ['n3'], failure_tolerance: 0 }, SERVERS, 'holds', 'One more failure can stop'],
  ['zookeeper', { nodes: [{ id: 'c' }, { id: 'a' }, { id: 'b' }] }, SERVERS, 'violated', 'make c a voting member'],
  ['zookeeper', { sites: { x: 2, y: 1 } }, SERVERS, 'unknown', 'list each member'],
  ['zookeeper', { node_count: 3 }, { ZOO_SERVERS: 'server.1=a:1:2;3 server.2=b:1:2;3' }, 'unknown', 'but 2 members'],
  ['zookeeper', { no_write_loss: true }, { JVMFLAGS: '-Xmx1g -Dzookeeper.forceSync=no' }, 'unknown', 'forceSync is'],
  ['zookeeper', {}, { forceSync: 'no' }, 'holds', 'settings.forceSync was not used'],
  ['etcd', {}, { command: ['etcd', '--initial-cluster=a=http://a:1,b=http://b:1', '--name=a'] }, 'violated', '2 nodes'],
  ['etcd', { node_count: 3 }, { ETCD_INITIAL_CLUSTER: 'a=http://a:1' }, 'holds', 'have joined'],
  ['etcd', {}, { 'force-new-clutser': true }, 'unknown', 'means force-new-cluster'],
  ['etcd', {}, { learners: 1 }, 'unknown', 'list each member'],
  ['kafka', {}, { services: { k: { environment: ['KAFKA_MIN_INSYNC_REPLICAS=3'] } } }, 'violated', 'replicas=2'],
  ['kafka', {}, { env: [{ name: 'KAFKA_CFG_MIN_INSYNC_REPLICAS', value: '3' }] }, 'violated', 'replicas=2'],
  ['kafka', {}, { overrides: { 'min.insync.replicas': 3 } }, 'unknown', 'means min.insync.replicas'],
  ['kafka', {}, { 'log.dirs': '/k' }, 'unknown', 'assumes that replication.factor=1'],
  ['kafka', { replication_factor: 3 }, { 'log.dirs': '/k' }, 'holds', '3 replicas'],
  ['kafka', {}, { KAFKA_LOG_DIRS: '/k', replicas: 3 }, 'unknown', 'what settings.replicas counts'],
  ['scylladb', {}, { rf: 3, cl: 'QUORUM', endpoint_snitch: 'SimpleSnitch' }, 'holds', 'not used'],
  ['scylladb', { sites: { a: 3, b: 3 } }, { cl: 'QUORUM', endpoint_snitch: 'SimpleSnitch' }, 'unknown', 'snitch'],
  ['valkey-sentinel', {}, { VALKEY_SENTINEL_QUORUM: 3 }, 'violated', '3 of 3 Sentinels'],
  ['nats', {}, { num_replicas: 3, jetstream: { store_dir: '/j' }, cluster: { name: 'c' } }, 'holds', 'not used'],
  ['nats', {}, { replicas: 3, jetstream: 'disabled' }, 'unknown', 'jetstream'],
  ['redis-cluster', { node_count: 6 }, { 'cluster-replica-no-failover': 'yes' }, 'unknown', 'no-failover'],
  ['consul', {}, { command: 'agent -dev' }, 'unknown', 'settings.dev'],
  ['mongodb', {}, { priority: 0.5 }, 'holds', 'not used'],
  ['mongodb', {}, { newlyAdded: true }, 'unknown', 'newlyAdded'],
  ['elasticsearch', {}, { 'index.blocks.write': true }, 'unknown', 'blocks.write'],
  ['patroni', {}, { sync_mode: true }, 'unknown', 'sync_mode is not modeled'],
  ['patroni', {}, { failsafe_mode: false, scope: null }, 'holds', 'not used'],
  [
    'mongodb',
    {},
    { members: MEMBERS, uri: 'mongodb://a/db?w=majority&appName=x' },
    'violated',
    'one node failure can stop',
  ],
  ['mongodb', {}, { writeConcern: { w: 'majority', j: true } }, 'holds', 'not used'],
  ['cassandra', {}, { rf: 3, cl: 'QUORUM', dc: 'a', CASSANDRA_DATACENTER: 'a' }, 'holds', 'not used'],
  ['consul', {}, { command: 'agent -server -bootstrap-expect 2' }, 'violated', '2 nodes'],
  ['consul', { down: ['server2'] }, { bootstrap_expect: 2, server: true }, 'violated', '1 node of 2'],
  ['vault', { node_count: 2 }, { storage: { consul: { path: 'vault/' } }, ui: true }, 'holds', 'one unsealed'],
  ['vault', {}, { storage: { file: { path: '/v' } } }, 'unknown', 'storage.backend'],
  ['elasticsearch', {}, { 'node.roles': [] }, 'unknown', 'list each member'],
  ['corosync', {}, { quorum: { expected_votes: 2, two_node: 1 } }, 'holds', '1 of 2 votes'],
])('%s with %j reads %j', async (system, request, settings, verdict, text) => {
  const result = await call('analyze_quorum', { system, failure_tolerance: 1, ...request, settings });
  expect(result).toMatchObject({ verdict, summary: expect.stringContaining(text) });
});

test.each([
  [
    { acks: 'all', 'min.insync.replicas': 2, 'enable.idempotence': true, 'linger.ms': 5, 'replication.factor': 3 },
    'holds',
  ],
  [{ acks: 1, retries: 3, 'client.id': 'shop' }, 'violated'],
])('the options of a producer do not withhold the verdict of a simulation: %j', async (settings, verdict) => {
  expect(await call('run_simulation', { system: 'kafka', settings, scenario: 'leader-down', runs: 3 })).toMatchObject({
    verdict,
  });
});

const COMPOSE = {
  image: 'registry.example/server:latest',
  container_name: 'node1',
  restart: 'unless-stopped',
  ports: ['9000:9000'],
  volumes: ['data:/var/lib/data'],
  networks: ['backend'],
  depends_on: { setup: { condition: 'service_completed_successfully' } },
  healthcheck: { test: ['CMD', 'true'], interval: '10s', retries: 5 },
  deploy: { resources: { limits: { memory: '2g' } } },
  environment: ['TZ=UTC', 'JAVA_OPTS=-Xms1g -Xmx1g'],
};
const HELM = {
  replicaCount: 3,
  image: { repository: 'server', pullPolicy: 'IfNotPresent' },
  auth: { enabled: true, existingSecret: 'credentials' },
  persistence: { enabled: true, storageClass: 'ssd', size: '8Gi', accessModes: ['ReadWriteOnce'] },
  resources: { requests: { cpu: '500m' } },
  podAntiAffinityPreset: 'hard',
  livenessProbe: { initialDelaySeconds: 60, timeoutSeconds: 5 },
  podSecurityContext: { fsGroup: 1001 },
  terminationGracePeriodSeconds: 60,
  service: { type: 'ClusterIP' },
  metrics: { enabled: true, serviceMonitor: { interval: '30s' } },
  pdb: { create: true, minAvailable: 2 },
};

test.each(['etcd', 'zookeeper', 'mongodb', 'patroni', 'consul', 'nomad', 'rqlite', 'clickhouse-keeper'])(
  'a Compose service or the values of a chart leave the verdict for %s',
  async (system) => {
    for (const settings of [{ services: { node1: COMPOSE } }, HELM]) {
      const result = await call('analyze_quorum', { system, node_count: 3, failure_tolerance: 1, settings });
      expect(result.verdict, String(result.summary)).toBe('holds');
    }
  },
);

test.each<unknown>([
  { requirepass: 'hunter2', superuser: { password: 'hunter2' }, 'sasl.jaas.config': 'x hunter2', encrypt: 'hunter2' },
  { uri: 'mongodb://u:hunter2@a/db', conninfo: 'host=a password=hunter2', sentinel: 'auth-pass m hunter2' },
  { env: [{ name: 'API_TOKEN', value: 'hunter2' }, 'DB_PASSWORD=hunter2'], args: ['--masterauth', 'hunter2'] },
  'port 1\nrequirepass hunter2',
])('no result or error repeats a secret of %j', async (settings) => {
  const outcome = await toolCaller('analyze_consistency').outcomeOf({ system: 'kafka', settings });
  expect(JSON.stringify(outcome)).not.toContain('hunter2');
});

test('no modeled setting is masked', () => {
  const names = [...productsWith('replication'), ...productsWith('elections')].flatMap(({ settings }) =>
    settings.map(({ name }) => name),
  );
  const args = { settings: Object.fromEntries(names.map((name) => [name, 10_000])) };
  expect(maskSettings(args)).toEqual(args);
});
