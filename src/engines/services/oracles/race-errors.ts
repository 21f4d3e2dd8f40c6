/** Finds the deadlocks and 5xx responses that only concurrency causes. A successful retry would otherwise hide them. */

import { programOf, type ServicePlan } from '../plans/service-plan.ts';
import { exchangesOf, isFault, type ServiceRun, type Violation } from '../schedule.ts';

interface RaceError {
  readonly kind: number | 'deadlock';
  /** Equal for the same error in copies of an action. */
  readonly key: string;
  readonly text: string;
}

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
    const errors = this.errorsOf(run).filter(({ key, kind }) => !this.serialKeys.has(key) && !this.isAllowed(kind));
    const kinds = [...new Set(errors.map(({ kind }) => kind))];
    if (kinds.length === 0) return undefined;
    const rows = [...new Set(errors.map(({ text }) => text))];
    return { check: `A race causes a ${kinds[0]}`, when: 'serial', rows, errors: kinds };
  }

  private isAllowed(kind: RaceError['kind']): boolean {
    return this.plan.allowedErrors?.some((each) => each === kind || (each === '5xx' && kind !== 'deadlock')) === true;
  }

  private errorsOf({ events, attempts }: ServiceRun): RaceError[] {
    const deadlocks = exchangesOf(events)
      .filter(({ isDeadlock }) => isDeadlock)
      .map(
        ({ actor, target, name }): RaceError => ({
          kind: 'deadlock',
          key: name,
          text: `${target} aborted the transaction of ${actor} to end a deadlock`,
        }),
      );
    const responses = attempts.flatMap(({ actor, step, method, path, status, ok }) => {
      if (ok || status === null || status < 500) return [];
      const isRepaired = attempts.some((each) => each.actor === actor && each.step === step && each.ok);
      const text = `${actor}'s ${method} ${path} got ${status}${isRepaired ? ', and a retry succeeded' : ''}`;
      return { kind: status, key: `${programOf(this.plan, actor)} ${step} ${status}`, text };
    });
    return [...deadlocks, ...responses];
  }
}
