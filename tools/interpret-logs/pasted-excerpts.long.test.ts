/** Tests the cause and advice for the few lines that people paste into a question. */

import { expect, test } from 'vitest';
import { LOG_FORMATS, LOG_PRODUCTS } from '../../src/catalog/products/log-formats.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import { handleInterpretLogs } from './handler.ts';
import { logRequestSchema } from './schema.ts';
import { sampleMessage } from './testdata/sample-message.ts';

function interpret(...messages: readonly string[]) {
  return interpretAt(messages.map((message, index) => [index, message]));
}

function interpretAt(messages: readonly (readonly [seconds: number, message: string])[], system?: string) {
  const text = messages
    .map(([seconds, message]) => `${new Date(Date.UTC(2026, 4, 4, 6, 0, seconds)).toISOString()} ${message}`)
    .join('\n');
  return interpretText(text, system);
}

function interpretText(text: string, system?: string) {
  const input = logRequestSchema.parse({ logs: [{ node: 'n1', text }], system });
  const report = handleInterpretLogs(input, {
    budget: stepBudget(1e9),
    progress: () => undefined,
    products: LOG_PRODUCTS,
    files: createTextFiles([]),
  });
  const [first] = report.findings;
  return {
    ...report,
    summary: summaryOf(report),
    lines: report.digest ?? [],
    first,
    advice: first?.recovery.join('\n'),
  };
}

test.each([
  ['ERROR could not resize shared memory segment "/P.7" to 4096 bytes: No space left on device', 'resource_alarm'],
  ['ERROR inotify_add_watch /srv/a: no space left on device', 'resource_alarm'],
  ['ERROR java.lang.OutOfMemoryError: unable to create native thread', 'resource_alarm'],
  ['ERROR invalid page in block 12 of relation base/5/77', 'disk_error'],
  ['ERROR deadlock detected', 'deadlock'],
  ["ERROR Configured broker.id 7 doesn't match stored broker.id 4", 'membership_mistake'],
  ['ERROR A node with address /10.1.1.7 already exists, cancelling join', 'membership_mistake'],
  ['ERROR requested WAL segment 0000000100000000000000A1 has already been removed', 'replication_lag'],
  [
    'ERROR Could not execute Update_rows event on table a.b; no row; handler error HA_ERR_KEY_NOT_FOUND',
    'data_divergence',
  ],
])('a message that proves its cause gets no general steps: %s', (line, mode) => {
  const { first, advice } = interpret(line);
  expect(first).toMatchObject({ mode, certainty: 'stated' });
  expect(advice).toMatch(/^Back up the data[^.]*\.$/);
});

test.each([
  ['ERROR Number of insync replicas for partition pay-3 is [1], below required minimum [2]', /fewer in-sync replicas/],
  ['# -failover-abort-not-elected master cache 10.1.1.7 6379', /not elected in time.*its peers/],
  ['WARN Connection to node -1 (k/10.1.1.7:9093) terminated during authentication', /SASL handshake/],
  ['WARN raft: not part of stable configuration, aborting election', /not a voter/],
  ['INFO: My wal position exceeds maximum replication lag', /maximum_lag_on_failover.*manual failover loses/],
])('a message with several causes is uncertain, and keeps its safety check: %s', (line, expected) => {
  const { first, advice } = interpret(line);
  expect([first?.certainty, advice]).toEqual(['possible', '']);
  expect(`${first?.root_cause} ${first?.would_decide}`).toMatch(expected);
});

test('a message that is normal while a cluster forms is no cause once a leader is elected', () => {
  const waiting = 'INFO: waiting for leader to bootstrap';
  expect(interpret(waiting).first?.mode).toBe('no_failover');
  expect(interpret(waiting, 'INFO: Lock owner: a; I am b').first?.mode).not.toBe('no_failover');
});

