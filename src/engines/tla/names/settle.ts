/**
 * The last walk over linked definitions. It puts in what the configuration says in place of constants and operators,
 * finds recursion, and gives definitions their final levels: an action that was declared RECURSIVE is known to be one
 * only now.
 */
import { DEPTH_MAX } from '../syntax/parse-expression.ts';
import { partsOf } from '../syntax/parts.ts';
import { ProblemError } from '../syntax/problem.ts';
import type { Definition, Expression, Name } from '../syntax/syntax-tree.ts';
import { levelNamed, levelOf } from './levels.ts';
import { aritiesOf } from './link-name.ts';
import type { Overrides } from './overrides.ts';

export interface Settling {
  readonly overrides: Overrides;
  /** Instances share the nodes of their substitutions, and a name must be overridden only once. */
  readonly resolved: Set<Name>;
  readonly visits: Map<Definition, Visit>;
  /** Definitions on the way to the current one, and those that may lie on a circle with it (Tarjan's algorithm). */
  readonly stack: Definition[];
}

interface Visit {
  readonly order: number;
  /** The earliest definition on the stack that this one reaches. */
  lowest: number;
  isOnStack: boolean;
  /** How many definitions lie below it, each used by the one before. */
  depth: number;
}

export function settleDefinition(settling: Settling, definition: Definition): Visit {
  const { visits, stack } = settling;
  const known = visits.get(definition);
  if (known !== undefined) return known;
  if (stack.length > DEPTH_MAX) failOnDepth(definition);
  const visit: Visit = { order: visits.size, lowest: visits.size, isOnStack: true, depth: 0 };
  visits.set(definition, visit);
  stack.push(definition);
  settleExpression(settling, definition.body, (used) => {
    const { lowest, isOnStack, depth } = settleDefinition(settling, used);
    if (isOnStack) visit.lowest = Math.min(visit.lowest, lowest);
    else visit.depth = Math.max(visit.depth, depth + 1);
    if (used === definition) definition.isRecursive = true;
  });
  if (visit.depth > DEPTH_MAX) failOnDepth(definition);
  if (visit.lowest === visit.order) closeCircle(settling, definition);
  return visit;
}

function failOnDepth({ at, name }: Definition): never {
  throw new ProblemError({
    at,
    message: `"${name}" rests on more than ${DEPTH_MAX} definitions, each of which uses the next`,
    expected: `at most ${DEPTH_MAX}`,
  });
}

/** Everything above `first` on the stack reaches it, and it reaches them. */
function closeCircle({ visits, stack }: Settling, first: Definition): void {
  const circle = stack.splice(stack.indexOf(first));
  const level = levelNamed(Math.max(...circle.map(({ body }) => levelOf(body))));
  for (const each of circle) {
    each.isRecursive ||= circle.length > 1;
    each.level = level;
    const visit = visits.get(each);
    if (visit !== undefined) visit.isOnStack = false;
  }
}

/** Calls `use` for every definition that the expression names. */
export function settleExpression(settling: Settling, expression: Expression, use: (used: Definition) => void): void {
  if (expression.kind === 'name') {
    applyOverride(settling, expression);
    if (expression.to?.kind === 'definition') use(expression.to);
  }
  // The definitions of a LET are reached through their names.
  const parts = expression.kind === 'let' ? [expression.body] : partsOf(expression);
  for (const part of parts) settleExpression(settling, part, use);
}

function applyOverride({ overrides, resolved }: Settling, name: Name): void {
  const to = resolved.has(name) ? name.to : overrides.resolve(name);
  if (to === undefined || to === name.to) return;
  resolved.add(name);
  name.to = to;
  // In I(x)!Op(a), the replacement takes the arguments of Op, without those of the instance.
  name.arguments = name.arguments.slice(Math.max(0, name.arguments.length - aritiesOf(to).length));
}
