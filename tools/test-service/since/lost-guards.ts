/** Tracks the guards that a change has lost. Each withholds `holds` until the runs clear it or the test file accepts it. */

import type { Behavior } from '../../../src/engines/services/changes/behavior.ts';
import { type CaseEvidence, NO_EVIDENCE } from '../../../src/engines/services/changes/case-evidence.ts';
import type { LostGuard } from '../../../src/engines/services/changes/guard.ts';
import {
  type Clearance,
  type ComparedCase,
  casesOfGuard,
  judgeGuard,
  operationsOf,
} from '../../../src/engines/services/changes/guard-clearance.ts';
import { covers, findingId } from '../../../src/engines/services/findings/finding-id.ts';
import type { ScanCase } from '../../../src/engines/services/plans/cases.ts';
import { identityOf } from '../../../src/engines/services/recording/step.ts';
import { formatList } from '../../../src/kernel/format.ts';
import type { CodedRequirement } from '../../../src/kernel/services/coded-verdict.ts';
import type { ScanGuard } from '../scan/schema.ts';
import { shortList } from './describe-differences.ts';

const ID_PREFIX = 'lost';
/** The summary names this many guards. */
const SUMMARY_MAX = 3;

export interface TrackedGuard {
  readonly guard: LostGuard;
  readonly id: string;
  readonly cases: readonly ScanCase[];
  readonly state: Clearance | { readonly kind: 'accepted' };
}

export interface EvidenceSource {
  /** Undefined if the scan has not finished the case. */
  readonly current: (subject: ScanCase) => CaseEvidence | undefined;
  /** Undefined if the base does not run, or the budget has ended. */
  readonly base: (subject: ScanCase) => Promise<CaseEvidence | undefined>;
}

export function trackGuards(
  guards: readonly LostGuard[],
  cases: readonly ScanCase[],
  base: Behavior,
  accepted: readonly string[],
): TrackedGuard[] {
  return guards.map((guard) => {
    const { kind, request, data, details } = guard;
    const symptom = {
      kind: `${ID_PREFIX} ${kind}`,
      operations: [identityOf(request ?? '')],
      details: [...data, ...details],
    };
    const id = findingId(symptom.kind, data[0] ?? '', [symptom]);
    if (accepted.some((each) => covers(each, symptom))) return { guard, id, cases: [], state: { kind: 'accepted' } };
    const own = casesOfGuard(guard, cases, base);
    return { guard, id, cases: own, state: { kind: own.length === 0 ? 'no-refusal' : 'not-searched' } };
  });
}

export async function clearGuard(tracked: TrackedGuard, source: EvidenceSource): Promise<TrackedGuard> {
  const { guard, cases, state } = tracked;
  if (state.kind !== 'not-searched' || cases.some((each) => source.current(each) === undefined)) return tracked;
  const compared: ComparedCase[] = [];
  for (const subject of cases) {
    const base = await source.base(subject);
    if (base === undefined) return tracked;
    compared.push({ subject, base, current: source.current(subject) ?? NO_EVIDENCE });
    // No further case can outweigh a difference.
    if (judgeGuard(guard, compared.slice(-1)).kind === 'differs') break;
  }
  return { ...tracked, state: judgeGuard(guard, compared) };
}

export function describeGuard({ guard, id, state }: TrackedGuard, revision: string): ScanGuard {
  const loss = describeLoss(guard, revision);
  switch (state.kind) {
    case 'accepted':
      return { id, status: 'accepted', text: loss };
    case 'cleared':
      return { id, status: 'cleared', text: `${loss}, but both revisions refuse alike in ${state.subject.name}` };
    case 'differs':
      return {
        id,
        status: 'open',
        text: `${loss}, and the revisions refuse different requests in ${state.subject.name}`,
        remedy: 'restore it',
      };
    case 'no-contention':
      return {
        id,
        status: 'open',
        text: loss,
        remedy: `record ${formatList(operationsOf(state.subject))} on the same rows`,
      };
    case 'not-searched':
      return { id, status: 'open', text: loss, remedy: 'let one scan finish all cases on that data' };
    case 'no-refusal':
      return { id, status: 'open', text: loss, remedy: remedyOf(guard) };
  }
}

export function guardRequirements(guards: readonly ScanGuard[]): CodedRequirement[] {
  const open = guards.filter(({ status }) => status === 'open');
  const common = { isMet: false, code: 'scan/lost_guard' } as const;
  const rest = open.length - SUMMARY_MAX;
  return [
    ...open.slice(0, SUMMARY_MAX).map(({ id, text, remedy }) => ({
      ...common,
      missing: text,
      remedy: `${remedy}, or list ${id} under scan.accepted`,
    })),
    ...(rest > 0 ? [{ ...common, missing: `The change has lost ${rest} more`, remedy: 'see the lost guards' }] : []),
  ];
}

function describeLoss({ kind, request, data, details, source }: LostGuard, revision: string): string {
  const [names, place] = [shortList(data), source ? ` (${source} in ${revision})` : ''];
  const [detail = ''] = details;
  if (request === undefined)
    return detail === 'body'
      ? `The routine ${names} has lost a condition or a lock`
      : `The schema of ${data[0]} has lost or weakened its ${detail}`;
  const losses: Record<LostGuard['kind'], string> = {
    lock: `has lost or weakened its lock on ${names}`,
    condition: `has lost a condition ${details.length > 0 ? `on ${formatList(details)} ` : ''}of its write to ${names}`,
    constraint: `has lost the setting ${detail} for its write to ${names}`,
    transaction: `has lost its transaction on ${names}`,
    'isolation level': `has lost the isolation level ${detail} on ${names}`,
    'early commit': `no longer commits ${names} before its response`,
  };
  return `${request} ${losses[kind]}${place}`;
}

/** A case starts from the state before a request that wrote, so the recording needs the last success too. */
function remedyOf({ request, data, interventions }: LostGuard): string {
  if (interventions.length === 0) return 'restore it';
  if (request === undefined) return `record requests until it refuses a write to ${data[0]}`;
  return `record requests until ${request} ${interventions.includes('undo') ? 'rolls back a write' : 'refuses one'}`;
}
