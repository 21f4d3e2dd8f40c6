/**
 * What a partitioned log such as Kafka's promises: an acknowledged message stays, once and in order within its
 * partition. Consumers may read again what they have read, and start anywhere.
 *
 * So a message is lost when nobody polled it, although one consumer read on from before it to behind it. Which came
 * first is told by offsets, or else by sends that did not overlap. What a recording leaves open is a doubt, not a
 * fault.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import type { Operation, Value } from '../history.ts';
import { lineOf, show } from '../values.ts';
import { type Exchange, type Message, readExchange } from './read-messages.ts';

export type FaultKind = 'unwritten-read' | 'aborted-read' | 'lost' | 'duplicate' | 'inconsistent-offsets' | 'reordered';

export interface Fault {
  readonly kind: FaultKind;
  readonly text: string;
  readonly operations: readonly Operation[];
  /** Why it may be none. */
  readonly doubt?: string;
}

export interface MessageFaults {
  readonly acknowledged: number;
  readonly polled: number;
  readonly faults: readonly Fault[];
  /** Acknowledged messages behind which nobody read. */
  readonly unread: readonly Operation[];
}

interface Stored {
  readonly value: Value;
  partition: string | undefined;
  readonly sends: Operation[];
  readonly offsets: Set<number>;
  readonly polls: Operation[];
}

/** What one consumer read of a partition without being placed anew. */
interface Stretch {
  readonly isAssigned: boolean;
  readonly read: { readonly message: Stored; readonly operation: Operation }[];
}

const NO_PARTITION = 'the recording does not name partitions, and only within one is there an order';

export function findMessageFaults(operations: readonly Operation[], hasRealTime: boolean): MessageFaults {
  const exchanges = operations.map(readExchange);
  const log = new Log(exchanges);
  const stretches = stretchesOf(exchanges, log);
  const messages = log.messages.filter(({ sends }) => sends.some(({ outcome }) => outcome === 'ok'));
  const openPoll = exchanges.find(({ isPoll, operation }) => isPoll && operation.outcome === 'open')?.operation;
  const isBefore = (a: Stored, b: Stored): boolean => comesBefore(a, b, hasRealTime);
  const unread: Operation[] = [];
  const faults: Fault[] = [...log.strangers, ...log.messages.flatMap(duplicateOf), ...overwritten(log.messages)];
  const passedBy = passing(stretches, hasRealTime);
  for (const message of messages) {
    if (message.polls.length > 0) continue;
    const sends = message.sends.filter(({ outcome }) => outcome === 'ok');
    const passed = passedBy(message);
    if (passed === undefined) unread.push(...sends.slice(0, 1));
    else faults.push({ ...lossOf(message, sends), ...doubtAbout(message, passed.isAssigned ? undefined : openPoll) });
  }
  for (const stretch of stretches) faults.push(...disorderIn(stretch, isBefore));
  return { acknowledged: messages.length, polled: log.polled, faults, unread };
}

/** All messages, by what was sent. A number that comes back as text is the same message. */
class Log {
  readonly strangers: Fault[] = [];
  readonly #byValue = new Map<string, Stored[]>();
  polled = 0;

  constructor(exchanges: readonly Exchange[]) {
    for (const { sent, operation } of exchanges) for (const message of sent) this.#send(message, operation);
    for (const { polled, operation } of exchanges) for (const message of polled) this.#poll(message, operation);
  }

  get messages(): readonly Stored[] {
    return [...this.#byValue.values()].flat();
  }

  /** Where a value was sent once, it is that message, whatever the consumer calls the partition. */
  find({ value, partition }: Message): Stored | undefined {
    const all = this.#byValue.get(show(value)) ?? [];
    return all.find((each) => each.partition === partition) ?? all[0];
  }

  #send(message: Message, operation: Operation): void {
    const { value, partition, offset } = message;
    const name = show(value);
    const all = this.#byValue.get(name) ?? [];
    let stored = all.find((each) => each.partition === partition);
    if (stored === undefined) {
      stored = { value, partition, sends: [], offsets: new Set(), polls: [] };
      this.#byValue.set(name, [...all, stored]);
    }
    stored.sends.push(operation);
    if (offset !== undefined && operation.outcome === 'ok') stored.offsets.add(offset);
  }

