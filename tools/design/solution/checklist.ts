/**
 * The checklist for production, and how much of it this answer covers: `simulated` in runs, `computed` from the sizes,
 * `argued` from the protocol and its papers, or `open` and left to the user. Nothing is ticked off without a check.
 */

import { plural } from '../../../src/kernel/format.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { type GroupTrials, lossesOf, nodesDown, OTHER_TRIALS, PARTITION } from './group-trials.ts';
import type { ReplicaGroup } from './replica-group.ts';
import { DEDUPLICATION_WINDOW_MS, type RetrySettings } from './retry.ts';

type ChecklistItem = DistributedSolution['checklist'][number];

export function checklistFor(group: ReplicaGroup, trials: GroupTrials, retry: RetrySettings): ChecklistItem[] {
  const { clock_skew: skew, message_reordering_and_duplication: reordering } = OTHER_TRIALS;
  const losses = lossesOf(group).filter((down) => down > 0);
  return [
    { item: 'Partition', ...known(trials, [PARTITION]) },
    { item: `Node failures: ${losses.join(', ')}`, ...known(trials, losses.map(nodesDown)) },
    { item: 'Clock skew', ...known(trials, [skew]) },
    { item: 'Message reordering and duplication', ...known(trials, [reordering]) },
    {
      item: 'Idempotency',
      status: 'computed',
      answer:
        `Deduplicate by request_id + operation_type for ${DEDUPLICATION_WINDOW_MS / 1000} s; the last retry ends after ` +
        `${Math.ceil(retry.deadline_ms / 1000)} s. Test it with repeated requests.`,
    },
    { item: 'Recovery', ...recovered(trials) },
    {
      item: 'Monitoring and alerting',
      status: 'open',
      answer:
        'Alert on leader changes, write latency and replication lag, and when no spare node is left above the quorum.',
    },
  ];
}

/** Counts only if all of the trials were run. */
function known(trials: GroupTrials, names: readonly string[]): Pick<ChecklistItem, 'status' | 'answer'> {
  const found = names.flatMap((name) => trials.get(name) ?? []);
  if (found.length < names.length) return { status: 'argued', answer: 'Not simulated; see the failure scenarios.' };
  const runs = found.flatMap((each) => each.runs).length;
  const broken = [...new Set(found.flatMap((each) => each.broken))];
  const outcome = broken.length === 0 ? 'no property was broken' : `broken: ${broken.join(', ')}`;
  return { status: 'simulated', answer: `${plural(runs, 'run')}, ${outcome}.` };
}

/** Whether writes resumed after each fault. */
function recovered(trials: GroupTrials): Pick<ChecklistItem, 'status' | 'answer'> {
  const runs = [...trials.values()].flatMap((each) => each.runs);
  if (runs.length === 0)
    return { status: 'argued', answer: 'See the recovery of each scenario, and rehearse the loss of a quorum.' };
  const back = runs.filter(({ resumedAfterMs }) => resumedAfterMs !== undefined).length;
  return {
    status: 'simulated',
    answer: `Writes succeeded again after the fault in ${back} of ${plural(runs.length, 'run')}. Rehearse the loss of a quorum.`,
  };
}
