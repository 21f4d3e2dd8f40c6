/**
 * The state of one evaluation: bound values and the remaining step budget. An evaluation error reports the source
 * location, the offending value and the bound variables.
 */
import type { StateDescription } from '../transition-system.ts';
import type { Expression } from './expression.ts';
import { type ExpressionError, failOnLimit, failOnValue, type Source } from './expression-source.ts';
import type { StaticKind } from './functions.ts';
import { renderExpression } from './render-expression.ts';
import { labelOf, renderValue } from './values.ts';

/** Step limit for one evaluation in one state. A step evaluates one AST node or inspects one value. */
export const EVALUATION_STEPS_MAX = 1_000_000;
/** Maximum length of a list that an expression creates. */
export const LIST_ITEMS_MAX = 10_000;

export interface Frame {
  readonly state: StateDescription;
  /** Values of bound names, by slot. */
  readonly slots: unknown[];
  stepsLeft: number;
}

export interface StaticInfo {
  /** The state variables. */
  readonly names: readonly string[];
  /** The static types of the bound variables, by slot. */
  readonly kinds: readonly StaticKind[];
  /** The number of enclosing quantified variables. */
  readonly quantified: number;
}

/** The compilation context: the source, and the bound names in slot order. */
export interface Context {
  readonly source: Source;
  readonly scope: readonly string[];
  /** Absent when an already checked subexpression is recompiled, which skips the static checks. */
  readonly staticInfo?: StaticInfo;
  /** Compiles a subexpression. Passed in so that operators and quantifiers need not import the compiler. */
  readonly compile: (context: Context, expression: Expression) => Evaluate;
}

export type Evaluate = (frame: Frame) => unknown;

export function frameOf(state: StateDescription): Frame {
  return { state, slots: [], stepsLeft: EVALUATION_STEPS_MAX };
}

export function spend(frame: Frame, steps: number, { source }: Context): void {
  frame.stepsLeft -= steps;
  if (frame.stepsLeft >= 0) return;
  failOnLimit(
    source,
    `more than ${EVALUATION_STEPS_MAX} steps in one state`,
    `at most ${EVALUATION_STEPS_MAX} evaluation steps per state`,
    'Quantify over shorter lists, or over fewer lists at once.',
  );
}

export function requireLength(length: number, { source }: Context): void {
  if (length <= LIST_ITEMS_MAX) return;
  failOnLimit(
    source,
    `a list of ${length} items`,
    `lists of at most ${LIST_ITEMS_MAX} items`,
    'Bound the range by the length of a list in the state, e.g. 0..len(n.log) - 1.',
  );
}

/** Reports an evaluation error: `part` evaluated to the unusable `value`. */
export function failOn(
  context: Context,
  frame: Frame,
  part: Expression,
  value: unknown,
  error: ExpressionError,
): never {
  const bound = context.scope
    .slice(-LISTED_BINDINGS_MAX)
    .map((name) => `${name} = ${labelOf(frame.slots[context.scope.indexOf(name)])}`);
  const where = bound.length === 0 ? '' : `, where ${bound.join(', ')}`;
  const text = renderExpression(part);
  const renderedValue = renderValue(value);
  const equation = text === renderedValue ? text : `${truncate(text)} is ${renderedValue}`;
  return failOnValue(context.source, part.at, `${equation}${where}`, error);
}

const LISTED_BINDINGS_MAX = 6;
const SUBEXPRESSION_LENGTH_MAX = 60;

function truncate(text: string): string {
  return text.length <= SUBEXPRESSION_LENGTH_MAX ? text : `${text.slice(0, SUBEXPRESSION_LENGTH_MAX)}…`;
}
