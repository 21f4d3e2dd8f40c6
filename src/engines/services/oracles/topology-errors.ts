/** Finds the failures that replica lag, a graceful shutdown or a failover causes, and that no serial order has. */

import type { AttemptRow } from '../model/client-views.ts';
import {
  type Exchange,
  exchangesOf,
  type ServiceRun,
  senderOf,
  type TopologyFault,
  topologyFaultOf,
} from '../model/schedule.ts';
import { programOf, type ServicePlan, TOPOLOGY_MS } from '../model/service-plan.ts';
import type { Violation } from '../model/violation.ts';

export class TopologyErrors {
  private readonly plan: ServicePlan;
  private readonly serialKeys = new Set<string>();

  constructor(plan: ServicePlan) {
    this.plan = plan;
  }

  learn({ attempts }: ServiceRun): void {
    for (const attempt of attempts) if (!attempt.ok) this.serialKeys.add(this.keyOf(attempt));
  }

  judge(run: ServiceRun): Violation | undefined {
    const { schedule, missed, pendingCode } = run;
    const fault = topologyFaultOf(schedule);
    // A second deviation may rightly make a request fail.
    if (fault === undefined || schedule.deviations.length > 1) return undefined;
    if (missed.length > 0 || pendingCode === 'replica/unsupported') return undefined;
    const attempts = run.attempts.filter(
      (each) => !each.ok && !this.serialKeys.has(this.keyOf(each)) && this.isViolation(fault, each, run),
    );
    if (attempts.length > 0) return { kind: 'failed-request', when: 'serial', fault, attempts };
    return this.findStaleConnection(run);
  }

  private get recoveryMs(): number {
    return (this.plan.topologyMs ?? TOPOLOGY_MS).failover;
  }

  private isViolation(fault: TopologyFault, attempt: AttemptRow, run: ServiceRun): boolean {
    const { actor, step, status } = attempt;
    const all = run.attempts.filter((each) => each.actor === actor && each.step === step);
    const isLast = attempt === all.at(-1);
    const isError = status === null || status >= 500;
    if (fault === 'failover')
      return isLast && isError && Number(attempt.end_ms) - Number(all[0]?.start_ms) >= this.recoveryMs;
    if (isError && this.plan.allowedErrors?.some((each) => each === status || (each === '5xx' && status !== null)))
      return false;
    return fault === 'lag' ? isError || isLast : isError && !hasUnhandledStop(run);
  }

  /** A worker has no request that could fail, and a handler may hide the error. */
  private findStaleConnection({ events }: ServiceRun): Violation | undefined {
    const sinceMs = new Map<number | undefined, number>();
    for (const exchange of exchangesOf(events).filter(isRejectedWrite)) {
      const { connection, atMs, target } = exchange;
      const forMs = atMs - (sinceMs.get(connection) ?? atMs);
      if (forMs > this.recoveryMs)
        return { kind: 'stale-connection', when: 'serial', actor: senderOf(exchange), store: target, forMs };
      sinceMs.set(connection, atMs - forMs);
    }
    return undefined;
  }

  private keyOf({ actor, step, status }: AttemptRow): string {
    return `${programOf(this.plan, actor)} ${step} ${status}`;
  }
}

export function isRejectedWrite({ standby, isError, isRead }: Exchange): boolean {
  return standby === 'old primary' && isError === true && !isRead;
}

export function hasUnhandledStop({ events }: ServiceRun): boolean {
  return events.some((event) => event.kind === 'sigterm' && !event.isHandled);
}
