/**
 * Replicas that keep the value as a whole, as most stores do, where an update reads it, changes it and writes it back.
 *
 * - lastWriteWins: the value with the larger timestamp replaces the other, whatever its writer had seen; then that of
 *   the larger node;
 * - mergedSiblings: concurrent values stay side by side in an MV-register until the next update or reader makes one of
 *   them, as applications do.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import { mvRegister } from '../data-types/observed-remove.ts';
import { type Known, replicaOf, valueNumbers } from '../data-types/replica-of.ts';
import { areEqual, type Family } from './families.ts';
import type { MakeReplica, NumberedStep, Replica } from './replica.ts';

interface Whole {
  readonly value: Json;
  /** Updates that the value was made from. */
  readonly source: Clock;
}

export function lastWriteWins({ empty, updated }: Family): Replica {
  let kept = { value: empty, source: NO_CLOCK, stampMs: -1, number: 0, ordinal: 0 };
  const replica: Replica<typeof kept> = {
    update: (step) => {
      const { stampMs, number, ordinal } = step;
      kept = { value: updated(kept.value, step), source: sourceAfter(kept.source, step), stampMs, number, ordinal };
    },
    snapshot: () => kept,
    merge: (theirs) => {
      const later = theirs.stampMs - kept.stampMs || theirs.number - kept.number || theirs.ordinal - kept.ordinal;
      if (later > 0) kept = theirs;
    },
    read: () => kept.value,
    source: () => kept.source,
  };
  return replica as Replica;
}

/** Undefined where the application has no way to make one value of two. */
export function mergedSiblings({ empty, updated, merge }: Family): MakeReplica | undefined {
  if (merge === undefined) return undefined;
  const values = valueNumbers([]);
  const join = (one: Whole, other: Whole): Whole => {
    const value = merge.merged(one.value, other.value);
    if (areEqual(value, one.value)) return one;
    return areEqual(value, other.value) ? other : { value, source: joinClocks(one.source, other.source) };
  };
  return () => {
    const register = replicaOf(mvRegister, values);
    const current = (): Whole => {
      const siblings = [register.read()].flat() as unknown as readonly (Whole | null)[];
      return siblings.filter((each) => each !== null).reduce(join, { value: empty, source: NO_CLOCK });
    };
    return {
      update: (step) => {
        const { value, source } = current();
        const written = { value: updated(value, step), source: sourceAfter(source, step) };
        register.update({ ...step, action: 'write', value: written });
      },
      snapshot: register.snapshot,
      merge: (theirs) => register.merge(theirs as Known<never>),
      read: () => current().value,
      source: () => current().source,
    };
  };
}

function sourceAfter(source: Clock, { number, ordinal }: NumberedStep): Clock {
  return withEntry(source, number, ordinal);
}
