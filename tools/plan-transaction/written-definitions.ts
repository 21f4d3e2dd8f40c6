/** The plan as definitions for the requested targets, or for the first target that supports it. */

import { DEFINITION_TARGETS } from '../../src/engines/transactions/definitions/catalogue.ts';
import type { DefinitionTarget } from '../../src/engines/transactions/definitions/definition.ts';
import { titleOf } from '../../src/engines/transactions/pattern.ts';
import type { TransactionPlan } from '../../src/engines/transactions/plan.ts';
import { closestName } from '../../src/kernel/closest-name.ts';
import { fail } from '../../src/kernel/failure.ts';
import type { TransactionReport } from './schema.ts';

export function writtenDefinitions(names: readonly string[], plan: TransactionPlan): TransactionReport['definitions'] {
  const fitting = targetsFor(plan);
  const targets = names.length === 0 ? fitting.slice(0, 1) : names.map((name, index) => findTarget(name, index, plan));
  return [...new Set(targets)].map(({ name, format, validatedBy, emit, warn }) => {
    return { target: name, format, content: emit(plan), validated_by: validatedBy, warnings: [...warn(plan)] };
  });
}

export function targetsFor({ pattern }: TransactionPlan): readonly DefinitionTarget[] {
  return DEFINITION_TARGETS.filter(({ patterns }) => patterns.includes(pattern));
}

function findTarget(given: string, index: number, plan: TransactionPlan): DefinitionTarget {
  const name = given
    .trim()
    .toLowerCase()
    .replaceAll(/[\s_]+/g, '-');
  const own = targetsFor(plan).find((each) => each.name === name);
  if (own !== undefined) return own;
  const target = DEFINITION_TARGETS.find((each) => each.name === name);
  const fitting = targetsFor(plan).map((each) => each.name);
  return fail(target === undefined ? 'input/invalid' : 'input/conflict', {
    message: target === undefined ? 'unknown target' : 'this target does not support the pattern',
    path: `targets[${index}]`,
    received: target === undefined ? JSON.stringify(given) : `${target.title} with ${titleOf(plan.pattern)}`,
    expected: fitting.length === 0 ? `no targets for ${titleOf(plan.pattern)}` : `one of ${fitting.join(', ')}`,
    nextStep:
      fitting.length === 0 ? 'Leave out targets.' : `Try {"targets":["${closestName(name, fitting) ?? fitting[0]}"]}.`,
  });
}
