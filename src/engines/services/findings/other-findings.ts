/**
 * Separates the finding that is being verified from the other bugs of its cases. An incomplete fix often changes the
 * symptom, as when a new constraint turns a duplicate into a 500. A violation therefore counts for the finding by default.
 */
import type { ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { type Cause, causeOf } from './cause.ts';
import { checkedResources, findConflict } from './conflict.ts';
import { covers, findingId } from './finding-id.ts';

export interface VerifiedFinding extends Pick<Cause, 'data'> {
  /** A finding has had several ids if a later scan has added a symptom. */
  readonly ids: readonly string[];
}

export interface OtherFinding {
  readonly id: string;
  readonly status: 'known' | 'new';
}

export class OtherFindings {
  readonly found: OtherFinding[] = [];
  private readonly own: VerifiedFinding;
  private readonly knownIds: readonly string[];

  /** `knownIds` are those of the saved and the accepted findings. */
  constructor(own: VerifiedFinding, knownIds: readonly string[]) {
    this.own = own;
    this.knownIds = knownIds;
  }

  /** Records the violation if it belongs to another finding, and returns whether it does. A new one must be confirmed. */
  claim(run: ServiceRun, plan: ServicePlan, operations: Cause['operations'], isConfirmed: boolean): boolean {
    const { own, found } = this;
    const { symptom, subject, data } = causeOf(run, plan, operations);
    if (own.ids.some((id) => covers(id, symptom))) return false;
    if (found.some(({ id }) => covers(id, symptom))) return true;
    const known = this.knownIds.find((id) => covers(id, symptom));
    const hasOtherData = own.data.length > 0 && data.length > 0 && !data.some((each) => own.data.includes(each));
    // The run has continued past another finding, so its damage may be a consequence of that one.
    const isSeparate =
      (found.length > 0 && run.schedule.waived !== undefined) || (hasOtherData && hasOwnConflict(run, plan));
    if (known === undefined && !(isConfirmed && isSeparate)) return false;
    found.push({ id: known ?? findingId(symptom.kind, subject, [symptom]), status: known ? 'known' : 'new' });
    return true;
  }
}

/** The lock or the isolation level of a fix can cause a hang, a deadlock or an error on any table. */
function hasOwnConflict(run: ServiceRun, { checks }: ServicePlan): boolean {
  const { staleRead, anomaly } = findConflict(run, checkedResources(run, checks)) ?? {};
  if (staleRead === undefined || run.violation === undefined) return false;
  return run.violation.kind === 'error' ? anomaly === 'check then insert' : 'differences' in run.violation;
}
