/**
 * Recursive operators and functions. Each is compiled once. Its arguments and local bindings live in slots that a
 * nested call saves and restores.
 */

import type { Span } from '../syntax/source.ts';
import type { Definition, ExpressionOf } from '../syntax/syntax-tree.ts';
import { addLocation } from '../values/meter.ts';
import { describeValue, requireFinite } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { bindElement, domainOfBinders } from './binders.ts';
import { CallCache } from './call-cache.ts';
import { currentTierOf } from './code.ts';
import type { Compiler } from './machine.ts';
import {
  type Binding,
  type ClosedExpression,
  type Evaluate,
  listFor,
  lookUp,
  type Machine,
  type Names,
  RECURSIVE,
  type RecursiveInstance,
  type Scope,
} from './machine.ts';

/** Compiles Op(a, b) for a recursive Op. */
export function callRecursive(
  machine: Machine,
  definition: Definition,
  names: Names | undefined,
  args: readonly ClosedExpression[],
  scope: Scope,
): Evaluate {
  const operators: Binding[] = [];
  const values: Evaluate[] = [];
  for (const [index, parameter] of definition.parameters.entries()) {
    const argument = args[index];
    if (argument === undefined) throw new ValueError(`an argument for ${parameter.name} is missing`, definition.at);
    if (parameter.arity > 0) operators.push(resolveOperator(argument));
    else values.push(machine.compileValue(argument.expression, { ...scope, names: argument.names }));
  }
  const bodyScope = scopeOfBody(definition, names, scope);
  const cached = listFor(machine.instances, definition);
  const instance = instanceOf(machine, cached, bodyScope, operators, values.length, (parameters) => {
    let inner = names;
    let value = 0;
    let passed = 0;
    for (const declaration of definition.parameters) {
      const binding: Binding =
        declaration.arity === 0
          ? { kind: 'slot', slot: parameters[value++] as number }
          : (operators[passed++] as Binding);
      inner = { declaration, binding, outer: inner };
    }
    return machine.compileValue(definition.body, { ...bodyScope, names: inner });
  });
  return compileCall(machine, instance, values, definition.at);
}

/**
 * A body that can read the state under construction is compiled once per set of assigned variables. All other calls
 * share one compiled body and its call cache.
 */
function scopeOfBody({ level, parameters }: Definition, names: Names | undefined, scope: Scope): Scope {
  const isClosed = level !== 'action' && names === undefined && parameters.every(({ arity }) => arity === 0);
  const isIndependent = isClosed && scope.open?.first !== scope.current;
  return { ...scope, names, open: isIndependent ? undefined : scope.open };
}

/** The variables that had a value when a recursive operator was compiled. */
const ASSIGNED = new WeakMap<RecursiveInstance, bigint | undefined>();

/** Resolves an operator argument that is passed through unchanged, so that the recursive call reuses the instance. */
function resolveOperator(argument: ClosedExpression): Binding {
  const { expression, names } = argument;
  if (expression.kind !== 'name' || expression.to === undefined) return argument;
  const binding = lookUp(names, expression.to);
  return binding === undefined || binding.kind === 'definition' ? argument : binding;
}

function isSameOperator(a: Binding, b: Binding | undefined): boolean {
  if (a === b) return true;
  return a.kind === 'expression' && b?.kind === 'expression' && a.expression === b.expression && a.names === b.names;
}

/**
 * Finds the instance in `cached` for this environment, operators and states, or compiles a new one. `compile` receives
 * the argument slots.
 */
function instanceOf(
  machine: Machine,
  cached: RecursiveInstance[],
  { names, current, next, open, isPrimed }: Scope,
  operators: readonly Binding[],
  count: number,
  compile: (parameters: readonly number[]) => Evaluate,
): RecursiveInstance {
  const found = cached.find(
    (each) =>
      each.names === names &&
      each.current === current &&
      each.next === next &&
      each.isPrimed === isPrimed &&
      ASSIGNED.get(each) === open?.assigned &&
      each.operators.every((operator, index) => isSameOperator(operator, operators[index])),
  );
  if (found !== undefined) return found;
  const first = machine.nextSlot;
  const parameters: number[] = [];
  const instance: RecursiveInstance = {
    names,
    operators,
    current,
    next,
    isPrimed,
    parameters,
    first,
    last: first,
    body: undefined,
    unknown: RECURSIVE - machine.recursions,
    reads: undefined,
    callCache: undefined,
  };
  cached.push(instance);
  ASSIGNED.set(instance, open?.assigned);
  const outer = machine.reads;
  machine.reads = new Set();
  machine.recursions += 1;
  try {
    const { code, reads } = machine.trackReads(() => {
      for (let index = 0; index < count; index++) parameters.push(machine.allocate(1));
      return compile(parameters);
    });
    instance.body = code;
    instance.last = machine.nextSlot;
    instance.reads = new Set([...reads].filter((slot) => slot !== instance.unknown));
    instance.callCache = CallCache.for(machine.slots, instance.reads, count);
    machine.store.onRelease(() => instance.callCache?.clear());
    return instance;
  } finally {
    machine.reads = outer;
  }
}

