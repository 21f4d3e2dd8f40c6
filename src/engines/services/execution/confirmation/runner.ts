/**
 * Runs the schedules of one plan, and returns results that can be trusted. Anything but a pass is repeated without the
 * shortcuts that could have caused it. A shortcut that has falsified a result is withdrawn from the plan.
 */

import type { Reason } from '../../../../kernel/services/reason-codes.ts';
import { Inconclusive, Obstructed } from '../../../../kernel/services/testbed.ts';
import { affects } from '../../model/conflicts.ts';
import { Counter } from '../../model/counter.ts';
import { maskTimesAndTokens } from '../../model/masks.ts';
import type { Deviation, Exchange, ServiceRun, ServiceSchedule } from '../../model/schedule.ts';
import {
  effectsOf,
  exchangesOf,
  hasDiverged,
  hasJumped,
  isFault,
  isPassed,
  omitsFuture,
  RACE_ERRORS,
  type Scope,
  waitedMsOf,
  workOf,
} from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import { differencesOf } from '../../model/violation.ts';
import { findEscapeObstacle } from '../../oracles/escapes.ts';
import type { Inquiry, Oracle } from '../../oracles/oracle.ts';
import type { Executed, ExecuteOptions, Executor } from '../executor.ts';
import type { Pace } from '../scheduling/execution.ts';
import { deferredWorkOf } from '../time/deferred-work.ts';
import { QUIET_MS_MAX } from '../time/progress.ts';
import { type Merging, StateMerging } from '../time/state-merging.ts';
import type { Spare } from './spare.ts';

/** The first jumps of a quiet period are so short that they matter only to a request that fails. */
const SHORT_SLEEP_MS = 100;
export const A_DAY = { horizonMs: QUIET_MS_MAX };

export type RunnerEvent =
  | { readonly type: 'suspected'; readonly run: ServiceRun }
  /** `artifact` names the shortcut that caused the violation, if one did. */
  | { readonly type: 'decided'; readonly run: ServiceRun; readonly artifact?: 'reuse' | 'clock' | undefined }
  /** `reason` is a clause. */
  | { readonly type: 'restart'; readonly reason: string }
  /** The search cannot continue. The message is a sentence. */
  | { readonly type: 'obstacle'; readonly reason: Reason; readonly run?: ServiceRun };

export interface AttemptOptions extends Partial<ExecuteOptions>, Omit<Inquiry, 'run'> {
  /** A run that the caller did not expect is no pass. */
  readonly isExpected?: (run: ServiceRun) => boolean;
  /** The caller can search the serial order again, if the schedule's point was a result of earlier runs. */
  readonly isReplaceable?: boolean;
}

export interface RunnerOptions extends Pick<ExecuteOptions, 'isFirstUse' | 'expectedWork'> {
  readonly merging?: Merging | undefined;
  /** Jumps are known to skip a job of the plan. Its scheduler may also skip it after the clock was set back. */
  readonly needsExactClock?: boolean | undefined;
  readonly plan: ServicePlan;
  readonly oracle: Oracle;
  readonly emit: (event: RunnerEvent) => void;
  readonly horizonOf: (schedule: ServiceSchedule) => number;
  readonly spare?: Spare | undefined;
}

export interface JudgedRun extends ServiceRun {
  readonly isFresh: boolean;
  /** The check that ended the run or its evaluation, also if the failure is only a note. */
  readonly stoppedBy?: string | undefined;
  /** The events on processes that had not handled these requests, if they may differ. */
  readonly coldEvents?: ServiceRun['events'];
  /** The points of the schedule exist only under jumps, or at another phase of a scheduler. This order must be searched instead. */
  readonly replacement?: ServiceSchedule;
}

/** `chance` leaves the suspect unconfirmed. */
interface Experiment {
  readonly run: JudgedRun;
  readonly cause?: 'reuse' | 'clock' | 'chance';
}

