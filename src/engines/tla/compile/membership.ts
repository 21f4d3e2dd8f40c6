/**
 * Compiles membership tests from the structure of the set expression: x \in [S -> T] checks the domain and each value
 * without enumerating any functions. Results for constant sets are memoized, because states share values.
 */

import { CONSTANT, levelOf } from '../names/levels.ts';
import { reachableExpressions } from '../names/reachable.ts';
import type { Expression, FieldValue, Unary } from '../syntax/syntax-tree.ts';
import { isFunction } from '../values/functions.ts';
import { MODEL_VALUE_HINT, partAt, requireComparable } from '../values/order.ts';
import { describeValue, isMember, requireFinite } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { KIND, type ValueStore } from '../values/value-store.ts';
import { resolveAlias } from './aliases.ts';
import { bindElement, compileExists, domainOfBinders } from './binders.ts';
import { argumentOf, type BuiltInCall, integer } from './built-in-call.ts';
import { js } from './code.ts';
import { sortedFields } from './function-value.ts';
import { isInfinite } from './infinite-sets.ts';
import type { Evaluate, IsMember, Machine, Scope, Test } from './machine.ts';
import { memoize } from './memoize.ts';
import { expandName, withDefinitions, withLazySlots } from './references.ts';

/** element \in set. */
export function elementTest(machine: Machine, element: Expression, set: Expression, scope: Scope): Test {
  const { code, reads } = machine.trackReads(() => ({
    value: machine.compileValue(element, scope),
    isIn: memberTest(machine, set, scope),
  }));
  const { value, isIn } = code;
  const inline = CHEAP_TESTS.get(isIn);
  return inline === undefined ? memoize(machine, reads, js<boolean>`${isIn}(${value}())`) : inline(value);
}

/** The tests that would not gain from another cache, each with its code for a given element. */
const CHEAP_TESTS = new WeakMap<IsMember, (element: Evaluate) => Test>();

function cheap(isIn: IsMember, inline = (element: Evaluate): Test => js`${isIn}(${element}())`): IsMember {
  CHEAP_TESTS.set(isIn, inline);
  return isIn;
}

export function memberTest(machine: Machine, set: Expression, scope: Scope): IsMember {
  const { code, reads } = machine.trackReads(() => compileMember(machine, set, scope));
  return reads.size === 0 && isStructured(set) ? memoizeByElement(machine, code) : code;
}

/** Whether membership can be tested from the expression's structure instead of by enumeration. */
function isStructured({ kind }: Expression): boolean {
  return ['function-set', 'record-set', 'product', 'filter', 'unary', 'binary', 'let', 'if', 'name'].includes(kind);
}

export function subsetTest(machine: Machine, set: Expression, scope: Scope): IsMember {
  const { store } = machine;
  const isElement = memberTest(machine, set, scope);
  return (value) => {
    requireFinite(store, value);
    for (let index = 0, size = store.sizeOf(value); index < size; index++)
      if (!isElement(store.item(value, index))) return false;
    return true;
  };
}

const CACHE_SIZE = 1 << 12;

function memoizeByElement({ store }: Machine, isMemberOf: IsMember): IsMember {
  const values = new Int32Array(CACHE_SIZE);
  const results = new Uint8Array(CACHE_SIZE);
  store.onRelease(() => results.fill(0));
  return cheap((value) => {
    const bucket = (value ^ (value >>> 12)) & (CACHE_SIZE - 1);
    if (values[bucket] !== value || results[bucket] === 0) {
      const isIn = isMemberOf(value);
      values[bucket] = value;
      results[bucket] = isIn ? 2 : 1;
    }
    return results[bucket] === 2;
  });
}

