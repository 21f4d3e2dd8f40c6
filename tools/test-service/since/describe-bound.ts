/** States what a scan of a change has covered, and what withholds `holds`. */
import { type ChangeBound, TIER } from '../../../src/engines/services/changes/change-bound.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import type { FileUsage, FunctionRange } from '../../../src/kernel/services/code-change.ts';
import type { CodedRequirement } from '../../../src/kernel/services/coded-verdict.ts';
import type { ScanDifference } from '../scan/schema.ts';
import { buildRequirement } from '../upgrade/requirements.ts';
import { shortList } from './describe-differences.ts';

export interface ChangeResult extends ChangeBound, FileUsage {
  readonly differences: readonly ScanDifference[];
  /** A file whose change may affect every request. */
  readonly sharedFile: string | undefined;
  /** The changed functions that nothing has run. */
  readonly notRun: readonly FunctionRange[];
  /** A clause, present if the base could not be replayed. */
  readonly baseProblem: string | undefined;
}

export function notRunNames({ notRun }: ChangeResult): string[] {
  return notRun.map(({ file, name, from }) => `${name || 'a function'} (${file}:${from})`);
}

export function describeBound({ cases, sharedFile, baseProblem }: ChangeResult): string {
  if (baseProblem !== undefined) return 'It covered all cases.';
  const part = (tiers: readonly number[], text: string): string[] => {
    const { length } = cases.filter(({ tier = 0 }) => tiers.includes(tier));
    return length === 0 ? [] : [`${plural(length, 'case')} ${text}`];
  };
  const request = sharedFile === undefined ? 'a request that runs changed code' : 'a request';
  const parts = [
    ...part([TIER.differing], 'on the data that differs'),
    ...part([TIER.own, TIER.shared], `in which ${request} races with itself or gets a fault`),
    ...part([TIER.pairs], 'with other pairs of requests'),
  ];
  return `It covered ${formatList(parts)}.`;
}

export function changeRemarks(change: ChangeResult, revision: string): string[] {
  const { differences, baseProblem, sharedFile, omitted, unread, used } = change;
  const isEqual = baseProblem === undefined && differences.length === 0 && used.length > 0;
  return [
    isEqual ? `The replay equals that of ${revision} in its statements, calls, data and constraints.` : '',
    baseProblem === undefined ? '' : `All cases count, because ${revision} could not be replayed: ${baseProblem}`,
    sharedFile === undefined ? '' : `Any request may depend on the change to ${sharedFile}.`,
    omitted === 0 ? '' : `With seconds, the scan adds ${plural(omitted, 'case')} with other pairs of requests.`,
    unread.length === 0 ? '' : `No process read the changed ${shortList(unread)}.`,
  ];
}

export function changeRequirements(change: ChangeResult): CodedRequirement[] {
  const { unbuilt, unloaded, notRun } = change;
  return [
    ...(unbuilt ? [buildRequirement(unbuilt)] : []),
    {
      isMet: notRun.length === 0,
      code: 'scan/no_case',
      missing: `No request ran the changed ${shortList(notRunNames(change))}`,
      remedy: 'extend the recording',
    },
    {
      isMet: unloaded.length === 0 || unbuilt !== undefined,
      code: 'scan/not_loaded',
      missing: `No process loaded the changed ${shortList(unloaded)}`,
      remedy: 'add the request or worker that runs it, or list it in the test file, as in scan: { unrelated: [tests] }',
    },
  ];
}
