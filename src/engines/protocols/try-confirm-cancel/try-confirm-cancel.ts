/**
 * Try-confirm-cancel: a business transaction in which each branch first reserves (try), and then uses the reservation
 * (confirm) or gives it back (cancel). P. Helland, "Life beyond Distributed Transactions", CIDR 2007 (tentative
 * operations); G. Pardon, C. Pautasso, "Atomic Distributed Transactions: a RESTful Design", WWW Companion 2014; the
 * fence table is Apache Seata's.
 *
 * Two-phase commit in the hands of the application: what is prepared is a visible reservation and not a lock, so others
 * go on meanwhile, and confirm and cancel must succeed in the end, however often they are repeated.
 *
 * Nodes: the branches, then the coordinator. See `coordinator.ts`, `branch.ts`.
 */
import { redirect } from '../kit/answers.ts';
import { stepBy } from '../kit/steps.ts';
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

const stepCoordinator = stepBy<CoordinatorState, TccMessage, TccStep>({
  messages: coordinatorMessage,
  timers: coordinatorTimer,
  request: coordinatorRequest,
});

const stepBranch = stepBy<BranchState, TccMessage, TccStep>({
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
    return `article ${key}: ${free} free, ${reserved} reserved, ${used} used`;
  });
  const rows = state.rows.map((row) => `${nameOf(row)} ${row.status}`);
  const orders = state.orders.length === 0 ? [] : [`ordered outside for ${state.orders.map(nameOf).join(' ')}`];
  return [...stocks, ...rows, ...orders].join('; ') || 'untouched';
}

function describeMessage(message: TccMessage): string {
  return `${message.kind} ${nameOf('transaction' in message ? message.transaction : message)}`;
}
