/** Accounts for the settings of a configuration that trace validation does not use. */
import type { Budget } from '../../../kernel/budget.ts';
import { formatList } from '../../../kernel/format.ts';
import type { UnusedInput } from '../../../kernel/verdict.ts';
import type { Part } from '../check/formula-parts.ts';
import type { Model } from '../check/model.ts';
import { type Formula, FormulaTranslator } from '../check/temporal-formula.ts';
import type { Specification } from '../names/specification.ts';
import { LimitError } from '../values/meter.ts';
import { evaluationError } from '../values/value-error.ts';

const LISTED_MAX = 10;
const NAME_LENGTH_MAX = 100;

/** `checked` is the configuration as given; the model of a validator has no constraints, symmetry or view. */
export function unusedOnTrace(
  model: Model,
  checked: Specification['checked'],
  budget: Budget,
  bytesMax: number,
): readonly UnusedInput[] {
  const { constraints, actionConstraints, symmetry, view, postconditions, possible } = checked;
  const { temporal } = model.properties;
  const safety = model.machine.store.meter.limited(budget, bytesMax, () =>
    temporal.filter(({ part }) => isSafety(model, part)),
  );
  const reductions = [...constraints, ...actionConstraints, symmetry, view].filter((each) => each !== undefined);
  return [
    ...entryFor(safety, 'not checked', {
      remedy: 'a trace can violate a safety property, so state it as an invariant or as [][A]_vars, or remove it',
    }),
    ...entryFor(
      temporal.filter((each) => !safety.includes(each)),
      'not checked',
      { harmlessBecause: 'a finite trace cannot decide liveness' },
    ),
    ...entryFor([...postconditions, ...possible], 'not checked', {
      harmlessBecause: 'postconditions and _POSSIBLE describe a whole state space, not one behavior',
    }),
    ...entryFor(reductions, 'not applied', {
      harmlessBecause: 'constraints, SYMMETRY and VIEW only reduce the state space for model checking',
    }),
  ];
}

/** A formula in negation normal form without <> is a safety property. */
function isSafety({ machine, step }: Model, part: Part): boolean {
  const { depth } = machine.store;
  try {
    return !hasEventuality(new FormulaTranslator(machine, step).read(part, true));
  } catch (error) {
    // The liveness checker could not translate the formula either.
    if (!(error instanceof LimitError)) evaluationError(error);
    machine.store.depth = depth;
    return false;
  }
}

function hasEventuality(formula: Formula): boolean {
  if (formula.kind === 'literal') return false;
  return 'parts' in formula
    ? formula.parts.some(hasEventuality)
    : formula.kind === 'finally' || hasEventuality(formula.of);
}

function entryFor(
  settings: readonly { readonly name: string }[],
  treatment: string,
  consequence: { readonly remedy: string } | { readonly harmlessBecause: string },
): readonly UnusedInput[] {
  const names = [...new Set(settings.map(({ name }) => name.slice(0, NAME_LENGTH_MAX)))].slice(0, LISTED_MAX);
  if (names.length === 0) return [];
  const subject = names.length === 1 ? `The formula ${names[0]} was` : `The formulas ${formatList(names)} were`;
  return [{ what: `${subject} ${treatment}`, ...consequence }];
}
