/**
 * Recursive operators and functions. Each is compiled once; its arguments and everything its body binds have slots that
 * a call inside another call saves and restores.
 */

import type { Place } from '../syntax/source.ts';
import type { Definition, ExpressionOf } from '../syntax/syntax-tree.ts';
import { located } from '../values/meter.ts';
import { requireFinite, told } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { bindElement, domainOfBinders } from './binders.ts';
import { CallMemory } from './call-memory.ts';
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

/** Op(a, b), where the body of Op leads to Op again. */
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
    if (parameter.arity > 0) operators.push(resolved(argument));
    else values.push(machine.compileValue(argument.expression, { ...scope, names: argument.names }));
  }
  const there = scopeOfBody(definition, names, scope);
  const known = listFor(machine.instances, definition);
  const instance = instanceOf(machine, known, there, operators, values.length, (parameters) => {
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
    return machine.compileValue(definition.body, { ...there, names: inner });
  });
  return calling(machine, instance, values, definition.at);
}

/**
 * A body that can read the state being built must know which variables have a value, so it is compiled once for each
 * such set. All other calls share one compilation and its memory of results.
 */
function scopeOfBody({ level, parameters }: Definition, names: Names | undefined, scope: Scope): Scope {
  const isClosed = level !== 'action' && names === undefined && parameters.every(({ arity }) => arity === 0);
  const isIndependent = isClosed && scope.open?.first !== scope.current;
  return { ...scope, names, open: isIndependent ? undefined : scope.open };
}

/** The variables that had a value when a recursive operator was compiled. */
const ASSIGNED = new WeakMap<RecursiveInstance, bigint | undefined>();

/** An operator handed on unchanged is the same operator: so a recursion over it finds its own instance. */
function resolved(argument: ClosedExpression): Binding {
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
 * The one among `known` for these names, operators and states, or a new one; `compile` is given the slots of the
 * arguments.
 */
function instanceOf(
  machine: Machine,
  known: RecursiveInstance[],
  { names, current, next, open }: Scope,
  operators: readonly Binding[],
  count: number,
  compile: (parameters: readonly number[]) => Evaluate,
): RecursiveInstance {
  const found = known.find(
    (each) =>
      each.names === names &&
      each.current === current &&
      each.next === next &&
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
    parameters,
    first,
    last: first,
    body: undefined,
    unknown: RECURSIVE - machine.recursions,
    reads: undefined,
    memory: undefined,
  };
  known.push(instance);
  ASSIGNED.set(instance, open?.assigned);
  const outer = machine.reads;
  machine.reads = new Set();
  machine.recursions += 1;
  try {
    const { code, reads } = machine.noting(() => {
      for (let index = 0; index < count; index++) parameters.push(machine.allocate(1));
      return compile(parameters);
    });
    instance.body = code;
    instance.last = machine.nextSlot;
    instance.reads = new Set([...reads].filter((slot) => slot !== instance.unknown));
    instance.memory = CallMemory.for(machine.slots, instance.reads, count);
    return instance;
  } finally {
    machine.reads = outer;
  }
}

function calling(machine: Machine, instance: RecursiveInstance, values: readonly Evaluate[], at: Place): Evaluate {
  if (instance.reads === undefined) machine.reads.add(instance.unknown);
  else for (const slot of instance.reads) machine.reads.add(slot);
  const { slots, store } = machine;
  const { parameters, first } = instance;
  return () => {
    const depth = store.depth;
    for (let index = 0; index < values.length; index++) store.push((values[index] as Evaluate)());
    const { last, memory } = instance;
    const place = memory === undefined ? 0 : memory.placeOf(store.stack, depth);
    const known = memory === undefined ? NO_VALUE : memory.find(place, store.stack, depth);
    if (known !== NO_VALUE) {
      store.depth = depth;
      return known;
    }
    for (let slot = first; slot < last; slot++) store.push(slots[slot] as number);
    for (let index = 0; index < parameters.length; index++)
      slots[parameters[index] as number] = store.stack[depth + index] as number;
    let result: number;
    // Inline instead of `locating`, which would add a stack frame to every recursive call.
    try {
      result = (instance.body as Evaluate)();
    } catch (error) {
      throw located(error, at);
    }
    const saved = depth + values.length;
    for (let slot = first; slot < last; slot++) slots[slot] = store.stack[saved + slot - first] as number;
    memory?.keep(place, store.stack, depth, result);
    store.depth = depth;
    return result;
  };
}

/**
 * f[a] for a function that is defined by itself, or whose domain has no end: only what is asked for is evaluated, and,
 * where it depends on nothing else, kept. `compileValue` may count instead in how many ways f[a] is true.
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
  const there = scopeOfBody(definition, names, scope);
  const instance = instanceOf(machine, listFor(instances, definition), there, [], 1, ([parameter]) => {
    const slot = parameter as number;
    const { binders, value } = functionOf(definition);
    const isInside = machine.compileMembership(domainOfBinders(binders), there);
    const { bind, scope: inner } = bindElement(machine, binders, there);
    const evaluate =
      compileCount === undefined ? machine.compileValue(value, inner) : compileCount(machine, value, inner);
    return () => {
      const element = machine.slots[slot] as number;
      if (!isInside(element))
        throw new ValueError(`${told(machine.store, element)} is not in the domain of ${definition.name}`);
      bind(element);
      return evaluate();
    };
  });
  return calling(machine, instance, [argument], definition.at);
}

function functionOf({ body, name, at }: Definition): ExpressionOf<'function'> {
  if (body.kind !== 'function') throw new ValueError(`${name} is not defined as a function`, at);
  return body;
}

/** The function as a value: with what it gives for every element of its domain. */
export function tabulated(machine: Machine, definition: Definition, names: Names | undefined, scope: Scope): Evaluate {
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
