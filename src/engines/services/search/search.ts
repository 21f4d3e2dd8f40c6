/**
 * The one search of tests, scans and upgrades. It runs a frontier of schedules through an oracle, and adds their
 * descendants. Testbeds take schedules from one sequence, and the earliest failure in it wins, so the result does not
 * depend on their number.
 */

import { itemAt } from '../../../kernel/invariant.ts';
import { A_DAY, type JudgedRun, Runner, type RunnerOptions } from '../execution/confirmation/runner.ts';
import type { Executor } from '../execution/executor.ts';
import { QUIET_MS_MAX } from '../execution/time/progress.ts';
import { subjectOf } from '../model/outcome.ts';
import { isPassed, RACE_ERRORS, type ServiceRun, type ServiceSchedule, topologyFaultOf } from '../model/schedule.ts';
import type { Check, ServicePlan } from '../model/service-plan.ts';
import { differencesOf } from '../model/violation.ts';
import type { Oracle } from '../oracles/oracle.ts';
import type { Equivalence } from './equivalence.ts';
import type { Emit, SearchEvent } from './events.ts';
import { type Candidate, STAGE, scheduleKey } from './frontier.ts';
import type { Planner } from './planner.ts';
import { SearchRecord } from './search-record.ts';

const COST_MAX = 2;
/** The key of the confirmations in a search that ends at its first finding. No schedule begins during one. */
const ENDS_SEARCH = '';

export interface SearchOptions
  extends Pick<RunnerOptions, 'merging' | 'needsExactClock' | 'isFirstUse' | 'spare' | 'expectedWork'> {
  /** `quick` stops after the likely schedules. */
  readonly depth: 'quick' | 'full';
  /** Whether another schedule with this many deviations may start. */
  readonly hasBudget: (deviations: number, started: number) => boolean;
  readonly onEvent: (event: SearchEvent, record: SearchRecord) => void;
  /** Selects the schedules to run. */
  readonly isWanted?: (schedule: ServiceSchedule) => boolean;
  /** Such a schedule precedes the others of its generation. */
  readonly isPreferred?: ((schedule: ServiceSchedule) => boolean) | undefined;
  /** Makes the search continue after a finding. A known violation is not confirmed. */
  readonly isKnown?: (run: ServiceRun) => boolean;
  /** Such a violation fails nothing, so its schedule runs again and continues past it. */
  readonly isTolerated?: (run: ServiceRun) => boolean;
  /** Precedes `isKnown`, both before and after the confirmation. */
  readonly onViolation?: ((run: ServiceRun, plan: ServicePlan) => Promise<void>) | undefined;
  /** Makes a violation count as a pass. It is asked before the confirmation, and again after it. */
  readonly excuses?: ((run: ServiceRun, plan: ServicePlan, isConfirmed: boolean) => boolean) | undefined;
  /** Another testbed is confirming a similar violation. Returns true if this search has ended its budget instead of waiting. */
  readonly postpone?: () => boolean;
}

export class Search<Judge extends Oracle = Oracle, Options extends SearchOptions = SearchOptions> {
  readonly plan: ServicePlan;
  readonly record: SearchRecord;
  readonly runner: Runner;
  planner: Pick<Planner, 'childrenOf'> | undefined;
  protected readonly oracle: Judge;
  protected readonly options: Options;
  protected equivalence: Equivalence | undefined;
  protected started = 0;
  /** The path of each order that is searched again. */
  private readonly replacements = new Map<string, string>();

  constructor(plan: ServicePlan, createOracle: (emit: Emit) => Judge, options: Options) {
    this.plan = plan;
    this.options = options;
    this.record = new SearchRecord(plan, options.depth);
    this.oracle = createOracle(this.emit);
    // A periodic job may complete a killed request hours later.
    const horizonOf = (schedule: ServiceSchedule): number =>
      plan.isAtomic || topologyFaultOf(schedule) === 'stop' ? QUIET_MS_MAX : this.record.horizonMs;
    this.runner = new Runner({ ...options, plan, oracle: this.oracle, emit: this.emit, horizonOf });
  }

  readonly emit: Emit = (event) => {
    this.record.apply(event);
    this.options.onEvent(event, this.record);
  };

  add(candidates: readonly Candidate[]): void {
    for (const candidate of candidates.filter(this.isWanted)) this.record.frontier.add(candidate);
  }

  /** Runs the frontier until it is empty or the budget ends. Another call continues it. */
  async explore(first: Executor, others: readonly Promise<Executor | undefined>[] = []): Promise<void> {
    const { record, options } = this;
    const { frontier } = record;
    const mayStart = (candidate: Candidate | undefined): boolean =>
      candidate !== undefined &&
      (record.failure === undefined || options.isKnown !== undefined) &&
      options.hasBudget(candidate.cost, this.started);
    for (;;) {
      this.removeEquivalent();
      if (frontier.count(record.lastStage) === 0) this.emit({ type: 'exhausted', cost: 1 });
      const queue = frontier.generation(options.depth === 'quick' ? STAGE.likely : STAGE.beyond).reverse();
      const { isPreferred } = options;
      if (isPreferred) queue.sort((a, b) => Number(isPreferred(a.schedule)) - Number(isPreferred(b.schedule)));
      if (!mayStart(queue.at(-1))) break;
      const work = async (executor: Executor | undefined): Promise<undefined> => {
        while (executor !== undefined) {
          await executor.context.confirmations.ended(ENDS_SEARCH);
          if (!mayStart(queue.at(-1))) return;
          await this.runCandidate(executor, itemAt(queue.splice(-1), 0));
        }
      };
      const main = work(first);
      await Promise.all([main, ...others.map(async (other) => work(await Promise.race([other, main])))]);
    }
    if (frontier.count(STAGE.beyond) === 0 && !frontier.isTruncated) this.emit({ type: 'exhausted', cost: 2 });
  }

