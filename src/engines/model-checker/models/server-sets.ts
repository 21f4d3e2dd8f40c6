/** Small sets of servers as bit sets. */

/** Population count: sums bit pairs in parallel, then nibbles, then adds the bytes with one multiplication. */
export function sizeOf(set: number): number {
  let sums = set - ((set >>> 1) & 0x55555555);
  sums = (sums & 0x33333333) + ((sums >>> 2) & 0x33333333);
  return Math.imul((sums + (sums >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

/** The lowest server in a non-empty set. */
export function firstOf(set: number): number {
  return 31 - Math.clz32(set & -set);
}

export function has(set: number, server: number): boolean {
  return (set & (1 << server)) !== 0;
}

/** All majorities within a set of members. */
export function majoritiesOf(members: number): readonly number[] {
  const majorities: number[] = [];
  for (let set = 1; set <= members; set++)
    if ((set & ~members) === 0 && 2 * sizeOf(set) > sizeOf(members)) majorities.push(set);
  return majorities;
}

/** The names of the servers in a set: `n1, n3`. */
export function namesOf(set: number, nameOf: (server: number) => string): readonly string[] {
  const names: string[] = [];
  for (let rest = set; rest !== 0; rest &= rest - 1) names.push(nameOf(firstOf(rest)));
  return names;
}

/** A permutation of the servers. */
interface Permutation {
  /** The old server at each new index. */
  readonly from: readonly number[];
  /** The image of each server set under the permutation. */
  readonly renamed: readonly number[];
}

/**
 * Symmetry reduction for states with one word per server, whose low bits (`setMask`) hold a set of servers. Considers
 * only the permutations that sort the servers by a name-independent key, and picks the smallest resulting row. Usually
 * only one or two of the n! permutations remain.
 */
export function canonicalizerOf(servers: number, setMask: number): (words: Int32Array, at: number) => void {
  const permutations = serverPermutations(servers);
  const keys = new Int32Array(servers);
  const best = new Int32Array(servers);

  /** Overwrites `best` with the permuted row if that row is smaller or is the first candidate. */
  function updateBest({ from, renamed }: Permutation, words: Int32Array, at: number, isFirst: boolean): void {
    let isLess = isFirst;
    for (let index = 0; index < servers; index++) {
      const old = words[at + (from[index] as number)] as number;
      const word = (old & ~setMask) | (renamed[old & setMask] as number);
      if (!isLess && word > (best[index] as number)) return;
      isLess ||= word < (best[index] as number);
      if (isLess) best[index] = word;
    }
  }

  return (words, at) => {
    for (let server = 0; server < servers; server++)
      keys[server] = keyOf(words[at + server] as number, server, setMask);
    let isFirst = true;
    for (const permutation of permutations) {
      if (!isSortedBy(permutation.from, keys)) continue;
      updateBest(permutation, words, at, isFirst);
      isFirst = false;
    }
    for (let server = 0; server < servers; server++) words[at + server] = best[server] as number;
  };
}

/**
 * A name-independent sort key: the server's other bits, the size of its set, and whether the set contains the server.
 */
function keyOf(word: number, server: number, setMask: number): number {
  const set = word & setMask;
  return (word & ~setMask) + 2 * sizeOf(set) + (has(set, server) ? 1 : 0);
}

function isSortedBy(from: readonly number[], keys: Int32Array): boolean {
  for (let index = 1; index < from.length; index++)
    if ((keys[from[index - 1] as number] as number) > (keys[from[index] as number] as number)) return false;
  return true;
}

function serverPermutations(servers: number): readonly Permutation[] {
  return permutationsOf(Array.from({ length: servers }, (_, server) => server)).map((from) => ({
    from,
    renamed: Array.from({ length: 1 << servers }, (_, set) => renamedSet(from, set)),
  }));
}

function renamedSet(from: readonly number[], set: number): number {
  return from.reduce((renamed, old, index) => (has(set, old) ? renamed | (1 << index) : renamed), 0);
}

function permutationsOf(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) =>
    permutationsOf(items.filter((item) => item !== first)).map((others) => [first, ...others]),
  );
}