export class Runner {
  private readonly options: RunnerOptions;
  private readonly withdrawn = new Set<'reuse' | 'clock'>();
  /** The scopes that a run has exceeded, as JSON. */
  private readonly exceeded = new Set<string>();
  private readonly states: StateMerging<JudgedRun>;
  /** The serial orders that have run, each with its scope. */
  private readonly serialOrders = new Set<string>();
  /** The first run of each serial schedule on fresh processes, by the schedule and its scope. */
  private readonly freshRuns = new Map<string, ServiceRun>();
  /** One exchange for each write of any run. */
  private readonly writes = new Map<string, Exchange>();
  private hasReusedProcesses = false;
  /** The longest quiet period after which one of them changed data. */
  private delayMs = 0;
  /** The serial orders whose requests behave alike under both clocks. */
  private readonly timeless = new Set<string>();
  /** The writes of the serial runs with jumps, with and without their actor. */
  private readonly serialWrites = new Set<string>();
  /** The serial orders from which the schedules descend. */
  private readonly roots: ServiceSchedule[] = [];
  /** The causes of the suspicions that a confirmation has refuted. A later one tries these first. */
  private readonly artifacts = new Set<Experiment['cause']>();
  private hasUndecidedRun = false;

  constructor(options: RunnerOptions) {
    this.options = options;
    this.states = new StateMerging(options.plan, options.merging, options.expectedWork);
    if (options.isFirstUse) this.withdrawn.add('reuse');
    if (options.needsExactClock) this.withdrawn.add('clock').add('reuse');
  }

  /** Returns a pass, a violation that is confirmed or known, or a run that has no result without the shortcuts either. */
  async run(
    executor: Executor,
    schedule: ServiceSchedule,
    options: AttemptOptions = {},
    isKnown?: (run: ServiceRun) => boolean,
  ): Promise<JudgedRun> {
    const run = await this.decide(executor, schedule, options);
    return run.violation && isKnown?.(run) ? run : this.confirm(executor, run);
  }

  /** Like `run`, but a violation remains a suspicion. */
  async decide(executor: Executor, schedule: ServiceSchedule, options: AttemptOptions = {}): Promise<JudgedRun> {
    const isUndecided = (each: ServiceRun): boolean => each.violation === undefined && !isPassed(each);
    const again = { ...options, purpose: 'confirmation' } as const;
    if (schedule.deviations.length === 0 && !schedule.isExact) this.roots.push(schedule);
    let run = await this.attempt(executor, schedule, options);
    // Polls may have a random order.
    if (isUndecided(run) && run.pending === undefined) run = await this.attempt(executor, schedule, again);
    if (isUndecided(run) && !run.isFresh && !(this.hasUndecidedRun && run.pending))
      run = await this.attempt(executor, schedule, { ...again, isFirstUse: true });
    const isReplaceable = options.isReplaceable && !executor.context.options.isReference;
    if (isReplaceable && isUndecided(run) && run.pending === undefined && hasMissedTick(run, this.options.plan))
      return { ...run, replacement: { ...schedule, deviations: [] } };
    // After one run without a result, the plan cannot hold, and the exact clock is not worth its thousands of polls.
    if (!isUndecided(run) || !hasJumped(run) || this.hasUndecidedRun) return run;
    const exact = await this.attempt(executor, { ...schedule, isExact: true }, again);
    this.hasUndecidedRun ||= isUndecided(exact);
    return isUndecided(exact) ? run : this.preferExact(exact);
  }

  /** Runs a schedule as far as its result needs. An explicit `scope`, also an undefined one, is final. */
  async attempt(executor: Executor, schedule: ServiceSchedule, options: AttemptOptions = {}): Promise<JudgedRun> {
    const { states } = this;
    if ('scope' in options || this.options.plan.checks.length > 0 || schedule.rollout)
      return this.runAndJudge(executor, schedule, options);
    const scope = states.scopeOf(executor, schedule, options.horizonMs === QUIET_MS_MAX);
    const run = await this.runAndJudge(executor, schedule, { ...options, scope, isPreliminary: true });
    if (schedule.deviations.length === 0 || run.scope === undefined) return run;
    if (isPassed(run) && !states.hasReorderedJobs(executor, run)) return run;
    const suspended = run.scope.restMs ? [] : executor.unaffectedBy(states.footprintOf(run));
    // No process reads the data, so this state is the final one.
    if (suspended === undefined)
      return { ...run, ...(await this.options.oracle.judge(run, this.inquiry(executor, options, run))) };
    const wider = suspended.length === 0 ? undefined : { suspended };
    const future = await states.futureOf(executor, run, () =>
      this.runAndJudge(executor, schedule, {
        ...options,
        ...A_DAY,
        scope: wider,
        established: differencesOf(run.violation),
      }),
    );
    return isPassed(future) ? { ...run, violation: undefined, pending: undefined } : future;
  }

