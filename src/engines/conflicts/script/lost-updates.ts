/**
 * Which updates of a script are gone in the end, although nobody who knew them undid them.
 *
 * An addition is lost if its element is not there and no removal knew it; a removal is lost if the element is there and
 * no addition knew the removal; likewise for fields, and for what is written to a register. An amount is lost if the
 * value was not made from it. Of an addition and a concurrent removal one has to go: it is named all the same, since
 * that is what a type decides. Quadratic in the updates.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { areEqual, type FamilyName, isWithin } from './families.ts';
import { type KnownUpdate, knows } from './known-updates.ts';
import type { Played } from './play-script.ts';
import type { Action } from './steps.ts';

export interface LostUpdate {
  readonly update: KnownUpdate;
  readonly because: string;
}

interface Rules {
  readonly isGone: (update: KnownUpdate, played: Played) => boolean;
  /** Whether both cannot be in force. */
  readonly oppose: (one: KnownUpdate, other: KnownUpdate) => boolean;
}

type Judged = Exclude<FamilyName, 'text'>;

/** `actions` are those that the strategy has; of the others nothing is kept. */
export function lostUpdates(
  family: Judged,
  updates: readonly KnownUpdate[],
  played: Played,
  actions: readonly Action[],
): LostUpdate[] {
  const { isGone, oppose } = RULES[family];
  return updates.flatMap((update) => {
    const isRefused = !actions.includes(update.action);
    if (!isGone(update, played) && !(isRefused && family === 'counter')) return [];
    const rivals = updates.filter((other) => oppose(other, update));
    const isUndone = rivals.some((rival) => knows(rival, update));
    const isEmpty = isRemoval(update) && !rivals.some((rival) => knows(update, rival));
    if (isUndone || isEmpty) return [];
    return [{ update, because: isRefused ? `this type has no ${update.action}` : reasonOf(update, rivals, played) }];
  });
}

const isRemoval = ({ action }: KnownUpdate): boolean => action === 'remove' || action === 'unset';

const RULES: Readonly<Record<Judged, Rules>> = {
  set: {
    isGone: ({ action, value }, { merged }) => holds(merged, value) !== (action === 'add'),
    oppose: (one, other) => one.action !== other.action && areEqual(one.value, other.value),
  },
  map: {
    isGone: ({ action, key = '', value }, { merged }) => {
      const fields = merged as Readonly<Record<string, Json>>;
      const isThere = Object.hasOwn(fields, key);
      return action === 'unset' ? isThere : !isThere || !isOneOf(fields[key], value);
    },
    oppose: ({ key = '', ...one }, { key: otherKey = '', ...other }) =>
      (isWithin(key, otherKey) || isWithin(otherKey, key)) &&
      !(key === otherKey && one.action === other.action && areEqual(one.value, other.value)),
  },
  register: {
    isGone: ({ value }, { merged }) => !isOneOf(merged, value),
    oppose: (one, other) => !areEqual(one.value, other.value),
  },
  counter: {
    isGone: ({ number, ordinal }, { source }) => source !== undefined && (source[number] ?? 0) < ordinal,
    oppose: () => false,
  },
};

function holds(merged: Json, value: Json | undefined): boolean {
  return Array.isArray(merged) && merged.some((each) => areEqual(each, value));
}

/** Concurrent values are a list. */
function isOneOf(merged: Json | undefined, value: Json | undefined): boolean {
  return areEqual(merged, value) || holds(merged ?? null, value);
}

function reasonOf(update: KnownUpdate, rivals: readonly KnownUpdate[], { source }: Played): string {
  const { number, ordinal, stampMs } = update;
  const earlier = rivals.findLast((rival) => knows(update, rival));
  if (earlier !== undefined && earlier.stampMs > stampMs)
    return `it replaced ${earlier.id} knowingly, but has the smaller timestamp`;
  if (source !== undefined && (source[number] ?? 0) < ordinal) return 'the surviving value was written without it';
  const concurrent = rivals.find((rival) => !knows(update, rival));
  if (concurrent !== undefined) return `${concurrent.id} is concurrent and wins`;
  return `after ${earlier?.id} it has no effect here`;
}
