/**
 * What a step does to a variable, as TLA+ says it. A short value is told whole; of a long one only what is new:
 * `votes[n1]`, or `messages` as `messages \union {m}`. So the change in a Raft log or a bag of messages can be seen.
 */
import { isFunction, valueAt } from '../values/functions.ts';
import { argumentAt, partAt } from '../values/order.ts';
import { renderValue } from '../values/render-value.ts';
import { indexIn } from '../values/sets.ts';
import { KIND, NO_VALUE, type ValueStore } from '../values/value-store.ts';

type Changes = readonly (readonly [string, string])[];

/** A shorter value is easier to read than its difference from another. */
const SHORT = 40;
/** A longer argument, such as a message that is counted, does not stand in brackets. */
const ARGUMENT_MAX = 24;
const TEXT_MAX = 2000;

/** `name` is a variable, or a part of one, such as votes[n1]. */
export function changesOf(store: ValueStore, name: string, before: number, after: number): Changes {
  if (before === after) return [];
  const whole = renderValue(store, after, TEXT_MAX);
  const told = whole.length <= SHORT || before === NO_VALUE ? undefined : difference(store, name, before, after);
  return told ?? [[name, whole]];
}

/** Undefined where most is new. */
function difference(store: ValueStore, name: string, before: number, after: number): Changes | undefined {
  if (isFunction(store, before) && isFunction(store, after)) return differenceOfFunctions(store, name, before, after);
  if (!store.isKind(before, KIND.set) || !store.isKind(after, KIND.set)) return undefined;
  const added = itemsOf(store, after).filter((item) => indexIn(store, before, item) < 0);
  const removed = itemsOf(store, before).filter((item) => indexIn(store, after, item) < 0);
  if (added.length + removed.length >= store.sizeOf(after)) return undefined;
  const listed = (items: readonly number[]): string => `{${items.map((item) => renderValue(store, item)).join(', ')}}`;
  const rest = removed.length === 0 ? name : `${name} \\ ${listed(removed)}`;
  if (added.length === 0) return [[name, rest]];
  return [[name, `${removed.length === 0 ? rest : `(${rest})`} \\union ${listed(added)}`]];
}

function differenceOfFunctions(store: ValueStore, name: string, before: number, after: number): Changes | undefined {
  const size = store.sizeOf(after);
  const elements = Array.from({ length: size }, (_, index) => {
    const argument = argumentAt(store, after, index);
    return { argument, was: valueAt(store, before, argument), is: partAt(store, after, index) };
  });
  const isSmaller = elements.filter(({ was }) => was !== NO_VALUE).length < store.sizeOf(before);
  const changed = elements.filter(({ was, is }) => was !== is);
  if (isSmaller || changed.length === size) return undefined;
  const told = changed.map((each) => ({ ...each, text: renderValue(store, each.argument) }));
  if (told.some(({ text }) => text.length > ARGUMENT_MAX)) {
    const pairs = told.map(({ text, is }) => `${text} :> ${renderValue(store, is)}`);
    return [[name, `(${pairs.join(' @@ ')}) @@ ${name}`]];
  }
  return told.flatMap(({ argument, text, was, is }) => {
    const isField = name.endsWith(']') && store.isKind(argument, KIND.string) && /^"[\d_]*[A-Za-z]\w*"$/.test(text);
    return changesOf(store, isField ? `${name}.${store.nameOf(argument)}` : `${name}[${text}]`, was, is);
  });
}

function itemsOf(store: ValueStore, set: number): number[] {
  return Array.from({ length: store.sizeOf(set) }, (_, index) => store.item(set, index));
}
