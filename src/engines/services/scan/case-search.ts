/** Prepares the search of one case, runs it in visits, and decides whether it covered the case. */

import { formatList } from '../../../kernel/format.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import type { Reason, ReasonCode } from '../../../kernel/services/reason-codes.ts';
import { spellText, text } from '../../../kernel/text.ts';
import { A_DAY } from '../execution/confirmation/runner.ts';
import type { Executor } from '../execution/executor.ts';
import { involvesJob, type Merging } from '../execution/time/state-merging.ts';
import { maskValues } from '../model/masks.ts';
import { subjectsOf } from '../model/outcome.ts';
import { type Exchange, effectsOf, isFault, type ServiceRun, type ServiceSchedule, workOf } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { baseName } from '../oracles/check-inputs.ts';
import { effectChecks, promisesIdempotency, VARYING_CALLS } from '../oracles/effects.ts';
import { planOfCase } from '../plans/case-plan.ts';
import { isRaceWithItself, type ScanCase } from '../plans/cases.ts';
import { isGet, type Step } from '../recording/step.ts';
import type { SearchEvent } from '../search/events.ts';
import { incompleteCode, interleavingRequirements } from '../search/incomplete.ts';
import { type RaceOptions, RaceSearch, type Repetition } from '../search/race-search.ts';
import { findOutsideCalls, hasRarePoll, hasRecordedCalls, type OutsideCalls, type RunAlone } from './outside-calls.ts';
import { delayOfJob, hasLateCommit, hasWritingRefusal, lateWritesOf, mayWriteBeforeJob } from './preconditions.ts';

/** A request is repeated this often in search of a limit, which finds those of up to ten. */
export const REPEATS_MAX = 12;
/** A request that has waited for a day counts as unanswered. */
const JOB_DELAY_MS_MAX = 23 * 3_600_000;
const ALONE = { order: ['A'], deviations: [] };

/** The case has no result. The message is a clause. */
export class Undecided extends Error {
  readonly code: ReasonCode;

