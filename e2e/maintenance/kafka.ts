/** Drains the hosts of six Kafka nodes in the returned batches, and then runs a plan that quorate rejects. */
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import type { AuditReport } from '../../tools/audit-cluster/schema.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import { expectThat } from '../check.ts';
import { createTopic, read } from '../recovery/kafka.ts';
import { awaitBroker, KAFKA_VERSION, type KafkaRoles, startKafkaCluster } from '../recovery/kafka-cluster.ts';
import { awaitSuccess, crash, createMachines, expectSuccess, type Machine } from '../recovery/machine.ts';
import { until, type Writer } from '../switchover/load.ts';
import { expectFailure, followPlan, type Operator } from './follow-steps.ts';

const { resultOf } = toolCaller<AuditReport>('audit_cluster');

/** By node id, from 1. The first three nodes are also the controllers. */
const HOSTS = ['h1', 'h2', 'h3', 'h1', 'h4', 'h5'];
const ROLES = HOSTS.map((_, at): KafkaRoles => (at < 3 ? 'broker,controller' : 'broker'));
const PATIENCE_MS = 30_000;
const LAG_MAX = 10;

export async function drainKafka(scratch: string): Promise<string[]> {
  await using resources = new AsyncDisposableStack();
  const machines = resources.adopt(createMachines(scratch, 'kafka', HOSTS.length), crash);
  const [first] = machines as [Machine];
  await startKafkaCluster(machines, ROLES, () => ['min.insync.replicas=2']);
  await createTopic(first, '1:2:5,3:4:6');
  const brokers = machines.map(({ address }) => `${address}:9092`);
  const show = (command: string): Promise<string> =>
    awaitSuccess(first, command.replace(' ', ` --bootstrap-server ${brokers.join()} `));
  const writers = [0, 1].map((partition): Writer => {
    // The client's default backoff grows to 30 s, which would be a pause of its own.
    const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING, retry: { maxRetryTime: 500 } });
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    resources.defer(() => producer.disconnect());
    return async (record) => {
      await producer.connect();
      await producer.send({ topic: 'orders', acks: -1, messages: [{ partition, value: `record-${record}` }] });
    };
  });
  const stopped = new Set<Machine>();
  /** Runs the two commands of the answer. */
  const wait = async (command = ''): Promise<void> => {
    for (const machine of stopped) await expectSuccess(machine, 'systemctl start --no-block kafka');
    for (const machine of stopped) await awaitBroker(machine);
    stopped.clear();
    const [replicas = '', quorum = ''] = [...command.matchAll(/`([^`]+)`/g)].map(([, words]) => words);
    if (command === '') return;
    await until('no partition is under-replicated', async () => (await show(replicas)).trim() === '');
    const lags = async (): Promise<number[]> =>
      (await show(quorum))
        .split('\n')
        .filter((row) => /Leader|Follower/.test(row))
        .map((row) => Number(row.split(/\s+/)[3]));
    await until('no voter lags', async () => (await lags()).filter((lag) => lag <= LAG_MAX).length === 3);
  };
  const drain = (hosts: readonly string[]): Promise<unknown> => {
    const own = machines.filter((_, at) => hosts.includes(HOSTS[at] as string));
    for (const machine of own) stopped.add(machine);
    return Promise.all(own.map((machine) => expectSuccess(machine, 'systemctl stop kafka')));
  };
  const operator: Operator = {
    writers,
    concurrency: 2,
    read: () => read(first),
    run: (verb, hosts, command) => (verb === 'wait' ? wait(command) : drain(hosts)),
    restore: async () => crash(machines),
  };
  const commands = [
    'kafka-topics.sh --list',
    'kafka-topics.sh --describe',
    'kafka-metadata-quorum.sh describe --replication',
  ];
  const outputs = await Array.fromAsync(commands, async (command) => `$ ${command}\n${await show(command)}`);
  const text = [...outputs, ['node,host', ...HOSTS.map((host, at) => `${at + 1},${host}`)].join('\n')].join('\n');
  const drained = await resultOf({ text, drain: 'host' });
  expectThat(drained.verdict === 'holds', `${drained.summary}\n${text}`);
  const batches = drained.drain?.batches.map((hosts) => hosts.join('+')).join(', ');
  const rejected = await resultOf({ text, plan: 'drain h2; wait; drain h4; drain h5; drain h3' });
  return [
    `Kafka ${KAFKA_VERSION}`,
    await followPlan(operator, `the returned drain of ${batches}`, drained.plan?.steps ?? []),
    await expectFailure(operator, rejected.plan, PATIENCE_MS),
  ];
}
