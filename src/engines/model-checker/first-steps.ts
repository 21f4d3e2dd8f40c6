/**
 * A system whose paths all begin with given steps, so that what is searched is what may follow from a situation: of a
 * deep space only that part. The steps are named by their texts, as a counterexample tells them, and are taken as they
 * are looked up: the situation is one that can be reached. Where consequences come by themselves (`isUnderWay`) they
 * need not be named.
 *
 * A state has one word more: how many of the steps were taken.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';
import { Successors } from './successors.ts';
import type { TransitionSystem } from './transition-system.ts';
import { derivedSystem } from './transition-system.ts';

/** What is named and what comes by itself. */
const STEPS_MAX = 10_000;
/** How many of the possible steps are listed. */
const TOLD_MAX = 20;

export function afterSteps(system: TransitionSystem, texts: readonly string[]): TransitionSystem {
  const path = pathBy(system, texts);
  const { width, canonicalise } = system;
  const results = new Successors(width);
  const append = (taken: number, only: number | undefined, into: Successors): void => {
    for (let index = 0; index < results.count; index++) {
      const action = results.actions[index] as number;
      if (only !== undefined && action !== only) continue;
      const next = into.count * (width + 1);
      for (let word = 0; word < width; word++) into.words[next + word] = results.words[index * width + word] as number;
      into.words[next + width] = taken;
      into.keep(action);
    }
  };
  return derivedSystem(system, {
    width: width + 1,
    initial: (into) => {
      results.clear();
      system.initial(results);
      append(1, path[0], into);
    },
    expand: (words, at, into) => {
      const taken = words[at + width] as number;
      results.clear();
      system.expand(words, at, results);
      append(Math.min(taken + 1, path.length), path[taken], into);
    },
    // The steps lead through the states themselves, not through representatives.
    ...(canonicalise === undefined
      ? {}
      : { canonicalise: (words, at) => (words[at + width] === path.length ? canonicalise(words, at) : undefined) }),
  });
}

/** The actions along the steps; the first is the number of the initial state. */
function pathBy(system: TransitionSystem, texts: readonly string[]): readonly number[] {
  const successors = new Successors(system.width);
  system.initial(successors);
  const path = [successors.actions[0] as number];
  let state = successors.words.slice(0, system.width);
  for (let next = 0; next < texts.length; ) {
    successors.clear();
    system.expand(state, 0, successors);
    const possible = textsOf(system, state, successors);
    const named = possible.indexOf(texts[next] as string);
    const isConsequence = named === -1 && system.isUnderWay?.(state, 0) === true && path.length < STEPS_MAX;
    if (named === -1 && !isConsequence) failStep(texts, next, possible);
    const index = Math.max(named, 0);
    path.push(successors.actions[index] as number);
    state = successors.words.slice(index * system.width, (index + 1) * system.width);
    if (!isConsequence) next += 1;
  }
  return path;
}

function textsOf(system: TransitionSystem, state: Int32Array, { count, actions }: Successors): readonly string[] {
  return Array.from(actions.subarray(0, count), (action) => system.describeAction(state, 0, action).text);
}

function failStep(texts: readonly string[], index: number, possible: readonly string[]): never {
  const told = possible.slice(0, TOLD_MAX);
  const others = possible.length > TOLD_MAX ? ` | … ${possible.length - TOLD_MAX} others` : '';
  return fail('input/invalid', {
    message: `the step cannot be taken${index === 0 ? ' at the start' : ' after the previous ones'}`,
    path: `first_steps[${index}]`,
    received: renderReceived(texts[index]),
    expected: told.length === 0 ? 'no further step: nothing can happen there' : `one of: ${told.join(' | ')}${others}`,
    nextStep: 'Give one of these, or leave out this step and those after it.',
  });
}
