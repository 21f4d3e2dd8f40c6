/**
 * A bank: transfers between accounts, and reads of all balances. No read may observe a partial transfer, and a transfer
 * that would overdraw its account is illegal.
 */

import { renderReceived } from '../../../kernel/failure.ts';
import type { Operation, Value } from '../history.ts';
import { isList, isObject, type JsonObject, sameValue, show } from '../values.ts';
import { failModelMismatch, readAction, updateAction, verbOf, verbTable, wholeObjectOf } from './actions.ts';
import type { Action, Model } from './model.ts';

const VERBS = verbTable({ transfer: ['transfer'], read: ['read', 'get'] });

export interface BankOptions {
  /** Balances by account. */
  readonly initial?: Readonly<Record<string, number>>;
}

export function bankModel({ initial = {} }: BankOptions): Model {
  return {
    name: 'bank',
    initial,
    interpret,
    step: (state, action) => {
      if (action.f === 'read') return sameValue(state, action.result ?? null) ? state : undefined;
      return applyTransfer(fieldsOf(state), action);
    },
    returns: (state) => state,
    describe: (action) => (action.f === 'read' ? `read ${show(action.result ?? null)}` : describeTransfer(action)),
    describeState: show,
  };
}

function interpret(operation: Operation): Action | undefined {
  const verb = verbOf('bank', VERBS, operation);
  const { input, output, outcome } = operation;
  if (outcome === 'failed' || (verb === 'read' && outcome === 'open')) return undefined;
  if (verb === 'read') return readAction('read', null, balancesIn(output) ?? output, wholeObjectOf(operation));
  const { from, to, amount } = fieldsOf(input);
  const isTransfer = isAccount(from) && isAccount(to) && typeof amount === 'number' && Number.isSafeInteger(amount);
  if (isTransfer) return updateAction('transfer', { from, to, amount }, wholeObjectOf(operation));
  return failModelMismatch(operation, 'a transfer must have two accounts and an integer amount', {
    received: renderReceived(input),
    expected: '{"from": 1, "to": 2, "amount": 5}',
    nextStep: 'check which model the history is for',
  });
}

/** The balances by account, from an object or from a list indexed by account. Undefined for other values. */
export function balancesIn(output: Value): JsonObject | undefined {
  if (typeof output !== 'object' || output === null) return undefined;
  return isList(output) ? Object.fromEntries(output.map((balance, account) => [`${account}`, balance])) : output;
}

function applyTransfer(balances: JsonObject, { argument }: Action): Value | undefined {
  const { from, to, amount } = fieldsOf(argument);
  const payer = nameOf(from);
  const payee = nameOf(to);
  const sum = numberOf(amount);
  const rest = numberOf(balances[payer]) - sum;
  if (rest < 0) return undefined;
  const paid = { ...balances, [payer]: rest };
  return { ...paid, [payee]: numberOf(paid[payee]) + sum };
}

function fieldsOf(value: Value): JsonObject {
  return isObject(value) ? value : {};
}

function isAccount(value: Value | undefined): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}

/** Accounts are object keys in a read's result, so their names are strings. */
function nameOf(account: Value | undefined): string {
  return isAccount(account) ? `${account}` : '';
}

function numberOf(value: Value | undefined): number {
  return typeof value === 'number' ? value : 0;
}

function describeTransfer({ argument }: Action): string {
  const { from = null, to = null, amount = null } = fieldsOf(argument);
  return `transferred ${show(amount)} from ${show(from)} to ${show(to)}`;
}
