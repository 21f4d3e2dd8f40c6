/**
 * The final pass over resolved definitions. It applies the configuration's overrides, detects recursion and computes
 * final levels, which for RECURSIVE definitions cannot be known earlier.
 */

import { childrenOf } from '../syntax/children.ts';
import { DEPTH_MAX } from '../syntax/parse-expression.ts';
import { ProblemError } from '../syntax/problem.ts';
import type { Definition, Expression, Name } from '../syntax/syntax-tree.ts';
import { levelName, levelOf } from './levels.ts';
import type { Overrides } from './overrides.ts';
import { aritiesOf } from './resolve-name.ts';

export interface FinalizeContext {
  readonly overrides: Overrides;
  /** Instances share the nodes of their substitutions, and a name must be overridden only once. */
  readonly resolved: Set<Name>;
  readonly visits: Map<Definition, Visit>;
  /** The stack of Tarjan's strongly connected components algorithm. */
  readonly stack: Definition[];
}

interface Visit {
  readonly order: number;
  /** Tarjan's lowlink: the earliest definition on the stack that is reachable from this definition. */
  lowlink: number;
  isOnStack: boolean;
  /** The length of the longest chain of definitions that this definition depends on. */
  depth: number;
}

export function finalizeDefinition(context: FinalizeContext, definition: Definition): Visit {
  const { visits, stack } = context;
  const existing = visits.get(definition);
  if (existing !== undefined) return existing;
  if (stack.length > DEPTH_MAX) failOnDepth(definition);
  const visit: Visit = { order: visits.size, lowlink: visits.size, isOnStack: true, depth: 0 };
  visits.set(definition, visit);
  stack.push(definition);
  finalizeExpression(context, definition.body, (used) => {
    const { lowlink, isOnStack, depth } = finalizeDefinition(context, used);
    if (isOnStack) visit.lowlink = Math.min(visit.lowlink, lowlink);
    else visit.depth = Math.max(visit.depth, depth + 1);
    if (used === definition) definition.isRecursive = true;
  });
  if (visit.depth > DEPTH_MAX) failOnDepth(definition);
  if (visit.lowlink === visit.order) popComponent(context, definition);
  return visit;
}

function failOnDepth({ at, name }: Definition): never {
  throw new ProblemError({
    at,
    message: `"${name}" depends on a chain of more than ${DEPTH_MAX} definitions`,
    expected: `at most ${DEPTH_MAX}`,
  });
}

/** Pops the strongly connected component whose root is `first`. */
function popComponent({ visits, stack }: FinalizeContext, first: Definition): void {
  const component = stack.splice(stack.indexOf(first));
  const level = levelName(Math.max(...component.map(({ body }) => levelOf(body))));
  for (const each of component) {
    each.isRecursive ||= component.length > 1;
    each.level = level;
    const visit = visits.get(each);
    if (visit !== undefined) visit.isOnStack = false;
  }
}

/** Calls `use` for every definition that the expression names. */
export function finalizeExpression(
  context: FinalizeContext,
  expression: Expression,
  use: (used: Definition) => void,
): void {
  if (expression.kind === 'name') {
    applyOverride(context, expression);
    if (expression.to?.kind === 'definition') use(expression.to);
  }
  // The definitions of a LET are reached through their names.
  const parts = expression.kind === 'let' ? [expression.body] : childrenOf(expression);
  for (const part of parts) finalizeExpression(context, part, use);
}

function applyOverride({ overrides, resolved }: FinalizeContext, name: Name): void {
  const to = resolved.has(name) ? name.to : overrides.resolve(name);
  if (to === undefined || to === name.to) return;
  resolved.add(name);
  name.to = to;
  // In I(x)!Op(a), the replacement takes the arguments of Op, without those of the instance.
  name.arguments = name.arguments.slice(Math.max(0, name.arguments.length - aritiesOf(to).length));
}
