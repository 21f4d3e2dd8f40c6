/**
 * Finds the parts of the properties that a complete search never exercised. Safety properties have probes
 * (`compile/probes.ts`). The premise of a temporal formula is evaluated on the stored states until one satisfies it.
 */
import { EVALUATED } from '../compile/probes.ts';
import { ACTION, levelOf } from '../names/levels.ts';
import { childrenOf } from '../syntax/children.ts';
import { type Span, textAt } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import { evaluationError } from '../values/value-error.ts';
import { errorFlags } from './error-flags.ts';
import { expandTemporal, instancesOf, isTemporal, type Part, partOf, usesBuiltIn } from './formula-parts.ts';
import { testOf } from './properties.ts';
import type { Search } from './search.ts';

export interface VacuousPart {
  readonly kind: 'premise' | 'empty_set' | 'leads_to' | 'variable';
  readonly property?: string;
  readonly text: string;
  readonly at: Span;
}

/** May throw a `LimitError`. */
export function vacuousParts(search: Search): readonly VacuousPart[] {
  const inProperties = [...search.model.properties.probes].flatMap(([definition, probes]) => {
    const temporal = new Map<Expression, boolean>();
    observeTemporal(search, partOf(definition), search.initialStates, temporal);
    return [
      ...[...probes].flatMap(([expression, { flags }]) => (flags === EVALUATED ? [expression] : [])),
      ...[...temporal].flatMap(([expression, isExercised]) => (isExercised ? [] : [expression])),
    ].map((expression) => ({ ...describe(expression), property: definition.name }));
  });
  // The summary has its own note for a model without steps.
  const unchanged = search.taken.some((count) => count > 0) ? search.coverage.unchangedVariables : [];
  const flags = errorFlags(search.model);
  const variables = unchanged.filter((variable) => !flags.has(variable));
  return [...inProperties, ...variables.map(({ name, at }): VacuousPart => ({ kind: 'variable', text: name, at }))];
}

function describe(expression: Expression): VacuousPart {
  if (expression.kind === 'binary') {
    const { at } = expression.left;
    return { kind: expression.operator === '~>' ? 'leads_to' : 'premise', text: textAt(at), at };
  }
  const sets = childrenOf(expression)
    .slice(0, -1)
    .map(({ at }) => textAt(at));
  return { kind: 'empty_set', text: sets.join(' \\X '), at: expression.at };
}

/**
 * Records for each temporal premise and quantifier whether any of its instances was exercised. `states` is the number of
 * leading states in which the formula is evaluated: outside [] and <>, only the initial ones.
 */
function observeTemporal(search: Search, formula: Part, states: number, exercised: Map<Expression, boolean>): void {
  const { machine, successor } = search.model;
  const part = expandTemporal(machine, formula, successor);
  const { expression } = part;
  if (!isTemporal(expression, part.names)) return;
  const visit = (inner: Expression, count: number): void =>
    observeTemporal(search, { ...part, expression: inner }, count, exercised);
  if (expression.kind === 'quantified') {
    const instances = instancesOf(machine, part, expression, successor);
    exercised.set(expression, exercised.get(expression) === true || instances.length > 0);
    for (const instance of instances) observeTemporal(search, instance, states, exercised);
  } else if (expression.kind === 'binary' && ['=>', '~>'].includes(expression.operator)) {
    const count = expression.operator === '~>' ? search.table.count : states;
    const isExercised =
      exercised.get(expression) === true || mayHold(search, { ...part, expression: expression.left }, count);
    exercised.set(expression, isExercised);
    if (isExercised) visit(expression.right, count);
  } else if (expression.kind === 'unary')
    visit(expression.operand, expression.operator === '~' ? states : search.table.count);
  else if (expression.kind === 'and' || expression.kind === 'or')
    for (const item of expression.items) visit(item, states);
}

/** False only if the premise is a state predicate, possibly under [] and <>, that none of the states satisfies. */
function mayHold(search: Search, formula: Part, states: number): boolean {
  const { machine, successor, next } = search.model;
  const premise = expandTemporal(machine, formula, successor);
  const { expression, names } = premise;
  if (expression.kind === 'unary' && ['[]', '<>'].includes(expression.operator))
    return mayHold(search, { ...premise, expression: expression.operand }, search.table.count);
  if (isTemporal(expression, names) || levelOf(expression) >= ACTION || usesBuiltIn([premise], /^TLC[GS]et$/))
    return true;
  const { depth } = machine.store;
  try {
    const holds = testOf(machine, premise, successor);
    for (let state = 0; state < states; state++) {
      search.load(state, machine.slots, next);
      if (holds()) return true;
    }
    return false;
  } catch (error) {
    // The liveness check is lazy, so it may not have needed the premise in this state.
    evaluationError(error);
    machine.store.depth = depth;
    return true;
  }
}
