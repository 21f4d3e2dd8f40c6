/** Sentences that the crash tests of commands and servers share. */
import type { DiskModel } from '../../../../src/kernel/disk-model/file-history.ts';
import { plural } from '../../../../src/kernel/format.ts';
import type { TestRequest } from '../../../testing/schema.ts';

interface Coverage {
  readonly states: number;
  readonly calls: number;
  readonly isExhaustive: boolean;
}

export function describeCoverage({ states, calls, isExhaustive }: Coverage, model: DiskModel): string {
  const scope = `${plural(states, 'crash state')} that one run with ${plural(calls, 'file operation')} can leave on ${model}`;
  return isExhaustive
    ? `Recovery succeeded from all ${scope}.`
    : `Recovery succeeded from a sample of ${scope}; crash_states raises the limit.`;
}

export function keptNotes({ keep }: TestRequest, [first, ...others]: readonly string[]): string[] {
  if (first === undefined) return keep === true ? ['keep had no effect: there was no crashed folder to save.'] : [];
  return [`The crashed folder is ${first}${others.length === 0 ? '' : `, with ${others.length} more beside it`}.`];
}
