/**
 * Lenient access to the fields of a free-form object. Each field is looked up under all of its aliases, in any case
 * style. Fields that were never looked up are reported, so that typos do not go unnoticed.
 */

import { wordsOf } from '../../../src/engines/transactions/words.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import { parseDurationMs } from '../../../src/kernel/parse-duration.ts';

export type LooseValue = string | number | boolean | null | readonly string[] | LooseRecord;

export interface LooseRecord {
  readonly [name: string]: string | number | boolean | null;
}

const NONE = /^(?:false|no|none|null|n\/a|-|0|impossible|no[tn][ -]?(?:possible|supported|idempotent)|)$/i;
/** A description that starts with a denial or a doubt does not affirm the flag. */
const UNCLEAR = /^(?:no|not|non|none|never|false|unknown|unsure|maybe|partial(?:ly)?|tbd)\b/;

/** True for every way to write that a field has no value, such as "None", "n/a" or an empty list. */
export function isNone(value: LooseValue): boolean {
  if (Array.isArray(value)) return value.every(isNone);
  return typeof value !== 'object' && NONE.test(String(value).trim());
}

export class LooseFields {
  private readonly fields: ReadonlyMap<string, { readonly name: string; readonly value: LooseValue }>;
  private readonly accessed = new Set<string>();
  private readonly children: LooseFields[] = [];
  private readonly path: string;

  constructor(object: Readonly<Record<string, LooseValue>>, path: string) {
    this.path = path;
    this.fields = new Map(Object.entries(object).map(([name, value]) => [wordsOf(name), { name, value }]));
  }

  /** The value of the first alias that is present; null counts as absent. `names` are lowercase words. */
  value(names: readonly string[]): LooseValue | undefined {
    const valueNamed = (name: string): LooseValue | undefined => this.fields.get(name)?.value ?? undefined;
    const value = names.map(valueNamed).find((each) => each !== undefined);
    // A second alias with a different value stays unread, since the first alias overrides it.
    this.skip(names.filter((name) => (valueNamed(name) ?? value) === value));
    return value;
  }

  /** Marks fields as read without using them, such as comments. */
  skip(names: readonly string[]): void {
    for (const name of names) this.accessed.add(name);
  }

  /** Wraps a nested object. Its unread fields are included in this object's `unread()`. */
  nested(names: readonly string[], object: LooseRecord): LooseFields {
    const child = new LooseFields(object, `${this.path}.${this.nameOf(names, object)}`);
    this.children.push(child);
    return child;
  }

  string(names: readonly string[]): string | undefined {
    const value = this.value(names);
    if (value === undefined || value === '') return undefined;
    return typeof value === 'string' ? value : this.fail(names, value, 'a string');
  }

  flag(names: readonly string[]): boolean | undefined {
    const value = this.value(names);
    if (value === undefined || typeof value === 'boolean') return value;
    if (typeof value === 'string' && /^(?:true|yes)$/i.test(value)) return true;
    return isNone(value) ? false : this.fail(names, value, 'true or false');
  }

  /** A flag whose true value may be a description, such as the name of an idempotency key. */
  describedFlag(names: readonly string[]): boolean | undefined {
    const value = this.value(names);
    if (value === undefined) return undefined;
    if (isNone(value)) return false;
    const isUnclear = typeof value === 'string' && UNCLEAR.test(wordsOf(value));
    return isUnclear ? this.fail(names, value, 'true or false') : true;
  }

  /** A positive number. */
  number(names: readonly string[]): number | undefined {
    const value = this.value(names);
    if (value === undefined) return undefined;
    const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
    return typeof number === 'number' && number > 0 ? number : this.fail(names, value, 'a number above 0');
  }

  /** Returns milliseconds. A bare number is in milliseconds; a string may have a unit: `5s`, `2 days`. */
  durationMs(names: readonly string[]): number | undefined {
    return parseDurationMs(this.value(names)) ?? this.number(names);
  }

  strings(names: readonly string[]): readonly string[] {
    const value = this.value(names);
    if (value === undefined) return [];
    if (typeof value === 'string') return [value];
    return Array.isArray(value) ? value : this.fail(names, value, 'a list of strings');
  }

  /** Paths of the fields that were never looked up. */
  unread(): string[] {
    const own = [...this.fields].flatMap(([words, { name }]) =>
      this.accessed.has(words) ? [] : [`${this.path}.${name}`],
    );
    return [...own, ...this.children.flatMap((child) => child.unread())];
  }

  fail(names: readonly string[], value: LooseValue, expected: string): never {
    return fail('input/invalid', {
      message: 'unknown value',
      path: `${this.path}.${this.nameOf(names, value)}`,
      received: renderReceived(value),
      expected,
      nextStep: 'Correct the value, or omit it.',
    });
  }

  /** The field's name as spelled in the input. */
  private nameOf(names: readonly string[], value: LooseValue): string | undefined {
    return names.map((each) => this.fields.get(each)).find((each) => each?.value === value)?.name ?? names[0];
  }
}