function compileMember(machine: Machine, set: Expression, scope: Scope): IsMember {
  const { store } = machine;
  const member = (each: Expression): IsMember => memberTest(machine, each, scope);
  switch (set.kind) {
    case 'function-set': {
      const domain = machine.compileValue(set.domain, scope);
      const isResult = member(set.range);
      return (value) => {
        if (!requireKind(machine, value, isFunction(store, value), 'a function')) return false;
        const inputs =
          store.kindOf(value) === KIND.tuple ? store.interval(1, store.sizeOf(value)) : store.item(value, 0);
        return inputs === domain() && everyPart(machine, value, isResult);
      };
    }
    case 'record-set':
      return recordMember(machine, set.fields, scope);
    case 'product': {
      const parts = set.sets.map(member);
      return (value) =>
        requireKind(machine, value, store.isKind(value, KIND.tuple), 'a tuple') &&
        store.sizeOf(value) === parts.length &&
        parts.every((isPart, index) => isPart(store.item(value, index)));
    }
    case 'filter': {
      const isInside = member(set.binder.set);
      const { scope: inner, bind } = bindElement(machine, [set.binder], scope);
      const satisfies = machine.compileTest(set.condition, inner);
      return (value) => {
        if (!isInside(value)) return false;
        bind(value);
        return satisfies();
      };
    }
    case 'unary':
      if (set.operator === 'SUBSET') return subsetMember(machine, set.operand, scope);
      if (set.operator === 'DOMAIN') return domainMember(machine, set, scope);
      return (
        (set.operator === 'UNION' ? unionMember(machine, set, scope) : undefined) ??
        enumeratedMember(machine, set, scope)
      );
    case 'binary': {
      if (!['\\cup', '\\cap', '\\'].includes(set.operator)) return enumeratedMember(machine, set, scope);
      const left = member(set.left);
      const right = member(set.right);
      if (set.operator === '\\cup') return (value) => left(value) || right(value);
      return set.operator === '\\cap'
        ? (value) => left(value) && right(value)
        : (value) => left(value) && !right(value);
    }
    case 'if': {
      const condition = machine.compileTest(set.condition, scope);
      const yes = member(set.whenTrue);
      const no = member(set.whenFalse);
      return (value) => (condition() ? yes(value) : no(value));
    }
    case 'let': {
      const { scope: inner, lazySlots } = withDefinitions(machine, set, scope);
      return memberWithLazySlots(machine, lazySlots, memberTest(machine, set.body, inner));
    }
    case 'name':
      return namedMember(machine, set, scope) ?? enumeratedMember(machine, set, scope);
    default:
      return enumeratedMember(machine, set, scope);
  }
}

function enumeratedMember(machine: Machine, set: Expression, scope: Scope): IsMember {
  const elements = machine.compileValue(set, scope);
  const { store } = machine;
  return cheap(
    (value) => isMember(store, value, elements()),
    (element) => js`${isMember}(${store}, ${element}(), ${elements}())`,
  );
}

function intervalMember(machine: Machine, call: BuiltInCall): IsMember {
  const { store } = machine;
  const from = argumentOf(machine, call, 0);
  const to = argumentOf(machine, call, 1);
  return cheap(
    (value) => isInInterval(store, value, from(), to()),
    (element) => js`${isInInterval}(${store}, ${element}(), ${from}(), ${to}())`,
  );
}

function isInInterval(store: ValueStore, value: number, from: number, to: number): boolean {
  const least = integer(store, from);
  const greatest = integer(store, to);
  if (store.isInteger(value)) return least <= store.integerOf(value) && store.integerOf(value) <= greatest;
  if (least <= greatest) requireComparable(store, from, value);
  return false;
}

/** A value of the wrong type is an error, except for a model value, which is simply not a member. */
function requireKind({ store }: Machine, value: number, hasKind: boolean, expected: string): boolean {
  if (hasKind || store.isKind(value, KIND.model)) return hasKind;
  // Tuples and records are both functions, so testing one against a set of the other is not a type error.
  if (isFunction(store, value)) return false;
  const advice = store.isKind(value, KIND.set) ? undefined : MODEL_VALUE_HINT;
  throw new ValueError(`expected ${expected}, found ${describeValue(store, value)}`, undefined, advice);
}

function everyPart({ store }: Machine, value: number, isPart: IsMember): boolean {
  for (let index = 0, size = store.sizeOf(value); index < size; index++)
    if (!isPart(partAt(store, value, index))) return false;
  return true;
}

