/**
 * Merges equal states, as a model checker does. A race of requests ends at its responses, with all workers suspended. A
 * race with a job ends when the workers are idle.
 *
 * Invariant: at that point the stores hold all pending work, because no process has a message or a timer of the run.
 * scope-guard.ts checks that. Equal stores, calls and responses therefore have the same future, and a run that equals a
 * serial order there has passed. Any other state gets its future once, with the workers that read it.
 */

import { fingerprint } from '../../../../kernel/canonical-json.ts';
import { affects } from '../../model/conflicts.ts';
import { maskTimesAndTokens } from '../../model/masks.ts';
import { onlyEndsTransaction } from '../../model/meaning.ts';
import {
  type Exchange,
  effectsOf,
  isFault,
  type Scope,
  type ServiceRun,
  type ServiceSchedule,
  workOf,
} from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import type { Executor } from '../executor.ts';
import type { Footprint } from './idle-work.ts';

/** The virtual time in which workers can process the jobs of a request. */
export const WAIT_MS = 10_000;
const AFTER_JOBS: Scope = { suspended: [], restMs: WAIT_MS };

/**
 * How far the serial orders of a search run, and so the work that its schedules can interleave: only the `requests`, also
 * their immediate `jobs`, or a whole `day`.
 */
export type Merging = 'requests' | 'jobs' | 'day';

export class StateMerging<Run extends ServiceRun> {
  private readonly plan: ServicePlan;
  private readonly merging: Merging | undefined;
  private readonly expectedWork: Footprint | undefined;
  private readonly serialRuns = new Map<string, ServiceRun>();
  private readonly futures = new Map<string, Run>();

  constructor(plan: ServicePlan, merging: Merging | undefined, expectedWork: Footprint | undefined) {
    this.expectedWork = expectedWork;
    this.plan = plan;
    this.merging = merging;
  }

  /** The scope in which a schedule runs first. */
  scopeOf(executor: Executor, schedule: ServiceSchedule, lastsADay: boolean): Scope | undefined {
    const { plan, merging } = this;
    const { deviations, isExact, isSpaced } = schedule;
    if (merging === undefined || isExact || !executor.canMerge(this.expectedWork)) return undefined;
    const isRoot = deviations.length === 0 && lastsADay && merging !== 'requests';
    if (isRoot && merging === 'day') return undefined;
    // After a fault, a job may need minutes to recover.
    if (involvesJob(schedule, plan) && deviations.some(isFault)) return undefined;
    const hasJobs =
      isRoot || isSpaced || involvesJob(schedule, plan) || (merging === 'jobs' && plan.actions.length === 1);
    if (!hasJobs) return { suspended: plan.workers, restMs: 0 };
    return merging === 'jobs' ? AFTER_JOBS : undefined;
  }

  /** Equal for two orders that only swap copies of a request. */
  orderOf({ order }: ServiceSchedule): string {
    return fingerprint(order.map((name) => this.plan.actions.find(({ actor }) => actor === name)?.identity ?? name));
  }

  learn(serial: ServiceRun): void {
    if (serial.scope?.restMs === 0 && !serial.schedule.requestCounts)
      this.serialRuns.set(this.orderOf(serial.schedule), serial);
  }

  /**
   * An outcome ignores the order of a queue. That order is the serial one, unless the request that enqueued last
   * preceded the other in a conflict. If two different requests commute, either order is a serial one.
   */
  hasReorderedJobs(executor: Executor, run: ServiceRun): boolean {
    const [first, second] = [...this.serialRuns.values()].map(stateOf);
    if (run.scope?.restMs !== 0 || (second !== undefined && first === second)) return false;
    const actors = this.enqueuersOf(executor, run);
    const work = workOf(run).filter(({ wasBlocked }) => !wasBlocked);
    const conflicts = (a: Exchange, b: Exchange): boolean =>
      a.actor !== b.actor &&
      (a.isRead || !onlyEndsTransaction(b)) &&
      !onlyEndsTransaction(a) &&
      (affects(a, b) || affects(b, a));
    return (
      new Set(actors).size > 1 &&
      work.some((own, index) => own.actor === actors.at(-1) && work.slice(index).some((each) => conflicts(own, each)))
    );
  }

  /** A job that only a serial order enqueues is a difference too. */
  footprintOf(run: ServiceRun): Footprint {
    return [run, ...this.serialRuns.values()].map((each) => ({ work: workOf(each), delta: each.outcome }));
  }

  /** Returns the future of the first run with this state. */
  async futureOf(executor: Executor, run: ServiceRun, follow: () => Promise<Run>): Promise<Run> {
    const violation = maskTimesAndTokens(JSON.stringify(run.violation ?? null));
    const key = fingerprint([stateOf(run), violation, this.enqueuersOf(executor, run)]);
    const future = this.futures.get(key) ?? (await follow());
    if (future.pending === undefined && future.missed.length === 0) this.futures.set(key, future);
    return future;
  }

  /** A confirmation has refuted a future. */
  forget(): void {
    this.futures.clear();
  }

  private enqueuersOf({ context }: Executor, run: ServiceRun): string[] {
    return effectsOf(workOf(run)).flatMap((write) =>
      !onlyEndsTransaction(write) && context.housekeeping.idle.some((poll) => affects(write, poll)) ? write.actor : [],
    );
  }
}

function stateOf({ outcome }: ServiceRun): string {
  const { added = [], removed = [], expiring = [], responses = [] } = outcome ?? {};
  return fingerprint(
    [added, removed, expiring, responses].map((items) =>
      items.map(({ resource, row }) => maskTimesAndTokens(JSON.stringify([resource, row]))).sort(),
    ),
  );
}

/** Whether a deviation holds a worker, or waits for a poll. */
export function involvesJob({ deviations }: ServiceSchedule, { workers }: ServicePlan): boolean {
  return deviations.some(
    ({ actor, first: [next = ''] = [], pauseMs }) =>
      workers.includes(actor) || workers.includes(next) || pauseMs !== undefined,
  );
}
