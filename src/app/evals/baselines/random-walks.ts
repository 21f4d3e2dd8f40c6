import { createPrng } from '../../../kernel/prng.ts';
import { pick } from '../families/family.ts';

const WALKS = 300;
const STEPS = 30;

/**
 * Runs many random walks. Returns the number of visited states and the length of the shortest path found to a
 * violation.
 */
export function randomWalks<State>(
  initial: readonly State[],
  successors: (state: State) => readonly State[],
  isViolation: (state: State) => boolean,
): { readonly states: number; readonly steps: number | undefined } {
  const rng = createPrng(1);
  const seen = new Set<State>();
  let shortest: number | undefined;
  for (let walk = 0; walk < WALKS; walk += 1) {
    let state = pick(initial, rng);
    for (let steps = 0; steps <= STEPS; steps += 1) {
      seen.add(state);
      if (steps < (shortest ?? Infinity) && isViolation(state)) shortest = steps;
      const next = successors(state);
      if (next.length === 0) break;
      state = pick(next, rng);
    }
  }
  return { states: seen.size, steps: shortest };
}
