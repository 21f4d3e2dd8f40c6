/** Holds the spans of a call in columns, in about 70 bytes each. The attributes stay in the files. */

import { maskedStart } from '../../../../kernel/credentials/mask.ts';
import type { SpanEntry } from '../../input/signals/entries.ts';
import type { Facts } from '../../syntax/conventions.ts';
import { factsOf, isPoolWait, outcomeOf, peerNameOf, statusIn } from '../../syntax/conventions.ts';

export const SPANS_MAX = 3_000_000;
/** Further operations, peers and messages count as one. */
const TEXTS_MAX = 50_000;
const TEXT_LENGTH_MAX = 400;

/** A `rejected` span has a status that blames its caller. The outcome of an `unread` one is not known. */
export const FLAGS = {
  failed: 1,
  client: 2,
  server: 4,
  producer: 8,
  consumer: 16,
  rejected: 32,
  unread: 64,
  internal: 128,
} as const;

function columnsOf(size: number) {
  return {
    startMs: new Float64Array(size),
    durationMs: new Float32Array(size),
    /** A hash of the trace and the id. */
    key: new Float64Array(size),
    parentKey: new Float64Array(size),
    flags: new Uint8Array(size),
    /** Indexes into `texts`. */
    source: new Uint16Array(size),
    instance: new Uint16Array(size),
    operation: new Uint16Array(size),
    peer: new Uint16Array(size),
    message: new Uint16Array(size),
    /** An index into `traces`. */
    trace: new Uint32Array(size),
    file: new Uint16Array(size),
    line: new Uint32Array(size),
  };
}

export type SpanColumns = ReturnType<typeof columnsOf>;

export class SpanTable {
  length = 0;
  columns = columnsOf(0);
  /** Without credentials. */
  readonly texts: string[] = ['', '(others)'];
  readonly traces: string[] = [];
  hasShared = false;
  private readonly textNumbers = new Map<string, number>([['', 0]]);
  private readonly traceNumbers = new Map<string, number>();
  /** An open-addressing hash table of rows plus 1, by key. */
  private slots = new Uint32Array(0);

  /** Overlapping exports repeat a span, which counts once. */
  add(span: SpanEntry, file: number, line: number): void {
    if (this.length === this.columns.key.length) this.grow();
    const { isShared = false } = span;
    const key = keyOf(span);
    const slot = this.slotOf(key);
    if (this.slots[slot] !== 0) return;
    const { columns } = this;
    const row = this.length++;
    this.slots[slot] = row + 1;
    this.hasShared ||= isShared;
    const facts = factsOf(span.attributes);
    const status = span.status === undefined ? statusIn(facts) : span.status;
    const outcome = status ? outcomeOf(status) : undefined;
    // A client marks a 4xx status as an error, but the server did not fail.
    const isFailed = outcome === 'failed' || (span.isError && outcome !== 'rejected');
    const kind = isPoolWait(span.operation) ? 'internal' : span.kind;
    const parent = (kind === 'consumer' && span.link) || { trace: span.trace, id: span.parent };
    columns.startMs[row] = span.startMs;
    columns.durationMs[row] = Math.max(0, span.durationMs);
    columns.key[row] = key;
    columns.parentKey[row] = isShared ? key - 1 : parent.id === '' ? -1 : keyOf(parent);
    columns.flags[row] =
      (isFailed ? FLAGS.failed : outcome === 'rejected' ? FLAGS.rejected : status === null ? FLAGS.unread : 0) |
      (kind === undefined ? 0 : FLAGS[kind]);
    columns.source[row] = this.numberOf(span.source, Number.POSITIVE_INFINITY);
    columns.instance[row] = this.numberOf(span.instance ?? '');
    columns.operation[row] = this.numberOf(operationOf(span.operation, facts));
    if (kind !== 'server' && kind !== 'consumer' && kind !== 'internal')
      columns.peer[row] = this.numberOf(peerNameOf(facts));
    if (isFailed || outcome === 'rejected') {
      const stated = outcome === 'ok' || /^error$/i.test(status ?? 'error') ? facts.errorType : `status ${status}`;
      columns.message[row] = this.numberOf((outcome === 'rejected' ? stated : span.message || stated) ?? '');
    }
    if (status === null && !isFailed) columns.message[row] = this.numberOf(span.message);
    columns.trace[row] = this.traceNumbers.get(span.trace) ?? this.addTrace(span.trace);
    columns.file[row] = file;
    columns.line[row] = line;
  }

