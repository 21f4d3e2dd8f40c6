/** Sends quorate's own commands to the broker. */
import type { BrokerMessage } from '../../../../kernel/services/testbed.ts';
import { type Command, encodeMethod, encodePublish, FRAME_BYTES_MAX, PROTOCOL_HEADER } from './commands.ts';
import { type Broker, Connection } from './connection.ts';

export const CHANNEL = 1;
/** The default account has this name and password. */
export const GUEST = 'guest';
const PERSISTENT = 2;
const HANDSHAKE = [
  PROTOCOL_HEADER,
  encodeMethod('ConnectionStartOk', 0, { clientProperties: {}, response: Buffer.from(`\0${GUEST}\0${GUEST}`) }),
  encodeMethod('ConnectionTuneOk', 0, { channelMax: CHANNEL, frameMax: FRAME_BYTES_MAX }),
  encodeMethod('ConnectionOpen', 0),
  encodeMethod('ChannelOpen', CHANNEL),
  encodeMethod('ConfirmSelect', CHANNEL),
];

/** Pipelines the commands on a new connection, and returns the broker's error if there is one. */
export function execute(
  broker: Broker,
  actor: string | null,
  commands: readonly Buffer[],
): Promise<string | undefined> {
  if (commands.length === 0) return Promise.resolve(undefined);
  return new Promise((resolve) => {
    const connection = new Connection(actor, broker).resume();
    let error: string | undefined;
    connection.on('close', () => resolve('the connection closed'));
    connection.on('command', ({ name, fields }: Command) => {
      error ??= name === 'BasicNack' ? 'nack' : fields.replyText;
      if (connection.awaitsBroker) return;
      resolve(error);
      connection.destroy();
    });
    connection.write(Buffer.concat([...HANDSHAKE, ...commands]));
  });
}

/** An action's message is persistent, and mandatory so that a wrong routing key fails the action. */
export function encodeMessage({ destination, fields, headers, body, isJson }: BrokerMessage): Buffer {
  const properties = {
    headers,
    deliveryMode: PERSISTENT,
    contentType: fields.content_type ?? (isJson ? 'application/json' : undefined),
    messageId: fields.message_id,
    correlationId: fields.correlation_id,
    replyTo: fields.reply_to,
    type: fields.type,
  };
  const route = { exchange: fields.exchange, routingKey: destination, mandatory: true };
  return encodePublish(CHANNEL, route, properties, Buffer.from(body));
}
