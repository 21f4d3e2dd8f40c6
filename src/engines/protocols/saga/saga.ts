/**
 * Sagas: a long transaction as a sequence of local ones, T1 … Tn, each with a compensation, C1 … Cn. Either T1 … Tn
 * run, or T1 … Tj and then Cj … C1 (H. Garcia-Molina, K. Salem, "Sagas", SIGMOD 1987). Nothing is locked in between and
 * nobody blocks, but nothing is isolated either: others see what may yet be undone.
 *
 * An orchestrator keeps the saga log and orders the steps one after the other; the services do them. Here a saga moves
 * money from an account of the first service to those of all others, so a lost update shows as money made or gone.
 *
 * Nodes: the services, then the orchestrator.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect, refuse } from '../kit/answers.ts';
import { withItem } from '../kit/lists.ts';
import { respond, send, setTimer, stepBy, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Protocol, type Request } from '../protocol.ts';
import { sagaProperties } from './saga-properties.ts';
import {
  balanceOf,
  deltaOf,
  isOver,
  mayGoBack,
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

const stepOrchestrator = stepBy<OrchestratorState, SagaMessage, SagaStep>({
  messages: orchestratorMessage,
  timers: orchestratorTimer,
  request: orchestratorRequest,
});

const stepService = stepBy<ServiceState, SagaMessage, SagaStep>({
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

// The orchestrator: does the steps of a saga one by one, and when one fails undoes those before it in reverse.
//
// Its log is forced before each message, so after a crash it goes on at the step that was under way. A step that stays
// silent may or may not have been done; it is undone along with the others. From the pivot on there is no way back, and
// a silent step is ordered until it answers; only the pivot itself may still refuse.

function startOrchestrator(config: SagaConfig, self: NodeIndex, durable: SagaDurable | undefined): SagaStep {
  const logged = durable?.role === 'orchestrator' ? durable.sagas : [];
  const sagas = logged.map((saga) => ({ ...saga, rounds: 0 }));
  const running = sagas.filter((saga) => !isOver(saga));
  const state: OrchestratorState = { config, self, role: 'orchestrator', isTicking: running.length > 0, sagas };
  if (running.length === 0) return unchanged(state);
  return { state, outputs: [...running.map(order), tick(config)] };
}

/** A repeated request is answered when the saga is over; a client's next saga waits for that. */
function orchestratorRequest(state: OrchestratorState, request: Request): SagaStep {
  const { client, number, command } = request;
  if (command.kind !== 'saga') return refuse(state, request, 'the orchestrator takes only the command saga');
  const latest = state.sagas.find((each) => each.client === client);
  if (latest !== undefined && (!isOver(latest) || latest.number >= number))
    return { state, outputs: isOver(latest) && latest.number === number ? [answer(latest)] : NO_OUTPUTS };
  const { key = 0, value: refusedBy = 0 } = command;
  const saga: RunningSaga = { client, number, key, refusedBy, phase: 'forward', step: 0, rounds: 0 };
  const sagas = [...state.sagas.filter((each) => each.client !== client), saga];
  const next = { ...state, isTicking: true, sagas };
  const timer = state.isTicking ? [] : [tick(state.config)];
  return { state: next, outputs: [...timer, persisted(next), order(saga)] };
}

/** An answer counts when it is about the step under way. */
function orchestratorMessage(state: OrchestratorState, from: NodeIndex, message: SagaMessage): SagaStep {
  if (!('client' in message)) return unchanged(state);
  const saga = state.sagas.find(({ client }) => client === message.client);
  if (saga === undefined || saga.number !== message.number || isOver(saga) || saga.step !== from)
    return unchanged(state);
  const next = advance(saga, message.kind, state.config);
  if (next === saga) return unchanged(state);
  return move(state, next);
}

