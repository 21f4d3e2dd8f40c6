/** States what a scan of a change has covered, and what withholds `holds`. */

import { type ChangeBound, TIER } from '../../../src/engines/services/changes/change-bound.ts';
import type { SharedChange } from '../../../src/engines/services/changes/changed-code.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import type { FileUsage } from '../../../src/kernel/services/code-change.ts';
import type { CodedRequirement } from '../../../src/kernel/services/coded-verdict.ts';
import { spellText, text } from '../../../src/kernel/text.ts';
import type { ScanDifference, ScanGuard } from '../scan/schema.ts';
import { buildRequirement } from '../upgrade/requirements.ts';
import { shortList } from './describe-differences.ts';
import { guardRequirements } from './lost-guards.ts';

export interface ChangeResult extends ChangeBound, FileUsage {
  readonly differences: readonly ScanDifference[];
  readonly guards: readonly ScanGuard[];
  readonly shared: SharedChange | undefined;
  /** The changed functions that nothing has run, as `NAME (FILE:LINE)`. */
  readonly notRun: readonly string[];
  /** The changed code whose functions no hook follows. */
  readonly untraced: readonly string[];
  readonly allowsUntested: boolean;
  /** A clause, present if the base could not be replayed. */
  readonly baseProblem: string | undefined;
}

/** The sentences of the summary on the changed code that may be untested. */
export function describeUntested({ notRun, unloaded, untraced }: ChangeResult): string[] {
  const parts = [
    ...(notRun.length > 0 ? [`${plural(notRun.length, 'changed function')} that no request ran`] : []),
    ...(unloaded.length > 0 ? [`${plural(unloaded.length, 'changed file')} that no process loaded`] : []),
  ];
  return [
    ...(parts.length > 0 ? [`Untested: ${formatList(parts)}.`] : []),
    ...(untraced.length > 0
      ? [`It is not known whether a request ran the changed code of ${shortList(untraced)}.`]
      : []),
  ];
}

/** The lines that precede the search, so that nobody waits for a verdict that it cannot give. */
export function describeComparison(change: ChangeResult): string[] {
  const { differences, guards, baseProblem } = change;
  return [
    ...differences.map((difference) => `Changed: ${difference.text}.`),
    ...guards.map((guard) => `Lost guard: ${guard.text} [${guard.id}].`),
    ...(baseProblem === undefined ? [] : [`The base could not be replayed: ${baseProblem}`]),
    ...codeRequirements(change).flatMap(({ isMet, missing, remedy }) =>
      isMet ? [] : spellText(text`So far: ${missing}: ${remedy}.`),
    ),
  ];
}

export function describeBound({ cases, shared, baseProblem }: ChangeResult): string {
  if (baseProblem !== undefined) return 'It covered all cases.';
  const part = (tiers: readonly number[], scope: string): string[] => {
    const { length } = cases.filter(({ tier = 0 }) => tiers.includes(tier));
    return length === 0 ? [] : [`${plural(length, 'case')} ${scope}`];
  };
  const verb = cases.some(({ tier }) => tier === TIER.shared) ? 'can reach' : 'runs';
  const request = shared === undefined ? `a request that ${verb} changed code` : 'a request';
  const parts = [
    ...part([TIER.differing], 'on the data that differs'),
    ...part([TIER.own, TIER.shared], `in which ${request} races with itself or gets a fault`),
    ...part([TIER.pairs], 'with other pairs of requests'),
  ];
  return `It covered ${formatList(parts)}.`;
}

export function changeRemarks(change: ChangeResult, revision: string): string[] {
  const { differences, baseProblem, shared, omitted, unread, used } = change;
  const isEqual = baseProblem === undefined && differences.length === 0 && used.length > 0;
  return [
    isEqual ? `The replay equals that of ${revision} in its statements, calls, data and constraints.` : '',
    baseProblem === undefined ? '' : `All cases count, because ${revision} could not be replayed: ${baseProblem}`,
    shared === undefined ? '' : `Any request may depend on the change to ${shared.path}, because ${shared.reason}.`,
    omitted === 0 ? '' : `With seconds, the scan adds ${plural(omitted, 'case')} with other pairs of requests.`,
    unread.length === 0 ? '' : `No process read the changed ${shortList(unread)}.`,
  ];
}

export function changeRequirements(change: ChangeResult): CodedRequirement[] {
  return [...guardRequirements(change.guards), ...codeRequirements(change)];
}

function codeRequirements(change: ChangeResult): CodedRequirement[] {
  const { unbuilt, unloaded, notRun, allowsUntested } = change;
  return [
    ...(unbuilt ? [buildRequirement(unbuilt)] : []),
    {
      isMet: allowsUntested || notRun.length === 0,
      code: 'scan/no_case',
      missing: `No request ran the changed ${shortList(notRun)}`,
      remedy: 'extend the recording, or set scan: { untested: report }',
    },
    {
      isMet: allowsUntested || unloaded.length === 0 || unbuilt !== undefined,
      code: 'scan/not_loaded',
      missing: `No process loaded the changed ${shortList(unloaded)}`,
      remedy: 'add the request or worker that uses it, or list it in the test file, as in scan: { unrelated: [tests] }',
    },
  ];
}
