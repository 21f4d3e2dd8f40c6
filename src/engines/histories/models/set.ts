/**
 * A set with add, remove, contains and full reads. Without full reads, each element is checked independently. A boolean
 * result of add or remove indicates whether the set changed.
 */

import type { Operation, Value } from '../history.ts';
import { isList, sameValue, show } from '../values.ts';
import {
  indexOfValue,
  listOutput,
  othersWhere,
  readAction,
  sorted,
  updateAction,
  verbOf,
  verbTable,
  wholeObjectOf,
} from './actions.ts';
import type { Action, ActionEntry, Model } from './model.ts';

const VERBS = verbTable({
  add: ['add', 'insert', 'broadcast'],
  remove: ['remove', 'delete'],
  contains: ['contains', 'member', 'has'],
  read: ['read', 'get', 'elements'],
});

export function setModel(): Model {
  return {
    name: 'set',
    initial: [],
    interpret,
    step,
    returns: (state, { f, argument }) => (f === 'contains' ? has(state, argument) : state),
    describe,
    describeState: (state) => `{${elementsOf(state).map(show).join(', ')}}`,
    dependents,
    fastPath: 'growing',
  };
}

function interpret(operation: Operation): Action | undefined {
  const { outcome, input, output } = operation;
  const verb = verbOf('set', VERBS, operation);
  if (outcome === 'failed') return undefined;
  if (verb === 'read')
    return outcome === 'ok'
      ? readAction('read', null, sorted(listOutput(operation)), wholeObjectOf(operation))
      : undefined;
  const touches = { ...wholeObjectOf(operation), parts: [input] };
  if (verb === 'contains')
    return outcome === 'ok' ? readAction('contains', input, output === true, touches) : undefined;
  const change = updateAction(verb, input, touches);
  // An echo of the element carries no information. A boolean does, unless the element is itself a boolean.
  const hasResult = outcome === 'ok' && typeof output === 'boolean' && typeof input !== 'boolean';
  return hasResult ? { ...change, result: output } : change;
}

function step(state: Value, { f, argument, result }: Action): Value | undefined {
  if (f === 'read') return sameValue(state, result ?? null) ? state : undefined;
  const isPresent = has(state, argument);
  if (f === 'contains') return isPresent === result ? state : undefined;
  const changes = f === 'add' ? !isPresent : isPresent;
  if (result !== undefined && result !== changes) return undefined;
  if (!changes) return state;
  const elements = elementsOf(state);
  return f === 'add' ? sorted([...elements, argument]) : elements.filter((element) => !sameValue(element, argument));
}

function elementsOf(state: Value): readonly Value[] {
  return isList(state) ? state : [];
}

function has(state: Value, element: Value): boolean {
  return indexOfValue(elementsOf(state), element) >= 0;
}

/** Removing an update also removes all other operations on its element, and all full reads. */
function dependents(actions: readonly ActionEntry[], index: number): readonly number[] {
  const removed = actions[index]?.action;
  if (removed === undefined || removed.isRead) return [];
  return othersWhere(
    actions,
    index,
    ({ action }) => action.f === 'read' || sameValue(action.argument, removed.argument),
  );
}

function describe({ f, argument, result }: Action): string {
  if (f === 'read')
    return `read {${elementsOf(result ?? null)
      .map(show)
      .join(', ')}}`;
  if (f === 'contains') return `found ${show(argument)} ${result === true ? 'present' : 'absent'}`;
  const description = f === 'add' ? `added ${show(argument)}` : `removed ${show(argument)}`;
  if (result === undefined) return description;
  if (result === true) return `${description}, which changed the set`;
  return f === 'add' ? `found ${show(argument)} already present` : `found no ${show(argument)} to remove`;
}
