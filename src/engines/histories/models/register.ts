/**
 * Register models. Each key is a separate register, and a read returns the last value written. A successful
 * compare-and-set observed its expected value. A failed one carries no information, unless its error reports a
 * mismatch, or the store is known to fail only on one.
 *
 * The key-value model adds delete and append, which concatenates strings or adds an element to a list. Its values can
 * therefore grow, whereas a register's value changes only by being overwritten.
 */

import { renderReceived } from '../../../kernel/failure.ts';
import { bisect } from '../bisect.ts';
import type { Operation, Value } from '../history.ts';
import { CAS_FUNCTIONS } from '../interpretation/function-names.ts';
import { isList, sameValue, show } from '../values.ts';
import {
  casPair,
  failModelMismatch,
  othersWhere,
  pairOf,
  readAction,
  updateAction,
  type Verbs,
  verbOf,
  verbTable,
  wholeObjectOf,
} from './actions.ts';
import type { Action, Model } from './model.ts';

const FUNCTIONS = { read: ['read', 'get', 'r', 'load'], write: ['write', 'put', 'set', 'w', 'store'] };
const VERBS = verbTable(FUNCTIONS);
const CAS_VERBS = verbTable({ ...FUNCTIONS, cas: CAS_FUNCTIONS });
const KV_VERBS = verbTable({
  read: ['get', 'read', 'r'],
  write: ['put', 'write', 'set', 'w'],
  append: ['append'],
  delete: ['delete', 'del', 'remove'],
  cas: CAS_FUNCTIONS,
});

export interface RegisterOptions {
  /** The value of a key that was never written or was deleted. */
  readonly initial?: Value;
  /** Whether a failed compare-and-set proves that the value differed from the expected one. */
  readonly failedCasObserves?: boolean;
}

export function registerModel({ initial }: Pick<RegisterOptions, 'initial'>): Model {
  return createModel('register', VERBS, initial === undefined ? {} : { initial });
}

export function casRegisterModel(options: RegisterOptions): Model {
  return createModel('cas-register', CAS_VERBS, options);
}

export function kvModel(options: RegisterOptions): Model {
  return Object.assign(createModel('kv', KV_VERBS, options, mayGrowInto), { merge: mergeUnobservable });
}

/** `mayBecome` tests whether a value can turn into another without being overwritten. */
function createModel(
  name: string,
  verbs: Verbs,
  { initial = null, failedCasObserves = false }: RegisterOptions,
  mayBecome = sameValue,
): Model {
  return {
    name,
    initial,
    interpret: (operation) => interpret(name, verbs, operation, failedCasObserves),
    step: (state, action) => step(state, action, initial),
    returns: (state) => state,
    describe,
    describeState: show,
    lookAhead: {
      requiresState,
      mayBecomeLegal: (state, action) => mayBecome(state, requiredValue(action)),
      provides: (provider, action) => {
        const written = writtenValue(provider, initial);
        return written !== undefined && mayBecome(written, requiredValue(action));
      },
    },
    dependents: (actions, index) => {
      const provider = actions[index]?.action;
      if (provider === undefined || provider.isRead) return [];
      const written = writtenValue(provider, initial);
      return othersWhere(actions, index, ({ action }) => mayObserve(action, provider, written, mayBecome));
    },
    fastPath: 'register',
  };
}

function interpret(model: string, verbs: Verbs, operation: Operation, failedCasObserves: boolean): Action | undefined {
  const { outcome, input, output } = operation;
  const verb = verbOf(model, verbs, operation);
  const touches = wholeObjectOf(operation);
  if (verb === 'cas') {
    const [expected] = casPair(operation);
    if (outcome !== 'failed') return updateAction('cas', input, touches);
    return failedCasObserves || operation.isMismatch ? readAction('cas_failed', expected, null, touches) : undefined;
  }
  if (outcome === 'failed') return undefined;
  if (verb === 'read') return outcome === 'ok' ? readAction('read', null, output, touches) : undefined;
  if (verb === 'append' && typeof input === 'object' && input !== null) return failInvalidAppend(operation);
  return updateAction(verb, verb === 'delete' ? null : input, touches);
}

function failInvalidAppend(operation: Operation): never {
  return failModelMismatch(operation, 'append takes a string or an element', {
    received: renderReceived(operation.input),
    expected: 'a string, number, boolean or null',
    nextStep: 'use one append per element',
  });
}

