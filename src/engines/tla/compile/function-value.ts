/** Compiles the construction, application and update of functions, records and sequences. */

import type { Definition, Expression, ExpressionOf, FieldValue, Name, Update } from '../syntax/syntax-tree.ts';
import { failOutsideDomain, positionOfArgument, requireFunction } from '../values/functions.ts';
import { addLocation } from '../values/meter.ts';
import { partAt } from '../values/order.ts';
import { cartesianProduct, describeValue, indexIn, requireFinite, sizeOfSet } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { FIRST_REFERENCE, KIND, type ValueStore } from '../values/value-store.ts';
import { bindElement, domainOfBinders } from './binders.ts';
import { js, jsBlock } from './code.ts';
import { compileCollection } from './constants.ts';
import { type Evaluate, lookUp, type Machine, type Names, OLD_VALUE, type Scope, withSlot } from './machine.ts';
import { callFunction } from './recursion.ts';

const EMPTY_RECORD_ADVICE = 'If this is IOEnv, pass its entries in the argument env, or with --env NAME=VALUE.';

export function functionValue(
  machine: Machine,
  { binders, value, at }: ExpressionOf<'function'>,
  scope: Scope,
): Evaluate {
  const { store } = machine;
  const domain = machine.compileValue(domainOfBinders(binders), scope);
  const { scope: inner, bind } = bindElement(machine, binders, scope);
  const evaluate = machine.compileValue(value, inner);
  return jsBlock`
    try {
      const set = ${domain}();
      const size = ${sizeOfSet}(${store}, set);
      for (let index = 0; index < size; index++) {
        ${bind}(${store}.item(set, index));
        ${store}.push(${evaluate}());
      }
      return ${store}.functionOn(set, size);
    } catch (error) {
      throw ${addLocation}(error, ${at});
    }`;
}

export function functionSetValue(
  machine: Machine,
  { domain, range }: ExpressionOf<'function-set'>,
  scope: Scope,
): Evaluate {
  const { store } = machine;
  const inputs = machine.compileValue(domain, scope);
  const results = machine.compileValue(range, scope);
  return () => {
    const set = requireFinite(store, inputs());
    const rangeSet = results();
    const sets = Array.from({ length: store.sizeOf(set) }, () => rangeSet);
    return cartesianProduct(store, sets, (count) => store.functionOn(set, count));
  };
}

/** The fields in the order of the domain of the record. */
export function sortedFields<Code>(
  { store }: Machine,
  fields: readonly FieldValue[],
  compile: (value: Expression) => Code,
): { readonly domain: number; readonly values: readonly Code[] } {
  const keys = fields.map(({ name }) => store.string(name));
  for (const key of keys) store.push(key);
  const domain = store.set(keys.length);
  if (store.sizeOf(domain) !== keys.length) throw new ValueError('two fields have the same name', fields[0]?.value.at);
  const compiled = fields.map(({ value }) => compile(value));
  return { domain, values: keys.map((_, index) => compiled[keys.indexOf(store.item(domain, index))] as Code) };
}

export function recordValue(machine: Machine, { fields }: ExpressionOf<'record'>, scope: Scope): Evaluate {
  const { domain, values } = sortedFields(machine, fields, (value) => machine.compileValue(value, scope));
  return compileCollection(machine, values, (count) => machine.store.functionOn(domain, count));
}

export function recordSetValue(machine: Machine, { fields }: ExpressionOf<'record-set'>, scope: Scope): Evaluate {
  const { store } = machine;
  const { domain, values } = sortedFields(machine, fields, (value) => machine.compileValue(value, scope));
  return () => {
    const sets = values.map((value) => value());
    return cartesianProduct(store, sets, (count) => store.functionOn(domain, count));
  };
}

export function applicationValue(machine: Machine, application: ExpressionOf<'apply'>, scope: Scope): Evaluate {
  const argument = argumentValue(machine, application.arguments, scope);
  const defined = functionDefinition(application.function, scope);
  if (defined !== undefined) return callFunction(machine, defined.definition, defined.names, argument, scope);
  return compileApplication(machine, machine.compileValue(application.function, scope), argument);
}

/** f[a, b] is f[<<a, b>>]. */
export function argumentValue(machine: Machine, parts: readonly Expression[], scope: Scope): Evaluate {
  const [first, ...others] = parts.map((part) => machine.compileValue(part, scope));
  if (first === undefined) throw new ValueError('a function application needs an argument');
  if (others.length === 0) return first;
  return compileCollection(machine, [first, ...others], (count) => machine.store.tuple(count));
}

/**
 * Finds the definition of a function that is recursive or has an infinite domain. Such a function is evaluated lazily.
 */
export function functionDefinition(expression: Expression, scope: Scope): DefinedFunction | undefined {
  const found = definedFunction(expression, scope);
  if (found?.definition.body.kind !== 'function') return undefined;
  const { isRecursive, body } = found.definition;
  return isRecursive || body.binders.some(({ set }) => isInfiniteSet(set)) ? found : undefined;
}

