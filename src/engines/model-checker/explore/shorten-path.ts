/**
 * Shrinks a counterexample that was not found breadth-first. Removes one step at a time, last to first, as long as the
 * remaining steps are enabled and still violate the property. The result is 1-minimal; an unrelated path may be
 * shorter.
 */
import type { Successors } from '../successors.ts';
import type { SystemProperty, TransitionSystem } from '../transition-system.ts';
import type { Finding } from './explorer.ts';
import { successorsOf } from './path.ts';

/** Maximum number of removal attempts. */
const ATTEMPTS_MAX = 20_000;

export function shortenPath(system: TransitionSystem, finding: Finding): Finding {
  const property = system.properties.find(({ name }) => name === finding.property);
  if (finding.isShortest || finding.loop !== undefined || property === undefined) return finding;
  let steps = stepsOf(system, finding.actions);
  let attempts = 0;
  let isMinimal = false;
  while (!isMinimal && attempts < ATTEMPTS_MAX) {
    isMinimal = true;
    for (let at = steps.length - 1; at > 0 && attempts < ATTEMPTS_MAX; at--) {
      attempts += 1;
      const shorter = replaySteps(system, property, steps.toSpliced(at, 1));
      if (shorter === undefined) continue;
      steps = shorter;
      isMinimal = false;
      at = Math.min(at, steps.length);
    }
  }
  return { ...finding, actions: steps.map(({ action }) => action) };
}

interface Step {
  readonly action: number;
  /** Identifies the step on another path, where its action code may differ. */
  readonly text: string;
}

function stepsOf(system: TransitionSystem, actions: readonly number[]): readonly Step[] {
  let words: Int32Array | undefined;
  return actions.map((action): Step => {
    const text = words === undefined ? '' : system.describeAction(words, 0, action).text;
    words = resultOf(successorsOf(system, words), action);
    return { action, text };
  });
}

/** Replays the steps. Returns undefined if a step is disabled or the path no longer ends in a violation. */
function replaySteps(
  system: TransitionSystem,
  property: SystemProperty,
  steps: readonly Step[],
): readonly Step[] | undefined {
  const taken: Step[] = [];
  let words: Int32Array | undefined;
  let before: Int32Array | undefined;
  for (const { action, text } of steps) {
    const successors = successorsOf(system, words);
    const code = words === undefined ? action : codeOf(system, words, successors, text);
    if (code === undefined) return undefined;
    before = words;
    words = resultOf(successors, code);
    taken.push({ action: code, text });
  }
  return words !== undefined && isViolated(system, property, before, taken.at(-1)?.action ?? 0, words)
    ? taken
    : undefined;
}

function codeOf(system: TransitionSystem, words: Int32Array, successors: Successors, text: string): number | undefined {
  for (let index = 0; index < successors.count; index++) {
    const action = successors.actions[index] as number;
    const isWithin = system.isWithinBoundary?.(successors.words, index * successors.width) !== false;
    if (isWithin && system.describeAction(words, 0, action).text === text) return action;
  }
  return undefined;
}

function resultOf(successors: Successors, action: number): Int32Array {
  return successors.rowOf(successors.actions.subarray(0, successors.count).indexOf(action));
}

function isViolated(
  system: TransitionSystem,
  property: SystemProperty,
  before: Int32Array | undefined,
  action: number,
  words: Int32Array,
): boolean {
  switch (property.kind) {
    case 'always':
      return !property.holds(words, 0);
    case 'always_step':
      return before !== undefined && !property.holds(before, 0, action, words, 0);
    case 'deadlock_free':
      return successorsOf(system, words).count === 0 && !property.mayTerminate(words, 0);
    default:
      return false;
  }
}
