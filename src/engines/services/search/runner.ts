/**
 * Runs one schedule to a result that can be trusted. The search takes two shortcuts: it reuses processes, and its clock
 * jumps over timers. A violation counts only if it happens again without them.
 */
import { Inconclusive } from '../../../kernel/testbed.ts';
import { movesWebhook } from '../deviations.ts';
import type { RunOptions } from '../execution/execution.ts';
import type { ExploredRun, Explorer } from '../execution/explorer.ts';
import { Housekeeping } from '../execution/housekeeping.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { RaceErrors } from '../oracles/race-errors.ts';
import { canShareReplica, type ServicePlan } from '../plans/service-plan.ts';
import {
  exchangesOf,
  hasDiverged,
  isFault,
  type Outcome,
  type ServiceRun,
  type ServiceSchedule,
  type Violation,
} from '../schedule.ts';
import { serialOrders } from './branching.ts';
import type { SearchRecord } from './search-record.ts';

/** Processes are no longer reused after this many results that fresh ones contradicted. */
const CONTRADICTIONS_MAX = 3;

export interface Result {
  readonly run: ServiceRun;
  /** The schedule failed under jumps, and its points do not exist under the exact clock. */
  readonly needsExactClock?: true;
}

export class Runner {
  housekeeping = new Housekeeping();
  private readonly plan: ServicePlan;
  private readonly record: SearchRecord;
  private readonly raceErrors: RaceErrors;

  constructor(plan: ServicePlan, record: SearchRecord) {
    this.plan = plan;
    this.record = record;
    this.raceErrors = new RaceErrors(plan);
  }

  /** Runs the schedule once. By default, a serial order continues for a day. */
  async attempt(
    explorer: Explorer,
    schedule: ServiceSchedule,
    options: Partial<RunOptions> & { readonly needsFresh?: boolean } = {},
  ): Promise<ExploredRun> {
    const { record } = this;
    const run = await explorer.run(schedule, this.housekeeping, {
      horizonMs: schedule.deviations.length === 0 ? QUIET_MS_MAX : record.horizonMs,
      ...options,
      needsFresh: options.needsFresh === true || schedule.isCold === true || record.restartReason !== undefined,
    });
    const obstacle = findEscapeObstacle(run.escapes);
    if (obstacle !== undefined) {
      record.shown = run;
      throw new Inconclusive(obstacle);
    }
    if (run.restartReason !== undefined) record.restarts.add(run.restartReason);
    if (schedule.deviations.length === 0 && !schedule.requestCounts) this.raceErrors.learn(run);
    const failure = run.violation ?? this.raceErrors.judge(run);
    const violation = failure ?? (await this.compareWithSerial(explorer, run));
    // The serial orders deliver each webhook at once, so they lack the states that another timing rightly gives.
    if (violation !== failure && run.unanswered === undefined && schedule.deviations.some(movesWebhook))
      return {
        ...run,
        pending: `the final state depended on the timing of a webhook (${violation?.rows[0]}); add a check that says which states are right`,
      };
    return violation === undefined ? run : { ...run, violation, pending: undefined };
  }

  /** Repeats a run that did not pass. */
  async resolve(explorer: Explorer, first: ExploredRun): Promise<Result> {
    let run = first;
    const isUndecided = (): boolean => run.violation === undefined && (run.pending !== undefined || hasDiverged(run));
    // A process that was restarted may have been cold, and polls may have a random order.
    if (isUndecided() && run.pending === undefined) run = await this.attempt(explorer, first.schedule);
    if (isUndecided() && !run.isFresh) run = await this.attempt(explorer, first.schedule, { needsFresh: true });
    return run.violation === undefined ? { run } : this.confirm(explorer, run);
  }

