/**
 * Brute-force definitions of the weaker models (see `object-models.ts`), for tests: tries every reads-from relation and
 * every order. Histories are small, so sets of accesses are bitmasks.
 */
import type { Value } from '../../history.ts';
import type { ObjectModel } from '../object-models.ts';

/** A read, a write, or both, of one register. Accesses are listed in program order. */
export interface Access {
  readonly process: number;
  readonly key: number;
  readonly readValue?: Value;
  readonly writtenValue?: Value;
  /** Whether the access may or may not have taken effect. */
  readonly isOpen: boolean;
}

/** For each access, the write it observed: an index, INITIAL, or undefined if it does not read or did not happen. */
type ReadsFrom = readonly (number | undefined)[];
/** For each access, the set of its predecessors. */
type Before = readonly number[];

const INITIAL = -1;

export function modelsByDefinition(accesses: readonly Access[]): ReadonlySet<ObjectModel> {
  const bits = (isIn: (access: Access, index: number) => boolean): number =>
    accesses.reduce((set, access, index) => (isIn(access, index) ? set | (1 << index) : set), 0);
  const reads = bits(({ readValue }) => readValue !== undefined);
  const writes = bits(({ writtenValue }) => writtenValue !== undefined);
  const programOrder: Before = accesses.map(({ process }, index) =>
    bits((other, at) => at < index && other.process === process),
  );
  const owners = [...new Set(accesses.map(({ process }) => process))].map((owner) =>
    bits(({ process }) => process === owner),
  );
  const eachView = (pairs: (own: number) => Before, readsFrom?: ReadsFrom): boolean =>
    owners.every((own) => hasOrder(accesses, own | writes, pairs(own), own, readsFrom));
  const pairs = (isKept: (a: number) => number): Before => programOrder.map((before, a) => before & isKept(a));
  const ifIn = (set: number, a: number, kept: number): number => ((set >> a) & 1 ? kept : 0);
  const ownReads = (own: number) => pairs((a) => ifIn(own & reads, a, reads));

  const models = new Set<ObjectModel>();
  if (hasOrder(accesses, ~0, programOrder, ~0)) models.add('sequential');
  if (eachView(() => programOrder)) models.add('pram');
  if (eachView((own) => pairs((a) => ifIn(own, a, writes)))) models.add('read-your-writes');
  if (eachView(ownReads)) models.add('monotonic-reads');
  if (eachView((own) => pairs((a) => ifIn(own & reads, a, reads) | ifIn(writes, a, writes)))) {
    models.add('monotonic-writes');
  }
  for (const readsFrom of choicesOf(accesses)) {
    const sources: Before = readsFrom.map((source = INITIAL) => (source === INITIAL ? 0 : 1 << source));
    const follows = programOrder.map((before, a) => ifIn(writes, a, union(before | (1 << a), sources)));
    if (eachView((own) => ownReads(own).map((before, a) => before | (follows[a] as number)), readsFrom)) {
      models.add('writes-follow-reads');
    }
    const causes = closure(programOrder.map((before, a) => before | (sources[a] as number)));
    if (causes.some((before, a) => (before >> a) & 1)) continue;
    if (eachView(() => causes, readsFrom)) models.add('causal-memory');
    const isExplained = causes.every((before, a) =>
      hasOrder(accesses, (before & writes) | (1 << a), causes, 1 << a, readsFrom),
    );
    if (isExplained) models.add('causal');
    if (hasArbitration(accesses, writes, causes, readsFrom)) models.add('causal-convergence');
  }
  return models;
}

/**
 * Whether `members` have an order in which every read in `checkedReads` returns its value or observes its assigned
 * write.
 */
function hasOrder(accesses: readonly Access[], members: number, before: Before, checkedReads: number, readsFrom?: ReadsFrom): boolean {
  const extend = (remaining: number, last: readonly (number | undefined)[]): boolean =>
    accesses.every((access, a) => !((remaining >> a) & 1) || (access.isOpen && readsFrom?.includes(a) !== true)) ||
    accesses.some(({ key, readValue, writtenValue: value }, a) => {
      if (!((remaining >> a) & 1) || (remaining & (before[a] as number)) !== 0) return false;
      const writer = last[key] ?? INITIAL;
      if ((checkedReads >> a) & 1 && readValue !== undefined) {
        if (readsFrom === undefined && (accesses[writer]?.writtenValue ?? null) !== readValue) return false;
        if (readsFrom?.[a] !== undefined && writer !== readsFrom[a]) return false;
      }
      const after = value === undefined ? last : last.with(key, a);
      return extend(remaining & ~(1 << a), after);
    });
  return extend(members & ((1 << accesses.length) - 1), [undefined, undefined, undefined]);
}

/** Whether one order of all writes exists in which every read observes the last write in its causal past. */
function hasArbitration(accesses: readonly Access[], writes: number, causes: Before, readsFrom: ReadsFrom): boolean {
  const extend = (remaining: number, order: readonly number[]): boolean => {
    if (remaining === 0) {
      return accesses.every(({ key }, a) => {
        const last = order.findLast((write) => accesses[write]?.key === key && ((causes[a] as number) >> write) & 1);
        return readsFrom[a] === undefined || readsFrom[a] === (last ?? INITIAL);
      });
    }
    return accesses.some(
      (_, a) => (remaining >> a) & 1 && (remaining & (causes[a] as number)) === 0 && extend(remaining & ~(1 << a), [...order, a]),
    );
  };
  return extend(writes, []);
}

function choicesOf(accesses: readonly Access[]): readonly ReadsFrom[] {
  let choices: ReadsFrom[] = [[]];
  for (const [index, { key, readValue, isOpen }] of accesses.entries()) {
    const sources: (number | undefined)[] = readValue === null ? [INITIAL] : [];
    for (const [at, other] of accesses.entries()) {
      if (readValue !== undefined && at !== index && other.key === key && other.writtenValue === readValue) sources.push(at);
    }
    if (readValue === undefined || isOpen) sources.push(undefined);
    choices = choices.flatMap((readsFrom) => sources.map((source) => [...readsFrom, source]));
  }
  // A compare-and-set that did not happen cannot be observed.
  return choices.filter((readsFrom) =>
    accesses.every(({ readValue }, a) => readValue === undefined || readsFrom[a] !== undefined || !readsFrom.includes(a)),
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
