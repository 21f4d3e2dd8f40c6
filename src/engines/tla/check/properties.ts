/**
 * What is to be checked, sorted by what it takes to judge it: a state, a step, the initial states, or whole behaviours.
 * A PROPERTY may ask for several of these at once, as a refinement does: Init /\ [][Next]_vars /\ WF_vars(Next).
 */

import { someChoice } from '../compile/binders.ts';
import type { Machine, Scope, Test } from '../compile/machine.ts';
import { entering } from '../compile/references.ts';
import type { Specification } from '../names/specification.ts';
import { nameOf } from '../syntax/nodes.ts';
import type { Place } from '../syntax/source.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { renderValue } from '../values/render-value.ts';
import { bodyOf, conjunctsOf, isTemporal, type Part, partOf, predicateConjuncts } from './formula-parts.ts';

export interface StateProperty {
  /** The name that the configuration gives. */
  readonly name: string;
  readonly at: Place;
  readonly part: Part;
  /** Of an invariant, or what []P asks for in a PROPERTY. */
  readonly holds: Test;
}

export interface Properties {
  /** Judged in every state. */
  readonly invariants: readonly StateProperty[];
  /** Judged of every step. */
  readonly steps: readonly StateProperty[];
  readonly initial: readonly StateProperty[];
  readonly temporal: readonly { readonly name: string; readonly part: Part }[];
}

/** `made` is the state just made; `step` the pair of the state it was made from and itself. */
export function propertiesOf(
  machine: Machine,
  { invariants, properties }: Specification['checked'],
  made: Scope,
  step: Scope,
): Properties {
  const found: { [Kind in keyof Properties]: Properties[Kind][number][] } = {
    invariants: [],
    steps: [],
    initial: [],
    temporal: [],
  };
  const judged = ({ name, at }: Definition, part: Part, scope: Scope): StateProperty => ({
    name,
    at,
    part,
    holds: testOf(machine, part, scope),
  });
  for (const definition of invariants) found.invariants.push(judged(definition, partOf(definition), made));
  for (const definition of properties) {
    const { name } = definition;
    for (const part of conjunctsOf(machine, partOf(definition), made)) {
      const { expression } = part;
      const inner = expression.kind === 'unary' && expression.operator === '[]' ? expression.operand : undefined;
      if (!isTemporal(expression, part.names)) found.initial.push(judged(definition, part, made));
      else if (inner?.kind === 'step') found.steps.push(judged(definition, { ...part, expression: inner }, step));
      else if (inner !== undefined && !isTemporal(inner, part.names))
        found.invariants.push(judged(definition, { ...part, expression: inner }, made));
      else found.temporal.push({ name, part });
    }
  }
  return found;
}

export function testOf(machine: Machine, { expression, names, lazySlots }: Part, scope: Scope): Test {
  return entering(machine, lazySlots, machine.compileTest(expression, { ...scope, names }));
}

export interface BrokenPart {
  readonly at: Place;
  /** Of \A a, b \in S : P, the values for which P is false. */
  readonly values: Readonly<Record<string, string>>;
}

/** The first conjunct that is false: of a broken invariant, what broke it. */
export function brokenConjunct(machine: Machine, part: Part, scope: Scope): BrokenPart {
  const broken = predicateConjuncts(machine, part, scope).find((each) => !testOf(machine, each, scope)()) ?? part;
  const body = bodyOf(machine, broken, scope);
  return { at: body.expression.at, values: valuesThatBreak(machine, body, scope) };
}

/** Of \A x \in S : P for which x it is false, of ~ \E x \in S : P for which x it is true. */
function valuesThatBreak(machine: Machine, { expression, names, lazySlots }: Part, scope: Scope): BrokenPart['values'] {
  const isDenied = expression.kind === 'unary' && expression.operator === '~';
  const quantified = isDenied ? expression.operand : expression;
  if (quantified.kind !== 'quantified' || quantified.quantifier !== (isDenied ? '\\E' : '\\A')) return {};
  const { binders, body } = quantified;
  const variables = binders.flatMap((binder) => binder.variables);
  let values: BrokenPart['values'] = {};
  const find = someChoice(machine, binders, { ...scope, names }, (inner) => {
    const holds = machine.compileTest(body, inner);
    const evaluated = variables.map((to) => [to.name, machine.compileValue(nameOf(to), inner)] as const);
    return () => {
      if (holds() !== isDenied) return false;
      values = Object.fromEntries(
        evaluated.map(([name, evaluate]) => [name, renderValue(machine.store, evaluate(), VALUE_LENGTH_MAX)]),
      );
      return true;
    };
  });
  entering(machine, lazySlots, find)();
  return values;
}

const VALUE_LENGTH_MAX = 500;