function compileCall(machine: Machine, instance: RecursiveInstance, values: readonly Evaluate[], at: Span): Evaluate {
  if (instance.reads === undefined) machine.reads.add(instance.unknown);
  else for (const slot of instance.reads) machine.reads.add(slot);
  const { slots, store } = machine;
  const { parameters, first } = instance;
  return () => {
    const depth = store.depth;
    for (let index = 0; index < values.length; index++) store.push((values[index] as Evaluate)());
    const { last, callCache } = instance;
    const bucket = callCache === undefined ? 0 : callCache.indexOf(store.stack, depth);
    const cached = callCache === undefined ? NO_VALUE : callCache.find(bucket, store.stack, depth);
    if (cached !== NO_VALUE) {
      store.depth = depth;
      return cached;
    }
    for (let slot = first; slot < last; slot++) store.push(slots[slot] as number);
    for (let index = 0; index < parameters.length; index++)
      slots[parameters[index] as number] = store.stack[depth + index] as number;
    let result: number;
    // Inline instead of `withLocation`, which would add a stack frame to every recursive call.
    try {
      result = currentTierOf(instance.body as Evaluate)();
    } catch (error) {
      throw addLocation(error, at);
    }
    const saved = depth + values.length;
    for (let slot = first; slot < last; slot++) slots[slot] = store.stack[saved + slot - first] as number;
    callCache?.insert(bucket, store.stack, depth, result);
    store.depth = depth;
    return result;
  };
}

/**
 * Compiles f[a] for a function that is recursive or has an infinite domain. Only the requested element is evaluated,
 * and it is memoized where possible. With `compileCount`, the code counts the witnesses of f[a] instead.
 */
export function callFunction(
  machine: Machine,
  definition: Definition,
  names: Names | undefined,
  argument: Evaluate,
  scope: Scope,
  compileCount?: Compiler['value'],
): Evaluate {
  const instances = compileCount === undefined ? machine.instances : machine.countingInstances;
  const bodyScope = scopeOfBody(definition, names, scope);
  const instance = instanceOf(machine, listFor(instances, definition), bodyScope, [], 1, ([parameter]) => {
    const slot = parameter as number;
    const { binders, value } = functionOf(definition);
    const isInside = machine.compileMembership(domainOfBinders(binders), bodyScope);
    const { bind, scope: inner } = bindElement(machine, binders, bodyScope);
    const evaluate =
      compileCount === undefined ? machine.compileValue(value, inner) : compileCount(machine, value, inner);
    return () => {
      const element = machine.slots[slot] as number;
      if (!isInside(element))
        throw new ValueError(`${describeValue(machine.store, element)} is not in the domain of ${definition.name}`);
      bind(element);
      return evaluate();
    };
  });
  return compileCall(machine, instance, [argument], definition.at);
}

function functionOf({ body, name, at }: Definition): ExpressionOf<'function'> {
  if (body.kind !== 'function') throw new ValueError(`${name} is not defined as a function`, at);
  return body;
}

/** Evaluates the function on its whole domain. */
export function tabulate(machine: Machine, definition: Definition, names: Names | undefined, scope: Scope): Evaluate {
  const { slots, store } = machine;
  const domain = machine.compileValue(domainOfBinders(functionOf(definition).binders), { ...scope, names });
  const slot = machine.allocate(1);
  const call = callFunction(machine, definition, names, () => slots[slot] as number, scope);
  return () => {
    const set = requireFinite(store, domain());
    const size = store.sizeOf(set);
    for (let index = 0; index < size; index++) {
      slots[slot] = store.item(set, index);
      store.push(call());
    }
    return store.functionOn(set, size);
  };
}
