import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide } from '../timeout-guide.ts';

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    names: ['quorum-queue', 'quorum-queues'],
    fact: fact(
      'https://github.com/rabbitmq/ra/blob/main/docs/internals/INTERNALS.md',
      'A RabbitMQ quorum queue elects a leader as soon as the connection to the old one closes or its adaptive failure detector suspects the node, which is usually well before net_ticktime (60 s).',
    ),
  },
  {
    words: ['client', 'clients', 'consumer', 'consumers', 'connection', 'connections', 'heartbeat', 'heartbeats'],
    names: ['pika', 'kombu', 'amqp', 'amqplib'],
    fact: fact(
      'https://www.rabbitmq.com/docs/heartbeats',
      'RabbitMQ closes a client connection that is silent for longer than the negotiated heartbeat timeout (60 s).',
    ),
  },
];
