/**
 * Sagas: a long transaction as a sequence of local transactions T1 … Tn with compensations C1 … Cn. Either T1 … Tn run,
 * or T1 … Tj followed by Cj … C1 (H. Garcia-Molina, K. Salem, "Sagas", SIGMOD 1987). No locks are held between steps
 * and nothing blocks, but there is no isolation: other sagas see effects that may still be undone.
 *
 * An orchestrator keeps the saga log and requests the steps in sequence, and the services execute them. Each saga here
 * transfers money from an account on the first service to accounts on all the others, so a lost update changes the
 * total.
 *
 * Node order: the services, then the orchestrator.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { withItem } from '../kit/lists.ts';
import { redirect, rejectRequest } from '../kit/responses.ts';
import { createStep, respond, send, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Protocol, type Request } from '../protocol.ts';
import { sagaProperties } from './saga-properties.ts';
import {
  balanceOf,
  canCompensate,
  deltaOf,
  isOver,
  nameOf,
  OPENING_BALANCE,
  type OrchestratorState,
  orchestratorOf,
  type RunningSaga,
  type Saga,
  type SagaConfig,
  type SagaDurable,
  type SagaMessage,
  type SagaOutput,
  type SagaState,
  type SagaStep,
  type ServiceState,
  type StepRecord,
} from './saga-types.ts';

const stepOrchestrator = createStep<OrchestratorState, SagaMessage, SagaStep>({
  messages: orchestratorMessage,
  timers: orchestratorTimer,
  request: orchestratorRequest,
});

const stepService = createStep<ServiceState, SagaMessage, SagaStep>({
  messages: (state, _from, message) => serviceMessage(state, message),
  request: (state, request) => redirect(state, request, orchestratorOf(state.config)),
});

export const saga: Protocol<SagaConfig, SagaState, SagaMessage, SagaDurable> = {
  timers: ['retry'],
  initial: (config, self, durable) =>
    self === orchestratorOf(config) ? startOrchestrator(config, self, durable) : startService(config, self, durable),
  step: (state, input) => (state.role === 'orchestrator' ? stepOrchestrator(state, input) : stepService(state, input)),
  properties: sagaProperties,
  describe: {
    role: ({ role }) => role,
    leads: ({ role }) => role === 'orchestrator',
    state: describeState,
    message: describeMessage,
  },
};

function describeState(state: SagaState): string {
  if (state.role === 'orchestrator') {
    const sagas = state.sagas.map((each) => {
      return `${nameOf(each)} ${each.phase}${isOver(each) ? '' : ` at n${each.step + 1}`}`;
    });
    return sagas.length === 0 ? 'no sagas' : sagas.join('; ');
  }
  const balances = state.balances.map((balance, key) => `account ${key}: ${balance}`);
  const records = state.records.map((each) => `${nameOf(each)} ${each.status}`);
  return [...balances, ...records].join('; ') || 'untouched';
}

function describeMessage(message: SagaMessage): string {
  return `${message.kind} ${nameOf('saga' in message ? message.saga : message)}`;
}

// The orchestrator runs the steps of a saga in sequence. If one fails, it compensates the earlier steps in reverse
// order.
//
// It forces its log before each message, so after a crash it resumes at the current step. An unanswered step may or may
// not have run, so it is compensated too. From the pivot on, an unanswered step is retried indefinitely, and only the
// pivot itself can still be rejected.

function startOrchestrator(config: SagaConfig, self: NodeIndex, durable: SagaDurable | undefined): SagaStep {
  const logged = durable?.role === 'orchestrator' ? durable.sagas : [];
  const sagas = logged.map((saga) => ({ ...saga, rounds: 0 }));
  const running = sagas.filter((saga) => !isOver(saga));
  const state: OrchestratorState = { config, self, role: 'orchestrator', isTicking: running.length > 0, sagas };
  if (running.length === 0) return unchanged(state);
  return { state, outputs: [...running.map(requestStep), retryTimer(config)] };
}

/** A retry gets its response once the saga has ended. A client's next saga is ignored until then. */
function orchestratorRequest(state: OrchestratorState, request: Request): SagaStep {
  const { client, number, command } = request;
  if (command.kind !== 'saga') return rejectRequest(state, request, 'the orchestrator supports only the saga command');
  const latest = state.sagas.find((each) => each.client === client);
  if (latest !== undefined && (!isOver(latest) || latest.number >= number))
    return { state, outputs: isOver(latest) && latest.number === number ? [responseOf(latest)] : NO_OUTPUTS };
  const { key = 0, value: refusedBy = 0 } = command;
  const saga: RunningSaga = { client, number, key, refusedBy, phase: 'forward', step: 0, rounds: 0 };
  const sagas = [...state.sagas.filter((each) => each.client !== client), saga];
  const next = { ...state, isTicking: true, sagas };
  const timer = state.isTicking ? [] : [retryTimer(state.config)];
  return { state: next, outputs: [...timer, persist(next), requestStep(saga)] };
}

