/**
 * Compensations listed as separate steps: they name the step that they compensate, or that step names them.
 */

import type { Action } from '../../../src/engines/transactions/step.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail } from '../../../src/kernel/failure.ts';
import type { LooseFields } from './loose-fields.ts';
import { ACTIONS, COMPENSATIONS, IDEMPOTENT, KIND, NAMES } from './member-names.ts';

export interface ListedCompensation {
  readonly of: string;
  readonly path: string;
  readonly action: Action;
  /** Index among all that was listed. */
  readonly place: number;
}

const COMPENSATES = ['compensates', 'compensation for', 'compensation of', 'undoes'];

export function listedCompensations(fields: readonly LooseFields[]): ListedCompensation[] {
  const names = fields.map((each, index) => nameOf(each, index));
  return fields.flatMap((each, place): ListedCompensation[] => {
    const name = names[place] ?? '';
    const owner = fields.findIndex((other) => other !== each && other.value(COMPENSATIONS) === name);
    const of = each.text(COMPENSATES) ?? names[owner];
    const isCompensation = each.value(KIND) === 'compensation';
    if (of === undefined) return isCompensation ? failOwnerless(name, place) : [];
    const action = { name, ...defined({ isIdempotent: each.flag(IDEMPOTENT) }) };
    return [{ of, path: `steps[${place}].compensates`, action, place }];
  });
}

const VISIBLE = /[^\p{C}\p{Z}]/u;

export function nameOf(fields: LooseFields, index: number): string {
  const name = fields.text(NAMES) ?? fields.text(ACTIONS);
  if (name !== undefined && VISIBLE.test(name)) return name;
  return fail('input/missing', {
    message: 'a step has no name',
    path: `steps[${index}].name`,
    expected: 'a name, e.g. "charge"',
    nextStep: 'Give e.g. {"name":"charge","compensation":"refund"}.',
  });
}

function failOwnerless(name: string, place: number): never {
  return fail('input/missing', {
    message: 'the compensation does not name its step',
    path: `steps[${place}].compensates`,
    expected: 'the name of a step',
    nextStep: `Give e.g. {"name":${JSON.stringify(name)},"type":"compensation","compensates":"charge"}.`,
  });
}
