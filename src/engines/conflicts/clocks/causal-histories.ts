/**
 * Causal histories (Mattern 1989) as version control writes them: each version names those that its writer had seen.
 * These in turn name what they had seen, so the sets are closed by a walk in causal order: versions times names, in
 * sets of bits. A circle is refused.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { type ClockedVersion, type ClockKind, relationOf } from './clock-kind.ts';

export const causalHistories: ClockKind = {
  title: 'causal histories',
  paper: 'mattern1989',
  example: '["v1", "v2"], the ids of the versions that its writer had seen',
  fits: (clock) => Array.isArray(clock) && clock.every((id) => typeof id === 'string'),
  order: (versions) => {
    const known = closedHistories(versions);
    const knows = (one: number, other: number): boolean => known[one] !== undefined && hasBit(known[one], other);
    return (one, other) => relationOf(knows(other, one), knows(one, other));
  },
};

type Bits = Uint32Array;

const hasBit = (bits: Bits, index: number): boolean => (((bits[index >>> 5] ?? 0) >>> (index & 31)) & 1) === 1;

/** By version, itself and all before it. */
function closedHistories(versions: readonly ClockedVersion[]): readonly Bits[] {
  const numbers = new Map(versions.map(({ id }, index) => [id, index]));
  const parents = versions.map((version, index) =>
    (version.clock as readonly string[]).map((id) => numbers.get(id) ?? failOnUnknown(id, index, versions)),
  );
  const known: Bits[] = [];
  /** Versions whose parents are being visited: a walk with its own stack, since histories may be long. */
  const path: number[] = [];
  const onPath = new Set<number>();
  for (const start of versions.keys()) {
    if (known[start] === undefined) path.push(start);
    while (path.length > 0) {
      const version = path.at(-1) ?? 0;
      onPath.add(version);
      const next = (parents[version] ?? []).find((parent) => known[parent] === undefined);
      if (next === undefined) {
        known[version] = withOwnBit(
          version,
          versions.length,
          (parents[version] ?? []).map((parent) => known[parent]),
        );
        onPath.delete(version);
        path.pop();
      } else if (onPath.has(next)) {
        failOnCircle(path.slice(path.indexOf(next)), versions);
      } else {
        path.push(next);
      }
    }
  }
  return known;
}

function withOwnBit(own: number, size: number, histories: readonly (Bits | undefined)[]): Bits {
  const bits = new Uint32Array(Math.ceil(size / 32));
  bits[own >>> 5] = 1 << (own & 31);
  for (const history of histories)
    for (const [word, more] of (history ?? []).entries()) bits[word] = (bits[word] ?? 0) | more;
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
    nextStep: 'Add the version, or leave its id out.',
  });
}

function failOnCircle(circle: readonly number[], versions: readonly ClockedVersion[]): never {
  const ids = [...circle, circle[0] ?? 0].map((index) => versions[index]?.id);
  return fail('input/conflict', {
    message: 'the causal histories form a cycle',
    path: `versions[${circle[0]}].clock`,
    received: ids.join(' has seen '),
    expected: 'histories without a cycle: nobody can read a value before it is written',
    nextStep: `Take one of these ids out of the clock that names it, for example ${ids[1]} out of that of ${ids[0]}.`,
  });
}