test.each([
  ['# Error condition on socket for SYNC: Connection refused', '* MASTER <-> REPLICA sync: Finished with success'],
  ['ERROR replication slot "b" does not exist', 'LOG started streaming WAL from primary at 0/7000000 on timeline 1'],
  ['INFO: Lock owner: None; I am a', 'INFO: initialized a new cluster'],
  [
    'WARN raft: not part of stable configuration, aborting election',
    'INFO entering follower state: follower="Node at b:8201 [Follower]" leader-address=a:8201 leader-id=a',
  ],
  ['WARN The server appears to be unable to contact the other nodes in the cluster', 'INFO node startup completed'],
  ['WARN No host described in new configuration 2 maps to this node', 'INFO transition to SECONDARY from RECOVERING'],
])('a failure is no cause if a retry succeeds: %s', (failure, success) => {
  expect(interpret(failure).first?.mode).toBeDefined();
  expect(interpret(failure, success).first?.mode).toBeUndefined();
});

test('an attempt, an earlier success or a late success does not refute a failure', () => {
  const failure = '# Error condition on socket for SYNC: Connection refused';
  const success = '* MASTER <-> REPLICA sync: Finished with success';
  const outage = Array.from({ length: 10 }, (_, index) => [index * 10, failure] as const);
  const results = [
    interpret(failure, '* MASTER <-> REPLICA sync started'),
    interpret(success, failure),
    interpretAt([...outage, [100, success]]),
  ];
  expect(results.map(({ first }) => first?.mode)).toEqual(['replica_lost', 'replica_lost', 'replica_lost']);
});

const MASTER_DOWN = [
  [0, '# +sdown master cache 10.1.1.7 6379'],
  [1, '# +odown master cache 10.1.1.7 6379 #quorum 2/2'],
] as const;

test.each([
  ['cache 10.1.1.7', undefined],
  ['queue 10.1.1.9', 'no_failover'],
])('an aborted failover of cache, followed by a failover of %s, is a %s', (master, mode) => {
  const { first } = interpretAt([
    ...MASTER_DOWN,
    [11, '# -failover-abort-not-elected master cache 10.1.1.7 6379'],
    [363, `# +switch-master ${master} 6379 10.1.1.8 6379`],
  ]);
  expect(first?.mode).toBe(mode);
});

test('a master that is reported down twice and never recovers is not a brief error', () => {
  expect(interpretAt([...MASTER_DOWN, [363, '# +new-epoch 5']]).first?.mode).not.toBe('healthy');
});

test.each([
  ["WARN Failed to join 10.1.1.7: Member 'a' has conflicting node ID 'x' with member 'b'", 'membership_mistake'],
  ['WARN Failed to join 10.1.1.7: No installed keys could decrypt the message', 'auth_failure'],
  ['# Unable to AUTH to MASTER: -Reading from master: Connection reset by peer', 'replica_lost'],
])('the reason in a message decides its cause: %s', (line, mode) => {
  expect(interpret(line).first?.mode).toBe(mode);
});

test('an explanation does not hide another message of the same finding', () => {
  const { first } = interpret(
    'ERROR The ISR is insufficient to satisfy the min.isr requirement',
    'INFO Did not receive fetch request from the majority of the voters within 3000ms',
  );
  expect(first?.root_cause).toMatch(/no quorum/);
});

test.each([
  'WARN rejected connection from "10.1.1.7:50000" (error "read: connection reset by peer", ServerName "")',
  'WARN rejected connection from "10.1.1.7:50000" (error "read: i/o timeout", ServerName "")',
  'INFO 10.1.1.7:6222 - rid:4 - Slow Consumer Recovered: Flush took 0.2s',
  'WARN blk_update_request: I/O error, dev fd0, sector 0',
  'ERROR write /dev/stderr: input/output error',
])('an error that does not involve a member or its disk is no cause: %s', (line) => {
  expect(interpret(line).first?.mode).toBeUndefined();
});

