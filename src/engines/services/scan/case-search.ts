/** Prepares the search of one case, runs it in visits, and decides whether it covered the case. */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Reason, ReasonCode } from '../../../kernel/reason-codes.ts';
import type { Explorer } from '../execution/explorer.ts';
import type { Housekeeping } from '../execution/housekeeping.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import { maskValues } from '../model/masks.ts';
import { subjectsOf } from '../model/outcome.ts';
import type { Exchange, ServiceRun, ServiceSchedule } from '../model/schedule.ts';
import { effectsOf, exchangesOf, isFault } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { baseName } from '../oracles/check-inputs.ts';
import { effectChecks, noteOfEffect, promisesIdempotency } from '../oracles/effects.ts';
import { planOfCase, planOfStep } from '../plans/case-plan.ts';
import { isRaceWithItself, type ScanCase } from '../plans/cases.ts';
import type { Step } from '../recording/step.ts';
import type { SearchEvent } from '../search/events.ts';
import { incompleteCode, interleavingRequirements } from '../search/requirements.ts';
import type { SearchOptions } from '../search/search.ts';
import { Search } from '../search/search.ts';
import type { Probe, ProcessMemory } from './process-memory.ts';

/** A request is repeated this often in search of a limit, which finds those of up to ten. */
export const REPEATS_MAX = 12;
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

export interface CaseContext extends Pick<SearchOptions, 'faults' | 'idleWork' | 'repeatable' | 'recovery'> {
  readonly housekeeping: Housekeeping;
  readonly steps: readonly Step[];
  /** The plan without the requests of any case. */
  readonly base: ServicePlan;
  readonly memory: ProcessMemory;
  readonly hasBudget: () => boolean;
  readonly isCovered: (schedule: ServiceSchedule) => boolean;
  readonly isKnown: (run: ServiceRun, plan: ServicePlan) => boolean;
  readonly onEvent: (event: SearchEvent, search: Search) => void;
  /** Lists, as a clause, something that the case skipped. */
  readonly ignore: (reason: string) => void;
}

export class CaseSearch {
  /** The processes remember earlier schedules, so only a search that restarts them covers the case. */
  needsRestarts = false;
  search: Search | undefined;
  /** Each schedule gets fresh processes. */
  readonly restarts: boolean;
  private readonly subject: ScanCase;
  private readonly plan: ServicePlan;
  private readonly context: CaseContext;
  private quota = 0;

  constructor(subject: ScanCase, context: CaseContext, restarts: boolean) {
    this.subject = subject;
    this.plan = planOfCase(context.base, context.steps, subject);
    this.context = context;
    this.restarts = restarts;
  }

  /** Runs up to `quota` schedules after the serial orders, and returns whether none is left. */
  async visit(explorer: Explorer, quota: number): Promise<boolean> {
    this.quota = quota;
    if (this.search === undefined) this.search = await this.begin(explorer);
    else await this.returnTo(explorer, this.search);
    await this.search.explore(explorer);
    return this.search.record.level(1).isExhausted;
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
    const unmet = plan.actions.length > 1 ? interleavingRequirements(plan, record).filter(({ isMet }) => !isMet) : [];
    return [
      ...incomplete,
      ...(record.unconfirmed.size > 0
        ? [{ code: 'search/unconfirmed', message: 'a violation did not repeat on fresh processes' } as const]
        : []),
      ...unmet.map(({ code, missing, remedy }) => ({ code, message: `${missing}: ${remedy}` })),
    ];
  }

  private async returnTo(explorer: Explorer, { plan, runner, orders }: Search): Promise<void> {
    explorer.switchPlan(plan);
    // These processes may not have handled the requests yet, and a new snapshot needs its own serial run.
    if (!this.restarts) await runner.attempt(explorer, itemAt(orders, 0));
  }

