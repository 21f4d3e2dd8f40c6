/**
 * Runs the cases of a recording, breadth first. A testbed moves forward through the recording cheaply, and back only by a
 * restart. The scan therefore works in passes, each in the order of the recording.
 */

import { FailureError } from '../../../kernel/failure.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import type { Reason } from '../../../kernel/services/reason-codes.ts';
import { Obstructed } from '../../../kernel/services/testbed.ts';
import { NO_EVIDENCE, withRun } from '../changes/case-evidence.ts';
import { TIER } from '../changes/change-bound.ts';
import { PreludeError } from '../execution/deployment/service-deployment.ts';
import type { Executor } from '../execution/executor.ts';
import { type Cause, causeOf, type Symptom } from '../findings/cause.ts';
import { broadIdsOf, covers } from '../findings/finding-id.ts';
import type { OtherFindings } from '../findings/other-findings.ts';
import { type DeviationKind, isFault, isPassed, type ServiceRun, type ServiceSchedule } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import type { SharedVariation } from '../oracles/serial-outcomes.ts';
import { digestOf, isRaceWithItself, PASS, type ScanCase } from '../plans/cases.ts';
import type { SearchEvent } from '../search/events.ts';
import { scheduleKey } from '../search/frontier.ts';
import { type CaseContext, CaseSearch, Inapplicable, Undecided } from './case-search.ts';
import { raceOf } from './race-identity.ts';
import {
  applyScanEvent,
  type BaseAnswer,
  type BaselineEntry,
  baselineOf,
  emptyProgress,
  isKnown,
  type ScanEvent,
  type ScanProgress,
  type Sighting,
} from './scan-record.ts';

/** The schedules of a visit. Most races show in the first two, and no case gets its tenth before `rest`. */
const QUOTA = { best: 2, further: 7 };

export interface Evidence {
  readonly plan: ServicePlan;
  readonly run: ServiceRun;
  readonly serialResults: ServicePlan['serialResults'];
}

/** The questions of a scan of a change. */
export interface ChangeOracle {
  /** Is asked before each visit to a case. */
  isRequired(subject: ScanCase, executor: Executor): Promise<boolean>;
  /** Undefined if the base revision cannot answer. `schedule` has shown the symptom in the work tree. */
  occursInBase(subject: ScanCase, entry: BaselineEntry, schedule?: ServiceSchedule): Promise<BaseAnswer | undefined>;
  describeViolation(run: ServiceRun, plan: ServicePlan): string;
}

export interface ScanOptions<Details>
  extends Pick<CaseContext, 'plan' | 'steps' | 'faults' | 'hasBudget' | 'isPreferred'> {
  readonly cases: readonly ScanCase[];
  readonly accepted: readonly string[];
  /** The scan collects the violations of a base revision, none of which fails it. */
  readonly isBaseline?: boolean;
  readonly change?: ChangeOracle | undefined;
  /** The progress keeps the evidence of such a case. */
  readonly needsEvidence?: ((subject: ScanCase) => boolean) | undefined;
  /** The scan verifies one finding, and reports no other. */
  readonly others?: OtherFindings | undefined;
  readonly resume: ScanProgress<Details> | undefined;
  readonly describe: (cause: Cause, evidence: Evidence, caseName: string) => Details;
  readonly onEvent: (event: ScanEvent<Details>) => void;
}

interface Task {
  readonly index: number;
  readonly pass: number;
  readonly search: CaseSearch;
}

export class Scan<Details> {
  readonly progress: ScanProgress<Details>;
  private readonly options: ScanOptions<Details>;
  private readonly tasks: Task[];
  private readonly sharedVariation: SharedVariation = new Map();
  private readonly lateWrites: CaseContext['lateWrites'] = new Map();
  private hasFailed = false;

  constructor(options: ScanOptions<Details>) {
    const { cases, resume } = options;
    const planDigest = digestOf(cases);
    this.options = options;
    this.progress =
      resume?.planDigest === planDigest
        ? resume
        : emptyProgress(
            planDigest,
            cases.map(({ name }) => name),
          );
    if (options.change) this.progress.baseline ??= [];
    const open = [...cases.keys()].filter((index) => !this.progress.finished.includes(index));
    this.tasks = open.map((index) => this.taskOf(index));
  }

  /** Several testbeds may work at once. Each returns when it finds no task or the budget ends. */
  async work(executor: Executor): Promise<void> {
    const { tasks, options } = this;
    const caseOf = ({ index }: Task): ScanCase => itemAt(options.cases, index);
    const byPriority = (a: Task, b: Task): number =>
      (caseOf(a).tier ?? 0) - (caseOf(b).tier ?? 0) ||
      a.pass - b.pass ||
      caseOf(a).first.number - caseOf(b).first.number;
    while (this.hasBudget()) {
      const task = tasks.sort(byPriority).shift();
      if (task === undefined) break;
      await this.visit(executor, task).catch((error: unknown) => {
        this.hasFailed = true;
        throw error;
      });
    }
    // An earlier call may have ended before the base had answered.
    for (const entry of this.progress.baseline ?? []) await this.askBase(entry);
  }

