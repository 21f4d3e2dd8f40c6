/**
 * Op!1, Op!2!<<: a part of a definition by its position, made a definition of its own. Positions count the operands of
 * the outermost operator; "<<" and ">>" are the first and the second. Op!label is the part with that label.
 *
 * Of `Op == \A x \in S : P`, Op!1 is S, and Op!(e) is P with e for x. A label inside has the bound names as parameters:
 * `lab(x):: P` is Op!lab(e).
 */
import { partsOf, withParts } from '../syntax/parts.ts';
import type {
  BoundVariable,
  Declaration,
  Definition,
  Expression,
  Label,
  Parameter,
  PathStep,
} from '../syntax/syntax-tree.ts';
import { copiedLet, type Renamed } from './instantiate.ts';
import { levelNamed, levelOf } from './levels.ts';

type Bound = BoundVariable | Parameter;

interface Part {
  readonly expression: Expression;
  /** Bound around it by what was stepped into: they become parameters. */
  readonly bound: readonly Bound[];
}

/** Undefined where no part lies, or where it would need a value for a bound variable. */
export function definitionOfPart(whole: Definition, steps: readonly PathStep[]): Definition | undefined {
  let { body } = whole;
  const bound: Bound[] = [];
  for (const step of steps) {
    if (step.name === ':') continue;
    const label = whole.labels?.get(step.name);
    const part = label === undefined ? partNamed(body, step) : labelledPart(body, label);
    if (part?.bound.length !== step.arguments.length) return undefined;
    body = part.expression;
    bound.push(...part.bound);
  }
  const parameters = bound.map(({ name, at }): Parameter => ({ kind: 'parameter', name, at, arity: 0 }));
  const meant = new Map<Declaration, Declaration>(bound.map((each, index) => [each, parameters[index] as Parameter]));
  if (bound.length > 0) body = renamed(body, meant);
  return {
    ...whole,
    name: [whole.name, ...steps.map((step) => step.name)].join('!'),
    parameters: [...whole.parameters, ...parameters],
    body,
    isFunction: false,
    level: levelNamed(levelOf(body)),
  };
}

function partNamed(expression: Expression, { name }: PathStep): Part | undefined {
  const inner = insideOf(expression);
  if (name === '') return inner;
  const parts = partsOf(expression);
  // What is inside needs values; the sets of the bound variables come before it.
  const part = parts[name === '<<' ? 0 : name === '>>' ? 1 : Number(name) - 1];
  if (part === undefined || expression.kind === 'let' || part === inner?.expression) return undefined;
  return { expression: part, bound: [] };
}

function labelledPart(expression: Expression, label: Label): Part | undefined {
  const found = partAt(expression, label, []);
  const bound = label.names.map((name) => found?.bound.findLast((each) => each.name === name));
  if (found === undefined || found.bound.length !== bound.length) return undefined;
  const known = bound.filter((each) => each !== undefined);
  return known.length === bound.length ? { expression: found.expression, bound: known } : undefined;
}

function partAt(expression: Expression, label: Label, around: readonly Bound[]): Part | undefined {
  if (expression.at === label.at) return { expression, bound: around };
  if (expression.kind === 'let') return undefined;
  const inner = insideOf(expression);
  for (const part of partsOf(expression)) {
    const bound = part === inner?.expression ? [...around, ...inner.bound] : around;
    const found = partAt(part, label, bound);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** What stands where names are bound. */
function insideOf(expression: Expression): Part | undefined {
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

/** A copy in which names lead elsewhere. */
function renamed(expression: Expression, meant: Renamed): Expression {
  if (expression.kind === 'let') return copiedLet(expression, meant, renamed);
  const copy = withParts(expression, (part) => renamed(part, meant));
  if (copy.kind !== 'name' || copy.to === undefined) return copy;
  return { ...copy, to: meant.get(copy.to) ?? copy.to };
}
