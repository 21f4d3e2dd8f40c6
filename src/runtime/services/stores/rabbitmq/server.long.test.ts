/** Compares `quorate.messages` and the broker's timers with what amqplib reads from a real broker. */
import { execSync } from 'node:child_process';
import { type ChannelModel, type ConfirmChannel, connect, type Message } from 'amqplib';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Testbed } from '../../../../kernel/services/testbed.ts';
import { directUrl, proxiedUrl, StoreProject } from '../testdata/store-project.ts';

const TO_DEAD = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'dead' };
let testbed: Testbed;
let channel: ConfirmChannel;

describe('RabbitMQ', () => {
  beforeAll(async () => {
    const project = new StoreProject();
    testbed = await project.open('rabbitmq', undefined);
    return () => project.close();
  });
  beforeEach(async () => {
    await testbed.recreate();
    channel = (await (await open(await directUrl(testbed, 'rabbitmq'))).createConfirmChannel()).on('error', () => {});
    await channel.assertQueue('dead');
  });

  test('the node has only its AMQP listener, on loopback', () => {
    const pids = execSync("pgrep -f 'beam.*[q]uorate@localhost'").toString().trim().split('\n');
    const sockets = execSync('ss -Hltunp').toString().split('\n');
    const addresses = pids.map((pid) =>
      sockets.filter((line) => line.includes(`pid=${pid},`)).map((line) => line.split(/[\s:]+/)[4]),
    );
    expect(addresses).toContainEqual(['127.0.0.1']);
  });

  test.each(['classic', 'quorum'])('a %s queue redelivers and dead-letters', async (type) => {
    await fill({ ...TO_DEAD, 'x-queue-type': type }, 'a');
    channel.nack(await take('jobs'));
    channel.reject(await take('jobs'), false);
    channel.ack(await take('dead'));
    expect(await rows()).toEqual(['a jobs dead-lettered 2', 'a dead acknowledged 1']);
  });

  test('a length limit drops the oldest message, and an unknown key is unroutable', async () => {
    channel.sendToQueue('nowhere', Buffer.from('x'));
    await fill({ 'x-max-length': 1 }, 'a', 'b');
    expect(String((await take('jobs')).content)).toBe('b');
    expect(await rows()).toEqual(['x  unroutable 0', 'a jobs dropped 0', 'b jobs delivered 1']);
  });

  test('a TTL and the consumer timeout follow the virtual clock', async () => {
    await fill({ ...TO_DEAD, 'x-message-ttl': 600_000 }, 'a');
    await testbed.advance(599_000, []);
    expect(await channel.get('dead')).toBe(false);
    await testbed.advance(2_000, []);
    await take('dead');
    await testbed.advance(1_801_000, []);
    expect(await rows()).toEqual(['a jobs dead-lettered 0', 'a dead ready 1']);
  });

  test('a long pause requeues the deliveries of the paused client', async () => {
    await fill({}, 'a');
    void (await (await open(await proxiedUrl(testbed, 'rabbitmq'))).createChannel()).consume('jobs', () => {});
    await expect.poll(() => testbed.held()).toHaveLength(1);
    testbed.held()[0]?.release('deliver', () => {});
    expect(await rows()).toEqual(['a jobs delivered 1']);
    testbed.onPause('A', 360_000);
    await testbed.advance(360_000, ['A']);
    expect((await take('jobs')).fields.redelivered).toBe(true);
    expect(testbed.held()).toMatchObject([{ text: 'connection closed after missed heartbeats' }]);
  });

  test('a consumer that sends no heartbeats loses its deliveries after three intervals', async () => {
    await fill({}, 'a');
    // This client runs in real time, so it is silent during the jumps.
    const url = await proxiedUrl(testbed, 'rabbitmq');
    void (await (await open(url)).createChannel()).consume('jobs', () => {});
    await expect.poll(() => testbed.held()).toHaveLength(1);
    expect(testbed.limitJump(1e7)).toBe(1e7);
    testbed.held()[0]?.release('deliver', () => {});
    await testbed.settle();
    expect(testbed.limitJump(1e7)).toBe(30_000);
    for (let jumps = 0; jumps < 6; jumps++) await testbed.advance(30_000, []);
    expect(await rows()).toEqual(['a jobs delivered 1']);
    await testbed.advance(30_000, []);
    expect(await rows()).toEqual(['a jobs ready 1']);
  });

  test.each([
    ['Node.JS', 60],
    ['golang', 0],
  ])('a client on %s is offered a heartbeat of %i s', async (platform, heartbeat) => {
    const client = await connect(await proxiedUrl(testbed, 'rabbitmq'), { clientProperties: { platform } });
    expect(client.connection).toHaveProperty('heartbeat', heartbeat);
    await client.close();
  });

  // This test is last, because it ends the testbed.
  test('a timer in real time is inconclusive', async () => {
    await fill({ 'x-queue-type': 'quorum', 'x-message-ttl': 600_000 }, 'a');
    await expect(testbed.advance(700_000, [])).rejects.toThrow('the message TTL of the queue jobs');
  });
});

async function open(url: string): Promise<ChannelModel> {
  return (await connect(url, { noDelay: true })).on('error', () => {});
}

async function fill(queueArguments: object, ...bodies: string[]): Promise<void> {
  await channel.assertQueue('jobs', { arguments: queueArguments });
  for (const body of bodies) channel.sendToQueue('jobs', Buffer.from(body));
  await channel.waitForConfirms();
  await testbed.settle();
}

async function take(queue: string): Promise<Message> {
  await testbed.settle();
  const message = await channel.get(queue);
  expect(message).not.toBe(false);
  return message as Message;
}

async function rows(): Promise<string[]> {
  await testbed.settle();
  const { messages = [] } = await testbed.views();
  return messages.map(({ body, queue, state, deliveries }) => ([body, queue, state, deliveries] as string[]).join(' '));
}
