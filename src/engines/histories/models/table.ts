/**
 * A user-defined model, given as a transition table over named states. A row without an input or output matches any
 * value. Several rows may match, so the model's state is the set of all possible table states.
 */

import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Operation, Value } from '../history.ts';
import { isList, sameValue } from '../values.ts';
import { failModelMismatch, updateAction, wholeObjectOf } from './actions.ts';
import type { Action, Model } from './model.ts';

export interface StateTable {
  readonly initial: string;
  readonly rows: readonly TableRow[];
}

export interface TableRow {
  readonly from: string;
  readonly f: string;
  /** Matches any value if absent. */
  readonly input?: Value;
  readonly output?: Value;
  readonly to: string;
}

export function tableModel({ initial, rows }: StateTable): Model {
  if (rows.length === 0 || !rows.some(({ from }) => from === initial)) {
    fail('input/invalid', {
      message: "the model's table has no row that starts in the initial state",
      path: 'model.rows',
      received: renderReceived(initial),
      expected: 'at least one row from the initial state',
      nextStep: 'use a state from the rows as initial',
    });
  }
  const isDeterministic = !rows.some((a) => rows.some((b) => isAmbiguous(a, b)));
  return {
    name: 'table',
    initial: [initial],
    interpret: (operation) => interpret(operation, rows, isDeterministic),
    step: (state, action) => {
      const after = rows.filter((row) => namesOf(state).includes(row.from) && matches(row, action)).map(({ to }) => to);
      return after.length === 0 ? undefined : [...new Set(after)].sort();
    },
    describe: ({ f, argument, result }) =>
      `called ${f}${argument === null ? '' : ` ${renderReceived(argument)}`}${result == null ? '' : ` and got ${renderReceived(result)}`}`,
    describeState: (state) => namesOf(state).join(' or '),
  };
}

function interpret(operation: Operation, rows: readonly TableRow[], isDeterministic: boolean): Action | undefined {
  const { f, input, output, outcome } = operation;
  if (outcome === 'failed') return undefined;
  const action: Action = {
    ...updateAction(f, input, wholeObjectOf(operation)),
    result: outcome === 'ok' ? output : undefined,
  };
  const withInput = rows.filter((row) => row.f === f && (row.input === undefined || sameValue(row.input, input)));
  if (withInput.length === 0) {
    return failModelMismatch(operation, `the table has no row for ${f} with this input`, {
      received: `${f} ${renderReceived(input)}`,
      expected: `one of ${[...new Set(rows.map((row) => row.f))].join(', ')}`,
      nextStep: 'add the rows for this operation, one for each state in which it is possible',
    });
  }
  const isSelfLoop = withInput.filter((row) => matches(row, action)).every(({ from, to }) => from === to);
  if (isSelfLoop && outcome === 'open') return undefined;
  // In a nondeterministic table, a self-loop can still narrow the set of possible states.
  return { ...action, isRead: isSelfLoop && isDeterministic };
}

/** Whether two rows can match the same operation in the same state but lead to different states. */
function isAmbiguous(a: TableRow, b: TableRow): boolean {
  if (a.from !== b.from || a.f !== b.f || a.to === b.to) return false;
  return a.input === undefined || b.input === undefined || sameValue(a.input, b.input);
}

function matches(row: TableRow, { f, argument, result }: Action): boolean {
  return (
    row.f === f &&
    (row.input === undefined || sameValue(row.input, argument)) &&
    (row.output === undefined || result === undefined || sameValue(row.output, result))
  );
}

function namesOf(state: Value): readonly string[] {
  return isList(state) ? state.map(String) : [];
}
