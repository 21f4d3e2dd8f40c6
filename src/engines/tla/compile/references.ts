/**
 * Uses of names. An operator is expanded where it is used, so that its arguments may be anything: other operators,
 * primed expressions, sets without end. An argument is evaluated when first needed, as in TLC. Recursive operators are
 * compiled once (`recursion.ts`).
 */
import { unreachable } from '../../../kernel/invariant.ts';
import type { Definition, Expression, Let, Name, Parameter } from '../syntax/syntax-tree.ts';
import { ValueError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { type Closed, isAssigned, positionIn } from './aliases.ts';
import type { BuiltInCall } from './built-in-call.ts';
import { literal } from './constants.ts';
import {
  type Binding,
  type ClosedExpression,
  type Evaluate,
  type KeptCode,
  listFor,
  lookUp,
  type Machine,
  type Names,
  positionOf,
  reusable,
  type Scope,
  UNASSIGNED,
} from './machine.ts';
import { isRandomConstant } from './random.ts';
import { callRecursive, tabulated } from './recursion.ts';

/**
 * What is left of a name when it was looked up: an expression in its scope (entered with `enter`), or code that gives
 * its value.
 */
export type Meaning =
  | {
      readonly kind: 'body';
      readonly expression: Expression;
      readonly scope: Scope;
      readonly lazySlots: number[];
      readonly definition: Definition | undefined;
    }
  | { readonly kind: 'value'; readonly evaluate: Evaluate }
  | { readonly kind: 'built-in'; readonly call: BuiltInCall };

/**
 * `wantsBody`: in an action, an argument or a definition of LET is gone through as if it stood there, since each way to
 * make it true counts.
 */
export function meaningOf(machine: Machine, name: Name, scope: Scope, wantsBody = false): Meaning {
  const args = name.arguments.map((expression) => closed(expression, scope.names));
  return meaningWith(machine, name, args, scope, wantsBody);
}

/** The same for arguments that stand elsewhere. */
function meaningWith(
  machine: Machine,
  name: Name,
  args: readonly ClosedExpression[],
  scope: Scope,
  wantsBody: boolean,
): Meaning {
  const { to } = name;
  switch (to?.kind) {
    case undefined:
      throw new ValueError(`${name.name} is not defined`, name.at);
    case 'variable':
      return { kind: 'value', evaluate: readVariable(machine, to.name, positionOf(machine, to), scope) };
    case 'instance-variable': {
      const { open, current } = scope;
      if (open?.first !== current || open.abstract?.has(to) !== true)
        return meaningOfArgument(machine, args[0] as ClosedExpression, scope, wantsBody);
      return { kind: 'value', evaluate: readVariable(machine, to.name, positionIn(machine, open, to), scope) };
    }
    case 'constant':
      throw new ValueError(`the constant ${name.name} has no value`, name.at);
    case 'model-value':
      return { kind: 'value', evaluate: literal(machine, machine.store.modelValue(to.name)) };
    case 'built-in':
      return { kind: 'built-in', call: { operator: to, arguments: args, scope, at: name.at } };
    case 'definition':
    case 'parameter':
    case 'bound':
      break;
    default:
      return unreachable(to);
  }
  const binding = lookUp(scope.names, to);
  if (binding === undefined || binding.kind === 'definition') {
    if (to.kind === 'definition') return applied(machine, to, binding?.names, args, scope);
    throw new ValueError(`${name.name} has no value here`, name.at);
  }
  if (binding.kind === 'slot') return { kind: 'value', evaluate: readSlot(machine, binding.slot) };
  if (args.length > 0) return operatorMeaning(machine, binding, args, scope, wantsBody);
  if (binding.kind === 'lazy' && !wantsBody) {
    const evaluate = lazyValue(machine, binding, scope);
    if (evaluate !== undefined) return { kind: 'value', evaluate };
  }
  return meaningOfArgument(machine, binding, scope, wantsBody);
}

function meaningOfArgument(machine: Machine, { expression, names }: Closed, scope: Scope, wantsBody: boolean): Meaning {
  const there = { ...scope, names };
  if (expression.kind === 'name') return meaningOf(machine, expression, there, wantsBody);
  return { kind: 'body', expression, scope: there, lazySlots: [], definition: undefined };
}

/** An operator that was passed as an argument, applied. */
function operatorMeaning(
  machine: Machine,
  operator: Pick<ClosedExpression, 'expression' | 'names'>,
  args: readonly ClosedExpression[],
  scope: Scope,
  wantsBody = false,
): Meaning {
  const { expression, names } = operator;
  const there = { ...scope, names };
  if (expression.kind === 'name') return meaningWith(machine, expression, args, there, wantsBody);
  if (expression.kind !== 'lambda') throw new ValueError('expected an operator', expression.at);
  const { scope: inner, lazySlots } = withArguments(machine, expression.parameters, args, names, scope);
  return { kind: 'body', expression: expression.body, scope: inner, lazySlots, definition: undefined };
}

function applied(
  machine: Machine,
  definition: Definition,
  names: Names | undefined,
  args: readonly ClosedExpression[],
  around: Scope,
): Meaning {
  // Random operators draw by the state, so a constant that uses them is evaluated outside of any state.
  const isStateless = names === undefined && isRandomConstant(definition);
  const scope = isStateless ? { names, current: -1, next: -1, open: undefined } : around;
  if (definition.isRecursive) {
    const evaluate = definition.isFunction
      ? tabulated(machine, definition, names, scope)
      : callRecursive(machine, definition, names, args, scope);
    return { kind: 'value', evaluate };
  }
  const { scope: inner, lazySlots } = withArguments(machine, definition.parameters, args, names, scope);
  return { kind: 'body', expression: definition.body, scope: inner, lazySlots, definition };
}

/** The scope of a body: its parameters mean the arguments. */
function withArguments(
  machine: Machine,
  parameters: readonly Parameter[],
  args: readonly ClosedExpression[],
  names: Names | undefined,
  scope: Scope,
): { readonly scope: Scope; readonly lazySlots: number[] } {
  const lazySlots: number[] = [];
  let inner = names;
  for (const [index, declaration] of parameters.entries()) {
    const argument = args[index];
    if (argument === undefined) throw new ValueError(`an argument for ${declaration.name} is missing`, declaration.at);
    const binding = declaration.arity > 0 ? argument : boundArgument(machine, argument, lazySlots);
    inner = { declaration, binding, outer: inner };
  }
  return { scope: { ...scope, names: inner }, lazySlots };
}

function boundArgument(machine: Machine, argument: ClosedExpression, lazySlots: number[]): Binding {
  const { expression, names } = argument;
  if (expression.kind === 'name' && expression.arguments.length === 0 && expression.to !== undefined) {
    // What the name leads to serves as well.
    const binding = lookUp(names, expression.to);
    if (binding !== undefined && binding.kind !== 'definition') return binding;
  }
  return isPlain(expression) ? argument : lazy(machine, argument, lazySlots);
}

export function lazy(machine: Machine, argument: ClosedExpression, lazySlots: number[]): Binding {
  const slot = machine.allocate(1);
  lazySlots.push(slot);
  return { ...argument, kind: 'lazy', slot, kept: [] };
}

/** What costs nothing to evaluate again, or cannot be evaluated by itself. */
function isPlain(expression: Expression): boolean {
  switch (expression.kind) {
    case 'number':
    case 'string':
    case 'boolean':
    case 'old-value':
    case 'lambda':
      return true;
    case 'unary':
      return expression.operator === "'" || isUnlisted(expression);
    case 'name':
      if (expression.to?.kind === 'instance-variable') return expression.arguments.every(isPlain);
      return expression.to?.kind === 'variable' || expression.to?.kind === 'model-value' || isUnlisted(expression);
    default:
      return isUnlisted(expression);
  }
}

/** A set that is better not listed, or has no end: membership looks at how it is written. */
function isUnlisted(expression: Expression): boolean {
  switch (expression.kind) {
    case 'primitive-set':
    case 'function-set':
    case 'record-set':
    case 'product':
      return true;
    case 'unary':
      return expression.operator === 'SUBSET';
    case 'binary':
      return (
        ['\\cup', '\\cap', '\\'].includes(expression.operator) && [expression.left, expression.right].some(isUnlisted)
      );
    case 'name': {
      const { to } = expression;
      if (to?.kind === 'definition') return to.parameters.length === 0 && !to.isRecursive && isUnlisted(to.body);
      return to?.kind === 'built-in' && (to.arity === 0 || to.name === 'Seq');
    }
    default:
      return false;
  }
}

/** The definitions of LET, as names for its body. */
export function withDefinitions(
  machine: Machine,
  { definitions }: Let,
  scope: Scope,
): { readonly scope: Scope; readonly lazySlots: number[] } {
  const lazySlots: number[] = [];
  const later: Extract<Binding, { kind: 'definition' }>[] = [];
  let names = scope.names;
  for (const definition of definitions) {
    const isValue = definition.parameters.length === 0 && !definition.isRecursive;
    let binding: Binding;
    if (isValue) binding = lazy(machine, closed(definition.body, names), lazySlots);
    else {
      binding = { kind: 'definition', names };
      later.push(binding);
    }
    names = { declaration: definition, binding, outer: names };
  }
  for (const binding of later) binding.names = names;
  return { scope: { ...scope, names }, lazySlots };
}

function closed(expression: Expression, names: Names | undefined): ClosedExpression {
  return { kind: 'expression', expression, names };
}

/** Code that evaluates when first needed; undefined where what it gives may differ the next time. */
function lazyValue(
  machine: Machine,
  { expression, names, slot, kept }: Extract<Binding, { kind: 'lazy' }>,
  scope: Scope,
): Evaluate | undefined {
  const { current, next } = scope;
  // One slot serves one pair of states: under a prime, the expression is another.
  if (kept.some((each) => each.current !== current || each.next !== next)) return undefined;
  return reusable(machine, kept, scope, () => {
    const evaluate = machine.compileValue(expression, { ...scope, names });
    return machine.constants.has(evaluate) ? evaluate : keeping(machine, slot, evaluate);
  });
}

function keeping({ slots }: Machine, slot: number, evaluate: Evaluate): Evaluate {
  return () => {
    const there = slots[slot] as number;
    if (there !== NO_VALUE) return there;
    const value = evaluate();
    slots[slot] = value;
    return value;
  };
}

export function readSlot(machine: Machine, slot: number): Evaluate {
  machine.reads.add(slot);
  const { slots } = machine;
  const evaluate = (): number => slots[slot] as number;
  machine.slotReaders.set(evaluate, slot);
  return evaluate;
}

function readVariable(machine: Machine, name: string, position: number, scope: Scope): Evaluate {
  const { current, open } = scope;
  if (current < 0) {
    machine.reads.add(UNASSIGNED);
    return () => {
      throw new ValueError(`${name} has no value here: only a constant expression may stand here`);
    };
  }
  if (open?.first === current && !isAssigned(open, position)) {
    machine.reads.add(UNASSIGNED);
    const [next, assignment] = open.isInitial === true ? [name, `${name} = …`] : [`${name}'`, `${name}' = …`];
    const element = open.isInitial === true ? '' : `; for one element, ${name}' = [${name} EXCEPT ![i] = …]`;
    return () => {
      const message = `${next} is used before it has a value`;
      throw new ValueError(message, undefined, `Only this gives it a value: ${assignment}${element}.`);
    };
  }
  return readSlot(machine, current + position);
}

/** The code of what a name stands for; that of a definition without parameters is kept, since many places use it. */
export function bodyCode<Result>(
  machine: Machine,
  { definition, expression, scope: inner, lazySlots }: Meaning & { readonly kind: 'body' },
  kept: Map<Definition, KeptCode<() => Result>[]>,
  compileBody: (machine: Machine, expression: Expression, scope: Scope) => () => Result,
): () => Result {
  const compile = (): (() => Result) => entering(machine, lazySlots, compileBody(machine, expression, inner));
  if (definition === undefined || inner.names !== undefined) return compile();
  return reusable(machine, listFor(kept, definition), inner, compile) ?? compile();
}

/** Code whose lazy arguments and definitions are evaluated anew each time it is entered. */
export function entering<Result>(machine: Machine, lazySlots: readonly number[], run: () => Result): () => Result {
  const { slots } = machine;
  const [first, second] = lazySlots;
  if (first === undefined) return run;
  if (second === undefined)
    return () => {
      slots[first] = NO_VALUE;
      return run();
    };
  return () => {
    for (const slot of lazySlots) slots[slot] = NO_VALUE;
    return run();
  };
}
