/** How the variables of an algorithm appear in its translation. */
import { nameNode } from '../syntax/nodes.ts';
import type { Place } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import { renamed } from './map-expressions.ts';

/** Where a step is translated: which variables have one value for each process, and which process runs it. */
export interface Context {
  /** All variables, in the order of their declaration. */
  readonly variables: readonly string[];
  /** x means x[self]. */
  readonly perProcess: ReadonlySet<string>;
  /** The identity of the process: the parameter `self`, or the value of the only process. */
  readonly self: Expression;
}

/** How steps name the frames of their own process. */
export const OWN_STACK = 'stack[self]';

const NONE: ReadonlySet<string> = new Set();

/** x, x', x[self] or x'[self]. */
export function variableNode(context: Context, name: string, at: Place, isPrimed: boolean): Expression {
  const variable = nameNode(at, name);
  const current: Expression = isPrimed ? { kind: 'unary', at, operator: "'", operand: variable } : variable;
  if (!context.perProcess.has(name)) return current;
  return { kind: 'apply', at, function: current, arguments: [context.self] };
}

/** An expression of the algorithm in a step that has assigned to `changed`: it sees the new values. */
export function expressionInStep(context: Context, expression: Expression, changed: ReadonlySet<string>): Expression {
  return renamed(expression, ({ name, at }) => {
    if (name === 'self') return context.self;
    if (name === OWN_STACK) return variableNode(context, 'stack', at, false);
    if (!context.variables.includes(name)) return undefined;
    // Who writes pc or stack means those of all processes.
    const isWhole = name === 'pc' || name === 'stack';
    return variableNode(isWhole ? { ...context, perProcess: NONE } : context, name, at, changed.has(name));
  });
}