  /** A confirming run is compared with one run of each order without the shortcuts that could explain a difference. */
  inquiry(executor: Executor, { purpose, suspect, use }: AttemptOptions = {}, judged?: ServiceRun): Inquiry {
    const seen = new Counter();
    const scope = judged?.scope;
    const options = { purpose: purpose === 'reduction' ? purpose : 'comparison', scope } as const;
    const withClock = (schedule: ServiceSchedule): ServiceSchedule =>
      suspect && judged && this.hasRareJob(executor, judged) ? { ...schedule, isExact: true } : schedule;
    const run: Inquiry['run'] = (schedule) => {
      const isFirst = !schedule.shiftMs && seen.add(JSON.stringify(schedule)) === 1;
      return this.attempt(executor, isFirst ? withClock(schedule) : schedule, options);
    };
    const runFresh: Inquiry['runFresh'] = async (schedule) =>
      this.freshRuns.get(this.orderKeyOf(schedule, scope)) ??
      this.attempt(executor, withClock(schedule), { ...options, isFirstUse: true });
    const isFinal = purpose !== 'reduction' && (suspect !== undefined || use === 'report');
    return { scope, run, runFresh: isFinal ? runFresh : undefined };
  }

  /** Whether the passes so far may be the result of a cache that an earlier run has changed. */
  isProvisional(executor: Executor): boolean {
    return this.hasReusedProcesses && executor.changesCachedData([...this.writes.values()]);
  }

  /** Runs a scenario as it is written, on fresh processes. */
  async replay(
    executor: Executor,
    scenario: ServiceSchedule,
    options: AttemptOptions,
    needsConfirmation: boolean,
  ): Promise<JudgedRun> {
    const run = await this.attemptFresh(executor, scenario, options);
    return needsConfirmation && hasJumped(run) ? this.confirm(executor, run) : run;
  }

  /** A scheduler may skip a job that a jump has made late, and that job may be the one with the bug. */
  async findSkippedJobs(executor: Executor, { schedule, events }: ServiceRun): Promise<JudgedRun | undefined> {
    if (schedule.isExact) return undefined;
    const run = await this.run(executor, { ...schedule, isExact: true }, { ...A_DAY, pace: { kind: 'probe' } });
    const { context } = executor;
    context.skipsJobs ||= context.housekeeping.hasOtherJobs(exchangesOf(run.events), exchangesOf(events));
    return run;
  }

  /** A violation counts only if it happens again without shortcuts. */
  async confirm(executor: Executor, suspect: JudgedRun): Promise<JudgedRun> {
    if (suspect.violation === undefined) return suspect;
    const { emit } = this.options;
    emit({ type: 'suspected', run: suspect });
    const { run, cause } = await this.removeShortcuts(executor, suspect);
    if (run.violation === undefined) this.states.forget();
    if (cause !== 'chance') emit({ type: 'decided', run: suspect, artifact: cause });
    // A scan's faults may have broken a connection, which the restart of this confirmation has repaired.
    if (cause === 'reuse' && !this.options.plan.countsEffects) this.withdrawn.add(cause);
    this.artifacts.add(cause);
    return cause === 'clock' ? this.preferExact(run) : run;
  }

  private async runAndJudge(
    executor: Executor,
    schedule: ServiceSchedule,
    options: AttemptOptions,
  ): Promise<JudgedRun> {
    const { oracle } = this.options;
    const { result, all, isFresh } = await this.executeFaithfully(executor, schedule, options);
    if (schedule.deviations.length === 0) for (const serial of all) this.learn(serial, isFresh && serial === all[0]);
    else if (this.options.merging) await this.runSerialOrdersOf(executor, result);
    const isPreliminary = options.isPreliminary && result.scope !== undefined;
    const judged = await oracle.judge(result, {
      ...options,
      ...this.inquiry(executor, options, result),
      isPreliminary,
    });
    // A serial order has exceeded the scope, so the oracle had nothing to compare with.
    if (this.exceeded.has(JSON.stringify(result.scope))) return this.runAndJudge(executor, schedule, options);
    const stoppedBy = judged.violation?.kind === 'error' ? RACE_ERRORS : result.violation?.check;
    return { ...judged, isFresh, stoppedBy, ...(all[0] && all[0] !== result && { coldEvents: all[0].events }) };
  }