/** Ignores replies that are not for the current step. */
function orchestratorMessage(state: OrchestratorState, from: NodeIndex, message: SagaMessage): SagaStep {
  if (!('client' in message)) return unchanged(state);
  const saga = state.sagas.find(({ client }) => client === message.client);
  if (saga === undefined || saga.number !== message.number || isOver(saga) || saga.step !== from)
    return unchanged(state);
  const next = advance(saga, message.kind, state.config);
  if (next === saga) return unchanged(state);
  return logAndContinue(state, next);
}

/** Returns the saga after a reply, or the same object if the reply changes nothing. */
function advance(saga: RunningSaga, replyKind: string, config: SagaConfig): RunningSaga {
  const { phase, step } = saga;
  if (phase === 'forward' && replyKind === 'busy') return saga.rounds === 0 ? saga : { ...saga, rounds: 0 };
  if (phase === 'forward' && replyKind === 'done') return forward({ ...saga, rounds: 0 }, config);
  if (phase === 'forward' && replyKind === 'refused')
    return config.pivot === 0 || step < config.pivot ? backward(saga, step - 1) : saga;
  if (phase === 'backward' && replyKind === 'undone') return backward(saga, step - 1);
  if (phase === 'releasing' && replyKind === 'released') return release(saga, step + 1, config);
  return saga;
}

function forward(saga: RunningSaga, config: SagaConfig): RunningSaga {
  const { step } = saga;
  if (step + 1 < config.services) return { ...saga, step: step + 1 };
  return config.isolation === 'semantic_lock' ? release(saga, 0, config) : { ...saga, phase: 'completed' };
}

function backward(saga: RunningSaga, step: number): RunningSaga {
  return step < 0 ? { ...saga, phase: 'compensated', rounds: 0 } : { ...saga, phase: 'backward', step, rounds: 0 };
}

function release(saga: RunningSaga, step: number, { services }: SagaConfig): RunningSaga {
  return { ...saga, phase: step < services ? 'releasing' : 'completed', step: Math.min(step, services - 1) };
}

/** Logs the saga's progress, then sends the next request or the client response. */
function logAndContinue(state: OrchestratorState, saga: RunningSaga): SagaStep {
  const next = withSaga(state, saga);
  return { state: next, outputs: [persist(next), isOver(saga) ? responseOf(saga) : requestStep(saga)] };
}

/** Handles the retry timer: resends or abandons the current step of each saga. */
function orchestratorTimer(state: OrchestratorState): SagaStep {
  let next = state;
  const outputs: SagaOutput[] = [];
  for (const saga of state.sagas) {
    if (isOver(saga)) continue;
    const isTimedOut =
      saga.phase === 'forward' && saga.rounds >= state.config.stepRounds && canCompensate(saga, state.config);
    if (isTimedOut) {
      const step = logAndContinue(next, backward(saga, saga.step));
      next = step.state as OrchestratorState;
      outputs.push(...step.outputs);
    } else {
      next = withSaga(next, { ...saga, rounds: saga.rounds + 1 });
      // The first interval is only partial, so the reply may still be in flight.
      if (saga.rounds > 0) outputs.push(requestStep(saga));
    }
  }
  const isTicking = next.sagas.some((saga) => !isOver(saga));
  if (isTicking) outputs.push(retryTimer(state.config));
  return { state: { ...next, isTicking }, outputs };
}

function requestStep({ phase, step, client, number, key, refusedBy }: RunningSaga): SagaOutput {
  const kind = phase === 'forward' ? 'do' : phase === 'backward' ? 'undo' : 'release';
  return send(step, { kind, saga: { client, number, key, refusedBy } });
}

function responseOf({ client, number, phase }: RunningSaga): SagaOutput {
  const response =
    phase === 'completed'
      ? ({ status: 'ok' } as const)
      : ({ status: 'failed', reason: 'the saga was compensated' } as const);
  return respond({ client, number }, response);
}

function withSaga(state: OrchestratorState, saga: RunningSaga): OrchestratorState {
  return { ...state, sagas: state.sagas.map((each) => (each.client === saga.client ? saga : each)) };
}

