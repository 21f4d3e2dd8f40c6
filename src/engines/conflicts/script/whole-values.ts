/**
 * Replicas that store the value as a whole, as most stores do, so that an update is a read-modify-write.
 *
 * - lastWriteWins: the larger timestamp wins regardless of causality, with ties broken by node.
 * - mergedSiblings: an MV-register keeps concurrent values until the next update or read merges them.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import { mvRegister } from '../data-types/observed-remove.ts';
import { createValueInterner, replicaOf, type VersionedState } from '../data-types/replica-of.ts';
import { areEqual, type Family } from './families.ts';
import type { MakeReplica, NumberedStep, Replica } from './replica.ts';

interface WholeValue {
  readonly value: Json;
  /** The version vector of the updates that the value was derived from. */
  readonly source: Clock;
}

export function lastWriteWins({ empty, updated }: Family): Replica {
  let kept = { value: empty, source: NO_CLOCK, stampMs: -1, number: 0, ordinal: 0 };
  const replica: Replica<typeof kept> = {
    update: (step) => {
      const { stampMs, nodeIndex, ordinal } = step;
      kept = {
        value: updated(kept.value, step),
        source: sourceAfter(kept.source, step),
        stampMs,
        number: nodeIndex,
        ordinal,
      };
    },
    snapshot: () => kept,
    merge: (remote) => {
      const later = remote.stampMs - kept.stampMs || remote.number - kept.number || remote.ordinal - kept.ordinal;
      if (later > 0) kept = remote;
    },
    read: () => kept.value,
    source: () => kept.source,
  };
  return replica as Replica;
}

/** Undefined if the family has no application-level merge. */
export function mergedSiblings({ empty, updated, merge }: Family): MakeReplica | undefined {
  if (merge === undefined) return undefined;
  const values = createValueInterner([]);
  const join = (one: WholeValue, other: WholeValue): WholeValue => {
    const value = merge.merged(one.value, other.value);
    if (areEqual(value, one.value)) return one;
    return areEqual(value, other.value) ? other : { value, source: joinClocks(one.source, other.source) };
  };
  return () => {
    const register = replicaOf(mvRegister, values);
    const current = (): WholeValue => {
      const siblings = [register.read()].flat() as unknown as readonly (WholeValue | null)[];
      return siblings.filter((each) => each !== null).reduce(join, { value: empty, source: NO_CLOCK });
    };
    return {
      update: (step) => {
        const { value, source } = current();
        const written = { value: updated(value, step), source: sourceAfter(source, step) };
        register.update({ ...step, action: 'write', value: written });
      },
      snapshot: register.snapshot,
      merge: (remote) => register.merge(remote as VersionedState<never>),
      read: () => current().value,
      source: () => current().source,
    };
  };
}

function sourceAfter(source: Clock, { nodeIndex, ordinal }: NumberedStep): Clock {
  return withEntry(source, nodeIndex, ordinal);
}
