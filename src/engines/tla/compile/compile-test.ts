/** Compiles Boolean expressions to closures. */

import type { Binary, Expression, ExpressionOf, Name, Quantified, Unary } from '../syntax/syntax-tree.ts';
import { areEqual, isUntypedModelValue } from '../values/order.ts';
import { describeValue } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import type { ValueStore } from '../values/value-store.ts';
import { compileAction, isComplete } from './actions.ts';
import { type Closed, componentsOf, resolveAlias, variableOf } from './aliases.ts';
import { compileExists } from './binders.ts';
import { compileBranching } from './branching.ts';
import { callBuiltIn, testBuiltIn } from './built-in.ts';
import { js, withKnownResult } from './code.ts';
import { compileComposition } from './composition.ts';
import { allOf, anyOf, both, not } from './connectives.ts';
import { constantValue } from './constants.ts';
import { enabledTest } from './enabled.ts';
import { loopSkipper } from './hoisted-guards.ts';
import type { Evaluate, Machine, Scope, Test } from './machine.ts';
import { primed } from './machine.ts';
import { elementTest, subsetTest } from './membership.ts';
import { memoizeLoop } from './memoize.ts';
import { EVALUATED, EXERCISED, withFlag } from './probes.ts';
import { compileExpansion, expandName } from './references.ts';

export function compileTest(machine: Machine, expression: Expression, scope: Scope): Test {
  const { code, reads } = machine.trackReads(() =>
    machine.deferErrors(() => compileTestNode(machine, expression, scope)),
  );
  const test = machine.traced(code, expression.at);
  if (reads.size > 0) return memoizeLoop(machine, expression, reads, test);
  let cached: boolean | undefined;
  const constant = (): boolean => {
    cached ??= test();
    return cached;
  };
  return withKnownResult(constant, () => cached);
}

function compileTestNode(machine: Machine, expression: Expression, scope: Scope): Test {
  const test = (each: Expression): Test => compileTest(machine, each, scope);
  switch (expression.kind) {
    case 'boolean': {
      const { value } = expression;
      return () => value;
    }
    case 'and':
      return allOf(expression.items.map(test));
    case 'or':
      return anyOf(expression.items.map(test));
    case 'if':
    case 'case':
    case 'let':
      return compileBranching(machine, expression, scope, (part, inner) => compileTest(machine, part, inner));
    case 'quantified':
      return quantifiedTest(machine, expression, scope);
    case 'name':
      return nameTest(machine, expression, scope);
    case 'unary':
      return unaryTest(machine, expression, scope);
    case 'binary':
      return binaryTest(machine, expression, scope);
    case 'step':
      return stepTest(machine, expression, scope);
    default:
      return isTrue(machine, machine.compileValue(expression, scope));
  }
}

function isTrue({ store }: Machine, evaluate: Evaluate): Test {
  return js`${booleanOf}(${store}, ${evaluate}())`;
}

function booleanOf(store: ValueStore, value: number): boolean {
  if (value === store.TRUE) return true;
  if (value === store.FALSE) return false;
  throw new ValueError(`expected TRUE or FALSE, found ${describeValue(store, value)}`);
}

function quantifiedTest(machine: Machine, expression: Quantified, scope: Scope): Test {
  const { quantifier, binders, body, at } = expression;
  if (binders.length === 0 || quantifier === '\\AA' || quantifier === '\\EE')
    throw new ValueError(`${quantifier} without a set cannot be evaluated: add a set, e.g. ${quantifier} x \\in S`, at);
  const probe = machine.probes?.get(expression);
  const compileBody = (inner: Scope): Test => withFlag(probe, EXERCISED, compileTest(machine, body, inner));
  if (quantifier === '\\A')
    return withFlag(probe, EVALUATED, not(compileExists(machine, binders, scope, (inner) => not(compileBody(inner)))));
  const skipper = loopSkipper(machine, expression, scope);
  // A skipped loop would look empty to the probe.
  const canSkip =
    probe && skipper ? (set: number): boolean => (probe.flags & EXERCISED) !== 0 && skipper(set) : skipper;
  return withFlag(probe, EVALUATED, compileExists(machine, binders, scope, compileBody, canSkip));
}

function nameTest(machine: Machine, name: Name, scope: Scope): Test {
  const expansion = expandName(machine, name, scope);
  if (expansion.kind === 'body') return compileExpansion(machine, expansion, machine.testCache, compileTest);
  if (expansion.kind === 'value') return isTrue(machine, expansion.evaluate);
  return testBuiltIn(machine, expansion.call) ?? isTrue(machine, callBuiltIn(machine, expansion.call));
}

