/** Vault, Consul, Docker Swarm and Ceph. Expected values follow the manuals. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AuditReport } from './schema.ts';

const { resultOf } = toolCaller<AuditReport>('audit_cluster');

const VAULT = `Node    Address          State       Voter
----    -------          -----       -----
a       10.0.0.1:8201    leader      true
b       10.0.0.2:8201    follower    true
c       10.0.0.3:8201    follower    true`;

const CONSUL = `Node  ID    Address        State     Voter  RaftProtocol  Commit Index  Trails Leader By
a     1f3a  10.0.0.1:8300  leader    true   3             90            -
b     2b4c  10.0.0.2:8300  follower  true   3             90            0 commits
c     3d5e  10.0.0.3:8300  follower  false  3             90            0 commits`;

const autopilot = (...health: readonly boolean[]): string =>
  `\nHealthy: true\nServers:\n${health.map((isHealthy, at) => `   n${at}\n      Address:  10.0.0.${at + 1}:8201\n      Status:   voter\n      Healthy:  ${isHealthy}\n`).join('')}`;

const ceph = (pgs: string, health = 'HEALTH_WARN', monitors = 'a,b,c (age 2h)'): string => `  cluster:
    health: ${health}
  services:
    mon: 3 daemons, quorum ${monitors}
    osd: 4 osds: 4 up (since 2h), 4 in (since 2h)
  data:
    pools:   1 pools, 32 pgs
    pgs:     ${pgs}`;

test.each<[string, object, string]>([
  ['Vault peers without their health', { text: VAULT, survive: ['node'] }, 'unknown'],
  ['a leader, which shows a quorum', { text: VAULT }, 'holds'],
  ['Vault without two of three voters', { text: VAULT, down: ['b', 'c'] }, 'violated'],
  ['healthy Vault', { text: VAULT + autopilot(true, true, true), survive: ['node'] }, 'holds'],
  ['Vault with an unhealthy voter', { text: VAULT + autopilot(true, true, false), survive: ['node'] }, 'violated'],
  ['Vault with a row cut off', { text: VAULT.slice(0, -9) + autopilot(true, true) }, 'unknown'],
  ['Consul without one of two voters', { text: CONSUL, down: ['b'] }, 'violated'],
  ['Consul without its non-voter', { text: CONSUL, down: ['c'] }, 'unknown'],
  ['Ceph without one monitor', { text: ceph('32 active+clean'), down: ['mon.a'] }, 'holds'],
  ['Ceph without any one node', { text: ceph('32 active+clean'), survive: ['node'] }, 'unknown'],
  ['peered PGs', { text: ceph('100.000% pgs not active\n             32 undersized+peered') }, 'violated'],
  ['stale PGs', { text: ceph('30 active+clean\n             2  stale+active+clean') }, 'violated'],
  ['undersized PGs', { text: ceph('32 active+undersized'), fully_replicated: true }, 'violated'],
  ['missing PG states', { text: ceph('30 active+clean') }, 'unknown'],
  ['unknown PGs', { text: ceph('32 unknown') }, 'unknown'],
  ['a full OSD', { text: ceph('32 active+clean', 'HEALTH_ERR\n 1 full osd(s)') }, 'violated'],
  ['a nearly full OSD', { text: ceph('32 active+clean', 'HEALTH_WARN\n 1 nearfull osd(s)') }, 'holds'],
  ['another Ceph error', { text: ceph('32 active+clean', 'HEALTH_ERR') }, 'unknown'],
  [
    'Ceph without a second monitor',
    { text: ceph('32 active+clean', 'HEALTH_WARN', 'a,b (age 2m), out of quorum: c'), down: ['mon.a'] },
    'violated',
  ],
])('%s', async (_, input, verdict) => {
  expect((await resultOf(input)).verdict).toBe(verdict);
});

test('undersized PGs with every OSD up are reported', async () => {
  expect((await resultOf({ text: ceph('32 active+undersized') })).summary).toContain('PGs are undersized');
  expect((await resultOf({ text: ceph('32 active+clean') })).summary).not.toContain('PGs are undersized');
});

test('Nomad is recognized by its port, and its followers are not assumed to be up', async () => {
  const text = `Node      ID    Address        State     Voter  RaftProtocol
a.global  1f3a  10.0.0.1:4647  leader    true   3
b.global  2b4c  10.0.0.2:4647  follower  true   3
c.global  3d5e  10.0.0.3:4647  follower  true   3`;
  const { verdict, summary, nodes } = await resultOf({ text, survive: ['node'] });
  expect(verdict).toBe('unknown');
  expect(summary).toMatch(/add nomad server members/);
  expect(summary).not.toContain('Consul');
  expect(nodes.map(({ state }) => state)).toEqual(['up', 'unknown', 'unknown']);
  expect((await resultOf({ text, down: ['b.global', 'c.global'] })).verdict).toBe('violated');
});

const swarm = (third: string): string => `ID  HOSTNAME  STATUS  AVAILABILITY  MANAGER STATUS  ENGINE VERSION
${'a'.repeat(25)} *  m1  Ready  Active  Leader  27.1.1
${'b'.repeat(25)}  m2  Unknown  Drain  Reachable  27.1.1
${'c'.repeat(25)}  m3  ${third}
${'d'.repeat(25)}  w1  Ready  Active    27.1.1`;

test.each([
  ['Ready  Active  Reachable  27.1.1', 'm2', 'holds'],
  ['Down  Active  Unreachable  27.1.1', 'm2', 'violated'],
  ['Down  Active  Unreachable  27.1.1', 'w1', 'unknown'],
  ['Ready  Active    27.1.1', 'm2', 'violated'],
  ['Ready  Active  Reach', 'w1', 'unknown'],
])('a swarm whose third node is "%s", without %s: %s', async (third, down, verdict) => {
  expect(await resultOf({ text: swarm(third), down: [down] })).toMatchObject({ verdict });
});

test('the restart plan of a swarm omits workers, whose tasks are unknown', async () => {
  const { restart, summary } = await resultOf({ text: swarm('Ready  Active  Reachable  27.1.1') });
  expect(restart?.batches.flat().sort()).toEqual(['m1', 'm2', 'm3']);
  expect(summary).not.toContain('is safe');
});

const autopilotState = (port: number, ...health: readonly boolean[]): string =>
  `Healthy: ${!health.includes(false)}\nFailure Tolerance: 0\nLeader: id0\nVoters:\n   id0\n   id1\n   id2\nServers:\n${health
    .map(
      (isHealthy, at) =>
        `   id${at}\n      Name: n${at}\n      Address: 10.0.0.${at}:${port}\n      Status: ${at === 0 ? 'leader' : 'voter'}\n      Healthy: ${isHealthy}\n`,
    )
    .join('')}`;
const NO_LEADER = 'Error getting peers: Failed to retrieve raft configuration: 500 (No cluster leader)';
const LEADERLESS = CONSUL.replace('leader  ', 'follower');
const oldCeph = (pgmap: string): string => `     health HEALTH_WARN 1 mons down, quorum 0,1 a,b
     monmap e1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}
            election epoch 8, quorum 0,1 a,b
     osdmap e9: 3 osds: 3 up, 3 in
      pgmap v7: 64 pgs${pgmap}`;

test.each<[string, string, string, string]>([
  ['Vault autopilot alone', autopilotState(8201, true, true, false), 'holds', 'Vault, 3 nodes, with n2 down'],
  [
    'Consul autopilot alone',
    autopilotState(8300, true, true, true),
    'holds',
    'No replica is reported down or behind. Audited: Consul, 3 nodes.',
  ],
  [
    'autopilot without a voter',
    autopilotState(8201, true, false),
    'unknown',
    'does not give the health of every server',
  ],
  ['a leader of unhealthy voters', autopilotState(8201, true, false, false), 'unknown', 'n0 is the leader, although'],
  ['a non-voter', CONSUL, 'holds', 'Non-voters add no fault tolerance: c'],
  ['a stale peer', CONSUL.replace('b   ', '(unknown)'), 'holds', 'still counted as a voter: 10.0.0.2:8300'],
  [
    'a trailing follower',
    CONSUL.replace('false', 'true').replace('0 commits', '900 commits'),
    'holds',
    'with b behind,',
  ],
  ['PGs without a report', ceph('32 unknown'), 'unknown', 'no report on 32 PGs'],
  ['a loopback address', VAULT.replace('10.0.0.1', '127.0.0.1'), 'holds', 'loopback Raft address of a'],
  ['peers without a leader', LEADERLESS, 'unknown', 'the queried server knows none'],
  ['the error of list-peers', `${NO_LEADER}\n${LEADERLESS}`, 'violated', 'reports "No cluster leader"'],
  ['Ceph Jewel', oldCeph(', 1 pools\n 60 active+clean\n 4 incomplete'), 'violated', 'the 4 incomplete PGs'],
  ['Ceph Dumpling', oldCeph(': 64 active+clean; 9 MB data'), 'holds', '3 nodes, with mon.c down'],
])('%s', async (_, text, verdict, phrase) => {
  expect(await resultOf({ text })).toMatchObject({ verdict, summary: expect.stringContaining(phrase) });
});