  #poll(message: Message, operation: Operation): void {
    this.polled += 1;
    const stored = this.find(message);
    const line = lineOf(operation);
    if (stored === undefined) {
      const text = `line ${line} returned ${show(message.value)}, which nobody sent`;
      this.strangers.push({ kind: 'unwritten-read', text, operations: [operation] });
      return;
    }
    const [send] = stored.sends;
    if (send !== undefined && stored.polls.length === 0 && stored.sends.every(({ outcome }) => outcome === 'failed')) {
      const text = `line ${line} returned ${show(message.value)}, although sending it failed in line ${send.invokedLine}`;
      this.strangers.push({ kind: 'aborted-read', text, operations: [send, operation] });
    }
    stored.partition ??= message.partition;
    stored.polls.push(operation);
    if (message.offset !== undefined) stored.offsets.add(message.offset);
  }
}

function stretchesOf(exchanges: readonly Exchange[], log: Log): readonly Stretch[] {
  const all: Stretch[] = [];
  const current = new Map<number, { readonly isAssigned: boolean; readonly byPartition: Map<string, Stretch> }>();
  for (const { operation, polled, position } of exchanges) {
    const { process } = operation;
    const known = current.get(process);
    const consumer =
      position === 'kept' && known !== undefined
        ? known
        : { isAssigned: position === 'assigned', byPartition: new Map<string, Stretch>() };
    current.set(process, consumer);
    for (const each of polled) {
      const message = log.find(each);
      if (message === undefined) continue;
      const name = message.partition ?? '';
      let stretch = consumer.byPartition.get(name);
      if (stretch === undefined) {
        stretch = { isAssigned: consumer.isAssigned, read: [] };
        consumer.byPartition.set(name, stretch);
        all.push(stretch);
      }
      stretch.read.push({ message, operation });
    }
  }
  return all;
}

/** When it was sent, however often. */
function timesOf({ sends }: Stored): { readonly from: number; readonly to: number } {
  const from = sends.reduce((least, { invoked }) => Math.min(least, invoked), Infinity);
  return { from, to: sends.reduce((most, { completed }) => Math.max(most, completed), -Infinity) };
}

function comesBefore(a: Stored, b: Stored, hasRealTime: boolean): boolean {
  const [first] = [...a.offsets];
  const [second] = [...b.offsets];
  if (first !== undefined && second !== undefined) return Math.max(...a.offsets) < Math.min(...b.offsets);
  return hasRealTime && timesOf(a).to < timesOf(b).from;
}

/** Finds the stretch that read on from before a message to behind it, an assigned one if there is any. */
function passing(stretches: readonly Stretch[], hasRealTime: boolean): (message: Stored) => Stretch | undefined {
  const known = stretches.map((stretch) => {
    const offsets = { least: Infinity, most: -Infinity };
    const times = { least: Infinity, most: -Infinity };
    for (const { message } of stretch.read) {
      const { from, to } = timesOf(message);
      widen(times, to, from);
      for (const offset of message.offsets) widen(offsets, offset, offset);
    }
    return { stretch, offsets, times };
  });
  const ranges = groupBy(known, ({ stretch }) => stretch.read[0]?.message.partition ?? '');
  return (message) => {
    const { from, to } = timesOf(message);
    const [offset] = message.offsets;
    const inPartition = ranges.get(message.partition ?? '') ?? [];
    const passed = inPartition.filter(({ offsets, times }) => {
      if (offset !== undefined && offsets.least < Infinity) return offsets.least < offset && offset < offsets.most;
      return hasRealTime && times.least < from && to < times.most;
    });
    return (passed.find(({ stretch }) => stretch.isAssigned) ?? passed[0])?.stretch;
  };
}

interface Range {
  least: number;
  most: number;
}

function widen(range: Range, least: number, most: number): void {
  range.least = Math.min(range.least, least);
  range.most = Math.max(range.most, most);
}

function lossOf({ value }: Stored, sends: readonly Operation[]): Fault {
  const text = `message ${show(value)} was acknowledged in line ${lineOf(sends[0])} and never polled, although later messages were`;
  return { kind: 'lost', text, operations: sends };
}

