/**
 * A history of reads and writes as the weaker models look at it: the steps of each process, and for each read the
 * writes that it may have seen. A compare-and-set that succeeded read the expected value and wrote the new one; for
 * those who did not issue it, it is a write.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import type { Value } from '../history.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { microsOf } from '../models/transactions.ts';

/** A read may have seen the value that was there before every write. */
export const INITIAL = -1;

export interface RegisterStep {
  readonly placed: PlacedAction;
  readonly process: number;
  /** Number of the register. */
  readonly register: number;
  readonly key: Value;
  readonly isWrite: boolean;
  /** Of a read: steps that wrote what it found, most plausible first, and INITIAL. */
  readonly sources: readonly number[] | undefined;
}

export interface RegisterTable {
  /** In the order of invocation. */
  readonly steps: readonly RegisterStep[];
  /** Steps by process, in order. */
  readonly processes: readonly (readonly number[])[];
  /** Writes by register. */
  readonly writes: ReadonlyMap<number, readonly number[]>;
}

interface Access {
  readonly key: Value;
  /** Canonical texts; undefined where nothing was read or written. */
  readonly found: string | undefined;
  readonly left: string | undefined;
}

/** Undefined when the history has more than reads and writes of single registers. */
export function registerTable(actions: readonly PlacedAction[], model: Model): RegisterTable | undefined {
  const accesses = actions.map(({ action }) => accessOf(action, model));
  if (accesses.includes(undefined)) return undefined;
  const known = accesses as readonly Access[];
  const keys = known.map(({ key }) => canonicalJson(key));
  const registers = numbered(keys);
  const processes = numbered(actions.map(({ operation }) => operation.process));
  const writing = [...known.keys()].filter((index) => known[index]?.left !== undefined);
  const writers = groupBy(writing, (index) => `${keys[index]} ${known[index]?.left}`);
  const steps = known.map(({ key, found, left }, index): RegisterStep => {
    const sources = found === undefined ? undefined : (writers.get(`${keys[index]} ${found}`) ?? []);
    return {
      placed: actions[index] as PlacedAction,
      process: processes[index] as number,
      register: registers[index] as number,
      key,
      isWrite: left !== undefined,
      sources: sources && plausibleFirst(sources, index, actions, model),
    };
  });
  return {
    steps,
    processes: [...groupBy(steps.keys(), (step) => processes[step]).values()],
    writes: groupBy(writing, (index) => registers[index] as number),
  };
}

function accessOf(action: PlacedAction['action'], model: Model): Access | undefined {
  const { f, argument, result = null, touches } = action;
  if (model.name === 'multi-register') {
    const [only, ...others] = microsOf(action);
    if (only === undefined || others.length > 0) return undefined;
    const [verb, key, value] = only;
    return accessTo(key, verb === 'r' ? value : undefined, verb === 'r' ? undefined : value);
  }
  if (model.shortcut !== 'register') return undefined;
  const key = touches.object;
  if (f === 'read') return accessTo(key, result, undefined);
  if (f === 'write') return accessTo(key, undefined, argument);
  if (f === 'delete') return accessTo(key, undefined, model.initial);
  if (f !== 'cas' || !Array.isArray(argument)) return undefined;
  const [expected = null, value = null] = argument as readonly Value[];
  return accessTo(key, expected, value);
}

function accessTo(key: Value, found: Value | undefined, left: Value | undefined): Access {
  return {
    key,
    found: found === undefined ? undefined : canonicalJson(found),
    left: left === undefined ? undefined : canonicalJson(left),
  };
}

/**
 * The latest write that was under way or done when the read completed comes first: that is what a store mostly returns.
 */
function plausibleFirst(
  sources: readonly number[],
  read: number,
  actions: readonly PlacedAction[],
  model: Model,
): readonly number[] {
  const placed = actions[read] as PlacedAction;
  const others = sources.filter((source) => source !== read);
  const timely = others.filter((source) => (actions[source]?.operation.invoked ?? 0) < placed.operation.completed);
  const late = others.slice(timely.length);
  const isInitial = model.step(model.initial, placed.action) !== undefined;
  return [...timely.reverse(), ...(isInitial ? [INITIAL] : []), ...late];
}

/** The number of each name among the distinct ones, as they are met. */
function numbered(names: readonly unknown[]): readonly number[] {
  const numbers = new Map([...new Set(names)].map((name, number) => [name, number]));
  return names.map((name) => numbers.get(name) as number);
}
