/**
 * FIFO queue and stack models. A take from an empty container returns null (or the string `empty` or `exhausted`). An
 * open take removes the next element, if there is one.
 */

import type { Operation, Value } from '../history.ts';
import { isList, sameValue, show } from '../values.ts';
import { othersWhere, updateAction, type Verbs, verbOf, verbTable, wholeObjectOf } from './actions.ts';
import type { Action, ActionEntry, Model } from './model.ts';

interface Discipline {
  readonly name: string;
  readonly verbs: Verbs;
  readonly takesFrom: 'front' | 'back';
  readonly putWord: string;
  readonly takeWord: string;
}

const EMPTY_RESULTS: readonly Value[] = [null, 'empty', 'exhausted'];

const FIFO: Discipline = {
  name: 'fifo-queue',
  verbs: verbTable({ put: ['enqueue', 'enq', 'offer'], take: ['dequeue', 'deq', 'poll'] }),
  takesFrom: 'front',
  putWord: 'enqueued',
  takeWord: 'dequeued',
};
const STACK: Discipline = {
  name: 'stack',
  verbs: verbTable({ put: ['push'], take: ['pop'] }),
  takesFrom: 'back',
  putWord: 'pushed',
  takeWord: 'popped',
};

export function fifoQueueModel(): Model {
  return { ...modelOf(FIFO), fastPath: 'queue' };
}

export function stackModel(): Model {
  return { ...modelOf(STACK), fastPath: 'stack' };
}

/** Shared with the unordered queue. */
export function interpretQueue(name: string, verbs: Verbs, operation: Operation): Action | undefined {
  const { outcome, input, output } = operation;
  const verb = verbOf(name, verbs, operation);
  if (outcome === 'failed') return undefined;
  if (verb === 'put') return updateAction('put', input, wholeObjectOf(operation));
  if (outcome === 'open') return updateAction('take', null, wholeObjectOf(operation));
  const result = EMPTY_RESULTS.includes(output) ? null : output;
  return { f: 'take', argument: null, result, isRead: result === null, touches: wholeObjectOf(operation) };
}

function modelOf(discipline: Discipline): Model {
  const { name, verbs, takesFrom } = discipline;
  const next = (state: Value): Value => {
    const elements = elementsOf(state);
    return (takesFrom === 'front' ? elements[0] : elements[elements.length - 1]) ?? null;
  };
  return {
    name,
    initial: [],
    interpret: (operation) => interpretQueue(name, verbs, operation),
    step: (state, { f, argument, result }) => {
      const elements = elementsOf(state);
      if (f === 'put') return [...elements, argument];
      if (result !== undefined && !sameValue(next(state), result)) return undefined;
      if (elements.length === 0) return state;
      return takesFrom === 'front' ? elements.slice(1) : elements.slice(0, -1);
    },
    returns: next,
    describe: (action) => describeQueueAction(action, discipline),
    describeState: (state) => `[${elementsOf(state).map(show).join(', ')}]`,
    dependents: queueDependents,
  };
}

export function elementsOf(state: Value): readonly Value[] {
  return isList(state) ? state : [];
}

/** All puts and takes of an element must be removed together. */
export function queueDependents(actions: readonly ActionEntry[], index: number): readonly number[] {
  const removed = actions[index]?.action;
  if (removed === undefined || isEmptyTake(removed)) return [];
  const value = elementOf(removed);
  // An open take may have removed any element, so every other operation depends on it.
  if (value === undefined) return othersWhere(actions, index, () => true);
  return othersWhere(actions, index, ({ action }) => {
    const element = elementOf(action);
    return (element === undefined || sameValue(element, value)) && !isEmptyTake(action);
  });
}

function isEmptyTake({ f, result }: Action): boolean {
  return f === 'take' && result === null;
}

/** Undefined for an open take, whose element is unknown. */
function elementOf({ f, argument, result }: Action): Value | undefined {
  return f === 'put' ? argument : result;
}

export function describeQueueAction(
  { f, argument, result }: Action,
  { putWord, takeWord }: Pick<Discipline, 'putWord' | 'takeWord'>,
): string {
  if (f === 'put') return `${putWord} ${show(argument)}`;
  if (result === undefined) return `${takeWord} an unknown element`;
  return result === null ? 'got an empty result' : `${takeWord} ${show(result)}`;
}
