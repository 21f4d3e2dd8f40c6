/** Helpers for interpreting operations as model actions and for rejecting operations that do not match the model. */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Text } from '../../../kernel/text.ts';
import type { Operation, Value } from '../history.ts';
import { isList, sameValue } from '../values.ts';
import type { Action, ActionEntry, Footprint } from './model.ts';

/** Maps each function name in a history to the model's canonical verb. */
export type Verbs = ReadonlyMap<string, string>;

export function verbTable(namesByVerb: Readonly<Record<string, readonly string[]>>): Verbs {
  return new Map(Object.entries(namesByVerb).flatMap(([verb, names]) => names.map((name) => [name, verb] as const)));
}

export function verbOf(model: string, verbs: Verbs, operation: Operation): string {
  const verb = verbs.get(operation.f);
  if (verb !== undefined) return verb;
  return failModelMismatch(operation, `the model ${model} has no operation ${JSON.stringify(operation.f)}`, {
    received: operation.f,
    expected: `one of ${[...verbs.keys()].join(', ')}`,
    nextStep: `choose a model that has ${JSON.stringify(operation.f)}, or remove these operations from the history`,
  });
}

/** Aborts the check because the operation does not match the model. */
export function failModelMismatch(
  operation: Operation,
  message: string,
  details: { readonly received: string; readonly expected: string; readonly nextStep: Text },
): never {
  fail('input/invalid', { message, path: `line ${operation.invokedLine}`, ...details });
}

/** The indexes other than `index` whose entries match. A loop, because minimization scans once per write. */
export function othersWhere(
  actions: readonly ActionEntry[],
  index: number,
  matches: (entry: ActionEntry) => boolean,
): number[] {
  const others: number[] = [];
  for (let other = 0; other < actions.length; other++)
    if (other !== index && matches(actions[other] as ActionEntry)) others.push(other);
  return others;
}

/** The expected and the new value of a compare-and-set. */
export function pairOf(argument: Value): readonly [expected: Value, value: Value] {
  return isList(argument) ? [argument[0] ?? null, argument[1] ?? null] : [null, null];
}

/** Like `pairOf`, but fails unless the operation's input is a pair. */
export function casPair(operation: Operation): readonly [expected: Value, value: Value] {
  const { input } = operation;
  if (isList(input) && input.length === 2) return pairOf(input);
  return failModelMismatch(operation, 'a compare-and-set takes a pair: the expected and the new value', {
    received: renderReceived(input),
    expected: 'a pair such as [1, 2]',
    nextStep: 'give the compare-and-set both values',
  });
}

export function integerInput(operation: Operation, fallback: number): number {
  const { input } = operation;
  if (input === null) return fallback;
  if (typeof input === 'number' && Number.isSafeInteger(input)) return input;
  return failModelMismatch(operation, `${operation.f} takes an integer`, {
    received: renderReceived(input),
    expected: 'an integer',
    nextStep: 'check which model the history is for',
  });
}

export function listOutput(operation: Operation): readonly Value[] {
  const { output } = operation;
  if (output === null) return [];
  if (isList(output)) return output;
  return failModelMismatch(operation, `${operation.f} must return a list`, {
    received: renderReceived(output),
    expected: 'a list of elements',
    nextStep: 'check which model the history is for',
  });
}

/** Sorts elements canonically, for unordered states. */
export function sorted(elements: readonly Value[]): readonly Value[] {
  return elements
    .map((element) => ({ element, text: canonicalJson(element) }))
    .sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0))
    .map(({ element }) => element);
}

export function indexOfValue(elements: readonly Value[], value: Value): number {
  return elements.findIndex((element) => sameValue(element, value));
}

/** An action that returns a result and does not change the state. */
export function readAction(f: string, argument: Value, result: Value, touches: Footprint): Action {
  return { f, argument, result, isRead: true, touches };
}

/** An action that changes the state and has no known result. */
export function updateAction(f: string, argument: Value, touches: Footprint): Action {
  return { f, argument, result: undefined, isRead: false, touches };
}

/** The entire object under the operation's key. */
export function wholeObjectOf({ key = null }: Operation): Footprint {
  return { object: key, parts: 'all' };
}