  /** Emits a confirmed violation as a finding. */
  async report(_executor: Executor, run: ServiceRun): Promise<void> {
    this.emit({ type: 'finding', run, serialResults: undefined });
  }

  protected readonly isWanted = ({ schedule }: Candidate): boolean => this.options.isWanted?.(schedule) ?? true;

  private async runCandidate(executor: Executor, candidate: Candidate): Promise<void> {
    const { record, runner } = this;
    const { isKnown } = this.options;
    const { schedule } = candidate;
    if (this.equivalence?.covers(schedule)) return record.frontier.remove(candidate);
    const index = this.started++;
    const decided = await runner.decide(executor, schedule, {
      purpose: 'schedule',
      isReplaceable: ![...this.replacements.values()].some((path) => candidate.path.startsWith(path)),
      ...(schedule.deviations.length === 0 && A_DAY),
    });
    const run = await this.screen(decided, false);
    const { violation } = run;
    if (violation === undefined || isKnown?.(run)) return this.conclude(executor, candidate, index, run);
    const { confirmations } = executor.context;
    const subjects = new Set(differencesOf(violation).map(subjectOf));
    const key = isKnown ? [violation.kind, violation.check, ...subjects].join() : ENDS_SEARCH;
    if (confirmations.isTaken(key) && this.options.postpone?.()) return;
    return confirmations.take(key, async () => {
      if (isKnown === undefined && (record.failure?.index ?? index) < index) return;
      const confirmed = isKnown?.(run) ? run : await this.screen(await runner.confirm(executor, run), true);
      await this.conclude(executor, candidate, index, confirmed);
    });
  }

  private async screen(run: JudgedRun, isConfirmed: boolean): Promise<JudgedRun> {
    if (run.violation === undefined) return run;
    await this.options.onViolation?.(run, this.plan);
    return this.options.excuses?.(run, this.plan, isConfirmed) ? { ...run, violation: undefined } : run;
  }

  private async conclude(executor: Executor, candidate: Candidate, index: number, run: JudgedRun): Promise<void> {
    const { record, options, planner } = this;
    const { frontier } = record;
    if (run.violation !== undefined && options.isKnown !== undefined) {
      if (!options.isKnown(run)) await this.report(executor, run);
      // A recurrence is not confirmed, so it must not come from a provisional run.
      else if (options.isFirstUse || !this.runner.isProvisional(executor)) this.emit({ type: 'recurrence', run });
    }
    frontier.remove(candidate);
    if (run.replacement) return this.replace(candidate, run.replacement);
    if (run.pending === undefined && run.missed.length === 0) this.equivalence?.add(run);
    frontier.isTruncated ||= options.depth === 'quick' || !options.hasBudget(COST_MAX, this.started);
    const costMax = frontier.isTruncated ? Math.max(1, candidate.cost) : COST_MAX;
    const branches =
      planner && isPassed(run) && run.missed.length === 0 ? planner.childrenOf(run, candidate, costMax) : [];
    const children = [...branches, ...this.continuationOf(candidate, run)];
    this.add(children);
    const isLeaf = children.every(({ stage }) => stage > record.lastStage);
    this.emit({ type: 'schedule', run, cost: candidate.cost, index, candidate, isLeaf });
  }

  /** A known bug must not hide another one in the same schedule. */
  private continuationOf(candidate: Candidate, run: JudgedRun): Candidate[] {
    const { checks } = this.plan;
    if (run.stoppedBy === undefined || (run.violation !== undefined && !this.options.isTolerated?.(run))) return [];
    const waived = [...(candidate.schedule.waived ?? []), run.stoppedBy];
    // One call cannot be both lost and duplicated.
    const topicOf = (check: Check): string | undefined => ('endpoint' in check ? check.endpoint : check.name);
    const settled = checks.filter(({ name }) => waived.includes(name)).map(topicOf);
    const hasOtherOracle =
      run.stoppedBy === RACE_ERRORS ? checks.length === 0 : checks.some((each) => !settled.includes(topicOf(each)));
    return hasOtherOracle ? [{ ...candidate, schedule: { ...candidate.schedule, waived } }] : [];
  }

  private removeEquivalent(): void {
    const { frontier } = this.record;
    for (const candidate of this.equivalence ? frontier.list(STAGE.likely) : [])
      if (this.equivalence?.covers(candidate.schedule)) frontier.remove(candidate);
  }

  private replace({ stage, path }: Candidate, order: ServiceSchedule): void {
    const key = JSON.stringify([scheduleKey(order), order.isExact]);
    if (stage === STAGE.beyond) this.record.frontier.isTruncated = true;
    else if (!this.replacements.has(key)) {
      this.replacements.set(key, path);
      this.record.frontier.add({ schedule: order, cost: 0, stage, rank: 0, path });
    }
  }
}
