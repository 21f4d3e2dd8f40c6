/**
 * Static checks, run during compilation: undefined names, shadowed names, operands of the wrong type, and too many
 * nested quantified variables. A type that depends on the state is `any` and is checked during evaluation.
 */
import { closestName } from '../../../kernel/closest-name.ts';
import type { Context } from './evaluation.ts';
import type { Binary, Expression, Part } from './expression.ts';
import { failAt, failOnLimit, listNames } from './expression-source.ts';
import { FUNCTIONS, QUANTIFIERS, type StaticKind } from './functions.ts';
import { BINARY_PRECEDENCE, COMPARISON_PRECEDENCE } from './precedence.ts';
import { renderExpression } from './render-expression.ts';
import { kindOf, type ValueKind } from './values.ts';

/** Maximum number of nested quantified variables. Lists of n elements give n^6 combinations. */
export const QUANTIFIED_NAMES_MAX = 6;

function staticKindOf(context: Context, expression: Expression): StaticKind {
  switch (expression.kind) {
    case 'literal':
      return kindOf(expression.value);
    case 'name':
      return context.staticInfo?.kinds[context.scope.indexOf(expression.name)] ?? 'any';
    case 'list':
    case 'slice':
      return 'list';
    case 'unary':
      return expression.operator === 'not' ? 'boolean' : 'number';
    case 'binary':
      if (BINARY_PRECEDENCE[expression.operator] <= COMPARISON_PRECEDENCE) return 'boolean';
      return expression.operator === '..' ? 'list' : 'number';
    case 'call':
      return FUNCTIONS[expression.function].returns;
    case 'quantified':
      return QUANTIFIERS[expression.quantifier];
    case 'if': {
      const kind = staticKindOf(context, expression.then);
      return kind === staticKindOf(context, expression.else) ? kind : 'any';
    }
    case 'let':
      return staticKindOf(bindValue(context, expression), expression.body);
    default:
      return 'any';
  }
}

/** Fails if the static type is known and not in `kinds`. `rule` describes the typing rule for the error message. */
export function requireKind(context: Context, expression: Expression, kinds: readonly ValueKind[], rule: string): void {
  const kind = context.staticInfo === undefined ? 'any' : staticKindOf(context, expression);
  if (kind === 'any' || kinds.includes(kind)) return;
  failAt(context.source, expression.at, {
    problem: `${renderExpression(expression).slice(0, 40)} is a ${kind}`,
    expected: `a ${kinds.join(' or ')}: ${rule}`,
  });
}

/** Rejects a comparison between different static types. Any value can be compared with null. */
export function requireComparable(context: Context, { left, right, at }: Binary): void {
  if (context.staticInfo === undefined) return;
  const a = staticKindOf(context, left);
  const b = staticKindOf(context, right);
  if (a === b || [a, b].some((kind) => kind === 'any' || kind === 'null')) return;
  failAt(context.source, at, {
    problem: `a ${a} never equals a ${b}`,
    expected: 'values of the same kind on both sides',
  });
}

export function requireVariable({ source, scope, staticInfo }: Context, { name, at }: Part<'name'>): void {
  if (staticInfo === undefined || staticInfo.names.includes(name)) return;
  const all = [...scope.toReversed(), ...staticInfo.names];
  const closest = closestName(name, all);
  failAt(source, at, {
    problem: `unknown name ${JSON.stringify(name)}`,
    expected: `one of ${listNames(all)}`,
    nextStep: closest === undefined ? `If you meant a string, quote it: "${name}".` : `Did you mean ${closest}?`,
  });
}

/** The context for the body of a `let`. */
export function bindValue(context: Context, { name, at, value }: Part<'let'>): Context {
  return bind(context, name, at, staticKindOf(context, value), 0);
}

/** Returns a context with `name` bound to the next slot. `quantified` is 1 for a quantified variable. */
export function bind(context: Context, name: string, at: number, kind: StaticKind, quantified: 0 | 1): Context {
  const { source, staticInfo } = context;
  const scope = [...context.scope, name];
  if (staticInfo === undefined) return { ...context, scope };
  const taken = [...context.scope.toReversed(), ...staticInfo.names];
  if (taken.includes(name)) {
    const problem = `the name ${JSON.stringify(name)} is already defined`;
    failAt(source, at, { problem, expected: `a name other than ${listNames(taken)}` });
  }
  const count = staticInfo.quantified + quantified;
  if (count > QUANTIFIED_NAMES_MAX) {
    const limit = `at most ${QUANTIFIED_NAMES_MAX} nested quantified variables`;
    failOnLimit(source, `${count} variables`, limit, 'Split it into several properties.');
  }
  return {
    ...context,
    scope,
    staticInfo: { names: staticInfo.names, kinds: [...staticInfo.kinds, kind], quantified: count },
  };
}
