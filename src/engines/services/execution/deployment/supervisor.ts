/** Starts the replicas and workers of a testbed, and tracks which of them are listening or have exited. */

import type { Exit, Testbed } from '../../../../kernel/services/testbed.ts';
import type { Exchange } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import { Journal } from '../ledger.ts';

export class Supervisor {
  /** The replicas that do not listen yet. */
  readonly starting = new Set<string>();
  readonly exits = new Map<string, Exit>();
  /** The virtual time that the first startup took. */
  startupMs = 0;
  plan: ServicePlan;
  readonly testbed: Testbed;
  journal: Journal;
  /** Precedes each release, and may end the run by throwing. */
  onExchange: ((exchange: Exchange) => void) | undefined;

  constructor(plan: ServicePlan, testbed: Testbed, journal = new Journal()) {
    this.journal = journal;
    this.plan = plan;
    this.testbed = testbed;
    for (const actor of plan.processes.keys()) this.start(actor);
  }

  /** `reason` is a clause. The first one of a run or preparation explains all its starts. */
  async restart(actor: string, reason: string): Promise<void> {
    this.journal.restartReason ??= reason;
    this.testbed.kill(actor);
    await this.testbed.settle();
    this.exits.delete(actor);
    this.start(actor);
    await this.testbed.settle();
  }

  async probe(): Promise<void> {
    for (const actor of this.starting) if (await this.testbed.isListening(actor)) this.starting.delete(actor);
  }

  private start(actor: string): void {
    const command = this.plan.processes.get(actor);
    if (command === undefined) return;
    if (!this.plan.workers.includes(actor)) this.starting.add(actor);
    this.journal.starts += 1;
    this.testbed.start(actor, command, (exit) => this.exits.set(actor, exit));
  }
}
