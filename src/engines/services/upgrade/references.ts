/** Runs each version alone on its own schema, and derives from those runs what the mixed runs need. */

import { itemAt } from '../../../kernel/invariant.ts';
import { Inconclusive } from '../../../kernel/testbed.ts';
import type { Executor } from '../execution/executor.ts';
import { asRollout, type RolloutRun } from '../model/rollout-run.ts';
import { workOf } from '../model/schedule.ts';
import type { UpgradePlan, Version } from '../model/upgrade-plan.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { type Boundary, referenceSchedules } from '../plans/rollouts.ts';
import { A_DAY } from '../search/search.ts';

export interface Reference {
  readonly first: RolloutRun;
  /** Unlike the first run, it tells the polls from the work. */
  readonly second: RolloutRun;
  readonly tables: readonly string[];
}

export type References = Readonly<Record<Version, Reference>>;

export async function runReference(plan: UpgradePlan, version: Version, executor: Executor): Promise<Reference> {
  const runs: RolloutRun[] = [];
  for (const schedule of referenceSchedules(version, plan)) {
    const { result } = await executor.run(plan.base, schedule, { ...A_DAY, purpose: 'serial' });
    const obstacle = findEscapeObstacle(result.escapes);
    if (obstacle !== undefined) throw new Inconclusive(obstacle.code, obstacle.message);
    runs.push(asRollout(result));
  }
  const tables = Object.entries(await executor.testbed.changes()).flatMap(([name, table]) =>
    table.isPartitioned ? [] : name,
  );
  return { first: itemAt(runs, 0), second: itemAt(runs, 1), tables };
}

export function runsOf(references: References): RolloutRun[] {
  return Object.values(references).flatMap(({ first, second }) => [first, second]);
}

/** A boundary after a request that leaves no state would repeat the previous one. */
export function boundariesOf({ traffic, roundLength }: UpgradePlan, references: References): Boundary[] {
  return traffic.slice(0, roundLength).flatMap((_, index) => {
    const sent = Object.values(references).map(({ second }) => itemAt(second.requests, index));
    const leavesState = sent.some((each) => each.changesSession || workOf(each).some(({ hasEffect }) => hasEffect));
    return leavesState ? { position: index + 1, canQueue: !sent.some(({ needsWorker }) => needsWorker) } : [];
  });
}
