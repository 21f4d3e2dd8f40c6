/**
 * The members of an object that callers write in their own words: each is looked up under all of its names, in any
 * spelling. Members that were never looked up are reported, so that no typo goes unnoticed.
 */

import { wordsOf } from '../../../src/engines/transactions/words.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';

export type LooseValue = string | number | boolean | null | readonly string[] | LooseRecord;

export interface LooseRecord {
  readonly [name: string]: string | number | boolean | null;
}

/** By their first letters: `s`, `sec` and `seconds` are the same unit. */
const DURATION = /^([\d.]+) ?(?:(ms|milli\w*)|(s|sec\w*)|(m|min\w*)|(h|hr?s?|hours?)|(d|days?))$/i;
const UNITS_MS = [1, 1000, 60_000, 3_600_000, 86_400_000];

export class LooseFields {
  private readonly members: ReadonlyMap<string, { readonly name: string; readonly value: LooseValue }>;
  private readonly asked = new Set<string>();
  private readonly children: LooseFields[] = [];
  private readonly path: string;

  constructor(object: Readonly<Record<string, LooseValue>>, path: string) {
    this.path = path;
    this.members = new Map(Object.entries(object).map(([name, value]) => [wordsOf(name), { name, value }]));
  }

  /** The first one that is present; null counts as absent. `names` are words in lower case. */
  value(names: readonly string[]): LooseValue | undefined {
    const valueNamed = (name: string): LooseValue | undefined => this.members.get(name)?.value ?? undefined;
    const value = names.map(valueNamed).find((each) => each !== undefined);
    // A second name with another value stays unread, since the first one overrides it.
    this.skip(names.filter((name) => (valueNamed(name) ?? value) === value));
    return value;
  }

  /** Marks members as read that carry no meaning, such as comments. */
  skip(names: readonly string[]): void {
    for (const name of names) this.asked.add(name);
  }

  /** The fields of the object under one of these names; its unread members count as unread here. */
  nested(names: readonly string[], object: LooseRecord): LooseFields {
    const child = new LooseFields(object, `${this.path}.${this.nameOf(names, object)}`);
    this.children.push(child);
    return child;
  }

  text(names: readonly string[]): string | undefined {
    const value = this.value(names);
    if (value === undefined || value === '') return undefined;
    return typeof value === 'string' ? value : this.fail(names, value, 'a string');
  }

  flag(names: readonly string[]): boolean | undefined {
    const value = this.value(names);
    if (value === undefined || typeof value === 'boolean') return value;
    const word = typeof value === 'string' ? value.toLowerCase() : '';
    if (['true', 'yes'].includes(word)) return true;
    return ['false', 'no', 'none'].includes(word) ? false : this.fail(names, value, 'true or false');
  }

  /** Above zero. */
  number(names: readonly string[]): number | undefined {
    const value = this.value(names);
    if (value === undefined) return undefined;
    const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
    return typeof number === 'number' && number > 0 ? number : this.fail(names, value, 'a number above 0');
  }

  /** In milliseconds, unless the text has a unit: `5s`, `2 days`. */
  durationMs(names: readonly string[]): number | undefined {
    const value = this.value(names);
    const [, count, ...units] = typeof value === 'string' ? (DURATION.exec(value.trim()) ?? []) : [];
    const unitMs = UNITS_MS.find((_, unit) => units[unit] !== undefined);
    return unitMs === undefined ? this.number(names) : Number(count) * unitMs;
  }

  texts(names: readonly string[]): readonly string[] {
    const value = this.value(names);
    if (value === undefined) return [];
    if (typeof value === 'string') return [value];
    return Array.isArray(value) ? value : this.fail(names, value, 'a list of strings');
  }

  /** Paths of members that were never looked up. */
  unread(): string[] {
    const own = [...this.members].flatMap(([words, { name }]) =>
      this.asked.has(words) ? [] : [`${this.path}.${name}`],
    );
    return [...own, ...this.children.flatMap((child) => child.unread())];
  }

  fail(names: readonly string[], value: LooseValue, expected: string): never {
    return fail('input/invalid', {
      message: 'unknown value',
      path: `${this.path}.${this.nameOf(names, value)}`,
      received: renderReceived(value),
      expected,
      nextStep: 'Correct it, or leave it out.',
    });
  }

  /** The caller's spelling of the member that has this value. */
  private nameOf(names: readonly string[], value: LooseValue): string | undefined {
    return names.map((each) => this.members.get(each)).find((each) => each?.value === value)?.name ?? names[0];
  }
}
