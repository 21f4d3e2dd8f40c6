/**
 * What can be said against an expression before any state is seen: names that nothing bears, names bound twice,
 * operands that are plainly of the wrong kind, too many names bound inside each other. It is said while the expression
 * is compiled. A kind that depends on the state is `any`: it is judged at evaluation.
 */
import { closestName } from '../../../kernel/closest-name.ts';
import type { Context } from './evaluation.ts';
import type { Binary, Expression, Part } from './expression.ts';
import { failAt, failOnLimit, listNames } from './expression-source.ts';
import { FUNCTIONS, QUANTIFIERS, type StaticKind } from './functions.ts';
import { BINARY_PRECEDENCE, COMPARISON_PRECEDENCE } from './precedence.ts';
import { renderExpression } from './render-expression.ts';
import { kindOf, type ValueKind } from './values.ts';

/** Most names that quantifiers may have bound at one place: n elements each make n^6 combinations. */
export const QUANTIFIED_NAMES_MAX = 6;

function staticKindOf(context: Context, expression: Expression): StaticKind {
  switch (expression.kind) {
    case 'literal':
      return kindOf(expression.value);
    case 'name':
      return context.known?.kinds[context.scope.indexOf(expression.name)] ?? 'any';
    case 'list':
    case 'slice':
      return 'list';
    case 'unary':
      return expression.operator === 'not' ? 'boolean' : 'number';
    case 'binary':
      if (BINARY_PRECEDENCE[expression.operator] <= COMPARISON_PRECEDENCE) return 'boolean';
      return expression.operator === '..' ? 'list' : 'number';
    case 'call':
      return FUNCTIONS[expression.function].gives;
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

/** Fails where the kind is known and not among `kinds`; `why` is the rule that it breaks. */
export function demandKind(context: Context, expression: Expression, kinds: readonly ValueKind[], why: string): void {
  const kind = context.known === undefined ? 'any' : staticKindOf(context, expression);
  if (kind === 'any' || kinds.includes(kind)) return;
  failAt(context.source, expression.at, {
    problem: `${renderExpression(expression).slice(0, 40)} is a ${kind}`,
    expected: `a ${kinds.join(' or ')}: ${why}`,
  });
}

/** A number never equals a string; anything may be null. */
export function refuseForeign(context: Context, { left, right, at }: Binary): void {
  if (context.known === undefined) return;
  const a = staticKindOf(context, left);
  const b = staticKindOf(context, right);
  if (a === b || [a, b].some((kind) => kind === 'any' || kind === 'null')) return;
  failAt(context.source, at, {
    problem: `a ${a} never equals a ${b}`,
    expected: 'values of the same kind on both sides',
  });
}

export function demandVariable({ source, scope, known }: Context, { name, at }: Part<'name'>): void {
  if (known === undefined || known.names.includes(name)) return;
  const all = [...scope.toReversed(), ...known.names];
  const closest = closestName(name, all);
  failAt(source, at, {
    problem: `nothing here is called ${JSON.stringify(name)}`,
    expected: `one of ${listNames(all)}`,
    nextStep: closest === undefined ? `For a text, write it in quotes: "${name}".` : `Did you mean ${closest}?`,
  });
}

/** The context in which `let` has bound its name. */
export function bindValue(context: Context, { name, at, value }: Part<'let'>): Context {
  return bind(context, name, at, staticKindOf(context, value), 0);
}

/** The context in which a name is bound to the next slot; `quantified` is 1 where a quantifier binds it. */
export function bind(context: Context, name: string, at: number, kind: StaticKind, quantified: 0 | 1): Context {
  const { source, known } = context;
  const scope = [...context.scope, name];
  if (known === undefined) return { ...context, scope };
  const taken = [...context.scope.toReversed(), ...known.names];
  if (taken.includes(name)) {
    const problem = `the name ${JSON.stringify(name)} is taken`;
    failAt(source, at, { problem, expected: `a name other than ${listNames(taken)}` });
  }
  const count = known.quantified + quantified;
  if (count > QUANTIFIED_NAMES_MAX) {
    const limit = `at most ${QUANTIFIED_NAMES_MAX} names bound by quantifiers inside each other`;
    failOnLimit(source, `${count} names`, limit, 'Split it into several properties.');
  }
  return { ...context, scope, known: { names: known.names, kinds: [...known.kinds, kind], quantified: count } };
}
