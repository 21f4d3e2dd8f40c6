/**
 * Membership by how a set is written: x \in [S -> T] asks for the domain and each value, and no function is listed. What
 * is known of a constant set is remembered for each value, since states repeat them.
 */
import type { Expression, FieldValue, Unary } from '../syntax/syntax-tree.ts';
import { isFunction } from '../values/functions.ts';
import { partAt, TAKE_A_MODEL_VALUE } from '../values/order.ts';
import { isMember, requireFinite, told } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { KIND } from '../values/value-store.ts';
import { bindElement, someChoice } from './binders.ts';
import { sortedFields } from './function-value.ts';
import type { IsMember, Machine, Scope } from './machine.ts';
import { entering, meaningOf, withDefinitions } from './references.ts';

export function memberTest(machine: Machine, set: Expression, scope: Scope): IsMember {
  const { code, reads } = machine.noting(() => compileMember(machine, set, scope));
  return reads.size === 0 && isStructured(set) ? remembering(code) : code;
}

/** Whether how the set is written tells more than its elements, listed. */
function isStructured({ kind }: Expression): boolean {
  return ['function-set', 'record-set', 'product', 'filter', 'unary', 'binary', 'let', 'name'].includes(kind);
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

const REMEMBERED = 1 << 12;

function remembering(isMemberOf: IsMember): IsMember {
  const values = new Int32Array(REMEMBERED);
  const answers = new Uint8Array(REMEMBERED);
  return (value) => {
    const place = (value ^ (value >>> 12)) & (REMEMBERED - 1);
    if (values[place] !== value || answers[place] === 0) {
      const isIn = isMemberOf(value);
      values[place] = value;
      answers[place] = isIn ? 2 : 1;
    }
    return answers[place] === 2;
  };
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
      const fits = machine.compileTest(set.condition, inner);
      return (value) => {
        if (!isInside(value)) return false;
        bind(value);
        return fits();
      };
    }
    case 'unary':
      if (set.operator === 'SUBSET') return subsetMember(machine, set.operand, scope);
      return (
        (set.operator === 'UNION' ? unionMember(machine, set, scope) : undefined) ?? listedMember(machine, set, scope)
      );
    case 'binary': {
      if (!['\\cup', '\\cap', '\\'].includes(set.operator)) return listedMember(machine, set, scope);
      const left = member(set.left);
      const right = member(set.right);
      if (set.operator === '\\cup') return (value) => left(value) || right(value);
      return set.operator === '\\cap'
        ? (value) => left(value) && right(value)
        : (value) => left(value) && !right(value);
    }
    case 'let': {
      const { scope: inner, lazySlots } = withDefinitions(machine, set, scope);
      return enteringMember(machine, lazySlots, memberTest(machine, set.body, inner));
    }
    case 'name':
      return namedMember(machine, set, scope) ?? listedMember(machine, set, scope);
    default:
      return listedMember(machine, set, scope);
  }
}

function listedMember(machine: Machine, set: Expression, scope: Scope): IsMember {
  const elements = machine.compileValue(set, scope);
  return (value) => isMember(machine.store, value, elements());
}

/** Of the wrong type is an error, but for model values, which are in no such set. */
function requireKind({ store }: Machine, value: number, isRight: boolean, expected: string): boolean {
  if (isRight || store.isKind(value, KIND.model)) return isRight;
  // A tuple may be asked for among functions that are none.
  if (isFunction(store, value)) return false;
  const advice = store.isKind(value, KIND.set) ? undefined : TAKE_A_MODEL_VALUE;
  throw new ValueError(`expected ${expected}, found ${told(store, value)}`, undefined, advice);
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

/** UNION {S, T} and UNION {[1..n -> T] : n \in 0..3}: in one of them. */
function unionMember(machine: Machine, { operand }: Unary, scope: Scope): IsMember | undefined {
  if (operand.kind === 'set') {
    const tests = operand.items.map((item) => memberTest(machine, item, scope));
    return (value) => tests.some((isIn) => isIn(value));
  }
  if (operand.kind !== 'map') return undefined;
  let asked = 0;
  const isInSome = someChoice(machine, operand.binders, scope, (inner) => {
    const isIn = memberTest(machine, operand.value, inner);
    return () => isIn(asked);
  });
  return (value) => {
    asked = value;
    return isInSome();
  };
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
  const meaning = meaningOf(machine, set, scope, true);
  if (meaning.kind === 'body' && isStructured(meaning.expression))
    return enteringMember(machine, meaning.lazySlots, memberTest(machine, meaning.expression, meaning.scope));
  if (meaning.kind === 'built-in' && meaning.call.operator.name === 'Seq') {
    const [argument] = meaning.call.arguments;
    if (argument === undefined) return undefined;
    const isElement = memberTest(machine, argument.expression, { ...meaning.call.scope, names: argument.names });
    const { store } = machine;
    return (value) =>
      requireKind(machine, value, store.isKind(value, KIND.tuple), 'a sequence') &&
      everyPart(machine, value, isElement);
  }
  return undefined;
}

function enteringMember(machine: Machine, lazySlots: readonly number[], isMemberOf: IsMember): IsMember {
  if (lazySlots.length === 0) return isMemberOf;
  let value = 0;
  const enter = entering(machine, lazySlots, () => isMemberOf(value));
  return (asked) => {
    value = asked;
    return enter();
  };
}
