/**
 * Checks the writes that no serial order makes, such as a refund after a conflict or a fault. A process that remembers
 * such a write skips it in later schedules, and the warm-up of the serial orders cannot detect that.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import type { ExploredRun } from '../execution/explorer.ts';
import { maskValues } from '../model/masks.ts';
import { isFault, labelOf, type ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { writesOf } from './warm-up.ts';

export class RareWrites {
  private readonly plan: ServicePlan;
  private readonly repeatable = new Set<string>();
  private readonly skipped = new Set<string>();

  constructor(plan: ServicePlan) {
    this.plan = plan;
  }

  /** The warm-up checks the writes of a serial run. */
  learn(serial: ServiceRun): void {
    for (const key of this.unverified(serial)) this.repeatable.add(key);
  }

  /** Repeats the run on the same processes if it has a new write. */
  async examine(run: ServiceRun, repeat: () => Promise<ExploredRun>): Promise<void> {
    const keys = this.unverified(run);
    if (keys.length === 0 || this.isRemembered(run)) return;
    const again = await repeat();
    const repeated = again.isFresh ? [] : this.unverified(again);
    for (const key of keys) (repeated.includes(key) ? this.repeatable : this.skipped).add(key);
  }

  isRemembered(run: ServiceRun): boolean {
    return this.unverified(run).some((key) => this.skipped.has(key));
  }

  /** Names each write by its action and statement. Its count matters unless a retry after a fault explains it. */
  unverified(run: ServiceRun): string[] {
    const { actions, usage } = this.plan;
    const hasFault = run.schedule.deviations.some(isFault);
    const groups = groupBy(writesOf(run, usage?.incidental), (write) => `${write.actor} ${maskValues(labelOf(write))}`);
    return [...groups.values()]
      .flatMap((writes) =>
        writes.map((write, index) => {
          const identity = actions.find(({ actor }) => actor === write.actor)?.identity;
          return JSON.stringify([identity, maskValues(labelOf(write)), hasFault ? 0 : index]);
        }),
      )
      .filter((key) => !this.repeatable.has(key));
  }
}
