/** Status output whose cause the summary must name. Expected values follow the manuals. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AuditReport } from './schema.ts';

const { resultOf } = toolCaller<AuditReport>('audit_cluster');

const health = (status: string, nodes: number, more = {}): string =>
  JSON.stringify({ status, number_of_nodes: nodes, number_of_data_nodes: nodes, ...more, timed_out: false }, null, 2);

test.each<[object, string, string]>([
  [{ text: health('yellow', 1) }, 'holds', 'expected with 1 data node'],
  [{ text: health('yellow', 3), fully_replicated: true }, 'violated', 'number_of_replicas of at most 2'],
  [{ text: health('red', 3) }, 'violated', 'a primary shard is not active'],
  [{ text: health('green', 3, { discovered_master: false }) }, 'violated', 'master quorum'],
  [{ text: health('green', 3), survive: ['node'] }, 'unknown', 'add _cat/shards'],
  [{ text: health('green', 3).slice(0, -9) }, 'unknown', 'cut off or malformed'],
])('_cluster/health: %j', async (input, verdict, phrase) => {
  expect(await resultOf(input)).toMatchObject({ verdict, summary: expect.stringContaining(phrase) });
});

test('a Patroni cluster without a leader names the lag that prevents a failover', async () => {
  const list = (lagMb: number): string => `| Member | Host | Role | State | TL | Lag in MB |
+---+---+---+---+---+---+
| a | 10.0.0.1 | Replica | running | 4 | 48 |
| b | 10.0.0.2 | Replica | running | 4 | ${lagMb} |
+---+---+---+---+---+---+`;
  expect((await resultOf({ text: list(32) })).summary).toContain('the smallest such lag is 32 MB');
  expect((await resultOf({ text: list(0) })).summary).not.toContain('not promoted');
});

test('output without the placement of replicas gives no failure tolerance', async () => {
  expect((await resultOf({ text: health('green', 3) })).now).not.toHaveProperty('further_failures');
});

const endpoints = (size: string, learnerColumn = ''): string =>
  [1, 2, 3]
    .map(
      (n) =>
        `http://e${n}:2379, ${String(n).repeat(16)}, 3.3.9, ${n === 2 ? size : '9 MB'}, ${n === 1}, ${learnerColumn}7, 90${learnerColumn && ', 90, '}`,
    )
    .join('\n');
const ALARMED = [1, 2, 3].map((n) => `e${n}:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE`);
const topology = (timeline: number, lagMb: number): string => `| Member | Host | Role | State | TL | Lag in MB |
+ Cluster: shop (12) --+---+---+---+
| a | 10.0.0.1 | Leader | running | 9 | |
| + b | 10.0.0.2 | Replica | running | ${timeline} | ${lagMb} |
+---+---+---+---+---+---+`;
const nomadMembers = (...states: string[]): string =>
  ['Name Address Port Status Leader Raft Version Build Datacenter Region']
    .concat(states.map((state, n) => `s${n}.eu 10.0.0.${n} 4648 ${state} 3 1.8.0 dc1 eu`))
    .join('\n');
const NOMAD_PEERS = `Node   ID  Address        State     Voter
s0.eu  i0  10.0.0.0:4647  leader    true
s1.eu  i1  10.0.0.1:4647  follower  true  # the new one
s2.eu  i2  10.0.0.2:4647  follower  true`;

test.each<[string, string, string]>([
  [endpoints('2.1 GB'), 'unknown', 'e2:2379 is near or above the default quota'],
  [endpoints('1.9 GB'), 'holds', 'No replica is reported down'],
  [endpoints('3.0 GB', 'false, '), 'holds', 'No replica is reported down'],
  [ALARMED.join('\n'), 'violated', 'reached its quota'],
  [topology(6, 0), 'holds', 'b is on timeline 6 and the leader on 9'],
  [topology(9, 70), 'holds', 'b lags by 70 MB'],
  [topology(9, 0), 'holds', 'Audited: Patroni, 2 nodes.'],
  ['cluster_state:fail\ncluster_slots_assigned:16000\ncluster_known_nodes:3', 'violated', '384 of the 16384 slots'],
  ['cluster_state:ok\ncluster_slots_assigned:16384\ncluster_known_nodes:3', 'unknown', 'Add CLUSTER NODES'],
  ['red open logs aB3 5 1 10 0 1mb 1mb\ngreen open users cD4 1 0', 'violated', 'stopped for the red index'],
  ['yellow open logs 5 1 10 0 1mb 1mb', 'holds', 'Replicas are unavailable or behind in the yellow index'],
  ['Topic: t Partition: 0 Leader: none Replicas: 1,2 Isr:', 'violated', 't-0 has no leader and no ISR'],
  ['Topic: __consumer_offsets Partition: 3 Leader: none Replicas: 1 Isr: 1', 'violated', 'have no coordinator'],
  [`${topology(9, 0)}\nsynchronous_mode: true`, 'holds', 'no standby is synchronous'],
  ['c1 10.0.0.1:8301 failed server 1.15.0 2 dc1', 'unknown', 'gossip only'],
  [nomadMembers('alive false', 'alive false'), 'unknown', 'No server is shown as the leader'],
  [nomadMembers('alive false', 'failed false', 'failed false'), 'violated', 's1.eu and s2.eu down'],
  [
    `${NOMAD_PEERS}\n\n${nomadMembers('alive true', 'alive false', 'failed false')}`,
    'holds',
    '3 nodes, with s2.eu down',
  ],
  ['mon: 3 daemons, quorum a,b,c\nosd: 2 osds: 2 up, 2 in\n8 pgs undersized', 'unknown', 'cover only the monitors'],
])('output as people paste it, case %#', async (text, verdict, phrase) => {
  expect(await resultOf({ text })).toMatchObject({ verdict, summary: expect.stringContaining(phrase) });
});

const catNodes = (...names: string[]): string =>
  names.map((name, at) => `10.0.0.${at} 10 90 1 0.1 0.1 0.1 dim ${at === 0 ? '*' : '-'} ${name}`).join('\n');

test.each<[string, string, string]>([
  [`${catNodes('a', 'b')}\n${health('green', 2)}`, 'violated', 'breaks the master quorum'],
  [`${catNodes('a', 'b', 'c')}\n${health('green', 3)}`, 'unknown', 'does not show the data or workload of a, b and c'],
  ['logs 0 p STARTED\nlogs 0 r STARTED', 'unknown', 'does not show where shards are'],
  ['logs 0 p UNASSIGNED NODE_LEFT\nlogs 1 p STARTED', 'violated', 'stopped for shard logs[0]'],
  [
    'logs 0 p STARTED 1 1kb 10.x.x.x a\nlogs 0 r STARTED 1 1kb 10.x.x.x b\nlogs 0 r STARTED 1 1kb 10.x.x.x c',
    'holds',
    'losing any one node stops nothing',
  ],
  ['logs 0 p STARTED 1 1kb 10.0.0.1 a\nlogs 0 r STARTED 1', 'unknown', 'cut off or malformed at shard logs[0]'],
])('the loss of an Elasticsearch node, case %#', async (text, verdict, phrase) => {
  const result = await resultOf({ text, survive: ['node'] });
  expect(result).toMatchObject({ verdict, summary: expect.stringContaining(phrase) });
});

test('a broker can be named like its pod, and the summary states the assumption', async () => {
  const text = 'Topic: t PartitionCount: 1 ReplicationFactor: 1\nTopic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1';
  expect((await resultOf({ text, down: ['kafka-1'] })).summary).toContain('kafka-1 (assumed to be node 1) leaves no');
  await expect(resultOf({ text, down: ['kafka-11'] })).rejects.toThrow();
});

test('a standby on an old timeline does not restart together with the only working one', async () => {
  const text = topology(6, 0).replace('| + b', '| c | 10.0.0.3 | Replica | running | 9 | 0 |\n| b');
  const { restart, summary } = await resultOf({ text });
  expect(restart?.batches).toEqual([['b'], ['c'], ['a']]);
  expect(summary).toContain('only after b has caught up');
});