/** The saga after an answer; the same one when the answer changes nothing. */
function advance(saga: RunningSaga, answered: string, config: SagaConfig): RunningSaga {
  const { phase, step } = saga;
  if (phase === 'forward' && answered === 'busy') return saga.rounds === 0 ? saga : { ...saga, rounds: 0 };
  if (phase === 'forward' && answered === 'done') return forward({ ...saga, rounds: 0 }, config);
  if (phase === 'forward' && answered === 'refused')
    return config.pivot === 0 || step < config.pivot ? backward(saga, step - 1) : saga;
  if (phase === 'backward' && answered === 'undone') return backward(saga, step - 1);
  if (phase === 'releasing' && answered === 'released') return release(saga, step + 1, config);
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

/** Logs where the saga stands, then goes on. */
function move(state: OrchestratorState, saga: RunningSaga): SagaStep {
  const next = put(state, saga);
  return { state: next, outputs: [persisted(next), isOver(saga) ? answer(saga) : order(saga)] };
}

/** The retry timer: the step under way is ordered again, or given up. */
function orchestratorTimer(state: OrchestratorState): SagaStep {
  let next = state;
  const outputs: SagaOutput[] = [];
  for (const saga of state.sagas) {
    if (isOver(saga)) continue;
    const isSilent =
      saga.phase === 'forward' && saga.rounds >= state.config.stepRounds && mayGoBack(saga, state.config);
    if (isSilent) {
      const step = move(next, backward(saga, saga.step));
      next = step.state as OrchestratorState;
      outputs.push(...step.outputs);
    } else {
      next = put(next, { ...saga, rounds: saga.rounds + 1 });
      // The interval in which it was ordered is not whole: the answer may be on its way.
      if (saga.rounds > 0) outputs.push(order(saga));
    }
  }
  const isTicking = next.sagas.some((saga) => !isOver(saga));
  if (isTicking) outputs.push(tick(state.config));
  return { state: { ...next, isTicking }, outputs };
}

function order({ phase, step, client, number, key, refusedBy }: RunningSaga): SagaOutput {
  const kind = phase === 'forward' ? 'do' : phase === 'backward' ? 'undo' : 'release';
  return send(step, { kind, saga: { client, number, key, refusedBy } });
}

function answer({ client, number, phase }: RunningSaga): SagaOutput {
  const response =
    phase === 'completed'
      ? ({ status: 'ok' } as const)
      : ({ status: 'failed', reason: 'the saga was compensated' } as const);
  return respond({ client, number }, response);
}

function put(state: OrchestratorState, saga: RunningSaga): OrchestratorState {
  return { ...state, sagas: state.sagas.map((each) => (each.client === saga.client ? saga : each)) };
}

function persisted({ sagas }: OrchestratorState): SagaOutput {
  return { kind: 'persist', durable: { role: 'orchestrator', sagas } };
}

function tick({ retryMs }: SagaConfig): SagaOutput {
  return setTimer('retry', retryMs);
}

// A service: does a step of a saga in one local transaction, and undoes it when told to.
//
// Orders are repeated and may overtake each other, so each is idempotent: what became of the step is written in the
// same local transaction as the balance. An undo that comes first leaves a mark that keeps the step from being done
// later.
//
// Other sagas see the balance between a step and its compensation; nothing isolates them. Two countermeasures keep that
// from doing harm: the compensation takes back what the step added, which commutes with whatever came between; or the
// account stays locked until the saga is over. Putting back the balance that the step found is safe only under the
// lock.

function startService(config: SagaConfig, self: NodeIndex, durable: SagaDurable | undefined): SagaStep {
  const { balances, records } = durable?.role === 'service' ? durable : { balances: [], records: [] };
  return unchanged({ config, self, role: 'service', balances, records });
}

function serviceMessage(state: ServiceState, message: SagaMessage): SagaStep {
  if (!('saga' in message)) return unchanged(state);
  const { saga, kind } = message;
  const record = state.records.find(({ client }) => client === saga.client);
  // Of a saga that was over before the client's newest began.
  if (record !== undefined && record.number > saga.number) return unchanged(state);
  const known = record?.number === saga.number ? record : undefined;
  if (kind === 'do') return onDo(state, saga, known);
  if (kind === 'undo') return onUndo(state, saga, known);
  return onRelease(state, saga, known);
}

function onDo(state: ServiceState, saga: Saga, known: StepRecord | undefined): SagaStep {
  const { config, self } = state;
  if (known !== undefined && (known.status !== 'done' || config.isIdempotent))
    return { state, outputs: [reply(state, saga, wasDone(known) ? 'done' : 'refused')] };
  if (saga.refusedBy === self + 1) return record(state, saga, 'refused', 0, 'refused');
  if (isLocked(state, saga)) return { state, outputs: [reply(state, saga, 'busy')] };
  const before = balanceOf(state, saga.key);
  const after = withBalance(state, saga.key, before + deltaOf(config, self));
  return record(after, saga, 'done', before, 'done');
}

function wasDone({ status }: StepRecord): boolean {
  return status === 'done' || status === 'released';
}

/** Whether another saga holds the account. */
function isLocked({ config, records }: ServiceState, { client, key }: Saga): boolean {
  if (config.isolation !== 'semantic_lock') return false;
  return records.some((each) => each.client !== client && each.key === key && each.status === 'done');
}

function onUndo(state: ServiceState, saga: Saga, known: StepRecord | undefined): SagaStep {
  const { config, self } = state;
  if (known === undefined)
    return config.leavesMarks
      ? record(state, saga, 'void', 0, 'undone')
      : { state, outputs: [reply(state, saga, 'undone')] };
  if (known.status !== 'done') return { state, outputs: [reply(state, saga, 'undone')] };
  const now = balanceOf(state, saga.key);
  const restored = config.restoresBalance ? known.before : now - deltaOf(config, self);
  return record(withBalance(state, saga.key, restored), saga, 'undone', known.before, 'undone');
}

function onRelease(state: ServiceState, saga: Saga, known: StepRecord | undefined): SagaStep {
  if (known?.status !== 'done') return { state, outputs: [reply(state, saga, 'released')] };
  return record(state, saga, 'released', known.before, 'released');
}

function record(
  state: ServiceState,
  { client, number, key, refusedBy }: Saga,
  status: StepRecord['status'],
  before: number,
  answer: 'done' | 'refused' | 'undone' | 'released',
): SagaStep {
  const written: StepRecord = { client, number, key, refusedBy, status, before };
  const records = [...state.records.filter((each) => each.client !== client), written];
  const next = { ...state, records };
  const { balances } = next;
  const persisted: SagaOutput = { kind: 'persist', durable: { role: 'service', balances, records } };
  return { state: next, outputs: [persisted, reply(state, written, answer)] };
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
