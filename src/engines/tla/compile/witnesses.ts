/**
 * In how many ways a guard is true. TLC makes one successor for each, as long as a variable has no value: \/ and \E add
 * them up, /\ and \A multiply, IF, CASE, LET and operators pass them on. Everything else is true in one way or not at
 * all.
 */
import type { Expression, ExpressionOf, Name } from '../syntax/syntax-tree.ts';
import { someChoice } from './binders.ts';
import { branching } from './branching.ts';
import { argumentValue, type DefinedFunction, definedFunction } from './function-value.ts';
import type { Machine, Scope, Test } from './machine.ts';
import { callFunction } from './recursion.ts';
import { entering, meaningOf } from './references.ts';

type Count = () => number;

/** Whether there is at most one way. */
export function isPlainTest(machine: Machine, expression: Expression, scope: Scope): boolean {
  const isPlain = (each: Expression): boolean => isPlainTest(machine, each, scope);
  switch (expression.kind) {
    case 'and':
      return expression.items.every(isPlain);
    case 'or':
    case 'quantified':
    case 'case':
    case 'let':
      return false;
    case 'if':
      return isPlain(expression.whenTrue) && isPlain(expression.whenFalse);
    case 'binary':
      return expression.operator !== '=>' || isPlain(expression.right);
    case 'apply':
      return appliedFunction(expression, scope) === undefined;
    case 'name': {
      const meaning = meaningOf(machine, expression, scope, true);
      return meaning.kind !== 'body' || isPlainTest(machine, meaning.expression, meaning.scope);
    }
    default:
      return true;
  }
}

export function waysToBeTrue(machine: Machine, expression: Expression, scope: Scope): Count {
  const ways = (each: Expression): Count => waysToBeTrue(machine, each, scope);
  switch (expression.kind) {
    case 'and':
      return product(expression.items.map(ways));
    case 'or':
      return sum(expression.items.map(ways));
    case 'if':
    case 'case':
    case 'let':
      return branching(machine, expression, scope, (part, inner) => waysToBeTrue(machine, part, inner));
    case 'quantified':
      return quantified(machine, expression, scope);
    case 'name':
      return named(machine, expression, scope);
    case 'apply': {
      const applied = appliedFunction(expression, scope);
      if (applied === undefined) break;
      const argument = argumentValue(machine, expression.arguments, scope);
      return callFunction(machine, applied.definition, applied.names, argument, scope, waysToBeTrue);
    }
    case 'binary': {
      if (expression.operator !== '=>') break;
      const condition = machine.compileTest(expression.left, scope);
      const right = ways(expression.right);
      return () => (condition() ? right() : 1);
    }
    default:
  }
  return oneWay(machine.compileTest(expression, scope));
}

/** TLC goes into the body of a function, too, unless it is a constant: those are listed from the start. */
function appliedFunction({ function: applied }: ExpressionOf<'apply'>, scope: Scope): DefinedFunction | undefined {
  const found = definedFunction(applied, scope);
  return found?.definition.level === 'constant' ? undefined : found;
}

function oneWay(test: Test): Count {
  return () => (test() ? 1 : 0);
}

function product(counts: readonly Count[]): Count {
  return () => {
    let all = 1;
    for (let index = 0; index < counts.length && all !== 0; index++) all *= (counts[index] as Count)();
    return all;
  };
}

function sum(counts: readonly Count[]): Count {
  return () => {
    let all = 0;
    for (let index = 0; index < counts.length; index++) all += (counts[index] as Count)();
    return all;
  };
}

function quantified(machine: Machine, expression: Extract<Expression, { kind: 'quantified' }>, scope: Scope): Count {
  const { quantifier, binders, body } = expression;
  if (binders.length === 0) return oneWay(machine.compileTest(expression, scope));
  let all = 0;
  const isSum = quantifier === '\\E';
  const go = someChoice(machine, binders, scope, (inner) => {
    const ways = waysToBeTrue(machine, body, inner);
    return () => {
      // The body may be a quantifier that counts for itself, but never this one.
      const before = all;
      const count = ways();
      all = isSum ? before + count : before * count;
      return !isSum && all === 0;
    };
  });
  return () => {
    all = isSum ? 0 : 1;
    go();
    return all;
  };
}

function named(machine: Machine, name: Name, scope: Scope): Count {
  const meaning = meaningOf(machine, name, scope, true);
  if (meaning.kind !== 'body') return oneWay(machine.compileTest(name, scope));
  return entering(machine, meaning.lazySlots, waysToBeTrue(machine, meaning.expression, meaning.scope));
}
