/**
 * Interns inboxes. An inbox lists the inputs (interned message and sender pairs) in flight to one actor. Equal inboxes
 * share an id, and insertion and removal are memoized. The layout depends on the network:
 *
 * - multiset: one entry per in-flight copy, sorted by input id;
 * - set (duplicating network): one entry per input, which a delivery does not remove;
 * - queues (ordered network): grouped by sender, in send order; only the head of each queue is deliverable.
 */
import type { NetworkKind } from './actor-model.ts';
import { Interner } from './interner.ts';
import { type MemoLog, MemoTable } from './memo-table.ts';

export class Inboxes extends Interner<readonly number[]> {
  /** The distinct deliverable inputs of each inbox. */
  private readonly deliverable: (readonly number[])[] = [];
  private readonly kind: NetworkKind;
  private readonly senderOf: (input: number) => number;
  private readonly added: MemoTable;
  private readonly removed: MemoTable;

  constructor(kind: NetworkKind, perSenderMax: number, senderOf: (input: number) => number, memoLog: MemoLog) {
    super((inputs) => inputs.join());
    this.kind = kind;
    this.senderOf = senderOf;
    this.added = new MemoTable(memoLog, 'inbox_with', (inbox, input) => {
      const inputs = this.inputsOf(inbox);
      const sender = senderOf(input);
      const isFull = inputs.filter((each) => senderOf(each) === sender).length >= perSenderMax;
      const isDuplicate = kind === 'unordered_duplicating' && inputs.includes(input);
      return isFull || isDuplicate ? inbox : this.intern([...inputs, input]);
    });
    this.removed = new MemoTable(memoLog, 'inbox_without', (inbox, input) => {
      const inputs = this.inputsOf(inbox);
      return this.intern(inputs.toSpliced(inputs.indexOf(input), 1));
    });
    this.intern([]);
  }

  /** All in-flight inputs, including duplicates. */
  inputsOf(inbox: number): readonly number[] {
    return this.values[inbox] as readonly number[];
  }

  deliverableOf(inbox: number): readonly number[] {
    return this.deliverable[inbox] as readonly number[];
  }

  /** The inbox with the input added; unchanged if the link is full. */
  with(inbox: number, input: number): number {
    return this.added.get(inbox, input);
  }

  /** The inbox after a delivery. */
  afterDelivery(inbox: number, input: number): number {
    return this.kind === 'unordered_duplicating' ? inbox : this.without(inbox, input);
  }

  /** The inbox with one copy of the input removed. */
  without(inbox: number, input: number): number {
    return this.removed.get(inbox, input);
  }

  /** Interns an inbox after sorting its inputs into canonical order. */
  override intern(inputs: readonly number[]): number {
    const id = super.intern(this.canonical(inputs));
    if (id === this.deliverable.length) this.deliverable.push(this.firstOfEach(this.inputsOf(id)));
    return id;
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
