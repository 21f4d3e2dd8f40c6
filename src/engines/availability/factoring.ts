/**
 * Factoring (pivotal decomposition): an expression whose children share components can be evaluated exactly after
 * conditioning on the state of each shared component. The branch that contributes most to the remaining gap is split
 * next, so stopping early gives the tightest bounds for the work done.
 *
 * R. Barlow, F. Proschan, "Statistical Theory of Reliability and Life Testing", 1975, section 1.2 (pivotal
 * decomposition); best-first with bounds as in W. Dotson, J. Gobien, IEEE Trans. Circuits and Systems 26(10), 1979.
 * Takes at most 2^(shared components) passes over the tree.
 */
import type { Budget } from '../../kernel/budget.ts';
import { invariant } from '../../kernel/invariant.ts';
import { createPriorityQueue } from '../quorum/quorums/priority-queue.ts';
import { type Components, isCertain, probabilityOf, type StateProbability } from './components.ts';
import { type Bounds, computeBounds, isExact } from './gate-probability.ts';
import type { GateTree } from './gates.ts';

const UP: StateProbability = { up: 1, down: 0 };
const DOWN: StateProbability = { up: 0, down: 1 };
const ZERO: StateProbability = { up: 0, down: 0 };

/** A part of the sample space, with the component probabilities conditioned on it. */
interface Branch {
  /** Probability of this part. */
  readonly mass: number;
  readonly probabilities: readonly StateProbability[];
  readonly bounds: Bounds;
}

/** `firstPass` holds the bounds from one unconditioned pass over the tree. */
export function factor(
  tree: GateTree,
  components: Components,
  budget: Budget,
  firstPass: Bounds = computeBounds(tree.root, components.probabilities),
): Bounds {
  const { root, shared, cost } = tree;
  const inside = contents(components);
  const open = createPriorityQueue<Branch>((a, b) => gapOf(b) - gapOf(a));
  const total = { worst: ZERO, best: ZERO, exact: true };

  const examine = (
    mass: number,
    probabilities: readonly StateProbability[],
    bounds = computeBounds(root, probabilities),
  ): void => {
    if (isExact(bounds)) accumulate({ mass, bounds });
    else open.push({ mass, probabilities, bounds });
  };
  const accumulate = ({ mass, bounds }: Pick<Branch, 'mass' | 'bounds'>): void => {
    total.worst = add(total.worst, scale(bounds.worst, mass));
    total.best = add(total.best, scale(bounds.best, mass));
    total.exact &&= isExact(bounds);
  };

  examine(1, components.probabilities, firstPass);
  for (let branch = open.pop(); branch !== undefined; branch = open.pop()) {
    if (!budget.spend(2 * (cost + components.probabilities.length))) {
      accumulate(branch);
      continue;
    }
    const { mass, probabilities } = branch;
    const pivot = shared.find((component) => !isCertain(probabilityOf(probabilities, component)));
    invariant(pivot !== undefined, 'a branch without uncertain shared components must be exact');
    const { up, down } = probabilityOf(probabilities, pivot);
    examine(mass * up, probabilities.with(pivot, UP));
    examine(mass * down, withDown(probabilities, pivot, inside));
  }
  return total.exact ? { worst: total.worst, best: total.worst } : { worst: total.worst, best: total.best };
}

/** Per component: the components whose innermost fallible domain it is. */
function contents({ within }: Components): number[][] {
  const inside: number[][] = within.map(() => []);
  within.forEach((zone, component) => {
    inside[zone]?.push(component);
  });
  return inside;
}

/** Marks a component and everything nested in it as down. */
function withDown(
  probabilities: readonly StateProbability[],
  component: number,
  inside: readonly number[][],
): StateProbability[] {
  const after = [...probabilities];
  const pending = [component];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    after[next] = DOWN;
    pending.push(...(inside[next] ?? []));
  }
  return after;
}

function add(a: StateProbability, b: StateProbability): StateProbability {
  return { up: Math.min(1, a.up + b.up), down: Math.min(1, a.down + b.down) };
}

function scale({ up, down }: StateProbability, weight: number): StateProbability {
  return { up: up * weight, down: down * weight };
}

/** The branch's contribution to the gap between the bounds. */
function gapOf({ mass, bounds: { worst, best } }: Branch): number {
  return mass * (worst.down - best.down + (best.up - worst.up));
}
