/** Decides which anomalies are probably harmless. Such a note is listed, and fails only a strict test or scan. */

import { CALLS, subjectOf } from '../model/outcome.ts';
import type { ServiceEvent, ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import type { Difference, FieldDifference, JobBehavior } from '../model/violation.ts';
import { isPastTime } from './normalizer.ts';
import { itemDifference } from './state-difference.ts';
import { asTimeMs } from './values.ts';

export type NoteReason =
  | 'response'
  | 'timestamp'
  | 'bookkeeping'
  | 'idempotent'
  | 'unsent-call'
  | JobBehavior
  | 'job-failed'
  | 'stalled-process'
  | 'compensated'
  | 'reported'
  | 'access-token';

/** RFC 9110 defines these statuses and methods. */
const CONFLICTS = [409, 412];
const [UNAUTHORIZED, FORBIDDEN] = [401, 403];

export function noteOf(
  run: Pick<ServiceRun, 'violation' | 'outcome' | 'events'>,
  plan: ServicePlan,
): NoteReason | undefined {
  const { violation, events } = run;
  if (violation === undefined || !('differences' in violation) || violation.kind === 'regression') return undefined;
  const { kind, differences, refusedWith = 0, explainedBy } = violation;
  if (kind === 'response') return 'response';
  // An outside call can take any time, whereas a process rarely stalls for longer than its lock.
  const isStall = (event: ServiceEvent): boolean =>
    event.kind === 'deviation' && event.deviation.kind === 'pause' && event.message.verb !== 'call';
  if (events.some(isStall)) return 'stalled-process';
  if (kind === 'acknowledgement') return plan.usage && isIdempotent(plan, run, refusedWith) ? 'idempotent' : undefined;
  if (differences.every(isTimestamp)) return 'timestamp';
  if (explainedBy !== undefined) return explainedBy;
  const { unread = [], sessions = [], minor = [] } = plan.usage ?? {};
  const major = differences.filter(
    (each) =>
      !isMinorDifference(each, plan) &&
      !(each.isOnlyOnRefusal && unread.includes(subjectOf(each))) &&
      !(kind === 'expiring' && sessions.includes(subjectOf(each))),
  );
  if (major.length > 0) return undefined;
  if (!differences.some(isUnsentCall)) return 'bookkeeping';
  const { added = [], removed = [], startupWrites = [] } = run.outcome ?? {};
  const changed = [...added, ...removed].filter(({ source }) => source !== CALLS).map(subjectOf);
  return changed.every((each) => minor.includes(each) || startupWrites.includes(each)) ? 'unsent-call' : undefined;
}

export function isMinorDifference(difference: Difference, { usage, isAtomic = false }: ServicePlan): boolean {
  return (
    (isAtomic && (isUnsentCall(difference) || difference.isFromRestart === true)) ||
    isTimestamp(difference) ||
    usage?.minor.includes(subjectOf(difference)) === true
  );
}

/** Neither time is in the future, as when a save restores an old `updated_at`. */
export function isTimestampField({ got, serial }: FieldDifference): boolean {
  return [got, serial].every((value) => typeof value === 'string' && isPastTime(value));
}

function isUnsentCall({ source, got }: Difference): boolean {
  return source === CALLS && got === undefined;
}

function isTimestamp({ fields }: Difference): boolean {
  return fields.length > 0 && fields.every(isTimestampField);
}

/** Two requests that set or delete the same thing may both succeed, since each client gets the state that it asked for. */
function isIdempotent(
  { actions, usage }: ServicePlan,
  { outcome }: Pick<ServiceRun, 'outcome'>,
  refusedWith: number,
): boolean {
  const requests = actions.flatMap((action) => action.requests).filter((request) => 'method' in request);
  const areCopies = actions.length > 1 && new Set(actions.map(({ identity }) => identity)).size === 1;
  if (CONFLICTS.includes(refusedWith)) return false;
  if (requests.every(({ method }) => method === 'DELETE' || (areCopies && method === 'PUT'))) return true;
  // A logout has no argument, stores nothing new, and makes its own credentials invalid.
  const hasArgument = requests.some(
    ({ path, json, form, body }) => path.includes('?') || Object.keys(json ?? form ?? body ?? {}).length > 0,
  );
  if (!areCopies || hasArgument || outcome === undefined) return false;
  const { added, removed } = outcome;
  // A 403 may also refuse the second use of a one-time benefit, whose first use has set a flag.
  const endsSession =
    refusedWith === UNAUTHORIZED ||
    (refusedWith === FORBIDDEN && added.length === 0) ||
    removed.some((item) => usage?.credentials?.includes(subjectOf(item)));
  return endsSession && itemDifference(added, removed).every(isRevocation);
}

/** A deletion, or an update that only removes values, clears flags or renews times. A new flag may mark a token as used. */
function isRevocation({ serial: before, fields }: Difference): boolean {
  if (before === undefined) return false;
  const wordsOf = (text: string): string[] => text.match(/[\p{L}\w]+/gu) ?? [];
  const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
  // The remaining items of a list move to other fields.
  const known = ['null', ...fields.flatMap(({ serial }) => wordsOf(textOf(serial)))];
  return fields.every(({ got, serial }) => {
    const isRenewed = [got, serial].every((value) => asTimeMs(textOf(value)) !== undefined);
    const isCleared = ['true,false', '1,0'].includes([serial, got].map(textOf).join());
    return isRenewed || isCleared || wordsOf(textOf(got)).every((word) => known.includes(word));
  });
}
