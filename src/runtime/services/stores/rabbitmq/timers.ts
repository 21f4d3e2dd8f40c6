/**
 * The broker's deadlines on the virtual clock: message TTLs, the consumer timeout and missed heartbeats. A deadline that
 * the broker does not enforce when it is due is reported as unsupported.
 */
import type { StoreTimer } from '../store.ts';
import type { Connection } from './connection.ts';
import type { Message } from './message-log.ts';
import type { ManagedBroker } from './rewind.ts';
import type { Topology } from './topology.ts';

/** The broker's clock runs slightly ahead, and it requires a deadline to be exceeded. */
const MARGIN_MS = 2;
/** RabbitMQ's default. */
const CONSUMER_TIMEOUT_MS = 1_800_000;

export function brokerTimers(broker: ManagedBroker): StoreTimer[] {
  const ready = broker.log.messages.filter(({ state }) => state === 'ready');
  // Only the message at the head of a queue expires.
  const heads = new Map(ready.toReversed().map((message) => [message.queue, message]));
  return [
    ...[...broker.connections].flatMap((connection) => connectionTimers(connection, broker.topology)),
    ...[...heads.values()].map((message) => expiryTimer(broker, message)),
  ];
}

function connectionTimers(connection: Connection, topology: Topology): StoreTimer[] {
  const consumerTimeouts = [...connection.channels].flatMap(([number, { deliveries }]) => {
    const { queue, message } = [...deliveries.values()].find(({ isAutoAck }) => !isAutoAck) ?? {};
    if (queue === undefined || message === undefined) return [];
    const timeoutMs = Number(topology.argumentOf(queue, 'x-consumer-timeout') ?? CONSUMER_TIMEOUT_MS);
    return { atMs: message.sinceMs + timeoutMs, fire: () => connection.timeOutChannel(number) };
  });
  return [{ atMs: connection.timeoutAtMs, fire: () => connection.timeOut() }, ...consumerTimeouts];
}

function expiryTimer(broker: ManagedBroker, message: Message): StoreTimer {
  const { topology } = broker;
  const { queue, sinceMs, expiresMs } = message;
  // Clients set x-expires on their auto-delete reply queues only as a cleanup.
  const unusedMs = topology.queue(queue)?.autoDelete ? undefined : topology.argumentOf(queue, 'x-expires');
  const deletedMs = sinceMs + Number(unusedMs ?? Infinity);
  const fire = async (): Promise<void> => {
    await broker.agent.call('expire');
    await broker.refresh();
    const name = deletedMs < expiresMs ? 'x-expires' : 'message TTL';
    if (message.state === 'ready') broker.onUnsupported(`a real-time timer (the ${name} of the queue ${queue})`);
  };
  return { atMs: Math.min(deletedMs, expiresMs) + MARGIN_MS, fire };
}
