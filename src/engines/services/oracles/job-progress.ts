/**
 * The serial orders treat a job as one step, so they lack the states in which a request sees its progress. Such a state is
 * right if the request ran whole between two commits, and the job afterwards changed nothing that the request used.
 */

import { affects } from '../model/conflicts.ts';
import { type Exchange, effectsOf, type ServiceRun, workOf } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';

export function interruptsJobHarmlessly({ events }: Pick<ServiceRun, 'events'>, { workers }: ServicePlan): boolean {
  const [hold, second] = events.filter((event) => event.kind === 'deviation');
  if (hold === undefined || second !== undefined || !workers.includes(hold.deviation.actor)) return false;
  const isJob = ({ actor }: Exchange): boolean => workers.includes(actor);
  const [work, later] = [workOf({ events }), workOf({ events: events.slice(events.indexOf(hold)) })];
  const request = later.filter((each) => !isJob(each));
  const [first] = request;
  if (first === undefined || request.some(({ actor }) => actor !== first.actor)) return false;
  const start = work.indexOf(first);
  const writes = effectsOf(work).filter((each) => isJob(each) && request.some((own) => affects(each, own)));
  // A statement that waits for a lock sees the commit that releases it, but its subqueries do not.
  const hasWaitedFor = (commit: Exchange): boolean =>
    request
      .filter((each) => work.indexOf(each) < work.indexOf(commit) && affects(commit, each))
      .every(({ wasBlocked, template }) => wasBlocked && !/\(\s*select\b/i.test(template));
  return (
    writes.some((each) => work.indexOf(each) < start) &&
    writes.every((each) => work.indexOf(each) < start || (each.isCommit && hasWaitedFor(each)))
  );
}
