import { createPrng } from '../../../kernel/prng.ts';
import { pick } from '../families/family.ts';

const WALKS = 300;
const STEPS = 30;

/** Walks at random, many times: the states that were met, and the steps of the shortest way found to a broken one. */
export function walkAtRandom<State>(
  initial: readonly State[],
  successors: (state: State) => readonly State[],
  isBroken: (state: State) => boolean,
): { readonly states: number; readonly steps: number | undefined } {
  const random = createPrng(1);
  const seen = new Set<State>();
  let shortest: number | undefined;
  for (let walk = 0; walk < WALKS; walk += 1) {
    let state = pick(initial, random);
    for (let steps = 0; steps <= STEPS; steps += 1) {
      seen.add(state);
      if (steps < (shortest ?? Infinity) && isBroken(state)) shortest = steps;
      const next = successors(state);
      if (next.length === 0) break;
      state = pick(next, random);
    }
  }
  return { states: seen.size, steps: shortest };
}
