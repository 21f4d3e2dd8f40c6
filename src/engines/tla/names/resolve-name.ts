/**
 * Resolves names and their arguments, including qualified names such as I(x)!J!Op(a), and suggests fixes for undefined
 * names.
 */

import { closestName } from '../../../kernel/closest-name.ts';
import { arityIn, modulesDefining } from '../modules/library.ts';
import { PROBLEMS_MAX, type Problem } from '../syntax/problem.ts';
import { positionOf } from '../syntax/source.ts';
import { keywordHint } from '../syntax/syntax-hints.ts';
import type { Declaration, Definition, Expression, Name, PathStep } from '../syntax/syntax-tree.ts';
import { ACTION, CONSTANT, levelOf, levelOfDeclaration, TEMPORAL } from './levels.ts';
import { reachableExpressions, reachableFrom } from './reachable.ts';
import { describeLevel, type ResolverContext, useOf, withNames } from './resolver-context.ts';
import type { Entry, InstanceEntry } from './scope.ts';
import { subexpressionDefinition } from './subexpression.ts';

/** The declaration that a name refers to, with the arguments of all its path segments. */
interface Resolution {
  readonly to: Declaration;
  readonly args: readonly Expression[];
}

export function resolveName(context: ResolverContext, name: Name, limit: number): number {
  if (name.to?.kind === 'model-value') return CONSTANT;
  const resolution = find(context, name);
  if (resolution === undefined) {
    for (const each of name.arguments) context.resolveExpression(each, TEMPORAL);
    return CONSTANT;
  }
  const { to, args: supplied } = resolution;
  name.to = to;
  name.arguments = supplied;
  const arities = aritiesOf(to);
  if (supplied.length !== arities.length) {
    context.problems.push({
      at: name.at,
      message: `"${name.name}" is used with ${formatArgumentCount(supplied.length)}`,
      expected: formatArgumentCount(arities.length),
    });
    for (const each of supplied) context.resolveExpression(each, TEMPORAL);
    return CONSTANT;
  }
  const ownLevel = recordUse(context, name, to, limit);
  const levels = supplied.map((each, index) => resolveArgumentAt(context, to, each, index, limit));
  if (to.kind === 'definition' && context.instances.originals.has(to)) rejectCapturedAction(context, to, supplied);
  return Math.max(ownLevel, ...levels);
}

/**
 * In I!Fair(I!Next), the substitution in I!Next comes first, so the ENABLED in Fair must not choose the variables of
 * that argument. The evaluator cannot distinguish them from the variables in Fair itself.
 */
function rejectCapturedAction(
  { problems }: ResolverContext,
  operator: Definition,
  supplied: readonly Expression[],
): void {
  for (const argument of supplied) {
    if (levelOf(argument) !== ACTION) continue;
    const variables = reachableFrom(argument);
    const isCaptured = reachableExpressions(operator.body).some(
      (each) => 'instanceVariables' in each && each.instanceVariables?.some((chosen) => variables.has(chosen)),
    );
    if (isCaptured)
      problems.push({
        at: argument.at,
        message: `an action of an instance cannot be passed to "${operator.name}", which uses ENABLED, WF or SF of the same instance`,
        nextStep: 'Apply the operator to the action inside the instantiated module, and use that definition.',
      });
  }
}

/** Records a reference and checks its level, which it returns. Arguments are not included. */
function recordUse(context: ResolverContext, name: Name, to: Declaration, limit: number): number {
  if (
    to.kind === 'constant' ||
    to.kind === 'variable' ||
    (to.kind === 'definition' && context.instances.open.has(to))
  ) {
    context.isOpen = true;
  }
  if (to.kind === 'parameter') {
    const use = context.parameters.get(to);
    if (use !== undefined) {
      use.limit = Math.min(use.limit, limit);
      use.affectsLevel ||= !context.isUnderEnabled;
    }
  }
  const level = levelOfDeclaration(to);
  if (level > limit) {
    context.problems.push({
      at: name.at,
      message: `found "${name.name}", ${level === TEMPORAL ? 'a temporal formula' : describeLevel(level)}`,
      expected: describeLevel(limit),
    });
  }
  return level;
}

