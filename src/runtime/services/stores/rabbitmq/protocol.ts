/**
 * The scheduling points of AMQP 0-9-1: a publish with its confirm, a delivery, an acknowledgment, and each method that
 * changes the topology or the consumers.
 */
import type { Statement } from '../../../../kernel/services/statement.ts';
import { printable } from '../../proxy/printable.ts';
import type { Protocol, Request, Result, ServerMessage } from '../../proxy/protocol.ts';
import { FULL_QUEUE } from './channel.ts';
import { type Command, encodePublish, HEARTBEAT, isSynchronous, readCommand } from './commands.ts';
import type { Connection } from './connection.ts';
import type { Topology } from './topology.ts';

const SESSION_METHOD = /^(?:Connection|Channel|Protocol|Heartbeat|Unsupported|BasicQos)|(?:Select|Ok)$/;
/** Clients rely on the order of these methods and earlier deliveries. Any other order is a race inside the broker. */
const FOLLOWS_DELIVERIES = /Close|Cancel|Recover|GetOk/;
const SETTLEMENT = /^Basic(?:Ack|Nack|Reject)$/;
/** A publish may reach any queue, so all messages are one resource. */
const MESSAGES = ['messages'];

interface AmqpRequest extends Request {
  readonly command?: Command;
}

/** The state of a channel as its client sees it, which is ahead of the broker's while commands are held. */
interface ClientChannel {
  mode?: string;
  isClosed?: true;
  /** The reason why the broker returned the current publish. */
  returned?: string | undefined;
}

export class AmqpProtocol implements Protocol<AmqpRequest> {
  readonly server: Connection;
  private readonly topology: Topology;
  private readonly channels = new Map<number, ClientChannel>();

  constructor(server: Connection, topology: Topology) {
    this.server = server;
    this.topology = topology;
  }

  get heartbeat(): Buffer | undefined {
    return this.server.heartbeatMs > 0 ? HEARTBEAT : undefined;
  }

  get heldClose(): Statement | undefined {
    return this.server.hasTimedOut ? statementOf('connection closed after missed heartbeats') : undefined;
  }

  readRequest(bytes: Buffer): AmqpRequest | undefined {
    const command = readCommand(bytes);
    if (command === undefined) return undefined;
    const { name, channel: number, fields } = command;
    if (name === 'ChannelOpen') this.channels.set(number, {});
    const channel = this.channels.get(number) ?? {};
    if (name.endsWith('Select')) channel.mode = name;
    if (SESSION_METHOD.test(name) || (!fields.passive && this.topology.has(command)))
      return { bytes: command.bytes, expectsReply: false };
    const isConfirmed = name === 'BasicPublish' && channel.mode === 'ConfirmSelect';
    const request = (own: Buffer, extra: Partial<Request> = {}): AmqpRequest => ({
      ...extra,
      bytes: own,
      command,
      // The broker ignores the commands of a channel that it closed while they were held.
      get expectsReply() {
        return !channel.isClosed && (isConfirmed || isSynchronous(command));
      },
    });
    return request(command.bytes, {
      statement: { ...this.describe(command), canFail: isConfirmed },
      ...(isConfirmed && {
        failing: request(encodePublish(number, { routingKey: FULL_QUEUE }, {}, Buffer.from(FULL_QUEUE))),
      }),
    });
  }

  readMessage(bytes: Buffer, request: AmqpRequest | undefined): ServerMessage | undefined {
    const command = readCommand(bytes);
    if (command === undefined) return undefined;
    const { name, channel: number, fields } = command;
    const { length } = command.bytes;
    const onReceived = (): void => this.server.channels.get(number)?.onReceived(fields.deliveryTag);
    if (name === 'BasicDeliver') return { length, statement: this.describe(command), onReceived };
    const channel = this.channels.get(number) ?? {};
    if (name === 'ChannelClose') channel.isClosed = true;
    if (name === 'BasicReturn') channel.returned = `returned: ${fields.replyText}`;
    const isOwn = request?.command !== undefined && [0, request.command.channel].includes(number);
    const result = isOwn ? this.resultOf(request.command, command, channel) : undefined;
    return {
      length,
      result,
      overtakes: !FOLLOWS_DELIVERIES.test(name),
      ...(name === 'BasicGetOk' && { onReceived }),
      ...(!result && name.endsWith('Close') && { error: { text: methodName(name), reply: fields.replyText } }),
    };
  }

  private resultOf(request: Command, reply: Command, channel: ClientChannel): Result | undefined {
    const { name, fields } = reply;
    const result = (text: string, hasEffect: boolean): Result => ({ text, hasEffect, isError: false });
    if (name.endsWith('Close')) return { text: fields.replyText, hasEffect: false, isError: true };
    if (name.endsWith('CloseOk')) return result('closed', true);
    if (name === 'BasicNack') return { text: 'nack', hasEffect: false, isError: true };
    if (name === 'BasicGetEmpty') return result('empty', false);
    if (name === 'BasicGetOk') return result(this.describeDelivery(reply).text, true);
    if (name === 'BasicAck') {
      const { returned } = channel;
      channel.returned = undefined;
      return result(returned ?? 'confirmed', returned === undefined);
    }
    if (name !== `${request.name}Ok`) return undefined;
    return result('messageCount' in fields ? `${fields.messageCount} ready` : 'ok', !request.fields.passive);
  }

  private describe(command: Command): Statement {
    const { name, fields, body } = command;
    const method = methodName(name);
    if (name === 'BasicDeliver' || SETTLEMENT.test(name)) {
      const { queue, text } = this.describeDelivery(command);
      return statementOf(`${method} ${queue}`, text);
    }
    const { queue, destination, exchange, source, routingKey } = fields;
    const template = [method, queue, destination, exchange, source, routingKey].filter(Boolean).join(' ');
    const statement = statementOf(template, printable(body));
    if (fields.passive) return { ...statement, isRead: true, reads: MESSAGES, writes: [] };
    if (name === 'BasicConsume' || name === 'QueueBind') return { ...statement, verb: 'subscribe' };
    return name === 'TxCommit' ? { ...statement, verb: 'commit' } : statement;
  }

  private describeDelivery({ channel, fields, body }: Command): { readonly queue: string; readonly text: string } {
    const { queue = 'unknown delivery', message } =
      this.server.channels.get(channel)?.deliveries.get(fields.deliveryTag) ?? {};
    const flags = (['redelivered', 'multiple', 'requeue'] as const).flatMap((flag) =>
      fields[flag] ? `(${flag})` : [],
    );
    return { queue, text: [message && `#${message.seq}`, ...flags, printable(body)].filter(Boolean).join(' ') };
  }
}

/** The names that the broker generates are random, and would differ in a replay. */
function statementOf(subject: string, detail = ''): Statement {
  const template = subject.replaceAll(/\b(amq\.gen|amq\.rabbitmq\.reply-to)\S+/g, '$1');
  return {
    verb: 'write',
    template,
    text: `${template} ${detail}`.trim(),
    isRead: false,
    canFail: false,
    reads: [],
    writes: MESSAGES,
  };
}

/** For example `publish` and `queue.bind`. */
function methodName(name: string): string {
  return name
    .replace(/^Basic/, '')
    .replace(/\B[A-Z]/, '.$&')
    .toLowerCase();
}
