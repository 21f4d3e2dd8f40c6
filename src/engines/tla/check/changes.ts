/**
 * Formats the change of a variable in a step as TLA+. A short value is printed in full, and a long value as a diff:
 * `votes[n1]`, or `messages \union {m}`. This keeps changes to a Raft log or a bag of messages readable.
 */
import { isFunction, valueAt } from '../values/functions.ts';
import { argumentAt, partAt } from '../values/order.ts';
import { renderValue } from '../values/render-value.ts';
import { indexIn } from '../values/sets.ts';
import { KIND, NO_VALUE, type ValueStore } from '../values/value-store.ts';

type Changes = readonly (readonly [string, string])[];

/** Values up to this length are easier to read in full than as a diff. */
const SHORT = 40;
/** A longer function argument, such as a message in a bag, is printed with :> instead of in brackets. */
const ARGUMENT_MAX = 24;
const TEXT_MAX = 2000;

/** `name` is a variable, or a part of one, such as votes[n1]. */
export function changesOf(store: ValueStore, name: string, before: number, after: number): Changes {
  if (before === after) return [];
  const full = renderValue(store, after, TEXT_MAX);
  const diff = full.length <= SHORT || before === NO_VALUE ? undefined : difference(store, name, before, after);
  return diff ?? [[name, full]];
}

/** Returns undefined if most of the value changed. */
function difference(store: ValueStore, name: string, before: number, after: number): Changes | undefined {
  if (isFunction(store, before) && isFunction(store, after)) return differenceOfFunctions(store, name, before, after);
  if (!store.isKind(before, KIND.set) || !store.isKind(after, KIND.set)) return undefined;
  const added = itemsOf(store, after).filter((item) => indexIn(store, before, item) < 0);
  const removed = itemsOf(store, before).filter((item) => indexIn(store, after, item) < 0);
  if (added.length + removed.length >= store.sizeOf(after)) return undefined;
  const formatSet = (items: readonly number[]): string =>
    `{${items.map((item) => renderValue(store, item)).join(', ')}}`;
  const rest = removed.length === 0 ? name : `${name} \\ ${formatSet(removed)}`;
  if (added.length === 0) return [[name, rest]];
  return [[name, `${removed.length === 0 ? rest : `(${rest})`} \\union ${formatSet(added)}`]];
}

function differenceOfFunctions(store: ValueStore, name: string, before: number, after: number): Changes | undefined {
  const size = store.sizeOf(after);
  const elements = Array.from({ length: size }, (_, index) => {
    const argument = argumentAt(store, after, index);
    return { argument, was: valueAt(store, before, argument), is: partAt(store, after, index) };
  });
  const hasRemovedKeys = elements.filter(({ was }) => was !== NO_VALUE).length < store.sizeOf(before);
  const changed = elements.filter(({ was, is }) => was !== is);
  if (hasRemovedKeys || changed.length === size) return undefined;
  const diff = changed.map((each) => ({ ...each, text: renderValue(store, each.argument) }));
  if (diff.some(({ text }) => text.length > ARGUMENT_MAX)) {
    const pairs = diff.map(({ text, is }) => `${text} :> ${renderValue(store, is)}`);
    return [[name, `(${pairs.join(' @@ ')}) @@ ${name}`]];
  }
  return diff.flatMap(({ argument, text, was, is }) => {
    const isField = name.endsWith(']') && store.isKind(argument, KIND.string) && /^"[\d_]*[A-Za-z]\w*"$/.test(text);
    return changesOf(store, isField ? `${name}.${store.nameOf(argument)}` : `${name}[${text}]`, was, is);
  });
}

function itemsOf(store: ValueStore, set: number): number[] {
  return Array.from({ length: store.sizeOf(set) }, (_, index) => store.item(set, index));
}
