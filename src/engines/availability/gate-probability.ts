/**
 * Computes the probability that an expression is satisfied, in one pass from the leaves to the root. Flat gates are
 * exact: votes are counted zone by zone. Composite gates are exact if their children are independent. If the children
 * share a component that can fail, the probability is bounded by:
 *
 * - Association: all gates are increasing functions of independent components, so P(A and B) >= P(A) P(B)
 *   (J. Esary, F. Proschan, D. Walkup, "Association of random variables, with applications", Annals of Mathematical
 *   Statistics 38(5), 1967, theorem 5.1). The product is a lower bound on the probability that enough children are up
 *   to satisfy the threshold, and likewise that enough are down to fail it.
 * - Markov's inequality: P(votes >= k) <= E(votes) / k, for both the available and the unavailable votes.
 *
 * Counting n voters takes O(n x threshold). If the budget runs out, the gate is bounded in O(n log n) instead.
 */
import type { Budget } from '../../kernel/budget.ts';
import { isCertain, probabilityOf, type StateProbability } from './components.ts';
import { CELLS_PER_STEP, type CompositeGate, type FlatGate, type Gate, type Leaf, type VoterGroup } from './gates.ts';
import { addVoter, atLeast, mix, noVotes, type VoteDistribution } from './vote-distribution.ts';

/** Lower and upper bounds; both fields are the same object if the value is exact. */
export interface Bounds {
  /** Lower bound on `up`, upper bound on `down`. */
  readonly worst: StateProbability;
  /** Upper bound on `up`, lower bound on `down`. */
  readonly best: StateProbability;
}

type CountingBudget = Pick<Budget, 'spend'>;

/** For passes whose total cost was charged in advance. */
const PREPAID: CountingBudget = { spend: () => true };

export function computeBounds(
  gate: Gate,
  probabilities: readonly StateProbability[],
  budget: CountingBudget = PREPAID,
): Bounds {
  if (gate.kind === 'leaf') return exactly(leafProbability(gate, probabilities));
  if (gate.kind === 'flat') return flatGateBounds(gate, probabilities, budget);
  const children = gate.children.map((child) => ({
    votes: child.votes,
    ...computeBounds(child.gate, probabilities, budget),
  }));
  const independent = gate.shared.every((component) => isCertain(probabilityOf(probabilities, component)));
  return (independent ? countVotes(gate, children, budget) : undefined) ?? boundVotes(gate, children);
}

export function isExact({ worst, best }: Bounds): boolean {
  return worst === best;
}

type WeightedBounds = Bounds & { readonly votes: number };

function exactly(probability: StateProbability): Bounds {
  return { worst: probability, best: probability };
}

function leafProbability({ chain }: Leaf, probabilities: readonly StateProbability[]): StateProbability {
  let up = 1;
  let down = 0;
  for (const component of chain) {
    const probability = probabilityOf(probabilities, component);
    down += up * probability.down;
    up *= probability.up;
  }
  return { up, down: Math.min(1, down) };
}

function flatGateBounds(gate: FlatGate, probabilities: readonly StateProbability[], budget: CountingBudget): Bounds {
  const { needed, root } = gate;
  const votes = countGroup(noVotes(), root, { needed, probabilities, budget });
  if (votes !== undefined) return exactly(atLeast(votes, needed));
  return boundVotes(gate, flattenVoters(root, CERTAIN, probabilities));
}

interface CountContext {
  readonly needed: number;
  readonly probabilities: readonly StateProbability[];
  readonly budget: CountingBudget;
}

/** Adds the votes of a voter group to the distribution `before`; returns undefined if the budget ran out. */
function countGroup(
  before: VoteDistribution,
  { voters, zones }: VoterGroup,
  context: CountContext,
): VoteDistribution | undefined {
  const { needed, probabilities, budget } = context;
  let votes = before;
  for (const voter of voters) {
    if (!charge(budget, votes)) return undefined;
    votes = addVoter(votes, probabilityOf(probabilities, voter.component), voter.votes, needed);
  }
  for (const { component, inside } of zones) {
    const within = countGroup(votes, inside, context);
    if (within === undefined) return undefined;
    // A failed zone adds no votes. Mixing the two cases costs as much as one voter, far less than a convolution.
    votes = mix(probabilityOf(probabilities, component), within, votes);
  }
  return votes;
}

const CERTAIN: StateProbability = { up: 1, down: 0 };

