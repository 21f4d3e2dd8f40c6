/** Requests for which the nearest runbook would be the wrong one. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import { ALL_SCENARIOS, REBUILDS } from '../../src/engines/recovery/scenarios.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { RecoveryReport } from './schema.ts';

const { resultOf } = toolCaller<RecoveryReport>('plan_recovery');

const THREE = ['a', 'b', 'c'];
const ONE_OF_THREE = { nodes: THREE, affected: ['c'] };

test.each<[object, string]>([
  [{ system: 'etcd', scenario: 'accidentally deleted all keys' }, 'no runbook of its own'],
  [{ system: 'etcd', scenario: 'certificates expired, all nodes down' }, 'no runbook of its own'],
  [{ system: 'etcd', scenario: 'two nodes died' }, 'suggests several runbooks'],
  [{ system: 'etcd', scenario: 'two nodes died', topology: { nodes: THREE } }, 'Set topology.affected'],
  [{ system: 'kafka', scenario: 'consumer group keeps rebalancing' }, 'no runbook matches'],
  [{ system: 'vault', scenario: 'lost the unseal keys' }, 'no runbook of its own'],
  [{ system: 'patroni', scenario: 'dcs-unavailable' }, 'no runbook of its own'],
  [{ system: 'mariadb', scenario: 'master down, promote the slave' }, 'no runbook of its own'],
  [{ system: 'redis', scenario: 'CLUSTERDOWN' }, 'no runbook of its own'],
  [{ system: 'Aurora PostgreSQL', scenario: 'member-lost' }, 'managed service'],
  [{ system: 'OpenShift etcd', scenario: 'quorum-lost' }, 'No commands'],
  [{ system: 'etcd', scenario: 'member-lost', deployment: 'Helm chart on Kubernetes' }, 'another deployment'],
  [{ system: 'pxc', scenario: 'all-down', version: '8.0' }, 'another deployment'],
  [{ system: 'consul', scenario: 'member-lost', deployment: 'Kubernetes on Ubuntu' }, 'another deployment'],
  [{ system: 'postgresql', scenario: 'member-lost', version: '11' }, 'require 12 or newer'],
  [{ system: 'cassandra', scenario: 'leader-corrupted' }, 'there is no runbook'],
  [{ system: 'OpenShift etcd', scenario: 'two nodes died' }, 'No commands'],
  [{ system: 'kafka', scenario: 'partitions offline after a broker crash' }, 'set scenario=shards-unavailable'],
  [{ system: 'etcd', scenario: 'member has already been bootstrapped' }, 'set scenario=member-lost'],
  [{ system: 'etcd', scenario: 'membr-lots' }, 'set scenario=member-lost'],
  [{ system: 'redis', scenario: 'master restarted empty' }, 'no runbook of its own'],
  [{ system: 'patroni', scenario: 'no leader' }, 'no runbook of its own'],
  [{ system: 'zookeeper', scenario: 'Unreasonable length' }, 'no runbook of its own'],
  [{ system: 'rabbitmq', scenario: 'inconsistent_cluster' }, 'no runbook of its own'],
  [{ system: 'etcd', scenario: 'data corruption' }, 'wipe nothing'],
  [{ system: 'etcd', scenario: 'corrupt member', topology: { nodes: THREE, affected: ['b', 'c'] } }, 'wipe nothing'],
  [{ system: 'redis', scenario: 'corrupt member', topology: { ...ONE_OF_THREE, leader: 'c' } }, 'wipe nothing'],
  [{ system: 'redis', scenario: 'corrupt AOF', topology: { nodes: ['a'] } }, 'No commands'],
  [{ system: 'redis', scenario: 'Bad file format reading the append only file' }, 'No commands'],
  [{ system: 'patroni', scenario: 'standby out of sync, its WAL was removed' }, 'set scenario=replica-diverged'],
  [{ system: 'patroni', scenario: 'primary node corrupted' }, 'suggests several runbooks'],
  [{ system: 'postgresql', scenario: 'corrupt replication slot' }, 'suggests several runbooks'],
  [{ system: 'postgresql', scenario: 'WAL not recycled because of a replication slot' }, 'no runbook matches'],
  [{ system: 'repmgr', scenario: 'member-lost' }, 'there is no runbook'],
  [{ system: 'repmgr', scenario: 'split-brain' }, 'there is no runbook'],
  [{ system: 'repmgr', scenario: 'old primary is back' }, 'No commands'],
  [{ system: 'postgresql', scenario: 'replica-diverged', deployment: 'repmgr' }, 'No commands'],
  [{ system: 'ceph', scenario: 'quorum-lost', deployment: 'rook' }, 'there is no runbook'],
  [
    { system: 'rook-ceph', scenario: 'member-lost', topology: { nodes: THREE, affected: ['b', 'c'] } },
    'there is no runbook',
  ],
  [{ system: 'rook-ceph', scenario: 'quorum-lost', topology: ONE_OF_THREE }, 'there is no runbook'],
  [
    { system: 'cassandra', scenario: 'member-lost', topology: { nodes: THREE, affected: ['b', 'c'] } },
    'there is no runbook',
  ],
  [{ system: 'patroni', scenario: 'etcd was wiped' }, 'no runbook of its own'],
  [{ system: 'clickhouse', scenario: 'keeper data lost', topology: { nodes: THREE, affected: THREE } }, 'No commands'],
  [{ system: 'galera', scenario: 'all-down', deployment: 'mariadb-operator Helm chart' }, 'another deployment'],
  [{ system: 'postgresql', scenario: 'deadlock' }, 'no runbook of its own'],
  [{ system: 'etcd', scenario: 'upgrade failed', topology: ONE_OF_THREE }, 'no runbook matches'],
  [{ system: 'nomad', scenario: 'corrupt node' }, 'suggests several runbooks'],
  [{ system: 'etcd', scenario: 'walpb: crc mismatch after a power failure', topology: { nodes: ['a'] } }, 'no peer'],
  [{ system: 'kafka', scenario: 'under-replicated partitions' }, 'runbook for the scenario "node-slow"'],
  [{ system: 'kafka', scenario: 'Found a corrupted index file' }, 'no runbook of its own'],
  [{ system: 'kafka', scenario: 'disk-full', deployment: 'strimzi' }, 'Kafka under strimzi'],
  [{ system: 'zookeeper', scenario: 'Unable to load database: No snapshot found' }, 'no runbook of its own'],
  [{ system: 'consul', scenario: 'all-down', version: '0.6' }, 'there is no runbook'],
  [{ system: 'etcd', scenario: 'quorum-lost', version: '2.3.7' }, 'there is no runbook'],
  [{ system: 'etcd', scenario: 'member-lost', version: '3.3' }, 'there is no runbook'],
  [{ system: 'elasticsearch', scenario: 'quorum-lost', version: '6.8' }, 'there is no runbook'],
])('%j gets no commands', async (input, phrase) => {
  expect(await resultOf(input)).toMatchObject({ steps: [], summary: expect.stringContaining(phrase) });
});

test.each<[object, object]>([
  [
    { system: 'zookeeper', scenario: 'no leader', topology: { nodes: ['a', 'b', 'c'], affected: ['a', 'b'] } },
    { scenario: 'quorum-lost' },
  ],
  [{ system: 'MariaDB Galera', scenario: 'all-down' }, { deployment: 'systemd' }],
  [{ system: 'mariadb-galera', scenario: 'all-down' }, { summary: expect.stringContaining('Bitnami') }],
  [{ system: 'etcd', scenario: 'c died last night', topology: ONE_OF_THREE }, { scenario: 'member-lost' }],
  [{ system: 'etcd', scenario: 'etcd is down', topology: { nodes: THREE, affected: THREE } }, { scenario: 'all-down' }],
  [{ system: 'etcd', scenario: 'lost quorum' }, { scenario: 'quorum-lost' }],
  [
    { system: 'etcd', scenario: 'two nodes died', topology: { nodes: ['a', 'b', 'c'], affected: ['a', 'b'] } },
    { scenario: 'quorum-lost' },
  ],
  [{ system: 'etcd', scenario: 'quorum-lost', deployment: 'k3s Kubernetes on VMs' }, { deployment: 'k3s' }],
  [{ system: 'k3s', scenario: 'quorum-lost', version: 'v1.29.2+k3s1' }, { deployment: 'k3s' }],
  [
    { system: 'redis', scenario: 'quorum-lost', deployment: 'cluster' },
    { summary: expect.stringContaining('Redis Cluster') },
  ],
])('%j gets the runbook %j', async (input, fields) => {
  const result = await resultOf(input);
  expect(result).toMatchObject(fields);
  expect(result.steps).not.toEqual([]);
});

test('the summary states an assumed scenario with its condition, and an assumed deployment', async () => {
  const { summary } = await resultOf({ system: 'mongodb', scenario: 'a secondary lags' });
  expect(summary).toMatch(
    /^These steps apply only if a running node is slow or lags \(assumed scenario: node-slow\).*for systemd.*Set deployment/,
  );
});

test("a distribution's version does not select the steps of a newer release", async () => {
  const { steps } = await resultOf({ system: 'confluent', scenario: 'member-lost', version: '6.2' });
  const formatting = steps.find(({ action }) => action.startsWith('Format'));
  expect(formatting?.versions).toBe('>= 3.3');
});

test("Nomad's Raft protocol is checked before peers.json is written in the format of protocol 3", async () => {
  const { steps } = await resultOf({ system: 'nomad', scenario: 'quorum-lost', version: '1.2' });
  expect(steps.map(({ command }) => command).join('\n')).toMatch(/protocol_version = 3.*non_voter/s);
});

const DESCRIPTIONS = [
  ...['power outage', 'nodes died', 'two masters', 'diverged', 'no space', 'red', 'the cluster is down'],
  ...['no node died', 'a node is not dead', 'if a node died', 'one node died, maybe more', 'the disk is not full'],
];

test.each<[string, string, object?]>([
  ['one member is dead and must be replaced', 'member-lost'],
  ['We need to replace a failed etcd node.', 'member-lost'],
  ['one of the servers crashed', 'member-lost'],
  ['node 2 is gone for good', 'member-lost'],
  ['2 of 5 nodes are down', 'member-lost'],
  ['2 of 3 nodes dead', 'quorum-lost'],
  ['one of two members died', 'quorum-lost'],
  ['we lost the majority', 'quorum-lost'],
  ['two nodes died', 'quorum-lost', { nodes: THREE, leader: 'a' }],
  ['one node died', 'quorum-lost', { nodes: ['a', 'b'], leader: 'a' }],
  ['all nodes are down after a power outage', 'all-down'],
  ['the disk is full', 'disk-full'],
  ['the leader and a follower died', 'other'],
  ['one zone is down', 'other'],
  ['4 of 3 nodes died', 'other'],
  ['one node is down and the disk is full', 'other'],
  ['a replica has diverged', 'other'],
])('the statement "%s" selects %s', async (scenario, expected, topology) => {
  const result = await resultOf({ system: 'etcd', scenario, topology });
  expect([result.scenario, result.steps.length > 0]).toEqual([expected, expected !== 'other']);
});

test('a statement selects an irreversible step only after a check', async () => {
  for (const { id: system } of productsWith('recovery')) {
    for (const scenario of ['a node died', 'lost majority', 'all nodes are down', 'the disk is full']) {
      const purposes = (await resultOf({ system, scenario })).steps.map(({ purpose }) => purpose).join();
      const [unchecked] = purposes.split(/precondition|compare/);
      expect(unchecked, `${system}: ${scenario}`).not.toMatch(/lossy-recovery|discard|prune|rebuild/);
    }
  }
});

test('a vague description never selects a runbook with an irreversible step', async () => {
  for (const { id: system } of productsWith('recovery')) {
    for (const scenario of DESCRIPTIONS) {
      const purposes = (await resultOf({ system, scenario })).steps.map(({ purpose }) => purpose);
      expect(purposes.join(), `${system}: ${scenario}`).not.toMatch(/lossy-recovery|discard|prune|rebuild/);
    }
  }
});

test('an unmatched description lists every scenario with its meaning, and each can be requested', async () => {
  const request = { system: 'vault', deployment: 'kubernetes' };
  const { outline = [] } = await resultOf({ ...request, scenario: 'bananas' });
  const choices = outline.map((line) => /^\d+\. ([a-z-]+)(?: \((.*)\))?: \w.*\.$/.exec(line) ?? []);
  expect(choices.map(([, scenario = '']) => scenario).toSorted()).toEqual(ALL_SCENARIOS.toSorted());
  for (const [, scenario, coverage] of choices)
    expect((await resultOf({ ...request, scenario })).steps.length === 0, scenario).toBe(coverage === 'no runbook');
});

test.each<[object, string]>([
  [{ scenario: 'election' }, 'no runbook matches'],
  [{ scenario: 'quorom-lost', topology: ONE_OF_THREE }, 'member-lost if'],
  [{ scenario: 'quorum lost, skip the backup' }, 'No runbook skips the backup'],
  [{ scenario: 'quorum-lost', topology: { ...ONE_OF_THREE, affected: ['c', 'c'] } }, '2 of 3 members remain'],
  [{ system: 'kubernetes', topology: { ...ONE_OF_THREE, settings: { service: 'etcd' } } }, 'not take service'],
  [{ system: 'kubernetes', topology: { nodes: ['a', 'b', { name: 'c', service: 'x' }] } }, 'not take service'],
  [{ topology: { ...ONE_OF_THREE, settings: { backup_dir: '/dev/shm' } } }, 'default backup_dir'],
  [{ topology: { ...ONE_OF_THREE, nodes: ['a,b', 'c'] } }, 'gives 3 nodes'],
  [{ system: 'pd', version: 'latest' }, 'version is ignored'],
])('accepts %j, as a release did', async (change, phrase) => {
  expect((await resultOf({ system: 'etcd', scenario: 'member-lost', ...change })).summary).toContain(phrase);
});

test.each<object>([
  { nodes: ['a', { name: 'b,c' }, 'd'] },
  { nodes: ['a', 'b,', 'c'] },
  { nodes: ['a', 'a,b', 'c'] },
  { nodes: ['a', 'b,c', 'd'], leader: 'b,c' },
])('the ambiguous names of %j get an outline without commands', async (names) => {
  const result = await resultOf({ system: 'etcd', scenario: 'member-lost', topology: { affected: ['a'], ...names } });
  expect(result).toMatchObject({ steps: [], summary: expect.stringContaining('contains a comma') });
});

test('no product gets commands that rebuild every node', async () => {
  const topology = { nodes: ['a', 'b'], affected: ['a', 'b'], leader: 'a' };
  for (const { id: system } of productsWith('recovery')) {
    for (const scenario of [...REBUILDS, 'corrupt member']) {
      const result = await resultOf({ system, scenario, topology });
      expect(result, `${system}: ${scenario}`).toMatchObject({
        steps: [],
        summary: expect.stringContaining('wipe nothing'),
      });
    }
  }
});

test.each([
  ['db-2', 'db-1 db-1', 'destroy db 2'],
  ['db-1', 'db-1 db-1', ''],
  ['db-2', 'db-1 db-2', ''],
  ['node-1', 'db-1 db-1', ''],
])(
  'CloudNativePG: the command for %s, with the current and target primary %s, runs "%s"',
  async (name, primaries, expected) => {
    const topology = { nodes: ['other', name], affected: [name] };
    const { steps } = await resultOf({ system: 'cloudnative-pg', scenario: 'replica-diverged', topology });
    const kubectl = `kubectl() { case $* in *destroy*) echo "\${@:4}";; *exec*) echo accepts writes;; *) echo ${primaries};; esac; }`;
    const command = steps.find(({ purpose }) => purpose === 'discard')?.command;
    const { stdout } = spawnSync('bash', ['-c', `${kubectl}; NAMESPACE=n CLUSTER=db; ${command}`], {
      encoding: 'utf8',
    });
    expect(stdout.trim()).toBe(expected);
  },
);

test.each([
  ['postgresql', 'could not write to file: No space left on device', 'disk-full'],
  ['zookeeper', 'java.io.IOException: No space left on device', 'disk-full'],
  ['postgresql', 'could not resize shared memory segment: No space left on device', 'other'],
])('%s: "%s" selects the scenario %s', async (system, scenario, expected) => {
  expect((await resultOf({ system, scenario })).scenario).toBe(expected);
});

const CORRUPTIBLE = 'etcd zookeeper consul nomad vault mongodb postgresql patroni galera redis redis-cluster';

test.each([
  ['etcd', 'etcdserver: mvcc: database space exceeded'],
  ['zookeeper', 'Unable to load database on disk'],
  ['patroni', 'requested WAL segment has already been removed'],
  ['cloudnative-pg', 'requested timeline 2 is not a child'],
  ...CORRUPTIBLE.split(' ').map((system) => [system, 'corrupt-member']),
])(
  '%s: "%s" gets commands, with a precondition and a backup before any irreversible step',
  async (system, scenario) => {
    const purposes = (await resultOf({ system, scenario, topology: ONE_OF_THREE })).steps.map(({ purpose }) => purpose);
    const irreversible = purposes.findIndex((purpose) => ['discard', 'prune', 'rebuild'].includes(purpose));
    expect(irreversible).toBeGreaterThan(0);
    expect(purposes.slice(0, irreversible)).toEqual(expect.arrayContaining(['precondition', 'backup']));
  },
);

test.each([
  ['7.5', /--force-new-cluster.*--from-old-member.*systemctl restart/s],
  ['5.4', /-alloc-id.*systemctl restart.*pd-ctl \S+ \S+ cluster/s],
])('PD %s recovers in the order of its manual', async (version, order) => {
  const { steps } = await resultOf({ system: 'pd', scenario: 'quorum-lost', version });
  expect(steps.map(({ command }) => command).join('\n')).toMatch(order);
});

test('a full CloudNativePG volume claim grows before the Cluster resource', async () => {
  const { steps } = await resultOf({ system: 'cloudnative-pg', scenario: 'disk-full' });
  const patched = steps.flatMap(({ command }) => / patch (\w+)/.exec(command)?.[1] ?? []);
  expect(patched).toEqual(['pvc', 'clusters']);
});

test('advice for a known problem is not followed by an outline of unrelated scenarios', async () => {
  expect((await resultOf({ system: 'vault', scenario: 'sealed' })).outline).toHaveLength(1);
});

test('no PostgreSQL runbook starts a server with its own data before checking its role', async () => {
  for (const scenario of ALL_SCENARIOS.filter((each) => !REBUILDS.includes(each))) {
    const commands = (await resultOf({ system: 'postgresql', scenario })).steps.map(({ command }) => command).join();
    const start = commands.search(/systemctl (?:re)?start/);
    if (start >= 0) expect(commands.slice(0, start), scenario).toContain('standby.signal');
  }
});