  private async begin(explorer: Explorer): Promise<Search> {
    if (!this.restarts) await this.examineSetup(explorer);
    const search = await this.openSearch(explorer);
    const first = await search.runFirst(explorer);
    if (first.violation !== undefined)
      throw this.mayBeMemory('the outside calls of the request vary without any fault');
    if (first.pending !== undefined) throw new Undecided(incompleteCode(first), `without any race, ${first.pending}`);
    const runs = await search.runSerialOrders(explorer, first);
    if (!runs?.length) throw this.mayBeMemory('its serial order did not repeat');
    if (!this.restarts) await this.examineRequests(explorer, search, runs);
    this.requireRecordedBehavior(search.plan, runs);
    if (
      search.orders.length === 1 &&
      search.plan.actions.length > 1 &&
      !search.plan.hasOneReplica &&
      !hasSucceeded(itemAt(runs, 0), 'B')
    ) {
      const mirrored = await search.runner.attempt(explorer, { order: ['B', 'A'], deviations: [] });
      if (!hasSucceeded(mirrored, 'B'))
        throw new Undecided(
          'action/replica_failed',
          'the request failed on a second process; if only one is deployed, set replicas: 1',
        );
    }
    return search;
  }

  private async openSearch(explorer: Explorer): Promise<Search> {
    const { plan, subject, context } = this;
    if (subject.kind === 'crash') return this.open(explorer, plan, { faults: ['kill'] });
    const search = this.open(explorer, plan);
    const alone = (count: number): Promise<ServiceRun> =>
      search.runner.attempt(explorer, { ...ALONE, requestCounts: { A: count, B: 0 } }, { horizonMs: QUIET_MS_MAX });
    if (subject.kind === 'limit') {
      const responses = (await alone(REPEATS_MAX)).outcome?.responses ?? [];
      const successes = responses.findIndex(
        ({ isOk, writes }, index) => !isOk || (index > 1 && writes.length < itemAt(responses, index - 1).writes.length),
      );
      if (successes < 2) throw new Inapplicable();
      // A limit in the memory of a process would refuse the requests of all later cases.
      if ((await alone(1)).responses.some(({ ok }) => !ok)) {
        explorer.discardProcesses();
        throw new Inapplicable('each process keeps its own limit');
      }
      return this.open(explorer, {
        ...plan,
        prelude: Array.from({ length: successes - 1 }, () => ({ ...subject.first.request, save: {} })),
      });
    }
    if (subject.kind !== 'effects') return search;
    const once = await alone(1);
    if (once.calls.length === 0 && subject.first.work.some(({ isStubCall }) => isStubCall))
      throw this.mayBeMemory('the request did not repeat its outside calls');
    const checks = effectChecks(once);
    if (checks.length === 0) throw new Inapplicable();
    const actions = plan.actions.slice(0, 1);
    const twice = await search.runner.attempt(
      explorer,
      { ...ALONE, order: ['A', 'B'], isSpaced: true },
      { horizonMs: QUIET_MS_MAX },
    );
    const isRetried = promisesIdempotency(actions, once, twice);
    if (!isRetried) context.ignore('the request promises no idempotency, so its client did not retry');
    return this.open(
      explorer,
      { ...plan, actions, checks, ...(isRetried && { retry: context.base.retry }) },
      { faults: context.faults, noteOf: (run) => noteOfEffect(run, once) },
    );
  }

  private open(explorer: Explorer, plan: ServicePlan, { faults = [], noteOf }: Partial<SearchOptions> = {}): Search {
    const { subject, context, restarts } = this;
    const hasScheduler = [...context.housekeeping.schedulers].some(
      (actor) => !(plan.suspendsWorkers && plan.workers.includes(actor)),
    );
    explorer.switchPlan(plan);
    const search: Search = new Search(plan, context.housekeeping, {
      faults,
      noteOf,
      idleWork: context.idleWork,
      repeatable: context.repeatable,
      recovery: context.recovery,
      skipsEquivalent: [subject.first, subject.second ?? subject.first].every(namesItsChanges),
      isSymmetric: subject.isSymmetric,
      depth: 'quick',
      skips: [
        ...(subject.hasTwoUsers ? [] : (['shared-replica'] as const)),
        ...(isRaceWithItself(subject) && hasScheduler ? [] : (['exact-clock'] as const)),
      ],
      hasBudget: () => this.search === undefined || (this.quota > 0 && context.hasBudget()),
      isWanted: (schedule) => schedule.deviations.some(isFault) === faults.length > 0 && !context.isCovered(schedule),
      isKnown: (run) => context.isKnown(run, plan),
      onMemory: (cold, warm) => {
        this.needsRestarts = true;
        for (const { operation, workIn } of requestsOf(subject))
          context.memory.compare(operation, workIn(cold), workIn(warm));
      },
      onEvent: (event) => {
        if (event.type === 'schedule' && event.candidate) this.quota -= 1;
        context.onEvent(event, search);
      },
    });
    if (restarts)
      search.emit({ type: 'restart', reason: 'the processes remember earlier schedules', isPermanent: true });
    return search;
  }

