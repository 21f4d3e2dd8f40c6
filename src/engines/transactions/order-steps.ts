/**
 * Sorts steps topologically, keeping the input order where the dependencies allow it (A. Kahn, "Topological sorting of
 * large networks", CACM 1962). O(steps · dependencies).
 */
import { fail } from '../../kernel/failure.ts';
import type { Step } from './step.ts';

type Dependent = Pick<Step, 'name' | 'dependsOn'>;

export function orderSteps<T extends Dependent>(steps: readonly T[]): readonly T[] {
  const ordered: T[] = [];
  let remaining = [...steps];
  while (remaining.length > 0) {
    const next = remaining.find(({ dependsOn }) => remaining.every(({ name }) => !dependsOn.includes(name)));
    if (next === undefined) return failCyclic(remaining);
    ordered.push(next);
    remaining = remaining.filter((step) => step !== next);
  }
  return ordered;
}

/** Every remaining step depends on another remaining step, so following the dependencies leads into a cycle. */
function failCyclic(remaining: readonly Dependent[]): never {
  const path: Dependent[] = [];
  let step = remaining[0];
  while (step !== undefined && !path.includes(step)) {
    path.push(step);
    const { dependsOn } = step;
    step = remaining.find(({ name }) => dependsOn.includes(name));
  }
  const cycle = path.slice(step === undefined ? 0 : path.indexOf(step));
  return fail('input/conflict', {
    message: 'the steps depend on each other in a cycle',
    path: 'steps',
    received: [...cycle, cycle[0]].map((each) => each?.name).join(' after '),
    expected: 'dependencies without a cycle',
    nextStep: `Remove one of these dependencies, e.g. that of ${cycle[0]?.name}.`,
  });
}
