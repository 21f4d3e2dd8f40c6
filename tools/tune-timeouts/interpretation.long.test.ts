import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { stepBudget } from '../../src/kernel/budget.ts';
import { applyInputRules } from '../../src/kernel/input-rules.ts';
import { renderAnswer } from '../../src/kernel/render-answer.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import { handleTuneTimeouts } from './handler.ts';
import { TIMEOUT_INPUT_RULES } from './input-rules.ts';
import { type TimeoutReport, timeoutRequestSchema } from './schema.ts';

const { resultOf } = toolCaller<TimeoutReport>('tune_timeouts');

test('the retry_timeout of Patroni covers the pause', async () => {
  const { config } = await resultOf({ system: 'patroni', pause_ms: 30_000 });
  expect(parse(config.content).retry_timeout).toBeGreaterThanOrEqual(30);
});

test.each([
  [{ pause_ms: 44_000 }, ''],
  [{ pause_ms: 120_000 }, ''],
  [{ pause_ms: 300_000, setting_ms: 45_000 }, 'max.poll.interval.ms=450000\n'],
  [{ pause_ms: 600_000 }, 'max.poll.interval.ms=900000\n'],
])('slow processing in a Kafka consumer does not raise the session timeout: %j', async (input, limit) => {
  const { config, summary } = await resultOf({ system: 'kafka consumer', ...input });
  expect(config.content).toBe(`session.timeout.ms=45000\nheartbeat.interval.ms=3000\n${limit}`);
  expect(summary).toMatch(/^(?!.*too short)The pause is taken as processing time/);
});

test('slow processing raises the rebalance timeout of Sarama, and the session timeout of KafkaJS', async () => {
  const sarama = await resultOf({ system: 'sarama', pause_ms: 120_000 });
  expect(sarama.config.content).toMatch(/Session\.Timeout = 10000 .*Rebalance\.Timeout = 180000 /s);
  const kafkaJs = await resultOf({ system: 'kafkajs', pause_ms: 120_000 });
  expect(parse(`{${kafkaJs.config.content}}`).sessionTimeout).toBeGreaterThan(120_000);
});

test.each<[object, RegExp]>([
  [{ system: 'zookeeper', setting_ms: 30_000, pause_ms: 35_000 }, /but too short for your measurements/],
  [{ system: 'ZooKeeper 3.8', setting_ms: 500, nodes: 1 }, /below the minimum of 4000 ms/],
])('setting_ms for ZooKeeper is the session timeout, and yields no tickTime: %j', async (input, verdict) => {
  const { config, summary } = await resultOf(input);
  expect(summary).toMatch(/Assumed: setting_ms is the timeout of zookeeper-session/);
  expect(summary).toMatch(verdict);
  expect(config).toBeUndefined();
});

test('election_timeout_min_ms for ZooKeeper is the timeout between servers', async () => {
  const { config } = await resultOf({ system: 'zookeeper', election_timeout_min_ms: 20_000 });
  expect(config.content).toContain('tickTime=4000');
});

test('a release without pre-vote gets its own failover time', async () => {
  const older = await resultOf({ system: 'Consul 1.7.3', rtt_ms: 1 });
  const current = await resultOf({ system: 'Consul', rtt_ms: 1 });
  expect(older.failover_ms.p50).toBeGreaterThan(1.3 * current.failover_ms.p50);
  expect(older.summary).not.toContain('added pre-vote');
});

test.each<[object, RegExp]>([
  [{ system: 'CockroachDB v20.1' }, /^Before v25.2/],
  [{ system: 'CockroachDB v25.2' }, /a leader lease is acquired/],
  [{ system: 'MySQL 8.0.20 Group Replication' }, /^Before MySQL 8.0.21/],
  [{ system: 'MySQL 8.0.21 Group Replication' }, /another member is the primary/],
  [{ system: 'kubernetes operator', pause_ms: 30_000 }, /change leader-elect-lease-duration from 15/],
  [{ system: 'Flink ZooKeeper', setting_ms: 60_000 }, /^The timeouts of Flink ZooKeeper are not modeled/],
  [{ system: 'etcd heartbeat' }, /a leader is elected/],
  [{ system: 'kafka', pause_ms: 50_000 }, /broker.session.timeout.ms from 9000/],
  [{ system: 'kafka' }, /Assumed: kafka means Kafka brokers/],
  [{ system: 'zookeeper syncLimit', setting_ms: 10 }, /Assumed: setting_ms means syncLimit=10, which is 20000 ms/],
  [{ system: 'kafka max.poll.interval.ms', pause_ms: 420_000 }, /^(?!.*should exceed)A Kafka consumer leaves/],
  [{ system: 'kafka-isr' }, /^A Kafka leader removes a follower/],
  [{ system: 'kafka replica.lag.time.max.ms' }, /^A Kafka leader removes a follower/],
  [{ system: 'rabbitmq' }, /net_ticktime=60/],
  [{ system: 'kafka controller' }, /a controller is elected/],
  [{ system: 'rabbitmq-client' }, /^RabbitMQ closes a client connection/],
  [{ system: 'consul-gossip' }, /^Serf and memberlist/],
  [{ system: 'redis lock' }, /^A Redis lock expires/],
  [{ system: 'Vault with etcd', setting_ms: 15_000 }, /^With external storage/],
  [{ system: 'vault', nodes: 2 }, /cannot fail over with two voters/],
  [{ system: 'operator-sdk' }, /^(?!If the operator itself)/],
  [{ system: 'patroni', setting_ms: 30 }, /Assumed: setting_ms means ttl=30, which is 30000 ms/],
  [{ system: 'cassandra', setting_ms: 12 }, /means phi_convict_threshold=12/],
  [{ system: 'redis-sentinel', setting_ms: 100 }, /Your timeout of 100 ms/],
])('the summary for %j describes the intended release, component and unit', async (input, text) => {
  expect((await resultOf(input)).summary).toMatch(text);
});

