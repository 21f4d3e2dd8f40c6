/** Runs each version alone on its own schema, and derives from those runs what the mixed runs need. */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Catalog } from '../../../kernel/services/migration.ts';
import { Inconclusive } from '../../../kernel/services/testbed.ts';
import { A_DAY } from '../execution/confirmation/runner.ts';
import type { Executor } from '../execution/executor.ts';
import { asRollout, type RolloutRun } from '../model/rollout-run.ts';
import { effectsOf, workOf } from '../model/schedule.ts';
import { type UpgradePlan, VERSIONS, type Version } from '../model/upgrade-plan.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { factsOf } from '../oracles/facts.ts';
import { type Boundary, referenceSchedules } from '../plans/rollouts.ts';

export interface Reference {
  readonly first: RolloutRun;
  /** Unlike the first run, it tells the polls from the work. */
  readonly second: RolloutRun;
  /** Empty for the old version if the test has no requests. */
  readonly catalog: Catalog;
}

export type References = Readonly<Record<Version, Reference>>;

export async function runReference(plan: UpgradePlan, version: Version, executor: Executor): Promise<Reference> {
  const runs: RolloutRun[] = [];
  const hasTraffic = plan.roundLength > 0;
  // Without requests, a second run could not differ.
  for (const schedule of referenceSchedules(version, plan).slice(0, hasTraffic ? 2 : 1)) {
    const { result } = await executor.run(plan.base, schedule, { ...A_DAY, purpose: 'serial' });
    const obstacle = findEscapeObstacle(result.escapes);
    if (obstacle !== undefined) throw new Inconclusive(obstacle.code, obstacle.message);
    runs.push(asRollout(result));
  }
  return {
    first: itemAt(runs, 0),
    second: itemAt(runs, runs.length - 1),
    catalog: hasTraffic || version === 'new' ? await executor.testbed.catalog() : new Map(),
  };
}

export function runsOf(references: References): RolloutRun[] {
  return Object.values(references).flatMap(({ first, second }) => [first, second]);
}

export function servingVersions(references: References, index: number): Version[] {
  return VERSIONS.filter((version) => references[version].first.requests[index]?.response?.ok);
}

/** For each request, the one version that serves it, if there is one. */
export function onlyVersionsOf({ traffic }: UpgradePlan, references: References): (Version | undefined)[] {
  return traffic.map((_, index) => {
    const [only, other] = servingVersions(references, index);
    return other === undefined ? only : undefined;
  });
}

/** Whether each request sends the same writes in both versions, and the rows end up with the same fields. */
export function writeAlike({ old, new: current }: References): boolean {
  const writesOf = ({ second }: Reference): string =>
    JSON.stringify(second.requests.map((request) => effectsOf(workOf(request)).map(({ name }) => name)));
  const fieldsOf = ({ second }: Reference): string =>
    [...factsOf(second, [])]
      .flatMap(([key, { subject, aspect, value }]) => (subject.kind === 'data' && aspect === 'type' ? key + value : []))
      .sort()
      .join();
  return writesOf(old) === writesOf(current) && fieldsOf(old) === fieldsOf(current);
}

/** A boundary after a request that leaves no state would repeat the previous one. */
export function boundariesOf({ traffic, roundLength }: UpgradePlan, references: References): Boundary[] {
  return traffic.slice(0, roundLength).flatMap((_, index) => {
    const sent = Object.values(references).map(({ second }) => itemAt(second.requests, index));
    const leavesState = sent.some((each) => each.changesSession || workOf(each).some(({ hasEffect }) => hasEffect));
    return leavesState ? { position: index + 1, canQueue: !sent.some(({ needsWorker }) => needsWorker) } : [];
  });
}