function step(state: Value, { f, argument, result = null }: Action, initial: Value): Value | undefined {
  switch (f) {
    case 'read':
      return sameValue(state, result) ? state : undefined;
    case 'write':
      return argument;
    case 'delete':
      return initial;
    case 'append':
      return appended(state, argument);
    case 'cas_failed':
      return sameValue(state, argument) ? undefined : state;
    default:
      return sameValue(state, pairOf(argument)[0]) ? pairOf(argument)[1] : undefined;
  }
}

function appended(state: Value, element: Value): Value {
  if (isList(state)) return [...state, element];
  if (typeof element !== 'string') return state === null ? [element] : [state, element];
  return state === null ? element : `${typeof state === 'string' ? state : show(state)}${element}`;
}

/** The value that an action writes. Undefined for an append, whose result depends on the previous value. */
function writtenValue({ f, argument }: Action, initial: Value): Value | undefined {
  if (f === 'delete') return initial;
  if (f === 'cas') return pairOf(argument)[1];
  return f === 'write' ? argument : undefined;
}

function requiresState({ f }: Action): boolean {
  return f === 'read' || f === 'cas';
}

/** The value that a read or a compare-and-set requires. */
function requiredValue({ f, argument, result = null }: Action): Value {
  return f === 'read' ? result : pairOf(argument)[0];
}

/**
 * Merges all strings that are not a prefix of an observed string. Appending cannot make them observable, so the order
 * of their appends is irrelevant.
 */
function mergeUnobservable(actions: readonly Action[]): ((state: Value) => Value) | undefined {
  if (actions.some(({ f, argument }) => f === 'append' && typeof argument !== 'string')) return undefined;
  const observed = actions
    .filter((action) => requiresState(action) || action.f === 'cas_failed')
    .map((action) => (action.f === 'cas_failed' ? action.argument : requiredValue(action)))
    .filter((value) => typeof value === 'string');
  // Keep only maximal strings. In sorted order, a prefix directly precedes one of its extensions.
  const maximal = [...new Set(observed)].sort().filter((text, index, all) => !isPrefix(text, all[index + 1] ?? ''));
  const unobservable = `${maximal.reduce((longest, text) => (text.length > longest.length ? text : longest), '')}\u0000`;
  // If any string has the prefix, the first string that is not less than the prefix does.
  const isObservedPrefix = (prefix: string): boolean =>
    isPrefix(prefix, maximal[bisect(maximal.length, (index) => (maximal[index] as string) < prefix)] ?? '');
  return (state) => (typeof state !== 'string' || isObservedPrefix(state) ? state : unobservable);
}

/** Ten times faster than `startsWith` on 500 characters, because equality compares whole machine words. */
function isPrefix(prefix: string, text: string): boolean {
  return text.slice(0, prefix.length) === prefix;
}

/** Whether appends may turn one value into the other. */
function mayGrowInto(from: Value, to: Value): boolean {
  if (typeof from === 'string' && typeof to === 'string') return isPrefix(from, to);
  if (isList(from) && isList(to)) {
    return from.length <= to.length && from.every((element, index) => sameValue(element, to[index] ?? null));
  }
  return from === null || isList(to) || typeof to === 'string' || sameValue(from, to);
}

/**
 * Whether `action` may have observed the value that `provider` wrote or appended. A failed compare-and-set may have
 * observed any value other than its expected one.
 */
function mayObserve(
  action: Action,
  provider: Action,
  written: Value | undefined,
  mayBecome: typeof sameValue,
): boolean {
  if (action.f === 'cas_failed') return written === undefined || !sameValue(action.argument, written);
  if (!requiresState(action)) return false;
  const required = requiredValue(action);
  if (written !== undefined) return mayBecome(written, required);
  if (typeof required === 'string' && typeof provider.argument === 'string')
    return required.includes(provider.argument);
  return !isList(required) || required.some((element) => sameValue(element, provider.argument));
}

function describe({ f, argument, result = null }: Action): string {
  switch (f) {
    case 'read':
      return `read ${show(result)}`;
    case 'write':
      return `wrote ${show(argument)}`;
    case 'append':
      return `appended ${show(argument)}`;
    case 'delete':
      return 'deleted the key';
    case 'cas_failed':
      return `found something other than ${show(argument)}`;
    default: {
      const [expected, value] = pairOf(argument);
      return `replaced ${show(expected)} with ${show(value)}`;
    }
  }
}