function resolveArgumentAt(
  context: ResolverContext,
  to: Declaration,
  supplied: Expression,
  index: number,
  limit: number,
): number {
  if (to.kind !== 'definition') {
    // The body of an operator argument is unknown here.
    const highest = to.kind === 'parameter' ? limit : Math.min(limit, ACTION);
    return resolveArgument(context, supplied, aritiesOf(to)[index] ?? 0, highest);
  }
  const parameter = to.parameters[index];
  if (parameter === undefined) return CONSTANT;
  const use = useOf(context, parameter);
  const level = resolveArgument(
    context,
    supplied,
    parameter.arity,
    use.affectsLevel ? Math.min(limit, use.limit) : use.limit,
  );
  return use.affectsLevel ? level : CONSTANT;
}

/** Resolves the argument for a value parameter (`arity` 0) or an operator parameter. */
export function resolveArgument(context: ResolverContext, supplied: Expression, arity: number, limit: number): number {
  if (arity === 0) return context.resolveExpression(supplied, limit);
  if (supplied.kind === 'lambda' && supplied.parameters.length === arity) {
    return withNames(context, supplied.parameters, () => context.resolveExpression(supplied.body, limit));
  }
  if (supplied.kind === 'name' && supplied.arguments.length === 0) {
    const resolution = find(context, supplied);
    if (resolution === undefined) return CONSTANT;
    if (aritiesOf(resolution.to).length === arity) {
      supplied.to = resolution.to;
      return recordUse(context, supplied, resolution.to, limit);
    }
  }
  context.problems.push({
    at: supplied.at,
    message: 'found an expression instead of an operator',
    expected: `an operator with ${formatArgumentCount(arity)}: an operator name, or LAMBDA a${arity > 1 ? ', b' : ''} : …`,
  });
  return CONSTANT;
}

function formatArgumentCount(count: number): string {
  if (count === 0) return 'no arguments';
  return count === 1 ? 'one argument' : `${count} arguments`;
}

/** The arity of each parameter. */
export function aritiesOf(to: Declaration): readonly number[] {
  switch (to.kind) {
    case 'definition':
      return to.parameters.map(({ arity }) => arity);
    case 'built-in':
      return to.parameters;
    case 'constant':
    case 'parameter':
      return Array.from({ length: to.arity }, () => 0);
    default:
      return [];
  }
}

function find(context: ResolverContext, name: Name): Resolution | undefined {
  const steps: readonly PathStep[] = [...name.path, name];
  const [first] = steps as [PathStep];
  const entry = context.scope.find(first.name);
  if (entry === undefined) {
    if (!context.unparsed.has(first.name)) context.problems.push(unknownName(context, first));
    context.unparsed.add(first.name);
    return undefined;
  }
  return follow(context, entry, steps, 0);
}

/** Resolves the rest of the path inside `entry`, which the segment at `index` refers to. */
function follow(
  context: ResolverContext,
  entry: Entry,
  steps: readonly PathStep[],
  index: number,
): Resolution | undefined {
  const step = steps[index] as PathStep;
  if (entry.kind === 'instance') return followInstance(context, entry, steps, index);
  if (index === steps.length - 1) return { to: entry, args: step.arguments };
  const part = entry.kind === 'definition' ? subexpressionDefinition(entry, steps.slice(index + 1)) : undefined;
  if (part !== undefined) {
    // An instance must substitute in the subexpression as it does in the whole definition.
    if (entry.kind === 'definition' && context.instances.open.has(entry)) context.instances.open.add(part);
    return { to: part, args: steps.slice(index).flatMap((each) => each.arguments) };
  }
  context.problems.push({
    at: step.at,
    message: `"${step.name}" has no such subexpression`,
    expected: 'an instance before "!", or the position of an operand in the definition',
  });
  return undefined;
}