  private learn(serial: ServiceRun, isFresh: boolean): void {
    const { schedule, scope, longestDelayMs } = serial;
    const key = this.orderKeyOf(schedule, scope);
    this.options.oracle.learn?.(serial);
    this.states.learn(serial);
    this.serialOrders.add(key);
    if (isFresh && !this.freshRuns.has(key)) this.freshRuns.set(key, serial);
    if (this.options.merging) this.delayMs = Math.max(this.delayMs, longestDelayMs);
    if (!schedule.isExact)
      for (const write of effectsOf(workOf(serial))) this.serialWrites.add(keyOf(write)).add(write.name);
  }

  /** The first run in a scope needs the serial orders in that scope. */
  private async runSerialOrdersOf(executor: Executor, { schedule, scope }: ServiceRun): Promise<void> {
    for (const order of this.roots.filter(({ isShared }) => !isShared || schedule.isShared))
      if (!this.serialOrders.has(this.orderKeyOf(order, scope)))
        await this.runAndJudge(executor, order, { ...A_DAY, scope });
  }

  private orderKeyOf(schedule: ServiceSchedule, scope: Scope | undefined): string {
    const { isShared, isSpaced, requestCounts, hasLateWebhooks } = schedule;
    return JSON.stringify([this.states.orderOf(schedule), isShared, isSpaced, requestCounts, hasLateWebhooks, scope]);
  }

  /** The spare testbed saves a restart, once. */
  private async attemptFresh(
    executor: Executor,
    schedule: ServiceSchedule,
    options: AttemptOptions,
  ): Promise<JudgedRun> {
    const attempt = (each: Executor): Promise<JudgedRun> =>
      this.attempt(each, schedule, { ...options, isFirstUse: true });
    return (await this.options.spare?.use(attempt)) ?? attempt(executor);
  }

  /** The oracle must not learn from a run that used processes or a jump have falsified. */
  private async executeFaithfully(
    executor: Executor,
    schedule: ServiceSchedule,
    options: AttemptOptions,
  ): Promise<Executed> {
    const { isExpected = () => true } = options;
    const again = { ...options, purpose: 'confirmation' } as const;
    let executed = await this.execute(executor, schedule, options);
    if (!executed.isFresh && !isExpected(executed.result)) {
      executed = await this.execute(executor, schedule, { ...again, isFirstUse: true });
      if (isExpected(executed.result)) this.withdrawn.add('reuse');
    }
    const key = JSON.stringify({ ...schedule, shiftMs: 0 });
    if (!mayHaveTimedOut(executed.result) || this.timeless.has(key)) return executed;
    const exact = await this.execute(executor, { ...schedule, isExact: true }, { pace: { kind: 'probe' }, ...again });
    if (!hasDiverged(exact.result) && answersOf(exact.result) !== answersOf(executed.result))
      return { ...exact, result: this.preferExact(exact.result) };
    this.timeless.add(key);
    return executed;
  }

  private async execute(executor: Executor, wanted: ServiceSchedule, options: AttemptOptions): Promise<Executed> {
    const { plan, horizonOf, emit, expectedWork } = this.options;
    const scope = this.exceeded.has(JSON.stringify(options.scope)) ? undefined : options.scope;
    const isSerial = wanted.deviations.length === 0;
    // The points of an interleaving belong to the clock of its serial order.
    const schedule: ServiceSchedule = isSerial && this.withdrawn.has('clock') ? { ...wanted, isExact: true } : wanted;
    const executed = await executor.run(plan, schedule, {
      purpose: isSerial ? 'serial' : 'schedule',
      horizonMs: omitsFuture(scope) && !plan.isAtomic ? 0 : Math.max(horizonOf(schedule), this.delayMs),
      ...options,
      scope,
      expectedWork,
      ...(this.withdrawn.has('reuse') && { isFirstUse: true }),
    });
    const { result: run, restartReason = this.withdrawn.has('reuse') && 'a run failed only on used processes' } =
      executed;
    const obstacle = findEscapeObstacle(run.escapes);
    if (obstacle !== undefined) {
      emit({ type: 'obstacle', reason: obstacle, run });
      throw new (executor.testbed.dismissObstacles?.() ? Obstructed : Inconclusive)(obstacle.code, obstacle.message);
    }
    if (run.scope !== scope) {
      this.exceeded.add(JSON.stringify(scope));
      return this.execute(executor, wanted, options);
    }
    if (restartReason) emit({ type: 'restart', reason: restartReason });
    this.hasReusedProcesses ||= !executed.isFresh || run !== executed.all[0];
    for (const write of effectsOf(workOf(run))) this.writes.set(write.name, write);
    return executed;
  }