function unaryTest(machine: Machine, expression: Unary, scope: Scope): Test {
  const { operator, operand, at } = expression;
  switch (operator) {
    case '~':
      return not(compileTest(machine, operand, scope));
    case "'":
      return compileTest(machine, operand, primed(expression, scope));
    case 'UNCHANGED':
      return unchangedTest(machine, operand, scope);
    case 'ENABLED':
      return enabledTest(machine, expression, scope);
    case '[]':
    case '<>':
      throw new ValueError(`a formula with ${operator} is temporal and cannot be evaluated in a state`, at);
    default:
      return isTrue(machine, machine.compileValue(expression, scope));
  }
}

function unchangedTest(machine: Machine, operand: Expression, scope: Scope): Test {
  const next = primed({ operand, operator: "'", kind: 'unary', at: operand.at }, scope);
  const components = componentsOf({ expression: operand, names: scope.names }, scope.open);
  // Variables are compared one by one, because tuples of them would stay in the value store, one for each state.
  // An unassigned variable is an error even if an earlier variable has changed, so only complete states qualify.
  const isVariables =
    isComplete(machine, scope) && components.every((each) => variableOf(each, scope.open)?.kind === 'variable');
  return allOf(
    (isVariables ? components : [{ expression: operand, names: scope.names }]).map(({ expression, names }): Test => {
      const before = machine.compileValue(expression, { ...scope, names });
      const after = machine.compileValue(expression, { ...next, names });
      return js`${before}() === ${after}()`;
    }),
  );
}

/** [A]_v or <<A>>_v, evaluated on one step. */
function stepTest(machine: Machine, { changing, action, subscript }: ExpressionOf<'step'>, scope: Scope): Test {
  const isUnchanged = unchangedTest(machine, subscript, scope);
  const isStep = compileTest(machine, action, scope);
  return changing ? both(not(isUnchanged), isStep) : anyOf([isUnchanged, isStep]);
}

function binaryTest(machine: Machine, expression: Binary, scope: Scope): Test {
  const { operator, left, right, at } = expression;
  switch (operator) {
    case '=>':
    case '<=>': {
      const a = compileTest(machine, left, scope);
      const b = compileTest(machine, right, scope);
      if (operator === '<=>') return js`${a}() === ${b}()`;
      const probe = machine.probes?.get(expression);
      return withFlag(probe, EVALUATED, anyOf([not(a), withFlag(probe, EXERCISED, b)]));
    }
    case '=':
      return equalityTest(machine, left, right, scope);
    case '#':
      return not(equalityTest(machine, left, right, scope));
    case '\\in':
      return elementTest(machine, left, right, scope);
    case '\\notin':
      return not(elementTest(machine, left, right, scope));
    case '\\subseteq':
      return inclusionTest(
        machine,
        { expression: left, names: scope.names },
        { expression: right, names: scope.names },
        scope,
      );
    case '\\cdot':
      return compositionTest(machine, expression, scope);
    case '~>':
    case '-+->':
      throw new ValueError(`a formula with ${operator} cannot be evaluated in a state`, at);
    default:
      return isTrue(machine, machine.compileValue(expression, scope));
  }
}

/** SUBSET A \subseteq SUBSET B is A \subseteq B, which enumerates no subsets. */
function inclusionTest(machine: Machine, left: Closed, right: Closed, scope: Scope): Test {
  const [innerLeft, innerRight] = [left, right].map((side): Closed | undefined => {
    const { expression, names } = resolveAlias(side, scope.open);
    return expression.kind === 'unary' && expression.operator === 'SUBSET'
      ? { expression: expression.operand, names }
      : undefined;
  });
  if (innerLeft !== undefined && innerRight !== undefined) return inclusionTest(machine, innerLeft, innerRight, scope);
  const value = machine.compileValue(left.expression, { ...scope, names: left.names });
  const isSubset = subsetTest(machine, right.expression, { ...scope, names: right.names });
  return js`${isSubset}(${value}())`;
}

function compositionTest(machine: Machine, expression: Binary, scope: Scope): Test {
  if (!isComplete(machine, scope))
    throw new ValueError('\\cdot cannot be tested before every variable has a next value', expression.at);
  return compileComposition(machine, expression, scope, () => () => true, compileAction);
}

function equalityTest(machine: Machine, left: Expression, right: Expression, scope: Scope): Test {
  const { store } = machine;
  const a = machine.compileValue(left, scope);
  const b = machine.compileValue(right, scope);
  const constant = constantValue(machine, b);
  // No value has the wrong type for this comparison, as in state[n] = Leader.
  if (constant !== undefined && isUntypedModelValue(store, constant)) return js`${a}() === ${constant}`;
  return js`${areEqual}(${store}, ${a}(), ${b}())`;
}
