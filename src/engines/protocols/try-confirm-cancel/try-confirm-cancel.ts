/**
 * Try-confirm-cancel: a business transaction in which each branch first makes a reservation (try), then consumes it
 * (confirm) or releases it (cancel). P. Helland, "Life beyond Distributed Transactions", CIDR 2007 (tentative
 * operations); G. Pardon, C. Pautasso, "Atomic Distributed Transactions: a RESTful Design", WWW Companion 2014; the
 * fence table follows Apache Seata.
 *
 * This is two-phase commit at the application level. The prepared state is a visible reservation instead of a lock, so
 * other transactions can proceed. Confirm and cancel must be idempotent and must eventually succeed.
 *
 * Node order: the branches, then the coordinator. See `coordinator.ts` and `branch.ts`.
 */
import { redirect } from '../kit/responses.ts';
import { createStep } from '../kit/steps.ts';
import type { Protocol } from '../protocol.ts';
import { branchMessage, startBranch } from './branch.ts';
import { coordinatorMessage, coordinatorRequest, coordinatorTimer, startCoordinator } from './coordinator.ts';
import { tccProperties } from './tcc-properties.ts';
import {
  type BranchState,
  type CoordinatorState,
  coordinatorOf,
  nameOf,
  type TccConfig,
  type TccDurable,
  type TccMessage,
  type TccState,
  type TccStep,
} from './tcc-types.ts';

const stepCoordinator = createStep<CoordinatorState, TccMessage, TccStep>({
  messages: coordinatorMessage,
  timers: coordinatorTimer,
  request: coordinatorRequest,
});

const stepBranch = createStep<BranchState, TccMessage, TccStep>({
  messages: (state, _from, message) => branchMessage(state, message),
  request: (state, request) => redirect(state, request, coordinatorOf(state.config)),
});

export const tryConfirmCancel: Protocol<TccConfig, TccState, TccMessage, TccDurable> = {
  timers: ['retry'],
  initial: (config, self, durable) =>
    self === coordinatorOf(config) ? startCoordinator(config, self, durable) : startBranch(config, self, durable),
  step: (state, input) => (state.role === 'coordinator' ? stepCoordinator(state, input) : stepBranch(state, input)),
  properties: tccProperties,
  describe: {
    role: ({ role }) => role,
    leads: ({ role }) => role === 'coordinator',
    state: describeState,
    message: describeMessage,
  },
};

function describeState(state: TccState): string {
  if (state.role === 'coordinator')
    return state.transactions.map((each) => `${nameOf(each)} ${each.phase}`).join('; ') || 'no transactions';
  const stocks = state.stocks.map(({ free, reserved, used }, key) => {
    return `item ${key}: ${free} free, ${reserved} reserved, ${used} used`;
  });
  const rows = state.rows.map((row) => `${nameOf(row)} ${row.status}`);
  const orders = state.orders.length === 0 ? [] : [`external order for ${state.orders.map(nameOf).join(' ')}`];
  return [...stocks, ...rows, ...orders].join('; ') || 'untouched';
}

function describeMessage(message: TccMessage): string {
  return `${message.kind} ${nameOf('transaction' in message ? message.transaction : message)}`;
}
