/**
 * The weaker models by their definitions (see `object-models.ts`), for tests: tries every choice of the write that each
 * read saw, and every order. Sets of accesses are words of bits, as histories are small.
 */
import type { Value } from '../../history.ts';
import type { ObjectModel } from '../object-models.ts';

/** A read, a write, or both, of one register. Given in the order in which each process issued them. */
export interface Access {
  readonly process: number;
  readonly key: number;
  readonly found?: Value;
  readonly left?: Value;
  /** It may have happened or not. */
  readonly isOpen: boolean;
}

/** By access the write that it saw; INITIAL, or undefined for what reads nothing or did not happen. */
type Seen = readonly (number | undefined)[];
/** By access the set of those that come before it. */
type Before = readonly number[];

const INITIAL = -1;

export function modelsByDefinition(accesses: readonly Access[]): ReadonlySet<ObjectModel> {
  const bits = (isIn: (access: Access, index: number) => boolean): number =>
    accesses.reduce((set, access, index) => (isIn(access, index) ? set | (1 << index) : set), 0);
  const reads = bits(({ found }) => found !== undefined);
  const writes = bits(({ left }) => left !== undefined);
  const issued: Before = accesses.map(({ process }, index) =>
    bits((other, at) => at < index && other.process === process),
  );
  const owners = [...new Set(accesses.map(({ process }) => process))].map((owner) =>
    bits(({ process }) => process === owner),
  );
  const eachView = (pairs: (own: number) => Before, seen?: Seen): boolean =>
    owners.every((own) => hasOrder(accesses, own | writes, pairs(own), own, seen));
  const pairs = (isKept: (a: number) => number): Before => issued.map((before, a) => before & isKept(a));
  const ifIn = (set: number, a: number, kept: number): number => ((set >> a) & 1 ? kept : 0);
  const ownReads = (own: number) => pairs((a) => ifIn(own & reads, a, reads));

  const found = new Set<ObjectModel>();
  if (hasOrder(accesses, ~0, issued, ~0)) found.add('sequential');
  if (eachView(() => issued)) found.add('pram');
  if (eachView((own) => pairs((a) => ifIn(own, a, writes)))) found.add('read-your-writes');
  if (eachView(ownReads)) found.add('monotonic-reads');
  if (eachView((own) => pairs((a) => ifIn(own & reads, a, reads) | ifIn(writes, a, writes)))) {
    found.add('monotonic-writes');
  }
  for (const seen of choicesOf(accesses)) {
    const sources: Before = seen.map((source = INITIAL) => (source === INITIAL ? 0 : 1 << source));
    const follows = issued.map((before, a) => ifIn(writes, a, union(before | (1 << a), sources)));
    if (eachView((own) => ownReads(own).map((before, a) => before | (follows[a] as number)), seen)) {
      found.add('writes-follow-reads');
    }
    const causes = closure(issued.map((before, a) => before | (sources[a] as number)));
    if (causes.some((before, a) => (before >> a) & 1)) continue;
    if (eachView(() => causes, seen)) found.add('causal-memory');
    const isExplained = causes.every((before, a) =>
      hasOrder(accesses, (before & writes) | (1 << a), causes, 1 << a, seen),
    );
    if (isExplained) found.add('causal');
    if (hasArbitration(accesses, writes, causes, seen)) found.add('causal-convergence');
  }
  return found;
}

/**
 * One order of some accesses in which those that tell return what they found, or saw what they are said to have seen.
 */
function hasOrder(accesses: readonly Access[], some: number, before: Before, tells: number, seen?: Seen): boolean {
  const place = (left: number, last: readonly (number | undefined)[]): boolean =>
    accesses.every((access, a) => !((left >> a) & 1) || (access.isOpen && seen?.includes(a) !== true)) ||
    accesses.some(({ key, found, left: value }, a) => {
      if (!((left >> a) & 1) || (left & (before[a] as number)) !== 0) return false;
      const writer = last[key] ?? INITIAL;
      if ((tells >> a) & 1 && found !== undefined) {
        if (seen === undefined && (accesses[writer]?.left ?? null) !== found) return false;
        if (seen?.[a] !== undefined && writer !== seen[a]) return false;
      }
      const after = value === undefined ? last : last.with(key, a);
      return place(left & ~(1 << a), after);
    });
  return place(some & ((1 << accesses.length) - 1), [undefined, undefined, undefined]);
}

/** One order of all writes in which everybody saw the last that came before it. */
function hasArbitration(accesses: readonly Access[], writes: number, causes: Before, seen: Seen): boolean {
  const place = (left: number, order: readonly number[]): boolean => {
    if (left === 0) {
      return accesses.every(({ key }, a) => {
        const last = order.findLast((write) => accesses[write]?.key === key && ((causes[a] as number) >> write) & 1);
        return seen[a] === undefined || seen[a] === (last ?? INITIAL);
      });
    }
    return accesses.some(
      (_, a) => (left >> a) & 1 && (left & (causes[a] as number)) === 0 && place(left & ~(1 << a), [...order, a]),
    );
  };
  return place(writes, []);
}

function choicesOf(accesses: readonly Access[]): readonly Seen[] {
  let choices: Seen[] = [[]];
  for (const [index, { key, found, isOpen }] of accesses.entries()) {
    const sources: (number | undefined)[] = found === null ? [INITIAL] : [];
    for (const [at, other] of accesses.entries()) {
      if (found !== undefined && at !== index && other.key === key && other.left === found) sources.push(at);
    }
    if (found === undefined || isOpen) sources.push(undefined);
    choices = choices.flatMap((seen) => sources.map((source) => [...seen, source]));
  }
  // Nobody sees a compare-and-set that did not happen.
  return choices.filter((seen) =>
    accesses.every(({ found }, a) => found === undefined || seen[a] !== undefined || !seen.includes(a)),
  );
}

function closure(direct: Before): Before {
  const before = [...direct];
  for (const _ of direct) for (const [a, set] of before.entries()) before[a] = set | union(set, before);
  return before;
}

function union(set: number, sets: readonly number[]): number {
  return sets.reduce((all, each, index) => ((set >> index) & 1 ? all | each : all), 0);
}
