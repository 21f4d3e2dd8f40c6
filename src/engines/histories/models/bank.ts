/**
 * Accounts between which money is transferred, and which are read together: no read may show a transfer half done. A
 * transfer that would overdraw its account cannot take effect.
 */

import { renderReceived } from '../../../kernel/failure.ts';
import type { Operation, Value } from '../history.ts';
import { isList, isObject, type Members, sameValue, show } from '../values.ts';
import { changeAction, misfit, readAction, verbOf, verbTable, wholeOf } from './fit.ts';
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
      return transferred(membersOf(state), action);
    },
    returns: (state) => state,
    describe: (action) => (action.f === 'read' ? `read ${show(action.result ?? null)}` : wordsOf(action)),
    describeState: show,
  };
}

function interpret(operation: Operation): Action | undefined {
  const verb = verbOf('bank', VERBS, operation);
  const { input, output, outcome } = operation;
  if (outcome === 'failed' || (verb === 'read' && outcome === 'open')) return undefined;
  if (verb === 'read') return readAction('read', null, balancesIn(output) ?? output, wholeOf(operation));
  const { from, to, amount } = membersOf(input);
  const isTransfer = isAccount(from) && isAccount(to) && typeof amount === 'number' && Number.isSafeInteger(amount);
  if (isTransfer) return changeAction('transfer', { from, to, amount }, wholeOf(operation));
  return misfit(operation, 'a transfer names two accounts and an integer amount', {
    received: renderReceived(input),
    expected: '{"from": 1, "to": 2, "amount": 5}',
    nextStep: 'check which model the history is for',
  });
}

/** By account; a list has them in the order of the accounts. Undefined where it is neither. */
export function balancesIn(output: Value): Members | undefined {
  if (typeof output !== 'object' || output === null) return undefined;
  return isList(output) ? Object.fromEntries(output.map((balance, account) => [`${account}`, balance])) : output;
}

function transferred(balances: Members, { argument }: Action): Value | undefined {
  const { from, to, amount } = membersOf(argument);
  const payer = nameOf(from);
  const payee = nameOf(to);
  const sum = numberOf(amount);
  const rest = numberOf(balances[payer]) - sum;
  if (rest < 0) return undefined;
  const paid = { ...balances, [payer]: rest };
  return { ...paid, [payee]: numberOf(paid[payee]) + sum };
}

function membersOf(value: Value): Members {
  return isObject(value) ? value : {};
}

function isAccount(value: Value | undefined): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}

/** Accounts are members of what a read returns, so their names are texts. */
function nameOf(account: Value | undefined): string {
  return isAccount(account) ? `${account}` : '';
}

function numberOf(value: Value | undefined): number {
  return typeof value === 'number' ? value : 0;
}

function wordsOf({ argument }: Action): string {
  const { from = null, to = null, amount = null } = membersOf(argument);
  return `transferred ${show(amount)} from ${show(from)} to ${show(to)}`;
}