function subsetMember(machine: Machine, operand: Expression, scope: Scope): IsMember {
  const isSubset = subsetTest(machine, operand, scope);
  const { store } = machine;
  return (value) => requireKind(machine, value, store.isKind(value, KIND.set), 'a set') && isSubset(value);
}

/** x \in DOMAIN [i \in S |-> e] is x \in S, which an infinite S requires. */
function domainMember(machine: Machine, set: Unary, scope: Scope): IsMember {
  const { expression, names } = resolveAlias({ expression: set.operand, names: scope.names }, scope.open);
  if (expression.kind !== 'function' || !isInfinite({ expression, names }))
    return enumeratedMember(machine, set, scope);
  return memberTest(machine, domainOfBinders(expression.binders), { ...scope, names });
}

/** UNION {S, T} and UNION {[1..n -> T] : n \in 0..3}: tests membership in each operand. */
function unionMember(machine: Machine, { operand }: Unary, scope: Scope): IsMember | undefined {
  if (operand.kind === 'set') {
    const tests = operand.items.map((item) => memberTest(machine, item, scope));
    return (value) => tests.some((isIn) => isIn(value));
  }
  if (operand.kind !== 'map' || isEnumerableConstant(operand, scope)) return undefined;
  let candidate = 0;
  const isInAny = compileExists(machine, operand.binders, scope, (inner) => {
    const isIn = memberTest(machine, operand.value, inner);
    return () => isIn(candidate);
  });
  return (value) => {
    candidate = value;
    return isInAny();
  };
}

/** Enumerating such a set once is cheaper than evaluating its definition for each new candidate. */
function isEnumerableConstant(set: Expression, { names }: Scope): boolean {
  const isSymbolic = (part: Expression): boolean =>
    ['function-set', 'record-set', 'product'].includes(part.kind) ||
    (part.kind === 'unary' && part.operator === 'SUBSET') ||
    isInfinite({ expression: part, names });
  return names === undefined && levelOf(set) === CONSTANT && !reachableExpressions(set).some(isSymbolic);
}

function recordMember(machine: Machine, fields: readonly FieldValue[], scope: Scope): IsMember {
  const { store } = machine;
  const { domain, values: tests } = sortedFields(machine, fields, (value) => memberTest(machine, value, scope));
  return (value) => {
    if (!requireKind(machine, value, isFunction(store, value), 'a record')) return false;
    if (store.kindOf(value) !== KIND.function || store.item(value, 0) !== domain) return false;
    for (let index = 0; index < tests.length; index++)
      if (!(tests[index] as IsMember)(store.item(value, index + 1))) return false;
    return true;
  };
}

function namedMember(machine: Machine, set: Extract<Expression, { kind: 'name' }>, scope: Scope): IsMember | undefined {
  const expansion = expandName(machine, set, scope, true);
  if (expansion.kind === 'body' && isStructured(expansion.expression))
    return memberWithLazySlots(
      machine,
      expansion.lazySlots,
      memberTest(machine, expansion.expression, expansion.scope),
    );
  if (expansion.kind === 'built-in' && expansion.call.operator.name === '..')
    return intervalMember(machine, expansion.call);
  if (expansion.kind === 'built-in' && expansion.call.operator.name === 'Seq') {
    const [argument] = expansion.call.arguments;
    if (argument === undefined) return undefined;
    const isElement = memberTest(machine, argument.expression, { ...expansion.call.scope, names: argument.names });
    const { store } = machine;
    return (value) =>
      requireKind(machine, value, store.isKind(value, KIND.tuple), 'a sequence') &&
      everyPart(machine, value, isElement);
  }
  return undefined;
}

function memberWithLazySlots(machine: Machine, lazySlots: readonly number[], isMemberOf: IsMember): IsMember {
  if (lazySlots.length === 0) return isMemberOf;
  let value = 0;
  const enter = withLazySlots(machine, lazySlots, () => isMemberOf(value));
  return (candidate) => {
    value = candidate;
    return enter();
  };
}