  /** The explorer must know which requests before the race need fresh processes. */
  private async examineSetup(explorer: Explorer): Promise<void> {
    const { steps, memory } = this.context;
    const { first, prelude } = this.subject;
    this.requireNoMemory();
    for (const step of [...steps.filter(({ number }) => number < first.number), ...prelude])
      await memory.examine(step, this.probeOn(explorer));
  }

  private async examineRequests(explorer: Explorer, search: Search, runs: readonly ServiceRun[]): Promise<void> {
    const { memory } = this.context;
    for (const [index, { step, workIn }] of requestsOf(this.subject).entries()) {
      if (index === 0 && !search.plan.prelude?.length) memory.observe(step, workIn(itemAt(runs, 0)));
      await memory.examine(step, this.probeOn(explorer), runs.map(workIn));
      this.requireNoMemory();
    }
    if (explorer.plan !== search.plan) await this.returnTo(explorer, search);
  }

  private probeOn(explorer: Explorer): Probe {
    const { base, steps, housekeeping } = this.context;
    return (step, needsFresh) => {
      explorer.switchPlan(planOfStep(base, steps, step));
      return explorer.run(ALONE, housekeeping, { needsFresh, horizonMs: step.request.waitMs ?? 0 });
    };
  }

  /** A search on used processes would not exercise a skipped write, and its serial runs would be wrong references. */
  private requireNoMemory(): void {
    const { requests, operations } = this.context.memory;
    if (requestsOf(this.subject).some(({ step, operation }) => requests.has(step.request) || operations.has(operation)))
      throw this.mayBeMemory('used processes skip a write of the request');
  }

  private requireRecordedBehavior({ prelude = [], actions }: ServicePlan, runs: readonly ServiceRun[]): void {
    const { first, second } = this.subject;
    const run = itemAt(runs, 0);
    const hasWritten = effectsOf(exchangesOf(run.events)).some(({ isSignificant }) => isSignificant);
    // The prelude may have taken what the first request needs.
    if (prelude.length === 0 && (!hasSucceeded(run, 'A') || (!hasWritten && effectsOf(first.work).length > 0)))
      throw this.mayBeMemory('the request did not behave as it did in the recording');
    if (actions.length > 1 && first !== second && !runs.some((each) => hasSucceeded(each, 'B')))
      throw new Inapplicable('the second request succeeded in no order');
  }

  private mayBeMemory(problem: string): Undecided {
    this.needsRestarts = !this.restarts;
    return new Undecided('search/diverged', problem);
  }
}

interface CaseRequest {
  readonly step: Step;
  readonly operation: string;
  /** Includes the work of the workers. */
  readonly workIn: (run: ServiceRun) => Exchange[];
}

function requestsOf({ kind, first, second = first, operations }: ScanCase): CaseRequest[] {
  const names = Object.values(operations).flat();
  const rivals = kind === 'job' ? [] : ['B', 'A'];
  return [first, second].slice(0, names.length).map((step, index) => ({
    step,
    operation: itemAt(names, index),
    workIn: ({ events }) => exchangesOf(events).filter(({ actor }) => actor !== rivals[index]),
  }));
}

/** False if a trigger, a cascade or a file may connect the request with another. */
function namesItsChanges({ work, delta, writesFiles }: Step): boolean {
  const named = effectsOf(work).flatMap(({ writes = [] }) => writes.map((name) => baseName(maskValues(name))));
  return !writesFiles && subjectsOf(delta).every((subject) => named.includes(baseName(maskValues(subject))));
}

function hasSucceeded({ responses }: ServiceRun, actor: string): boolean {
  return responses.some((each) => each.actor === actor && each.ok);
}
