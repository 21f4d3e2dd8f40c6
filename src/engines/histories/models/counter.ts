/**
 * A counter: increments and decrements (by 1 by default), reads, and writes that replace the value. If an increment
 * returns a number, it is the new value; `fetch-add` returns the previous value.
 */

import { renderReceived } from '../../../kernel/failure.ts';
import type { Operation, Value } from '../history.ts';
import { show } from '../values.ts';
import {
  failModelMismatch,
  integerInput,
  readAction,
  updateAction,
  verbOf,
  verbTable,
  wholeObjectOf,
} from './actions.ts';
import type { Action, Model } from './model.ts';

const VERBS = verbTable({
  add: ['add', 'inc', 'increment', 'incr', 'incrby', 'add-and-get', 'increment-and-get'],
  subtract: ['dec', 'decrement', 'decr', 'decrby', 'sub', 'subtract'],
  fetch: ['fetch-add', 'fetch-and-add', 'get-and-add', 'get-and-increment'],
  write: ['write', 'set', 'put', 'reset'],
  delete: ['delete', 'del'],
  read: ['read', 'get', 'r', 'load'],
});

export function counterModel({ initial = 0 }: { readonly initial?: number }): Model {
  return {
    name: 'counter',
    initial,
    interpret,
    step: (state, { f, argument, result }) => {
      if (f === 'read') return asNumber(state) === asNumber(result ?? null) ? state : undefined;
      const after = f === 'write' ? argument : asNumber(state) + asNumber(argument);
      if (result === undefined) return after;
      return result === (f === 'fetch' ? asNumber(state) : after) ? after : undefined;
    },
    returns: (state, { f, argument }) => (f === 'add' ? asNumber(state) + asNumber(argument) : state),
    describe,
    describeState: show,
  };
}

function interpret(operation: Operation): Action | undefined {
  const verb = verbOf('counter', VERBS, operation);
  const touches = wholeObjectOf(operation);
  const { outcome, output } = operation;
  if (outcome === 'failed' || (verb === 'read' && outcome === 'open')) return undefined;
  if (verb === 'write') return updateAction('write', integerInput(operation, 0), touches);
  if (verb === 'delete') return updateAction('write', 0, touches);
  if (verb !== 'read') {
    const amount = integerInput(operation, 1) * (verb === 'subtract' ? -1 : 1);
    const change = updateAction(verb === 'fetch' ? 'fetch' : 'add', amount, touches);
    return typeof output === 'number' && outcome === 'ok' ? { ...change, result: output } : change;
  }
  // A key that was never incremented reads as null.
  if (typeof output === 'number' || output === null) return readAction('read', null, output ?? 0, touches);
  return failModelMismatch(operation, 'a counter read must return a number', {
    received: renderReceived(output),
    expected: 'a number',
    nextStep: 'check which model the history is for',
  });
}

function asNumber(value: Value): number {
  return typeof value === 'number' ? value : 0;
}

function describe({ f, argument, result = null }: Action): string {
  if (f === 'read') return `read ${show(result)}`;
  if (f === 'write') return `wrote ${show(argument)}`;
  const description = asNumber(argument) < 0 ? `subtracted ${-asNumber(argument)}` : `added ${asNumber(argument)}`;
  return result === null ? description : `${description} and got ${show(result)}`;
}