  /** The entry precedes the search of the base, so that a report in the meantime shows the violation. */
  private entryOf(cause: Cause & Sighting, index: number, run: ServiceRun, plan: ServicePlan): BaselineEntry {
    const { symptom, race, subject } = cause;
    const known = baselineOf(this.progress, cause);
    if (known !== undefined) return known;
    const faults: DeviationKind[] = run.schedule.deviations.filter(isFault).map(({ kind }) => kind);
    const pending = { subject, text: this.options.change?.describeViolation(run, plan) ?? '' };
    const entry = { symptom, race, index, faults, pending };
    this.progress.baseline?.push(entry);
    return entry;
  }

  private async askBase(entry: BaselineEntry, schedule?: ServiceSchedule): Promise<void> {
    const { change, cases } = this.options;
    if (entry.occurs !== undefined) return;
    const answer = await change?.occursInBase(itemAt(cases, entry.index), entry, schedule);
    if (entry.occurs === undefined) Object.assign(entry, answer);
  }

  private causeOf(run: ServiceRun, plan: ServicePlan, { operations }: ScanCase): Cause & Sighting {
    const { change, isBaseline } = this.options;
    return { ...causeOf(run, plan, operations), ...((change ?? isBaseline) && { race: raceOf(run) }) };
  }

  private readonly hasBudget = (): boolean => !this.hasFailed && this.options.hasBudget();

  private async visit(executor: Executor, task: Task): Promise<void> {
    const { index, pass, search } = task;
    const subject = itemAt(this.options.cases, index);
    if ((await this.options.change?.isRequired(subject, executor)) === false)
      return this.emit({ type: 'finished', index, record: undefined, isApplicable: false });
    const isCostly = (): boolean => executor.isCostly([...subject.first.work, ...(subject.second?.work ?? [])]);
    // A race with itself has a single serial order, which makes it the cheapest of the costly cases.
    if (pass < PASS.costlyBest && !isRaceWithItself(subject) && isCostly())
      return void this.tasks.push({ ...task, pass: PASS.costlyBest });
    const quota = pass >= PASS.rest ? Infinity : pass === PASS.likely || isCostly() ? QUOTA.best : QUOTA.further;
    let [problems, isApplicable]: [Reason[], boolean] = [[], true];
    try {
      if (!(await search.visit(executor, quota, pass === PASS.costlyRest))) {
        if (isCostly() || pass >= PASS.rest) return void this.tasks.push({ ...task, pass: PASS.costlyRest });
        // Further violations of one case mostly have the same cause.
        const isPromising = pass === PASS.likely && search.search?.record.failure === undefined;
        return void this.tasks.push({ ...task, pass: isPromising ? PASS.other : PASS.rest });
      }
      problems = search.problems();
    } catch (error) {
      if (error instanceof PreludeError || error instanceof Inapplicable) {
        const reason =
          error instanceof PreludeError
            ? 'the requests that prepare the second one fail without the first'
            : error.message;
        if (reason !== '') this.emit({ type: 'ignored', index, reason });
        isApplicable = false;
      } else if (error instanceof Undecided || error instanceof Obstructed) problems = [error];
      else if (error instanceof FailureError) problems = [{ code: 'scan/case_failed', message: error.failure.message }];
      else throw error;
    }
    const record = search.search?.record;
    const repetition = search.search?.successor(executor);
    if (repetition) return void this.tasks.push({ ...this.taskOf(index, repetition), pass: PASS.costlyRest });
    for (const reason of problems) this.emit({ type: 'undecided', index, reason });
    if (record?.comparisons.skipped)
      this.emit({
        type: 'ignored',
        index,
        reason: 'an interleaving with a refusal had no serial order to compare with',
      });
    if (record?.artifacts)
      this.emit({ type: 'ignored', index, reason: 'a violation did not repeat on fresh processes' });
    return this.emit({ type: 'finished', index, record, isApplicable });
  }

