/**
 * Names with their arguments, and the way to them through instances: I(x)!J!Op(a); for a name that is not
 * defined, what was probably meant.
 */

import { closestName } from '../../../kernel/closest-name.ts';
import { arityIn, modulesDefining } from '../modules/library.ts';
import { wordMeant } from '../syntax/likely-meant.ts';
import { PROBLEMS_MAX, type Problem } from '../syntax/problem.ts';
import { positionOf } from '../syntax/source.ts';
import type { Declaration, Definition, Expression, Name, PathStep } from '../syntax/syntax-tree.ts';
import { ACTION, CONSTANT, levelOf, levelOfDeclaration, TEMPORAL } from './levels.ts';
import { describeLevel, type Linking, useOf, withNames } from './linking.ts';
import { definitionOfPart } from './part-of-definition.ts';
import { reachableExpressions, reachableFrom } from './reachable.ts';
import type { Entry, InstanceEntry } from './scope.ts';

/** What a name leads to, with the arguments of all steps that lead there. */
interface Found {
  readonly to: Declaration;
  readonly given: readonly Expression[];
}

export function linkName(linking: Linking, name: Name, limit: number): number {
  if (name.to?.kind === 'model-value') return CONSTANT;
  const found = find(linking, name);
  if (found === undefined) {
    for (const each of name.arguments) linking.resolveExpression(each, TEMPORAL);
    return CONSTANT;
  }
  const { to, given } = found;
  name.to = to;
  name.arguments = given;
  const arities = aritiesOf(to);
  if (given.length !== arities.length) {
    linking.problems.push({
      at: name.at,
      message: `"${name.name}" is used with ${countArguments(given.length)}`,
      expected: countArguments(arities.length),
    });
    for (const each of given) linking.resolveExpression(each, TEMPORAL);
    return CONSTANT;
  }
  const own = noteUse(linking, name, to, limit);
  const levels = given.map((each, index) => linkGiven(linking, to, each, index, limit));
  if (to.kind === 'definition' && linking.instances.originals.has(to)) refuseCapturedAction(linking, to, given);
  return Math.max(own, ...levels);
}

/**
 * In I!Fair(I!Next), the substitution in I!Next comes first, so the ENABLED in Fair must not choose the variables of
 * that argument. The evaluator cannot tell them from those in Fair itself.
 */
