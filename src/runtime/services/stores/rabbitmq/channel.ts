/** Follows one AMQP channel as the broker sees it, and records its commands in the message log and the topology. */
import { type Command, type Fields, isSynchronous } from './commands.ts';
import type { Message, MessageLog } from './message-log.ts';
import type { Declaration, Topology } from './topology.ts';

/** The broker rejects every message for this queue, which gives the fault `error` a real `basic.nack`. */
export const FULL_QUEUE = 'quorate.full';

export interface BrokerState {
  readonly log: MessageLog;
  readonly topology: Topology;
}

export interface Delivery {
  readonly queue: string;
  readonly message: Message | undefined;
  readonly isAutoAck: boolean;
}

export class Channel {
  /** The arguments of each `basic.consume` by consumer tag, with the prefetch count at that time. */
  readonly consumers = new Map<string, Fields>();
  /** The unacknowledged deliveries by delivery tag. */
  readonly deliveries = new Map<number, Delivery>();
  prefetchCount = 0;
  private readonly actor: string | null;
  private readonly state: BrokerState;
  private readonly calls: Command[] = [];
  /** Present in confirm mode. */
  private confirms: { published: number; pending: number[] } | undefined;
  /** Present in transaction mode. */
  private uncommitted: Command[] | undefined;
  /** An empty queue name refers to this one. */
  private lastQueue = '';

  constructor(actor: string | null, state: BrokerState) {
    this.actor = actor;
    this.state = state;
  }

  get awaitsBroker(): boolean {
    return this.calls.length > 0 || Boolean(this.confirms?.pending.length);
  }

  onClientCommand(command: Command): void {
    const { name, fields } = command;
    if (isSynchronous(command)) this.calls.push(command);
    else if (fields.nowait) this.onAccepted(command, fields);
    else if (this.uncommitted) this.uncommitted.push(command);
    else this.apply(command);
    if (name === 'ConfirmSelect') this.confirms ??= { published: 0, pending: [] };
    if (name === 'TxCommit') for (const each of this.uncommitted ?? []) this.apply(each);
    if (name.startsWith('Tx')) this.uncommitted = [];
    if (name === 'ChannelClose' || name.startsWith('BasicRecover')) this.requeue();
  }

  onBrokerCommand(command: Command): void {
    const { name, fields } = command;
    const call = /Ok$|Empty$/.test(name) ? this.calls.shift() : undefined;
    if (call !== undefined) this.onAccepted(call, fields);
    if (name === 'BasicGetOk') this.onDelivery(command, call?.fields);
    if (name === 'BasicDeliver') this.onDelivery(command, this.consumers.get(fields.consumerTag));
    if (name === 'BasicCancel') this.consumers.delete(fields.consumerTag);
    if (this.confirms && (name === 'BasicAck' || name === 'BasicNack'))
      this.confirms.pending = this.confirms.pending.filter((tag) => !covers(fields, tag));
  }

  /** An automatic acknowledgment counts once the client has the message, which is lost if the connection closes first. */
  onReceived(deliveryTag: number): void {
    if (this.deliveries.get(deliveryTag)?.isAutoAck) this.settle(deliveryTag, 'acknowledged');
  }

  requeue(): void {
    for (const [tag, { isAutoAck }] of this.deliveries) this.settle(tag, isAutoAck ? 'dropped' : 'ready');
  }

  private apply(command: Command): void {
    const { name, fields } = command;
    if (name === 'BasicPublish') {
      this.confirms?.pending.push(++this.confirms.published);
      if (fields.routingKey !== FULL_QUEUE) this.state.log.onPublished(this.actor, command);
    }
    const state = name === 'BasicAck' ? 'acknowledged' : fields.requeue ? 'ready' : 'rejected';
    for (const tag of this.deliveries.keys()) if (covers(fields, tag)) this.settle(tag, state);
  }

  /** The reply has the names that the broker generated. */
  private onAccepted({ name, fields: sent }: Declaration, reply: Fields): void {
    if (name === 'QueueDeclare') this.lastQueue = reply.queue;
    const fields = sent.queue === '' ? { ...sent, queue: this.lastQueue } : sent;
    const { consumerTag } = reply;
    if (name === 'BasicQos' && !fields.global) this.prefetchCount = fields.prefetchCount;
    if (name === 'BasicConsume')
      this.consumers.set(consumerTag, { ...fields, consumerTag, prefetchCount: this.prefetchCount });
    if (name === 'BasicCancel') this.consumers.delete(consumerTag);
    if (fields.queue !== FULL_QUEUE) this.state.topology.apply({ name, fields });
  }

  private onDelivery(command: Command, source: Fields | undefined): void {
    const queue = source?.queue || this.lastQueue;
    const message = this.state.log.onDelivered(this.actor, queue, command);
    this.deliveries.set(command.fields.deliveryTag, { queue, message, isAutoAck: source?.noAck === true });
    // No proxy holds the deliveries to a seed or check command.
    if (this.actor === null) this.onReceived(command.fields.deliveryTag);
  }

  private settle(tag: number, state: Message['state']): void {
    const message = this.deliveries.get(tag)?.message;
    if (message !== undefined) message.state = state;
    this.deliveries.delete(tag);
  }
}

function covers({ deliveryTag, multiple }: Fields, tag: number): boolean {
  return tag === deliveryTag || (multiple && (deliveryTag === 0 || tag < deliveryTag));
}
