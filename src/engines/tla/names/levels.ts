/** Levels (Specifying Systems, section 17.2) as numbers, and the level of an expression whose names are linked. */
import { partsOf } from '../syntax/parts.ts';
import type { Declaration, Definition, Expression, Level, Parameter } from '../syntax/syntax-tree.ts';

export const CONSTANT = 0;
export const STATE = 1;
export const ACTION = 2;
export const TEMPORAL = 3;

const LEVELS: readonly Level[] = ['constant', 'state', 'action', 'temporal'];

export function levelNamed(level: number): Level {
  return LEVELS[level] ?? 'temporal';
}

function levelNumber(level: Level): number {
  return LEVELS.indexOf(level);
}

/** What an expression depends on; a definition counts as what it was found to be. */
export function levelOf(expression: Expression): number {
  let level = ownLevel(expression);
  if (expression.kind === 'unary' && expression.operator === 'ENABLED') return STATE;
  for (const part of partsOf(expression)) {
    if (level === TEMPORAL) return level;
    level = Math.max(level, levelOf(part));
  }
  return level;
}

function ownLevel(expression: Expression): number {
  switch (expression.kind) {
    case 'name':
      return levelOfDeclaration(expression.to);
    case 'unary':
      if (expression.operator === "'" || expression.operator === 'UNCHANGED') return ACTION;
      return expression.operator === '[]' || expression.operator === '<>' ? TEMPORAL : CONSTANT;
    case 'binary':
      if (expression.operator === '\\cdot') return ACTION;
      return expression.operator === '~>' || expression.operator === '-+->' ? TEMPORAL : CONSTANT;
    case 'step':
      return ACTION;
    case 'fairness':
      return TEMPORAL;
    case 'quantified':
      return expression.quantifier === '\\AA' || expression.quantifier === '\\EE' ? TEMPORAL : CONSTANT;
    default:
      return CONSTANT;
  }
}

export function levelOfDeclaration(to: Declaration | undefined): number {
  if (to?.kind === 'variable') return STATE;
  return to?.kind === 'definition' ? levelNumber(to.level) : CONSTANT;
}

/** A definition that no text has as such: made of an argument, a statement with a name or a LAMBDA. */
export function definitionNamed(name: string, body: Expression, parameters: readonly Parameter[] = []): Definition {
  const level = levelNamed(levelOf(body));
  const flags = { local: true, isFunction: false, isRecursive: false };
  return { kind: 'definition', at: body.at, name, parameters, body, ...flags, level };
}
