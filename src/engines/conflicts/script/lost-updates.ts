/**
 * Finds the updates of a script that are missing from the merged value although no causally later update undid them.
 *
 * An add is lost if its element is absent and no remove observed the add. A remove is lost if the element is present
 * and no add observed the remove. The same holds for map fields and register writes. A counter update is lost if the
 * merged value was not derived from it. One of a concurrent add and remove must lose, and it is reported too, because
 * that choice distinguishes the types. Quadratic in the updates.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { type CausalUpdate, observes } from './causal-script.ts';
import { areEqual, type FamilyName, isWithin } from './families.ts';
import type { ScriptRun } from './run-script.ts';
import type { Action } from './steps.ts';

export interface LostUpdate {
  readonly update: CausalUpdate;
  readonly because: string;
}

interface Rules {
  readonly isMissing: (update: CausalUpdate, run: ScriptRun) => boolean;
  /** Whether the two updates cannot both be in effect. */
  readonly conflictsWith: (one: CausalUpdate, other: CausalUpdate) => boolean;
}

type NonTextFamily = Exclude<FamilyName, 'text'>;

/** `actions` are the updates that the strategy supports; all others are dropped. */
export function lostUpdates(
  family: NonTextFamily,
  updates: readonly CausalUpdate[],
  run: ScriptRun,
  actions: readonly Action[],
): LostUpdate[] {
  const { isMissing, conflictsWith } = RULES[family];
  return updates.flatMap((update) => {
    const isUnsupported = !actions.includes(update.action);
    if (!isMissing(update, run) && !(isUnsupported && family === 'counter')) return [];
    const conflicting = updates.filter((other) => conflictsWith(other, update));
    const isUndone = conflicting.some((candidate) => observes(candidate, update));
    const isNoOp = isRemoval(update) && !conflicting.some((candidate) => observes(update, candidate));
    if (isUndone || isNoOp) return [];
    return [
      {
        update,
        because: isUnsupported ? `this type does not support ${update.action}` : reasonOf(update, conflicting, run),
      },
    ];
  });
}

const isRemoval = ({ action }: CausalUpdate): boolean => action === 'remove' || action === 'unset';

const RULES: Readonly<Record<NonTextFamily, Rules>> = {
  set: {
    isMissing: ({ action, value }, { merged }) => contains(merged, value) !== (action === 'add'),
    conflictsWith: (one, other) => one.action !== other.action && areEqual(one.value, other.value),
  },
  map: {
    isMissing: ({ action, key = '', value }, { merged }) => {
      const fields = merged as Readonly<Record<string, Json>>;
      const isPresent = Object.hasOwn(fields, key);
      return action === 'unset' ? isPresent : !isPresent || !isOneOf(fields[key], value);
    },
    conflictsWith: ({ key = '', ...one }, { key: otherKey = '', ...other }) =>
      (isWithin(key, otherKey) || isWithin(otherKey, key)) &&
      !(key === otherKey && one.action === other.action && areEqual(one.value, other.value)),
  },
  register: {
    isMissing: ({ value }, { merged }) => !isOneOf(merged, value),
    conflictsWith: (one, other) => !areEqual(one.value, other.value),
  },
  counter: {
    isMissing: ({ nodeIndex, ordinal }, { source }) => source !== undefined && (source[nodeIndex] ?? 0) < ordinal,
    conflictsWith: () => false,
  },
};

function contains(merged: Json, value: Json | undefined): boolean {
  return Array.isArray(merged) && merged.some((each) => areEqual(each, value));
}

/** Concurrent values are represented as a list. */
function isOneOf(merged: Json | undefined, value: Json | undefined): boolean {
  return areEqual(merged, value) || contains(merged ?? null, value);
}

function reasonOf(update: CausalUpdate, conflicting: readonly CausalUpdate[], { source }: ScriptRun): string {
  const { nodeIndex, ordinal, stampMs } = update;
  const earlier = conflicting.findLast((candidate) => observes(update, candidate));
  if (earlier !== undefined && earlier.stampMs > stampMs)
    return `causally follows ${earlier.id}, but has a smaller timestamp`;
  if (source !== undefined && (source[nodeIndex] ?? 0) < ordinal)
    return 'the surviving value does not include this update';
  const concurrent = conflicting.find((candidate) => !observes(update, candidate));
  if (concurrent !== undefined) return `${concurrent.id} is concurrent and wins`;
  return `has no effect after ${earlier?.id}`;
}
