/** The families of replicated data and their sequential semantics, which are the baseline for every strategy. */
import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import type { Action, Step } from './steps.ts';

export interface Family {
  readonly actions: readonly Action[];
  readonly empty: Json;
  /** The value after an update. */
  readonly updated: (value: Json, step: Step) => Json;
  /** The typical application-level merge of two values, if there is one, with a description of its semantics. */
  readonly merge?: {
    readonly name: 'union' | 'max';
    readonly semantics: string;
    readonly merged: (one: Json, other: Json) => Json;
  };
}

export type FamilyName = 'set' | 'counter' | 'register' | 'map' | 'text';

type Fields = Readonly<Record<string, Json>>;

export const FAMILIES: Readonly<Record<FamilyName, Family>> = {
  set: {
    actions: ['add', 'remove'],
    empty: [],
    updated: (value, { action, value: element = null }) => {
      const others = (value as readonly Json[]).filter((each) => !areEqual(each, element));
      return action === 'add' ? sortedUnique([...others, element]) : others;
    },
    merge: {
      name: 'union',
      semantics: 'elements removed on one side reappear from the other',
      merged: (one, other) => sortedUnique([...(one as readonly Json[]), ...(other as readonly Json[])]),
    },
  },
  counter: {
    actions: ['increment', 'decrement'],
    empty: 0,
    updated: (value, { action, value: amount = 1 }) =>
      Number(value) + Number(amount) * (action === 'increment' ? 1 : -1),
    merge: {
      name: 'max',
      semantics: 'the larger count wins, so concurrent amounts are not summed',
      merged: (one, other) => Math.max(Number(one), Number(other)),
    },
  },
  register: {
    actions: ['write'],
    empty: null,
    updated: (_, { value = null }) => value,
  },
  map: {
    actions: ['set', 'unset'],
    empty: {},
    updated: (value, { action, key = '', value: field = null }) => {
      const others = Object.entries(value as Fields).filter(([path]) => !isWithin(path, key));
      return Object.fromEntries(action === 'set' ? [...others, [key, field]] : others);
    },
    merge: {
      name: 'union',
      semantics:
        'fields from both sides are kept, and the lexicographically larger value wins, but removed fields reappear',
      merged: (one, other) => {
        const local = one as Fields;
        const remote = other as Fields;
        const isLarger = ([key, field]: [string, Json]): boolean =>
          canonicalJson(local[key] ?? '') < canonicalJson(field);
        return { ...remote, ...local, ...Object.fromEntries(Object.entries(remote).filter(isLarger)) };
      },
    },
  },
  text: {
    actions: ['insert', 'delete'],
    empty: '',
    updated: (value, { action, index, value: inserted = '', count = 1 }) => {
      const text = value as string;
      const at = index ?? text.length;
      return action === 'insert'
        ? `${text.slice(0, at)}${inserted as string}${text.slice(at)}`
        : `${text.slice(0, at)}${text.slice(at + count)}`;
    },
  },
};

/** Dotted keys are paths: writing `a` also overwrites `a.b`. */
export function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`);
}

/** Deep equality, where undefined equals only undefined. */
export function areEqual(one: Json | undefined, other: Json | undefined): boolean {
  if (typeof one !== 'object' || typeof other !== 'object') return one === other;
  return one === other || canonicalJson(one) === canonicalJson(other);
}

/** Deduplicates and sorts by canonical JSON. */
function sortedUnique(elements: readonly Json[]): Json[] {
  const byText = new Map(elements.map((element) => [canonicalJson(element), element]));
  return [...byText].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, element]) => element);
}
