/** Tests each objection with two logs that differ only in the contradicting lines. */
import { expect, test } from 'vitest';
import { diagnose } from '../../report/report.ts';
import { assembleTestIncident, readTestLog } from '../../testdata/all-formats.ts';

type Lines = readonly string[];

/** Each line begins with its time of day. */
function firstFinding(...logs: readonly Lines[]): string {
  const parsed = logs.map((lines, source) =>
    readTestLog({ name: `n${source + 1}.log`, text: [lines.map((line) => `2026-05-04 ${line}`).join('\n')] }, source),
  );
  const [first] = diagnose(assembleTestIncident(parsed)).findings;
  return first === undefined || first.mode === 'healthy' ? 'none' : `${first?.certainty} ${first?.mode}`;
}

const _ZK_START = '10:00:00,000 INFO Starting quorum peer, myid=1';
const refused = (time: string): string =>
  `${time},000 WARN Cannot open channel to 3 at election address zk3:3888 Connection refused`;
const _REFUSALS = ['10:00:01', '10:00:09', '10:00:20', '10:00:30'].map(refused);
const KAFKA_START = '10:00:00,000 INFO Registered kafka:type=kafka.Log4jController MBean';
const ZK_LOST = '10:00:20,000 WARN Unable to read additional data from server sessionid 0x1, closing socket';
const OTHER_CLUSTER = "10:00:02,000 ERROR The Cluster ID a doesn't match stored clusterId Some(b) in meta.properties";
const SLOW_SYNC = '10:00:10,000 WARN fsync-ing the write ahead log in SyncThread:1 took 1800ms';
const DEADLOCK = '10:00:00.000 UTC [57] ERROR:  deadlock detected';
const PG_START = '10:00:00.000 UTC [1] LOG:  starting PostgreSQL 16.2';
const PG_RECOVERY = '10:00:00.100 UTC [9] LOG:  database system was interrupted; last known up at 09:59:00';
const PG_READY = '10:00:01.000 UTC [1] LOG:  database system is ready to accept connections';
const KAFKA_READY = '10:00:25,000 INFO [KafkaServer id=1] started';
const MONGO_RECOVERY =
  '10:00:00.010 W -        [initandlisten] Detected unclean shutdown - /srv/m/mongod.lock is not empty.';
const silence = (ms: number): string =>
  `10:00:20,000 WARN Client session timed out, have not heard from server in ${ms}ms for sessionid 0x1`;
const expiry = (time: string): string =>
  `${time},000 WARN Unable to reconnect to ZooKeeper service, session 0x1 has expired`;
const CLIENT_EXPIRED = '10:00:30,000 INFO Expiring session 0x1, timeout of 6000ms exceeded';
const _LOG_DIR_FAILED = '10:00:01,000 WARN Stopping serving logs in dir /srv/k';
const CLOCK_STEP = '10:00:00,000 WARN absolute clock went backwards by [1.5s/1500ms] while timer thread was sleeping';
const heartbeat = (time: string, took: string): string => `${time},000 WARN [n1,hb] slow heartbeat took ${took}`;
const ETCD_START = '10:00:00,000 INFO etcd Version: 3.4.1';
const peerRefused = (time: string): string =>
  `${time},000 WARN health check for peer b2 could not connect: dial tcp 10.0.0.2:2380: connection refused`;
const _ETCD_JOINED = [ETCD_START, '10:00:00,500 INFO raft.node: a1 elected leader a1 at term 2'];
const IDLE = '10:30:00,000 INFO serving';
const REDIS_RESTART = [
  '10:00:00.000 # Redis is starting',
  '10:00:30.000 * User requested shutdown...',
  '10:00:40.000 # Redis is starting',
];

