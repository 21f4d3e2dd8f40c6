/**
 * Breadth-first search: the most direct way to find a shortest path and count states. States are numbers or strings, so
 * that a Set can deduplicate them.
 */
interface SearchResult {
  readonly states: number;
  /** The number of states on a shortest path to the most distant state. */
  readonly depth: number;
  /** The number of steps to the nearest violation; undefined if there is none. */
  readonly steps: number | undefined;
}

export function exploreAll<State extends number | string>(
  initial: readonly State[],
  successors: (state: State) => readonly State[],
  isViolation: (state: State) => boolean,
  stopAtViolation = false,
): SearchResult {
  const seen = new Set(initial);
  let level = [...seen];
  let steps: number | undefined;
  for (let depth = 0; ; depth += 1) {
    if (steps === undefined && level.some(isViolation)) steps = depth;
    const next: State[] = [];
    if (steps === undefined || !stopAtViolation) {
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
