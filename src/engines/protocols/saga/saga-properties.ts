/** The guarantees of sagas. Some hold only with countermeasures against the lack of isolation. */
import {
  type AlwaysProperty,
  type ClusterView,
  firstViolation,
  type Property,
  type ViolationMessage,
} from '../property.ts';
import {
  balanceOf,
  isOver,
  nameOf,
  OPENING_BALANCE,
  type OrchestratorState,
  type RunningSaga,
  type SagaConfig,
  type SagaState,
  type ServiceState,
  type StepRecord,
} from './saga-types.ts';

export const ALL_OR_COMPENSATED = 'all or compensated';
export const BALANCES_SUM = 'balances sum';
const EVERY_SAGA_ENDS = 'every saga ends complete or compensated';

export function sagaProperties(_config: SagaConfig): readonly Property<SagaState>[] {
  return [allOrCompensated, balancesSum, reachesPhase('completed'), reachesPhase('compensated'), everySagaEnds];
}

function orchestratorIn({ states }: ClusterView<SagaState>): OrchestratorState | undefined {
  const last = states.at(-1);
  return last?.role === 'orchestrator' ? last : undefined;
}

const allOrCompensated: AlwaysProperty<SagaState> = {
  kind: 'always',
  name: ALL_OR_COMPENSATED,
  statement: 'When a saga has ended, either all of its steps are in effect or none is.',
  source: 'garciamolina1987',
  holds: (view) => firstViolation(orchestratorIn(view)?.sagas ?? [], (saga) => checkAtomicity(saga, view.states)),
  monitor: () => ({
    changed: (_node, before, after, view) =>
      firstViolation(orchestratorIn(view)?.sagas ?? [], (saga) =>
        isChangedByStep(saga, before, after) ? checkAtomicity(saga, view.states) : undefined,
      ),
  }),
};

function isChangedByStep(saga: RunningSaga, before: SagaState | undefined, after: SagaState): boolean {
  if (after.role === 'orchestrator') return before?.role !== 'orchestrator' || !before.sagas.includes(saga);
  return before?.role !== 'service' || recordOf(before, saga.client) !== recordOf(after, saga.client);
}

function recordOf({ records }: ServiceState, client: number): StepRecord | undefined {
  return records.find((each) => each.client === client);
}

/** Skips services that have moved on to the client's next saga, because they no longer have a record of this one. */
function checkAtomicity(saga: RunningSaga, states: readonly SagaState[]): ViolationMessage {
  if (!isOver(saga)) return undefined;
  for (const state of states) {
    if (state.role !== 'service') continue;
    const record = recordOf(state, saga.client);
    if (record !== undefined && record.number > saga.number) continue;
    const status = record?.number === saga.number ? record.status : 'not done';
    if ((status === 'done' || status === 'released') !== (saga.phase === 'completed'))
      return `${nameOf(saga)} is ${saga.phase}, but its step at n${state.self + 1} is ${status}`;
  }
  return undefined;
}

const balancesSum: AlwaysProperty<SagaState> = {
  kind: 'always',
  name: BALANCES_SUM,
  statement: 'While no saga is running on a key, its accounts add up to their initial total: no update is lost.',
  source: 'garciamolina1987',
  holds: (view) => {
    const lengths = view.states.map((state) => (state.role === 'service' ? state.balances.length : 0));
    return firstViolation(Array(Math.max(...lengths)).keys(), (key) => checkBalanceSum(key, view));
  },
  monitor: () => ({
    changed: (_node, before, after, view) => {
      if (after.role === 'orchestrator')
        return firstViolation(after.sagas, (saga) =>
          isOver(saga) && isChangedByStep(saga, before, after) ? checkBalanceSum(saga.key, view) : undefined,
        );
      if (before?.role === 'service' && before.balances === after.balances) return undefined;
      return firstViolation(after.balances.keys(), (key) => checkBalanceSum(key, view));
    },
  }),
};

function checkBalanceSum(key: number, view: ClusterView<SagaState>): ViolationMessage {
  const sagas = orchestratorIn(view)?.sagas ?? [];
  if (sagas.some((each) => each.key === key && !isOver(each))) return undefined;
  let sum = 0;
  let expected = 0;
  for (const state of view.states) {
    if (state.role !== 'service') continue;
    sum += balanceOf(state, key);
    expected += OPENING_BALANCE;
  }
  if (sum === expected) return undefined;
  const balances = view.states.flatMap((state) => (state.role === 'service' ? [balanceOf(state, key)] : []));
  return `the accounts of key ${key} hold ${balances.join(' + ')} = ${sum}, not ${expected}`;
}

function reachesPhase(phase: 'completed' | 'compensated'): Property<SagaState> {
  return {
    kind: 'sometimes',
    name: `a saga is ${phase}`,
    statement: `A saga is ${phase}.`,
    reached: (view) => orchestratorIn(view)?.sagas.some((saga) => saga.phase === phase) === true,
  };
}

const everySagaEnds: Property<SagaState> = {
  kind: 'eventually',
  name: EVERY_SAGA_ENDS,
  statement: 'Once failures are repaired, every saga that began is completed or compensated.',
  source: 'garciamolina1987',
  holds: (view) => {
    const running = (orchestratorIn(view)?.sagas ?? []).filter((saga) => !isOver(saga));
    if (running.length === 0) return undefined;
    return running.map((saga) => `${nameOf(saga)} is still in phase ${saga.phase} at n${saga.step + 1}`).join('; ');
  },
};
