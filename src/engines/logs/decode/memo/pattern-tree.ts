/** Matches a line against patterns of literals and slots. They form a radix tree, which compares eight bytes at a time. */
import { BYTE_CLASS, BYTE_CLASSES, LONG_WORD } from '../../syntax/message-shape.ts';
import { emptyTimestamp, lineBytes, readTimestamp, STEPS_MS } from '../../syntax/timestamp.ts';
import { FNV } from '../word-places.ts';

export const STEP = {
  literal: 0,
  /** A word of digits, and one with digits and letters that is no version such as `v2`. */
  number: 1,
  word: 2,
  /** The digits of a duration, and those after its point. */
  whole: 3,
  fraction: 4,
  /** The first word of a trace id, and a further one. */
  trace: 5,
  moreTrace: 6,
  /** A timestamp without its zone. */
  time: 7,
  collectorTime: 8,
  /** Notes the offset of a Unix time. */
  mark: 9,
} as const;

export interface Step {
  readonly kind: (typeof STEP)[keyof typeof STEP];
  /** The bytes of a literal, or those of a time before its minutes, with a zero for each digit. */
  readonly text: string;
  /** The bounds on the length of a word, or of the decimals of a time. */
  readonly min: number;
  readonly max: number;
}

class Node<Leaf> {
  readonly kind: Step['kind'];
  readonly min: number;
  readonly max: number;
  text = '';
  bytes = NO_BYTES;
  first = 0;
  length = 0;
  /** Literals precede slots. No two literals have the same first byte, so `slot` is the next that may match too. */
  child: Node<Leaf> | undefined = undefined;
  sibling: Node<Leaf> | undefined = undefined;
  slot: Node<Leaf> | undefined = undefined;
  leaf: Leaf | undefined = undefined;
  /** For a time: the start of the hour that `bytes` has. */
  hourMs = Number.NaN;

  constructor({ kind, text, min, max }: Step) {
    this.kind = kind;
    this.min = min;
    this.max = max;
    this.setText(text);
  }

  setText(text: string): void {
    const { buffer, byteOffset, length } = Buffer.from(text, 'latin1');
    this.text = text;
    this.bytes = new DataView(buffer, byteOffset, length);
    this.first = text.charCodeAt(0) | 0;
    this.length = length;
  }
}

const NO_BYTES: DataView = new DataView(new ArrayBuffer(0));
const ROOT: Step = { kind: STEP.literal, text: '', min: 0, max: 0 };
const [ZERO, COLON, LETTER_V] = [48, 58, 118];

/** A time as if it had no zone, and the offsets of its slot. */
export type MatchedTime = ReturnType<typeof newTime>;

function newTime() {
  return { ms: Number.NaN, resolutionMs: Number.NaN, at: 0, end: 0 };
}

export class PatternTree<Leaf> {
  nodes = 0;
  /** The values of the last match. */
  readonly time = newTime();
  readonly collectorTime = newTime();
  amount = Number.NaN;
  traceHash = 0;
  markAt = 0;
  /** The range that has the long words; see `ShapeHash`. */
  longFrom = 0;
  longUntil = 0;
  /** The offset of the line feed. */
  end = 0;
  private readonly root = new Node<Leaf>(ROOT);

  clear(): void {
    this.root.child = undefined;
    this.nodes = 0;
  }

  /** The steps end with a literal that has the line feed. */
  add(steps: readonly Step[], leaf: Leaf): void {
    let node = this.root;
    for (const step of steps)
      node = step.kind === STEP.literal ? this.addLiteral(node, step.text) : this.addSlot(node, step);
    node.leaf = leaf;
  }

  private addLiteral(parent: Node<Leaf>, text: string): Node<Leaf> {
    let node = parent.child;
    while (node !== undefined && (node.kind !== STEP.literal || node.first !== text.charCodeAt(0))) node = node.sibling;
    if (node === undefined) return this.append(parent, new Node({ ...ROOT, text }));
    let common = 1;
    while (common < node.length && node.text[common] === text[common]) common++;
    if (common < node.length) {
      const rest = new Node<Leaf>({ ...ROOT, text: node.text.slice(common) });
      [rest.child, rest.leaf, node.child, node.leaf] = [node.child, node.leaf, rest, undefined];
      node.setText(text.slice(0, common));
      this.nodes++;
    }
    return common === text.length ? node : this.addLiteral(node, text.slice(common));
  }