  /** Returns -1 if no span has the key. */
  rowOf(key: number): number {
    return key < 0 || this.length === 0 ? -1 : (this.slots[this.slotOf(key)] as number) - 1;
  }

  private slotOf(key: number): number {
    const { slots, columns } = this;
    let slot = (key / 2) & (slots.length - 1);
    while (slots[slot] !== 0 && columns.key[(slots[slot] as number) - 1] !== key)
      slot = (slot + 1) & (slots.length - 1);
    return slot;
  }

  private addTrace(id: string): number {
    const own = copyOf(id);
    this.traceNumbers.set(own, this.traces.length);
    return this.traces.push(own) - 1;
  }

  private numberOf(whole: string, textsMax = TEXTS_MAX): number {
    const text = whole.length > TEXT_LENGTH_MAX ? whole.slice(0, TEXT_LENGTH_MAX) : whole;
    const known = this.textNumbers.get(text);
    if (known !== undefined || this.texts.length >= Math.min(textsMax, 2 ** 16)) return known ?? 1;
    this.textNumbers.set(copyOf(text), this.texts.length);
    return this.texts.push(copyOf(maskedStart(whole, TEXT_LENGTH_MAX))) - 1;
  }

  private grow(): void {
    const larger = columnsOf(Math.max(1024, 2 * this.length));
    for (const name of Object.keys(larger) as (keyof SpanColumns)[]) larger[name].set(this.columns[name]);
    this.columns = larger;
    this.slots = new Uint32Array(2 * larger.key.length);
    for (let row = 0; row < this.length; row++) this.slots[this.slotOf(larger.key[row] as number)] = row + 1;
  }
}

/** A slice would keep its whole block in memory. */
function copyOf(text: string): string {
  return ` ${text}`.slice(1);
}

/** A hash of 52 bits, doubled. The server's half of a shared span has the next number. */
export function keyOf({ trace, id, isShared }: Pick<SpanEntry, 'trace' | 'id' | 'isShared'>): number {
  let high = 0x811c9dc5 | 0;
  let low = 0x1b873593;
  const text = trace + id;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    high = Math.imul(high ^ code, 0x9e3779b1);
    high ^= high >>> 15;
    low = Math.imul(low + code, 0x85ebca6b);
    low ^= low >>> 13;
  }
  return 2 * ((high >>> 12) * 2 ** 32 + (low >>> 0)) + (isShared === true ? 1 : 0);
}

const STATEMENT = /^\s*(?:select|insert|update|delete|with|merge|call)\s/i;
const STATEMENT_LENGTH_MAX = 300;
/** A number, or a long word with a digit. A version such as `v2`, and a name such as `s3`, are no ids. */
const ID = /\b(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d+|(?=[a-z]*\d[a-z]*\d)[a-z\d]{6,})\b/gi;

/** The spans of one route or statement have one name, whatever ids they have. */
function operationOf(name: string, { statement, path, url }: Facts): string {
  if (statement !== undefined && STATEMENT.test(statement))
    return statement
      .slice(0, STATEMENT_LENGTH_MAX)
      .replaceAll(/'(?:[^']|'')*(?:'|$)|(?<==\s*)"[^"]*"(?!\.)|\$\w*\$.*|\$?\b\d+(?:\.\d+)?\b|%s/gs, '?')
      .replaceAll(/\?(?:\s*,\s*\?)+/g, '?')
      .replaceAll(/\s+/g, ' ')
      .trim();
  // Without a router's instrumentation, the name is only the method.
  const target = /^[A-Z]{3,7}$/.test(name) ? (path ?? url) : undefined;
  const whole = target === undefined ? name : `${name} ${target.replaceAll(/^\w+:\/\/[^/]*|[?#;].*/gs, '')}`;
  return /\d/.test(whole) ? whole.replaceAll(ID, '<*>') : whole;
}
