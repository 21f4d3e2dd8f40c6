/**
 * ENABLED A: whether A can produce a next state. That state is built in separate slots and then discarded. An ENABLED
 * that was imported through an instance also has slots for the instance's variables (`../names/instantiate.ts`).
 */
import type { Expression, ExpressionOf, Unary } from '../syntax/syntax-tree.ts';
import { ValueError } from '../values/value-error.ts';
import { compileAction, type Generate } from './actions.ts';
import { componentsOf, isAssigned, positionIn, variableOf } from './aliases.ts';
import type { Machine, OpenState, Scope, Test } from './machine.ts';

const FOUND: Generate = () => true;

export function enabledTest(machine: Machine, { operand, instanceVariables = [], at }: Unary, scope: Scope): Test {
  const { length } = machine.variables;
  const next = machine.allocate(length + instanceVariables.length);
  const abstract = new Map(instanceVariables.map((variable, index) => [variable, next + length + index]));
  const inner: Scope = { ...scope, next, open: { first: next, assigned: 0n, abstract } };
  const { code: isFound, reads } = machine.trackReads(() =>
    operand.kind === 'step' && operand.changing
      ? changingStep(machine, operand, inner)
      : compileAction(machine, operand, inner, () => FOUND),
  );
  if (scope.open?.first === scope.current && !canBeRead(machine, scope.open, reads))
    throw new ValueError(
      'ENABLED cannot be evaluated in a state that is still being built',
      at,
      'Assign the variables before the ENABLED, and do not prime an ENABLED inside another.',
    );
  return () => {
    const { weight } = machine;
    const found = isFound();
    machine.weight = weight;
    return found;
  };
}

/** <<A>>_v. If A leaves a variable of v unconstrained, that variable can change, so any step of A will do. */
function changingStep(machine: Machine, { action, subscript, at }: ExpressionOf<'step'>, scope: Scope): Generate {
  const unchanged: Expression = { kind: 'unary', operator: 'UNCHANGED', operand: subscript, at };
  const changes: Expression = { kind: 'unary', operator: '~', operand: unchanged, at };
  const { names } = scope;
  return compileAction(machine, action, scope, ({ open }) => {
    const isFree = componentsOf({ expression: subscript, names }, open).some((component) => {
      const variable = variableOf(component, open);
      return variable !== undefined && open !== undefined && !isAssigned(open, positionIn(machine, open, variable));
    });
    return isFree ? FOUND : compileAction(machine, changes, { ...scope, open }, () => FOUND);
  });
}

/**
 * Code under ENABLED tracks only its own open state, so it cannot detect unassigned variables of an enclosing state.
 */
function canBeRead({ variables }: Machine, open: OpenState, reads: ReadonlySet<number>): boolean {
  if ((open.abstract?.size ?? 0) > 0) return false;
  return variables.every((_, position) => isAssigned(open, position) || !reads.has(open.first + position));
}
