/**
 * Searches the schedules of a service breadth first: the serial orders, then every schedule with one deviation, then those
 * with two. The first failure is therefore already small. Testbeds take schedules from one sequence, and the earliest
 * failure in it wins, so the result does not depend on their number.
 */
import { FailureError } from '../../../../../kernel/failure.ts';
import { itemAt } from '../../../../../kernel/invariant.ts';
import { Inconclusive, type Testbeds } from '../../../../../kernel/testbed.ts';
import { findObstacle } from '../checks/requirements.ts';
import { SerialOutcomes } from '../checks/serial-outcomes.ts';
import { type ExploredRun, Explorer } from '../execution/explorer.ts';
import {
  type DeviationKind,
  exchangesOf,
  hasDiverged,
  type Outcome,
  type ServiceRun,
  type ServiceSchedule,
} from '../schedule.ts';
import type { ServicePlan } from '../service-plan.ts';
import { extensions, serialOrders } from './deviations.ts';
import { SearchRecord } from './search-record.ts';

const DEVIATIONS_MAX = 2;
/** Most failures come early, and starting more testbeds would only delay them. */
const HEAD_START_MS = 1_000;
const FRESH_ATTEMPTS = 2;
/** Processes are no longer reused after this many results that fresh ones contradicted. */
const CONTRADICTIONS_MAX = 3;

export interface SearchOptions {
  readonly kinds: readonly DeviationKind[];
  /** Replaces the search, and runs `runs` times. */
  readonly scenario: ServiceSchedule | undefined;
  readonly runs: number;
  readonly threads: number;
  /** Whether another schedule with this many deviations may start. */
  readonly hasBudget: (deviations: number, started: number) => boolean;
  readonly sleep: (ms: number) => Promise<void>;
  readonly onProgress: (record: SearchRecord) => void;
}

export async function searchService(
  plan: ServicePlan,
  testbeds: Testbeds,
  options: SearchOptions,
): Promise<SearchRecord> {
  const search = new Search(plan, testbeds, options);
  try {
    await search.run();
  } catch (error) {
    if (!(error instanceof Inconclusive)) throw error;
    search.record.obstacle = error.message;
  }
  return search.record;
}

class Search {
  readonly record = new SearchRecord();
  private readonly plan: ServicePlan;
  private readonly testbeds: Testbeds;
  private readonly options: SearchOptions;
  private others: readonly Promise<Explorer | undefined>[] = [];
  private started = 0;

  constructor(plan: ServicePlan, testbeds: Testbeds, options: SearchOptions) {
    this.plan = plan;
    this.testbeds = testbeds;
    this.options = options;
  }

  async run(): Promise<void> {
    const { plan, record } = this;
    const { kinds, scenario, threads } = this.options;
    const explorer = await this.open();
    const orders = serialOrders(plan.actions).map((order) => ({ order, deviations: [] }));
    const first = await explorer.run(itemAt(orders, 0), { isInspected: true });
    record.shown = first;
    record.obstacle = findObstacle(plan, first, explorer.testbed.demandsTls());
    if (record.obstacle !== undefined) return;
    if (scenario === undefined && first.violation === undefined)
      record.reusesProcesses = effectsOf(await explorer.run(first.schedule)) === effectsOf(first);
    if (plan.checks.length === 0) await this.learnSerialOutcomes(explorer, orders);
    if (scenario !== undefined) return this.replay(explorer, scenario);
    let runs = await this.runLevel(explorer, orders.values(), 0, first);
    for (
      let level = 1;
      level <= DEVIATIONS_MAX && record.failure === undefined && record.levels[level - 1]?.isExhausted;
      level++
    ) {
      if (level === 1) {
        record.planned = runs.length + [...extensions(runs, kinds, plan.actions)].length;
        this.others = Array.from({ length: threads - 1 }, () => this.openAdditional());
      }
      runs = await this.runLevel(explorer, extensions(runs, kinds, plan.actions), level);
    }
  }

  private async open(): Promise<Explorer> {
    return Explorer.open(this.plan, await this.testbeds.open(), this.options.sleep);
  }

  /** A service with a fixed port or lock file cannot run twice, and then the first testbed does all the work. */
  private openAdditional(): Promise<Explorer | undefined> {
    const opening = this.options
      .sleep(HEAD_START_MS)
      .then(() => this.open())
      .catch((error: unknown) => {
        if (error instanceof FailureError || error instanceof Inconclusive) return undefined;
        throw error;
      });
    // The search may end before it awaits this testbed.
    opening.catch(() => {});
    return opening;
  }

