/**
 * Splits a history into parts that can be judged one by one. Linearizability is local (M. Herlihy, J. Wing, TOPLAS
 * 12(3), 1990, theorem 1): objects are independent, and so are parts of an object that no operation touches together.
 * No weaker condition may be judged so.
 */
import { groupBy } from '../../../kernel/group-by.ts';
import type { History, Operation, Value } from '../history.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { identityOf } from '../values.ts';

export interface Part {
  /** The object or key, for sentences; undefined where the source names none. */
  readonly key: Value | undefined;
  /** What counts, in the order of invocation. */
  readonly actions: readonly PlacedAction[];
}

/** Smallest first; of the same size, the one that begins first. */
export function partitionHistory(history: History, model: Model): readonly Part[] {
  const objects = groupBy(interpretAll(history.operations, model), ({ action }) => identityOf(action.touches.object));
  const parts = [...objects.values()].flatMap(splitObject);
  return parts.map(partOf).sort((a, b) => a.actions.length - b.actions.length || firstOf(a) - firstOf(b));
}

export function interpretAll(operations: readonly Operation[], model: Model): PlacedAction[] {
  const placed: PlacedAction[] = [];
  for (const operation of operations) {
    const action = model.interpret(operation);
    // A transaction of nothing touches nothing.
    if (action !== undefined && action.touches.parts.length > 0) placed.push({ action, operation });
  }
  return placed;
}

function partOf(actions: readonly PlacedAction[]): Part {
  const keys = new Set(actions.map(({ operation }) => operation.key));
  const [key] = keys;
  return { key: keys.size === 1 ? key : undefined, actions };
}

function firstOf({ actions }: Part): number {
  return actions[0]?.operation.invoked ?? 0;
}

/** Parts that an operation touches together belong together. */
function splitObject(actions: readonly PlacedAction[]): (readonly PlacedAction[])[] {
  if (actions.some(({ action }) => action.touches.parts === 'all')) return [actions];
  /** Leads from a part to another one of its group, and at last to the one that stands for the group. */
  const parents = new Map<Value, Value>();
  const rootOf = (part: Value): Value => {
    let root = part;
    for (let next = parents.get(root); next !== undefined; next = parents.get(root)) root = next;
    return root;
  };
  const partsOf = ({ action }: PlacedAction): readonly Value[] =>
    (action.touches.parts as readonly Value[]).map(identityOf);
  for (const placed of actions) {
    const [first, ...others] = partsOf(placed).map(rootOf);
    for (const other of others) if (first !== undefined && other !== first) parents.set(other, first);
  }
  return [...groupBy(actions, (placed) => rootOf(partsOf(placed)[0] ?? null)).values()];
}
