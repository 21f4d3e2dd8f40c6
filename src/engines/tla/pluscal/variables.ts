/** Translates references to the variables of an algorithm. */
import { nameNode } from '../syntax/nodes.ts';
import type { Span } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import { replaceNames } from './map-expressions.ts';

/** The context of a step: the per-process variables and the process that runs it. */
export interface Context {
  /** All variables, in the order of their declaration. */
  readonly variables: readonly string[];
  /** Variables for which x translates to x[self]. */
  readonly perProcess: ReadonlySet<string>;
  /** The identity of the process: the parameter `self`, or the value of the only process. */
  readonly self: Expression;
}

/** A placeholder name for the current process's stack. */
export const OWN_STACK = 'stack[self]';

const NONE: ReadonlySet<string> = new Set();

/** x, x', x[self] or x'[self]. */
export function variableNode(context: Context, name: string, at: Span, isPrimed: boolean): Expression {
  const variable = nameNode(at, name);
  const current: Expression = isPrimed ? { kind: 'unary', at, operator: "'", operand: variable } : variable;
  if (!context.perProcess.has(name)) return current;
  return { kind: 'apply', at, function: current, arguments: [context.self] };
}

/** Translates an expression within a step. Variables in `changed` were already assigned, so they are primed. */
export function expressionInStep(context: Context, expression: Expression, changed: ReadonlySet<string>): Expression {
  return replaceNames(expression, ({ name, at }) => {
    if (name === 'self') return context.self;
    if (name === OWN_STACK) return variableNode(context, 'stack', at, false);
    if (!context.variables.includes(name)) return undefined;
    // An explicit pc or stack in the algorithm refers to the function over all processes.
    const isUnindexed = name === 'pc' || name === 'stack';
    return variableNode(isUnindexed ? { ...context, perProcess: NONE } : context, name, at, changed.has(name));
  });
}
