/**
 * Finds compensations that are listed as separate steps. Either the compensation names its step, or the step names its
 * compensation.
 */

import type { Action } from '../../../src/engines/transactions/step.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { ACTIONS, COMPENSATIONS, IDEMPOTENT, KIND, NAMES } from './field-aliases.ts';
import type { LooseFields } from './loose-fields.ts';

export interface ListedCompensation {
  readonly stepName: string;
  readonly path: string;
  readonly action: Action;
  /** Index in the input list. */
  readonly index: number;
}

const COMPENSATES = ['compensates', 'compensation for', 'compensation of', 'undoes'];

export function listedCompensations(fields: readonly LooseFields[]): ListedCompensation[] {
  const names = fields.map((each, index) => nameOf(each, index));
  return fields.flatMap((each, position): ListedCompensation[] => {
    const name = names[position] ?? '';
    const owner = fields.findIndex((other) => other !== each && other.value(COMPENSATIONS) === name);
    const stepName = each.string(COMPENSATES) ?? names[owner];
    const isCompensation = each.value(KIND) === 'compensation';
    if (stepName === undefined) return isCompensation ? failMissingStep(name, position) : [];
    const action = { name, ...defined({ isIdempotent: each.flag(IDEMPOTENT) }) };
    return [{ stepName, path: `steps[${position}].compensates`, action, index: position }];
  });
}

const VISIBLE = /[^\p{C}\p{Z}]/u;

export function nameOf(fields: LooseFields, index: number): string {
  const name = fields.string(NAMES) ?? fields.string(ACTIONS);
  if (name !== undefined && VISIBLE.test(name)) return name;
  return fail('input/missing', {
    message: 'a step has no name',
    path: `steps[${index}].name`,
    expected: 'a name, e.g. "charge"',
    nextStep: 'Use e.g. {"name":"charge","compensation":"refund"}.',
  });
}

function failMissingStep(name: string, position: number): never {
  return fail('input/missing', {
    message: 'the compensation does not name its step',
    path: `steps[${position}].compensates`,
    expected: 'the name of a step',
    nextStep: `Use e.g. {"name":${JSON.stringify(name)},"type":"compensation","compensates":"charge"}.`,
  });
}
