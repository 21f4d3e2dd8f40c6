/**
 * TLCGet and TLCSet: search statistics and user-defined registers. Their values depend on the exploration order, not on
 * the state, so they are never treated as constants. They are rejected wherever their value here would differ from
 * TLC's.
 */
import { renderValue } from '../values/render-value.ts';
import { ValueError } from '../values/value-error.ts';
import { KIND } from '../values/value-store.ts';
import { argumentOf, type BuiltInCall } from './built-in-call.ts';
import { recordOf } from './external-inputs.ts';
import { type Evaluate, type Machine, VOLATILE } from './machine.ts';
import { UnsupportedError } from './unsupported.ts';

/** These statistics are only known before and after the search. */
const TOTALS: readonly string[] = ['diameter', 'distinct', 'generated', 'queue'];

interface RegisterUse {
  /** Registers that were written while a step was generated or a state was checked. */
  readonly volatile: Set<number>;
  isFrozen: boolean;
}

const USES = new WeakMap<Machine, RegisterUse>();

function useOf(machine: Machine): RegisterUse {
  const use = USES.get(machine) ?? { volatile: new Set<number>(), isFrozen: false };
  USES.set(machine, use);
  return use;
}

/**
 * Runs the liveness check, which evaluates steps again and in another order. Meanwhile TLCSet does nothing, and reading
 * a value that depends on the order of exploration is an error.
 */
export function withFrozenRegisters<Result>(machine: Machine, run: () => Result): Result {
  const use = useOf(machine);
  use.isFrozen = true;
  try {
    return run();
  } finally {
    use.isFrozen = false;
  }
}

/** True if TLCSet has written a register during the search. */
export function hasVolatileRegisters(machine: Machine): boolean {
  return useOf(machine).volatile.size > 0;
}

export function readRegister(machine: Machine, call: BuiltInCall): Evaluate {
  const { store } = machine;
  const key = argumentOf(machine, call, 0);
  const use = useOf(machine);
  // Only the atoms of temporal formulas are compiled during the liveness check.
  const isInTemporalFormula = use.isFrozen;
  machine.reads.add(VOLATILE);
  const read = (register: number): number => {
    if (use.isFrozen && use.volatile.has(register))
      throw new UnsupportedError(
        `TLCGet(${renderValue(store, register)}) is not supported together with a temporal property, because TLCSet changes the register during the search`,
        call.at,
        'Keep the value in a variable, or check invariants only.',
      );
    const value = machine.registers.get(register);
    if (value !== undefined) return value;
    throw new ValueError(`register ${renderValue(store, register)} was never set by TLCSet`, call.at);
  };
  return () => {
    const register = key();
    if (!store.isKind(register, KIND.string) || machine.registers.has(register)) return read(register);
    const name = store.nameOf(register);
    return name === 'all' ? allRegisters(machine, read) : statistic(machine, name, call, isInTemporalFormula);
  };
}

/** Maps each numbered register to a tuple with its value in each worker. Registers behave as with one worker. */
function allRegisters({ store, registers }: Machine, read: (register: number) => number): number {
  const numbers = [...registers.keys()].filter((register) => store.isInteger(register));
  for (const register of numbers) store.push(register);
  const domain = store.set(numbers.length);
  for (let index = 0; index < numbers.length; index++) {
    store.push(read(store.item(domain, index)));
    store.push(store.tuple(1));
  }
  return store.functionOn(domain, numbers.length);
}

function statistic(machine: Machine, name: string, { scope, at }: BuiltInCall, isInTemporalFormula: boolean): number {
  const { store, statistics } = machine;
  const reject = (where: string, advice: string): never => {
    throw new UnsupportedError(`TLCGet("${name}") is not supported${where}`, at, advice);
  };
  if (name === 'config')
    return recordOf(store, [
      ['mode', store.string(machine.simulation === undefined ? 'bfs' : 'simulate')],
      ['worker', 1],
      ['depth', machine.simulation?.depth ?? -1],
    ]);
  if (name === 'queue' && isInTemporalFormula && machine.queueLength !== undefined) return machine.queueLength();
  if (name === 'level') {
    if (isInTemporalFormula)
      reject(' in a temporal property or a fairness condition', 'Count the steps in a variable.');
  } else if (name !== 'stats' && !TOTALS.includes(name)) {
    reject(
      '',
      `The supported keys are "level", "config", "all" and, in a POSTCONDITION, "stats", "${TOTALS.join('", "')}".`,
    );
  } else if (scope.current >= 0) {
    reject(' during the search', 'Read it in a POSTCONDITION. To bound the search, use TLCGet("level") or max_states.');
  }
  if (name === 'stats')
    return recordOf(
      store,
      TOTALS.map((key) => [key, store.integer(statistics[key] as number)]),
    );
  return store.integer((statistics[name] as number) + (name === 'level' && scope.isPrimed === true ? 1 : 0));
}

export function writeRegister(machine: Machine, call: BuiltInCall): Evaluate {
  const { store } = machine;
  const key = argumentOf(machine, call, 0);
  const value = argumentOf(machine, call, 1);
  const use = useOf(machine);
  const isInSearch = call.scope.current >= 0 && call.scope.open?.isInitial !== true;
  machine.reads.add(VOLATILE);
  return () => {
    if (use.isFrozen) return store.TRUE;
    store.meter.sideEffect('the specification calls TLCSet during the search');
    const register = key();
    const written = value();
    if (written === store.TRUE && store.isKind(register, KIND.string) && store.nameOf(register) === 'exit')
      machine.isExitRequested = true;
    machine.registers.set(register, written);
    store.pin();
    if (isInSearch) use.volatile.add(register);
    return store.TRUE;
  };
}
