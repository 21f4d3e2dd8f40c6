/** Kafka's part of the contract suite, with kafkajs. Offsets grow with each reset, so the reads count from the log start. */
import kafkajs, { type Admin, type Kafka } from 'kafkajs';

export const KAFKA_CONTRACT = {
  setup: 'create jobs 2; create empty 1; create done 1; send jobs 0 first; send jobs 1 é; send done 0 old; commit done 1',
  reads: ['read jobs', 'read empty', 'read done'],
  exceptions: { loss: { cause: { name: 'KafkaJSConnectionClosedError' } }, error: { cause: { type: 'NOT_ENOUGH_REPLICAS' } } },
  writes: ['send jobs 0 new', 'send empty 0 new', 'send jobs 1 compressed gzip'],
  restorable: ['commit jobs 1', 'commit done 0', 'send jobs 0 a; send jobs 0 b; commit jobs 3'],
  unrestorable: ['send done 0 new'],
} as const;

export async function connectKafka(address: string) {
  const kafka = new kafkajs.Kafka({ brokers: [address], logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 0 } });
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await Promise.all([admin.connect(), producer.connect()]);
  const call = async ([name, topic = '', number, value = '', gzip]: string[]): Promise<unknown> => {
    if (name === 'create') return admin.createTopics({ topics: [{ topic, numPartitions: Number(number), replicationFactor: 3 }] });
    if (name === 'send') return producer.send({ topic, compression: gzip ? 1 : 0, messages: [{ partition: Number(number), key: 'k', value, headers: { h: value } }] });
    const starts = (await admin.fetchTopicOffsets(topic)).sort((a, b) => a.partition - b.partition).map(({ low }) => Number(low));
    if (name === 'read') return read(kafka, admin, topic, starts);
    const partitions = [{ partition: 0, offset: String(starts[0]! + Number(number)) }];
    return callBroker(kafka, 'offsetCommit', { groupId: 'g', groupGenerationId: -1, memberId: '', topics: [{ topic, partitions }] });
  };
  const run = async (text: string): Promise<unknown> => {
    const results = [];
    for (const command of text.split('; ')) results.push(await call(command.split(' ')));
    return results;
  };
  return { run, close: () => void Promise.all([admin.disconnect(), producer.disconnect()]) };
}

async function read(kafka: Kafka, admin: Admin, topic: string, starts: readonly number[]): Promise<unknown> {
  const [commits] = await admin.fetchOffsets({ groupId: 'g', topics: [topic] });
  const partitions = starts.map((fetchOffset, partition) => ({ partition, fetchOffset, maxBytes: 100_000 }));
  const fetched = await callBroker(kafka, 'fetch', { maxWaitTime: 0, topics: [{ topic, partitions }] });
  const lines = fetched.responses[0].partitions.map((each: object) => JSON.stringify(each, ['partition', 'messages', 'key', 'value', 'headers', 'h', 'data']));
  return [...lines, ...commits!.partitions.map(({ partition, offset }) => `${partition}: ${offset === '-1' ? 'none' : Number(offset) - starts[partition]!}`)].sort((a, b) => a.localeCompare(b));
}

/** kafkajs has no public API for one fetch or commit without a group member. */
async function callBroker(kafka: Kafka, method: string, request: object) {
  const factory = Object.getOwnPropertySymbols(kafka).find(({ description }) => description?.endsWith('createCluster'));
  const cluster = Reflect.get(kafka, factory!)({});
  await cluster.connect();
  await cluster.refreshMetadata();
  const broker = await cluster.findGroupCoordinator({ groupId: 'g' });
  return broker[method](request).finally(() => cluster.disconnect());
}
