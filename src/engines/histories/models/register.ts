/**
 * Registers, each on one key, so every key is judged by itself: reads return what was written last. A compare-and-set
 * that succeeded found what it expected. One that failed says nothing, unless the store is known to fail only after
 * looking: then it found something else.
 *
 * In a key-value store a key can also be deleted and appended to, which joins texts and adds an element to a list. So a
 * value may grow into another one there, while in a register it stays as it was written.
 */

import { renderReceived } from '../../../kernel/failure.ts';
import { bisect } from '../bisect.ts';
import type { Operation, Value } from '../history.ts';
import { CAS_WORDS } from '../meaning/words.ts';
import { isList, sameValue, show } from '../values.ts';
import { casPair, changeAction, misfit, pairOf, readAction, type Verbs, verbOf, verbTable, wholeOf } from './fit.ts';
import type { Action, Model, PlacedAction } from './model.ts';

const WORDS = { read: ['read', 'get', 'r', 'load'], write: ['write', 'put', 'set', 'w', 'store'] };
const VERBS = verbTable(WORDS);
const CAS_VERBS = verbTable({ ...WORDS, cas: CAS_WORDS });
const KV_VERBS = verbTable({
  read: ['get', 'read', 'r'],
  write: ['put', 'write', 'set', 'w'],
  append: ['append'],
  delete: ['delete', 'del', 'remove'],
  cas: CAS_WORDS,
});

export interface RegisterOptions {
  /** What a key holds that was never written, or was deleted. */
  readonly initial?: Value;
  /** A failed compare-and-set was refused because the value was another one. */
  readonly failedCasObserves?: boolean;
}

export function registerModel({ initial }: Pick<RegisterOptions, 'initial'>): Model {
  return modelNamed('register', VERBS, initial === undefined ? {} : { initial });
}

export function casRegisterModel(options: RegisterOptions): Model {
  return modelNamed('cas-register', CAS_VERBS, options);
}

export function kvModel(options: RegisterOptions): Model {
  return { ...modelNamed('kv', KV_VERBS, options, mayGrowInto), merge: mergeUnseen };
}

/** `mayBecome` tells whether a value, left alone by writes, may be seen as another one later. */
function modelNamed(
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
      waits,
      mayCome: (state, action) => mayBecome(state, neededBy(action)),
      provides: (provider, action) => {
        const left = leftBy(provider, initial);
        return left !== undefined && mayBecome(left, neededBy(action));
      },
    },
    dependents: (actions, index) => {
      const provider = actions[index]?.action;
      if (provider === undefined || provider.isRead) return [];
      const left = leftBy(provider, initial);
      const sees = ({ action }: PlacedAction): boolean => maySee(action, provider, left, mayBecome);
      return actions.flatMap((placed, other) => (other !== index && sees(placed) ? [other] : []));
    },
    shortcut: 'register',
  };
}

function interpret(model: string, verbs: Verbs, operation: Operation, failedCasObserves: boolean): Action | undefined {
  const { outcome, input, output } = operation;
  const verb = verbOf(model, verbs, operation);
  const touches = wholeOf(operation);
  if (verb === 'cas') {
    const [expected] = casPair(operation);
    if (outcome !== 'failed') return changeAction('cas', input, touches);
    return failedCasObserves ? readAction('cas_failed', expected, null, touches) : undefined;
  }
  if (outcome === 'failed') return undefined;
  if (verb === 'read') return outcome === 'ok' ? readAction('read', null, output, touches) : undefined;
  if (verb === 'append' && typeof input === 'object' && input !== null) return unappendable(operation);
  return changeAction(verb, verb === 'delete' ? null : input, touches);
}

function unappendable(operation: Operation): never {
  return misfit(operation, 'append takes a string or an element', {
    received: renderReceived(operation.input),
    expected: 'a string, number, boolean or null',
    nextStep: 'give each element its own append',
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

/** The value that an action leaves whatever was there; undefined for an append, which keeps what was there. */
function leftBy({ f, argument }: Action, initial: Value): Value | undefined {
  if (f === 'delete') return initial;
  if (f === 'cas') return pairOf(argument)[1];
  return f === 'write' ? argument : undefined;
}

function waits({ f }: Action): boolean {
  return f === 'read' || f === 'cas';
}

/** The value that a read or a compare-and-set waits for. */
function neededBy({ f, argument, result = null }: Action): Value {
  return f === 'read' ? result : pairOf(argument)[0];
}

/**
 * A text that is not how any observed one begins stays so whatever is appended: nobody will see in which order it was
 * made.
 */
function mergeUnseen(actions: readonly Action[]): ((state: Value) => Value) | undefined {
  if (actions.some(({ f, argument }) => f === 'append' && typeof argument !== 'string')) return undefined;
  const observed = actions
    .filter((action) => waits(action) || action.f === 'cas_failed')
    .map((action) => (action.f === 'cas_failed' ? action.argument : neededBy(action)))
    .filter((value) => typeof value === 'string');
  // Of a text that only grew the longest is enough: in order, what begins another text stands right before one.
  const seen = [...new Set(observed)].sort().filter((text, index, all) => !isBeginning(text, all[index + 1] ?? ''));
  const unseen = `${seen.reduce((longest, text) => (text.length > longest.length ? text : longest), '')}\u0000`;
  // The first text that is not less than a prefix of any of them begins with it.
  const beginsOne = (prefix: string): boolean =>
    isBeginning(prefix, seen[bisect(seen.length, (place) => (seen[place] as string) < prefix)] ?? '');
  return (state) => (typeof state !== 'string' || beginsOne(state) ? state : unseen);
}

/** Equality compares words and `startsWith` characters: ten times faster on a text of 500. */
function isBeginning(prefix: string, text: string): boolean {
  return text.slice(0, prefix.length) === prefix;
}

/** Whether appends may turn one value into the other. */
function mayGrowInto(from: Value, to: Value): boolean {
  if (typeof from === 'string' && typeof to === 'string') return isBeginning(from, to);
  if (isList(from) && isList(to)) {
    return from.length <= to.length && from.every((element, index) => sameValue(element, to[index] ?? null));
  }
  return from === null || isList(to) || typeof to === 'string' || sameValue(from, to);
}

/**
 * Whether an action may have seen the value that a change left, or the piece that it appended. A compare-and-set that
 * found another value than it expected may have found this one.
 */
function maySee(action: Action, provider: Action, left: Value | undefined, mayBecome: typeof sameValue): boolean {
  if (action.f === 'cas_failed') return left === undefined || !sameValue(action.argument, left);
  if (!waits(action)) return false;
  const seen = neededBy(action);
  if (left !== undefined) return mayBecome(left, seen);
  if (typeof seen === 'string' && typeof provider.argument === 'string') return seen.includes(provider.argument);
  return !isList(seen) || seen.some((element) => sameValue(element, provider.argument));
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
      return 'deleted it';
    case 'cas_failed':
      return `found something other than ${show(argument)}`;
    default: {
      const [expected, value] = pairOf(argument);
      return `replaced ${show(expected)} by ${show(value)}`;
    }
  }
}
