/** Finds the deadlocks and 5xx responses that only concurrency causes. A successful retry would otherwise hide them. */

import { exchangesOf, isFault, type ServiceRun } from '../model/schedule.ts';
import { programOf, type ServicePlan } from '../model/service-plan.ts';
import type { RaceError, Violation } from '../model/violation.ts';

export class RaceErrors {
  private readonly plan: ServicePlan;
  private readonly serialKeys = new Set<string>();

  constructor(plan: ServicePlan) {
    this.plan = plan;
  }

  learn(serial: ServiceRun): void {
    for (const { key } of this.errorsOf(serial)) this.serialKeys.add(key);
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
    return this.plan.allowedErrors?.some((each) => each === code || (each === '5xx' && code !== 'deadlock')) === true;
  }

  /** The key is equal for the same error in copies of an action. */
  private errorsOf({ events, attempts }: ServiceRun): { readonly key: string; readonly error: RaceError }[] {
    const deadlocks = exchangesOf(events)
      .filter(({ isDeadlock }) => isDeadlock)
      .map(({ actor, target, name }) => ({ key: name, error: { code: 'deadlock' as const, actor, store: target } }));
    const responses = attempts.flatMap(({ actor, step, method, path, status, ok }) => {
      if (ok || status === null || status < 500) return [];
      const isRepaired = attempts.some((each) => each.actor === actor && each.step === step && each.ok);
      const error = { code: status, actor, request: `${method} ${path}`, isRepaired };
      return { key: `${programOf(this.plan, actor)} ${step} ${status}`, error };
    });
    return [...deadlocks, ...responses];
  }
}
