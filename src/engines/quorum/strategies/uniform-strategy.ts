/**
 * Uniform strategies for symmetric systems: every node is contacted equally often.
 *
 * If all quorums used have the minimum size, q of n, and every node is in the same fraction of them, a node's load per
 * operation is q/n divided by its capacity. This is optimal, because with uniform prices the cheapest quorum costs
 * exactly as much (M. Naor, A. Wool, SIAM J. Comput. 27(2), 1998, section 4: load >= c(S)/n, with equality for fair
 * systems). This solves grids and projective planes directly, whose linear programs are large and degenerate.
 *
 * Quorums are chosen greedily, each a smallest quorum over the least used nodes, until usage is uniform. Failing that,
 * all smallest quorums are used if there are few. Both are heuristics verified by counting, so an undefined result does
 * not rule out a uniform strategy. Requires equal capacities, no limits, and load as the objective.
 */
import { type Budget, subBudget } from '../../../kernel/budget.ts';
import { type Expression, type NodeSet, nodesOf } from '../expressions/expression.ts';
import type { QuorumSystem } from '../quorum-system.ts';
import { minimalQuorums } from '../quorums/minimal-quorums.ts';
import { smallestQuorum } from '../quorums/smallest-quorum.ts';
import { RATIONALS } from './linear-program.ts';
import { add, type Rational, rational, renderRational, toNumber } from './rational.ts';
import { coefficientsOf, NO_UNITS, type Side, type WorkloadShare } from './strategy-coefficients.ts';
import type { SideContacts } from './strategy-contacts.ts';
import type { ExactValue, Prices, QuorumProbability, StrategyProblem } from './strategy-problem.ts';
import { isPlainTree } from './strategy-symmetry.ts';

const GREEDY_STEPS = 30_000_000;
const LISTING_STEPS = 50_000;
const LISTED_SETS_MAX = 4_000;

export interface ClosedFormStrategy {
  readonly strategies: Readonly<Partial<Record<Side, readonly QuorumProbability[]>>>;
  readonly prices: Prices;
  readonly exact: ExactValue;
}

/** `contacts` contains only the sides that the workload uses. */
export function uniformStrategy(
  problem: StrategyProblem,
  contacts: Readonly<Partial<Record<Side, SideContacts>>>,
  shares: readonly WorkloadShare[],
): ClosedFormStrategy | undefined {
  const { system, budget } = problem;
  if (!isUnconstrainedLoad(problem)) return undefined;
  const sides = (['reads', 'writes'] as const).flatMap((side) => {
    const used = contacts[side];
    return used === undefined ? [] : [{ side, expression: used.expression }];
  });
  const nodes = commonNodesOf(sides, system);
  if (nodes === undefined) return undefined;
  const families: { side: Side; quorums: readonly NodeSet[] }[] = [];
  for (const { side, expression } of sides) {
    const reused = expression === sides[0]?.expression ? families[0]?.quorums : undefined;
    const quorums = reused ?? (expression === undefined ? undefined : balancedQuorums(expression, nodes, budget));
    if (quorums === undefined) return undefined;
    families.push({ side, quorums });
  }
  return {
    strategies: Object.fromEntries(families.map(({ side, quorums }) => [side, withEqualProbability(quorums)])),
    prices: equalPrices(nodes, shares, system.nodes.length),
    exact: loadOf(problem, shares, nodes, families),
  };
}

function isUnconstrainedLoad({ optimize, loadLimit, networkLimit, latencyLimitMs }: StrategyProblem): boolean {
  return optimize === 'load' && [loadLimit, networkLimit, latencyLimitMs].every((limit) => limit === undefined);
}

/**
 * The node set, if all sides share it and its nodes have equal capacity. Skips plain trees, whose linear program is
 * small.
 */
function commonNodesOf(
  sides: readonly { readonly expression: Expression | undefined }[],
  system: QuorumSystem,
): NodeSet | undefined {
  const [nodes, ...others] = sides.map(({ expression }) => (expression === undefined ? [] : nodesOf(expression)));
  const first = system.nodes[nodes?.[0] ?? -1];
  if (nodes === undefined || first === undefined) return undefined;
  if (sides.every(({ expression }) => expression !== undefined && isPlainTree(expression))) return undefined;
  if (others.some((other) => other.join() !== nodes.join())) return undefined;
  const hasSameCapacity = (node: number): boolean =>
    system.nodes[node]?.readCapacity === first.readCapacity &&
    system.nodes[node]?.writeCapacity === first.writeCapacity;
  return nodes.every(hasSameCapacity) ? nodes : undefined;
}

