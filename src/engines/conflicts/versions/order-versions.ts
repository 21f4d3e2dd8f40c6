/**
 * The causal order of versions of one thing: how each pair stands, which versions are siblings, and a longest chain.
 *
 * Siblings are the maximal versions: nobody who wrote another one had seen them. They are what a store must keep until
 * somebody merges them, and what it loses when it keeps one. Every pair is compared once, so thousands of versions take
 * a moment; only the first relations are listed.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { ClockedVersion, ClockKind, Relate, Relation, Version } from '../clocks/clock-kind.ts';
import { clockKindOf } from '../clocks/clock-kinds.ts';

const VERSIONS_MAX = 3_000;
const RELATIONS_LISTED_MAX = 100;

export interface VersionOrder {
  /** Undefined where the versions have no clocks: then nothing is known of their order. */
  readonly kind: ClockKind | undefined;
  readonly relate: Relate;
  /** Positions in the list, one for each write. */
  readonly siblings: readonly number[];
  /** How many pairs stand in each relation, the earlier in the list first. */
  readonly counts: Readonly<Record<Relation, number>>;
  readonly listed: readonly { readonly one: number; readonly other: number; readonly relation: Relation }[];
}

export function orderVersions(versions: readonly Version[]): VersionOrder {
  refuseUnusable(versions);
  const clocked = versions.filter((version): version is ClockedVersion => version.clock !== undefined);
  const kind = clocked.length === 0 ? undefined : clockKindOf(clocked);
  const relate: Relate = kind === undefined ? () => 'unknown' : kind.order(clocked);
  const { siblings, counts } = comparePairs(versions, relate);
  return { kind, relate, siblings, counts, listed: listRelations(versions.length, siblings, relate) };
}

function comparePairs(versions: readonly Version[], relate: Relate): Pick<VersionOrder, 'siblings' | 'counts'> {
  const counts = {
    before: 0,
    after: 0,
    concurrent: 0,
    equal: 0,
    before_or_concurrent: 0,
    after_or_concurrent: 0,
    unknown: 0,
  };
  const isSucceeded = new Uint8Array(versions.length);
  for (let one = 0; one < versions.length; one++) {
    for (let other = one + 1; other < versions.length; other++) {
      const relation = relate(one, other);
      counts[relation] += 1;
      if (relation === 'equal') refuseTwoValues(versions, one, other);
      if (relation === 'before') isSucceeded[one] = 1;
      if (relation === 'after' || relation === 'equal') isSucceeded[other] = 1;
    }
  }
  return { siblings: [...versions.keys()].filter((index) => isSucceeded[index] === 0), counts };
}

/** All pairs if they are few, else those of siblings, as far as they are. */
function listRelations(count: number, siblings: readonly number[], relate: Relate): VersionOrder['listed'] {
  const areFew = (count * (count - 1)) / 2 <= RELATIONS_LISTED_MAX;
  const shown = areFew
    ? Array.from({ length: count }, (_, index) => index)
    : siblings.slice(0, RELATIONS_LISTED_MAX + 1);
  const pairs = shown.flatMap((one, position) => shown.slice(position + 1).map((other) => ({ one, other })));
  return pairs.slice(0, RELATIONS_LISTED_MAX).map((pair) => ({ ...pair, relation: relate(pair.one, pair.other) }));
}

function refuseUnusable(versions: readonly Version[]): void {
  if (versions.length > VERSIONS_MAX) {
    fail('input/too_large', {
      message: 'there are too many versions',
      path: 'versions',
      received: `${versions.length} versions`,
      expected: `at most ${VERSIONS_MAX}`,
      nextStep: 'Send the latest ones: versions that all of them have seen do not matter.',
    });
  }
  const seen = new Map<string, number>();
  for (const [index, { id }] of versions.entries()) {
    const first = seen.get(id);
    if (first !== undefined) {
      fail('input/conflict', {
        message: 'two versions have the same id',
        path: `versions[${index}].id`,
        received: renderReceived(id),
        expected: `an id other than that of versions[${first}]`,
        nextStep: 'Give each version its own id, or leave the ids out: they are then called v1, v2 and so on.',
      });
    }
    seen.set(id, index);
  }
  refuseMissingClock(versions);
}

function refuseMissingClock(versions: readonly Version[]): void {
  const missing = versions.findIndex(({ clock }) => clock === undefined);
  if (missing === -1 || versions.every(({ clock }) => clock === undefined)) return;
  fail('input/missing', {
    message: 'some versions have a clock and this one has none',
    path: `versions[${missing}].clock`,
    expected: 'a clock for every version, or for none',
    nextStep: 'Add the clock that the store keeps with this version.',
  });
}

/**
 * A node was cloned, restored or given a used id: it counts again what it has counted, and stores take the two writes
 * for one.
 */
function refuseTwoValues(versions: readonly Version[], one: number, other: number): void {
  const first = versions[one];
  const second = versions[other];
  if (canonicalJson(first?.value) === canonicalJson(second?.value)) return;
  fail('input/conflict', {
    message: 'two different values have the same clock',
    path: `versions[${other}].clock`,
    received: renderReceived(second?.clock),
    expected: `a clock that differs from that of ${first?.id}, since each write counts itself`,
    nextStep:
      'If a store shows this, two nodes write under one name, or one lost its counter: give one of them a new name.',
  });
}
