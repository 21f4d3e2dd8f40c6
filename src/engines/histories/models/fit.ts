/**
 * Reading operations into actions, with one way of saying that an operation is none of the model's.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Operation, Value } from '../history.ts';
import { isList, sameValue } from '../values.ts';
import type { Action, Touched } from './model.ts';

/** The model's verb for each word of a source that means it. */
export type Verbs = ReadonlyMap<string, string>;

export function verbTable(wordsByVerb: Readonly<Record<string, readonly string[]>>): Verbs {
  return new Map(Object.entries(wordsByVerb).flatMap(([verb, words]) => words.map((word) => [word, verb] as const)));
}

export function verbOf(model: string, verbs: Verbs, operation: Operation): string {
  const verb = verbs.get(operation.f);
  if (verb !== undefined) return verb;
  return misfit(operation, `the model ${model} has no operation ${JSON.stringify(operation.f)}`, {
    received: operation.f,
    expected: `one of ${[...verbs.keys()].join(', ')}`,
    nextStep: `choose a model that has ${JSON.stringify(operation.f)}, or leave such operations out of the history`,
  });
}

/** Ends the check: the model does not fit the operation. */
export function misfit(
  operation: Operation,
  message: string,
  details: { readonly received: string; readonly expected: string; readonly nextStep: string },
): never {
  fail('input/invalid', { message, path: `line ${operation.invokedLine}`, ...details });
}

/** The expected and the new value of a compare-and-set. */
export function pairOf(argument: Value): readonly [expected: Value, value: Value] {
  return isList(argument) ? [argument[0] ?? null, argument[1] ?? null] : [null, null];
}

/** The same of an operation, which has to give both. */
export function casPair(operation: Operation): readonly [expected: Value, value: Value] {
  const { input } = operation;
  if (isList(input) && input.length === 2) return pairOf(input);
  return misfit(operation, 'a compare-and-set takes a pair: the expected and the new value', {
    received: renderReceived(input),
    expected: 'a pair such as [1, 2]',
    nextStep: 'give the compare-and-set both values',
  });
}

export function integerInput(operation: Operation, fallback: number): number {
  const { input } = operation;
  if (input === null) return fallback;
  if (typeof input === 'number' && Number.isSafeInteger(input)) return input;
  return misfit(operation, `${operation.f} takes an integer`, {
    received: renderReceived(input),
    expected: 'an integer',
    nextStep: 'check which model the history is for',
  });
}

export function listOutput(operation: Operation): readonly Value[] {
  const { output } = operation;
  if (output === null) return [];
  if (isList(output)) return output;
  return misfit(operation, `${operation.f} returns a list`, {
    received: renderReceived(output),
    expected: 'a list of elements',
    nextStep: 'check which model the history is for',
  });
}

/** Elements in one fixed order, for states in which order means nothing. */
export function sorted(elements: readonly Value[]): readonly Value[] {
  return elements
    .map((element) => ({ element, text: canonicalJson(element) }))
    .sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0))
    .map(({ element }) => element);
}

export function indexOfValue(elements: readonly Value[], value: Value): number {
  return elements.findIndex((element) => sameValue(element, value));
}

/** An action that returns what it found and changes nothing. */
export function readAction(f: string, argument: Value, result: Value, touches: Touched): Action {
  return { f, argument, result, isRead: true, touches };
}

/** An action that changes something and of which no result is known. */
export function changeAction(f: string, argument: Value, touches: Touched): Action {
  return { f, argument, result: undefined, isRead: false, touches };
}

/** The whole of the object under the operation's key. */
export function wholeOf({ key = null }: Operation): Touched {
  return { object: key, parts: 'all' };
}
