/** Expressions that have any value, as closures. Those that are true or false are compiled by `expression-test.ts`. */
import { unreachable } from '../../../kernel/invariant.ts';
import { partsOf } from '../syntax/parts.ts';
import { textAt } from '../syntax/source.ts';
import type { Binary, Expression, ExpressionOf, Name, Unary } from '../syntax/syntax-tree.ts';
import { domainOf } from '../values/functions.ts';
import { choicesFrom, difference, intersection, requireFinite, subsetsOf, union, unionOfAll } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { INFINITE, type ValueStore } from '../values/value-store.ts';
import { bindElement, bindVariables, someChoice, spread } from './binders.ts';
import { branching } from './branching.ts';
import { callBuiltIn } from './built-in.ts';
import { collected, constant, literal } from './constants.ts';
import {
  applicationValue,
  exceptValue,
  fieldValue,
  functionSetValue,
  functionValue,
  recordSetValue,
  recordValue,
} from './function-value.ts';
import { filteredByInfiniteSet } from './infinite-sets.ts';
import { type Evaluate, locating, lookUp, type Machine, OLD_VALUE, primed, type Scope, type Test } from './machine.ts';
import { bodyCode, meaningOf } from './references.ts';
import { isWorthRemembering, remembering } from './remembering.ts';

export function expressionValue(machine: Machine, expression: Expression, scope: Scope): Evaluate {
  const { code, reads } = machine.noting(() => machine.compiled(() => compileValue(machine, expression, scope)));
  if (reads.size > 0) {
    const traced = machine.traced(code, expression.at);
    return isWorthRemembering(expression, reads) ? remembering(machine, reads, traced) : traced;
  }
  if (machine.constants.has(code)) return code;
  return constant(machine, locating(machine.traced(code, expression.at), expression.at));
}

function compileValue(machine: Machine, expression: Expression, scope: Scope): Evaluate {
  const { store } = machine;
  const value = (each: Expression): Evaluate => expressionValue(machine, each, scope);
  switch (expression.kind) {
    case 'number':
      if (!Number.isInteger(expression.value))
        throw new ValueError('only whole numbers can be evaluated', expression.at);
      return literal(machine, store.integer(expression.value));
    case 'string':
      return literal(machine, store.string(expression.value));
    case 'primitive-set':
      return literal(machine, expression.name === 'BOOLEAN' ? store.BOOLEANS : store.infinite(INFINITE.strings));
    case 'name':
      return nameValue(machine, expression, scope);
    case 'if':
    case 'case':
    case 'let':
      return branching(machine, expression, scope, (part, inner) => expressionValue(machine, part, inner));
    case 'choose':
      return chooseValue(machine, expression, scope);
    case 'set':
      return collected(machine, expression.items.map(value), (count) => store.set(count));
    case 'tuple':
      return collected(machine, expression.items.map(value), (count) => store.tuple(count));
    case 'filter':
      return filterValue(machine, expression, scope);
    case 'map':
      return mapValue(machine, expression, scope);
    case 'product':
      return choices(machine, expression.sets.map(value), (count) => store.tuple(count));
    case 'record-set':
      return recordSetValue(machine, expression, scope);
    case 'record':
      return recordValue(machine, expression, scope);
    case 'function-set':
      return functionSetValue(machine, expression, scope);
    case 'function':
      return functionValue(machine, expression, scope);
    case 'apply':
      return applicationValue(machine, expression, scope);
    case 'field':
      return fieldValue(machine, expression, scope);
    case 'except':
      return exceptValue(machine, expression, scope);
    case 'old-value':
      return oldValue(machine, scope);
    case 'unary':
    case 'binary':
      return operatorValue(machine, expression, scope);
    case 'boolean':
    case 'and':
    case 'or':
    case 'quantified':
    case 'step':
      return truthValue(machine, machine.compileTest(expression, scope));
    case 'lambda':
    case 'fairness':
      throw new ValueError('this has no value here', expression.at);
    default:
      return unreachable(expression);
  }
}

function nameValue(machine: Machine, name: Name, scope: Scope): Evaluate {
  const meaning = meaningOf(machine, name, scope);
  if (meaning.kind === 'body') return bodyCode(machine, meaning, machine.keptValues, expressionValue);
  return meaning.kind === 'value' ? meaning.evaluate : callBuiltIn(machine, meaning.call);
}

