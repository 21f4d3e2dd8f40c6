/** Tests messages that healthy servers log too, that a later line refutes, or that have several causes. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { LogReport } from './schema.ts';

const { resultOf } = toolCaller<LogReport>('interpret_logs');

/** All lines get the same timestamp, so only their order shows which came later. */
async function firstFinding(system: string, lines: readonly string[]) {
  const text = lines.map((line) => `2026-05-04T06:00:00Z ${line}`).join('\n');
  const { findings } = await resultOf({ system, logs: [{ node: 'n1', text }] });
  return findings[0];
}

const SST_ERROR = "[ERROR] WSREP: Process completed with error: wsrep_sst_rsync --role 'joiner': 1";
const SST_COMPLETE = '[Note] WSREP: SST complete, seqno: 7';
const OLD_TIMELINE = 'FATAL: highest timeline 3 of the primary is behind recovery timeline 4';

test.each([
  ['galera', SST_ERROR, SST_COMPLETE],
  ['postgresql', OLD_TIMELINE, 'LOG: started streaming WAL from primary at 0/5000000 on timeline 4'],
  ['mongodb', 'E REPL Too stale to catch up', 'I REPL No longer too stale. Able to start syncing'],
])('a success refutes only an earlier error of %s', async (system, error, success) => {
  expect((await firstFinding(system, [error, success]))?.mode).toBeUndefined();
  expect((await firstFinding(system, [success, error]))?.mode).toBeDefined();
});

test.each([
  ['redis', '# Warning: Could not create server TCP listening socket ::*:6379: unable to bind socket, errno: 97'],
  ['redis-sentinel', '* -dup-sentinel master cache 10.1.1.7 6379'],
  ['hdfs', 'INFO Exiting with status 0'],
  ['mysql', '[Warning] InnoDB: Database page corruption or a failed file read of page 3. Trying to recover it'],
  ['kafka', 'ERROR Failed to elect leader for partition a-0 under strategy PreferredReplicaPartitionLeaderElection'],
  ['etcd', 'kernel: I/O error, dev sr0, sector 0'],
  ['etcd', 'ERROR read /dev/ptmx: input/output error'],
])('a harmless message of %s names no failure: %s', async (system, line) => {
  expect((await firstFinding(system, [line]))?.mode ?? 'healthy').toBe('healthy');
});

test.each([
  ['patroni', 'WARNING: Primary (pg1) is still alive', 'stale_leader'],
  ['postgresql', OLD_TIMELINE, 'data_divergence'],
  ['pd', '[WARN] ["clock offset"] [jet-lag=6.2s]', 'process_pause'],
  ['redis', '# Lagging replica 10.1.1.7:6379 reported offset 9 behind master', 'data_loss_risk'],
  ['rabbitmq', 'disconnected node rabbit@b in order to prevent overlapping partitions', 'partial_partition'],
  ['etcd', 'ERROR mkdir /sys/fs/cgroup/memory/a: no space left on device', 'resource_alarm'],
])('a message of %s with several causes is uncertain: %s', async (system, line, mode) => {
  expect(await firstFinding(system, [line])).toMatchObject({ mode, certainty: 'possible' });
});

test('a handshake that times out is no failure of authentication', async () => {
  const line = 'unable to dial n2: authentication handshake failed: context deadline exceeded';
  expect(await firstFinding('cockroachdb', [line])).toBeUndefined();
});

const SCRIPT_ERROR = 'WSREP_SST: [ERROR] the backup tool failed';

test.each([
  ['galera', [SCRIPT_ERROR], /^n1 logged an error in a state transfer$/],
  ['galera', [SCRIPT_ERROR, SST_ERROR.replace('joiner', 'donor')], /^n1, the donor,/],
  ['galera', ['[ERROR] WSREP: SST failed: 5 (Input/output error)'], /^n1 failed to receive/],
  [
    'consul',
    [
      '[ERROR] raft: failed to install snapshot: id=2-9-1 error=EOF',
      '[ERROR] raft: failed to send snapshot to: peer="{Voter b 10.1.1.7:8300}" error=EOF',
    ],
    /^n1, the donor,/,
  ],
  ['elasticsearch', ['WARN flood stage disk watermark [95%] exceeded on [Id][data-3][/d] free: 4gb'], /^data-3 /],
  ['cockroachdb', ['unable to dial n2: authentication handshake failed: x509: unknown authority'], /authenticate/],
  ['postgresql', ['LOG: invalidating slot "s1" because its restart_lsn 0/30 exceeds the limit'], /replication slot/],
])('a finding of %s names the right node and cause: %j', async (system, lines, cause) => {
  expect((await firstFinding(system, lines))?.root_cause).toMatch(cause);
});

test('a failed allocation does not claim that the memory was full', async () => {
  const finding = await firstFinding('redis', ['# Out Of Memory allocating 4096 bytes!']);
  expect(finding?.root_cause).toBe('n1 crashed, because a memory allocation failed');
});
