/**
 * A register history in the form that the weaker models need: the steps of each process, and the candidate writes of
 * each read. A successful compare-and-set reads its expected value and writes its new value; other processes see it as
 * a write.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../history.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { microsOf } from '../models/transactions.ts';

/** The source of a read that observed the initial value. */
export const INITIAL = -1;

export interface RegisterStep {
  readonly entry: ActionEntry;
  readonly process: number;
  /** Index of the register. */
  readonly register: number;
  readonly key: Value;
  readonly isWrite: boolean;
  /** For a read, the steps that wrote the observed value (or INITIAL), most plausible first. */
  readonly sources: readonly number[] | undefined;
}

export interface RegisterTable {
  /** In invocation order. */
  readonly steps: readonly RegisterStep[];
  /** Steps by process, in order. */
  readonly processes: readonly (readonly number[])[];
  /** Writes by register. */
  readonly writes: ReadonlyMap<number, readonly number[]>;
}

interface Access {
  readonly key: Value;
  /** Canonical JSON of the values read and written, if any. */
  readonly read: string | undefined;
  readonly written: string | undefined;
}

/** False if the history has operations other than single-register reads and writes. */
export function hasOnlyRegisters(actions: readonly ActionEntry[], model: Model): boolean {
  return actions.every(({ action }) => accessOf(action, model) !== undefined);
}

/**
 * Undefined unless `hasOnlyRegisters`. The size is quadratic in the number of operations with the same value, unless
 * `writesMax` limits the candidate writes of a read.
 */
export function registerTable(
  actions: readonly ActionEntry[],
  model: Model,
  writesMax = Infinity,
): RegisterTable | undefined {
  const accesses = actions.map(({ action }) => accessOf(action, model));
  if (accesses.includes(undefined)) return undefined;
  const registerAccesses = accesses as readonly Access[];
  const keys = registerAccesses.map(({ key }) => canonicalJson(key));
  const registers = internAll(keys);
  const processes = internAll(actions.map(({ operation }) => operation.process));
  const writeIndexes = [...registerAccesses.keys()].filter((index) => registerAccesses[index]?.written !== undefined);
  const writers = Map.groupBy(writeIndexes, (index) => `${keys[index]} ${registerAccesses[index]?.written}`);
  const steps = registerAccesses.map(({ key, read, written }, index): RegisterStep => {
    const sources = read === undefined ? undefined : (writers.get(`${keys[index]} ${read}`) ?? []);
    return {
      entry: actions[index] as ActionEntry,
      process: processes[index] as number,
      register: registers[index] as number,
      key,
      isWrite: written !== undefined,
      sources: sources && plausibleFirst(sources.slice(0, writesMax), index, actions, model),
    };
  });
  return {
    steps,
    processes: [...Map.groupBy(steps.keys(), (step) => processes[step]).values()],
    writes: Map.groupBy(writeIndexes, (index) => registers[index] as number),
  };
}

function accessOf(action: ActionEntry['action'], model: Model): Access | undefined {
  const { f, argument, result = null, touches } = action;
  if (model.name === 'multi-register') {
    const [only, ...others] = microsOf(action);
    if (only === undefined || others.length > 0) return undefined;
    const [verb, key, value] = only;
    return accessTo(key, verb === 'r' ? value : undefined, verb === 'r' ? undefined : value);
  }
  if (model.fastPath !== 'register') return undefined;
  const key = touches.object;
  if (f === 'read') return accessTo(key, result, undefined);
  if (f === 'write') return accessTo(key, undefined, argument);
  if (f === 'delete') return accessTo(key, undefined, model.initial);
  if (f !== 'cas' || !Array.isArray(argument)) return undefined;
  const [expected = null, value = null] = argument as readonly Value[];
  return accessTo(key, expected, value);
}

function accessTo(key: Value, read: Value | undefined, written: Value | undefined): Access {
  return {
    key,
    read: read === undefined ? undefined : canonicalJson(read),
    written: written === undefined ? undefined : canonicalJson(written),
  };
}

/** Puts the latest write invoked before the read completed first, because stores usually return that one. */
function plausibleFirst(
  sources: readonly number[],
  read: number,
  actions: readonly ActionEntry[],
  model: Model,
): readonly number[] {
  const entry = actions[read] as ActionEntry;
  const others = sources.filter((source) => source !== read);
  const earlier = others.filter((source) => (actions[source]?.operation.invoked ?? 0) < entry.operation.completed);
  const late = others.slice(earlier.length);
  const isInitial = model.step(model.initial, entry.action) !== undefined;
  return [...earlier.reverse(), ...(isInitial ? [INITIAL] : []), ...late];
}

/** Maps each name to a dense id, in order of first appearance. */
export function internAll(names: readonly unknown[]): readonly number[] {
  const ids = new Map([...new Set(names)].map((name, id) => [name, id]));
  return names.map((name) => ids.get(name) as number);
}
