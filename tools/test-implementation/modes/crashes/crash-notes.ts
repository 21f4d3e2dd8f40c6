/** Sentences that the crash tests of commands and servers share. */
import type { Additions } from '../../../../src/kernel/answer.ts';
import type { DiskModel } from '../../../../src/kernel/disk-model/file-history.ts';
import { plural } from '../../../../src/kernel/format.ts';
import { arg, type Text, text } from '../../../../src/kernel/text.ts';
import type { TestRequest } from '../../../testing/schema.ts';
import { withoutEffect } from '../../ignored-arguments.ts';

export const KEEP_STEP = text`Save the crashed folder: ${arg('keep', true)}.`;

interface Coverage {
  readonly states: number;
  readonly calls: number;
  readonly isExhaustive: boolean;
}

export function describeCoverage({ states, calls, isExhaustive }: Coverage, model: DiskModel): Text {
  const scope = `${plural(states, 'crash state')} that one run with ${plural(calls, 'file operation')} can leave on ${model}`;
  return isExhaustive
    ? `Recovery succeeded from all ${scope}.`
    : text`Recovery succeeded from a sample of ${scope}. ${arg('crash_states')} raises the limit.`;
}

export function keptNotes({ keep }: TestRequest, [first, ...others]: readonly string[]): Additions {
  if (first === undefined)
    return { ignored: withoutEffect(keep === true, 'keep', 'there was no crashed folder to save') };
  return {
    conditions: [
      `The crashed folder is ${first}${others.length === 0 ? '' : `, with ${others.length} more beside it`}.`,
    ],
  };
}