  async confirm(explorer: Explorer, suspect: ExploredRun): Promise<Result> {
    const { record } = this;
    const { schedule, events, missed } = suspect;
    const deviations = schedule.deviations.filter(
      (deviation) => !missed.includes(deviation) || isReached(suspect, deviation),
    );
    const exact = { ...schedule, deviations, isExact: true } as const;
    const hasJumped = events.some(({ kind }) => kind === 'clock');
    const dismiss = (result: Result): Result => {
      record.unconfirmed.delete(suspect);
      return result;
    };
    record.unconfirmed.add(suspect);
    const suspectUntilMs = exchangesOf(events).findLast(({ isSignificant }) => isSignificant)?.atMs ?? 0;
    const runExactly = (): Promise<ServiceRun> =>
      this.attempt(explorer, exact, { needsFresh: true, isConfirming: true, suspectUntilMs });
    if (record.clockArtifacts > 0 && hasJumped) {
      const run = await this.attempt(explorer, exact, { suspectUntilMs });
      record.clockArtifacts += Number(isPassed(run));
      if (isPassed(run)) return dismiss({ run });
    }
    const run = await runExactly();
    if (run.violation !== undefined) return dismiss({ run: withPlainestClock(run, suspect) });
    if (run.pending !== undefined) return dismiss({ run });
    const again = await this.attempt(explorer, schedule, { needsFresh: true });
    if (again.violation === undefined) {
      if (suspect.isFresh) return { run: again };
      if (++record.artifacts >= CONTRADICTIONS_MAX) record.restartReason ??= 'checks failed only on reused processes';
      return dismiss({ run: again });
    }
    if (!hasJumped) return dismiss({ run: again });
    // A bug that depends on chance can also pass once.
    const last = await runExactly();
    if (last.violation !== undefined) return dismiss({ run: withPlainestClock(last, suspect) });
    if (hasDiverged(last)) return schedule.isExact ? { run: last } : dismiss({ run: last, needsExactClock: true });
    record.clockArtifacts += 1;
    return dismiss({ run: last });
  }

  /** Returns the failing run without its faults if they are not needed. */
  async withoutNeedlessFaults(explorer: Explorer, failing: ServiceRun): Promise<ServiceRun> {
    const { schedule, violation } = failing;
    const deviations = schedule.deviations.filter((deviation) => !isFault(deviation));
    // The serial orders of a search have already passed for a day.
    const isKnown = deviations.length === 0 && this.record.level(0).isExhausted;
    if (isKnown || deviations.length === schedule.deviations.length) return failing;
    const attempt = await this.attempt(explorer, { ...schedule, deviations }, { horizonMs: QUIET_MS_MAX });
    if (attempt.violation?.check !== violation?.check) return failing;
    const { run } = await this.confirm(explorer, attempt);
    return run.violation === undefined ? failing : run;
  }

  /** Whether the failing schedule passes if all actions use one replica. */
  async needsTwoReplicas(explorer: Explorer, { schedule }: ServiceRun): Promise<boolean> {
    const isConcurrent = schedule.deviations.every((deviation) => !isFault(deviation));
    if (schedule.isShared || !isConcurrent || !canShareReplica(this.plan)) return false;
    const { violation, pending } = await this.attempt(explorer, { ...schedule, isShared: true });
    return (violation ?? pending) === undefined;
  }

  async compareWithSerial(explorer: Explorer, run: ServiceRun): Promise<Violation | undefined> {
    const { outcome, schedule, pending, unanswered, realTimePrograms } = run;
    if (schedule.deviations.length === 0 || schedule.deviations.some(isFault)) return undefined;
    if (unanswered !== undefined && realTimePrograms.length === 0)
      return {
        check: 'A request hangs',
        when: 'serial',
        rows: unanswered.map((actor) => `${actor} got no response within a day`),
      };
    if (outcome === undefined || pending !== undefined) return undefined;
    return this.record.serial?.judge(outcome, (requestCounts) => this.partialOutcomes(explorer, requestCounts));
  }

  /** Runs the serial orders without the requests that an interleaving refused. */
  private async partialOutcomes(explorer: Explorer, requestCounts: Outcome['successes']): Promise<Outcome[]> {
    const { plan, record } = this;
    const actions = plan.actions.filter(({ actor }) => requestCounts[actor] !== 0);
    const variants = [{}, { isSpaced: true }, ...(canShareReplica(plan) ? [{ isShared: true } as const] : [])] as const;
    const outcomes: Outcome[] = [];
    for (const order of serialOrders(actions, ({ actor }) => actor)) {
      for (const variant of variants) {
        const schedule = { order, deviations: [], requestCounts, ...variant };
        const { outcome } = await this.attempt(explorer, schedule, { horizonMs: record.horizonMs });
        if (outcome !== undefined) outcomes.push(outcome);
      }
    }
    return outcomes;
  }
}

export function isPassed(run: ServiceRun): boolean {
  return run.violation === undefined && run.pending === undefined && !hasDiverged(run);
}

function isReached({ events }: ServiceRun, deviation: ServiceSchedule['deviations'][number]): boolean {
  return events.some((event) => event.kind === 'deviation' && event.deviation === deviation);
}

/** A saved scenario names the exact clock only if it counts its statements differently under jumps. */
export function withPlainestClock(exact: ServiceRun, { schedule }: ServiceRun): ServiceRun {
  const { isExact: _, ...plain } = exact.schedule;
  const isSame = plain.deviations.every(
    ({ occurrence }, index) => occurrence === schedule.deviations[index]?.occurrence,
  );
  return isSame && !schedule.isExact ? { ...exact, schedule: plain } : exact;
}
