/** The guards of a next-state relation, which are its conjuncts without primes, and their mutations. */
import { ACTION, levelOf } from '../names/levels.ts';
import { childrenOf } from '../syntax/children.ts';
import type { Span } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import { expressionText } from '../trace/expression-text.ts';

export const MUTATIONS = ['drop', 'negate'] as const;
export type Mutation = (typeof MUTATIONS)[number];

export interface Guard {
  /** The innermost definition around the guard. */
  readonly action: string;
  readonly text: string;
  readonly at: Span;
  /** The guard is this item of a conjunction. */
  readonly items: readonly Expression[];
  readonly index: number;
}

export function guardsOf(next: Expression): readonly Guard[] {
  const guards: Guard[] = [];
  const visited = new Set<Expression>();
  const visit = (expression: Expression, action: string): void => {
    if (visited.has(expression)) return;
    visited.add(expression);
    const parts = expression.kind === 'let' ? [expression.body] : childrenOf(expression);
    for (const [index, part] of parts.entries()) {
      if (levelOf(part) >= ACTION || (expression.kind === 'and' && part.kind === 'and')) visit(part, action);
      else if (expression.kind === 'and' && isGuard(part))
        guards.push({ action, text: expressionText(part), at: part.at, items: expression.items, index });
    }
    const to = expression.kind === 'name' ? expression.to : undefined;
    if (to?.kind === 'definition' && to.level === 'action') visit(to.body, to.name);
  };
  visit(next, 'Next');
  return guards;
}

/** Excludes TRUE, assertions, output, parameters (which may be actions), and the control flow that PlusCal generates. */
function isGuard(conjunct: Expression): boolean {
  if (conjunct.kind === 'boolean') return !conjunct.value;
  const to = conjunct.kind === 'name' ? conjunct.to : undefined;
  if (to?.kind === 'parameter' || (to?.kind === 'built-in' && to.module === 'TLC')) return false;
  const first = conjunct.kind === 'quantified' ? conjunct.body : conjunct;
  return !(
    /^pc(?:\[.*\])? = "\w+"$/.test(expressionText(first)) && /--(?:fair\s+)?algorithm/.test(conjunct.at.source.text)
  );
}

/**
 * Runs `check` while the guard is mutated. The syntax tree is changed in place, so that fairness conditions and ENABLED
 * see the mutant too, as after an edit of the source.
 */
export function withMutation<Result>({ items, index, at }: Guard, mutation: Mutation, check: () => Result): Result {
  const conjuncts = items as Expression[];
  const operand = conjuncts[index] as Expression;
  conjuncts[index] =
    mutation === 'drop' ? { kind: 'boolean', value: true, at } : { kind: 'unary', operator: '~', operand, at };
  try {
    return check();
  } finally {
    conjuncts[index] = operand;
  }
}
