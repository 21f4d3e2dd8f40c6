/**
 * The rows of `quorate.messages`: one per message and queue. AMQP gives a message no identity, so an event belongs to
 * the oldest message of its queue with the same body.
 */
import type { Row } from '../../../../kernel/services/testbed.ts';
import { bodyValue } from '../../proxy/printable.ts';
import type { Command } from './commands.ts';
import type { Topology } from './topology.ts';

export interface Message {
  /** The number of the publish, which its copies in several queues share. */
  readonly seq: number;
  readonly actor: string | null;
  readonly publish: Command;
  readonly queue: string | null;
  /** The time of day at which its time to live ends, or Infinity. */
  readonly expiresMs: number;
  state: 'unroutable' | 'ready' | 'delivered' | 'acknowledged' | 'rejected' | 'dead-lettered' | 'dropped';
  /** The time of day at which it was last enqueued or delivered. */
  sinceMs: number;
  consumer: string | null;
  deliveries: number;
}

export class MessageLog {
  messages: Message[] = [];
  private published = 0;
  /** The messages that the broker is about to route. */
  private routing: Message[] = [];
  private readonly topology: Topology;
  private readonly wallMs: () => number;

  constructor(topology: Topology, wallMs: () => number) {
    this.topology = topology;
    this.wallMs = wallMs;
  }

  /** The messages that are still in a queue. */
  get pending(): Message[] {
    return this.messages.filter(({ state }) => state === 'ready' || state === 'delivered');
  }

  /** Forgets all but the `kept` messages, and numbers those from 1. */
  reset(kept: readonly Message[] = []): void {
    const numbers = [...new Set(kept.map(({ seq }) => seq))];
    this.messages = kept.map((message) => Object.assign(message, { seq: 1 + numbers.indexOf(message.seq) }));
    this.published = numbers.length;
    this.routing = [];
  }

  onPublished(actor: string | null, publish: Command): void {
    const message = this.copyOf({ seq: ++this.published, actor, publish }, null);
    this.messages.push(message);
    this.routing.push(message);
  }

  onRouted(queues: readonly string[], body: Buffer): void {
    const hasBody = ({ publish }: Message): boolean => publish.body.equals(body);
    const origin = this.routing.findLast(hasBody) ?? this.messages.findLast(hasBody);
    this.routing = this.routing.filter((each) => each !== origin);
    if (origin === undefined || queues.length === 0) return;
    const isFirst = origin.queue === null;
    if (isFirst) this.messages.splice(this.messages.lastIndexOf(origin), 1);
    // A quorum queue with the strategy at-least-once routes its dead letters without the traced call.
    else if (origin.state === 'rejected') origin.state = 'dead-lettered';
    // Dead-lettering removes the expiration of a message.
    const ttlMs = Number((isFirst ? origin.publish.properties.expiration : undefined) ?? Infinity);
    this.messages.push(...queues.map((queue) => this.copyOf(origin, queue, ttlMs)));
  }

  onDeadLettered(queue: string, body: Buffer): void {
    const message = this.find(queue, body, 'rejected') ?? this.find(queue, body, 'ready');
    if (message === undefined) return;
    message.state = 'dead-lettered';
    this.routing.push(message);
  }

  /** A direct reply passes through no queue. */
  onDelivered(consumer: string | null, queue: string, { body }: Command): Message | undefined {
    const message =
      this.find(queue, body, 'ready') ??
      this.messages.findLast(({ publish }) => publish.fields.routingKey.startsWith(queue) && publish.body.equals(body));
    const update = { state: 'delivered', consumer, queue, sinceMs: this.wallMs() } as const;
    return message && Object.assign(message, update, { deliveries: message.deliveries + 1 });
  }

  /** Marks the messages that left a queue without an event: by expiry, a limit, a purge or its deletion. */
  reconcile(depths: ReadonlyMap<string, number>): void {
    const ready = this.messages.filter(({ state }) => state === 'ready');
    for (const queue of new Set(ready.map((message) => message.queue ?? ''))) {
      const own = ready.filter((message) => message.queue === queue);
      if (String(this.topology.argumentOf(queue, 'x-overflow')).startsWith('reject')) own.reverse();
      for (const message of own.slice(0, Math.max(0, own.length - (depths.get(queue) ?? 0)))) message.state = 'dropped';
    }
  }

  rows(): Row[] {
    return this.messages.map(({ seq, actor, publish, queue, state, consumer, deliveries, expiresMs }) => {
      const { headers = {}, ...properties } = JSON.parse(JSON.stringify(publish.properties)) as Row;
      const { fields, body } = publish;
      return {
        seq,
        actor,
        exchange: fields.exchange,
        routing_key: fields.routingKey,
        queue,
        state,
        consumer,
        deliveries,
        ttl_ms: expiresMs === Infinity ? null : Math.max(0, expiresMs - this.wallMs()),
        headers,
        properties,
        body: bodyValue(body),
        location: `${queue ?? fields.routingKey} (${state})`,
      };
    });
  }

  private find(queue: string, body: Buffer, state: Message['state']): Message | undefined {
    return this.messages.find((each) => each.state === state && each.queue === queue && each.publish.body.equals(body));
  }

  private copyOf(
    { seq, actor, publish }: Pick<Message, 'seq' | 'actor' | 'publish'>,
    queue: string | null,
    ttlMs = Infinity,
  ): Message {
    const sinceMs = this.wallMs();
    const expiresMs = sinceMs + Math.min(ttlMs, Number(this.topology.argumentOf(queue, 'x-message-ttl') ?? Infinity));
    const state = queue === null ? 'unroutable' : 'ready';
    return { seq, actor, publish, queue, expiresMs, state, sinceMs, consumer: null, deliveries: 0 };
  }
}