  private addSlot(parent: Node<Leaf>, step: Step): Node<Leaf> {
    for (let node = parent.child; node !== undefined; node = node.sibling)
      if (node.kind === step.kind && node.min === step.min && node.max === step.max && node.text === step.text)
        return node;
    return this.append(parent, new Node(step));
  }

  private append(parent: Node<Leaf>, added: Node<Leaf>): Node<Leaf> {
    const [literals, slots]: [Node<Leaf>[], Node<Leaf>[]] = [[], []];
    for (let node = parent.child; node !== undefined; node = node.sibling)
      (node.kind === STEP.literal ? literals : slots).push(node);
    (added.kind === STEP.literal ? literals : slots).push(added);
    const all = [...literals, ...slots];
    for (const [at, node] of all.entries()) {
      node.sibling = all[at + 1];
      node.slot = node.kind === STEP.literal ? slots[0] : node.sibling;
    }
    parent.child = all[0];
    this.nodes++;
    return added;
  }

  /** `text` must continue beyond the line for the length of a pattern. */
  match(text: Buffer, view: DataView, from: number): Leaf | undefined {
    this.longUntil = 0;
    return this.matchFrom(this.root.child, text, view, from);
  }

  /** This is one loop, because a call for each step would double the cost of a line. */
  private matchFrom(first: Node<Leaf> | undefined, text: Buffer, view: DataView, from: number): Leaf | undefined {
    let at = from;
    for (let node = first; node !== undefined;) {
      const { kind } = node;
      let end = at;
      if (kind === STEP.literal) {
        if (text[at] !== node.first) {
          node = node.sibling;
          continue;
        }
        end = node.length === 1 || hasBytes(view, at, node.bytes, node.length) ? at + node.length : -1;
      } else if (kind <= STEP.word) {
        let classes = 0;
        for (
          let each = BYTE_CLASSES[text[end] as number] as number;
          each !== 0;
          each = BYTE_CLASSES[text[++end] as number] as number
        )
          classes |= each;
        const length = end - at;
        if (kind === STEP.number ? classes !== BYTE_CLASS.digit : !isMixedWord(classes, text, at)) end = -1;
        else if (length < node.min || length > node.max) end = -1;
        else if (length >= LONG_WORD && (classes & BYTE_CLASS.other) !== 0) this.addLongWord(at, end);
      } else if (kind <= STEP.fraction) end = this.readDigits(text, at, kind === STEP.fraction);
      else if (kind <= STEP.moreTrace) end = this.readTrace(text, at, node.max, kind === STEP.moreTrace);
      else if (kind <= STEP.collectorTime) end = this.readTime(text, view, at, node);
      else this.markAt = at;
      if (end < 0) node = node.slot;
      else if (node.child === undefined) {
        this.end = end - 1;
        return node.leaf;
      } else if (node.slot === undefined) {
        node = node.child;
        at = end;
      } else {
        const { amount, traceHash } = this;
        const leaf = this.matchFrom(node.child, text, view, end);
        if (leaf !== undefined) return leaf;
        this.amount = amount;
        this.traceHash = traceHash;
        node = node.slot;
      }
    }
    return undefined;
  }

  private addLongWord(from: number, until: number): void {
    if (this.longUntil === 0 || from < this.longFrom) this.longFrom = from;
    this.longUntil = Math.max(this.longUntil, until);
  }

  // Each reader returns the offset after its value, or -1.

  private readDigits(text: Buffer, from: number, isFraction: boolean): number {
    let value = 0;
    let divisor = 1;
    let at = from;
    for (let digit = (text[at] as number) - ZERO; digit >= 0 && digit <= 9; digit = (text[++at] as number) - ZERO) {
      value = 10 * value + digit;
      divisor *= 10;
    }
    this.amount = isFraction ? (this.amount * divisor + value) / divisor : value;
    return at > from && at - from < 7 ? at : -1;
  }

