/** Starts the processes of a testbed for a later call, and restarts those that an edit has made stale. */

import type { Testbed } from '../../../../kernel/services/testbed.ts';
import { type Exchange, effectsOf } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import { Journal } from '../ledger.ts';
import { Scheduler } from '../scheduling/scheduler.ts';
import { awaitStartup, type BootOptions, type Started, startFresh } from './boot.ts';

export interface Traced<Value> {
  readonly value: Value;
  readonly staleActors: () => readonly string[] | 'all';
}

/** Returns undefined if the processes of `start` cannot wait for a later call. */
export async function traceStart<Value>(
  testbed: Testbed,
  start: () => Promise<Value>,
): Promise<Traced<Value> | undefined> {
  let value: Value | undefined;
  const staleActors = await testbed.reuse?.traceInputs(async () => {
    value = await start();
  });
  // A program with real timers would continue meanwhile.
  if (value === undefined || staleActors === undefined || testbed.realTimePrograms().length > 0) return undefined;
  return { value, staleActors };
}

export class Prestart {
  private readonly traced: Traced<Started>;
  private readonly options: BootOptions;
  private readonly startup: readonly Exchange[];

  static async on(testbed: Testbed, plan: ServicePlan, sleep: BootOptions['sleep']): Promise<Prestart | undefined> {
    const options = { isLazy: false, sleep };
    const traced = await traceStart(testbed, () => startFresh(plan, testbed, options, new Journal()));
    return traced && new Prestart(traced, options);
  }

  private constructor(traced: Traced<Started>, options: BootOptions) {
    this.traced = traced;
    this.options = options;
    this.startup = [...traced.value.supervisor.journal.exchanges];
  }

  isCurrent(): boolean {
    return this.traced.value.supervisor.exits.size === 0 && this.traced.staleActors().length === 0;
  }

  /** Call it once. Returns undefined if all processes must start again, on new data. */
  async take(plan: ServicePlan, journal: Journal): Promise<Started | undefined> {
    const { value: started, staleActors } = this.traced;
    const { supervisor } = started;
    const stale = staleActors();
    if (stale === 'all' || supervisor.exits.size > 0) return undefined;
    Object.assign(supervisor, { plan, journal });
    if (stale.length === 0) return started;
    const scheduler = new Scheduler(supervisor);
    // Neither the old code nor the new one may show another process more than a simultaneous start would.
    const isShared = (exchanges: readonly Exchange[]): boolean =>
      exchanges.some(({ verb }) => verb === 'call') ||
      effectsOf(exchanges).some((each) => stale.includes(scheduler.processAt(each)));
    if (stale.length === plan.processes.size || isShared(this.startup)) return undefined;
    const earlier = journal.exchanges.length;
    for (const actor of stale) await supervisor.restart(actor, 'their code had changed');
    await awaitStartup(supervisor, this.options, scheduler);
    return isShared(journal.exchanges.slice(earlier)) ? undefined : started;
  }
}