  private async learnSerialOutcomes(explorer: Explorer, orders: readonly ServiceSchedule[]): Promise<void> {
    const outcomesOf = async (schedules: readonly ServiceSchedule[], needsFresh: boolean): Promise<Outcome[]> => {
      const outcomes: Outcome[] = [];
      for (const schedule of schedules) {
        const { outcome, pending } = await explorer.run(schedule, { needsFresh });
        if (outcome === undefined) throw new Inconclusive(`A serial order did not finish: ${pending}.`);
        outcomes.push(outcome);
      }
      return outcomes;
    };
    const spaced = orders.map((order) => ({ ...order, isSpaced: true as const }));
    const outcomes = await outcomesOf([...orders, ...spaced], !this.record.reusesProcesses);
    this.record.serial = new SerialOutcomes(outcomes, await outcomesOf(orders, true));
  }

  private async replay(explorer: Explorer, scenario: ServiceSchedule): Promise<void> {
    const { record, options } = this;
    record.planned = options.runs;
    record.reusesProcesses = false;
    for (let index = 0; index < options.runs; index++) {
      const run = this.judge(await explorer.run(scenario, { needsFresh: true, isInspected: true }));
      record.shown = run;
      record.add(run, 0, index);
      options.onProgress(record);
    }
    record.level(0).isExhausted = true;
  }

  /** Returns the runs that the next level extends. `known` is a run of the first schedule. */
  private async runLevel(
    first: Explorer,
    schedules: Iterator<ServiceSchedule>,
    level: number,
    known?: ExploredRun,
  ): Promise<ServiceRun[]> {
    const { record, options } = this;
    const runs = new Map<number, ServiceRun>();
    let next = schedules.next();
    const work = async (explorer: Explorer | undefined): Promise<undefined> => {
      while (
        explorer !== undefined &&
        !next.done &&
        record.failure === undefined &&
        options.hasBudget(level, this.started)
      ) {
        const [schedule, index] = [next.value, this.started++];
        next = schedules.next();
        const attempt =
          known?.schedule === schedule ? known : await explorer.run(schedule, { needsFresh: !record.reusesProcesses });
        const run = await this.confirm(explorer, this.judge(attempt));
        record.add(run, level, index);
        if (level < DEVIATIONS_MAX && run.pending === undefined && !hasDiverged(run))
          runs.set(index, { ...run, log: [], outcome: undefined });
        options.onProgress(record);
      }
    };
    const main = work(first);
    await Promise.all([main, ...this.others.map(async (other) => work(await Promise.race([other, main])))]);
    record.level(level).isExhausted = next.done === true;
    return [...runs].sort(([a], [b]) => a - b).map(([, run]) => run);
  }

  /** Repeats a run that did not pass on fresh processes. A violation counts once it has happened twice. */
  private async confirm(explorer: Explorer, attempt: ExploredRun): Promise<ServiceRun> {
    const { record } = this;
    const isPassed = (run: ServiceRun): boolean =>
      run.violation === undefined && run.pending === undefined && !hasDiverged(run);
    if (isPassed(attempt) || (attempt.isFresh && attempt.pending !== undefined)) return attempt;
    let suspect = attempt.violation && attempt;
    let run = attempt;
    for (let count = 0; count < FRESH_ATTEMPTS; count++) {
      if (suspect !== undefined) record.unconfirmed.add(suspect);
      run = this.judge(await explorer.run(attempt.schedule, { needsFresh: true }));
      if (run.violation !== undefined && suspect !== undefined) return run;
      suspect ??= run.violation && run;
      if (suspect === undefined && !hasDiverged(run)) break;
    }
    if (suspect?.isFresh) record.unconfirmed.add(suspect);
    else if (suspect !== undefined) {
      record.unconfirmed.delete(suspect);
      record.artifacts += 1;
      record.reusesProcesses &&= record.artifacts < CONTRADICTIONS_MAX;
    }
    return { ...run, violation: undefined };
  }

  private judge(run: ExploredRun): ExploredRun {
    const { outcome, schedule, pending } = run;
    if (outcome === undefined || pending !== undefined || schedule.deviations.length === 0) return run;
    return { ...run, violation: this.record.serial?.judge(outcome) };
  }
}

/** Reads are left out, because frameworks cache metadata after the first request. */
function effectsOf({ events, responses, violation, pending }: ServiceRun): string {
  const roundTrips = exchangesOf(events).filter(({ role, isSignificant }) => role === 'round-trip' && isSignificant);
  return JSON.stringify([
    roundTrips.filter(({ isRead }) => !isRead).map(({ actor, name }) => [actor, name]),
    [...new Set(roundTrips.map(({ actor, target }) => `${actor} ${target}`))].sort(),
    responses.map(({ status }) => status),
    violation?.check,
    pending,
  ]);
}