  private readTrace(text: Buffer, from: number, length: number, isContinued: boolean): number {
    let hash = isContinued ? Math.imul(this.traceHash ^ (text[from - 1] as number), FNV.prime) : FNV.offset;
    let classes = 0;
    const until = from + length;
    for (let at = from; at < until; at++) {
      const code = text[at] as number;
      hash = Math.imul(hash ^ code, FNV.prime);
      classes |= (BYTE_CLASSES[code] as number) || -1;
    }
    // An id may consist of zeros, which says that there is none.
    if (classes < 0 || (classes & BYTE_CLASS.digit) === 0) return -1;
    if (!isContinued && text[from] === ZERO && text[until - 1] === ZERO) return -1;
    if (length >= LONG_WORD && (classes & BYTE_CLASS.other) !== 0) this.addLongWord(from, until);
    this.traceHash = hash;
    return until;
  }

  private readTime(text: Buffer, view: DataView, from: number, node: Node<Leaf>): number {
    if (!hasBytes(view, from, node.bytes, node.length) && !readHour(text, from, node)) return -1;
    const minutesAt = from + node.length;
    const [minute, second] = [sexagesimalAt(text, minutesAt), sexagesimalAt(text, minutesAt + 3)];
    if (minute < 0 || second < 0 || text[minutesAt + 2] !== COLON || Number.isNaN(node.hourMs)) return -1;
    let at = minutesAt + 5;
    let fraction = 0;
    let resolutionMs = 1000;
    if (node.max > 0) {
      if (text[at] !== 46 && text[at] !== 44) return -1;
      for (let digit = (text[++at] as number) - ZERO; digit >= 0 && digit <= 9; digit = (text[++at] as number) - ZERO)
        fraction = 10 * fraction + digit;
      const decimals = at - minutesAt - 6;
      if (decimals < node.min || decimals > node.max) return -1;
      resolutionMs = STEPS_MS[decimals - 1] as number;
    }
    const time = node.kind === STEP.time ? this.time : this.collectorTime;
    time.ms = node.hourMs + (60 * minute + second) * 1000 + fraction * resolutionMs;
    time.resolutionMs = resolutionMs;
    time.at = from;
    time.end = at;
    return at;
  }
}

function isMixedWord(classes: number, text: Buffer, at: number): boolean {
  return (
    classes > BYTE_CLASS.digit &&
    (classes & BYTE_CLASS.digit) !== 0 &&
    !(text[at] === LETTER_V && isDigit(text[at + 1]))
  );
}

function isDigit(code = 0): boolean {
  return BYTE_CLASSES[code] === BYTE_CLASS.digit;
}

/** The last group overlaps the one before it. Eight bytes that are no number never match, which only costs time. */
function hasBytes(view: DataView, from: number, bytes: DataView, length: number): boolean {
  if (length >= 8) {
    const last = length - 8;
    for (let at = 0; at < last; at += 8)
      if (view.getFloat64(from + at, true) !== bytes.getFloat64(at, true)) return false;
    return view.getFloat64(from + last, true) === bytes.getFloat64(last, true);
  }
  const last = length - 4;
  if (last >= 0)
    return (
      view.getInt32(from, true) === bytes.getInt32(0, true) &&
      view.getInt32(from + last, true) === bytes.getInt32(last, true)
    );
  for (let at = 0; at < length; at++) if (view.getUint8(from + at) !== bytes.getUint8(at)) return false;
  return true;
}

/** Returns -1 unless two digits give less than 60. */
function sexagesimalAt(text: Buffer, at: number): number {
  const tens = (text[at] as number) - ZERO;
  const ones = (text[at + 1] as number) - ZERO;
  return tens >= 0 && tens <= 5 && ones >= 0 && ones <= 9 ? 10 * tens + ones : -1;
}

const HOUR = emptyTimestamp();

/** Moves a time slot to the hour of this line, if only digits differ. */
function readHour<Leaf>(text: Buffer, from: number, node: Node<Leaf>): boolean {
  for (let at = 0; at < node.length; at++) {
    const form = node.text.charCodeAt(at);
    if (form === ZERO ? !isDigit(text[from + at]) : form !== text[from + at]) return false;
  }
  for (let at = 0; at < node.length; at++) node.bytes.setUint8(at, text[from + at] as number);
  const isValid = readTimestamp(lineBytes(`${text.toString('latin1', from, from + node.length)}00:00`), 0, HOUR);
  node.hourMs = isValid ? HOUR.ms : Number.NaN;
  return true;
}