/** Minimum-size quorums, possibly repeated, that together contain each node equally often. */
function balancedQuorums(expression: Expression, nodes: NodeSet, budget: Budget): readonly NodeSet[] | undefined {
  const greedyBudget = subBudget(budget, GREEDY_STEPS);
  const smallest = smallestQuorum(expression, () => 1, greedyBudget);
  if (smallest === undefined) return undefined;
  const isCheap = greedyBudget.stepsSpent * nodes.length < GREEDY_STEPS;
  const greedy = isCheap ? leastUsedFirst(expression, nodes, smallest.nodes.length, greedyBudget) : undefined;
  return greedy ?? allSmallest(expression, nodes, smallest.nodes.length, budget);
}

function leastUsedFirst(
  expression: Expression,
  nodes: NodeSet,
  size: number,
  budget: Budget,
): readonly NodeSet[] | undefined {
  const used = new Map<number, number>();
  // Exceeds the total use count of any quorum, so quorum size takes priority.
  const perNode = size * nodes.length + 1;
  const quorums: NodeSet[] = [];
  while (quorums.length < nodes.length) {
    const next = smallestQuorum(expression, (node) => perNode + (used.get(node) ?? 0), budget);
    if (next === undefined || next.nodes.length !== size) return undefined;
    quorums.push(next.nodes);
    countUses(next.nodes, used);
    if (isUniform(used, nodes)) return quorums;
  }
  return undefined;
}

function allSmallest(
  expression: Expression,
  nodes: NodeSet,
  size: number,
  budget: Budget,
): readonly NodeSet[] | undefined {
  const listing = minimalQuorums(expression, { limit: LISTED_SETS_MAX, budget: subBudget(budget, LISTING_STEPS) });
  const quorums = listing.complete ? listing.quorums.filter((quorum) => quorum.length === size) : [];
  const used = new Map<number, number>();
  for (const quorum of quorums) countUses(quorum, used);
  return isUniform(used, nodes) ? quorums : undefined;
}

function countUses(quorum: NodeSet, used: Map<number, number>): void {
  for (const node of quorum) used.set(node, (used.get(node) ?? 0) + 1);
}

function isUniform(used: ReadonlyMap<number, number>, nodes: NodeSet): boolean {
  const first = used.get(nodes[0] ?? -1);
  return first !== undefined && nodes.every((node) => used.get(node) === first);
}

function withEqualProbability(quorums: readonly NodeSet[]): readonly QuorumProbability[] {
  return quorums.map((quorum) => ({ quorum, probability: 1 / quorums.length }));
}

function equalPrices(nodes: NodeSet, shares: readonly WorkloadShare[], nodeCount: number): Prices {
  const load = shares.map(({ share }) => {
    const byNode = new Array<number>(nodeCount).fill(0);
    for (const node of nodes) byNode[node] = share / nodes.length;
    return byNode;
  });
  return { load, loadLimit: 0, networkLimit: 0, latencyLimit: 0 };
}

/**
 * The load of any node: the fraction of quorums that contain the node times the load per contact, averaged over the
 * workload.
 */
function loadOf(
  problem: StrategyProblem,
  shares: readonly WorkloadShare[],
  nodes: NodeSet,
  families: readonly { readonly side: Side; readonly quorums: readonly NodeSet[] }[],
): ExactValue {
  const coefficients = coefficientsOf(problem, shares, RATIONALS, NO_UNITS);
  let load: Rational = RATIONALS.of(0);
  for (const { side, quorums } of families) {
    const contacted = rational(BigInt(quorums[0]?.length ?? 0), BigInt(nodes.length));
    coefficients.shares.forEach((share, k) => {
      const perContact = RATIONALS.multiply(share, coefficients.contactLoad(side, k, nodes[0] ?? 0));
      load = add(load, RATIONALS.multiply(contacted, perContact));
    });
  }
  return { value: toNumber(load), fraction: renderRational(load) };
}
