/**
 * Extracts the messages that were sent to and polled from a partitioned log such as Kafka.
 *
 * Jepsen records `[[:send k v]]`, completed as `[[:send k [offset v]]]`, and `[[:poll]]`, completed as `[[:poll {k
 * [[offset v] …]}]]`. Other recorders log the bare message or the client's record:
 * `{"partition":0,"offset":5,"value":"a"}`.
 */

import type { Operation, Value } from '../history.ts';
import { verbOf, verbTable } from '../models/actions.ts';
import { isList, isObject, type JsonObject, sameValue } from '../values.ts';

const VERBS = verbTable({
  send: ['send', 'produce'],
  poll: ['poll', 'consume'],
  txn: ['txn'],
  assign: ['assign'],
  move: ['subscribe', 'unsubscribe', 'seek', 'crash', 'close'],
  other: ['commit', 'debug-topic-partitions'],
});

/** The fields of a client's producer and consumer records. */
const ENVELOPE: ReadonlySet<string> = new Set(['topic', 'partition', 'offset', 'key', 'value', 'timestamp', 'headers']);

export interface Message {
  readonly value: Value;
  /** Undefined if the history does not name the partition. */
  readonly partition: string | undefined;
  readonly offset: number | undefined;
}

export interface LogCall {
  readonly operation: Operation;
  readonly sent: readonly Message[];
  readonly polled: readonly Message[];
  /** Whether the operation polls, regardless of its outcome. */
  readonly isPoll: boolean;
  /** The effect on the consumer's position: `assigned` explicitly, or `moved` by a seek, subscription or crash. */
  readonly position: 'kept' | 'assigned' | 'moved';
}

/** Whether the history contains sends to a log. */
export function isMessageLogHistory(operations: readonly Operation[]): boolean {
  return operations.some(
    ({ f, input }) => f === 'send' || f === 'produce' || (f === 'txn' && microsIn(input) !== undefined),
  );
}

export function readLogCall(operation: Operation): LogCall {
  const verb = verbOf('log', VERBS, operation);
  const position = verb === 'assign' ? 'assigned' : verb === 'move' ? 'moved' : 'kept';
  const base = { operation, position, sent: [], polled: [], isPoll: verb === 'poll' } as const;
  const { input, output, outcome } = operation;
  const invoked = microsIn(input);
  if (invoked !== undefined) {
    const completed = (outcome === 'ok' ? microsIn(output) : undefined) ?? [];
    const isPoll = invoked.some(([f]) => f === 'poll');
    const polled = completed.flatMap(([f, result = null]) => (f === 'poll' ? messagesIn(result, undefined) : []));
    return { ...base, isPoll, sent: invoked.flatMap((micro, index) => sentBy(micro, completed[index])), polled };
  }
  const partition = partitionOf(operation.key);
  if (verb === 'send') return { ...base, sent: [sentMessage(operation, partition)] };
  return verb === 'poll' && outcome === 'ok' ? { ...base, polled: messagesIn(output, partition) } : base;
}

type Micro = readonly Value[];

function microsIn(value: Value): readonly Micro[] | undefined {
  if (!isList(value) || value.length === 0) return undefined;
  const micros = value.filter((micro): micro is Micro => isList(micro) && (micro[0] === 'send' || micro[0] === 'poll'));
  return micros.length === value.length ? micros : undefined;
}

function sentBy([f, key, value = null]: Micro, completed: Micro | undefined): Message[] {
  if (f !== 'send') return [];
  const stored = completed?.[2] ?? null;
  const offset = isList(stored) && sameValue(stored[1] ?? null, value) ? offsetOf(stored[0]) : undefined;
  return [{ value, partition: partitionOf(key), offset }];
}

/** The output of a send is the record's metadata or just its offset. An echo of the message provides neither. */
function sentMessage({ input, output }: Operation, partition: string | undefined): Message {
  const message = messageIn(input, partition);
  if (!isObject(output)) return { ...message, offset: sameValue(input, output) ? undefined : offsetOf(output) };
  return { ...message, partition: topicPartitionOf(output) ?? message.partition, offset: offsetOf(output.offset) };
}

/** Parses a list of messages, a single message, or lists keyed by partition. */
function messagesIn(output: Value, partition: string | undefined): Message[] {
  if (output === null) return [];
  if (isList(output)) return output.map((each) => messageIn(each, partition));
  if (!isObject(output) || isEnvelope(output) || !Object.values(output).every(isList)) {
    return [messageIn(output, partition)];
  }
  return Object.entries(output).flatMap(([name, all]) => {
    if (!isList(all)) return [];
    return all.map((each) => {
      if (!isList(each) || each.length !== 2) return messageIn(each, name);
      return { value: each[1] ?? null, partition: name, offset: offsetOf(each[0]) };
    });
  });
}

function messageIn(value: Value, partition: string | undefined): Message {
  if (!isObject(value) || !isEnvelope(value)) return { value, partition, offset: undefined };
  return {
    value: value.value ?? null,
    partition: topicPartitionOf(value) ?? partition,
    offset: offsetOf(value.offset),
  };
}

function isEnvelope(fields: JsonObject): boolean {
  return Object.hasOwn(fields, 'value') && Object.keys(fields).every((name) => ENVELOPE.has(name));
}

function topicPartitionOf({ topic, partition }: JsonObject): string | undefined {
  const names = [topic, partition].flatMap((each) => partitionOf(each) ?? []);
  return names.length === 0 ? undefined : names.join('-');
}

function partitionOf(name: Value | undefined): string | undefined {
  return typeof name === 'string' || typeof name === 'number' ? String(name) : undefined;
}

/** Some clients return offsets as strings to avoid rounding. */
function offsetOf(offset: Value | undefined): number | undefined {
  if (typeof offset === 'string' && /^\d+$/.test(offset)) return Number(offset);
  return typeof offset === 'number' && Number.isSafeInteger(offset) && offset >= 0 ? offset : undefined;
}