  /** Whether a job that no serial run with jumps has shown changes the data of the requests. */
  private hasRareJob({ context }: Executor, run: ServiceRun): boolean {
    const writes = effectsOf(workOf(run)).filter((each) => !context.housekeeping.isBookkeeping(each));
    const usual = writes.filter((each) => this.serialWrites.has(keyOf(each)));
    return writes.some(
      (write) => write.atMs > 0 && !usual.includes(write) && usual.some((each) => affects(write, each)),
    );
  }

  private preferExact<Run extends ServiceRun>(run: Run): Run {
    if (run.schedule.deviations.length === 0) this.withdrawn.add('clock');
    return run;
  }

  private async removeShortcuts(executor: Executor, suspect: JudgedRun): Promise<Experiment> {
    const { schedule } = suspect;
    const exact = exactScheduleOf(suspect);
    const mayBeRepaired = this.mayBeRepaired(executor, suspect);
    let waitedMs = waitedMsOf(suspect);
    // Jumps on used processes find most repairs, without a restart.
    if (mayBeRepaired && waitedMs < QUIET_MS_MAX) {
      const run = await this.attempt(executor, schedule, { purpose: 'confirmation', scope: suspect.scope, ...A_DAY });
      if (isPassed(run) && run.longestDelayMs > suspect.longestDelayMs) return { run };
      waitedMs = waitedMsOf(run);
    }
    const options: AttemptOptions = {
      purpose: 'confirmation',
      suspect,
      scope: suspect.scope,
      ...(mayBeRepaired && { established: differencesOf(suspect.violation) }),
      pace: this.paceOf(executor, suspect),
      ...(((mayBeRepaired && executor.maySkipJobs(suspect)) || exact.deviations.length === 0) && A_DAY),
    };
    const runExactly = async (failed: JudgedRun): Promise<JudgedRun> => {
      const run = await this.attemptFresh(executor, exactScheduleOf(failed), { ...options, use: 'report' });
      if (run.violation === undefined) return run;
      return {
        ...withPlainestClock(run, failed),
        ...(mayBeRepaired && { waitedMs: Math.max(waitedMs, waitedMsOf(run)) }),
      };
    };

    if (this.artifacts.has('reuse') && !suspect.isFresh) {
      const run = await this.attempt(executor, schedule, { ...options, isFirstUse: true });
      if (isPassed(run)) return { run, cause: 'reuse' };
    }
    if (this.artifacts.has('clock') && hasJumped(suspect)) {
      const run = await this.attempt(executor, exact, options);
      if (isPassed(run)) return { run, cause: 'clock' };
    }
    const run = await runExactly(suspect);
    if ((run.violation ?? run.pending) !== undefined || (await this.isExplained(executor, suspect))) return { run };
    const again = await this.attempt(executor, schedule, { ...options, isFirstUse: true });
    if (again.violation === undefined) return { run: again, cause: suspect.isFresh ? 'chance' : 'reuse' };
    // A bug that depends on chance can also pass once. Fresh processes may reach a point that the suspect missed.
    const last = hasJumped(again) ? await runExactly(again) : again;
    if (last.violation !== undefined) return { run: last };
    return hasDiverged(last)
      ? { run: { ...last, replacement: { ...exact, deviations: [] } } }
      : { run: last, cause: 'clock' };
  }

  /** Whether a job could still repair the data of a run without checks. */
  private mayBeRepaired(executor: Executor, run: ServiceRun): boolean {
    if (differencesOf(run.violation).length === 0 || omitsFuture(run.scope)) return false;
    // A single test waits for a day, which costs no more than to observe an idle one.
    const { options, housekeeping } = executor.context;
    if (options.isReference || !options.isScan) return housekeeping.senders.size > 0;
    return executor.unaffectedBy(this.states.footprintOf(run)) !== undefined;
  }

