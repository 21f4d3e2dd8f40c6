/** Tests the brief answer for whole log folders: what it asserts, what it quotes and what it advises. */

import { expect, test } from 'vitest';
import { LOG_PRODUCTS } from '../../src/catalog/products/log-formats.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { renderAnswer } from '../../src/kernel/render-answer.ts';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import { briefDiagnosis } from './brief-diagnosis.ts';
import { handleInterpretLogs } from './handler.ts';
import { logRequestSchema } from './schema.ts';

const files = createTextFiles([`${import.meta.dirname}/testdata/incidents`]);

function interpret(request: object) {
  const input = logRequestSchema.parse(request);
  const { answer, ...fields } = handleInterpretLogs(input, {
    budget: stepBudget(1e9),
    progress: () => undefined,
    products: LOG_PRODUCTS,
    files,
  });
  const report = { ...fields, ...renderAnswer(answer) };
  const [first] = report.findings;
  const brief = JSON.stringify(briefDiagnosis(report, input, 0));
  return { ...report, first, brief, advice: [...(first?.recovery ?? []), ...(first?.resolution ?? [])].join('\n') };
}

const inFolder = (folder: string) => interpret({ paths: [folder] });
const inText = (...lines: readonly string[]) => interpret({ logs: [{ node: 'n1', text: lines.join('\n') }] });

test('a broker that meets its own earlier session is not told to change its identity', () => {
  const { first, advice, brief } = inFolder('kafka-quick-restart');
  expect(first).toMatchObject({ certainty: 'possible', against: [{ line: 15 }] });
  expect(first?.root_cause).toMatch(/own earlier session .* started 28\.5 s later/);
  expect(advice).toBe('');
  expect(brief).toMatch(/NodeExistsException.*\[KafkaServer id=3\] started/);
});

test('a note during startup does not outrank a failed state transfer', () => {
  const { findings } = inFolder('galera-note-at-start');
  expect(findings).toMatchObject([{ mode: 'state_transfer_failure', certainty: 'stated', nodes: ['db2'] }]);
});

test('a donor that fails to send keeps its data', () => {
  const { first, advice } = inFolder('galera-donor');
  expect(first).toMatchObject({ root_cause: 'db1, the donor, failed to send a state transfer to db3', nodes: ['db3'] });
  expect(advice).toMatch(/Back up the data before/);
  expect(advice).not.toMatch(/aside|empty data/);
});

test('a log with two incidents names both, and quotes a line of each', () => {
  const { summary, episodes, brief } = inFolder('galera-two-incidents');
  expect(summary).toMatch(
    /^db1 reported that data may be lost.*05-06 07:18:23.*05-04 20:00:03 UTC, db1 refused to boot/,
  );
  expect(episodes?.map(({ mode }) => mode)).toEqual(['unsafe_bootstrap', 'data_loss_risk']);
  expect(brief).toMatch(/1100 more events.*Data loss is possible.*may not be safe to bootstrap/);
});

test('a refused bootstrap is recovered like a cluster that is down', () => {
  const { next_calls: calls, advice } = interpret({ paths: ['galera-two-incidents'], until: '2026-05-05' });
  expect(calls?.[0]?.arguments).toMatchObject({ scenario: 'all-down' });
  expect(advice).toMatch(/^Back up the data/);
});

test('the worst incident comes first, and the latest second', () => {
  const { summary, findings } = inText(
    '2026-05-04 06:00:00.000 UTC [41] ERROR:  could not extend file "base/5/16384": No space left on device',
    '2026-05-04 09:00:00.000 UTC [57] ERROR:  deadlock detected',
  );
  expect(findings.map(({ mode }) => mode)).toEqual(['disk_full_quota', 'deadlock']);
  expect(summary).toMatch(/^[^.]*\(2026-05-04 06:00:00 UTC\).*1 further incident\. In that at 2026-05-04 09:00:00/);
});

