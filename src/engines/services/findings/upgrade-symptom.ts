/** Names an incompatibility by what differs. Accepting it therefore covers every rollout that shows the same difference. */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Incompatibility } from '../model/rollout.ts';
import type { RolloutRun } from '../model/rollout-run.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { identityOf, routeOf } from '../recording/step.ts';
import type { Symptom } from './cause.ts';

export const UNSAFE_UPGRADE = 'unsafe-upgrade';

export function symptomOf(each: Incompatibility, { requests }: RolloutRun, { traffic }: UpgradePlan): Symptom<string> {
  const kind = UNSAFE_UPGRADE;
  if (each.kind === 'overwrite') return { kind, operations: [each.kind, each.table], details: [each.column] };
  if (each.kind !== 'difference')
    return { kind, operations: [each.kind], details: [each.kind === 'check' ? each.name : each.actor] };
  const { subject, aspect, field } = each.expected;
  const operations =
    subject.kind === 'response'
      ? [identityOf(routeOf(itemAt(traffic, subject.index).request)), `${requests[subject.index]?.version}`]
      : Object.values(subject);
  // Another status or number of rows changes arbitrary fields with it.
  const isStatus = subject.kind === 'response' && field === 'status';
  return { kind, operations, details: isStatus ? [`${each.actual}`] : aspect === 'count' ? [aspect] : each.fields };
}
