/**
 * Finds the writes that a used process skips. A rollback resets the stores but not the processes, which may remember that
 * they have registered a schema or charged an order. A search on such processes does not exercise those writes.
 */

import type { ExploredRun } from '../execution/explorer.ts';
import { maskValues } from '../model/masks.ts';
import { labelOf, type ServiceRun } from '../model/schedule.ts';
import type { ClientRequest } from '../model/service-plan.ts';
import { subtract } from '../oracles/state-difference.ts';
import type { Step } from '../recording/step.ts';
import { writesOf } from '../search/warm-up.ts';

type Events = ServiceRun['events'];

/** Runs the request alone, from its recorded state. */
export type Probe = (step: Step, needsFresh: boolean) => Promise<ExploredRun>;

/** The cases of a scan share one instance, so that they share its experiments. */
export class ProcessMemory {
  /** The requests for which a used process skips a recorded write. */
  readonly requests = new Set<ClientRequest>();
  /** The operations that lost a write when a case repeated them. The recording may have only their refusal. */
  readonly operations = new Set<string>();
  private readonly incidental: readonly string[];
  /** The writes of each step from its recorded state, by the number of the step. */
  private readonly onUsed = new Map<number, string[]>();
  private readonly onFresh = new Map<number, string[]>();

  constructor(incidental: readonly string[] = []) {
    this.incidental = incidental;
  }

  compare(operation: string, cold: Events, warm: Events): void {
    if (subtract(this.labelsOf(cold), this.labelsOf(warm)).length > 0) this.operations.add(operation);
  }

  /** A case that has repeated the step from its recorded state saves an experiment. */
  observe({ number }: Step, warm: Events): void {
    this.onUsed.set(number, this.labelsOf(warm));
  }

  /**
   * Adds the step to `requests` if it belongs there. If each of the `runs` lacks a recorded write, the cause may also be
   * another state or another time. Experiments rule out both, the cheaper one first.
   */
  async examine(step: Step, probe: Probe, runs: readonly Events[] = []): Promise<void> {
    const { onUsed, onFresh, requests } = this;
    const recorded = this.labelsOf(step.work);
    const lacking = (writes: readonly string[] = []): string[] => subtract(recorded, writes);
    if (!onUsed.has(step.number)) {
      if ([[], ...runs].some((events) => lacking(this.labelsOf(events)).length === 0)) return;
      const cold = await probe(step, false);
      if (cold.isFresh) onFresh.set(step.number, this.labelsOf(cold.events));
      this.observe(step, (await probe(step, false)).events);
    }
    const missing = lacking(onUsed.get(step.number));
    if (missing.length > 0 && !onFresh.has(step.number))
      onFresh.set(step.number, this.labelsOf((await probe(step, true)).events));
    if (subtract(missing, lacking(onFresh.get(step.number))).length > 0) requests.add(step.request);
  }

  private labelsOf(events: Events): string[] {
    return writesOf({ events }, this.incidental).map((each) => maskValues(labelOf(each)));
  }
}