test('the meaning of a key line agrees with the explained finding', () => {
  expect(interpret('ERROR invalid page in block 12 of relation base/5/77').lines[0]?.means).toMatch(/corrupt page/);
});

const ELECTED = 'INFO raft.node: aaaaaaaaaaaaaaa1 elected leader bbbbbbbbbbbbbbb2 at term 4';

test.each([
  'ERROR publish error: etcdserver: request timed out',
  'INFO failed to start the database',
  'INFO core: vault is sealed',
  'INFO Cluster health status changed from [GREEN] to [RED]',
])('an excerpt with a leader is not healthy if it also has: %s', (line) => {
  expect(interpret(ELECTED, line).findings).toEqual([]);
});

test('a healthy excerpt names the lines that it lacks', () => {
  expect(interpret(ELECTED).first).toMatchObject({
    mode: 'healthy',
    would_decide: expect.stringContaining('earlier lines of n1'),
  });
});

test.each([
  ['patroni', 'ERROR requested WAL segment 0000000100000000000000A1 has already been removed'],
  ['postgres', 'INFO: My wal position exceeds maximum replication lag'],
  ['redis', '# -failover-abort-no-good-slave master cache 10.1.1.7 6379'],
  ['mariadb', 'ERROR WSREP: Will never receive state. Need to abort.'],
  ['rabbitmq', 'ERROR ** Connection attempt from node a@b rejected'],
  ['kafka', 'WARN Client session timed out, have not heard from server in 9000ms'],
  ['tidb', 'ERROR duplicated store address: id:7, already registered by id:2'],
  ['etcd', 'ERROR write /data/wal: no space left on device'],
  ['Kafka and Redis', '# Error condition on socket for SYNC: Connection refused'],
  ['solr', 'WARN Client session timed out, have not heard from server in 9000ms'],
])('naming %s does not hide a product that runs with it: %s', (system, line) => {
  const { first } = interpretAt([[0, line]], system);
  expect(first?.mode).toBeDefined();
  expect(first).toEqual(interpret(line).first);
});

test('every companion has a log format', () => {
  const ids = LOG_FORMATS.map(({ id }) => id);
  expect(LOG_FORMATS.flatMap(({ companions = [] }) => companions).filter((id) => !ids.includes(id))).toEqual([]);
});

test.each(['WARN n2 is attempting to connect to a gossip network for cluster b2'])(
  'two clusters that meet are merged only if they are meant to be one: %s',
  (line) => {
    const steps = interpret(line).first?.recovery ?? [];
    expect(steps.join('\n')).toMatch(/meant to be separate.*Delete no data/);
    expect(steps.filter((step) => step.includes('aside'))).toEqual([
      expect.stringMatching(/^If they are meant to be one/),
    ]);
  },
);

