/** Levels (Specifying Systems, section 17.2) as numbers, and level computation for resolved expressions. */
import { childrenOf } from '../syntax/children.ts';
import type { Declaration, Definition, Expression, Level, Parameter } from '../syntax/syntax-tree.ts';

export const CONSTANT = 0;
export const STATE = 1;
export const ACTION = 2;
export const TEMPORAL = 3;

const LEVELS: readonly Level[] = ['constant', 'state', 'action', 'temporal'];

export function levelName(level: number): Level {
  return LEVELS[level] ?? 'temporal';
}

function levelNumber(level: Level): number {
  return LEVELS.indexOf(level);
}

/** The level of an expression. A referenced definition contributes its recorded level. */
export function levelOf(expression: Expression): number {
  let level = ownLevel(expression);
  if (expression.kind === 'unary' && expression.operator === 'ENABLED') return STATE;
  for (const part of childrenOf(expression)) {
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

/** Creates a synthetic definition from an argument, a named statement or a LAMBDA. */
export function syntheticDefinition(name: string, body: Expression, parameters: readonly Parameter[] = []): Definition {
  const level = levelName(levelOf(body));
  const flags = { local: true, isFunction: false, isRecursive: false };
  return { kind: 'definition', at: body.at, name, parameters, body, ...flags, level };
}
