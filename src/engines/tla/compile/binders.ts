/** Bound variables, and going through the elements of their sets in TLC's order. */
import type { Binder, BoundVariable, Expression } from '../syntax/syntax-tree.ts';
import { requireSequence } from '../values/functions.ts';
import { located } from '../values/meter.ts';
import { requireFinite } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { FIRST_REFERENCE } from '../values/value-store.ts';
import { type Evaluate, type Machine, type Scope, type Test, withSlot } from './machine.ts';

/** Whether `body` is true for some choice of the bound variables: it is asked no further then. */
export function someChoice(
  machine: Machine,
  binders: readonly Binder[],
  scope: Scope,
  compileBody: (scope: Scope) => Test,
): Test {
  const [first, ...others] = binders;
  if (first === undefined) return compileBody(scope);
  // The sets of all binders stand outside: none may name the variables of another.
  const domains = binders.map(({ set }) => machine.compileValue(set, scope));
  return someOf(machine, [first, ...others], domains, scope, compileBody);
}

function someOf(
  machine: Machine,
  binders: readonly Binder[],
  domains: readonly Evaluate[],
  scope: Scope,
  compileBody: (scope: Scope) => Test,
): Test {
  const [binder, ...others] = binders;
  const [domain, ...otherDomains] = domains;
  if (binder === undefined || domain === undefined) return compileBody(scope);
  const { scope: inner, first } = bindVariables(machine, binder.variables, scope);
  const body = someOf(machine, others, otherDomains, inner, compileBody);
  const { slots, store } = machine;
  if (binder.isTuple) return someTuple(machine, binder, domain, first, body);
  const { meter } = store;
  return () => {
    try {
      const set = domain();
      const size = store.sizeOf(requireFinite(store, set));
      const from = set - FIRST_REFERENCE + 1;
      for (let index = from; index < from + size; index++) {
        meter.spend(1);
        slots[first] = store.words[index] as number;
        if (body()) return true;
      }
      return false;
    } catch (error) {
      throw located(error, binder.set.at);
    }
  };
}

function someTuple(machine: Machine, binder: Binder, domain: Evaluate, first: number, body: Test): Test {
  const { store } = machine;
  const { length } = binder.variables;
  return () => {
    try {
      const set = domain();
      const size = store.sizeOf(requireFinite(store, set));
      for (let index = 0; index < size; index++) {
        spread(machine, store.item(set, index), first, length);
        if (body()) return true;
      }
      return false;
    } catch (error) {
      throw located(error, binder.set.at);
    }
  };
}

export function bindVariables(
  machine: Machine,
  variables: readonly BoundVariable[],
  scope: Scope,
): { readonly scope: Scope; readonly first: number } {
  const first = machine.allocate(variables.length);
  let inner = scope;
  for (const [index, variable] of variables.entries()) inner = withSlot(inner, variable, first + index);
  return { scope: inner, first };
}

/** Gives the elements of a tuple to variables whose slots follow each other. */
export function spread({ store, slots }: Machine, tuple: number, first: number, length: number): void {
  requireSequence(store, tuple);
  if (store.sizeOf(tuple) !== length) throw new ValueError(`expected tuples of ${length} elements`);
  for (let index = 0; index < length; index++) slots[first + index] = store.item(tuple, index);
}

/** Gives one argument of a function to its binders: with several, it is a tuple. */
export function bindElement(
  machine: Machine,
  binders: readonly Binder[],
  scope: Scope,
): { readonly scope: Scope; readonly bind: (element: number) => void } {
  let inner = scope;
  const binds = binders.map(({ variables, isTuple }) => {
    const bound = bindVariables(machine, variables, inner);
    inner = bound.scope;
    return isTuple
      ? (element: number): void => spread(machine, element, bound.first, variables.length)
      : (element: number): void => {
          machine.slots[bound.first] = element;
        };
  });
  const [only] = binds;
  if (only !== undefined && binds.length === 1) return { scope: inner, bind: only };
  const { store } = machine;
  const bind = (element: number): void => {
    requireSequence(store, element);
    for (const [index, each] of binds.entries()) each(store.item(element, index));
  };
  return { scope: inner, bind };
}

/** The domain of [x \in S, y \in T |-> e] is S \X T. */
export function domainOfBinders(binders: readonly Binder[]): Expression {
  const [first, ...others] = binders;
  if (first === undefined) throw new ValueError('a function needs a domain');
  if (others.length === 0) return first.set;
  return { kind: 'product', sets: binders.map(({ set }) => set), at: first.set.at };
}
