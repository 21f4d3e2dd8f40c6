/**
 * Computes the probability that an expression is satisfied from its binary decision diagram, which is exact even if
 * nodes, zones and subexpressions are shared. The variables are the components, with each domain ordered just before
 * its contents. A threshold is expanded child by child, once per number of missing votes.
 *
 * The diagram has size O(nodes x threshold) for a single threshold, regardless of zones, and is exponential in the
 * worst case, hence the budget.
 */
import type { Budget } from '../../kernel/budget.ts';
import { type Expression, type Threshold, totalVotes, votesOf } from '../quorum/expressions/expression.ts';
import { type Components, chainOf, isCertain, probabilityOf, type StateProbability } from './components.ts';
import { DecisionDiagrams, type Diagram, FALSE, TRUE } from './decision-diagram.ts';

export interface DiagramProbability extends StateProbability {
  readonly diagramNodes: number;
}

/** Returns undefined if the budget or the node limit is exceeded. */
export function probabilityByDiagram(
  expression: Expression,
  components: Components,
  budget: Budget,
): DiagramProbability | undefined {
  const order = variableOrder(expression, components);
  const levelOf = new Map(order.map((component, level) => [component, level]));
  const diagrams = new DecisionDiagrams(budget);
  const root = build(expression, { components, levelOf, diagrams, budget });
  if (diagrams.stopped || budget.exhausted !== undefined) return undefined;
  const probabilities = order.map((component) => probabilityOf(components.probabilities, component));
  const expectation = (atTrue: number): number =>
    diagrams.fold(root, { atFalse: 1 - atTrue, atTrue }, (level, low, high) => {
      const { up, down } = probabilityOf(probabilities, level);
      return up * high + down * low;
    });
  return { up: Math.min(1, expectation(1)), down: Math.min(1, expectation(0)), diagramNodes: diagrams.size };
}

interface BuildContext {
  readonly components: Components;
  readonly levelOf: ReadonlyMap<number, number>;
  readonly diagrams: DecisionDiagrams;
  readonly budget: Budget;
}

/** Components that can fail: outer domains first, each followed by its contents, in order of first mention. */
function variableOrder(expression: Expression, components: Components): number[] {
  const contents = new Map<number | undefined, Set<number>>();
  const addNode = (node: number): void => {
    const chain = chainOf(components, node);
    chain.forEach((component, index) => {
      const outer = chain[index + 1];
      const inside = contents.get(outer) ?? new Set();
      contents.set(outer, inside.add(component));
    });
  };
  forEachNode(expression, addNode);
  const order: number[] = [];
  const visit = (component: number): void => {
    if (!isCertain(probabilityOf(components.probabilities, component))) order.push(component);
    for (const inner of contents.get(component) ?? []) visit(inner);
  };
  for (const outermost of contents.get(undefined) ?? []) visit(outermost);
  return order;
}

function forEachNode(expression: Expression, visit: (node: number) => void): void {
  if (expression.kind === 'node') visit(expression.node);
  else for (const child of expression.children) forEachNode(child, visit);
}

function build(expression: Expression, context: BuildContext): Diagram {
  return expression.kind === 'node' ? buildLeaf(expression.node, context) : buildThreshold(expression, context);
}

/** The conjunction of a node and its enclosing domains. */
function buildLeaf(node: number, { components, levelOf, diagrams }: BuildContext): Diagram {
  let leaf = TRUE;
  for (const component of chainOf(components, node)) {
    const level = levelOf.get(component);
    const { up } = probabilityOf(components.probabilities, component);
    const isUp = level === undefined ? (up === 1 ? TRUE : FALSE) : diagrams.variable(level);
    leaf = diagrams.ifThenElse(isUp, leaf, FALSE);
  }
  return leaf;
}

/**
 * A forward pass finds the possible numbers of missing votes before each child, and a backward pass builds a diagram
 * for each. Iterative, because a sum of 10,000 products has 10,000 children.
 */
function buildThreshold(threshold: Threshold, context: BuildContext): Diagram {
  const { diagrams, budget } = context;
  const children = threshold.children
    .map((child, index) => ({ child, votes: votesOf(threshold, index), first: firstLevel(child, context) }))
    .sort((a, b) => a.first - b.first);
  const stages: { child: Expression; votes: number; possible: number; missing: Set<number> }[] = [];
  let possible = totalVotes(threshold);
  let missing = new Set([threshold.needed]);
  for (const { child, votes } of children) {
    stages.push({ child, votes, possible, missing });
    possible -= votes;
    missing = new Set([...missing].flatMap((count) => [count, count - votes]).filter((count) => count > 0));
    if (!budget.spend(missing.size)) break;
  }
  let after = new Map<number, Diagram>();
  for (const stage of stages.reverse()) {
    const child = build(stage.child, context);
    const nextStage = after;
    const diagramOf = (count: number): Diagram => (count <= 0 ? TRUE : (nextStage.get(count) ?? FALSE));
    const entries = [...stage.missing]
      .filter((count) => count <= stage.possible)
      .map((count) => [count, diagrams.ifThenElse(child, diagramOf(count - stage.votes), diagramOf(count))] as const);
    after = new Map(entries);
  }
  return after.get(threshold.needed) ?? FALSE;
}

/** The lowest variable level among the expression's nodes. */
function firstLevel(expression: Expression, { levelOf }: BuildContext): number {
  let first = Number.MAX_SAFE_INTEGER;
  forEachNode(expression, (node) => {
    first = Math.min(first, levelOf.get(node) ?? Number.MAX_SAFE_INTEGER);
  });
  return first;
}
