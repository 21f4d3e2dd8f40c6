/**
 * The statements that the workers send in a day without requests. A run that changes the result of none of them cannot
 * affect a worker, so the workers may stay suspended.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import type { RoundTrip, TestbedData } from '../../../kernel/testbed.ts';
import { isOpaque, resourcesOf } from '../model/conflicts.ts';
import { maskValues } from '../model/masks.ts';
import { type Delta, subjectsOf } from '../model/outcome.ts';
import { type Exchange, effectsOf, exchangesOf, type ServiceRun, type ServiceSchedule } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { baseName } from '../oracles/check-inputs.ts';
import type { RunOptions } from './execution.ts';
import { QUIET_MS_MAX } from './progress.ts';

/** The work that a recording showed for the requests of a plan. */
export type Footprint = readonly {
  readonly work: readonly Exchange[];
  readonly delta: Delta;
  readonly writesFiles?: boolean;
}[];

/** A run did more than its footprint. The earlier runs with that footprint are void too. */
export class FootprintExceeded extends Error {}

export class IdleWork {
  private readonly workers: readonly string[];
  private readonly names: ReadonlySet<string>;
  /** The tables and keys of each store or stub. Undefined if the workers may access any. */
  private readonly resources = new Map<string, ReadonlySet<string> | undefined>();

  /** Returns undefined if the workers must always run. */
  static async learn(
    plan: ServicePlan,
    data: TestbedData,
    run: (schedule: ServiceSchedule, options: RunOptions) => Promise<ServiceRun>,
  ): Promise<IdleWork | undefined> {
    const { workers, actions, testbed } = plan;
    // A broker evicts a suspended consumer, and a worker may read data through another service.
    const hasBroker = Object.values(testbed.stores).some(({ views }) =>
      Object.values(views).some(({ message }) => message),
    );
    if (workers.length === 0 || hasBroker || Object.keys(testbed.services ?? {}).length > 0) return undefined;
    const requestCounts = Object.fromEntries(actions.map(({ actor }) => [actor, 0]));
    const { events, pending, realTimePrograms } = await run(
      { order: [], deviations: [], requestCounts, isExact: true },
      { horizonMs: QUIET_MS_MAX, isProbe: true },
    );
    const exchanges = exchangesOf(events).filter(({ actor }) => workers.includes(actor));
    if (pending !== undefined || realTimePrograms.length > 0) return undefined;
    return new IdleWork(plan, exchanges, Object.keys(await data.changes()));
  }

  constructor({ workers, testbed }: ServicePlan, exchanges: readonly Exchange[], tables: readonly string[]) {
    const known = new Set(tables.map(nameOf));
    this.workers = workers;
    this.names = new Set(exchanges.map(({ name }) => name));
    for (const [target, own] of groupBy(exchanges, (each) => each.target)) {
      const names = own.flatMap(resourcesOf).map(nameOf);
      // A view may read any table.
      const hasView = testbed.stores[target]?.isSql === true && names.some((name) => !known.has(name));
      this.resources.set(target, hasView || own.some(isOpaque) ? undefined : new Set(names));
    }
  }

  /** The `delta` reveals the writes of triggers and cascades. */
  isAffectedBy(work: readonly Exchange[], delta: Delta | undefined): boolean {
    const changed = delta === undefined ? [] : subjectsOf(delta);
    const isOwn = ({ actor }: Exchange): boolean => this.workers.includes(actor);
    if (work.some((each) => isOwn(each) && !this.names.has(each.name))) return true;
    return effectsOf(work).some((effect) => {
      if (isOwn(effect) || !this.resources.has(effect.target)) return false;
      const names = this.resources.get(effect.target);
      return (
        names === undefined ||
        isOpaque(effect) ||
        [...(effect.writes ?? []), ...changed].some((name) => names.has(nameOf(name)))
      );
    });
  }

  /** Whether something other than a poll waits for a worker, such as a notification. */
  hasMessage(held: readonly RoundTrip[]): boolean {
    return held.some(({ actor, template }) => this.workers.includes(actor) && !this.names.has(maskValues(template)));
  }
}

function nameOf(resource: string): string {
  return baseName(maskValues(resource));
}
