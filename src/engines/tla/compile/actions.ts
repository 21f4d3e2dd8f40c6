/**
 * Actions and initial predicates as code that makes states. An action is compiled in continuation form: the code of a
 * conjunct gives variables their values and calls the code of the next one; at the end a successor is complete. Which
 * variables have a value at a place is known while compiling, so `x' = e` is an assignment or a comparison there.
 *
 * TLC counts a successor once for each way to make the action true. Guards are not gone through way by way, though:
 * their ways are counted (`witnesses.ts`) and multiply the weight of the successor.
 */
import { partsOf } from '../syntax/parts.ts';
import type { Binary, Expression, InstanceVariable, Name, Quantified, Variable } from '../syntax/syntax-tree.ts';
import { requireFinite, subsetsOf } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { componentsOf, isAssigned, positionIn, unaliased, variableOf, withAssigned } from './aliases.ts';
import { bindElement, someChoice } from './binders.ts';
import { branching } from './branching.ts';
import { allOf } from './connectives.ts';
import { type Evaluate, lookUp, type Machine, type Names, type Scope, type Test, UNASSIGNED } from './machine.ts';
import { entering, meaningOf } from './references.ts';
import { isPlainTest, waysToBeTrue } from './witnesses.ts';

/** Makes states and hands them on; true ends the search for more. */
export type Act = () => boolean;

/** Compiles what comes after, for the scope in which it stands: it tells which variables have a value. */
export type Continue = (scope: Scope) => Act;

export function compileAction(machine: Machine, expression: Expression, scope: Scope, then: Continue): Act {
  return machine.traced(compile(machine, expression, scope, then), expression.at);
}

function compile(machine: Machine, expression: Expression, scope: Scope, then: Continue): Act {
  noteSecondValue(machine, expression, scope);
  if (isComplete(machine, scope)) return guard(machine.compileTest(expression, scope), then(scope));
  if (!looksAtOpenState(expression, scope)) return guarded(machine, expression, scope, then);
  switch (expression.kind) {
    case 'and':
      return conjunction(machine, expression.items, scope, then);
    case 'or': {
      const next = sharing(then);
      const act = oneAfterAnother(expression.items.map((item) => compileAction(machine, item, scope, next)));
      const { meter } = machine.store;
      // Conjoined disjunctions branch exponentially without any other metered operation.
      return () => {
        meter.spend(1);
        return act();
      };
    }
    case 'quantified': {
      const { quantifier, binders, body } = expression;
      if (binders.length === 0) break;
      if (quantifier === '\\A') {
        const { reads } = machine.noting(() => machine.compileTest(expression, scope));
        if (reads.has(UNASSIGNED)) return forEveryElement(machine, expression, scope, then);
        break;
      }
      return someChoice(machine, binders, scope, (inner) =>
        compileAction(machine, body, inner, returning(scope, then)),
      );
    }
    case 'if':
    case 'case':
    case 'let': {
      const next = sharing(returning(scope, then));
      return branching(machine, expression, scope, (part, inner) => compileAction(machine, part, inner, next));
    }
    case 'name':
      return named(machine, expression, scope, then);
    case 'unary':
      if (expression.operator === 'UNCHANGED') return unchanged(machine, expression.operand, scope, then);
      break;
    case 'step': {
      const { changing, action, subscript, at } = expression;
      const same: Expression = { kind: 'unary', operator: 'UNCHANGED', operand: subscript, at };
      if (!changing) return compileAction(machine, { kind: 'or', items: [action, same], at }, scope, then);
      return conjunction(machine, [action, { kind: 'unary', operator: '~', operand: same, at }], scope, then);
    }
    case 'binary':
      return binary(machine, expression, scope, then);
    default:
  }
  return guarded(machine, expression, scope, then);
}

/** x' = e and UNCHANGED x, where x' has a value: what they say is only compared with it. */
function noteSecondValue(machine: Machine, expression: Expression, scope: Scope): void {
  const { open } = scope;
  if (open === undefined || open.assigned === 0n) return;
  const isUnchanged = expression.kind === 'unary' && expression.operator === 'UNCHANGED';
  const variables = isUnchanged
    ? (expression.operand.kind === 'tuple' ? expression.operand.items : [expression.operand]).map((each) =>
        variableOf({ expression: each, names: scope.names }, open),
      )
    : expression.kind === 'binary' && expression.operator === '='
      ? [assignedVariable(expression.left, scope)]
      : [];
  for (const variable of variables) {
    if (variable?.kind === 'variable' && isAssigned(open, positionIn(machine, open, variable)))
      machine.repeated.push({ variable: variable.name, at: expression.at });
  }
}

export function isComplete(machine: Machine, { open }: Scope): boolean {
  if (open === undefined) return true;
  return open.assigned === (1n << BigInt(machine.variables.length + (open.abstract?.size ?? 0))) - 1n;
}