test.each(['cassandra-clean-start', 'cassandra-bundle', 'harmless-words'])('%s has no cause', (folder) => {
  const { findings, timeline, brief } = inFolder(folder);
  expect(findings).toEqual([]);
  expect(timeline.join()).not.toMatch(/died|started again/);
  expect(brief).not.toMatch(/conf\/|ntp\//);
});

test('a certificate that is not valid yet points to the clocks', () => {
  const { first, advice } = inFolder('certificate-not-yet-valid');
  expect(first).toMatchObject({ mode: 'clock_skew', root_cause: expect.stringContaining('valid only in 22 min') });
  expect(advice).toMatch(/^Compare the clock/);
});

test('a short log is quoted, whether it was given by path or in the call', () => {
  const message = "requested timeline 7 is not in this server's history";
  expect(inFolder('short-file').brief).toContain(message);
  expect(inText(`2026-05-04 06:30:10.100 UTC [4110] FATAL:  ${message}`).brief).toContain(message);
});

test('a full disk is quoted, without the advice of another product', () => {
  const { first, advice, brief, timeline } = inFolder('kafka-one-broker');
  expect(first).toMatchObject({ mode: 'disk_full_quota', certainty: 'stated' });
  expect(brief).toContain('No space left on device');
  expect(advice).not.toMatch(/defragment|alarm/i);
  expect(timeline.filter((entry) => entry.includes('orders-'))).toHaveLength(1);
});

test('gives no advice about elections for a product without them', () => {
  const { first, advice } = inText(
    'WARN  [GossipTasks:1] 2026-05-04 06:00:20,000 FailureDetector.java:258 - Not marking nodes down due to local pause of 19000000000 > 5000000000',
    'INFO  [GossipStage:1] 2026-05-04 06:00:26,000 Gossiper.java:1253 - InetAddress /10.0.0.2 is now DOWN',
  );
  expect([first?.mode, first?.certainty, advice]).toEqual([
    'process_pause',
    'stated',
    expect.stringMatching(/^Check garbage collection[^\n]*$/),
  ]);
});

test('a quiet leader is down from when its peers lost it', () => {
  const { first, timeline, advice } = inFolder('quiet-leader');
  expect(first).toMatchObject({ mode: 'node_crash_leader_failover', from: '2026-03-04T08:45:10.200Z' });
  expect(timeline).toContain('08:45:10.200 a died: its peers lost it; started again after 11.8 s');
  expect(advice).toMatch(/^a restarted/);
});

const nemesis = (second: number, operation: string): string =>
  `2026-05-04 10:00:${second},000{GMT}\tINFO\t[jepsen nemesis] jepsen.util: :nemesis\t:info\t${operation}`;

test('shows the operations of a Jepsen nemesis', () => {
  const { first, timeline, advice } = inText(
    nemesis(10, ':pause\t:primaries'),
    nemesis(11, ':pause\t{"n2" ""}'),
    nemesis(20, ':resume\t:all'),
  );
  expect(first).toMatchObject({ mode: 'process_pause', certainty: 'stated', evidence: [{ line: 1 }, { line: 2 }] });
  expect(timeline.join()).toMatch(/fault injected \(pause\).*fault injected \(resume\)/);
  expect(advice).toBe('');
});

test('a nemesis operation that threw an error is not a cause', () => {
  const { first } = inText(nemesis(10, ':kill\t:all'), nemesis(11, ':kill\t:all\tindeterminate: connection refused'));
  expect(first?.mode).toBeUndefined();
});

test('a text log in local time and its JSON copy are one node', () => {
  const { first, timeline, clock_skew: skew } = inFolder('elasticsearch-text-and-json');
  expect(first?.mode ?? 'healthy').toBe('healthy');
  expect(skew).toEqual([]);
  expect(timeline.filter((entry) => entry.includes(' led'))).toEqual([expect.stringMatching(/^07:00:09/)]);
});

test('a JVM crash report belongs to the server in its folder, and is not dated by the kernel build', () => {
  const { first, brief, summary, timeline } = inFolder('jvm-crash-report');
  expect(first).toMatchObject({ mode: 'node_crash', nodes: ['server'] });
  expect(brief).toContain('insufficient memory');
  expect(`${summary} ${first?.from} ${timeline.join()}`).not.toMatch(/01-12|1970|01-01/);
});

const timeAt = (seconds: number) => new Date(Date.UTC(2026, 4, 4, 9, 0, seconds)).toISOString().slice(11, 19);
const cockroach = (level: string, seconds: number, message: string) =>
  `${level}260504 ${timeAt(seconds)}.000100 7 server/node.go:40  ${message}`;
const statistics = (from: number, until: number, step = 10) =>
  Array.from({ length: (until - from) / step }, (_, index) =>
    cockroach('I', from + index * step, 'runtime stats: 90 MiB'),
  );
const inCluster = (lines: readonly string[]) =>
  interpret({ logs: ['n1', 'n2', 'n3'].map((node) => ({ node, text: lines.join('\n') })) });

test('a slow first start with a build date in its banner, and a shutdown, give no cause', () => {
  const { first, summary } = inCluster([
    cockroach('I', 0, 'opening the store'),
    cockroach('W', 30, 'The server appears to be unable to contact the other nodes in the cluster.'),
    cockroach('W', 49, 'r4: replica (n1,s1):1 not lease holder'),
    cockroach('I', 50, 'node startup completed:'),
    'build:  CCL v23.1.2 @ 2026/01/15 11:00:00 (go1.21.3)',
    ...statistics(60, 100),
    cockroach('I', 100, "received signal 'terminated'"),
    cockroach('W', 104, 'slow heartbeat took 1.4s'),
  ]);
  expect(first?.mode).toBeUndefined();
  expect(summary).toMatch(/^The logs have 30 records from 3 sources in 104.0 s/);
  expect(summary).not.toContain('quorum');
});

const java = (seconds: number, message: string) => `[2026-05-04 ${timeAt(seconds)},000] ${message}`;
const BROKER_START = 'INFO Registered kafka:type=kafka.Log4jController MBean';

test('quotes the exception that made a broker give up its disk', () => {
  const { first, brief } = inText(
    java(0, 'INFO Rolled a new segment'),
    java(30, 'ERROR Could not remove a segment of orders-2'),
    'java.nio.file.FileSystemException: 42.index: another process has the file open',
    java(30, 'WARN Stopping serving logs in dir /data'),
  );
  expect(first).toMatchObject({ mode: 'disk_error', evidence: [{ line: 4 }] });
  expect(brief).toContain('another process has the file open');
});

test('quotes the failed start that was never resolved', () => {
  const { first } = inText(
    java(0, BROKER_START),
    java(1, 'ERROR Fatal error during KafkaServer startup.'),
    'java.lang.IllegalArgumentException: a setting is missing',
    java(100, BROKER_START),
    java(102, 'INFO [KafkaServer id=4] started'),
    java(406, 'INFO [KafkaServer id=4] shutting down'),
    java(500, BROKER_START),
    java(509, 'ERROR Fatal error during KafkaServer startup.'),
    'kafka.zookeeper.ZooKeeperClientTimeoutException: no connection',
  );
  expect(first?.evidence.slice(0, 3).map(({ line }) => line)).toContain(9);
});

test('a standalone server with a slow disk is not told to move leadership', () => {
  const stall = [
    java(10, 'WARN fsync-ing the write ahead log in SyncThread:0 took 9000ms which is slow'),
    java(11, 'INFO Expiring session 0x51, timeout of 6000ms exceeded'),
  ];
  expect(inText(...stall)).toMatchObject({ first: { mode: 'disk_stall', certainty: 'stated' } });
  expect(inText(...stall).advice).toMatch(/iostat/);
  expect(inText(...stall).advice).not.toMatch(/leader|election/);
  expect(inText(...stall, java(12, 'INFO LOOKING')).advice).toMatch(/Move leadership/);
});

test('a restarted broker does not fail over to its own controller log', () => {
  const { first, timeline } = inFolder('kafka-restarted-broker');
  expect(first?.mode ?? '').not.toMatch(/^node_crash/);
  expect(timeline.join()).not.toMatch(/server |seems to have restarted/);
});

/** Each line begins with its time of day, unless it continues the previous line. */
const onOneDay = (...lines: readonly string[]) =>
  inText(...lines.map((line) => (/^\d\d:/.test(line) ? `2026-05-04 ${line}` : line)));
const modesOf = ({ findings }: ReturnType<typeof interpret>) => findings.map(({ mode }) => mode);

const mysqlStart = (time: string): string => `${time} 0 [Note] mysqld (mysqld 5.7.40) starting as process 7 ...`;
const mysqlAbort = (error: string) =>
  onOneDay(
    mysqlStart('10:00:00'),
    `10:00:01 0 [ERROR] ${error}`,
    '10:00:01 0 [ERROR] Aborting',
    '10:00:01 0 [Note] mysqld: Shutdown complete',
    mysqlStart('10:02:00'),
  );

test.each([
  ["Could not open file '/srv/db/undo_001': Permission denied", 'possible', /Permission denied/],
  ["File '/srv/db/binlog.index': No such file or directory", 'possible', /No such file/],
  ['InnoDB: Cannot allocate memory for the buffer pool', 'stated', /not enough memory/],
])('an abort is not a clean shutdown, and its reason is named: %s', (error, certainty, cause) => {
  const result = mysqlAbort(error);
  expect(modesOf(result)).toEqual(['node_crash']);
  expect(result.first?.certainty).toBe(certainty);
  expect(result.summary).toMatch(cause);
  expect(result.first?.evidence.map(({ line }) => line)).toContain(2);
});

const saveFailed = (time: string): string => `${time}.000 # Failed opening .rdb for saving: Permission denied`;

test('a shutdown that fails is not clean', () => {
  const result = onOneDay(
    '10:00:00.000 # Redis is starting',
    '10:05:00.000 # User requested shutdown...',
    "10:05:00.000 # Error trying to save the DB, can't exit.",
    '10:05:00.000 # SIGTERM received but errors trying to shut down the server',
    '10:09:00.000 # Redis is starting',
  );
  expect(modesOf(result)).not.toContain('planned_restart');
});

test('failed saves are a cause only if they persist', () => {
  const later = '10:20:00.000 * DB saved on disk';
  const failures = ['10:00:00', '10:00:10', '10:00:20'].map(saveFailed);
  expect(modesOf(onOneDay(...failures, later))).toEqual(['data_loss_risk']);
  expect(modesOf(onOneDay(saveFailed('10:00:00'), later))).toEqual([]);
});

test('store errors that begin after an abort are not its cause', () => {
  const lost = '10:00:03,000 WARN Session 0x1 for sever zk1:2181, Closing socket connection.';
  expect(onOneDay(lost).first?.root_cause).toMatch(/connection to ZooKeeper/);
  const abort = '10:00:00,000 ERROR ABORTING master m1: Unhandled exception';
  expect(modesOf(onOneDay(abort, lost))).toEqual(['node_crash']);
});

const LIVENESS = 'WARN [n1,hb] failed node liveness heartbeat: context deadline exceeded';

test('CockroachDB has no coordination store', () => {
  expect(modesOf(onOneDay(`10:00:00,000 ${LIVENESS}`))).not.toContain('dcs_unavailable');
  const stuck = '10:01:00,000 ERROR [n1,s1] range unavailable: have been waiting 60.00s for proposing command Put';
  expect(onOneDay(`10:00:00,000 ${LIVENESS}`, stuck).first?.mode).toBe('quorum_loss');
});

test('the timeline shows a start without a known exit at the time of that start', () => {
  const { timeline } = onOneDay('09:00:00 0 [Note] Creating system tables', mysqlStart('10:00:00'));
  expect(timeline).toEqual(['10:00:00.000 n1 started; no shutdown was recognized before']);
});

test('a persistent warning has a row beside a single error', () => {
  const warnings = Array.from({ length: 12 }, (_, index) => `10:${20 + index}:00,000 WARN export: Permission denied`);
  const { first, digest } = onOneDay(
    '10:00:00,000 INFO serving',
    '10:10:00,000 ERROR invalid mapping in request',
    ...warnings,
  );
  expect(first?.mode).toBeUndefined();
  expect(digest?.map(({ level, count }) => [level, count])).toEqual([
    ['error', 1],
    ['warn', 12],
  ]);
});
