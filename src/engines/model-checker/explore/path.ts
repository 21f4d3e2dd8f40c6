/**
 * Reconstructs paths from actions. Under symmetry reduction, the recorded actions run through orbit representatives.
 * The path is made concrete by choosing, in each concrete state, the action whose successor has the recorded
 * representative. Every reported step is therefore a real transition (unlike in TLC with SYMMETRY, tlaplus issue 816).
 */
import { InvariantError, invariant } from '../../../kernel/invariant.ts';
import { Successors } from '../successors.ts';
import type { ActionDescription, TransitionSystem } from '../transition-system.ts';

export interface PathStep {
  /** The action code; for the first step, the index of the initial state. */
  readonly action: number;
  /** The resulting state. */
  readonly words: Int32Array;
}

/** The states along the recorded actions. The first action is the index of an initial state. */
export function pathOf(system: TransitionSystem, actions: readonly number[], usesSymmetry: boolean): PathStep[] {
  const canonical = canonicalPath(system, actions, usesSymmetry);
  if (!usesSymmetry || system.canonicalize === undefined) return canonical;
  const path: PathStep[] = [];
  for (const { words } of canonical) path.push(concreteStep(system, path.at(-1), words));
  return path;
}

function canonicalPath(system: TransitionSystem, actions: readonly number[], usesSymmetry: boolean): PathStep[] {
  const path: PathStep[] = [];
  for (const action of actions) {
    const successors = successorsOf(system, path.at(-1)?.words);
    const index = successors.actions.subarray(0, successors.count).indexOf(action);
    invariant(index !== -1, `the recorded action ${action} is enabled`);
    const words = successors.rowOf(index);
    if (usesSymmetry) system.canonicalize?.(words, 0);
    path.push({ action, words });
  }
  return path;
}

function concreteStep(system: TransitionSystem, before: PathStep | undefined, representative: Int32Array): PathStep {
  const successors = successorsOf(system, before?.words);
  for (let index = 0; index < successors.count; index++) {
    const words = successors.rowOf(index);
    const copy = words.slice();
    system.canonicalize?.(copy, 0);
    if (copy.every((word, at) => word === representative[at]))
      return { action: successors.actions[index] as number, words };
  }
  throw new InvariantError('symmetry does not commute with the actions of the system');
}

/** Describes each step of a path. */
export function describeSteps(system: TransitionSystem, path: readonly PathStep[]): ActionDescription[] {
  return path.slice(1).map(({ action }, index) => {
    return system.describeAction(path[index]?.words as Int32Array, 0, action);
  });
}

/** The successors of a state, or the initial states. */
export function successorsOf(system: TransitionSystem, words: Int32Array | undefined): Successors {
  const successors = new Successors(system.width);
  if (words === undefined) system.initial(successors);
  else system.expand(words, 0, successors);
  return successors;
}
