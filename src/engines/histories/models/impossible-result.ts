/**
 * Finds an operation whose result no order of any updates can produce: a value or element that nobody wrote, or a count
 * beyond the sum of all changes. Such a result violates every consistency model. Linear in the size of the history.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../history.ts';
import { identityOf, isList } from '../values.ts';
import { pairOf } from './actions.ts';
import type { Action, ActionEntry, Model } from './model.ts';
import { elementsOf } from './ordered-queue.ts';
import { microsOf } from './transactions.ts';

/** Receives the actions on one object, and returns a test for an impossible one. */
type Rule = (actions: readonly Action[], model: Model) => (action: Action) => boolean;

export function findImpossibleResult(actions: readonly ActionEntry[], model: Model): ActionEntry | undefined {
  const rule = RULES[model.name];
  if (rule === undefined) return undefined;
  for (const entries of byObject(actions)) {
    const isImpossible = rule(
      entries.map(({ action }) => action),
      model,
    );
    // An open operation may have had no effect.
    const found = entries.find(({ action, operation }) => operation.completed < Infinity && isImpossible(action));
    if (found !== undefined) return found;
  }
  return undefined;
}

export function byObject(actions: readonly ActionEntry[]): Iterable<readonly ActionEntry[]> {
  return Map.groupBy(actions, ({ action }) => identityOf(action.touches.object)).values();
}

function absentFrom(values: readonly Value[]): (value: Value) => boolean {
  const known = new Set(values.map((value) => canonicalJson(value)));
  return (value) => !known.has(canonicalJson(value));
}

function argumentsOf(actions: readonly Action[], verb: string): Value[] {
  return actions.filter(({ f }) => f === verb).map(({ argument }) => argument);
}

const registerRule: Rule = (actions, { initial }) => {
  const swapped = argumentsOf(actions, 'cas').map((pair) => pairOf(pair)[1]);
  const written = [initial, ...argumentsOf(actions, 'write'), ...swapped];
  const appended = argumentsOf(actions, 'append');
  const isUnwritten = absentFrom(written);
  // A string can also grow by concatenation, so only the other elements of a list are certain.
  const isUnknownElement = absentFrom([...written, ...written.flatMap(elementsOf), ...appended]);
  const isImpossible = (value: Value): boolean =>
    appended.length > 0 && isList(value)
      ? value.some((element) => typeof element !== 'string' && isUnknownElement(element))
      : (appended.length === 0 || typeof value !== 'string') && isUnwritten(value);
  return ({ f, argument, result = null }) =>
    f === 'read' ? isImpossible(result) : f === 'cas' && isImpossible(pairOf(argument)[0]);
};

const setRule: Rule = (actions) => {
  const isUnknown = absentFrom(argumentsOf(actions, 'add'));
  return ({ f, argument, result = null }) =>
    f === 'read' ? elementsOf(result).some(isUnknown) : result === true && isUnknown(argument);
};

const queueRule: Rule = (actions) => {
  const isUnknown = absentFrom(argumentsOf(actions, 'put'));
  return ({ f, result = null }) => f === 'take' && result !== null && isUnknown(result);
};

const counterRule: Rule = (actions, { initial }) => {
  const starts = [initial, ...argumentsOf(actions, 'write')].map(Number);
  const changes = [...argumentsOf(actions, 'add'), ...argumentsOf(actions, 'fetch')].map(Number);
  const bound = (pick: (a: number, b: number) => number): number =>
    changes.reduce(
      (sum, change) => sum + pick(0, change),
      starts.reduce((a, b) => pick(a, b)),
    );
  const [least, most] = [bound(Math.min), bound(Math.max)];
  return ({ result }) => typeof result === 'number' && (result < least || result > most);
};

const transactionRule: Rule = (actions, model) => {
  const updates = actions.flatMap(microsOf).filter(([verb]) => verb !== 'r');
  const isUnwritten = absentFrom(updates.map(([, key, value]) => [key, value]));
  const isImpossible = (read: Action, key: Value, value: Value): boolean => {
    if (model.name === 'list-append') return elementsOf(value).some((element) => isUnwritten([key, element]));
    // The model reads null and an empty list as the same value.
    if (value === null || (isList(value) && value.length === 0) || !isUnwritten([key, value])) return false;
    return model.step(model.initial, { ...read, argument: [['r', key, value]] }) === undefined;
  };
  return (action) => microsOf(action).some(([verb, key, value]) => verb === 'r' && isImpossible(action, key, value));
};

const RULES: Readonly<Partial<Record<string, Rule>>> = {
  register: registerRule,
  'cas-register': registerRule,
  kv: registerRule,
  set: setRule,
  'fifo-queue': queueRule,
  'unordered-queue': queueRule,
  stack: queueRule,
  counter: counterRule,
  'multi-register': transactionRule,
  'list-append': transactionRule,
};