function doubtAbout({ partition }: Stored, openPoll: Operation | undefined): Pick<Fault, 'doubt'> {
  if (partition === undefined) return { doubt: NO_PARTITION };
  return openPoll === undefined
    ? {}
    : { doubt: `the poll in line ${openPoll.invokedLine} was never answered and may have taken it` };
}

function duplicateOf({ value, sends, offsets, polls, partition }: Stored): Fault[] {
  const times = sends.filter(({ outcome }) => outcome !== 'failed').length;
  if (times === 0) return [];
  const sent = `message ${show(value)} was sent ${times === 1 ? 'once' : `${times} times`}`;
  if (offsets.size > times) {
    const text = `${sent} and stored at offsets ${[...offsets].sort((a, b) => a - b).join(', ')}`;
    const operations = [...new Set([...sends, ...polls])];
    return [{ kind: 'duplicate', text, operations, ...(partition === undefined && { doubt: NO_PARTITION }) }];
  }
  if (offsets.size > 0) return [];
  const copies = [...groupBy(polls, (poll) => poll).values()].find(({ length }) => length > times);
  const [twice] = copies ?? [];
  if (copies !== undefined && twice !== undefined) {
    const text = `${sent}, and the poll in line ${lineOf(twice)} returned it ${copies.length} times`;
    return [{ kind: 'duplicate', text, operations: [...sends, twice] }];
  }
  const consumer = [...groupBy(polls, ({ process }) => process).values()].find(({ length }) => length > times);
  const [first, again] = consumer ?? [];
  if (first === undefined || again === undefined) return [];
  const text = `${sent}, and one consumer got it in lines ${lineOf(first)} and ${lineOf(again)}`;
  const doubt = 'without offsets, a second copy looks like a message that is delivered again';
  return [{ kind: 'duplicate', text, operations: [...sends, first, again], doubt }];
}

/** Two messages at one offset: the later one took the place of the other. */
function overwritten(messages: readonly Stored[]): Fault[] {
  const byPlace = new Map<string, Stored>();
  return messages.flatMap((message) =>
    [...message.offsets].flatMap((offset): Fault[] => {
      const place = JSON.stringify([message.partition, offset]);
      const other = byPlace.get(place);
      if (other === undefined) {
        byPlace.set(place, message);
        return [];
      }
      const where = message.partition === undefined ? '' : ` of partition ${message.partition}`;
      const text = `messages ${show(other.value)} and ${show(message.value)} are both at offset ${offset}${where}`;
      const operations = [...other.sends, ...message.sends];
      const doubt = message.partition === undefined && { doubt: NO_PARTITION };
      return [{ kind: 'inconsistent-offsets', text, operations, ...doubt }];
    }),
  );
}

/**
 * A consumer that goes back reads everything again from there. One that gets an earlier message for the first time and
 * then goes on behind the later one got them in the wrong order.
 */
function disorderIn({ read }: Stretch, isBefore: (a: Stored, b: Stored) => boolean): Fault[] {
  const seen = new Set<Stored>();
  let latest: Stretch['read'][number] | undefined;
  let waiting: Fault | undefined;
  for (const each of read) {
    const { message, operation } = each;
    if (message === latest?.message) waiting = undefined;
    if (latest === undefined || isBefore(latest.message, message)) {
      if (waiting !== undefined) return [waiting];
      latest = each;
    } else if (!seen.has(message) && isBefore(message, latest.message)) {
      const fault = disorder(latest, each);
      if (latest.operation === operation || fault.doubt !== undefined) return [fault];
      waiting ??= fault;
    }
    seen.add(message);
  }
  return waiting === undefined ? [] : [{ ...waiting, doubt: 'the consumer may have gone back' }];
}

function disorder(later: Stretch['read'][number], earlier: Stretch['read'][number]): Fault {
  const a = earlier.message;
  const b = later.message;
  return {
    kind: 'reordered',
    text: `message ${show(b.value)} was polled in line ${lineOf(later.operation)} before ${show(a.value)}, which is the earlier one`,
    operations: [...new Set([...a.sends, ...b.sends, later.operation, earlier.operation])],
    ...(a.partition === undefined && { doubt: NO_PARTITION }),
  };
}
