/** Runs each version alone on its own schema, and derives from those runs what the mixed runs need. */
import { itemAt } from '../../../kernel/invariant.ts';
import { Housekeeping } from '../execution/housekeeping.ts';
import { type Exchange, exchangesOf, type ServiceEvent } from '../model/schedule.ts';
import type { UpgradePlan, Version } from '../model/upgrade-plan.ts';
import type { RolloutRun } from './rollout-run.ts';
import type { RolloutRunner } from './rollout-runner.ts';
import { type Boundary, referenceRollouts } from './rollouts.ts';

export interface Reference {
  readonly first: RolloutRun;
  /** Unlike the first run, it tells the polls from the work. */
  readonly second: RolloutRun;
  readonly idle: readonly Exchange[];
  readonly tables: readonly string[];
}

export type References = Readonly<Record<Version, Reference>>;

export async function runReference(plan: UpgradePlan, version: Version, runner: RolloutRunner): Promise<Reference> {
  const rollouts = referenceRollouts(version, plan);
  const first = await runner.runReference(itemAt(rollouts, 0));
  const idle = await runner.runIdlePeriod();
  const tables = Object.entries(await runner.testbed.changes()).flatMap(([name, table]) =>
    table.isPartitioned ? [] : name,
  );
  return { first, idle, tables, second: await runner.runReference(itemAt(rollouts, 1), new Housekeeping(idle)) };
}

export function runsOf(references: References): RolloutRun[] {
  return Object.values(references).flatMap(({ first, second }) => [first, second]);
}

/** The round trips without the polls. */
export function workOf({ events }: { readonly events: readonly ServiceEvent[] }): Exchange[] {
  return exchangesOf(events).filter(({ role, isSignificant }) => role === 'round-trip' && isSignificant);
}

/** A boundary after a request that leaves no state would repeat the previous one. */
export function boundariesOf({ traffic, roundLength }: UpgradePlan, references: References): Boundary[] {
  return traffic.slice(0, roundLength).flatMap((_, index) => {
    const sent = Object.values(references).map(({ second }) => itemAt(second.requests, index));
    const leavesState = sent.some((each) => each.changesSession || workOf(each).some(({ hasEffect }) => hasEffect));
    return leavesState ? { position: index + 1, canQueue: !sent.some(({ needsWorker }) => needsWorker) } : [];
  });
}

/** Whether a request has skipped a store that it uses alone. A reused process may have answered it from its memory. */
export function skipsStore(run: RolloutRun, references: References): boolean {
  return run.requests.some((request, index) => {
    const targets = exchangesOf(request.events).map(({ target }) => target);
    return workOf(itemAt(references[request.version].second.requests, index)).some(
      ({ target }) => !targets.includes(target),
    );
  });
}
