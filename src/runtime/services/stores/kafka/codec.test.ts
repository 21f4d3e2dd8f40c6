/** Compares the codec with kafkajs. The definitions here are minimal, because the real ones come with the broker. */
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { Codec, type Struct } from './codec.ts';
import { decodeRecords, encodeRecord, partitionOf } from './records.ts';
import { unsupportedFeature } from './unsupported.ts';

const kafkajs = (path: string) => createRequire(import.meta.url)(`kafkajs/src/${path}`);
const field = (name: string, type: string) => ({ name, type, versions: '0+' });
const partitionData = {
  ...field('PartitionData', '[]P'),
  fields: [field('Index', 'int32'), field('Records', 'records')],
};
const topicData = { ...field('TopicData', '[]T'), fields: [field('Name', 'string'), partitionData] };
const fields = [field('TransactionalId', 'string'), field('Acks', 'int16'), field('TimeoutMs', 'int32'), topicData];
const codec = new Codec([{ name: 'ProduceRequest', apiKey: 0, validVersions: '3-9', flexibleVersions: '9+', fields }]);
const record = {
  key: null,
  value: Buffer.from('Zoë'.repeat(100)),
  headers: [[Buffer.from('h'), Buffer.from('1')]],
  timestampMs: 1_800_000_000_000,
} as const;

test('a produce request of kafkajs is read and written unchanged', async () => {
  const messages = [{ value: record.value, headers: { h: '1' }, timestamp: record.timestampMs }];
  const partitions = [{ partition: 2, firstSequence: -1, messages }];
  const request = kafkajs('protocol/requests/produce/v7/request')({
    acks: -1,
    timeout: 5,
    producerId: -1,
    producerEpoch: -1,
    topicData: [{ topic: 't', partitions }],
  });
  const { buffer } = await kafkajs('protocol/request')({ correlationId: 9, clientId: 'c', request });
  const decoded = codec.decodeRequest(buffer);
  const batch = decoded.body!.TopicData[0]!.PartitionData[0]!.Records!;
  expect(decodeRecords(batch)).toEqual([{ ...record, offset: 0 }]);
  expect(codec.encodeRequest(decoded, 'c', decoded.body!)).toEqual(buffer);
  // The broker overwrites the leader epoch, which precedes the magic byte and the checksum.
  expect(encodeRecord(record).subarray(16)).toEqual(batch.subarray(16));
});

test('a flexible version keeps its tagged fields', () => {
  const bytes = Buffer.from(
    '0000001c 0000 0009 00000001 000163 00 00 ffff 00000005 02 0274 01 00 010501aa'.replaceAll(' ', ''),
    'hex',
  );
  const request = codec.decodeRequest(bytes);
  expect(request.body).toMatchObject({ TransactionalId: null, Acks: -1, TopicData: [{ Name: 't' }] });
  expect(codec.encodeRequest(request, 'c', request.body!)).toEqual(bytes);
  expect(unsupportedFeature(codec.decodeRequest(bytes.subarray(0, 20)))).toBe('the request Produce (version 9)');
});

test.each(['a', 'ab', 'abc', 'abcd', 'customer-é-17'])('the key %s has the partition that kafkajs chooses', (key) => {
  expect(partitionOf(Buffer.from(key), 997)).toBe(
    (kafkajs('producer/partitioners/default/murmur2')(key) & 0x7fffffff) % 997,
  );
});

test.each([
  ['InitProducerId', { TransactionalId: 't' }, 'a transactional producer'],
  ['InitProducerId', { TransactionalId: null }, undefined],
  ['ConsumerGroupHeartbeat', {}, 'group.protocol=consumer'],
  [
    'CreateTopics',
    { Topics: [{ Name: 't', Configs: [{ Name: 'retention.ms', Value: '1000' }] }] },
    'a real-time timer (retention.ms of the topic t)',
  ],
])('%s with %j has the unsupported feature %s', (api, body, feature) => {
  expect(unsupportedFeature({ api, version: 0, correlationId: 0, body: body as Struct })).toBe(feature);
});