/** Names that were bound on the way end here; what was assigned stays. */
function returning(outer: Scope, then: Continue): Continue {
  return ({ open }) => then({ ...outer, open });
}

/** Where several ways lead to the same place with the same variables assigned, they share its code. */
function sharing(then: Continue): Continue {
  const known = new Map<bigint | undefined, Act>();
  return (scope) => {
    const assigned = scope.open?.assigned;
    const act = known.get(assigned) ?? then(scope);
    known.set(assigned, act);
    return act;
  };
}

function conjunction(machine: Machine, items: readonly Expression[], scope: Scope, then: Continue): Act {
  const [first, ...others] = items;
  if (first === undefined) return then(scope);
  return compileAction(machine, first, scope, ({ open }) => conjunction(machine, others, { ...scope, open }, then));
}

export function oneAfterAnother(acts: readonly Act[]): Act {
  const [first, second] = acts;
  if (first !== undefined && second !== undefined && acts.length === 2) return () => first() || second();
  return () => {
    for (let index = 0; index < acts.length; index++) if ((acts[index] as Act)()) return true;
    return false;
  };
}

/**
 * \A n \in S : A is a conjunction of A for each element. The first may give variables their values, which the others are
 * compared with. So A is compiled once for each set of variables that have a value when an element's turn comes.
 */
function forEveryElement(machine: Machine, expression: Quantified, scope: Scope, then: Continue): Act {
  const [binder, ...others] = expression.binders;
  if (binder === undefined) return guarded(machine, expression, scope, then);
  const { slots, store } = machine;
  const domain = machine.compileValue(binder.set, scope);
  const body = others.length === 0 ? expression.body : { ...expression, binders: others };
  const first = machine.nextSlot;
  const { scope: inner, bind } = bindElement(machine, [binder], scope);
  const known = new Map<bigint | undefined, Act>();
  let set = 0;
  let index = 0;
  const nextElement = (open: Scope['open']): Act => {
    const assigned = open?.assigned;
    const compiled = known.get(assigned);
    if (compiled !== undefined) return compiled;
    let act: Act = () => false;
    let end: Act = () => false;
    const turn: Act = () => {
      if (index === store.sizeOf(set)) return end();
      // The element before goes on to its other ways afterwards, with what it had bound.
      const bound = slots.slice(first, last);
      bind(store.item(set, index));
      index += 1;
      const isEnd = act();
      index -= 1;
      slots.set(bound, first);
      return isEnd;
    };
    known.set(assigned, turn);
    end = then({ ...scope, open });
    act = compileAction(machine, body, { ...inner, open }, (after) => nextElement(after.open));
    return turn;
  };
  const start = nextElement(scope.open);
  const last = machine.nextSlot;
  return () => {
    const outer = [set, index] as const;
    set = requireFinite(store, domain());
    index = 0;
    const isEnd = start();
    [set, index] = outer;
    return isEnd;
  };
}

function guard(test: Test, next: Act): Act {
  return () => test() && next();
}

/** A condition: each way to make it true counts as long as a variable has no value. */
function guarded(machine: Machine, expression: Expression, scope: Scope, then: Continue): Act {
  if (isPlainTest(machine, expression, scope)) return guard(machine.compileTest(expression, scope), then(scope));
  const ways = waysToBeTrue(machine, expression, scope);
  const next = then(scope);
  return () => {
    const count = ways();
    if (count === 0) return false;
    const { weight } = machine;
    machine.weight = weight * count;
    const isEnd = next();
    machine.weight = weight;
    return isEnd;
  };
}

function named(machine: Machine, name: Name, scope: Scope, then: Continue): Act {
  const meaning = meaningOf(machine, name, scope, true);
  if (meaning.kind !== 'body') return guard(machine.compileTest(name, scope), then(scope));
  const { expression, scope: inner, lazySlots } = meaning;
  return entering(machine, lazySlots, compileAction(machine, expression, inner, returning(scope, then)));
}

function binary(machine: Machine, expression: Binary, scope: Scope, then: Continue): Act {
  const { operator, left, right } = expression;
  if (operator === '=>') {
    const condition = machine.compileTest(left, scope);
    const next = sharing(then);
    const yes = compileAction(machine, right, scope, next);
    const no = next(scope);
    return () => (condition() ? yes() : no());
  }
  const { open } = scope;
  const variable = assignedVariable(left, scope);
  if (variable === undefined || open === undefined) return guarded(machine, expression, scope, then);
  const position = positionIn(machine, open, variable);
  if (isAssigned(open, position)) return guarded(machine, expression, scope, then);
  const inner = { ...scope, open: withAssigned(open, position) };
  return assignment(machine, expression, open.first + position, scope, () => then(inner));
}

