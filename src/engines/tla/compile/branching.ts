/**
 * IF, CASE and LET, whatever is asked of them: a value, whether they are true, or in how many ways. The branch that is
 * taken, or the body, answers it.
 */
import type { Expression, ExpressionOf } from '../syntax/syntax-tree.ts';
import { ValueError } from '../values/value-error.ts';
import type { Machine, Scope } from './machine.ts';
import { entering, withDefinitions } from './references.ts';

export function branching<Result>(
  machine: Machine,
  expression: ExpressionOf<'if' | 'case' | 'let'>,
  scope: Scope,
  compile: (part: Expression, scope: Scope) => () => Result,
): () => Result {
  switch (expression.kind) {
    case 'if': {
      const condition = machine.compileTest(expression.condition, scope);
      const yes = compile(expression.whenTrue, scope);
      const no = compile(expression.whenFalse, scope);
      return () => (condition() ? yes() : no());
    }
    case 'case': {
      const { arms, other, at } = expression;
      const tests = arms.map(({ condition }) => machine.compileTest(condition, scope));
      const results = arms.map(({ value }) => compile(value, scope));
      const otherwise = other && compile(other, scope);
      return () => {
        for (let index = 0; index < tests.length; index++)
          if (tests[index]?.() === true) return (results[index] as () => Result)();
        if (otherwise !== undefined) return otherwise();
        throw new ValueError('no condition of this CASE is true, and it has no OTHER', at);
      };
    }
    case 'let': {
      const { scope: inner, lazySlots } = withDefinitions(machine, expression, scope);
      return entering(machine, lazySlots, compile(expression.body, inner));
    }
  }
}
