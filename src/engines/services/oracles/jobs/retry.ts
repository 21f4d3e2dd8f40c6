/** A job may repeat a call after a fault. The run must then end as a serial order does, apart from the record of the attempts. */

import { isFault, type ServiceRun, workOf } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import type { JobRule } from './job-rule.ts';
import { type Change, increaseOf, isEmpty, isSameColumn, writesOf } from './writes.ts';

export function findRetry(run: ServiceRun, { workers }: ServicePlan): JobRule | undefined {
  const work = workOf(run).filter(({ actor }) => workers.includes(actor));
  const calls = work.filter(({ verb }) => verb === 'call');
  const retries = calls.filter((call) => calls.find(({ text }) => text === call.text) !== call);
  const [first, last] = [calls.find(({ text }) => text === retries[0]?.text), retries.at(-1)];
  if (first === undefined || last === undefined || !run.schedule.deviations.some(isFault)) return undefined;
  // The claim is the last commit to each table before the call. Earlier ones may belong to another job.
  const claim = writesOf(work.slice(0, work.indexOf(first))).filter(
    ({ subject, commit }, _, all) => all.findLast((each) => each.subject === subject)?.commit === commit,
  );
  const completion = writesOf(work.slice(work.indexOf(last)));
  const explains = (change: Change): boolean => {
    const isJobRow = [claim, completion].every((writes) => writes.some(({ subject }) => subject === change.subject));
    if (!isJobRow || change.column === undefined) return false;
    const isOwn = (each: Change): boolean => isSameColumn(each, change);
    // Only a failed attempt writes an error message or a count of retries.
    const isOnFailure = isEmpty(change.from) && writesOf(work).some(isOwn) && !completion.some(isOwn);
    const increase = increaseOf(change);
    if (Number.isNaN(increase)) return isOnFailure && !claim.some(isOwn);
    return (isOnFailure || claim.some(isOwn)) && increase > 0 && increase <= retries.length;
  };
  return { behavior: 'job-retried', explains };
}
