/** The observations for which a scan searches more than the usual cases. Most requests have none, and cost no search. */

import { WAIT_MS } from '../execution/time/state-merging.ts';
import { affects, isDurable } from '../model/conflicts.ts';
import { lateCommitsOf } from '../model/late-commits.ts';
import { maskValues } from '../model/masks.ts';
import { type Exchange, effectsOf, exchangesOf, type ServiceRun, workOf } from '../model/schedule.ts';
import { isWebhook, type ServicePlan } from '../model/service-plan.ts';
import type { Step } from '../recording/step.ts';

/** The writes of workers that the replay did not wait for. */
export function lateWritesOf(run: ServiceRun, plan: ServicePlan): Exchange[] {
  return effectsOf(workOf(run)).filter(
    (each) => each.atMs > WAIT_MS && !each.isRoutine && plan.workers.includes(each.actor) && isMain(each, plan),
  );
}

/** The time of the first of those writes that concerns the step. */
export function delayOfJob(lateWrites: readonly Exchange[], { work }: Step): number | undefined {
  return lateWrites.find((write) => work.some((each) => affects(write, each)))?.atMs;
}

/** Whether the last request may write while the job is pending. By default a webhook precedes it, so that no run shows this. */
export function mayWriteBeforeJob(run: ServiceRun, plan: ServicePlan): boolean {
  const all = exchangesOf(run.events);
  const own = all.filter(({ actor }) => actor === 'A');
  const last = own.slice(own.findLastIndex(({ role }) => role === 'request'));
  return all.some(({ actor }) => isWebhook(actor)) || last.some((each) => isDurable(each) && isMain(each, plan));
}

export function hasLateCommit({ events }: ServiceRun, { usage }: ServicePlan): boolean {
  return lateCommitsOf(exchangesOf(events), usage?.incidental).length > 0;
}

/** Whether a refused copy has changed what the successful one writes too, as when it releases the other's lock. */
export function hasWritingRefusal(run: ServiceRun, plan: ServicePlan): boolean {
  const refused = run.responses.flatMap(({ actor, ok }) => (ok ? [] : actor));
  const writes = effectsOf(workOf(run)).filter(
    (each) => isDurable(each) && each.verb !== 'rollback' && isMain(each, plan),
  );
  return writes.some(
    (write) =>
      refused.includes(write.actor) && writes.some((other) => !refused.includes(other.actor) && affects(write, other)),
  );
}

function isMain({ writes = [] }: Exchange, { usage }: ServicePlan): boolean {
  return writes.map(maskValues).some((name) => !usage?.sessions?.includes(name) && !usage?.unread.includes(name));
}
