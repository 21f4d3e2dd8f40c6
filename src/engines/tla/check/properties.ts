/**
 * Classifies the properties as invariants, action properties, initial conditions and liveness properties. One PROPERTY
 * may contain several of these, as a refinement does: Init /\ [][Next]_vars /\ WF_vars(Next).
 */

import { compileExists } from '../compile/binders.ts';
import type { Machine, Scope, Test } from '../compile/machine.ts';
import { type Probe, probesOf } from '../compile/probes.ts';
import { withLazySlots } from '../compile/references.ts';
import type { Specification } from '../names/specification.ts';
import { nameOf } from '../syntax/nodes.ts';
import type { Span } from '../syntax/source.ts';
import type { Definition, Expression } from '../syntax/syntax-tree.ts';
import { renderValue } from '../values/render-value.ts';
import { bodyOf, conjunctsOf, isTemporal, type Part, partOf, predicateConjuncts } from './formula-parts.ts';

export interface StateProperty {
  /** The property's name in the configuration. */
  readonly name: string;
  readonly at: Span;
  readonly part: Part;
  readonly holds: Test;
}

export interface Properties {
  /** Checked in every state. */
  readonly invariants: readonly StateProperty[];
  /** Checked on every step. */
  readonly steps: readonly StateProperty[];
  readonly initial: readonly StateProperty[];
  readonly temporal: readonly { readonly name: string; readonly part: Part }[];
  readonly probes: ReadonlyMap<Definition, ReadonlyMap<Expression, Probe>>;
}

/** `successor` is the scope of the successor state, and `step` is the scope of the transition to it. */
export function propertiesOf(
  machine: Machine,
  { invariants, properties }: Specification['checked'],
  successor: Scope,
  step: Scope,
): Properties {
  const classified: { [Kind in Exclude<keyof Properties, 'probes'>]: Properties[Kind][number][] } = {
    invariants: [],
    steps: [],
    initial: [],
    temporal: [],
  };
  const probes = new Map([...invariants, ...properties].map((each) => [each, probesOf(each)]));
  const compileProperty = (definition: Definition, part: Part, scope: Scope): StateProperty => ({
    name: definition.name,
    at: definition.at,
    part,
    holds: machine.withProbes(probes.get(definition), () => testOf(machine, part, scope)),
  });
  for (const definition of invariants)
    classified.invariants.push(compileProperty(definition, partOf(definition), successor));
  for (const definition of properties) {
    const { name } = definition;
    for (const part of conjunctsOf(machine, partOf(definition), successor)) {
      const { expression } = part;
      const inner = expression.kind === 'unary' && expression.operator === '[]' ? expression.operand : undefined;
      if (!isTemporal(expression, part.names)) classified.initial.push(compileProperty(definition, part, successor));
      else if (inner?.kind === 'step')
        classified.steps.push(compileProperty(definition, { ...part, expression: inner }, step));
      else if (inner !== undefined && !isTemporal(inner, part.names))
        classified.invariants.push(compileProperty(definition, { ...part, expression: inner }, successor));
      else classified.temporal.push({ name, part });
    }
  }
  return { ...classified, probes };
}

export function testOf(machine: Machine, { expression, names, lazySlots }: Part, scope: Scope): Test {
  return withLazySlots(machine, lazySlots, machine.compileTest(expression, { ...scope, names }));
}

export interface FalseConjunct {
  readonly at: Span;
  /** For \A a, b \in S : P, the values for which P is false. */
  readonly values: Readonly<Record<string, string>>;
}

/** The first false conjunct of a violated property. */
export function falseConjunct(machine: Machine, part: Part, scope: Scope): FalseConjunct {
  const violated = predicateConjuncts(machine, part, scope).find((each) => !testOf(machine, each, scope)()) ?? part;
  const body = bodyOf(machine, violated, scope);
  return { at: body.expression.at, values: falsifyingValues(machine, body, scope) };
}

/** The x that falsifies P in \A x \in S : P, or that satisfies P in ~ \E x \in S : P. */
function falsifyingValues(
  machine: Machine,
  { expression, names, lazySlots }: Part,
  scope: Scope,
): FalseConjunct['values'] {
  const isNegated = expression.kind === 'unary' && expression.operator === '~';
  const quantified = isNegated ? expression.operand : expression;
  if (quantified.kind !== 'quantified' || quantified.quantifier !== (isNegated ? '\\E' : '\\A')) return {};
  const { binders, body } = quantified;
  const variables = binders.flatMap((binder) => binder.variables);
  let values: FalseConjunct['values'] = {};
  const find = compileExists(machine, binders, { ...scope, names }, (inner) => {
    const holds = machine.compileTest(body, inner);
    const evaluated = variables.map((to) => [to.name, machine.compileValue(nameOf(to), inner)] as const);
    return () => {
      if (holds() !== isNegated) return false;
      values = Object.fromEntries(
        evaluated.map(([name, evaluate]) => [name, renderValue(machine.store, evaluate(), VALUE_LENGTH_MAX)]),
      );
      return true;
    };
  });
  withLazySlots(machine, lazySlots, find)();
  return values;
}

const VALUE_LENGTH_MAX = 500;
