/** Finds the deadlocks and failed requests that only concurrency causes. A successful retry would otherwise hide them. */

import { type Exchange, exchangesOf, isFault, type ServiceRun } from '../model/schedule.ts';
import { programOf, type ServicePlan } from '../model/service-plan.ts';
import type { RaceError, Violation } from '../model/violation.ts';

/** With these statuses, a service reports a conflict or a lock on purpose (RFC 9110, 4918 and 6585). */
const DELIBERATE = [409, 412, 423, 429];

export class RaceErrors {
  private readonly plan: ServicePlan;
  private readonly serialKeys = new Set<string>();
  /** For each request of the serial orders, whether it has always succeeded. */
  private readonly succeeds = new Map<string, boolean>();

  constructor(plan: ServicePlan) {
    this.plan = plan;
  }

  learn(serial: ServiceRun): void {
    for (const { key } of this.errorsOf(serial)) this.serialKeys.add(key);
    for (const { actor, step, ok } of serial.attempts) {
      const request = `${programOf(this.plan, actor)} ${step}`;
      this.succeeds.set(request, ok && this.succeeds.get(request) !== false);
    }
  }

  judge(run: ServiceRun): Violation | undefined {
    // A hold during which time passes may cause a legitimate timeout.
    if (run.schedule.deviations.some((each) => isFault(each) || each.pauseMs !== undefined)) return undefined;
    const errors = this.errorsOf(run).flatMap(({ key, error }) =>
      this.serialKeys.has(key) || this.isAllowed(error) ? [] : error,
    );
    const distinct = [...new Map(errors.map((error) => [JSON.stringify(error), error])).values()];
    return errors.length === 0 ? undefined : { kind: 'error', when: 'serial', errors: distinct };
  }

  private isAllowed({ code }: RaceError): boolean {
    return this.plan.allowedErrors?.some((each) => each === code || (each === '5xx' && Number(code) >= 500)) === true;
  }

  /** The key is equal for the same error in copies of an action. */
  private errorsOf({ events, attempts }: ServiceRun): { readonly key: string; readonly error: RaceError }[] {
    const deadlocks = exchangesOf(events)
      .filter(({ isDeadlock }) => isDeadlock)
      .map(({ actor, target, name }) => ({ key: name, error: { code: 'deadlock' as const, actor, store: target } }));
    const afterErrors = responsesAfterStoreError(exchangesOf(events));
    const responses = attempts.flatMap(({ actor, step, method, path, status, ok }) => {
      if (ok || status === null) return [];
      const request = `${programOf(this.plan, actor)} ${step}`;
      const isStoreError = afterErrors.some((each) => each.actor === actor && each.status === status);
      if (status < 500 && !(isStoreError && this.succeeds.get(request) && !DELIBERATE.includes(status))) return [];
      const isRepaired = attempts.some((each) => each.actor === actor && each.step === step && each.ok);
      const error = { code: status, actor, request: `${method} ${path}`, isRepaired };
      return { key: `${request} ${status}`, error };
    });
    return [...deadlocks, ...responses];
  }
}

function responsesAfterStoreError(exchanges: readonly Exchange[]): Exchange[] {
  return exchanges.filter((response, end) => {
    if (response.role !== 'response') return false;
    const own = exchanges.slice(0, end).filter(({ actor }) => actor === response.actor);
    return findStoreError(own.slice(own.findLastIndex(({ role }) => role === 'request') + 1)) !== undefined;
  });
}

/** An embedded store shows no error of a statement, but the transaction of a failed insert ends without a commit. */
export function findStoreError(exchanges: readonly Exchange[]): Exchange | undefined {
  return exchanges.find(({ role, isError, verb, isLocal, clauses, actor }, index) => {
    if (role !== 'round-trip' || verb === 'call') return false;
    // An insert without a conflict clause either changes a row or fails.
    const isUnconditional = verb === 'insert' && !clauses?.conflict && !clauses?.subquery;
    if (isError || !isLocal || !isUnconditional) return isError;
    return !exchanges.slice(index + 1).some((each) => each.actor === actor && each.verb === 'commit');
  });
}
