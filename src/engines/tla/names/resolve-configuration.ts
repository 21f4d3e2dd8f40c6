/** Resolves the formulas of a configuration in the scope of the root module. */
import type { Configuration } from '../configuration/configuration.ts';
import { nameOf } from '../syntax/nodes.ts';
import type { Problem } from '../syntax/problem.ts';
import { textAt } from '../syntax/source.ts';
import type { Definition, Expression } from '../syntax/syntax-tree.ts';
import { ACTION, CONSTANT, levelOfDeclaration, STATE, syntheticDefinition, TEMPORAL } from './levels.ts';
import type { Overrides } from './overrides.ts';
import { resolveExpression } from './resolve-expression.ts';
import { describeLevel, type ResolverContext } from './resolver-context.ts';
import type { CheckedFormulas } from './specification.ts';

export interface ResolvedConfiguration {
  readonly checked: CheckedFormulas;
  /** Every definition in `checked`. */
  readonly formulas: readonly Definition[];
  readonly warnings: readonly Problem[];
}

/** Adds the formula Spec, or else Init and Next, if the root module defines or imports them. */
export function withDefaultBehavior({ scope }: ResolverContext, configuration: Configuration): Configuration {
  const [specification, init, next] = ['Spec', 'Init', 'Next'].map((name) => {
    const entry = scope.find(name);
    return entry?.kind === 'definition' ? { ...nameOf(entry), name } : undefined;
  });
  if (specification !== undefined) return { ...configuration, specification };
  return init !== undefined && next !== undefined ? { ...configuration, init, next } : configuration;
}

export function resolveConfiguration(
  context: ResolverContext,
  configuration: Configuration,
  overrides: Overrides,
): ResolvedConfiguration {
  const formulas: Definition[] = [];
  const resolve = (expression: Expression, limit: number): Definition => {
    const definition = resolveFormula(context, expression, limit, overrides);
    formulas.push(definition);
    return definition;
  };
  const resolveOptional = (expression: Expression | undefined, limit: number): Definition | undefined =>
    expression && resolve(expression, limit);
  const resolveAll = (expressions: readonly Expression[], limit: number): Definition[] =>
    expressions.map((each) => resolve(each, limit));
  const formula = resolveOptional(configuration.specification, TEMPORAL);
  const init = resolveOptional(configuration.init, STATE);
  const next = resolveOptional(configuration.next, ACTION);
  const { alias } = configuration;
  const hasUnknownAlias =
    alias?.kind === 'name' && alias.path.length === 0 && context.scope.find(alias.name) === undefined;
  const checked: CheckedFormulas = {
    behavior: formula !== undefined ? { kind: 'formula', formula } : init && next && { kind: 'init-next', init, next },
    invariants: resolveAll(configuration.invariants, STATE),
    properties: resolveAll(configuration.properties, TEMPORAL),
    constraints: resolveAll(configuration.constraints, STATE),
    actionConstraints: resolveAll(configuration.actionConstraints, ACTION),
    symmetry: resolveOptional(configuration.symmetry, CONSTANT),
    view: resolveOptional(configuration.view, STATE),
    alias: hasUnknownAlias ? undefined : resolveOptional(alias, ACTION),
    postconditions: resolveAll(configuration.postconditions, STATE),
    possible: resolveAll(configuration.possible, ACTION),
    inductive: resolveOptional(configuration.inductive, STATE),
    evaluate: resolveAll(configuration.evaluate, STATE),
    checkDeadlock: configuration.checkDeadlock,
  };
  const ignored = configuration.ignored.map(({ at }) => ({
    at,
    message: `${textAt(at)} is not evaluated, because _PERIODIC and _RL_REWARD are ignored`,
  }));
  if (hasUnknownAlias)
    ignored.push({ at: alias.at, message: `ALIAS is ignored, because ${alias.name} is not defined` });
  return { checked, formulas, warnings: [...checkBehavior(context, configuration), ...ignored] };
}

/** Returns the referenced definition, or a synthetic definition named after the expression's source text. */
function resolveFormula(
  context: ResolverContext,
  expression: Expression,
  limit: number,
  overrides: Overrides,
): Definition {
  resolveExpression(context, expression, limit);
  if (expression.kind === 'name' && expression.arguments.length === 0) {
    const { to } = expression;
    const replacement = overrides.resolve(expression);
    if (replacement !== to && levelOfDeclaration(replacement) > limit)
      context.problems.push({
        at: expression.at,
        message: `"${expression.name}" is replaced by "${replacement?.name}", which cannot be used here`,
        expected: describeLevel(limit),
      });
    // An overridden formula is reported under the name that the configuration gives it.
    if (to?.kind === 'definition') return replacement === to ? to : syntheticDefinition(to.name, expression);
  }
  return syntheticDefinition(textAt(expression.at), expression);
}

/** Rejects INIT without NEXT and vice versa, and returns warnings for sections that have no effect. */
function checkBehavior({ problems }: ResolverContext, configuration: Configuration): Problem[] {
  const { specification, init, next, constraints, actionConstraints, symmetry, view, alias } = configuration;
  const part = init ?? next;
  if (specification !== undefined)
    return part === undefined
      ? []
      : [
          {
            at: part.at,
            message: 'INIT and NEXT are ignored, because SPECIFICATION is given',
            remedy: 'keep either SPECIFICATION, or INIT and NEXT',
          },
        ];
  if (part === undefined)
    return [...constraints, ...actionConstraints, symmetry, view, alias]
      .filter((each) => each !== undefined)
      .map(({ at }) => ({
        at,
        message: `${textAt(at)} is ignored, because there is no SPECIFICATION, or INIT and NEXT`,
      }));
  if (init === undefined || next === undefined)
    problems.push({
      at: part.at,
      message: init === undefined ? 'NEXT is given without INIT' : 'INIT is given without NEXT',
      expected: 'both INIT and NEXT, or SPECIFICATION',
    });
  return [];
}
