/** Kafka (KRaft) outages: partitions lose their last in-sync replica, or a server loses its disk. */
import { type followPlan, inSequence } from './follow-plan.ts';
import { awaitBroker, bootstrapFlag, KAFKA_VERSION, startKafkaCluster } from './kafka-cluster.ts';
import { awaitSuccess, crash, createMachines, expectSuccess, type Machine } from './machine.ts';
import { type RecordCount, type RecordsOutage, recordsIn } from './records.ts';
import { THIS_USER, topologyOf } from './topology.ts';

/** The records that every replica has, and the total. */
const EARLY_RECORDS = 100;
const RECORDS = 300;
const PARTITIONS = [0, 1];

type LeaderDisk = 'ahead' | 'behind, ahead in one partition' | 'empty';

export const kafkaOutages: readonly RecordsOutage[] = [
  ...(['ahead', 'behind, ahead in one partition', 'empty'] as const).map(
    (disk): RecordsOutage => ({
      product: 'Kafka',
      scenario: 'shards-unavailable',
      lost: disk,
      run: (scratch, follow) => loseLastInSyncReplica(scratch, follow, disk),
    }),
  ),
  { product: 'Kafka', scenario: 'quorum-lost', lost: 'ahead, empty', run: loseQuorum },
  { product: 'Kafka', scenario: 'member-lost', lost: 'empty', run: loseServer },
];

/** The follower drops out of the ISR, the leader accepts more records and is lost, and the follower returns. */
async function loseLastInSyncReplica(
  scratch: string,
  follow: typeof followPlan,
  disk: LeaderDisk,
): Promise<RecordCount> {
  const machines = createMachines(scratch, 'kafka', 3);
  const [, leader, follower] = machines as [Machine, Machine, Machine];
  try {
    await startKafkaCluster(machines, ['controller', 'broker', 'broker']);
    await createTopic(leader, '2:3,3:2');
    await write(leader, 1, EARLY_RECORDS);
    crash([follower]);
    await awaitPartitions(leader, 'Isr: 2\\s');
    await write(leader, EARLY_RECORDS + 1, RECORDS);
    crash([leader]);
    // Kafka does not flush its logs, so a power failure can erase their ends.
    if (disk.startsWith('behind')) await expectSuccess(leader, 'truncate -s 1000 data/orders-0/*.log');
    if (disk === 'empty') await expectSuccess(leader, 'find data -mindepth 1 -delete');
    await expectSuccess(follower, 'systemctl start --no-block kafka');
    await awaitBroker(follower);
    await awaitPartitions(follower, 'Leader: none');

    const onDisk = recordsIn(await awaitSuccess(leader, "cat ../*/data/orders-*/*.log | grep -ao 'record-[0-9]*'"));

    const plan = await follow(requestFor('shards-unavailable', [leader, follower], [leader]), machines);

    return { version: KAFKA_VERSION, written: RECORDS, onDisk, left: await read(follower), plan };
  } finally {
    crash(machines);
  }
}

/** The survivor is the first replica of every partition and is behind, so a plain unclean election would choose it. */
async function loseQuorum(scratch: string, follow: typeof followPlan): Promise<RecordCount> {
  const machines = createMachines(scratch, 'kafka', 3);
  const [survivor, ahead, empty] = machines as [Machine, Machine, Machine];
  try {
    await startKafkaCluster(machines);
    await createTopic(ahead, '1:2:3,1:3:2');
    await write(ahead, 1, EARLY_RECORDS);
    crash([survivor]);
    await awaitPartitions(ahead, 'Isr: [23],[23]\\s');
    await write(ahead, EARLY_RECORDS + 1, RECORDS);
    crash([ahead, empty]);
    await expectSuccess(empty, 'find data -mindepth 1 -delete');
    await expectSuccess(survivor, 'systemctl start --no-block kafka');

    const first = await follow(requestFor('quorum-lost', machines, [ahead, empty]), machines, { waitMs: 45_000 });
    const describe = `kafka-topics.sh ${bootstrapFlag(ahead)} --describe --unavailable-partitions`;
    const second = (await awaitSuccess(ahead, describe)).includes('Partition:')
      ? await follow(requestFor('shards-unavailable', machines, [empty]), machines)
      : { steps: 0, decisions: [] };

    return { version: KAFKA_VERSION, written: RECORDS, left: await read(ahead), plan: inSequence(first, second) };
  } finally {
    crash(machines);
  }
}

/** One of three servers that are both brokers and controllers loses its disk. */
async function loseServer(scratch: string, follow: typeof followPlan): Promise<RecordCount> {
  const machines = createMachines(scratch, 'kafka', 3);
  const [first, , last] = machines as [Machine, Machine, Machine];
  try {
    await startKafkaCluster(machines);
    await createTopic(first, '3:1:2,3:2:1');
    await write(first, 1, RECORDS);
    crash([last]);
    await expectSuccess(last, 'rm -r data');
    await awaitPartitions(first, 'Leader: [12]');

    const plan = await follow(requestFor('member-lost', machines, [last]), machines);

    // The replaced server is the preferred leader, so the records are read from its disk.
    await awaitPartitions(last, 'Leader: 3');
    return { version: KAFKA_VERSION, written: RECORDS, left: await read(last), plan };
  } finally {
    crash(machines);
  }
}

function requestFor(scenario: string, brokers: readonly Machine[], lost: readonly Machine[]): object {
  const topology = topologyOf(brokers, lost, { findsData: true, settings: THIS_USER });
  return { system: 'kafka', version: KAFKA_VERSION, scenario, topology };
}

export async function createTopic(broker: Machine, assignment: string): Promise<void> {
  const topic = `--create --if-not-exists --topic orders --replica-assignment ${assignment}`;
  await awaitSuccess(broker, `kafka-topics.sh ${bootstrapFlag(broker)} ${topic}`);
}

/** Waits until the description of every partition matches the pattern. */
async function awaitPartitions(broker: Machine, pattern: string): Promise<void> {
  const describe = `kafka-topics.sh ${bootstrapFlag(broker)} --describe --topic orders`;
  await awaitSuccess(broker, `sleep 2; [ "$(${describe} | grep -cE '${pattern}')" = ${PARTITIONS.length} ]`);
}

/** With --sync, the producer fails unless every in-sync replica acknowledges every record. */
function write(broker: Machine, first: number, last: number): Promise<void> {
  const flags = '--topic orders --sync --timeout 0 --request-required-acks -1 --property parse.key=true';
  const records = `seq ${first} ${last} | sed 's/.*/&\\trecord-&/'`;
  return expectSuccess(broker, `${records} | kafka-console-producer.sh ${bootstrapFlag(broker)} ${flags}`);
}

export async function read(broker: Machine): Promise<readonly number[]> {
  const topic = `${bootstrapFlag(broker)} --topic orders`;
  const ends = await awaitSuccess(broker, `kafka-get-offsets.sh ${topic} | paste -s | grep 'orders:0:.*orders:1:'`);
  let output = '';
  for (const [, partition, end] of ends.matchAll(/orders:(\d+):([1-9]\d*)/g)) {
    const range = `--partition ${partition} --offset earliest --max-messages ${end} --timeout-ms 60000`;
    output += await awaitSuccess(broker, `kafka-console-consumer.sh ${topic} ${range}`);
  }
  return recordsIn(output);
}