test.each<[string, Lines, string, Lines, string]>([
  [
    'a startup that succeeds',
    [KAFKA_START, ZK_LOST],
    'possible dcs_unavailable',
    [KAFKA_START, ZK_LOST, KAFKA_READY],
    'none',
  ],
  [
    'a shutdown',
    [ZK_LOST],
    'possible dcs_unavailable',
    ['10:00:19,000 INFO [KafkaServer id=1] shutting down', ZK_LOST],
    'none',
  ],
  [
    'a shutdown in an unknown format',
    ['10:00:00,000 INFO serving', ZK_LOST],
    'possible dcs_unavailable',
    ['10:00:00,000 INFO serving', '10:00:19,000 INFO Shutting down the cart service', ZK_LOST],
    'none',
  ],
  [
    'a later start that succeeds',
    [KAFKA_START, OTHER_CLUSTER],
    'stated membership_mistake',
    [KAFKA_START, OTHER_CLUSTER, KAFKA_START.replace('10:00', '10:09'), KAFKA_READY.replace('10:00', '10:09')],
    'possible membership_mistake',
  ],
  [
    'an expired session of a client',
    ['10:00:00,000 WARN [ZooKeeperClient a] Session expired'],
    'possible dcs_unavailable',
    ['10:00:00,000 INFO Expiring session 0x1, timeout of 6000ms exceeded'],
    'none',
  ],
  [
    'a slow sync without an effect',
    [SLOW_SYNC, '10:00:12,000 WARN Exception when following the leader'],
    'stated disk_stall',
    [SLOW_SYNC],
    'none',
  ],
  [
    'a brief error that does not recur',
    [ZK_LOST],
    'possible dcs_unavailable',
    [ZK_LOST, '12:00:00,000 INFO serving'],
    'none',
  ],
  [
    'a later unexplained error',
    [DEADLOCK],
    'stated deadlock',
    [DEADLOCK, '14:00:00.000 UTC [9] ERROR:  flux vent jammed'],
    'possible deadlock',
  ],
  [
    'a restart that no line calls a crash',
    [KAFKA_START, '10:04:00,000 ERROR Exiting Kafka due to fatal exception', KAFKA_START.replace('10:00', '10:05')],
    'possible node_crash',
    [KAFKA_START, KAFKA_START.replace('10:00', '10:05')],
    'none',
  ],
  [
    'crash recovery at the first start',
    [PG_START, PG_READY, ...[PG_START, PG_RECOVERY, PG_READY].map((line) => line.replace('10:00', '10:09'))],
    'possible node_crash',
    [PG_START, PG_RECOVERY, PG_READY],
    'none',
  ],
  [
    'a write that takes hours',
    [SLOW_SYNC.replace('1800ms', '9000ms')],
    'possible disk_stall',
    [SLOW_SYNC.replace('1800ms', '14400000ms')],
    'possible process_pause',
  ],
  [
    'a recovery that ends in an exit',
    [MONGO_RECOVERY],
    'possible node_crash',
    [MONGO_RECOVERY, '10:00:00.020 I CONTROL  [initandlisten] dbexit:  rc: 100'],
    'none',
  ],
  [
    'a failed start after a clean restart',
    REDIS_RESTART,
    'computed planned_restart',
    [
      ...REDIS_RESTART,
      '10:01:10.000 # Redis is starting',
      '10:01:10.002 # Failed listening on port 7001 (tcp), aborting.',
    ],
    'possible node_crash',
  ],
  [
    'a store that is stopped just before its client',
    [ZK_LOST, '10:01:30,000 INFO [KafkaServer id=1] shutting down'],
    'possible dcs_unavailable',
    [ZK_LOST, '10:00:28,000 INFO [KafkaServer id=1] shutting down'],
    'none',
  ],
  [
    'a connection that closes at the end of a whole log',
    [ZK_LOST],
    'possible dcs_unavailable',
    ['09:00:00,000 INFO serving', ZK_LOST],
    'none',
  ],
  [
    'a session timeout that fired late',
    [silence(12_000), expiry('10:00:30')],
    'possible dcs_unavailable',
    [silence(50_000), expiry('10:00:22')],
    'possible process_pause',
  ],
  [
    'a slow sync that is too short for the timeout',
    [SLOW_SYNC, silence(2000)],
    'stated disk_stall',
    [SLOW_SYNC, silence(12_000)],
    'possible dcs_unavailable',
  ],
  [
    'a slow sync before a client exits',
    [SLOW_SYNC.replace('1800ms', '9000ms'), CLIENT_EXPIRED],
    'stated disk_stall',
    [SLOW_SYNC, CLIENT_EXPIRED],
    'none',
  ],
  [
    'an ISR that did not shrink',
    ['10:00:00,000 INFO [Partition t-0 broker=1] Shrinking ISR from 1,2 to 1. Leader: (highWatermark: 4)'],
    'possible replica_lost',
    ['10:00:00,000 INFO [Partition t-0 broker=1] ISR updated to 1,2 and version updated to [3]'],
    'none',
  ],
  ['a small clock correction', [CLOCK_STEP], 'stated clock_jump', [CLOCK_STEP, IDLE], 'none'],
  [
    'late heartbeats without an effect',
    [heartbeat('10:00:00', '1.2s'), heartbeat('10:29:00', '9.0s'), IDLE],
    'possible disk_stall',
    [heartbeat('10:00:00', '1.2s'), heartbeat('10:29:00', '1.4s'), IDLE],
    'none',
  ],
  [
    'a peer that handed over leadership',
    [peerRefused('10:00:06')],
    'none',
    ['10:00:05,000 INFO a1 [term 2] received MsgTimeoutNow from b2 and starts an election', peerRefused('10:00:06')],
    'stated leadership_transfer',
  ],
])('%s', (_, plain, expected, contradicted, expectedIfContradicted) => {
  expect([firstFinding(plain), firstFinding(contradicted)]).toEqual([expected, expectedIfContradicted]);
});

