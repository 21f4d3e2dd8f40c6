/** The running processes of both versions on one testbed. */

import { FailureError } from '../../../../kernel/failure.ts';
import { replicaName } from '../../../../kernel/services/service-names.ts';
import { Counter } from '../../model/counter.ts';
import type { Abort } from '../../model/rollout.ts';
import type { ServiceEvent } from '../../model/schedule.ts';
import type { Action, ServicePlan } from '../../model/service-plan.ts';
import { Scheduler } from '../scheduling/scheduler.ts';
import { awaitStartup, type BootOptions, logOf } from './boot.ts';
import type { StartupStatements } from './crash-loop.ts';
import { Supervisor } from './supervisor.ts';

/** Ends a rollout. */
export class Aborted extends Error {
  readonly abort: Abort;

  constructor(abort: Abort, cause?: FailureError) {
    super(abort.output, { cause });
    this.abort = abort;
  }
}

export class Fleet {
  readonly supervisor: Supervisor;
  private readonly base: ServicePlan;
  private readonly sleep: BootOptions['sleep'];
  private readonly sent = new Counter();

  constructor(
    base: ServicePlan,
    { testbed, journal }: Pick<Supervisor, 'testbed' | 'journal'>,
    sleep: BootOptions['sleep'],
  ) {
    this.base = base;
    this.sleep = sleep;
    this.supervisor = new Supervisor(
      { ...base, processes: new Map(), workers: [], actions: [], checks: [] },
      testbed,
      journal,
    );
  }

  get running(): string[] {
    return [...this.supervisor.plan.processes.keys()];
  }

  /** From now on, a crash loop of a replica ends the rollout. */
  guard(statements: StartupStatements): void {
    const { supervisor, base, sent } = this;
    supervisor.onExchange = (exchange) => {
      const actor = replicaName(exchange.actor, exchange.service);
      if (base.processes.has(actor) && !base.workers.includes(actor) && statements.isLoop(exchange, sent))
        throw new Aborted({ step: 'startup', actor, output: logOf(supervisor.testbed, actor) });
    };
  }

  /** The process of the first action also receives the webhooks. */
  assign(...actions: Action[]): void {
    this.sent.clear();
    this.supervisor.plan = { ...this.supervisor.plan, actions };
  }

  /** Stops all other processes, and starts those that are missing or have exited. Returns the events of the startup. */
  async scaleTo(names: readonly string[]): Promise<ServiceEvent[]> {
    const { supervisor, base, running } = this;
    const { testbed, exits } = supervisor;
    const processes = new Map([...base.processes].filter(([name]) => names.includes(name)));
    // A call reaches the other version of a service if its own does not run.
    const isUp = (name: string): boolean => processes.has(name) || !base.processes.has(name);
    const services = Object.entries(base.testbed.services ?? {}).map(([name, each]) => [
      name,
      { ...each, replicas: each.replicas.filter(isUp) },
    ]);
    supervisor.plan = {
      ...supervisor.plan,
      testbed: { ...base.testbed, services: Object.fromEntries(services) },
      processes,
      workers: base.workers.filter((name) => processes.has(name)),
    };
    const stopped = running.filter((name) => !processes.has(name));
    const started = [...processes.keys()].filter((name) => !running.includes(name) || exits.has(name));
    this.sent.clear();
    // A process that the plan no longer has stays down.
    for (const name of [...stopped, ...started]) await supervisor.restart(name, 'the rollout replaces them');
    if (started.length === 0) return [];
    const scheduler = new Scheduler(supervisor);
    try {
      await awaitStartup(supervisor, { isLazy: false, sleep: this.sleep }, scheduler);
    } catch (error) {
      const [actor] = [...exits.keys(), ...supervisor.starting];
      if (!(error instanceof FailureError) || actor === undefined) throw error;
      throw new Aborted({ step: 'startup', actor, output: logOf(testbed, actor) }, error);
    }
    return scheduler.events;
  }
}
