/** Runs the likely schedules of one case. Unlike the search of a test, it continues after a violation. */
import type { RunOptions } from '../execution/execution.ts';
import type { ExploredRun, Explorer } from '../execution/explorer.ts';
import type { Housekeeping } from '../execution/housekeeping.ts';
import type { Cause } from '../findings/cause.ts';
import type { ServicePlan } from '../plans/service-plan.ts';
import { type DeviationKind, isFault, type ServiceRun, type ServiceSchedule } from '../schedule.ts';
import { STAGE, scheduleKey } from '../search/frontier.ts';
import { Planner } from '../search/planner.ts';
import { isPassed, Runner } from '../search/runner.ts';
import { SearchRecord } from '../search/search-record.ts';

/** Each confirmation restarts the processes, so a case ends after this many that failed. */
const DISMISSALS_MAX = 3;

/** The case has no result. The message is a clause. */
export class Undecided extends Error {}

export interface Evidence {
  readonly plan: ServicePlan;
  readonly run: ServiceRun;
  readonly needsTwoReplicas: boolean;
}

export interface CaseContext {
  readonly explorer: Explorer;
  readonly housekeeping: Housekeeping;
  /** The keys of the schedules that passed, also in earlier calls. */
  readonly covered: string[];
  /** Throws if the budget has ended. */
  readonly beforeSchedule: () => void;
  /** A known cause needs no confirmation. */
  readonly isKnown: (cause: Cause) => boolean;
  /** Lists, as a clause, something that the case skipped or did not count as a finding. */
  readonly ignore: (reason: string) => void;
  readonly report: (cause: Cause, evidence?: Evidence) => void;
}

export interface Oracle {
  /** A string is the reason why the violation is no finding. */
  readonly causeOf: (run: ServiceRun) => Cause | string;
  /** Repeats the run on fresh processes. */
  readonly confirm: (suspect: ExploredRun) => Promise<ServiceRun>;
}

export class CaseSearch {
  readonly plan: ServicePlan;
  readonly record: SearchRecord;
  readonly runner: Runner;
  readonly context: CaseContext;
  private readonly symptoms = new Set<string>();
  private dismissals = 0;

  constructor(plan: ServicePlan, context: CaseContext) {
    context.explorer.switchPlan(plan);
    this.plan = plan;
    this.context = context;
    this.record = new SearchRecord(plan, 'quick');
    this.runner = new Runner(plan, this.record);
    this.runner.housekeeping = context.housekeeping;
  }

  attempt(
    schedule: ServiceSchedule,
    options: Partial<RunOptions> & { needsFresh?: boolean } = {},
  ): Promise<ExploredRun> {
    return this.runner.attempt(this.context.explorer, schedule, { horizonMs: this.record.horizonMs, ...options });
  }

  /** With `faults`, only the schedules with one of them run. */
  async explore(serialRuns: readonly ServiceRun[], faults: readonly DeviationKind[], oracle: Oracle): Promise<void> {
    const { plan, record, context } = this;
    const planner = new Planner({ plan, faults, polls: context.housekeeping.polls }, serialRuns);
    for (const run of serialRuns) record.coverage.add(run);
    const queue = planner.initial([]).sort((a, b) => a.rank - b.rank);
    let problem: string | undefined;
    for (const candidate of queue) {
      const { schedule, stage } = candidate;
      const key = scheduleKey(schedule);
      const isWanted = stage === STAGE.likely && schedule.deviations.some(isFault) === faults.length > 0;
      if (!isWanted || context.covered.includes(key)) continue;
      context.beforeSchedule();
      let run = await this.attempt(schedule);
      // A process that was restarted may have been cold.
      if (run.violation === undefined && !isPassed(run)) run = await this.attempt(schedule);
      if (run.violation !== undefined) problem = (await this.investigate(run, oracle)) ?? problem;
      else if (!isPassed(run))
        problem = run.pending ?? 'the service sent other statements when a schedule was repeated';
      else {
        const children = planner.childrenOf(run, candidate, 1).filter((child) => child.stage === STAGE.likely);
        queue.push(...children);
        if (children.length === 0) context.covered.push(key);
      }
    }
    if (problem !== undefined) throw new Undecided(problem);
  }

  /** Returns a clause if the violation was neither confirmed nor refuted. */
  private async investigate(suspect: ExploredRun, { causeOf, confirm }: Oracle): Promise<string | undefined> {
    const { plan, context, symptoms } = this;
    const cause = causeOf(suspect);
    if (typeof cause === 'string') context.ignore(cause);
    if (typeof cause === 'string' || cause.symptoms.some((symptom) => symptoms.has(symptom))) return undefined;
    if (context.isKnown(cause)) context.report(cause);
    else {
      const run = await confirm(suspect);
      const confirmed = run.violation && causeOf(run);
      if (typeof confirmed !== 'object' || confirmed.kind !== cause.kind) {
        const problem = 'a violation did not repeat on fresh processes';
        if (++this.dismissals >= DISMISSALS_MAX) throw new Undecided(problem);
        if (!isPassed(run)) return problem;
        context.ignore(problem);
        return undefined;
      }
      context.report(cause, { plan, run, needsTwoReplicas: await this.runner.needsTwoReplicas(context.explorer, run) });
    }
    for (const symptom of cause.symptoms) symptoms.add(symptom);
    return undefined;
  }
}
