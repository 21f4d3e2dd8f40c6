/**
 * All states that steps lead to, level by level: the most direct way to a shortest path and a number of states. States are
 * numbers or texts, so that a set tells whether one is new.
 */
interface Explored {
  readonly states: number;
  /** States on a shortest path to the one that is furthest away. */
  readonly depth: number;
  /** Steps to the nearest state that is broken; undefined if there is none. */
  readonly steps: number | undefined;
}

export function exploreAll<State extends number | string>(
  initial: readonly State[],
  successors: (state: State) => readonly State[],
  isBroken: (state: State) => boolean,
  stopsWhenBroken = false,
): Explored {
  const seen = new Set(initial);
  let level = [...seen];
  let steps: number | undefined;
  for (let depth = 0; ; depth += 1) {
    if (steps === undefined && level.some(isBroken)) steps = depth;
    const next: State[] = [];
    if (steps === undefined || !stopsWhenBroken) {
      for (const state of level) {
        for (const each of successors(state)) {
          if (seen.has(each)) continue;
          seen.add(each);
          next.push(each);
        }
      }
    }
    if (next.length === 0) return { states: seen.size, depth: depth + 1, steps };
    level = next;
  }
}
