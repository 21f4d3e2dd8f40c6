/** Links the formulas that a configuration names, at the end of the root module. */
import type { Configuration } from '../configuration/configuration.ts';
import { nameOf } from '../syntax/nodes.ts';
import type { Problem } from '../syntax/problem.ts';
import { textAt } from '../syntax/source.ts';
import type { Definition, Expression } from '../syntax/syntax-tree.ts';
import { ACTION, CONSTANT, definitionNamed, levelOfDeclaration, STATE, TEMPORAL } from './levels.ts';
import { linkExpression } from './link-expression.ts';
import { describeLevel, type Linking } from './linking.ts';
import type { Overrides } from './overrides.ts';
import type { Checked } from './specification.ts';

export interface LinkedConfiguration {
  readonly checked: Checked;
  /** Every definition in `checked`. */
  readonly formulas: readonly Definition[];
  readonly warnings: readonly Problem[];
}

/** Adds the formula Spec, or else Init and Next, if the root module defines or imports them. */
export function withDefaultBehavior({ scope }: Linking, configuration: Configuration): Configuration {
  const [specification, init, next] = ['Spec', 'Init', 'Next'].map((name) => {
    const found = scope.find(name);
    return found?.kind === 'definition' ? { ...nameOf(found), name } : undefined;
  });
  if (specification !== undefined) return { ...configuration, specification };
  return init !== undefined && next !== undefined ? { ...configuration, init, next } : configuration;
}

export function linkConfiguration(
  linking: Linking,
  configuration: Configuration,
  overrides: Overrides,
): LinkedConfiguration {
  const formulas: Definition[] = [];
  const link = (expression: Expression, limit: number): Definition => {
    const definition = linkFormula(linking, expression, limit, overrides);
    formulas.push(definition);
    return definition;
  };
  const one = (expression: Expression | undefined, limit: number): Definition | undefined =>
    expression && link(expression, limit);
  const all = (expressions: readonly Expression[], limit: number): Definition[] =>
    expressions.map((each) => link(each, limit));
  const formula = one(configuration.specification, TEMPORAL);
  const init = one(configuration.init, STATE);
  const next = one(configuration.next, ACTION);
  const checked: Checked = {
    behavior: formula !== undefined ? { kind: 'formula', formula } : init && next && { kind: 'init-next', init, next },
    invariants: all(configuration.invariants, STATE),
    properties: all(configuration.properties, TEMPORAL),
    constraints: all(configuration.constraints, STATE),
    actionConstraints: all(configuration.actionConstraints, ACTION),
    symmetry: one(configuration.symmetry, CONSTANT),
    view: one(configuration.view, STATE),
    alias: one(configuration.alias, ACTION),
    postcondition: one(configuration.postcondition, STATE),
    checkDeadlock: configuration.checkDeadlock,
  };
  return { checked, formulas, warnings: checkBehavior(linking, configuration) };
}

/** The definition that is named, or a new one whose name is the text of the expression. */
function linkFormula(linking: Linking, expression: Expression, limit: number, overrides: Overrides): Definition {
  linkExpression(linking, expression, limit);
  if (expression.kind === 'name' && expression.arguments.length === 0) {
    const { to } = expression;
    const replacement = overrides.resolve(expression);
    if (replacement !== to && levelOfDeclaration(replacement) > limit)
      linking.problems.push({
        at: expression.at,
        message: `"${expression.name}" is replaced by "${replacement?.name}", which cannot be used here`,
        expected: describeLevel(limit),
      });
    // An overridden formula is reported under the name that the configuration gives it.
    if (to?.kind === 'definition') return replacement === to ? to : definitionNamed(to.name, expression);
  }
  return definitionNamed(textAt(expression.at), expression);
}

/** Refuses INIT without NEXT and the reverse, and returns warnings for sections that have no effect. */
function checkBehavior({ problems }: Linking, configuration: Configuration): Problem[] {
  const { specification, init, next, constraints, actionConstraints, symmetry, view, alias } = configuration;
  const part = init ?? next;
  if (specification !== undefined)
    return part === undefined
      ? []
      : [{ at: part.at, message: 'INIT and NEXT are ignored, because SPECIFICATION is given' }];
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