function followInstance(
  context: ResolverContext,
  entry: InstanceEntry,
  steps: readonly PathStep[],
  index: number,
): Resolution | undefined {
  const step = steps[index] as PathStep;
  const next = steps[index + 1];
  if (next === undefined) {
    context.problems.push({
      at: step.at,
      message: `"${step.name}" is an instance of ${entry.module.name}, not a value`,
      expected: `${step.name}! and the name of one of its operators`,
    });
    return undefined;
  }
  const inner = entry.module.exports.get(next.name);
  if (inner === undefined) {
    context.problems.push(unknownNameIn(entry, next));
    return undefined;
  }
  const resolution = follow(context, inner, steps, index + 1);
  if (resolution?.to.kind !== 'definition') return resolution;
  let { to } = resolution;
  for (const instantiation of entry.instantiations) to = instantiation.definition(to);
  return { to, args: to === resolution.to ? resolution.args : [...step.arguments, ...resolution.args] };
}

/** Hints for operators from other languages that TLA+ parses but does not define. */
const OPERATOR_HINTS: ReadonlyMap<string, string> = new Map([
  ['&&', '"and" is written "/\\".'],
  ['&', '"and" is written "/\\".'],
  ['||', '"or" is written "\\/".'],
  ['|', '"or" is written "\\/".'],
  [':=', "TLA+ has no assignment outside PlusCal. Use a primed variable, as in x' = x + 1."],
  ['**', 'Exponentiation is written "^", as in 2^n.'],
  ['%%', 'The remainder is written "%".'],
  ['//', 'Integer division is written "\\div"; a comment starts with "\\*".'],
  ['++', 'Concatenate sequences with "\\o", and merge functions with "@@".'],
  ['--', 'Set difference is written "\\".'],
]);

const NULL_LIKE = /^(?:null|none|nil|undefined|empty)$/i;

/** Reports an undefined name. Typically it is misspelled, defined elsewhere, or from another language. */
function unknownName(context: ResolverContext, { name, at, arguments: supplied }: PathStep): Problem {
  const message = `"${name}" is not defined`;
  // Errors beyond the limit are not reported, so skip the hint, which scans every name in scope.
  return context.problems.length >= PROBLEMS_MAX
    ? { at, message }
    : { at, message, ...suggestFix(context, name, supplied.length) };
}

function suggestFix(context: ResolverContext, name: string, supplied: number): Pick<Problem, 'expected' | 'nextStep'> {
  const modules = modulesDefining(name);
  const [module = ''] = modules;
  const arity = arityIn(module, name) ?? supplied;
  if (supplied > 0 && arity !== supplied) {
    const argumentCount = `${supplied} argument${supplied === 1 ? '' : 's'}`;
    return { nextStep: `Define it with ${argumentCount}: the operator in ${module} takes ${arity}.` };
  }
  if (modules.length > 0) return { nextStep: `It is defined in ${modules.join(' and ')}: add EXTENDS ${modules[0]}.` };
  const hint = OPERATOR_HINTS.get(name) ?? keywordHint(name);
  if (hint !== undefined) return { nextStep: hint };
  const later = context.module.units.find((unit) => 'name' in unit && unit.name === name);
  if (later !== undefined) {
    const { line } = positionOf(later.at);
    return {
      expected: 'a definition before its use',
      nextStep: `Line ${line} defines it: move it up, or declare it RECURSIVE.`,
    };
  }
  if (name === 'vars') {
    const variables = context.module.units.flatMap((unit) => (unit.kind === 'variable' ? [unit.name] : []));
    return { nextStep: `Define the tuple of all variables: vars == <<${variables.join(', ')}>>.` };
  }
  if (NULL_LIKE.test(name)) {
    return {
      nextStep: `TLA+ has no null value: declare CONSTANT ${name} and make it a model value with ${name} = ${name}.`,
    };
  }
  const closest = closestName(name, [...context.scope.names()]);
  return closest === undefined
    ? { expected: 'a name that is declared, defined or bound earlier' }
    : { nextStep: `Did you mean ${closest}?` };
}

function unknownNameIn({ module, instance }: InstanceEntry, { name, at }: PathStep): Problem {
  const closest = closestName(name, [...module.exports.keys()]);
  return {
    at,
    message: `"${name}" is not defined in ${module.name}, which ${instance.name ?? 'this'} is an instance of`,
    ...(closest === undefined ? {} : { nextStep: `Did you mean ${closest}?` }),
  };
}
