/** The clauses of the debug log that say what a run was, and how it ended. */

import { maskValues } from '../../model/masks.ts';
import { omitsFuture, type Scope, type ServiceRun, waitedMsOf } from '../../model/schedule.ts';
import type { ClientRequest, ServicePlan } from '../../model/service-plan.ts';

type Run = Pick<ServiceRun, 'schedule' | 'events' | 'violation' | 'pending'>;

/** `kept` is absent if the run has exceeded its `wanted` scope. Statements appear without their arguments. */
export function traceOf(run: Run, wanted: Scope | undefined, kept: Scope | undefined): string[] {
  const { order, deviations, isExact } = run.schedule;
  return [
    `order ${order.join(' ') || 'without requests'}`,
    ...deviations.map(({ kind, actor, at }) => `${kind} of ${actor} at ${JSON.stringify(at)}`),
    isExact ? 'exact clock' : 'clock jumps',
    ...(wanted?.suspended.length ? [`suspended ${wanted.suspended.join(' ')}`] : []),
    wanted === kept ? endOf(run, kept) : 'exceeded its scope',
  ];
}

export function describeActions({ actions }: ServicePlan): string {
  const nameOf = (request: ClientRequest): string =>
    'method' in request ? `${request.method} ${maskValues(request.path.replace(/\?.*/s, ''))}` : 'a command or message';
  return actions.map(({ actor, requests }) => `${actor} sends ${requests.map(nameOf).join(', ')}`).join(' and ');
}

function endOf(run: Run, scope: Scope | undefined): string {
  if (run.violation !== undefined) return `ended at the violation "${run.violation.check ?? run.violation.kind}"`;
  if (run.pending !== undefined) return `ended without a result, because ${run.pending}`;
  if (omitsFuture(scope)) return `ended by state merging, after its ${scope?.restMs ? 'jobs' : 'responses'}`;
  return `ended ${Math.round(waitedMsOf(run) / 1_000)} s after its last response`;
}
