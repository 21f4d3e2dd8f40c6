/** The processes and snapshots of one testbed, as the executor uses them, and the state that all executors of a call share. */

import type { Testbed } from '../../../../kernel/services/testbed.ts';
import { type Exchange, effectsOf, type ServiceRun, type ServiceSchedule, senderOf } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import { Turns } from '../confirmation/turns.ts';
import type { Journal, Ledger } from '../ledger.ts';
import { ProcessMemory } from '../reuse/process-memory.ts';
import type { RunOptions } from '../scheduling/execution.ts';
import { Housekeeping } from '../time/housekeeping.ts';
import type { Footprint, IdleWork } from '../time/idle-work.ts';
import type { BootOptions } from './boot.ts';
import { StartupStatements } from './crash-loop.ts';
import type { Prestart } from './prestart.ts';

export interface RunRequest extends RunOptions {
  readonly plan: ServicePlan;
  readonly schedule: ServiceSchedule;
}

export interface Deployment {
  readonly testbed: Testbed;
  readonly journal: Journal;
  /** Reaches the start of the run on fresh processes. The `kept` ones may keep running, and it returns those that do. */
  deploy(request: RunRequest, kept: readonly string[]): Promise<readonly string[]>;
  /** Reaches it on the running processes, or returns a clause that says why that is impossible. */
  restore(request: RunRequest): Promise<string | undefined>;
  run(request: RunRequest): Promise<ServiceRun>;
}

export interface ExecutorOptions extends Pick<BootOptions, 'sleep'> {
  readonly ledger: Ledger;
  /** The reference mode takes no shortcut, and a search then prunes nothing. */
  readonly isReference?: boolean | undefined;
  /**
   * A scan searches many plans without checks. Runs may use stale caches at first, because it repeats a search that has a
   * `successor`. The clock starts at a fixed phase, and the executor observes the scheduled jobs once.
   */
  readonly isScan?: boolean;
  /** Returns, at most once, the processes that have started on the testbed before this call. */
  readonly prestarted?: (testbed: Testbed) => Prestart | undefined;
}

export class ExecutorContext {
  options: ExecutorOptions;
  readonly memory: ProcessMemory = new ProcessMemory(() => this.housekeeping);
  /** Two testbeds that confirm similar violations at once would mostly repeat each other's work. */
  readonly confirmations = new Turns();
  housekeeping = new Housekeeping();
  /** In an upgrade, the tables that the requests change on one version alone. */
  writtenTables: readonly string[] = [];
  /** In an upgrade, false once the locks of the migration have been observed, or it has failed under that observation. */
  observesLocks = true;
  readonly startupStatements = new StartupStatements();
  /** Present if a scan has observed a day with the exact clock. */
  idleWork: IdleWork | undefined;
  /** The paths of the requests after which a day has passed without deferred work. */
  readonly timerlessPaths = new Set<string>();
  /** Whether the exact clock has shown statements that jumps skip. Undefined until it has run for a day. */
  skipsJobs: boolean | undefined;

  constructor(options: ExecutorOptions) {
    this.options = options;
  }

  /** Whether the scheduled jobs of the actor may matter to this work. */
  needsJobsOf(actor: string, work: Footprint | undefined): boolean {
    return work === undefined || this.idleWork?.isUnrelated(actor, work, this.jobsOf(actor)) !== true;
  }

  /** The tables and keys that unrelated schedulers write. Their content depends on the ticks that a run gets. */
  unrelatedData(work: Footprint | undefined): string[] {
    const { scheduled, schedulers } = this.housekeeping;
    const actors = [...schedulers, ...scheduled.map(senderOf)];
    const unrelated = [...new Set(actors)].filter((actor) => !this.needsJobsOf(actor, work));
    const writes = effectsOf(unrelated.flatMap((actor) => this.jobsOf(actor)));
    return [...new Set(writes.flatMap((each) => each.writes ?? []))];
  }

  /** The statements that a stale scheduler may omit. */
  private jobsOf(actor: string): Exchange[] {
    const { idle, scheduled, exactSchedulers } = this.housekeeping;
    return [...(exactSchedulers.has(actor) ? [] : idle), ...scheduled].filter((each) => senderOf(each) === actor);
  }
}
