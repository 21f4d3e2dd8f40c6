/**
 * The messages that producers sent to a partitioned log such as Kafka's, and that consumers polled.
 *
 * Jepsen writes `[[:send k v]]`, answered with `[[:send k [offset v]]]`, and `[[:poll]]`, answered with
 * `[[:poll {k [[offset v] …]}]]`. Other recorders write down the message, or what their client returned for it:
 * `{"partition":0,"offset":5,"value":"a"}`.
 */

import type { Operation, Value } from '../history.ts';
import { verbOf, verbTable } from '../models/fit.ts';
import { isList, isObject, type Members, sameValue } from '../values.ts';

const VERBS = verbTable({
  send: ['send', 'produce'],
  poll: ['poll', 'consume'],
  txn: ['txn'],
  assign: ['assign'],
  move: ['subscribe', 'unsubscribe', 'seek', 'crash', 'close'],
  other: ['commit', 'debug-topic-partitions'],
});

/** Of what clients return for a message, or are given to send. */
const ENVELOPE: ReadonlySet<string> = new Set(['topic', 'partition', 'offset', 'key', 'value', 'timestamp', 'headers']);

export interface Message {
  readonly value: Value;
  /** Undefined where the recording does not name it. */
  readonly partition: string | undefined;
  readonly offset: number | undefined;
}

export interface Exchange {
  readonly operation: Operation;
  readonly sent: readonly Message[];
  readonly polled: readonly Message[];
  /** Whether it asked for messages, answered or not. */
  readonly isPoll: boolean;
  /** Where the consumer reads next: `assigned` by itself, or `moved` by what may be anybody. */
  readonly position: 'kept' | 'assigned' | 'moved';
}

/** Whether the operations are those of producers, and perhaps consumers, of a log. */
export function isOfMessages(operations: readonly Operation[]): boolean {
  return operations.some(
    ({ f, input }) => f === 'send' || f === 'produce' || (f === 'txn' && microsIn(input) !== undefined),
  );
}

export function readExchange(operation: Operation): Exchange {
  const verb = verbOf('log', VERBS, operation);
  const position = verb === 'assign' ? 'assigned' : verb === 'move' ? 'moved' : 'kept';
  const base = { operation, position, sent: [], polled: [], isPoll: verb === 'poll' } as const;
  const { input, output, outcome } = operation;
  const asked = microsIn(input);
  if (asked !== undefined) {
    const answered = (outcome === 'ok' ? microsIn(output) : undefined) ?? [];
    const isPoll = asked.some(([f]) => f === 'poll');
    const polled = answered.flatMap(([f, result = null]) => (f === 'poll' ? messagesIn(result, undefined) : []));
    return { ...base, isPoll, sent: asked.flatMap((micro, index) => sentBy(micro, answered[index])), polled };
  }
  const partition = partitionOf(operation.key);
  if (verb === 'send') return { ...base, sent: [sentAlone(operation, partition)] };
  return verb === 'poll' && outcome === 'ok' ? { ...base, polled: messagesIn(output, partition) } : base;
}

type Micro = readonly Value[];

function microsIn(value: Value): readonly Micro[] | undefined {
  if (!isList(value) || value.length === 0) return undefined;
  const micros = value.filter((micro): micro is Micro => isList(micro) && (micro[0] === 'send' || micro[0] === 'poll'));
  return micros.length === value.length ? micros : undefined;
}

function sentBy([f, key, value = null]: Micro, answered: Micro | undefined): Message[] {
  if (f !== 'send') return [];
  const stored = answered?.[2] ?? null;
  const offset = isList(stored) && sameValue(stored[1] ?? null, value) ? offsetOf(stored[0]) : undefined;
  return [{ value, partition: partitionOf(key), offset }];
}

/**
 * A client returns where the message was stored, or just its offset; a recorder that repeats the message says neither.
 */
function sentAlone({ input, output }: Operation, partition: string | undefined): Message {
  const given = messageIn(input, partition);
  if (!isObject(output)) return { ...given, offset: sameValue(input, output) ? undefined : offsetOf(output) };
  return { ...given, partition: placeIn(output) ?? given.partition, offset: offsetOf(output.offset) };
}

/** A list of messages, one alone, or lists by partition. */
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
  return { value: value.value ?? null, partition: placeIn(value) ?? partition, offset: offsetOf(value.offset) };
}

function isEnvelope(members: Members): boolean {
  return Object.hasOwn(members, 'value') && Object.keys(members).every((name) => ENVELOPE.has(name));
}

function placeIn({ topic, partition }: Members): string | undefined {
  const names = [topic, partition].flatMap((each) => partitionOf(each) ?? []);
  return names.length === 0 ? undefined : names.join('-');
}

function partitionOf(name: Value | undefined): string | undefined {
  return typeof name === 'string' || typeof name === 'number' ? String(name) : undefined;
}

/** Clients return offsets as text where numbers would round them. */
function offsetOf(offset: Value | undefined): number | undefined {
  if (typeof offset === 'string' && /^\d+$/.test(offset)) return Number(offset);
  return typeof offset === 'number' && Number.isSafeInteger(offset) && offset >= 0 ? offset : undefined;
}