test.each([
  ['FATAL cluster ID mismatch, local 1 != remote 2, please reconnect to the correct PD', /differs from PD's/],
  ['CRITICAL: system ID mismatch, node a belongs to a different cluster: 71 != 72', /identifier differs/],
  ['CRITICAL: system ID mismatch, node a belongs to a different cluster: 71 != ', /could not read/],
])('similar mismatch messages have their own causes: %s', (line, cause) => {
  expect(interpret(line).first?.root_cause).toMatch(cause);
});

test('a node that loses two peers at once does not blame one of them', () => {
  const lost = (seconds: number, peer: string) => [seconds, `ERROR ** Node mq@${peer} not responding **`] as const;
  expect(interpretAt([lost(0, 'a'), lost(0, 'b')]).findings).toEqual([]);
});

test('the receiver of a failed state transfer is not counted under two names', () => {
  const { first } = interpret(
    'WARN WSREP: 0.0 (a): State transfer to 1.0 (b) failed: -32 (Broken pipe)',
    'ERROR WSREP: Will never receive state. Need to abort.',
  );
  expect(first?.root_cause).toBe('n1 failed to receive a state transfer from a');
});

test.each([
  [
    ['LOG starting PostgreSQL 16.1', 'PANIC: could not locate a valid checkpoint record'],
    /WAL with its last checkpoint/,
  ],
  [['[ERROR] InnoDB: Missing FILE_CHECKPOINT(7) at 7', '[ERROR] Aborting'], /redo log/],
  [['[ERROR] InnoDB: Unable to lock ./ibdata1 error: 11', '[ERROR] Aborting'], /another process has locked/],
  [['ERROR Fatal error during KafkaServer startup', 'Failed to acquire lock on file .lock in /k'], /has locked/],
])('the reason for a failed start replaces the fatal messages around it: %j', (lines, cause) => {
  const { first, summary } = interpret(...lines);
  expect(first).toMatchObject({ certainty: 'stated', root_cause: expect.stringMatching(cause) });
  expect(first?.mode).not.toMatch(/node_crash/);
  expect(summary).not.toMatch(/logged a crash/);
});

test('a failed start that was corrected does not hide a later crash', () => {
  const { first } = interpretAt([
    [0, 'FATAL: configuration file "/pg/postgresql.conf" contains errors'],
    [600, 'LOG: starting PostgreSQL 16.1'],
    [601, 'LOG: database system is ready to accept connections'],
    [900, 'PANIC: stuck spinlock detected'],
  ]);
  expect(first?.mode).toBe('node_crash');
  expect(first?.root_cause).not.toMatch(/configuration/);
});

test('the error of a single client is a cause in an excerpt, but not in a whole log', () => {
  const error = 'WARN InvalidReceiveException: Invalid receive (size = 1195725856 larger than 104857600)';
  const routine = Array.from({ length: 100 }, () => 'INFO Rolled a log segment');
  expect(interpret(error).first?.mode).toBe('configuration_mistake');
  expect(interpret(...routine, error).first?.mode).toBeUndefined();
  expect(interpret('INFO [KafkaServer id=1] started', error).first?.mode).toBeUndefined();
});

test.each([
  'ERROR Fetcher replicaId=1 leaderId=2 failed to process a batch at 7 in its own log: offset mismatch',
  'ERROR The request named a different tenant, so its data was not written to the table',
])('keywords that do not form a phrase name no cause: %s', (line) => {
  expect(interpret(line).first?.mode).toBeUndefined();
});

test.each([
  ['', 'data_loss_risk'],
  ['sentinel-0a1b2c3d-cmd', 'split_brain'],
])('a demotion by the Redis client named %j and a full resync suggest %s', (name, mode) => {
  const { first } = interpret(
    '* Before turning into a replica, using my own master parameters to synthesize a cached master',
    `* REPLICAOF 192.0.2.7:6379 enabled (user request from 'id=4 addr=192.0.2.9:5000 laddr=192.0.2.1:6379 fd=8 name=${name} age=0')`,
    '* Full resync from master: 0a1b:1',
  );
  expect(first).toMatchObject({ mode, certainty: 'possible' });
});

test.each([0, 30])('a shutdown that is followed by crash recovery after %i s was not clean', (seconds) => {
  const { first } = interpretAt([
    [0, 'LOG: received smart shutdown request'],
    [seconds, 'LOG: starting PostgreSQL 16.1'],
    [seconds, 'LOG: database system was not properly shut down; automatic recovery in progress'],
    [seconds, 'LOG: database system is ready to accept connections'],
  ]);
  expect(first?.root_cause).toMatch(/recovered from an unclean shutdown/);
});

test.each([
  [1, false],
  [4, true],
])('%i clean restarts point to a supervisor: %s', (length, isLoop) => {
  const { first } = interpretAt(
    Array.from({ length }, (_, run) => [
      [run * 60, '# User requested shutdown...'] as const,
      [run * 60 + 10, '# Redis is starting'] as const,
    ]).flat(),
  );
  expect(first?.root_cause).toMatch(/shut down cleanly/);
  expect(first?.root_cause.includes('liveness probe')).toBe(isLoop);
});

test('an error just before a shutdown in an excerpt is not described as routine', () => {
  const { summary } = interpret('ERROR The slot name is too short', 'LOG: received fast shutdown request');
  expect(summary).toMatch(/^The logs have .*The slot name is too short.*was told to stop/);
});

const EXPLAINED_ROWS = LOG_FORMATS.flatMap(({ rows }) =>
  rows.flatMap(([, pattern, { explanation } = {}]) => (explanation === undefined ? [] : [{ pattern, explanation }])),
);

test('every explanation is the first finding for its message, or else its meaning', () => {
  const missed = EXPLAINED_ROWS.filter(({ pattern, explanation: { mode, cause, replaces } }) => {
    const line = sampleMessage(pattern, mode);
    const { first, lines } = interpret(...Array.from({ length: 6 }, () => `WARN ${line}`));
    return !([mode, replaces].includes('symptom') ? lines[0]?.means : first?.root_cause)?.includes(cause);
  });
  expect(missed.map(({ pattern }) => pattern)).toEqual([]);
});

test('request timeouts alone are not read as a partition', () => {
  const timeout = 'etcdhttp: unexpected error: etcdserver: request timed out';
  const { first, summary } = interpretAt(
    [
      [0, timeout],
      [9, timeout],
    ],
    'etcd',
  );
  expect(first?.mode).toBeUndefined();
  expect(summary).toMatch(/2 times .*request timed out/);
});

test.each([
  ['ERROR The flux capacitor failed', false],
  ['FATAL: requested WAL segment 000000010000000000000003 has already been removed', true],
])('%s casts doubt on the given system: %s', (line, isDoubted) => {
  expect(interpretAt([[0, line]], 'kafka').summary.includes('Omit system')).toBe(isDoubted);
});

test('a truncated AOF is reported although Redis then starts', () => {
  const { first } = interpretAt([
    [0, '# Redis is starting'],
    [1, '# !!! Warning: short read while loading the AOF file a.aof!!!'],
    [2, '* Ready to accept connections tcp'],
  ]);
  expect(first?.root_cause).toContain('incomplete command');
});

test.each([
  ['/v3/kv/txn', 'dcs_unavailable'],
  ['/patroni', undefined],
])('a request of Patroni to %s that timed out means %s', (path, mode) => {
  const retry = `WARNING: Retrying (Retry(total=1)) after connection broken by 'ReadTimeoutError("Read timed out.")': ${path}`;
  expect(interpretAt([[0, retry]], 'patroni').first?.mode).toBe(mode);
});

test('the headers of tail separate logs whose files differ only in their folders', () => {
  const section = (host: string): string[] => [
    `==> /var/log/${host}/sentinel.log <==`,
    '1:X 04 May 2026 09:00:00.000 # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '1:X 04 May 2026 09:05:00.000 # +sdown master cache 10.1.1.7 6379',
  ];
  const { coverage, timeline } = interpretText(['east', 'west', 'north'].flatMap(section).join('\n'));
  expect(coverage.sources.map(({ node }) => node)).toEqual(['east', 'west', 'north']);
  expect(timeline.join()).not.toMatch(/restart|died/);
});

test('a fatal line is quoted with its detail', () => {
  const { summary } = interpretText(
    '2026-05-04 09:00:00.000 UTC [7] FATAL:  recovery aborted because of insufficient parameter settings\n' +
      '2026-05-04 09:00:00.000 UTC [7] DETAIL:  max_connections = 100 is a lower setting than on the primary server',
  );
  expect(summary).toContain('max_connections = 100');
});

test('a leader that starts its database read-only is not healthy', () => {
  const { first } = interpretAt([
    [0, 'INFO: Lock owner: pg1; I am pg1'],
    [0, 'INFO: starting as readonly because i had the session lock'],
    [10, 'INFO: Lock owner: pg1; I am pg1'],
  ]);
  expect(first?.mode).toBeUndefined();
});