  /**
   * The exact clock must fire every timer while work waits inside a process, because a skipped heartbeat could end its
   * lease. Work that waits in a store is found by any later poll, so a few polls per period suffice for that.
   */
  private paceOf({ context }: Executor, { events, violation, sleptMs }: ServiceRun): Pace {
    const { options, housekeeping } = context;
    if (options.isReference) return { kind: 'patient', untilMs: Infinity };
    const all = exchangesOf(events);
    const isMaintenance = (each: Exchange): boolean =>
      housekeeping.isPeriodic(each) && (!each.hasEffect || this.serialWrites.has(each.name));
    const lastWorkMs = all.findLast((each) => each.isSignificant && !isMaintenance(each))?.atMs ?? 0;
    // A user's check gets the longest wait, because one violation ends its test.
    if (violation?.kind === 'check' && !this.options.plan.countsEffects)
      return { kind: 'patient', untilMs: lastWorkMs };
    return {
      kind: 'brief',
      untilMs: sleptMs || deferredWorkOf(all, this.options.plan.workers).length > 0 ? lastWorkMs : 0,
    };
  }

  /** Whether the serial runs since a mismatch have shown its values to be incidental. */
  private async isExplained(executor: Executor, suspect: ServiceRun): Promise<boolean> {
    if (differencesOf(suspect.violation).length === 0) return false;
    return isPassed(
      await this.options.oracle.judge({ ...suspect, violation: undefined }, this.inquiry(executor, {}, suspect)),
    );
  }
}

/** A jump makes a sleep longer, so a request may have missed its deadline. A fault explains a failure by itself. */
function mayHaveTimedOut(run: ServiceRun): boolean {
  const { schedule, attempts, sleptMs = 0 } = run;
  const isSerial = schedule.deviations.length === 0;
  if (schedule.isExact || schedule.deviations.some(isFault)) return false;
  // A test ends before any confirmation if no request of its first order succeeds.
  if (attempts.some(({ ok }) => !ok)) return sleptMs > 0 && (isPassed(run) || (isSerial && run.pending === undefined));
  return sleptMs > SHORT_SLEEP_MS && isSerial && isPassed(run);
}

/** A reused scheduler keeps its phase, so the parent of a schedule may have had a tick at a point where others have none. */
function hasMissedTick({ schedule: { deviations }, missed }: ServiceRun, { workers }: ServicePlan): boolean {
  return (
    deviations.length === 1 &&
    missed.some((each) => (each.expectsWork || workers.includes(each.actor)) && !isFault(each))
  );
}

/** The responses, and the writes behind them. */
function answersOf(run: ServiceRun): string {
  const { attempts } = run;
  const writes = effectsOf(workOf(run)).filter(
    ({ actor, isPoll }) => !isPoll && attempts.some((each) => each.actor === actor),
  );
  const responses = attempts.map(({ actor, status, ok, body }) =>
    maskTimesAndTokens(JSON.stringify([actor, status, ok, body])),
  );
  return [...responses, ...new Set(writes.map(({ text }) => maskTimesAndTokens(text)))].sort().join();
}

function keyOf({ actor, name }: Exchange): string {
  return `${actor} ${name}`;
}

/** Keeps only the deviations that the run has reached. */
function exactScheduleOf({ schedule, missed, events }: ServiceRun): ServiceSchedule {
  const isReached = (deviation: Deviation): boolean =>
    !missed.includes(deviation) || events.some((event) => event.kind === 'deviation' && event.deviation === deviation);
  return { ...schedule, deviations: schedule.deviations.filter(isReached), isExact: true };
}

/** A saved scenario names the exact clock only if it counts its statements differently under jumps. */
function withPlainestClock(exact: JudgedRun, { schedule }: ServiceRun): JudgedRun {
  const { isExact: _, ...plain } = exact.schedule;
  const isSame = plain.deviations.every(
    ({ occurrence }, index) => occurrence === schedule.deviations[index]?.occurrence,
  );
  return isSame && !schedule.isExact ? { ...exact, schedule: plain } : exact;
}