export interface DefinedFunction {
  readonly definition: Definition;
  readonly names: Names | undefined;
}

/** The definition f[x \in S] == e that a name refers to. */
export function definedFunction(expression: Expression, scope: Scope): DefinedFunction | undefined {
  let current = expression;
  let names = scope.names;
  while (current.kind === 'name') {
    const { to }: Name = current;
    const [argument]: Name['arguments'] = current.arguments;
    if (argument !== undefined) {
      if (to?.kind !== 'instance-variable' || scope.open?.abstract?.has(to) === true) return undefined;
      current = argument;
      continue;
    }
    const binding = to === undefined ? undefined : lookUp(names, to);
    if (to?.kind === 'definition' && to.body.kind === 'function')
      return { definition: to, names: binding === undefined || binding.kind === 'slot' ? undefined : binding.names };
    if (binding?.kind !== 'expression') return undefined;
    current = binding.expression;
    names = binding.names;
  }
  return undefined;
}

function isInfiniteSet(set: Expression): boolean {
  if (set.kind !== 'name') return false;
  if (set.to?.kind === 'definition') return set.to.parameters.length === 0 && isInfiniteSet(set.to.body);
  return set.to?.kind === 'built-in' && ['Nat', 'Int', 'Real', 'Seq'].includes(set.to.name);
}

export function compileApplication({ store }: Machine, evaluate: Evaluate, argument: Evaluate): Evaluate {
  return js`${valueFor}(${store}, ${evaluate}(), ${argument}())`;
}

function valueFor(store: ValueStore, value: number, argument: number): number {
  if (value >= FIRST_REFERENCE) {
    const { words } = store;
    const entry = value - FIRST_REFERENCE;
    const header = words[entry] as number;
    if ((header & 7) === KIND.tuple) {
      if (argument > 0 && argument <= header >>> 3) return words[entry + argument] as number;
    } else if ((header & 7) === KIND.function) {
      const position = indexIn(store, words[entry + 1] as number, argument);
      if (position >= 0) return words[entry + 2 + position] as number;
    }
  }
  requireFunction(store, value);
  return failOutsideDomain(store, value, argument);
}

export function fieldValue(machine: Machine, { record, name }: ExpressionOf<'field'>, scope: Scope): Evaluate {
  const { store } = machine;
  const evaluate = machine.compileValue(record, scope);
  const field: Field = { key: store.string(name), domain: 0, position: 0 };
  store.onRelease(() => {
    field.domain = 0;
  });
  return js`${valueOfField}(${store}, ${evaluate}(), ${field})`;
}

/** Records of one type share a domain, so the field's position is cached for the last domain seen. */
interface Field {
  readonly key: number;
  domain: number;
  position: number;
}

function valueOfField(store: ValueStore, value: number, field: Field): number {
  const { words } = store;
  const entry = value - FIRST_REFERENCE;
  if (entry < 0 || ((words[entry] as number) & 7) !== KIND.function) failNotARecord(store, value);
  if (words[entry + 1] !== field.domain) findField(store, value, field);
  return words[entry + field.position + 2] as number;
}

function findField(store: ValueStore, record: number, field: Field): void {
  const domain = store.words[record - FIRST_REFERENCE + 1] as number;
  const position = indexIn(store, domain, field.key);
  if (position < 0) failOutsideDomain(store, record, field.key);
  field.domain = domain;
  field.position = position;
}

function failNotARecord(store: ValueStore, value: number): never {
  const advice = value === store.EMPTY_TUPLE ? EMPTY_RECORD_ADVICE : undefined;
  throw new ValueError(`expected a record, found ${describeValue(store, value)}`, undefined, advice);
}

export function exceptValue(machine: Machine, except: ExpressionOf<'except'>, scope: Scope): Evaluate {
  return except.updates.reduce(
    (before, update) => compileUpdate(machine, before, update, scope),
    machine.compileValue(except.function, scope),
  );
}

/** The slot of @ passes each selected value to the next step of the path. */
function compileUpdate(machine: Machine, start: Evaluate, { path, value }: Update, scope: Scope): Evaluate {
  const { store, slots } = machine;
  const old = machine.allocate(1);
  const selected: Evaluate = js`${slots}[${old}]`;
  const steps = path.map((parts) => argumentValue(machine, parts, scope));
  // An update outside the domain has no effect, as in TLC.
  const updateAt = (change: Evaluate, argument: Evaluate, index: number): Evaluate => jsBlock`
    const value = ${index === 0 ? start : selected}();
    ${requireFunction}(${store}, value);
    const position = ${positionOfArgument}(${store}, value, ${argument}());
    if (position < 0) return value;
    const before = ${partAt}(${store}, value, position);
    ${slots}[${old}] = before;
    const after = ${change}();
    return after === before ? value : ${store}.replaced(value, position, after);`;
  return steps.reduceRight(updateAt, machine.compileValue(value, withSlot(scope, OLD_VALUE, old)));
}
