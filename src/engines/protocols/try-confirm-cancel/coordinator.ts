/**
 * The coordinator sends Try to all branches in parallel. It confirms if every Try succeeds and cancels otherwise,
 * retrying until all branches have replied.
 *
 * The decision is persisted before it is sent. A transaction that is undecided after a restart is cancelled.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { rejectRequest } from '../kit/responses.ts';
import { respond, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import {
  type CoordinatorState,
  isOver,
  type TccConfig,
  type TccDurable,
  type TccMessage,
  type TccOutput,
  type TccStep,
  type TccTransaction,
} from './tcc-types.ts';

export function startCoordinator(config: TccConfig, self: NodeIndex, durable: TccDurable | undefined): TccStep {
  const logged = durable?.role === 'coordinator' ? durable.transactions : [];
  const transactions = logged.map((each) => {
    const fresh = { ...each, rounds: 0, answered: noReplies(config) };
    return each.phase === 'trying' ? { ...fresh, phase: 'cancelling' as const } : fresh;
  });
  const running = transactions.filter((each) => !isOver(each));
  const state: CoordinatorState = { config, self, role: 'coordinator', isTicking: running.length > 0, transactions };
  if (running.length === 0) return unchanged(state);
  return { state, outputs: [retryTimer(config), persist(state), ...running.flatMap(pendingRequests)] };
}

/** A retry gets its response once the transaction has ended. A client's next transaction is ignored until then. */
export function coordinatorRequest(state: CoordinatorState, request: Request): TccStep {
  const { client, number, command } = request;
  if (command.kind !== 'reserve')
    return rejectRequest(state, request, 'the coordinator supports only the reserve command');
  const latest = state.transactions.find((each) => each.client === client);
  if (latest !== undefined && (!isOver(latest) || latest.number >= number))
    return { state, outputs: isOver(latest) && latest.number === number ? [responseOf(latest)] : NO_OUTPUTS };
  const { config } = state;
  const { key = 0, value: failsAt = 0 } = command;
  const answered = noReplies(config);
  const started: TccTransaction = { client, number, key, failsAt, phase: 'trying', rounds: 0, answered };
  const transactions = [...state.transactions.filter((each) => each.client !== client), started];
  const next = { ...state, isTicking: true, transactions };
  const timer = state.isTicking ? [] : [retryTimer(config)];
  return { state: next, outputs: [...timer, persist(next), ...pendingRequests(started)] };
}

/** Ignores replies that are not for the current phase. */
export function coordinatorMessage(state: CoordinatorState, from: NodeIndex, message: TccMessage): TccStep {
  if (!('client' in message)) return unchanged(state);
  const { client, number, kind } = message;
  const transaction = state.transactions.find((each) => each.client === client && each.number === number);
  if (transaction?.phase === 'trying' && kind === 'failed') return enter(state, transaction, 'cancelling');
  if (transaction === undefined || kind !== EXPECTED_REPLY[transaction.phase] || transaction.answered[from] !== false)
    return unchanged(state);
  const answered = transaction.answered.map((each, node) => each || node === from);
  const next = { ...transaction, answered };
  if (answered.includes(false)) return unchanged(withTransaction(state, next));
  if (next.phase === 'trying') return enter(state, next, 'confirming');
  return enter(state, next, next.phase === 'confirming' ? 'confirmed' : 'cancelled');
}

const EXPECTED_REPLY: Readonly<Record<TccTransaction['phase'], string>> = {
  trying: 'tried',
  confirming: 'confirmed',
  cancelling: 'cancelled',
  confirmed: 'nothing',
  cancelled: 'nothing',
};

/** Logs the new phase, then sends its requests or the client response. */
function enter(state: CoordinatorState, transaction: TccTransaction, phase: TccTransaction['phase']): TccStep {
  const entered: TccTransaction = { ...transaction, phase, rounds: 0, answered: noReplies(state.config) };
  const next = withTransaction(state, entered);
  const followUp = isOver(entered) ? [responseOf(entered)] : pendingRequests(entered);
  return { state: next, outputs: [persist(next), ...followUp] };
}

/** Handles the retry timer: resends to unresponsive branches, and cancels a transaction whose Try has timed out. */
export function coordinatorTimer(state: CoordinatorState): TccStep {
  let next = state;
  const outputs: TccOutput[] = [];
  for (const transaction of state.transactions) {
    if (isOver(transaction)) continue;
    if (transaction.phase === 'trying' && transaction.rounds >= state.config.tryRounds) {
      const step = enter(next, transaction, 'cancelling');
      next = step.state as CoordinatorState;
      outputs.push(...step.outputs);
    } else {
      next = withTransaction(next, { ...transaction, rounds: transaction.rounds + 1 });
      // The first interval of a phase is only partial, so replies may still be in flight.
      if (transaction.rounds > 0) outputs.push(...pendingRequests(transaction));
    }
  }
  const isTicking = next.transactions.some((each) => !isOver(each));
  if (isTicking) outputs.push(retryTimer(state.config));
  return { state: { ...next, isTicking }, outputs };
}

/** The current phase's request for each branch that has not replied. */
function pendingRequests({ phase, answered, client, number, key, failsAt }: TccTransaction): TccOutput[] {
  const kind = phase === 'trying' ? 'try' : phase === 'confirming' ? 'confirm' : 'cancel';
  const message = { kind, transaction: { client, number, key, failsAt } } as const;
  return answered.flatMap((hasReplied, to) => (hasReplied ? [] : [{ kind: 'send' as const, to, message }]));
}

function responseOf({ client, number, phase }: TccTransaction): TccOutput {
  const response =
    phase === 'confirmed'
      ? ({ status: 'ok' } as const)
      : ({ status: 'failed', reason: 'the transaction was cancelled' } as const);
  return respond({ client, number }, response);
}

function withTransaction(state: CoordinatorState, transaction: TccTransaction): CoordinatorState {
  return {
    ...state,
    transactions: state.transactions.map((each) => (each.client === transaction.client ? transaction : each)),
  };
}

function persist({ transactions }: CoordinatorState): TccOutput {
  return { kind: 'persist', durable: { role: 'coordinator', transactions } };
}

function noReplies({ branches }: TccConfig): boolean[] {
  return Array<boolean>(branches).fill(false);
}

function retryTimer({ retryMs }: TccConfig): TccOutput {
  return setTimer('retry', retryMs);
}
