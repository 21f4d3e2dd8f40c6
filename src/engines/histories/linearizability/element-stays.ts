/**
 * How long each element was in a queue or stack to which every element is added once and from which nobody took nobody
 * knows what.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { bisect } from '../bisect.ts';
import type { Value } from '../history.ts';
import type { PlacedAction } from '../models/model.ts';

export interface Stay {
  readonly put: PlacedAction;
  take: PlacedAction | undefined;
}

export interface Stays {
  /** Elements that were certainly there at some time. */
  readonly stays: readonly Stay[];
  /** Takes that found nothing. */
  readonly looks: readonly PlacedAction[];
  /** An element that was taken without having been added, or twice, or before it was added. */
  readonly conflict: readonly PlacedAction[] | undefined;
}

/** Undefined where the condition does not hold. */
export function staysOf(actions: readonly PlacedAction[], initial: Value): Stays | undefined {
  if (!Array.isArray(initial) || initial.length > 0) return undefined;
  const stays = new Map<string, Stay>();
  for (const placed of actions) {
    const { f, argument, result } = placed.action;
    if (f === 'take' && result === undefined) return undefined;
    if (f === 'take') continue;
    const name = canonicalJson(argument);
    if (stays.has(name)) return undefined;
    stays.set(name, { put: placed, take: undefined });
  }
  const looks: PlacedAction[] = [];
  const conflict = findImpossibleTake(actions, stays, looks);
  // An element that nobody took and whose addition stayed open may never have been there.
  const certain = [...stays.values()].filter((stay) => stay.take !== undefined || addedAt(stay) !== Infinity);
  return { stays: certain, looks, conflict };
}

function findImpossibleTake(
  actions: readonly PlacedAction[],
  stays: ReadonlyMap<string, Stay>,
  looks: PlacedAction[],
): readonly PlacedAction[] | undefined {
  for (const placed of actions) {
    const { f, result = null } = placed.action;
    if (f !== 'take') continue;
    if (result === null) {
      looks.push(placed);
      continue;
    }
    const stay = stays.get(canonicalJson(result));
    if (stay === undefined) return [placed];
    if (stay.take !== undefined) return [stay.put, stay.take, placed];
    if (placed.operation.completed < stay.put.operation.invoked) return [placed, stay.put];
    stay.take = placed;
  }
  return undefined;
}

/** By when the element was certainly there. */
export function addedAt({ put }: Stay): number {
  return put.operation.completed;
}

/** From when on the element may be gone. */
export function leavesFrom({ take }: Stay): number {
  return take?.operation.invoked ?? Infinity;
}

/** A time during which at every moment some element was certainly there. */
export interface Cover {
  readonly from: number;
  to: number;
  /** In the order of their additions. */
  readonly stays: Stay[];
}

/**
 * From an addition to the taking of the element, and so from one such time to the next where they overlap. What may
 * have gone at once covers nothing.
 */
export function coversOf(stays: readonly Stay[]): readonly Cover[] {
  const covers: Cover[] = [];
  const certain = stays.filter((stay) => addedAt(stay) < leavesFrom(stay)).sort((a, b) => addedAt(a) - addedAt(b));
  for (const stay of certain) {
    const cover = covers[covers.length - 1];
    if (cover === undefined || addedAt(stay) >= cover.to) {
      covers.push({ from: addedAt(stay), to: leavesFrom(stay), stays: [stay] });
    } else {
      cover.to = Math.max(cover.to, leavesFrom(stay));
      cover.stays.push(stay);
    }
  }
  return covers;
}

/**
 * Few stays of one cover, each of which begins during the one before: the longest of the first ones, and so on until
 * that is enough.
 */
export function chainOf(
  stays: readonly Stay[],
  isFirst: (stay: Stay) => boolean,
  isEnough: (until: number) => boolean,
): readonly Stay[] {
  const chain = [longestOf(stays.filter(isFirst))];
  for (let [last] = chain; last !== undefined && !isEnough(leavesFrom(last)); ) {
    const until = leavesFrom(last);
    last = longestOf(stays.filter((stay) => addedAt(stay) < until));
    chain.push(last);
  }
  return chain.filter((stay) => stay !== undefined);
}

function longestOf(stays: readonly Stay[]): Stay | undefined {
  return stays.reduce<Stay | undefined>(
    (longest, stay) => (longest === undefined || leavesFrom(stay) > leavesFrom(longest) ? stay : longest),
    undefined,
  );
}

/** Somebody found nothing while there was something at every moment of looking. */
export function findFalseEmpty({ stays, looks }: Stays): readonly PlacedAction[] | undefined {
  const covers = coversOf(stays);
  for (const look of looks) {
    const { invoked, completed } = look.operation;
    const cover = covers[bisect(covers.length, (place) => (covers[place] as Cover).from < invoked) - 1];
    if (cover === undefined || cover.to <= completed) continue;
    const there = chainOf(
      cover.stays,
      (stay) => addedAt(stay) < invoked,
      (until) => until > completed,
    );
    return [...operationsOf(there), look].sort((a, b) => a.operation.invoked - b.operation.invoked);
  }
  return undefined;
}

export function operationsOf(stays: readonly Stay[]): readonly PlacedAction[] {
  return stays
    .flatMap(({ put, take }) => (take === undefined ? [put] : [put, take]))
    .sort((a, b) => a.operation.invoked - b.operation.invoked);
}