function assignment(machine: Machine, expression: Binary, slot: number, scope: Scope, then: () => Act): Act {
  const value = machine.compileValue(expression.right, scope);
  switch (expression.operator) {
    case '=':
      return assigning(machine, slot, value, then());
    case '\\in':
      return choosing(machine, slot, value, then());
    case '\\subseteq':
      return choosing(machine, slot, () => subsetsOf(machine.store, value()), then());
    default:
      throw new ValueError(`${expression.operator} gives a variable no value`, expression.at);
  }
}

function assigning({ slots }: Machine, slot: number, evaluate: Evaluate, next: Act): Act {
  return () => {
    slots[slot] = evaluate();
    return next();
  };
}

function choosing({ slots, store }: Machine, slot: number, evaluate: Evaluate, next: Act): Act {
  return () => {
    const set = requireFinite(store, evaluate());
    for (let index = 0, size = store.sizeOf(set); index < size; index++) {
      slots[slot] = store.item(set, index);
      if (next()) return true;
    }
    return false;
  };
}

/** The variable on the left of an assignment: x' in an action, x in an initial predicate; also through other names. */
function assignedVariable(left: Expression, { names, open, current }: Scope): Variable | InstanceVariable | undefined {
  if (open?.first === current) return variableOf({ expression: left, names }, open);
  const { expression, names: inner } = unaliased({ expression: left, names }, open);
  const isPrimed = expression.kind === 'unary' && expression.operator === "'";
  return isPrimed ? variableOf({ expression: expression.operand, names: inner }, open) : undefined;
}

function unchanged(machine: Machine, operand: Expression, scope: Scope, then: Continue): Act {
  let { open } = scope;
  const copied: number[] = [];
  const kept: { readonly slot: number; readonly before: Evaluate }[] = [];
  const tests: Test[] = [];
  for (const { expression, names } of componentsOf({ expression: operand, names: scope.names }, open)) {
    const variable = variableOf({ expression, names }, open);
    const position = variable === undefined || open === undefined ? -1 : positionIn(machine, open, variable);
    const there = { ...scope, names, open };
    if (open === undefined || position < 0 || isAssigned(open, position)) {
      const same: Expression = { kind: 'unary', operator: 'UNCHANGED', operand: expression, at: expression.at };
      tests.push(machine.compileTest(same, there));
      continue;
    }
    if (variable?.kind === 'variable') {
      copied.push(position);
      machine.reads.add(scope.current + position);
    } else kept.push({ slot: open.first + position, before: machine.compileValue(expression, there) });
    open = withAssigned(open, position);
  }
  let next = then({ ...scope, open });
  if (tests.length > 0) next = guard(allOf(tests), next);
  for (const { slot, before } of kept) next = assigning(machine, slot, before, next);
  return copying(machine, scope, copied, next);
}

function copying({ slots }: Machine, { current, next: first }: Scope, positions: readonly number[], next: Act): Act {
  const [only, second] = positions;
  if (only === undefined) return next;
  if (second === undefined)
    return () => {
      slots[first + only] = slots[current + only] as number;
      return next();
    };
  return () => {
    for (let index = 0; index < positions.length; index++) {
      const position = positions[index] as number;
      slots[first + position] = slots[current + position] as number;
    }
    return next();
  };
}

/**
 * Whether an expression speaks of the state that is being made: variables in an initial predicate, primed ones in an
 * action. What does not is a guard.
 */
function looksAtOpenState(expression: Expression, { names, open, current }: Scope): boolean {
  return open !== undefined && speaksOf(expression, names, open.first === current);
}

/** `ofState`: of variables at all; else of the next state. */
function speaksOf(expression: Expression, names: Names | undefined, ofState: boolean): boolean {
  switch (expression.kind) {
    case 'unary':
      if (expression.operator === "'" || expression.operator === 'UNCHANGED') return true;
      if (expression.operator === 'ENABLED') return ofState;
      break;
    case 'step':
      return true;
    case 'let':
      return (
        speaksOf(expression.body, names, ofState) ||
        expression.definitions.some(({ body }) => speaksOf(body, names, ofState))
      );
    case 'name': {
      const { to } = expression;
      if (expression.arguments.some((argument) => speaksOf(argument, names, ofState))) return true;
      const binding = to === undefined ? undefined : lookUp(names, to);
      if (binding?.kind === 'expression' || binding?.kind === 'lazy')
        return speaksOf(binding.expression, binding.names, ofState);
      // A LET operator may use a primed argument of the definition around it.
      if (binding?.kind === 'definition' && to?.kind === 'definition' && !to.isRecursive)
        return speaksOf(to.body, binding.names, ofState);
      if (to?.kind === 'definition') return to.level === 'action' || (ofState && to.level !== 'constant');
      return to?.kind === 'variable' && ofState;
    }
    default:
  }
  return partsOf(expression).some((part) => speaksOf(part, names, ofState));
}
