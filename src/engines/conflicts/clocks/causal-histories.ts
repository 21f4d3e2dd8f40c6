/**
 * Causal histories (Mattern 1989) in the style of version control: each version lists its parents. The transitive
 * closure is computed by a traversal in causal order, using bitsets, in time proportional to versions times parent
 * links. Cycles are rejected.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { type ClockedVersion, type ClockKind, relationOf } from './clock-kind.ts';

export const causalHistories: ClockKind = {
  title: 'causal histories',
  paper: 'mattern1989',
  example: '["v1", "v2"], the ids of the versions that it descends from',
  matches: (clock) => Array.isArray(clock) && clock.every((id) => typeof id === 'string'),
  order: (versions) => {
    const ancestors = transitiveHistories(versions);
    const descendsFrom = (one: number, other: number): boolean =>
      ancestors[one] !== undefined && hasBit(ancestors[one], other);
    return (one, other) => relationOf(descendsFrom(other, one), descendsFrom(one, other));
  },
};

type Bits = Uint32Array;

const hasBit = (bits: Bits, index: number): boolean => (((bits[index >>> 5] ?? 0) >>> (index & 31)) & 1) === 1;

/** For each version, the set of itself and all its ancestors. */
function transitiveHistories(versions: readonly ClockedVersion[]): readonly Bits[] {
  const indexById = new Map(versions.map(({ id }, index) => [id, index]));
  const parents = versions.map((version, index) =>
    (version.clock as readonly string[]).map((id) => indexById.get(id) ?? failOnUnknown(id, index, versions)),
  );
  const ancestors: Bits[] = [];
  /** An explicit DFS stack, since histories may be too deep for recursion. */
  const path: number[] = [];
  const onPath = new Set<number>();
  for (const start of versions.keys()) {
    if (ancestors[start] === undefined) path.push(start);
    while (path.length > 0) {
      const version = path.at(-1) ?? 0;
      onPath.add(version);
      const next = (parents[version] ?? []).find((parent) => ancestors[parent] === undefined);
      if (next === undefined) {
        ancestors[version] = withOwnBit(
          version,
          versions.length,
          (parents[version] ?? []).map((parent) => ancestors[parent]),
        );
        onPath.delete(version);
        path.pop();
      } else if (onPath.has(next)) {
        failOnCycle(path.slice(path.indexOf(next)), versions);
      } else {
        path.push(next);
      }
    }
  }
  return ancestors;
}

function withOwnBit(own: number, size: number, histories: readonly (Bits | undefined)[]): Bits {
  const bits = new Uint32Array(Math.ceil(size / 32));
  bits[own >>> 5] = 1 << (own & 31);
  for (const history of histories)
    for (const [word, parentBits] of (history ?? []).entries()) bits[word] = (bits[word] ?? 0) | parentBits;
  return bits;
}

function failOnUnknown(id: string, index: number, versions: readonly ClockedVersion[]): never {
  return fail('input/conflict', {
    message: 'a causal history names a version that does not exist',
    path: `versions[${index}].clock`,
    received: renderReceived(id),
    expected: `one of ${versions
      .slice(0, 20)
      .map((version) => version.id)
      .join(', ')}`,
    nextStep: 'Add the missing version, or remove its id from the clock.',
  });
}

function failOnCycle(cycle: readonly number[], versions: readonly ClockedVersion[]): never {
  const ids = [...cycle, cycle[0] ?? 0].map((index) => versions[index]?.id);
  return fail('input/conflict', {
    message: 'the causal histories form a cycle',
    path: `versions[${cycle[0]}].clock`,
    received: ids.join(' descends from '),
    expected: 'acyclic histories: a version cannot descend from itself',
    nextStep: `Remove one of these links, for example remove ${ids[1]} from the clock of ${ids[0]}.`,
  });
}