const gossip = (time: string, node: string, state: string): string =>
  `${time},000 INFO InetAddress ${node} is now ${state}`;
const start = (time: string): string => `${time},000 INFO Cassandra version: 4.1.3`;
const idle = (time: string): string => `${time},000 INFO Compacted 4 sstables`;

test('a node is not certainly down while a peer still hears from it', () => {
  const crashed = [start('10:00:00'), idle('10:09:59'), start('10:12:00'), idle('10:20:00')];
  const peer = (...lines: Lines): Lines => [
    start('10:00:00'),
    gossip('10:10:00', 'n1', 'DOWN'),
    ...lines,
    idle('10:20:00'),
  ];
  expect(firstFinding(crashed, peer(), peer())).toBe('computed node_crash');
  expect(firstFinding(crashed, peer(), peer(gossip('10:11:00', 'n1', 'UP')))).toBe('possible node_crash');
});

test('there is no partition if one side reported no problem', () => {
  const busy = Array.from({ length: 30 }, (_, second) => idle(`10:10:${String(second).padStart(2, '0')}`));
  const log = (...lines: Lines): Lines => [start('10:00:00'), ...[...busy, ...lines].sort(), idle('10:20:00')];
  const lost = (node: string): Lines => [gossip('10:10:05', node, 'DOWN'), gossip('10:10:25', node, 'UP')];
  const peers = [log(...lost('n1')), log(...lost('n1'))];
  expect(firstFinding(log(...lost('n2'), ...lost('n3')), ...peers)).toBe('computed network_partition');
  expect(firstFinding(log(), ...peers)).toBe('none');
});

test('nodes that restart one at a time have not crashed', () => {
  const log = (node: number, minutes: readonly number[]): Lines => {
    const lines = minutes.flatMap((minute, index) => {
      const [down, up] = [`10:${minute}:00`, `10:${minute}:20`];
      return index === node ? [idle(down), start(up)] : [gossip(down, `n${index + 1}`, 'DOWN')];
    });
    return [start('10:00:00'), ...lines.sort(), idle('10:20:00')];
  };
  const cluster = (...minutes: readonly number[]) => firstFinding(log(0, minutes), log(1, minutes), log(2, minutes));
  expect(cluster(10, 11, 12)).toBe('possible planned_restart');
  expect(cluster(10, 11)).toBe('computed node_crash');
});

test('nodes that each lead the first term and then join are not a split brain', () => {
  const alone = (time: string): string =>
    `${time}.000000+00:00 [notice] <0.9.0> store: candidate -> leader in term: 1 machine`;
  const joined = '10:00:09.000000+00:00 [info] <0.9.0> rabbit on node n1 up';
  expect(firstFinding([alone('10:00:00')], [alone('10:00:05')])).toBe('possible split_brain');
  expect(firstFinding([alone('10:00:00')], [alone('10:00:05'), joined])).toBe('none');
});

test('a staggered start is not clock skew', () => {
  const sentinel = (second: number): Lines => [
    `10:00:${second}.000 # Redis is starting`,
    `10:00:${second}.010 # +monitor master m 10.0.0.9 6379 quorum 2`,
  ];
  expect(firstFinding(sentinel(10), sentinel(25), sentinel(40))).toBe('none');
});

test('a node that logged its shutdown has not paused', () => {
  const stopped = (...lines: Lines): Lines => [
    start('10:00:00'),
    idle('10:09:58'),
    ...lines,
    idle('10:10:20'),
    idle('10:10:30'),
  ];
  const peer = [start('10:00:00'), gossip('10:10:02', 'n1', 'DOWN'), gossip('10:10:20', 'n1', 'UP'), idle('10:10:30')];
  expect(firstFinding(stopped(), peer, peer)).toMatch(/process_pause/);
  expect(firstFinding(stopped('10:10:00,000 INFO Announcing shutdown'), peer, peer)).toMatch(/planned_restart/);
});
