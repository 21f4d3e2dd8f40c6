/** Finds the work that waits inside a process, such as a debounced write. The stores do not show that it is pending. */

import { fingerprint } from '../../../../kernel/canonical-json.ts';
import { groupBy } from '../../../../kernel/group-by.ts';
import { type Exchange, labelOf } from '../../model/schedule.ts';

/** The work that follows a jump of the clock, although no request began it and no poll found it. */
export function deferredWorkOf(exchanges: readonly Exchange[], workers: readonly string[]): Exchange[] {
  const causes = new Set<string>();
  return exchanges.filter(({ role, actor, task, atMs, isSignificant, isPoll, isRoutine, isOverdue }) => {
    // A worker runs each job as a task of its own. In a replica, another task may be the timer of a request.
    const key = `${workers.includes(actor) ? actor : task} ${atMs}`;
    if (role === 'request' || (isOverdue && isSignificant) || (isPoll && isRoutine === false)) causes.add(key);
    return role === 'round-trip' && atMs > 0 && isSignificant && !isPoll && !isRoutine && !causes.has(key);
  });
}

/** Identifies the paths through the code: each task by its statements, and each response by its status. */
export function pathsOf(exchanges: readonly Exchange[], workers: readonly string[]): string[] {
  const work = exchanges.filter(({ isSignificant, isRoutine }) => isSignificant && !isRoutine);
  // The jobs of a worker interleave, so each of its statements counts alone.
  const paths = groupBy(work, (each) => (workers.includes(each.actor) ? each : each.task));
  return [...paths.values()].map((own) =>
    fingerprint(own.map((each) => `${labelOf(each)} ${each.hasEffect} ${each.isError} ${each.status}`)),
  );
}
