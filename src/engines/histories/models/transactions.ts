/**
 * Multi-key transactional models: multi-register and list-append. A transaction is a list of micro-operations (a read,
 * write or append of one key) that take effect atomically. Keys that no transaction accesses together are checked
 * independently. The state maps each key's canonical JSON to its value.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { renderReceived } from '../../../kernel/failure.ts';
import type { Operation, Value } from '../history.ts';
import { isList, isObject, type JsonObject, sameValue, show } from '../values.ts';
import { failModelMismatch, othersWhere, updateAction, type Verbs, verbOf, verbTable } from './actions.ts';
import type { Action, ActionEntry, Model } from './model.ts';

type MicroVerb = 'r' | 'w' | 'append';
type Micro = readonly [verb: MicroVerb, key: Value, value: Value];

const MICRO_VERBS: Readonly<Record<string, MicroVerb>> = { r: 'r', read: 'r', w: 'w', write: 'w', append: 'append' };

const TRANSACTION = { txn: ['txn', 'transaction'], r: ['read', 'r', 'get'] };
const REGISTER_VERBS = verbTable({ ...TRANSACTION, w: ['write', 'w', 'put', 'set'] });
const LIST_VERBS = verbTable({ ...TRANSACTION, append: ['append', 'add'] });

/** `initial` is the value of an unwritten register. */
export function multiRegisterModel({ initial = null }: { readonly initial?: Value }): Model {
  return createModel('multi-register', REGISTER_VERBS, 'w', initial);
}

export function listAppendModel(): Model {
  return { ...createModel('list-append', LIST_VERBS, 'append', []), fastPath: 'growing' };
}

function createModel(name: string, verbs: Verbs, updateVerb: 'w' | 'append', initial: Value): Model {
  return {
    name,
    initial: {},
    isOneObject: true,
    interpret: (operation) => {
      const verb = verbOf(name, verbs, operation);
      if (verb === 'txn') return interpretTransaction(operation, ['r', updateVerb]);
      return singleAction(operation, verb === 'r' ? 'r' : updateVerb);
    },
    step: (state, action) => stepTransaction(state, action, initial),
    describe: describeTransaction,
    describeState: describeStore,
    dependents: transactionDependents,
  };
}

/** The reads of an open transaction have unknown results and are ignored. */
function interpretTransaction(operation: Operation, allowed: readonly MicroVerb[]): Action | undefined {
  if (operation.outcome === 'failed') return undefined;
  const isOpen = operation.outcome === 'open';
  const source = isOpen || operation.output === null ? operation.input : operation.output;
  if (!isList(source)) return failInvalidTransaction(operation, source);
  const micros = source.map((micro) => microOf(operation, micro, allowed));
  return actionOf(micros, isOpen);
}

/** Treats a single-key operation as a transaction with one micro-operation. */
function singleAction(operation: Operation, verb: MicroVerb): Action | undefined {
  const { outcome, input, output } = operation;
  if (outcome === 'failed') return undefined;
  const value = verb === 'r' ? output : input;
  return actionOf([[verb, operation.key ?? null, value]], outcome === 'open');
}

function actionOf(micros: readonly Micro[], isOpen: boolean): Action | undefined {
  const isRead = micros.every(([verb]) => verb === 'r');
  if (isOpen && isRead) return undefined;
  const effective = isOpen ? micros.filter(([verb]) => verb !== 'r') : micros;
  const touches = { object: null, parts: effective.map(([, key]) => key) };
  return { ...updateAction('txn', effective, touches), isRead };
}

function microOf(operation: Operation, micro: Value, allowed: readonly MicroVerb[]): Micro {
  if (isList(micro) && micro.length >= 2 && typeof micro[0] === 'string') {
    const verb = MICRO_VERBS[micro[0]];
    if (verb !== undefined && allowed.includes(verb)) return [verb, micro[1] ?? null, micro[2] ?? null];
  }
  return failInvalidTransaction(operation, micro);
}

function failInvalidTransaction(operation: Operation, received: Value): never {
  return failModelMismatch(operation, 'a transaction must be a list of micro-operations', {
    received: renderReceived(received),
    expected: 'a list such as [["r", "x", 1], ["w", "y", 2]] or [["append", "x", 1]]',
    nextStep: 'check which model the history is for',
  });
}

function stepTransaction(state: Value, action: Action, initial: Value): Value | undefined {
  let store = storeOf(state);
  for (const [verb, key, value] of microsOf(action)) {
    const name = canonicalJson(key);
    const current = store[name] ?? initial;
    if (verb === 'r') {
      if (!sameValue(current, value) && !(isEmpty(current) && isEmpty(value))) return undefined;
      continue;
    }
    store = { ...store, [name]: verb === 'w' ? value : [...(isList(current) ? current : []), value] };
  }
  return store;
}

/** An empty list may be read as [] or as null. */
function isEmpty(value: Value): boolean {
  return value === null || (isList(value) && value.length === 0);
}

function storeOf(state: Value): JsonObject {
  return isObject(state) ? state : {};
}

export function microsOf({ argument }: Action): readonly Micro[] {
  // The cast is safe because `actionOf` built the argument.
  return argument as unknown as readonly Micro[];
}

function describeTransaction(action: Action): string {
  const phrases = microsOf(action).map(([verb, key, value]) => {
    if (verb === 'append') return `appended ${show(value)} to ${show(key)}`;
    return `${verb === 'r' ? 'read' : 'wrote'} ${show(key)}=${show(value)}`;
  });
  return phrases.length === 0 ? 'ran an empty transaction' : phrases.join(', ');
}

function describeStore(state: Value): string {
  const entries = Object.entries(storeOf(state)).map(
    ([name, value]) => `${show(JSON.parse(name) as Value)}=${show(value)}`,
  );
  return entries.length === 0 ? 'nothing written' : entries.sort().join(' ');
}

/** The transactions that read a value that this transaction wrote or appended. */
function transactionDependents(actions: readonly ActionEntry[], index: number): readonly number[] {
  const removed = actions[index]?.action;
  if (removed === undefined || removed.isRead) return [];
  const writes = microsOf(removed).filter(([verb]) => verb !== 'r');
  const observesWrite = ([verb, key, value]: Micro): boolean =>
    verb === 'r' &&
    writes.some(
      ([, writtenKey, written]) =>
        sameValue(key, writtenKey) &&
        (sameValue(value, written) || (isList(value) && value.some((element) => sameValue(element, written)))),
    );
  return othersWhere(actions, index, ({ action }) => microsOf(action).some(observesWrite));
}