test.each<[object, RegExp]>([
  [{ system: 'patroni', setting_ms: 60_000 }, /only this setting, the limit for pauses is 10000 ms/],
  [{ system: 'kubernetes-lease', setting_ms: 120_000 }, /only this setting, the limit for pauses is 8000 ms/],
  [{ system: 'kafka', setting_ms: 1000 }, /Do not change it alone: it must exceed the heartbeat interval/],
  [{ system: 'zookeeper syncLimit', setting_ms: 20_000 }, /^(?!.*only this setting).*syncLimit × tickTime\) covers/],
  [{ system: 'vault', setting_ms: 200_000 }, /documented maximum/],
  [{ system: 'kafka broker.session.timeout.ms', setting_ms: 3000 }, /set by broker\.session\.timeout\.ms/],
  [{ system: 'kafka session.timeout.ms', setting_ms: 10_000 }, /set by session\.timeout\.ms/],
  [{ system: 'ttl' }, /not modeled/],
  [{ system: 'kubernetes-lease', setting_ms: 60_000, rtt_p99_ms: 10_000 }, /^(?!.*too short).*treated as a pause/],
  [{ system: 'etcd lease', setting_ms: 7_200_000 }, /within the server’s limits/],
  [{ system: 'kafka consumer', setting_ms: 86_400_000 }, /If 86400000 ms is your max\.poll\.interval\.ms/],
  [{ system: 'redis-cluster', setting_ms: 3_600_000 }, /3600000 ms is far above the default/],
  [{ system: 'k3s', nodes: 1 }, /^A single member cannot fail over/],
  [{ system: 'kafka-python', setting_ms: 10_000, pause_ms: 120_000 }, /^(?!.*too short).*max_poll_interval_ms/],
  [{ system: 'redis sentinel failover-timeout', setting_ms: 18_000 }, /^(?!.*Your timeout).*setting_ms had no effect/],
  [{ system: 'etcd heartbeat-interval', setting_ms: 500, rtt_ms: 130 }, /heartbeat-interval from 100 to 130/],
  [{ system: 'zookeeper client', setting_ms: 30_000, pause_ms: 45_000 }, /within the server’s limits, but too short/],
  [{ system: 'patroni', setting_ms: 1000 }, /other figures describe the closest accepted timeout/],
  [{ system: 'repmgr' }, /reconnect_attempts/],
  [{ system: 'franz-go', pause_ms: 300_000 }, /^(?!.*should exceed).*RebalanceTimeout/],
  [{ system: 'k0s' }, /^The timeouts of k0s are not modeled/],
  [{ system: 'metallb' }, /^(?!.*Raft)/],
  [{ system: 'braft' }, /system=raft/],
])('the summary for %j says which setting its figures depend on', async (input, text) => {
  expect((await resultOf(input)).summary).toMatch(text);
});

test('the recommended timeout outlasts the writes of a very slow disk', async () => {
  const { recommended, summary } = await resultOf({ system: 'etcd', fsync_p99_ms: 7500 });
  expect(recommended.election_timeout_min_ms).toBeGreaterThan(15_000);
  expect(summary).toMatch(/^(?!.*too short).*The disk is too slow/);
});

test('tuning stops at the highest value that the vendor advises', async () => {
  const { config, summary } = await resultOf({ system: 'cassandra', pause_ms: 60_000 });
  expect(parse(config.content)).toEqual({ phi_convict_threshold: 12 });
  expect(summary).toMatch(/^Even the recommended timeout is too short/);
});

test('the time limit of the simulation is not reported as a failover time', () => {
  const input = { system: 'etcd', rtt_ms: 1, election_timeout_min_ms: 1000, fsync_p99_ms: 60_000 };
  // The small budget ends the simulation after a few trials.
  const { answer, warnings } = handleTuneTimeouts(
    applyInputRules(timeoutRequestSchema.parse(input), TIMEOUT_INPUT_RULES).input,
    { budget: stepBudget(2000) },
  );
  const { summary, assumptions } = renderAnswer(answer);
  expect([summary, assumptions[0]].join(' ')).toMatch(/^(?!.*median\)).*may fail to elect a leader/);
  expect(warnings[0]).toContain('failover_ms holds only lower bounds');
});

test('a session TTL given as setting_ms is not silently turned into raft_multiplier', async () => {
  const { summary } = await resultOf({ system: 'consul', setting_ms: 10_000 });
  expect(summary).toMatch(/set by raft_multiplier/);
});
