/** A call of a built-in operator, and helpers that compile its arguments. */
import { nameOf } from '../syntax/nodes.ts';
import type { Place } from '../syntax/source.ts';
import type { BoundVariable, BuiltIn, Expression, Parameter } from '../syntax/syntax-tree.ts';
import { told } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import type { ValueStore } from '../values/value-store.ts';
import { FIRST_REFERENCE, KIND } from '../values/value-store.ts';
import type { ClosedExpression, Evaluate, Machine, Names, Scope } from './machine.ts';

export interface BuiltInCall {
  readonly operator: BuiltIn;
  readonly arguments: readonly ClosedExpression[];
  readonly scope: Scope;
  readonly at: Place;
}

export function integer(store: ValueStore, value: number): number {
  if (value < FIRST_REFERENCE) return value;
  if (!store.isInteger(value)) {
    const advice = store.isKind(value, KIND.tuple) ? 'Sequences are joined with "\\o".' : undefined;
    throw new ValueError(`expected an integer, found ${told(store, value)}`, undefined, advice);
  }
  return store.integerOf(value);
}

export function argumentOf(
  machine: Machine,
  { arguments: args, scope, operator, at }: BuiltInCall,
  index: number,
): Evaluate {
  const argument = args[index];
  if (argument === undefined) throw new ValueError(`${operator.name} needs ${operator.arity} arguments`, at);
  return machine.compileValue(argument.expression, { ...scope, names: argument.names });
}

/** An operator that was passed as an argument, applied to values that stand in slots. */
export function applied(
  machine: Machine,
  call: BuiltInCall,
  index: number,
  arity: number,
): { readonly first: number; readonly expression: Expression; readonly scope: Scope } {
  const operator = call.arguments[index];
  if (operator === undefined) throw new ValueError(`${call.operator.name} needs an operator`, call.at);
  const { at } = call;
  const first = machine.allocate(arity);
  const to: Parameter = { kind: 'parameter', name: call.operator.name, arity, at };
  let names: Names = { declaration: to, binding: operator, outer: operator.names };
  const args: Expression[] = [];
  for (let place = 0; place < arity; place++) {
    const argument: BoundVariable = { kind: 'bound', name: `${place + 1}`, at };
    names = { declaration: argument, binding: { kind: 'slot', slot: first + place }, outer: names };
    args.push(nameOf(argument));
  }
  return { first, expression: { ...nameOf(to), arguments: args }, scope: { ...call.scope, names } };
}