  private taskOf(index: number, repetition?: CaseContext['repetition']): Task {
    const { options, progress } = this;
    const subject = itemAt(options.cases, index);
    // A schedule that passed in one search of the case does not count for another.
    const keyOf = (schedule: ServiceSchedule): string => `${scheduleKey(schedule)} ${repetition !== undefined}`;
    const context: CaseContext = {
      ...options,
      repetition,
      sharedVariation: this.sharedVariation,
      lateWrites: this.lateWrites,
      hasBudget: this.hasBudget,
      isCovered: (schedule) => progress.covered.includes(`${index} ${keyOf(schedule)}`),
      onViolation: async (run, plan) => {
        if (options.change === undefined) return;
        const cause = this.causeOf(run, plan, subject);
        // Other statements may give an accepted symptom a second cause.
        const mayBeNew = subject.tier === TIER.differing || this.acceptanceOf(cause, run, plan) === undefined;
        if (mayBeNew) await this.askBase(this.entryOf(cause, index, run, plan), run.schedule);
      },
      isKnown: (run, plan) => {
        const cause = this.causeOf(run, plan, subject);
        return this.isTolerated(cause, run, plan) || isKnown(progress, cause);
      },
      excuses: (run, plan, isConfirmed) => options.others?.claim(run, plan, subject.operations, isConfirmed) ?? false,
      failsScan: (run, plan) => !options.isBaseline && !this.isTolerated(this.causeOf(run, plan, subject), run, plan),
      onEvent: (event, plan) => this.onSearchEvent(index, event, plan, keyOf),
      ignore: (reason) => this.emit({ type: 'ignored', index, reason }),
    };
    return { index, pass: subject.pass, search: new CaseSearch(subject, context) };
  }

  private onSearchEvent(index: number, event: SearchEvent, plan: ServicePlan, keyOf: typeof scheduleKey): void {
    const subject = itemAt(this.options.cases, index);
    if (event.type === 'schedule' && this.options.needsEvidence?.(subject)) {
      const { evidence = {} } = this.progress;
      const own = withRun(evidence[index] ?? NO_EVIDENCE, event.run, plan, subject.operations);
      this.progress.evidence = { ...evidence, [index]: own };
    }
    if (event.type === 'schedule' && event.candidate !== undefined) {
      const { run, candidate, isLeaf } = event;
      const isDecided = isLeaf && (isPassed(run) || run.violation !== undefined);
      const hasFault = run.schedule.deviations.some((each) => isFault(each) && !run.missed.includes(each));
      this.emit({ type: 'schedule', index, hasFault, covers: isDecided ? keyOf(candidate.schedule) : undefined });
    }
    if (event.type !== 'finding' && event.type !== 'recurrence' && event.type !== 'note') return;
    const { run } = event;
    const cause = this.causeOf(run, plan, subject);
    const id = this.acceptanceOf(cause, run, plan);
    if (id !== undefined) this.emit({ type: 'accepted', index, cause, id });
    else if (event.type === 'note' && run.violation)
      this.emit({ type: 'note', index, cause, reason: event.reason, violation: run.violation });
    else if (this.options.change && baselineOf(this.progress, cause)?.occurs)
      this.emit({ type: 'existing', index, cause, text: this.options.change.describeViolation(run, plan) });
    else {
      const isNew = event.type === 'finding' && !isKnown(this.progress, cause);
      const described = isNew && { details: this.options.describe(cause, { ...event, plan }, subject.name) };
      this.emit({ type: 'violation', index, cause, ...described });
      const symptom = this.furtherSymptomOf(cause);
      if (symptom !== undefined) this.emit({ type: 'violation', index, cause: { ...cause, symptom } });
    }
  }

  /** Such a violation does not fail the scan, so it needs no confirmation. */
  private isTolerated(cause: Cause & Sighting, run: ServiceRun, plan: ServicePlan): boolean {
    return baselineOf(this.progress, cause)?.occurs === true || this.acceptanceOf(cause, run, plan) !== undefined;
  }

  /** An id that covers a race of the base does not accept a new race with the same symptom. That one gets this symptom too. */
  private furtherSymptomOf(sighting: Sighting): Symptom | undefined {
    const { occurs, hasSymptom } = baselineOf(this.progress, sighting) ?? {};
    const { symptom } = sighting;
    return hasSymptom && !occurs ? { ...symptom, details: [...symptom.details, 'another race'] } : undefined;
  }

  private acceptanceOf(cause: Cause & Sighting, run: ServiceRun, plan: ServicePlan): string | undefined {
    const { symptom, subject } = cause;
    const { accepted } = this.options;
    const further = this.furtherSymptomOf(cause);
    if (further !== undefined) return accepted.find((id) => covers(id, further));
    if (accepted.length === 0) return undefined;
    const broad = broadIdsOf(run, plan, symptom.kind);
    // A broad id also covers the later violations of its kind in the same case.
    const earlier = this.progress.accepted.find(
      (each) =>
        !covers(each.id, each.symptom) &&
        each.symptom.kind === symptom.kind &&
        each.symptom.operations.join() === symptom.operations.join() &&
        (symptom.kind === 'error' || (symptom.kind === 'race' && each.subject === subject)),
    );
    return accepted.find((id) => covers(id, symptom)) ?? accepted.find((id) => broad.includes(id)) ?? earlier?.id;
  }

  private emit(event: ScanEvent<Details>): void {
    applyScanEvent(this.progress, event);
    this.options.onEvent(event);
  }
}