function truthValue({ store }: Machine, test: Test): Evaluate {
  const { TRUE, FALSE } = store;
  return () => (test() ? TRUE : FALSE);
}

function choices({ store }: Machine, sets: readonly Evaluate[], build: (count: number) => number): Evaluate {
  return () => {
    const from = sets.map((set) => set());
    return choicesFrom(store, from, build);
  };
}

function filterValue(machine: Machine, { binder, condition }: ExpressionOf<'filter'>, scope: Scope): Evaluate {
  const domain = expressionValue(machine, binder.set, scope);
  const { scope: inner, bind } = bindElement(machine, [binder], scope);
  const test = machine.compileTest(condition, inner);
  const { store } = machine;
  return () => {
    const set = requireFinite(store, domain());
    const from = store.depth;
    for (let index = 0, size = store.sizeOf(set); index < size; index++) {
      const element = store.item(set, index);
      bind(element);
      if (test()) store.push(element);
    }
    return store.sortedSet(store.depth - from);
  };
}

function mapValue(machine: Machine, { value, binders }: ExpressionOf<'map'>, scope: Scope): Evaluate {
  const { store } = machine;
  const pushAll = someChoice(machine, binders, scope, (inner) => {
    const evaluate = expressionValue(machine, value, inner);
    return () => {
      store.push(evaluate());
      return false;
    };
  });
  return () => {
    const from = store.depth;
    pushAll();
    return store.set(store.depth - from);
  };
}

/** None == CHOOSE v : v \notin Value is some value outside: one that equals only itself. */
function isNothingIn({ variables: [variable], body }: ExpressionOf<'choose'>): boolean {
  return (
    body.kind === 'binary' &&
    body.operator === '\\notin' &&
    body.left.kind === 'name' &&
    body.left.to === variable &&
    !partsOf(body.right).some((part) => part.kind === 'name' && part.to === variable)
  );
}

/** The first element in order that fits. */
function chooseValue(machine: Machine, choose: ExpressionOf<'choose'>, scope: Scope): Evaluate {
  const { variables, isTuple, set, body, at } = choose;
  if (set === undefined && isNothingIn(choose)) return literal(machine, machine.store.modelValue(textAt(at)));
  if (set === undefined)
    throw new ValueError('CHOOSE without a set cannot be evaluated: let the configuration replace it by a value', at);
  const { store, slots } = machine;
  const domain = expressionValue(machine, set, scope);
  const { scope: inner, first } = bindVariables(machine, variables, scope);
  const test = machine.compileTest(body, inner);
  return () => {
    const elements = requireFinite(store, domain());
    for (let index = 0, size = store.sizeOf(elements); index < size; index++) {
      const element = store.item(elements, index);
      if (isTuple) spread(machine, element, first, variables.length);
      else slots[first] = element;
      if (test()) return element;
    }
    throw new ValueError(
      'CHOOSE finds no element that fits',
      at,
      'If there may be none, ask with IF … THEN … ELSE first: in a step, both sides of "\\/" are evaluated.',
    );
  };
}

function oldValue(machine: Machine, scope: Scope): Evaluate {
  const binding = lookUp(scope.names, OLD_VALUE);
  if (binding?.kind !== 'slot') throw new ValueError('@ stands outside EXCEPT');
  const { slot } = binding;
  machine.reads.add(slot);
  return () => machine.slots[slot] as number;
}

/** Operators that make sets. */
const SET_OPERATIONS: Readonly<Record<string, (store: ValueStore, a: number, b: number) => number>> = {
  SUBSET: subsetsOf,
  UNION: unionOfAll,
  DOMAIN: domainOf,
  '\\cup': union,
  '\\cap': intersection,
  '\\': difference,
};

function operatorValue(machine: Machine, expression: Unary | Binary, scope: Scope): Evaluate {
  const { store } = machine;
  if (expression.kind === 'unary' && expression.operator === "'")
    return expressionValue(machine, expression.operand, primed(expression, scope));
  const build = SET_OPERATIONS[expression.operator];
  if (build === undefined) return truthValue(machine, machine.compileTest(expression, scope));
  const filtered = expression.kind === 'binary' ? filteredByInfiniteSet(machine, expression, scope) : undefined;
  if (filtered !== undefined) return filtered;
  const [a, b] = partsOf(expression).map((part) => expressionValue(machine, part, scope)) as [Evaluate, Evaluate?];
  return b === undefined ? () => build(store, a(), 0) : () => build(store, a(), b());
}
