/**
 * Kinds of things that are replicated, by what their updates mean when nobody else writes: what every strategy is
 * measured by.
 */
import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import type { Action, Step } from './steps.ts';

export interface Family {
  readonly actions: readonly Action[];
  readonly empty: Json;
  /** The value after an update. */
  readonly updated: (value: Json, step: Step) => Json;
  /** How applications usually make one value of two, where they do, and what that decides. */
  readonly merge?: {
    readonly name: 'union' | 'max';
    readonly decides: string;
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
      return action === 'add' ? inOrder([...others, element]) : others;
    },
    merge: {
      name: 'union',
      decides: 'elements removed on one side come back from the other',
      merged: (one, other) => inOrder([...(one as readonly Json[]), ...(other as readonly Json[])]),
    },
  },
  counter: {
    actions: ['increment', 'decrement'],
    empty: 0,
    updated: (value, { action, value: amount = 1 }) =>
      Number(value) + Number(amount) * (action === 'increment' ? 1 : -1),
    merge: {
      name: 'max',
      decides: 'the larger count wins, so concurrent amounts are not added up',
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
      decides: 'the fields of both sides, and the larger text where values differ; removed fields come back',
      merged: (one, other) => {
        const mine = one as Fields;
        const theirs = other as Fields;
        const isLarger = ([key, field]: [string, Json]): boolean =>
          canonicalJson(mine[key] ?? '') < canonicalJson(field);
        return { ...theirs, ...mine, ...Object.fromEntries(Object.entries(theirs).filter(isLarger)) };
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

/** Keys with points are paths: whoever writes `a` writes `a.b` too. */
export function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`);
}

/** Nothing equals nothing alone. */
export function areEqual(one: Json | undefined, other: Json | undefined): boolean {
  if (typeof one !== 'object' || typeof other !== 'object') return one === other;
  return one === other || canonicalJson(one) === canonicalJson(other);
}

/** Each element once, in the order of its text. */
function inOrder(elements: readonly Json[]): Json[] {
  const byText = new Map(elements.map((element) => [canonicalJson(element), element]));
  return [...byText].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, element]) => element);
}
