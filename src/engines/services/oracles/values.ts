/** Splits the fields of an item into values, so that one random word does not hide the rest of its text. */

import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import type { Row } from '../../../kernel/services/testbed.ts';
import { type Item, RESPONSES } from '../model/outcome.ts';
import { isObject } from '../model/success.ts';
import { eraseIds } from './state-difference.ts';

const DATE_TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?/;
/** The form of HTTP, cookies and mail (RFC 5322), and those of JavaScript's `toString` and C's `asctime`. */
export const NAMED_MONTH_TIME =
  /(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? (?:\d\d?[ -][A-Z][a-z]{2}|[A-Z][a-z]{2} [ \d]?\d)[ -](?:\d{4} \d\d:\d\d:\d\d|\d\d:\d\d:\d\d \d{4})/;
/** A time, a UUID, a run of Base64, a decimal fraction or a word. The split decides only how much one mask covers. */
const VALUE = new RegExp(
  `(${[
    DATE_TIME.source,
    NAMED_MONTH_TIME.source,
    '[\\da-fA-F]{8}(?:-[\\da-fA-F]{4}){3}-[\\da-fA-F]{12}',
    // The prefix of a time, which would otherwise take the seconds and leave their fraction.
    '\\p{L}[\\p{L}_/-]{0,40}(?=\\d{10}(?:\\d{3})?\\.\\d)',
    '(?=[\\w+/%-]{0,40}[A-Z])[\\w+/%-]{16,}={0,2}',
    '\\d+\\.\\d+',
    '[\\p{L}\\d]+',
  ].join('|')})`,
  'u',
);
/** Each replica has its own port, and a stub numbers its ids in the order of the calls. */
const REPLICA_PORT = '(?<=(?:127\\.0\\.0\\.1|localhost):)\\d+';

export interface Value {
  /** The source and the path into the row, without the indexes of lists. */
  readonly field: string;
  /** The field, and the position of the value in its text. */
  readonly slot: string;
  readonly text: string;
}

export interface Visitor {
  /** Returns the replacement of the value. */
  readonly value: (value: Value) => string;
  /** Gets the name of each member of an object, or the separators of a text. The splitter keeps that text as an example. */
  readonly shape?: (field: string, kind: 'member' | 'text', text: string) => void;
}

export class Splitter {
  /** The fields whose text is one value. */
  readonly unsplit = new Set<string>();
  /** The objects whose member names are values. */
  readonly maps = new Set<string>();
  /** For each field and length: one text for each sequence of separators. */
  private readonly examples = new Map<string, Map<string, string>>();
  private readonly ownNumbers: RegExp;

  constructor(stubs: readonly string[]) {
    this.ownNumbers = new RegExp(
      `${REPLICA_PORT}|(?<=${['_quorate', ...stubs.map((stub) => `${stub}_`)].join('|')})\\d+`,
      'g',
    );
  }

  /** Every scalar of the result is a string or null. */
  map({ source, resource, row }: Item, visitor: Visitor): Row {
    const prefix = source === RESPONSES ? `${source}[${resource}]` : source;
    return Object.fromEntries(
      Object.entries(row).map(([column, value]) => [column, this.mapJson(value, `${prefix}.${column}`, visitor)]),
    );
  }

  private mapJson(raw: Json, field: string, visitor: Visitor): Json {
    const json = typeof raw === 'string' && /^[[{]/.test(raw) ? jsonOrText(raw) : raw;
    if (Array.isArray(json)) return json.map((item) => this.mapJson(item, `${field}[]`, visitor));
    if (!isObject(json)) return json === null ? null : this.mapText(`${json as string}`, field, visitor);
    const members = Object.entries(json);
    // The members of a map have no stable order, so their ids cannot be matched by position.
    if (this.maps.has(field))
      return members
        .map(([name, value]) => [
          this.mapText(name, `${field}.*name`, visitor),
          this.mapJson(value, `${field}.*`, visitor),
        ])
        .map((member) => eraseIds(canonicalJson(member)))
        .sort();
    for (const [name] of members) visitor.shape?.(field, 'member', name);
    return Object.fromEntries(members.map(([name, value]) => [name, this.mapJson(value, `${field}.${name}`, visitor)]));
  }

  private mapText(raw: string, field: string, visitor: Visitor): string {
    const text = raw.replace(this.ownNumbers, '?');
    if (this.unsplit.has(field)) return visitor.value({ field, slot: field, text });
    const parts = this.split(text, field, visitor);
    return parts
      .map((part, index) =>
        index % 2 === 0
          ? part
          : visitor.value({ field, slot: `${field} ${index >> 1}/${(parts.length + 1) / 2}`, text: part }),
      )
      .join('');
  }

  /** The values have the odd indexes. */
  private split(text: string, field: string, { shape }: Visitor): string[] {
    const parts = text.split(VALUE);
    const separators = separatorsOf(parts);
    const key = `${field} ${text.length}`;
    const examples = this.examples.get(key) ?? new Map<string, string>();
    if (shape !== undefined) {
      this.examples.set(key, examples.set(separators, text));
      shape(field, 'text', separators);
    }
    if (examples.has(separators)) return parts;
    // A random value may rarely contain a separator, such as the dot in a password hash.
    for (const [expected, example] of examples) {
      const aligned = splitLike(example, text);
      if (separatorsOf(aligned) === expected) return aligned;
    }
    return parts;
  }
}

function separatorsOf(parts: readonly string[]): string {
  return parts.filter((_, index) => index % 2 === 0).join('\0');
}

/** Splits the text at the offsets of the example's values. */
function splitLike(example: string, text: string): string[] {
  let end = 0;
  return example.split(VALUE).map(({ length }) => {
    end += length;
    return text.slice(end - length, end);
  });
}

/** The times that a text contains, in milliseconds since 1970. */
export function timesIn(text: string): number[] {
  return timeTextsIn(text).flatMap((part) => asTimeMs(part) ?? []);
}

export function timeTextsIn(text: string): string[] {
  return text.split(VALUE).filter((part) => asTimeMs(part) !== undefined);
}

/** The milliseconds since 1970 that the text would stand for if it were a time. A number may have any usual unit. */
export function asTimeMs(text: string): number | undefined {
  // oxlint-disable-next-line no-restricted-globals -- Parsing a date in UTC reads no clock.
  if (text.search(DATE_TIME) === 0) return Date.parse(`${text.slice(0, 19).replace(' ', 'T')}Z`);
  // oxlint-disable-next-line no-restricted-globals -- Parsing a date in UTC reads no clock.
  if (NAMED_MONTH_TIME.exec(text)?.[0] === text) return Date.parse(`${text} UTC`) || undefined;
  const digits = /^(\d{10}(?:\d{3}){0,3})(?:\.\d+)?$/.exec(text)?.[1];
  return digits === undefined ? undefined : Number(text) * 10 ** (13 - digits.length);
}

/** Like `asTimeMs`, in whole milliseconds, and with the fraction of a second that follows a date. */
export function preciseTimeMs(text: string): number | undefined {
  const [ms, fraction = '0'] = [asTimeMs(text), /:\d\d\.(\d{1,3})/.exec(text)?.[1]];
  return ms === undefined ? undefined : Math.floor(ms + 0.001) + Number(fraction.padEnd(3, '0'));
}
