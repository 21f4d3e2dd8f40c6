/** RabbitMQ's part of the contract suite. A command is a method of amqplib's channel with its arguments. */
import { type ChannelModel, type ConfirmChannel, connect } from 'amqplib';

export const RABBITMQ_CONTRACT = {
  setup: 'assertQueue jobs; assertQueue audit; assertQueue empty; assertExchange shop topic; bindQueue jobs shop #; bindQueue audit shop paid; publish shop paid first; publish shop new é',
  reads: ['peek jobs', 'peek audit', 'peek empty', 'peek added'],
  exceptions: { loss: { message: 'channel closed' }, error: { message: 'message nacked' } },
  writes: ['publish shop paid both', 'publish shop new one', 'publish  empty direct'],
  restorable: ['get jobs; ackAll', 'purgeQueue audit', 'deleteQueue jobs', 'assertQueue added', 'bindQueue empty shop #; publish shop x y', 'unbindQueue audit shop paid; publish shop paid y', 'deleteExchange shop; purgeQueue jobs'],
  unrestorable: ['get jobs', 'assertQueue added; consume added'],
} as const;

export async function connectRabbitMq(url: string) {
  const connection = (await connect(url, { noDelay: true })).on('error', () => {});
  const channel = await connection.createConfirmChannel();
  const run = async (text: string): Promise<unknown> => {
    const results = [];
    for (const command of text.split('; ')) results.push(await call(connection, channel, command.split(' ')));
    return results;
  };
  return { run, close: () => void connection.close().catch(() => {}) };
}

async function call(connection: ChannelModel, channel: ConfirmChannel, [name = '', ...args]: string[]): Promise<unknown> {
  const [first = '', key = '', body = ''] = args;
  if (name === 'peek') return peek(connection, first);
  if (name !== 'publish') return Reflect.get(channel, name).apply(channel, args);
  channel.publish(first, key, Buffer.from(body), { persistent: true, headers: { key } });
  return channel.waitForConfirms();
}

/** Closing the channel requeues the messages. */
async function peek(connection: ChannelModel, queue: string): Promise<unknown[]> {
  const channel = (await connection.createChannel()).on('error', () => {});
  const messages = [];
  for (let message = await channel.get(queue); message; message = await channel.get(queue))
    messages.push([message.fields.exchange, message.fields.routingKey, message.properties, String(message.content)]);
  await channel.close();
  return messages;
}