function persist({ sagas }: OrchestratorState): SagaOutput {
  return { kind: 'persist', durable: { role: 'orchestrator', sagas } };
}

function retryTimer({ retryMs }: SagaConfig): SagaOutput {
  return setTimer('retry', retryMs);
}

// A service executes a saga step in one local transaction, and compensates it on request.
//
// Requests can be duplicated and reordered, so each is idempotent: the step's outcome is written in the same local
// transaction as the balance. A compensation that arrives first leaves a marker that stops the step from running later.
//
// Other sagas can see the balance between a step and its compensation. There are two countermeasures: the compensation
// reverses the step's delta, which commutes with intervening updates, or the account stays locked until the saga ends.
// Restoring the previous balance is safe only under the lock.

function startService(config: SagaConfig, self: NodeIndex, durable: SagaDurable | undefined): SagaStep {
  const { balances, records } = durable?.role === 'service' ? durable : { balances: [], records: [] };
  return unchanged({ config, self, role: 'service', balances, records });
}

function serviceMessage(state: ServiceState, message: SagaMessage): SagaStep {
  if (!('saga' in message)) return unchanged(state);
  const { saga, kind } = message;
  const record = state.records.find(({ client }) => client === saga.client);
  // The message is for a saga that ended before the client's latest one began.
  if (record !== undefined && record.number > saga.number) return unchanged(state);
  const existing = record?.number === saga.number ? record : undefined;
  if (kind === 'do') return onDo(state, saga, existing);
  if (kind === 'undo') return onUndo(state, saga, existing);
  return onRelease(state, saga, existing);
}

function onDo(state: ServiceState, saga: Saga, existing: StepRecord | undefined): SagaStep {
  const { config, self } = state;
  if (existing !== undefined && (existing.status !== 'done' || config.isIdempotent))
    return { state, outputs: [reply(state, saga, wasDone(existing) ? 'done' : 'refused')] };
  if (saga.refusedBy === self + 1) return record(state, saga, 'refused', 0, 'refused');
  if (isLocked(state, saga)) return { state, outputs: [reply(state, saga, 'busy')] };
  const before = balanceOf(state, saga.key);
  const after = withBalance(state, saga.key, before + deltaOf(config, self));
  return record(after, saga, 'done', before, 'done');
}

function wasDone({ status }: StepRecord): boolean {
  return status === 'done' || status === 'released';
}

/** Whether another saga holds the semantic lock on the account. */
function isLocked({ config, records }: ServiceState, { client, key }: Saga): boolean {
  if (config.isolation !== 'semantic_lock') return false;
  return records.some((each) => each.client !== client && each.key === key && each.status === 'done');
}

function onUndo(state: ServiceState, saga: Saga, existing: StepRecord | undefined): SagaStep {
  const { config, self } = state;
  if (existing === undefined)
    return config.leavesMarks
      ? record(state, saga, 'void', 0, 'undone')
      : { state, outputs: [reply(state, saga, 'undone')] };
  if (existing.status !== 'done') return { state, outputs: [reply(state, saga, 'undone')] };
  const balance = balanceOf(state, saga.key);
  const restored = config.restoresBalance ? existing.before : balance - deltaOf(config, self);
  return record(withBalance(state, saga.key, restored), saga, 'undone', existing.before, 'undone');
}

function onRelease(state: ServiceState, saga: Saga, existing: StepRecord | undefined): SagaStep {
  if (existing?.status !== 'done') return { state, outputs: [reply(state, saga, 'released')] };
  return record(state, saga, 'released', existing.before, 'released');
}

function record(
  state: ServiceState,
  { client, number, key, refusedBy }: Saga,
  status: StepRecord['status'],
  before: number,
  replyKind: 'done' | 'refused' | 'undone' | 'released',
): SagaStep {
  const written: StepRecord = { client, number, key, refusedBy, status, before };
  const records = [...state.records.filter((each) => each.client !== client), written];
  const next = { ...state, records };
  const { balances } = next;
  const persisted: SagaOutput = { kind: 'persist', durable: { role: 'service', balances, records } };
  return { state: next, outputs: [persisted, reply(state, written, replyKind)] };
}

function withBalance(state: ServiceState, key: number, balance: number): ServiceState {
  return { ...state, balances: withItem(state.balances, key, balance, OPENING_BALANCE) };
}

function reply(
  { config }: ServiceState,
  { client, number }: Saga,
  kind: 'done' | 'refused' | 'busy' | 'undone' | 'released',
): SagaOutput {
  return send(orchestratorOf(config), { kind, client, number });
}
