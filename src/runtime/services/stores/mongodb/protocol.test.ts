/** codecs.test.ts covers the statements in recorded traffic. */
import { expect, test } from 'vitest';
import { readRecording } from '../testdata/recordings.ts';
import { createMongoCodec } from './testdata/codec.ts';
import { decode, encodeCommand } from './wire.ts';

test.each(['mongodb', 'pymongo'])('the handshake of %s names only the proxy', (name) => {
  const [request, reply] = readRecording(name).map(([, bytes]) => Buffer.from(bytes, 'latin1'));
  const codec = createMongoCodec();
  const { topologyVersion, ...original } = decode(reply!)!.body;
  const { replacement } = codec.readMessage(reply!, codec.readRequest(request!))!;
  expect(topologyVersion).toBeDefined();
  expect(decode(replacement!)?.body).toEqual({ ...original, hosts: ['proxy:1'], primary: 'proxy:1', me: 'proxy:1' });
});

test.each([
  ['change stream', encodeCommand({ aggregate: 1, pipeline: [{ $changeStream: {} }] })],
  ['tailable cursor', encodeCommand({ find: 't', tailable: true })],
  ['$currentDate', encodeCommand({ update: 't', updates: [{ u: { $currentDate: { at: true } } }] })],
  ['$$NOW', encodeCommand({ find: 't', filter: { $expr: { $lt: ['$at', '$$NOW'] } } })],
  ['w: 0', encodeCommand({ insert: 't' }).fill(2, 16, 17)],
  ['could not be decoded', Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n')],
  ['could not be decoded', encodeCommand({ find: 't' }).fill(0, 21)],
])('the codec reports "%s"', (feature, bytes) => {
  const features: string[] = [];
  const codec = createMongoCodec((each) => features.push(each));
  for (const each of [encodeCommand({ insert: 't', documents: [{ text: '$$NOW' }] }), bytes]) codec.readRequest(each);
  expect(features).toEqual([expect.stringContaining(feature)]);
});