  constructor(code: ReasonCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** The requests of the case cannot race from its state. The message is a clause, or empty if that is to be expected. */
export class Inapplicable extends Error {}

export interface CaseContext
  extends Pick<RaceOptions, 'faults' | 'sharedVariation' | 'excuses' | 'onViolation' | 'isPreferred'> {
  /** Present in the second search of a case. */
  readonly repetition: Repetition | undefined;
  readonly steps: readonly Step[];
  /** The environment and the setup of the test file. */
  readonly plan: ServicePlan;
  /** The race of a request with itself observes these for its other cases. */
  readonly lateWrites: Map<Step, readonly Exchange[]>;
  readonly hasBudget: () => boolean;
  readonly isCovered: (schedule: ServiceSchedule) => boolean;
  readonly isKnown: (run: ServiceRun, plan: ServicePlan) => boolean;
  /** False if the violation is accepted, or if the base revision has it too. */
  readonly failsScan: (run: ServiceRun, plan: ServicePlan) => boolean;
  readonly onEvent: (event: SearchEvent, plan: ServicePlan) => void;
  /** Lists, as a clause, something that the case skipped. */
  readonly ignore: (reason: string) => void;
}

export class CaseSearch {
  search: RaceSearch | undefined;
  private readonly subject: ScanCase;
  private readonly plan: ServicePlan;
  private readonly context: CaseContext;
  private quota = 0;
  private racesJobs = true;
  private isLastVisit = false;
  private needsThirdCopy = false;
  private calls: OutsideCalls | undefined;

  constructor(subject: ScanCase, context: CaseContext) {
    this.subject = subject;
    this.plan = planOfCase(context.plan, context.steps, subject);
    this.context = context;
  }

  /** Runs up to `quota` schedules after the serial orders, and returns whether none is left. */
  async visit(executor: Executor, quota: number, isLastVisit: boolean): Promise<boolean> {
    this.quota = quota;
    this.isLastVisit = isLastVisit;
    this.search ??= await this.runSerialOrders(executor, await this.openSearch(executor));
    await this.search.explore(executor);
    const { plan, record } = this.search;
    if (!record.level(1).isExhausted) return false;
    if (!this.needsThirdCopy || plan.actions.length > 2 || this.problems().length > 0) return true;
    if (record.failure && this.context.failsScan(record.failure.run, plan)) return true;
    const actions = [...plan.actions, { ...itemAt(plan.actions, 0), actor: 'C' }];
    this.search = await this.runSerialOrders(
      executor,
      this.open(executor, { ...plan, actions, pausesUnderLock: false }),
    );
    return this.visit(executor, this.quota, isLastVisit);
  }

  /** Clauses that say why the finished search did not cover the case. */
  problems(): Reason[] {
    if (this.search === undefined) return [];
    const { plan, record } = this.search;
    const incomplete = record.levels.flatMap(({ firstIncomplete: run }): Reason[] =>
      run === undefined
        ? []
        : [
            {
              code: incompleteCode(run),
              message: run.pending ?? 'the service sent other statements when a schedule was repeated',
            },
          ],
    );
    const unmet = plan.actions.length > 1 ? interleavingRequirements(record) : [];
    return [
      ...incomplete,
      ...(this.calls?.unreached.length ? [unreachedCalls(this.calls)] : []),
      ...(record.unconfirmed.size > 0
        ? [{ code: 'search/unconfirmed', message: 'a violation did not repeat on fresh processes' } as const]
        : []),
      ...unmet.map(({ code, missing, remedy }) => ({ code, message: spellText(text`${missing}: ${remedy}`) })),
    ];
  }

  private async runSerialOrders(executor: Executor, search: RaceSearch): Promise<RaceSearch> {
    const { subject } = this;
    // The prelude may have taken what the first request needs.
    const isAsRecorded = (run: ServiceRun): boolean =>
      Boolean(search.plan.prelude?.length) ||
      (hasSucceeded(run, 'A') && (effectsOf(workOf(run)).length > 0 || effectsOf(subject.first.work).length === 0));
    const first = await search.runFirst(executor, {
      isExpected: (run) => !run.violation && isAsRecorded(run),
      ...(this.calls?.isFirstUse && { isFirstUse: true }),
    });
    if (first.violation !== undefined) throw new Undecided('search/diverged', VARYING_CALLS);
    if (first.pending !== undefined) throw new Undecided(incompleteCode(first), `without any race, ${first.pending}`);
    if (!isAsRecorded(first))
      throw new Undecided('search/diverged', 'the request did not behave as it did in the recording');
    if (this.calls && hasRarePoll(executor, first)) search.emit({ type: 'horizon', ms: A_DAY.horizonMs });
    if (isRaceWithItself(subject)) this.context.lateWrites.set(subject.first, lateWritesOf(first, search.plan));
    // A request that sleeps may be waiting for its job.
    this.racesJobs = isRaceWithItself(subject)
      ? executor.mayHaveJobs(first) || executor.maySkipJobs(first)
      : mergingOf(subject) !== 'requests' || Boolean(first.sleptMs);
    const isReader = subject.kind === 'job' && subject.second !== undefined && isGet(subject.second);
    if (isReader && !mayWriteBeforeJob(first, search.plan) && !hasLateCommit(first, search.plan))
      throw new Inapplicable();
    const runs = await search.runSerialOrders(executor, first);
    if (!runs?.length) throw new Undecided('search/diverged', 'its serial order did not repeat');
    if (
      search.plan.actions.length > 1 &&
      subject.first !== subject.second &&
      !runs.some((each) => hasSucceeded(each, 'B'))
    )
      throw new Inapplicable('the second request succeeded in no order');
    if (
      search.orders.length === 1 &&
      search.plan.actions.length > 1 &&
      !search.plan.hasOneReplica &&
      !hasSucceeded(itemAt(runs, 0), 'B')
    ) {
      const mirrored = await search.runner.attempt(executor, { order: ['B', 'A'], deviations: [] });
      if (!hasSucceeded(mirrored, 'B'))
        throw new Undecided(
          'action/replica_failed',
          'the request failed on a second process; if only one is deployed, set replicas: 1',
        );
    }
    return search;
  }

  private async openSearch(executor: Executor): Promise<RaceSearch> {
    const { plan, subject, context } = this;
    if (subject.kind === 'crash') return this.open(executor, plan, { faults: ['kill'] });
    if (isRaceWithItself(subject) && context.faults.includes('pause'))
      return this.open(executor, { ...plan, pausesUnderLock: true }, { faults: ['pause'] });
    const search = this.open(executor, plan);
    const alone: RunAlone = (count, options, isExact) =>
      search.runner.attempt(
        executor,
        { ...ALONE, requestCounts: { A: count, B: 0 }, ...(isExact && { isExact }) },
        { ...options, ...A_DAY },
      );
    if (subject.variant === 'value' || subject.variant === 'fields') await this.requireValidVariant(executor, search);
    if (subject.isLate) {
      const writes = context.lateWrites.get(subject.first) ?? lateWritesOf(await alone(1), plan);
      context.lateWrites.set(subject.first, writes);
      const delayMs = delayOfJob(writes, subject.second ?? subject.first);
      if (delayMs === undefined) throw new Inapplicable();
      if (delayMs >= JOB_DELAY_MS_MAX)
        throw new Undecided('search/unfinished', 'its job ran about a day later, which is too late for a race');
      // The job ran somewhere within a jump of the clock, and the request must not end that jump.
      return this.open(executor, { ...plan, jobDelayMs: Math.min(2 * Math.ceil(delayMs), JOB_DELAY_MS_MAX) });
    }
    if (subject.kind === 'limit') {
      const responses = (await alone(REPEATS_MAX)).outcome?.responses ?? [];
      const successes = responses.findIndex(
        ({ isOk, writes }, index) => !isOk || (index > 1 && writes.length < itemAt(responses, index - 1).writes.length),
      );
      if (successes < 2) throw new Inapplicable();
      return this.open(executor, {
        ...plan,
        prelude: Array.from({ length: successes - 1 }, () => ({ ...subject.first.request, save: {} })),
      });
    }
    return subject.kind === 'effects' ? this.openFaultSearch(executor, search, alone) : search;
  }

  private async openFaultSearch(executor: Executor, search: RaceSearch, alone: RunAlone): Promise<RaceSearch> {
    const { plan, subject, context } = this;
    this.calls = await findOutsideCalls(executor, subject.first, alone);
    const { once, counted, unreached } = this.calls;
    if (!hasRecordedCalls(once, subject.first))
      throw new Undecided('search/diverged', 'the request did not repeat its outside calls');
    const checks = effectChecks(once, counted);
    if (checks.length === 0) {
      const { code, message } = unreachedCalls(this.calls);
      throw unreached.length > 0 ? new Undecided(code, message) : new Inapplicable();
    }
    const { isExact } = once.schedule;
    const actions = plan.actions.slice(0, 1);
    const twice = await search.runner.attempt(
      executor,
      { ...ALONE, order: ['A', 'B'], isSpaced: true, ...(isExact && { isExact }) },
      A_DAY,
    );
    const isRetried = promisesIdempotency(actions, [once, twice], counted);
    if (!isRetried) context.ignore('the request promises no idempotency, so its client did not retry');
    return this.open(
      executor,
      { ...plan, actions, checks, countsEffects: true, ...(isRetried && { retry: context.plan.retry }) },
      { faults: context.faults, needsExactClock: isExact },
    );
  }

  /** No client has sent these requests, so the service may rightly refuse or ignore them. */
  private async requireValidVariant(executor: Executor, { runner }: RaceSearch): Promise<void> {
    for (const actor of this.subject.variant === 'fields' ? ['A', 'B'] : ['B']) {
      const alone = { order: [actor], deviations: [], requestCounts: { A: 0, B: 0, [actor]: 1 } };
      const run = await runner.attempt(executor, alone);
      if (!hasSucceeded(run, actor) || effectsOf(workOf(run)).length === 0)
        throw new Inapplicable('the varied request does not succeed alone');
    }
  }

  private open(
    executor: Executor,
    plan: ServicePlan,
    { faults = [], needsExactClock }: Partial<RaceOptions> = {},
  ): RaceSearch {
    const { subject, context } = this;

    return new RaceSearch(plan, {
      faults,
      needsExactClock,
      sharedVariation: executor.context.options.isReference ? undefined : context.sharedVariation,
      ...context.repetition,
      merging: mergingOf(subject),
      expectedWork: context.steps.filter(
        ({ number }) => number <= Math.max(subject.first.number, subject.second?.number ?? 0),
      ),
      skipsEquivalent: [subject.first, subject.second ?? subject.first].every(namesItsChanges),
      isSymmetric: subject.isSymmetric,
      depth: 'quick',
      skips: [
        ...(subject.hasTwoUsers ? [] : (['shared-replica'] as const)),
        isRaceWithItself(subject) ? 'known-jobs' : 'scheduled-jobs',
      ],
      hasBudget: () => this.search?.plan !== plan || (this.quota > 0 && context.hasBudget()),
      isWanted: (schedule) =>
        (plan.pausesUnderLock === true || schedule.deviations.some(isFault) === faults.length > 0) &&
        (this.racesJobs || !involvesJob(schedule, plan)) &&
        !context.isCovered(schedule),
      isKnown: (run) => context.isKnown(run, plan),
      isTolerated: (run) => !context.failsScan(run, plan),
      isPreferred: context.isPreferred,
      excuses: context.excuses,
      onViolation: context.onViolation,
      postpone: () => {
        if (!this.isLastVisit) this.quota = 0;
        return !this.isLastVisit;
      },
      onEvent: (event) => {
        if (event.type === 'schedule' && event.candidate) this.quota -= 1;
        const needsThirdCopy =
          event.type === 'schedule' &&
          event.candidate !== undefined &&
          isRaceWithItself(subject) &&
          plan.actions.length === 2 &&
          hasWritingRefusal(event.run, plan);
        this.needsThirdCopy ||= needsThirdCopy;
        // A resumed scan must see that refusal again.
        context.onEvent(needsThirdCopy ? { ...event, isLeaf: false } : event, plan);
      },
    });
  }
}

function unreachedCalls({ unreached }: OutsideCalls): Reason {
  return {
    code: 'scan/late_job',
    message: `no fault reached the job that calls ${formatList(unreached)}, because it still runs more than a day after the request`,
  };
}

/** A fault and a late job need the future of every run. */
function mergingOf(subject: ScanCase): Merging | undefined {
  if (subject.kind === 'effects' || subject.isLate) return undefined;
  if (isRaceWithItself(subject)) return 'day';
  return subject.kind === 'job' || subject.racesJobs ? 'jobs' : 'requests';
}

/** False if a trigger, a cascade or a file may connect the request with another. */
function namesItsChanges({ work, delta, writesFiles }: Step): boolean {
  const named = effectsOf(work).flatMap(({ writes = [] }) => writes.map((name) => baseName(maskValues(name))));
  return !writesFiles && subjectsOf(delta).every((subject) => named.includes(baseName(maskValues(subject))));
}

function hasSucceeded({ responses }: ServiceRun, actor: string): boolean {
  return responses.some((each) => each.actor === actor && each.ok);
}
