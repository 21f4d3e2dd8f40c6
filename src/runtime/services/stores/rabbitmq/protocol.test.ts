/** Replays a session of pika with RabbitMQ 4.2. */
import type { Socket } from 'node:net';
import { Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Request } from '../../proxy/protocol.ts';
import { readRecording } from '../testdata/recordings.ts';
import { encodeMethod, encodePublish, readCommand } from './commands.ts';
import { type Broker, Connection } from './connection.ts';
import { MessageLog } from './message-log.ts';
import { AmqpProtocol } from './protocol.ts';
import { Topology } from './topology.ts';

function connect() {
  const topology = new Topology();
  const log = new MessageLog(topology, () => 0);
  const socket = new Writable({ write: (_bytes, _encoding, done) => done() }) as Socket;
  const unsupported: string[] = [];
  const broker: Broker = {
    topology,
    log,
    connections: new Set(),
    busy: new Set(),
    agent: { call: async () => 0 as never },
    openSocket: () => socket,
    onUnsupported: (feature) => unsupported.push(feature),
  };
  return { protocol: new AmqpProtocol(new Connection('A', broker), topology), broker, socket, unsupported };
}

test.each([1, 100_000])('a session gives its points and rows in reads of %i bytes', async (size) => {
  const { protocol, broker, socket } = connect();
  const lines: string[] = [];
  let pending: Request | undefined;
  let unread = Buffer.alloc(0);
  protocol.server.on('data', (bytes: Buffer) => {
    const { result, statement } = protocol.readMessage(bytes, pending) ?? {};
    if (statement) lines.push(statement.text);
    if (!result) return;
    if (result.text === 'confirmed') broker.log.onRouted(['jobs'], Buffer.from('Zoë'));
    lines.push(`${pending?.statement?.text} => ${result.text}`);
    pending = undefined;
  });
  const onClientData = (bytes: Buffer) => {
    unread = Buffer.concat([unread, bytes]);
    for (let request = protocol.readRequest(unread); request; request = protocol.readRequest(unread)) {
      unread = unread.subarray(request.bytes.length);
      if (request.expectsReply) pending = request;
      else if (request.statement) lines.push(request.statement.text);
      protocol.server.write(request.bytes);
    }
  };
  for (const [sender, text] of readRecording('pika')) {
    const read = sender === 'client' ? onClientData : (bytes: Buffer) => socket.emit('data', bytes);
    for (let start = 0; start < text.length; start += size)
      read(Buffer.from(text.slice(start, start + size), 'latin1'));
    await setImmediate();
  }
  expect(lines).toEqual([
    'queue.declare jobs => 0 ready',
    'publish jobs Zoë => confirmed',
    'publish nowhere x => returned: NO_ROUTE',
    'get jobs => #1 Zoë',
    'nack jobs #1 (requeue)',
    'consume jobs => ok',
    'deliver jobs #1 (redelivered) Zoë',
    'ack jobs #1',
    'cancel => ok',
    'get jobs => empty',
    "publish missing k y => NOT_FOUND - no exchange 'missing' in vhost '/'",
  ]);
  expect(broker.log.rows()).toMatchObject([
    { queue: 'jobs', state: 'acknowledged', deliveries: 2, body: 'Zoë' },
    { state: 'unroutable' },
    { state: 'unroutable' },
  ]);
});

test("another channel's frame may interrupt a message", () => {
  const body = Buffer.alloc(300_000, 'abc');
  const [publish, ack] = [encodePublish(1, {}, {}, body), encodeMethod('BasicAck', 2)];
  const { length } = encodeMethod('BasicPublish', 1);
  const bytes = Buffer.concat([publish.subarray(0, length), ack, publish.subarray(length)]);
  expect(readCommand(bytes)?.body.equals(body)).toBe(true);
  expect(bytes.subarray(publish.length)).toEqual(ack);
});

test.each([
  ['a protocol other than AMQP 0-9-1', Buffer.from('AMQP\x03\x01\x00\x00')],
  ['the stream log', encodeMethod('QueueDeclare', 1, { queue: 'log', arguments: { 'x-queue-type': 'stream' } })],
  [
    'the exchange type x-delayed-message',
    encodeMethod('ExchangeDeclare', 1, { exchange: 'later', type: 'x-delayed-message' }),
  ],
])('%s is unsupported', (feature, bytes) => {
  const { protocol, unsupported } = connect();
  protocol.server.write(bytes);
  expect(unsupported).toEqual([feature]);
});
