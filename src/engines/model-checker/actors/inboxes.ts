/**
 * What is on the way to one actor, as a number. An inbox lists inputs (a message and its sender, itself a number);
 * equal inboxes have equal numbers, and what an inbox becomes by one more or one less is looked up.
 *
 * - a bag: each input as often as it is on the way, in order of its number;
 * - a set (duplicating network): each input once, and a delivery leaves it there;
 * - queues (ordered network): by sender, in order of sending; only the first of each can be delivered.
 */
import type { NetworkKind } from './actor-model.ts';
import { Interner } from './interner.ts';
import { Question, type Questions } from './questions.ts';

export class Inboxes extends Interner<readonly number[]> {
  /** By inbox: what can be delivered, each input once. */
  private readonly deliverable: (readonly number[])[] = [];
  private readonly kind: NetworkKind;
  private readonly senderOf: (input: number) => number;
  private readonly added: Question;
  private readonly removed: Question;

  constructor(kind: NetworkKind, perSenderMax: number, senderOf: (input: number) => number, questions: Questions) {
    super((inputs) => inputs.join());
    this.kind = kind;
    this.senderOf = senderOf;
    this.added = new Question(questions, 'inbox_with', (inbox, input) => {
      const inputs = this.inputsOf(inbox);
      const sender = senderOf(input);
      const isFull = inputs.filter((each) => senderOf(each) === sender).length >= perSenderMax;
      const isThere = kind === 'unordered_duplicating' && inputs.includes(input);
      return isFull || isThere ? inbox : this.numberOf([...inputs, input]);
    });
    this.removed = new Question(questions, 'inbox_without', (inbox, input) => {
      const inputs = this.inputsOf(inbox);
      return this.numberOf(inputs.toSpliced(inputs.indexOf(input), 1));
    });
    this.numberOf([]);
  }

  /** All inputs on the way, as often as they are. */
  inputsOf(inbox: number): readonly number[] {
    return this.values[inbox] as readonly number[];
  }

  deliverableOf(inbox: number): readonly number[] {
    return this.deliverable[inbox] as readonly number[];
  }

  /** The inbox with one more input; the same one where the link is full. */
  with(inbox: number, input: number): number {
    return this.added.ask(inbox, input);
  }

  /** The inbox after a delivery. */
  afterDelivery(inbox: number, input: number): number {
    return this.kind === 'unordered_duplicating' ? inbox : this.without(inbox, input);
  }

  /** The inbox after an input is lost, or taken once. */
  without(inbox: number, input: number): number {
    return this.removed.ask(inbox, input);
  }

  /** The number of an inbox that lists these inputs, in any order that its kind allows. */
  override numberOf(inputs: readonly number[]): number {
    const number = super.numberOf(this.canonical(inputs));
    if (number === this.deliverable.length) this.deliverable.push(this.firstOfEach(this.inputsOf(number)));
    return number;
  }

  private canonical(inputs: readonly number[]): readonly number[] {
    const isOrdered = this.kind === 'ordered';
    return inputs.toSorted((a, b) => (isOrdered ? this.senderOf(a) - this.senderOf(b) : a - b));
  }

  private firstOfEach(inputs: readonly number[]): readonly number[] {
    const isFirst = (input: number, at: number): boolean =>
      at === 0 ||
      (this.kind === 'ordered'
        ? this.senderOf(inputs[at - 1] as number) !== this.senderOf(input)
        : inputs[at - 1] !== input);
    return inputs.filter(isFirst);
  }
}
