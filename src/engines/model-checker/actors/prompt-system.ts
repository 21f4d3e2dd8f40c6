/**
 * A system of actors whose messages are prompt but for a few: what a step sends arrives at once, in the order of
 * sending, and what this makes others send arrives behind it; nothing else happens until all has arrived. So a timeout
 * or a request and all that follows from it is one run instead of as many interleavings as there are. Any step may send
 * late instead, up to a limit: its messages then come at any later time, or never. (Delay-bounded scheduling: M. Emmi,
 * S. Qadeer, Z. Rakamaric, POPL 2011.)
 *
 * Every path is one of the whole system, so a breach is real. Without late steps little is explored; each one allowed
 * multiplies the states; with as many as there are steps it is every schedule. A property that holds within the limit
 * may not hold beyond it.
 *
 * A state is one of the whole system, then the number of the agenda (what arrives next, in order), then how many steps
 * sent late.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { ByteReader, ByteWriter } from '../explore/saved-bytes.ts';
import { Successors } from '../successors.ts';
import type { ActionDescription, StateDescription, SystemProperty, TransitionSystem } from '../transition-system.ts';
import type { ActorSystem } from './actor-system.ts';
import { Interner } from './interner.ts';

/** Messages by input and receiver: `input * actors + receiver`. */
type Agenda = readonly number[];

const EMPTY: Agenda = [];

export class PromptSystem implements TransitionSystem {
  readonly width: number;
  readonly properties: readonly SystemProperty[];
  readonly isWithinBoundary?: (words: Int32Array, at: number) => boolean;
  private readonly whole: ActorSystem;
  private readonly lateStepsMax: number;
  private readonly actors: number;
  private readonly agendas = new Interner<Agenda>((messages) => messages.join());
  private readonly results: Successors;

  constructor(whole: ActorSystem, lateStepsMax: number) {
    this.whole = whole;
    this.lateStepsMax = lateStepsMax;
    this.actors = whole.model.names.length;
    this.width = whole.width + 2;
    this.results = new Successors(whole.width);
    this.properties = whole.properties.map(onWholeActions);
    if (whole.isWithinBoundary !== undefined) this.isWithinBoundary = whole.isWithinBoundary;
    this.agendas.numberOf(EMPTY);
  }

  initial(into: Successors): void {
    const { whole, results, actors } = this;
    results.clear();
    whole.initial(results);
    if (results.count === 0) return;
    const sent = whole.model.names.flatMap((_, to) =>
      whole.inboxes.inputsOf(results.words[actors + 1 + to] as number).map((input) => input * actors + to),
    );
    const row = new Int32Array(this.width);
    this.take(row, 0, 0, EMPTY, sent, into);
  }

  expand(words: Int32Array, at: number, into: Successors): void {
    const { whole, results, actors } = this;
    const [first, ...rest] = this.agendas.values[words[at + whole.width] as number] as Agenda;
    results.clear();
    if (first === undefined) whole.expand(words, at, results);
    else whole.deliver(words, at, first % actors, Math.floor(first / actors), results);
    invariant(first === undefined || results.count > 0, 'what is next on the agenda can arrive');
    for (let index = 0; index < results.count; index++)
      this.take(words, at, index, rest, this.sentBy(results.actions[index] as number), into);
  }

  /** Something is about to arrive. */
  isUnderWay(words: Int32Array, at: number): boolean {
    return words[at + this.whole.width] !== 0;
  }

  isSettled(words: Int32Array, at: number): boolean {
    return this.whole.isSettled(words, at);
  }

  fairnessClass(words: Int32Array, at: number, action: number): number {
    return this.whole.fairnessClass(words, at, wholeAction(action));
  }

  tableBytes(): number {
    return this.whole.tableBytes() + this.agendas.bytes;
  }

  saveNumbers(into: ByteWriter): void {
    this.whole.saveNumbers(into);
    into.json(this.agendas.values);
  }

  restoreNumbers(from: ByteReader): void {
    this.whole.restoreNumbers(from);
    for (const agenda of from.json() as readonly Agenda[]) this.agendas.numberOf(agenda);
  }

  describeState(words: Int32Array, at: number): StateDescription {
    return this.whole.describeState(words, at);
  }

  describeAction(words: Int32Array, at: number, action: number): ActionDescription {
    const described = this.whole.describeAction(words, at, wholeAction(action));
    return isLate(action) ? { ...described, text: `${described.text}; what it sends is late` } : described;
  }

  /**
   * Keeps a result of the whole system with what was sent on the agenda; and once more without, where it may be late.
   */
  private take(words: Int32Array, at: number, index: number, waiting: Agenda, sent: Agenda, into: Successors): void {
    const { results, lateStepsMax } = this;
    const { width } = results;
    const action = results.actions[index] as number;
    const late = words[at + width + 1] as number;
    this.keep(index, [...waiting, ...sent], late, action, into);
    if (sent.length > 0 && late < lateStepsMax) this.keep(index, waiting, late + 1, lateAction(action), into);
  }

  private keep(index: number, agenda: Agenda, late: number, action: number, into: Successors): void {
    const { results } = this;
    const { width } = results;
    const next = into.count * this.width;
    for (let word = 0; word < width; word++) into.words[next + word] = results.words[index * width + word] as number;
    into.words[next + width] = this.agendas.numberOf(this.begun(agenda, into.words, next));
    into.words[next + width + 1] = late;
    into.keep(action);
  }

  /**
   * The agenda from the first message on that can arrive: those before were lost on a full or cut link, or wait behind
   * a late one.
   */
  private begun(agenda: Agenda, words: Int32Array, at: number): Agenda {
    const { whole, actors } = this;
    const first = agenda.findIndex((message) =>
      whole.canDeliver(words, at, message % actors, Math.floor(message / actors)),
    );
    return first === -1 ? EMPTY : agenda.slice(first);
  }

  private sentBy(action: number): Agenda {
    const { to = [], sent = [] } = this.whole.outcomeOf(action) ?? {};
    return sent.map((input, index) => input * this.actors + (to[index] as number));
  }
}

/** Actions whose messages are late have the complement of the code. */
function lateAction(action: number): number {
  return ~action;
}

function isLate(action: number): boolean {
  return action < 0;
}

function wholeAction(action: number): number {
  return isLate(action) ? ~action : action;
}

function onWholeActions(property: SystemProperty): SystemProperty {
  if (property.kind !== 'always_step') return property;
  return {
    ...property,
    holds: (words, at, action, next, nextAt) => property.holds(words, at, wholeAction(action), next, nextAt),
    complaint: (words, at, action, next, nextAt) =>
      property.complaint?.(words, at, wholeAction(action), next, nextAt) ?? property.statement,
  };
}
