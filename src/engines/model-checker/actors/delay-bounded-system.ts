/**
 * Delay-bounded scheduling for actor systems (M. Emmi, S. Qadeer, Z. Rakamaric, POPL 2011). Messages are delivered
 * immediately in send order, followed by the messages that they trigger, and nothing else happens until the queue is
 * empty. A timeout or request and all its consequences therefore produce one path instead of every interleaving. A
 * bounded number of steps may delay their messages, which are then delivered at any later time, or never.
 *
 * Every path is also a path of the unbounded system, so violations are real. Each additional delayed step multiplies
 * the state count, and a bound equal to the path length covers every schedule. A property that holds within the bound
 * may be violated beyond it.
 *
 * A state is a state of the unbounded system, followed by the id of the delivery queue and the number of delayed steps.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { ByteReader, ByteWriter } from '../explore/checkpoint-codec.ts';
import { Successors } from '../successors.ts';
import type { ActionDescription, StateDescription, SystemProperty, TransitionSystem } from '../transition-system.ts';
import type { ActorSystem } from './actor-system.ts';
import { Interner } from './interner.ts';

/** Pending immediate deliveries, each encoded as `input * actors + receiver`. */
type DeliveryQueue = readonly number[];

const EMPTY: DeliveryQueue = [];

export class DelayBoundedSystem implements TransitionSystem {
  readonly width: number;
  readonly properties: readonly SystemProperty[];
  readonly isWithinBoundary?: (words: Int32Array, at: number) => boolean;
  private readonly base: ActorSystem;
  private readonly lateStepsMax: number;
  private readonly actors: number;
  private readonly queues = new Interner<DeliveryQueue>((messages) => messages.join());
  private readonly results: Successors;

  constructor(base: ActorSystem, lateStepsMax: number) {
    this.base = base;
    this.lateStepsMax = lateStepsMax;
    this.actors = base.model.names.length;
    this.width = base.width + 2;
    this.results = new Successors(base.width);
    this.properties = base.properties.map(overBaseActions);
    if (base.isWithinBoundary !== undefined) this.isWithinBoundary = base.isWithinBoundary;
    this.queues.intern(EMPTY);
  }

  initial(into: Successors): void {
    const { base, results, actors } = this;
    results.clear();
    base.initial(results);
    if (results.count === 0) return;
    const sent = base.model.names.flatMap((_, to) =>
      base.inboxes.inputsOf(results.words[actors + 1 + to] as number).map((input) => input * actors + to),
    );
    const row = new Int32Array(this.width);
    this.appendSuccessors(row, 0, 0, EMPTY, sent, into);
  }

  expand(words: Int32Array, at: number, into: Successors): void {
    const { base, results, actors } = this;
    const [first, ...rest] = this.queues.values[words[at + base.width] as number] as DeliveryQueue;
    results.clear();
    if (first === undefined) base.expand(words, at, results);
    else base.deliver(words, at, first % actors, Math.floor(first / actors), results);
    invariant(first === undefined || results.count > 0, 'the head of the delivery queue must be deliverable');
    for (let index = 0; index < results.count; index++)
      this.appendSuccessors(words, at, index, rest, this.sentBy(results.actions[index] as number), into);
  }

  /** Whether an immediate delivery is pending. */
  hasForcedStep(words: Int32Array, at: number): boolean {
    return words[at + this.base.width] !== 0;
  }

  isAlreadyChecked(words: Int32Array, at: number): boolean {
    return this.base.isAlreadyChecked(words, at);
  }

  fairnessClass(words: Int32Array, at: number, action: number): number {
    return this.base.fairnessClass(words, at, baseAction(action));
  }

  tableBytes(): number {
    return this.base.tableBytes() + this.queues.bytes;
  }

  saveTables(into: ByteWriter): void {
    this.base.saveTables(into);
    into.json(this.queues.values);
  }

  restoreTables(from: ByteReader): void {
    this.base.restoreTables(from);
    for (const queue of from.json() as readonly DeliveryQueue[]) this.queues.intern(queue);
  }

  describeState(words: Int32Array, at: number): StateDescription {
    return this.base.describeState(words, at);
  }

  describeAction(words: Int32Array, at: number, action: number): ActionDescription {
    const described = this.base.describeAction(words, at, baseAction(action));
    return isLate(action) ? { ...described, text: `${described.text}; its messages are delayed` } : described;
  }

  /**
   * Appends a successor of the base system with its messages queued for immediate delivery. If the bound allows, also
   * appends a copy in which they are delayed.
   */
  private appendSuccessors(
    words: Int32Array,
    at: number,
    index: number,
    waiting: DeliveryQueue,
    sent: DeliveryQueue,
    into: Successors,
  ): void {
    const { results, lateStepsMax } = this;
    const { width } = results;
    const action = results.actions[index] as number;
    const late = words[at + width + 1] as number;
    this.keep(index, [...waiting, ...sent], late, action, into);
    if (sent.length > 0 && late < lateStepsMax) this.keep(index, waiting, late + 1, lateAction(action), into);
  }

  private keep(index: number, queue: DeliveryQueue, late: number, action: number, into: Successors): void {
    const { results } = this;
    const { width } = results;
    const next = into.count * this.width;
    for (let word = 0; word < width; word++) into.words[next + word] = results.words[index * width + word] as number;
    into.words[next + width] = this.queues.intern(this.skipUndeliverable(queue, into.words, next));
    into.words[next + width + 1] = late;
    into.keep(action);
  }

  /**
   * Skips leading messages that are not deliverable: they were dropped on a full or partitioned link, or are blocked by
   * a delayed message.
   */
  private skipUndeliverable(queue: DeliveryQueue, words: Int32Array, at: number): DeliveryQueue {
    const { base, actors } = this;
    const first = queue.findIndex((message) =>
      base.canDeliver(words, at, message % actors, Math.floor(message / actors)),
    );
    return first === -1 ? EMPTY : queue.slice(first);
  }

  private sentBy(action: number): DeliveryQueue {
    const { to = [], sent = [] } = this.base.outcomeOf(action) ?? {};
    return sent.map((input, index) => input * this.actors + (to[index] as number));
  }
}

/** An action whose messages are delayed has the bitwise complement of the base code. */
function lateAction(action: number): number {
  return ~action;
}

function isLate(action: number): boolean {
  return action < 0;
}

function baseAction(action: number): number {
  return isLate(action) ? ~action : action;
}

function overBaseActions(property: SystemProperty): SystemProperty {
  if (property.kind !== 'always_step') return property;
  return {
    ...property,
    holds: (words, at, action, next, nextAt) => property.holds(words, at, baseAction(action), next, nextAt),
    describeViolation: (words, at, action, next, nextAt) =>
      property.describeViolation?.(words, at, baseAction(action), next, nextAt) ?? property.statement,
  };
}
