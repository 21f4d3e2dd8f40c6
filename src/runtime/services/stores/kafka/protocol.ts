/** The scheduling points of Kafka: a produce, a fetch response with records, and a commit of new offsets. */
import type { Statement } from '../../../../kernel/services/statement.ts';
import { printable } from '../../proxy/printable.ts';
import type { Protocol, Request, ServerMessage } from '../../proxy/protocol.ts';
import { firstFrame } from './bytes.ts';
import { errorOf } from './client.ts';
import type { KafkaRequest, Struct } from './codec.ts';
import { type Broker, type Connection, FAILING_TIMEOUT_MS } from './connection.ts';
import { decodeRecords, type KafkaRecord } from './records.ts';
import type { Partition } from './topics.ts';

interface Item {
  readonly partition: Partition;
  readonly text: string;
}

export class KafkaProtocol implements Protocol {
  readonly server: Connection;
  private readonly broker: Broker;
  /** The requests without a response, in order. */
  private readonly pending: { readonly request: KafkaRequest; readonly isHeld: boolean }[] = [];

  constructor(server: Connection, broker: Broker) {
    this.server = server;
    this.broker = broker;
  }

  readRequest(unread: Buffer): Request | undefined {
    const bytes = firstFrame(unread);
    if (bytes === undefined) return undefined;
    const { codec } = this.broker;
    const request = codec.decodeRequest(bytes);
    const { api, body } = request;
    const statement = body && this.describe(api, body);
    const isHeld = statement !== undefined;
    if (body?.Acks === 0) return { bytes, statement, expectsReply: false };
    this.pending.push({ request, isHeld });
    if (!statement?.canFail) return { bytes, statement, expectsReply: isHeld };
    const failing = codec.encodeRequest(request, '', { ...body, TimeoutMs: FAILING_TIMEOUT_MS });
    return { bytes, statement, expectsReply: true, failing: { bytes: failing, expectsReply: true } };
  }

  readMessage(unread: Buffer): ServerMessage | undefined {
    const bytes = firstFrame(unread);
    if (bytes === undefined) return undefined;
    const { length } = bytes;
    const { request, isHeld } = this.pending.shift() ?? {};
    if (request?.body === undefined || !(isHeld || request.api === 'Fetch')) return { length };
    const response = this.broker.codec.decodeResponse(request, bytes);
    if (!isHeld) return { length, ...this.deliveryOf(request.body, response) };
    const error = errorOf(response);
    return { length, result: { text: error ?? 'ok', isError: error !== undefined, hasEffect: error === undefined } };
  }

  private describe(api: string, body: Struct): Statement | undefined {
    const { topics } = this.broker;
    if (api === 'Produce') {
      const items = topics.entriesOf(body.TopicData).map(([partition, { Records }]) => ({
        partition,
        text: decodeRecords(Records).map(recordText).join(', ') || '<compressed>',
      }));
      return { ...statementOf('produce', items), canFail: body.Acks !== 0 };
    }
    // An automatic commit repeats the same offsets forever.
    const items = (api === 'OffsetCommit' ? topics.entriesOf(body.Topics) : []).flatMap(([partition, entry]) => {
      const offset = entry.CommittedOffset - partition.base;
      return offset === (partition.commits.get(body.GroupId) ?? 0)
        ? []
        : { partition, text: `${offset} for ${body.GroupId}` };
    });
    return items.length === 0 ? undefined : statementOf('commit offset', items);
  }

  /** A response has whole batches, so it may begin before the requested offset. */
  private deliveryOf(request: Struct, response: Struct): Pick<ServerMessage, 'statement' | 'onReceived'> {
    const { topics } = this.broker;
    const requested = new Map(topics.entriesOf(request.Topics));
    const items = topics.entriesOf(response.Responses).flatMap(([partition, { Records }]) =>
      decodeRecords(Records)
        .filter(({ offset }) => offset >= (requested.get(partition)?.FetchOffset ?? 0))
        .map((record) => {
          const seq = record.offset - partition.base;
          const mark = partition.records[seq]?.deliveries ? ' (redelivered)' : '';
          return { partition, seq, text: `#${seq}${mark} ${recordText(record)}` };
        }),
    );
    if (items.length === 0) return {};
    this.server.undelivered += 1;
    const onReceived = (): void => {
      this.server.undelivered -= 1;
      for (const { partition, seq } of items) topics.onDelivery(this.server.actor, partition, seq);
    };
    return { statement: statementOf('fetch', items), onReceived };
  }
}

function statementOf(verb: string, items: readonly Item[]): Statement {
  const writes = [...new Set(items.map(({ partition }) => partition.topic))].sort();
  const parts = items.map(({ partition, text }) => `${partition.topic}[${partition.index}] ${text}`);
  return {
    template: `${verb} ${writes.join(', ')}`,
    text: `${verb} ${parts.join('; ')}`,
    verb: 'write',
    isRead: false,
    canFail: false,
    reads: [],
    writes,
  };
}

function recordText({ key, value }: KafkaRecord): string {
  return `${key === null ? '' : `${printable(key)}: `}${value === null ? 'null' : printable(value)}`;
}