function refuseCapturedAction({ problems }: Linking, operator: Definition, given: readonly Expression[]): void {
  for (const argument of given) {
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

/** The level of what is named, apart from its arguments. */
function noteUse(linking: Linking, name: Name, to: Declaration, limit: number): number {
  if (
    to.kind === 'constant' ||
    to.kind === 'variable' ||
    (to.kind === 'definition' && linking.instances.open.has(to))
  ) {
    linking.isOpen = true;
  }
  if (to.kind === 'parameter') {
    const use = linking.parameters.get(to);
    if (use !== undefined) {
      use.limit = Math.min(use.limit, limit);
      use.counts ||= !linking.isUnderEnabled;
    }
  }
  const level = levelOfDeclaration(to);
  if (level > limit) {
    linking.problems.push({
      at: name.at,
      message: `found "${name.name}", ${level === TEMPORAL ? 'a temporal formula' : describeLevel(level)}`,
      expected: describeLevel(limit),
    });
  }
  return level;
}

function linkGiven(linking: Linking, to: Declaration, given: Expression, index: number, limit: number): number {
  if (to.kind !== 'definition') {
    // Of an operator that was passed nobody knows what it does.
    const highest = to.kind === 'parameter' ? limit : Math.min(limit, ACTION);
    return linkArgument(linking, given, aritiesOf(to)[index] ?? 0, highest);
  }
  const parameter = to.parameters[index];
  if (parameter === undefined) return CONSTANT;
  const use = useOf(linking, parameter);
  const level = linkArgument(linking, given, parameter.arity, use.counts ? Math.min(limit, use.limit) : use.limit);
  return use.counts ? level : CONSTANT;
}

/** An argument for a parameter that takes a value (`arity` 0) or an operator. */
export function linkArgument(linking: Linking, given: Expression, arity: number, limit: number): number {
  if (arity === 0) return linking.resolveExpression(given, limit);
  if (given.kind === 'lambda' && given.parameters.length === arity) {
    return withNames(linking, given.parameters, () => linking.resolveExpression(given.body, limit));
  }
  if (given.kind === 'name' && given.arguments.length === 0) {
    const found = find(linking, given);
    if (found === undefined) return CONSTANT;
    if (aritiesOf(found.to).length === arity) {
      given.to = found.to;
      return noteUse(linking, given, found.to, limit);
    }
  }
  linking.problems.push({
    at: given.at,
    message: 'found something else than an operator',
    expected: `an operator with ${countArguments(arity)}: its name alone, or LAMBDA a${arity > 1 ? ', b' : ''} : …`,
  });
  return CONSTANT;
}

function countArguments(count: number): string {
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

function find(linking: Linking, name: Name): Found | undefined {
  const steps: readonly PathStep[] = [...name.path, name];
  const [first] = steps as [PathStep];
  const entry = linking.scope.find(first.name);
  if (entry === undefined) {
    if (!linking.unread.has(first.name)) linking.problems.push(unknownName(linking, first));
    linking.unread.add(first.name);
    return undefined;
  }
  return follow(linking, entry, steps, 0);
}

/** `entry` is what the step at `index` names; the rest of the way lies inside it. */
function follow(linking: Linking, entry: Entry, steps: readonly PathStep[], index: number): Found | undefined {
  const step = steps[index] as PathStep;
  if (entry.kind === 'instance') return followInstance(linking, entry, steps, index);
  if (index === steps.length - 1) return { to: entry, given: step.arguments };
  const part = entry.kind === 'definition' ? definitionOfPart(entry, steps.slice(index + 1)) : undefined;
  if (part !== undefined) {
    // An instance must substitute in the part as it does in the whole.
    if (entry.kind === 'definition' && linking.instances.open.has(entry)) linking.instances.open.add(part);
    return { to: part, given: steps.slice(index).flatMap((each) => each.arguments) };
  }
  linking.problems.push({
    at: step.at,
    message: `"${step.name}" has no such part`,
    expected: 'an instance before "!", or a number that counts the operands of its definition',
  });
  return undefined;
}

function followInstance(
  linking: Linking,
  entry: InstanceEntry,
  steps: readonly PathStep[],
  index: number,
): Found | undefined {
  const step = steps[index] as PathStep;
  const next = steps[index + 1];
  if (next === undefined) {
    linking.problems.push({
      at: step.at,
      message: `"${step.name}" is an instance of ${entry.module.name}, not a value`,
      expected: `${step.name}! and the name of one of its operators`,
    });
    return undefined;
  }
  const inner = entry.module.exports.get(next.name);
  if (inner === undefined) {
    linking.problems.push(unknownNameIn(entry, next));
    return undefined;
  }
  const found = follow(linking, inner, steps, index + 1);
  if (found?.to.kind !== 'definition') return found;
  let { to } = found;
  for (const instantiation of entry.instantiations) to = instantiation.definition(to);
  return { to, given: to === found.to ? found.given : [...step.arguments, ...found.given] };
}

/** Operators that TLA+ reads but nobody defines: what they are elsewhere. */
const MEANT: ReadonlyMap<string, string> = new Map([
  ['&&', '"and" is written "/\\".'],
  ['&', '"and" is written "/\\".'],
  ['||', '"or" is written "\\/".'],
  ['|', '"or" is written "\\/".'],
  [':=', "Outside of PlusCal nothing is assigned: the next state is described, as in x' = x + 1."],
  ['**', 'A power is written "^", as in 2^n.'],
  ['%%', 'The remainder is written "%".'],
  ['//', 'Whole numbers are divided with "\\div"; a comment starts with "\\*".'],
  ['++', 'Sequences are joined with "\\o", functions with "@@".'],
  ['--', 'Set difference is written "\\".'],
]);

const NOTHING = /^(?:null|none|nil|undefined|empty)$/i;

/** What to say of a name that nothing bears: most often it is misspelt, defined elsewhere, or from another language. */
function unknownName(linking: Linking, { name, at, arguments: given }: PathStep): Problem {
  const message = `"${name}" is not defined`;
  // Nobody will read the advice, which takes a look at every name.
  return linking.problems.length >= PROBLEMS_MAX
    ? { at, message }
    : { at, message, ...advice(linking, name, given.length) };
}

function advice(linking: Linking, name: string, given: number): Pick<Problem, 'expected' | 'nextStep'> {
  const modules = modulesDefining(name);
  const [module = ''] = modules;
  const arity = arityIn(module, name) ?? given;
  if (given > 0 && arity !== given) {
    const wanted = `${given} argument${given === 1 ? '' : 's'}`;
    return { nextStep: `Define it with ${wanted}: that of ${module} takes ${arity}.` };
  }
  if (modules.length > 0) return { nextStep: `It is in ${modules.join(' and ')}: add EXTENDS ${modules[0]}.` };
  const meant = MEANT.get(name) ?? wordMeant(name);
  if (meant !== undefined) return { nextStep: meant };
  const later = linking.module.units.find((unit) => 'name' in unit && unit.name === name);
  if (later !== undefined) {
    const { line } = positionOf(later.at);
    return {
      expected: 'a definition before its use',
      nextStep: `Line ${line} defines it: move it up, or declare it RECURSIVE.`,
    };
  }
  if (name === 'vars') {
    const variables = linking.module.units.flatMap((unit) => (unit.kind === 'variable' ? [unit.name] : []));
    return { nextStep: `Define the list of all variables: vars == <<${variables.join(', ')}>>.` };
  }
  if (NOTHING.test(name)) {
    return {
      nextStep: `TLA+ has no such value: declare CONSTANT ${name} and set it to a value of its own, ${name} = ${name}.`,
    };
  }
  const closest = closestName(name, [...linking.scope.names()]);
  return closest === undefined
    ? { expected: 'a name that is declared, defined or bound before' }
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
