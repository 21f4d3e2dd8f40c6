/**
 * Subexpression names (Op!1, Op!2!<<, Op!label), which resolve to synthetic definitions. A position selects an operand
 * of the outermost operator; "<<" and ">>" select the first and the second.
 *
 * For `Op == \A x \in S : P`, Op!1 is S, and Op!(e) is P with e substituted for x. A label takes the enclosing bound
 * names as parameters: `lab(x):: P` is Op!lab(e).
 */
import { childrenOf, mapChildren } from '../syntax/children.ts';
import type {
  BoundVariable,
  Declaration,
  Definition,
  Expression,
  Label,
  Parameter,
  PathStep,
} from '../syntax/syntax-tree.ts';
import { copyLet, type Replacements } from './instantiate.ts';
import { levelName, levelOf } from './levels.ts';

type Bound = BoundVariable | Parameter;

interface Part {
  readonly expression: Expression;
  /** The enclosing bound names, which become parameters. */
  readonly bound: readonly Bound[];
}

/** Returns undefined if the subexpression does not exist or lacks an argument for a bound variable. */
export function subexpressionDefinition(definition: Definition, steps: readonly PathStep[]): Definition | undefined {
  let { body } = definition;
  const bound: Bound[] = [];
  for (const step of steps) {
    if (step.name === ':') continue;
    const label = definition.labels?.get(step.name);
    const part = label === undefined ? partNamed(body, step) : labeledPart(body, label);
    if (part?.bound.length !== step.arguments.length) return undefined;
    body = part.expression;
    bound.push(...part.bound);
  }
  const parameters = bound.map(({ name, at }): Parameter => ({ kind: 'parameter', name, at, arity: 0 }));
  const replacements = new Map<Declaration, Declaration>(
    bound.map((each, index) => [each, parameters[index] as Parameter]),
  );
  if (bound.length > 0) body = replaceNames(body, replacements);
  return {
    ...definition,
    name: [definition.name, ...steps.map((step) => step.name)].join('!'),
    parameters: [...definition.parameters, ...parameters],
    body,
    isFunction: false,
    level: levelName(levelOf(body)),
  };
}

function partNamed(expression: Expression, { name }: PathStep): Part | undefined {
  const inner = bodyOf(expression);
  if (name === '') return inner;
  const parts = childrenOf(expression);
  // A position can select the set of a bound variable but not the body, which needs arguments.
  const part = parts[name === '<<' ? 0 : name === '>>' ? 1 : Number(name) - 1];
  if (part === undefined || expression.kind === 'let' || part === inner?.expression) return undefined;
  return { expression: part, bound: [] };
}

function labeledPart(expression: Expression, label: Label): Part | undefined {
  const found = partAt(expression, label, []);
  const bound = label.names.map((name) => found?.bound.findLast((each) => each.name === name));
  if (found === undefined || found.bound.length !== bound.length) return undefined;
  const existing = bound.filter((each) => each !== undefined);
  return existing.length === bound.length ? { expression: found.expression, bound: existing } : undefined;
}

function partAt(expression: Expression, label: Label, enclosing: readonly Bound[]): Part | undefined {
  if (expression.at === label.at) return { expression, bound: enclosing };
  if (expression.kind === 'let') return undefined;
  const inner = bodyOf(expression);
  for (const part of childrenOf(expression)) {
    const bound = part === inner?.expression ? [...enclosing, ...inner.bound] : enclosing;
    const found = partAt(part, label, bound);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The body of a binding construct, with the names that it binds. */
function bodyOf(expression: Expression): Part | undefined {
  switch (expression.kind) {
    case 'quantified':
      return {
        expression: expression.body,
        bound: [...expression.binders.flatMap(({ variables }) => variables), ...expression.unbounded],
      };
    case 'choose':
      return { expression: expression.body, bound: expression.variables };
    case 'filter':
      return { expression: expression.condition, bound: expression.binder.variables };
    case 'map':
    case 'function':
      return { expression: expression.value, bound: expression.binders.flatMap(({ variables }) => variables) };
    case 'lambda':
      return { expression: expression.body, bound: expression.parameters };
    default:
      return undefined;
  }
}

/** Copies an expression, redirecting its names to other declarations. */
function replaceNames(expression: Expression, replacements: Replacements): Expression {
  if (expression.kind === 'let') return copyLet(expression, replacements, replaceNames);
  const copy = mapChildren(expression, (part) => replaceNames(part, replacements));
  if (copy.kind !== 'name' || copy.to === undefined) return copy;
  return { ...copy, to: replacements.get(copy.to) ?? copy.to };
}
