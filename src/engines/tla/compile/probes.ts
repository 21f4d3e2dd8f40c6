/**
 * Probes record whether the premise of an implication was ever true, and whether a quantifier ever had an element. They
 * are compiled into the properties, so vacuity detection costs two stores per evaluation and no second pass.
 */
import { childrenOf } from '../syntax/children.ts';
import type { Definition, Expression } from '../syntax/syntax-tree.ts';
import { js } from './code.ts';

export const EVALUATED = 1;
export const EXERCISED = 2;

export interface Probe {
  flags: number;
}

/** A probe for each implication and quantifier in the claim of a property. Premises and conditions are not claims. */
export function probesOf({ body }: Definition): ReadonlyMap<Expression, Probe> {
  const probes = new Map<Expression, Probe>();
  // The set grows while it is iterated.
  const reached = new Set([body]);
  for (const each of reached) {
    if (each.kind === 'quantified' || (each.kind === 'binary' && each.operator === '=>'))
      probes.set(each, { flags: 0 });
    for (const part of claimsIn(each)) reached.add(part);
  }
  return probes;
}

function claimsIn(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'and':
    case 'or':
      return expression.items;
    case 'unary':
      return expression.operator === 'ENABLED' ? [] : [expression.operand];
    case 'binary':
      if (expression.operator === '=>') return [expression.right];
      return expression.operator === '<=>' ? childrenOf(expression) : [];
    case 'quantified':
    case 'let':
    case 'lambda':
      return [expression.body];
    case 'if':
      return [expression.whenTrue, expression.whenFalse];
    case 'case':
      return [...expression.arms.map(({ value }) => value), ...(expression.other ? [expression.other] : [])];
    case 'step':
      return [expression.action];
    case 'name': {
      const { to } = expression;
      return to?.kind === 'definition' && to.at.source.isLibrary !== true ? [to.body, ...expression.arguments] : [];
    }
    default:
      return [];
  }
}

/** Makes `test` set a flag of the probe, if there is one. */
export function withFlag(probe: Probe | undefined, flag: number, test: () => boolean): () => boolean {
  return probe === undefined ? test : js`${probe}.flags |= ${flag}, ${test}()`;
}
