/**
 * The production checklist, with the evidence for each item: `simulated` in runs, `computed` from the sizes, `argued`
 * from the protocol and its papers, or `open` and left to the user. No item is marked as done without a check.
 */

import { plural } from '../../../src/kernel/format.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { ReplicaGroup } from './replica-group.ts';
import { DEDUPLICATION_WINDOW_MS, type RetrySettings } from './retry.ts';
import { failureCountsOf, type GroupObservations, nodesDown, OTHER_SCENARIOS, PARTITION } from './simulate-group.ts';

type ChecklistItem = DistributedSolution['checklist'][number];

export function checklistFor(
  group: ReplicaGroup,
  observations: GroupObservations,
  retry: RetrySettings,
): ChecklistItem[] {
  const { clock_skew: skew, message_reordering_and_duplication: reordering } = OTHER_SCENARIOS;
  const losses = failureCountsOf(group).filter((down) => down > 0);
  return [
    { item: 'Partition', ...simulationStatus(observations, [PARTITION]) },
    { item: `Node failures: ${losses.join(', ')}`, ...simulationStatus(observations, losses.map(nodesDown)) },
    { item: 'Clock skew', ...simulationStatus(observations, [skew]) },
    { item: 'Message reordering and duplication', ...simulationStatus(observations, [reordering]) },
    {
      item: 'Idempotency',
      status: 'computed',
      answer:
        `Deduplicate by request_id + operation_type for ${Math.ceil(Math.max(DEDUPLICATION_WINDOW_MS, 2 * retry.deadline_ms) / 1000)} s; the last retry ends after ` +
        `${Math.ceil(retry.deadline_ms / 1000)} s. Test it with repeated requests.`,
    },
    { item: 'Recovery', ...recoveryStatus(observations) },
    {
      item: 'Monitoring and alerting',
      status: 'open',
      answer: `Alert on ${group.sizes === undefined ? '' : 'leader changes, '}write latency and replication lag, and when one more failure would stop writes.`,
    },
  ];
}

/** An item counts as simulated only if all of its scenarios ran. */
function simulationStatus(
  observations: GroupObservations,
  names: readonly string[],
): Pick<ChecklistItem, 'status' | 'answer'> {
  const observed = names.flatMap((name) => observations.get(name) ?? []);
  if (observed.length < names.length) return { status: 'argued', answer: 'Not simulated; see the failure scenarios.' };
  const runs = observed.flatMap((each) => each.runs).length;
  const violated = [...new Set(observed.flatMap((each) => each.violated))];
  const outcome = violated.length === 0 ? 'no property was violated' : `violated: ${violated.join(', ')}`;
  return { status: 'simulated', answer: `${plural(runs, 'run')}, ${outcome}.` };
}

/** Whether writes resumed after each fault. */
function recoveryStatus(observations: GroupObservations): Pick<ChecklistItem, 'status' | 'answer'> {
  const runs = [...observations.values()].flatMap((each) => each.runs);
  if (runs.length === 0)
    return { status: 'argued', answer: 'See the recovery steps of each scenario, and rehearse them.' };
  const resumed = runs.filter(({ resumedAfterMs }) => resumedAfterMs !== undefined).length;
  return {
    status: 'simulated',
    answer: `Writes succeeded again after the fault in ${resumed} of ${plural(runs.length, 'run')}. Rehearse the recovery from a backup.`,
  };
}