/** Flattens a group into individual voters, folding the enclosing domains into each voter's probability. */
function flattenVoters(
  { voters, zones }: VoterGroup,
  enclosing: StateProbability,
  probabilities: readonly StateProbability[],
): WeightedBounds[] {
  const inside = (component: number): StateProbability => {
    const { up, down } = probabilityOf(probabilities, component);
    return { up: enclosing.up * up, down: Math.min(1, enclosing.down + enclosing.up * down) };
  };
  return [
    ...voters.map(({ component, votes }) => ({ votes, ...exactly(inside(component)) })),
    ...zones.flatMap((zone) => flattenVoters(zone.inside, inside(zone.component), probabilities)),
  ];
}

/**
 * A threshold is increasing in each child, so bounds of independent children give bounds of the threshold. Undefined
 * when the budget ran out.
 */
function countVotes(
  { needed }: CompositeGate,
  children: readonly WeightedBounds[],
  budget: CountingBudget,
): Bounds | undefined {
  const count = (side: 'worst' | 'best'): StateProbability | undefined => {
    let votes = noVotes();
    for (const child of children) {
      if (!charge(budget, votes)) return undefined;
      votes = addVoter(votes, child[side], child.votes, needed);
    }
    return atLeast(votes, needed);
  };
  const worst = count('worst');
  if (worst === undefined) return undefined;
  if (children.every(isExact)) return exactly(worst);
  const best = count('best');
  return best && tighten({ worst, best });
}

/** Charges the budget for adding one voter. */
function charge(budget: CountingBudget, votes: VoteDistribution): boolean {
  return budget.spend(Math.ceil(votes.length / CELLS_PER_STEP));
}

function boundVotes({ needed }: { readonly needed: number }, children: readonly WeightedBounds[]): Bounds {
  const total = children.reduce((sum, { votes }) => sum + votes, 0);
  const upBounds = boundSide(
    needed,
    children.map(({ votes, worst, best }) => ({ votes, low: worst.up, high: best.up })),
  );
  const downBounds = boundSide(
    total - needed + 1,
    children.map(({ votes, worst, best }) => ({ votes, low: best.down, high: worst.down })),
  );
  return tighten({
    worst: { up: upBounds.low, down: downBounds.high },
    best: { up: upBounds.high, down: downBounds.low },
  });
}

interface Range {
  readonly votes: number;
  readonly low: number;
  readonly high: number;
}

/** Bounds the probability that children with `needed` votes are in a state, given per-child bounds for that state. */
function boundSide(needed: number, children: readonly Range[]): { low: number; high: number } {
  return { low: associationBound(needed, children), high: Math.min(1, markovBound(needed, children)) };
}

/** Lower bound by association: the product of the probabilities of the likeliest children that reach the threshold. */
function associationBound(needed: number, children: readonly Range[]): number {
  let missing = needed;
  let product = 1;
  for (const { votes, low } of [...children].sort((a, b) => b.low - a.low)) {
    if (missing <= 0) break;
    product *= low;
    missing -= votes;
  }
  return product;
}

/**
 * Upper bound by Markov's inequality: assume that the likeliest children vote, and bound the votes needed from the
 * rest.
 */
function markovBound(needed: number, children: readonly Range[]): number {
  const likeliestLast = [...children].sort((a, b) => a.high - b.high);
  let missing = needed - children.reduce((sum, { votes }) => sum + votes, 0);
  let expected = 0;
  let bound = Number.POSITIVE_INFINITY;
  for (const { votes, high } of likeliestLast) {
    expected += votes * high;
    missing += votes;
    if (missing > 0) bound = Math.min(bound, expected / missing);
  }
  return bound;
}

/** Tightens the `up` and `down` bounds against each other, and detects certain outcomes. */
function tighten({ worst, best }: Bounds): Bounds {
  if (best.up === 0) return exactly({ up: 0, down: 1 });
  if (worst.down === 0) return exactly({ up: 1, down: 0 });
  return {
    worst: { up: Math.max(worst.up, complement(worst.down, 0)), down: Math.min(worst.down, complement(worst.up, 1)) },
    best: { up: Math.min(best.up, complement(best.down, 1)), down: Math.max(best.down, complement(best.up, 0)) },
  };
}

/** 1 - x, or `otherwise` if cancellation could invalidate a bound. */
function complement(x: number, otherwise: number): number {
  return x <= 0.5 ? 1 - x : otherwise;
}
