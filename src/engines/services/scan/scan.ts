/**
 * Runs the cases of a recording, breadth first. A testbed moves forward through the recording cheaply, and back only by a
 * restart. The scan therefore works in passes, each in the order of the recording.
 */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import type { Reason } from '../../../kernel/reason-codes.ts';
import { Obstructed } from '../../../kernel/testbed.ts';
import { type Explorer, PreludeError } from '../execution/explorer.ts';
import { WorkersAffected } from '../execution/idle-work.ts';
import type { Cause } from '../findings/cause.ts';
import { causeOf } from '../findings/cause.ts';
import { broadIdsOf, covers } from '../findings/finding-id.ts';
import type { ServiceRun, ServiceSchedule } from '../model/schedule.ts';
import { isFault } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { isRaceWithItself, PASS, type ScanCase } from '../plans/cases.ts';
import type { Step } from '../recording/step.ts';
import type { SearchEvent } from '../search/events.ts';
import { scheduleKey } from '../search/frontier.ts';
import { Recovery } from '../search/recovery.ts';
import { isPassed } from '../search/runner.ts';
import type { CaseContext } from './case-search.ts';
import { CaseSearch, Inapplicable, Undecided } from './case-search.ts';
import { ProcessMemory } from './process-memory.ts';
import type { ScanEvent, ScanProgress } from './scan-record.ts';
import { applyScanEvent, emptyProgress, isKnown } from './scan-record.ts';

/** The passes of the plan come first. Then follow the best schedules that need a restart, the rest, and the rest with restarts. */
const LATE_PASS = { bestRestarts: PASS.last + 1, rest: PASS.last + 2, restarts: PASS.last + 3 };
/** The schedules of a visit. Most races show in the first two, and no case gets its tenth before `rest`. */
const QUOTA = { best: 2, further: 7 };

export interface Evidence {
  readonly plan: ServicePlan;
  readonly run: ServiceRun;
  readonly needsTwoReplicas: boolean;
  readonly serialResults: ServicePlan['serialResults'];
}

export interface ScanOptions<Details> extends Pick<CaseContext, 'housekeeping' | 'idleWork' | 'faults' | 'hasBudget'> {
  /** The environment and the setup of the test file. */
  readonly plan: ServicePlan;
  readonly steps: readonly Step[];
  readonly cases: readonly ScanCase[];
  readonly accepted: readonly string[];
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
  /** The results of experiments that hold for every case. */
  private readonly shared: Pick<CaseContext, 'repeatable' | 'memory' | 'recovery'>;
  private readonly running = new Set<Task>();
  private hasFailed = false;

  constructor(options: ScanOptions<Details>) {
    const { cases, resume } = options;
    const planDigest = fingerprint(cases.map(({ first, name }) => [first.number, name]));
    this.options = options;
    this.shared = {
      repeatable: new Set(),
      memory: new ProcessMemory(options.plan.usage?.incidental),
      recovery: new Recovery(),
    };
    this.progress =
      resume?.planDigest === planDigest
        ? resume
        : emptyProgress(
            planDigest,
            cases.map(({ name }) => name),
          );
    const open = [...cases.keys()].filter((index) => !this.progress.finished.includes(index));
    this.tasks = open.map((index) => this.taskOf(index, this.needsWorkers(index) ? 'plain' : 'suspended'));
  }

  /** Several testbeds may work at once. Each returns when it finds no task or the budget ends. */
  async work(explorer: Explorer): Promise<void> {
    const { tasks, running, options } = this;
    const caseOf = ({ index }: Task): ScanCase => itemAt(options.cases, index);
    // Two kills of one operation have the same findings, and each would spend thousands of polls on confirming them.
    const mayStart = (task: Task): boolean =>
      ![...running].map(caseOf).some(({ kind, name }) => kind === 'crash' && name === caseOf(task).name);
    while (this.hasBudget()) {
      const task = tasks
        .sort((a, b) => a.pass - b.pass || caseOf(a).first.number - caseOf(b).first.number)
        .find(mayStart);
      if (task === undefined) return;
      tasks.splice(tasks.indexOf(task), 1);
      running.add(task);
      await this.visit(explorer, task).catch((error: unknown) => {
        this.hasFailed = true;
        throw error;
      });
      running.delete(task);
    }
  }

  private readonly hasBudget = (): boolean => !this.hasFailed && this.options.hasBudget();

  private async visit(explorer: Explorer, task: Task): Promise<void> {
    const { index, pass, search } = task;
    let [problems, isApplicable]: [Reason[], boolean] = [[], true];
    try {
      if (!(await search.visit(explorer, quotaOf(task)))) {
        if (search.restarts) return void this.tasks.push({ ...task, pass: LATE_PASS.restarts });
        // Further violations of one case mostly have the same cause.
        const isPromising = pass === PASS.likely && search.search?.record.failure === undefined;
        return void this.tasks.push({ ...task, pass: isPromising ? PASS.other : LATE_PASS.rest });
      }
      problems = search.problems();
    } catch (error) {
      if (error instanceof WorkersAffected) return this.visit(explorer, { ...this.taskOf(index, 'plain'), pass });
      if (error instanceof PreludeError || error instanceof Inapplicable) {
        const reason =
          error instanceof PreludeError
            ? 'the requests that prepare the second one fail without the first'
            : error.message;
        if (reason !== '' && !search.needsRestarts) this.emit({ type: 'ignored', index, reason });
        isApplicable = false;
      } else if (error instanceof Undecided) problems = [error];
      else if (error instanceof Obstructed)
        problems = [{ code: error.code, message: error.message.replace(/\.$/, '') }];
      else if (error instanceof FailureError) problems = [{ code: 'scan/case_failed', message: error.failure.message }];
      else throw error;
    }
    if (search.needsRestarts)
      return void this.tasks.push({ ...this.taskOf(index, 'restarts'), pass: this.restartPassOf(task) });
    const record = search.search?.record;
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

  /** A case that could not begin on used processes has not had its best schedules. A single serial order is the cheapest. */
  private restartPassOf({ index, pass, search }: Task): number {
    if (search.search !== undefined) return LATE_PASS.restarts;
    return isRaceWithItself(itemAt(this.options.cases, index)) ? pass : LATE_PASS.bestRestarts;
  }

  /** The data of an earlier request may lead a late job to tables that the idle workers never read. */
  private needsWorkers(index: number): boolean {
    const { idleWork, cases, steps } = this.options;
    const subject = itemAt(cases, index);
    const { kind, first, second = first, prelude } = subject;
    if (idleWork === undefined || kind === 'job' || kind === 'effects') return true;
    const relevant =
      isRaceWithItself(subject) || kind === 'crash'
        ? steps.filter(({ number }) => number <= first.number)
        : [first, ...prelude, second];
    return relevant.some(({ work, delta, writesFiles }) => writesFiles || idleWork.isAffectedBy(work, delta));
  }

  private taskOf(index: number, mode: 'suspended' | 'plain' | 'restarts'): Task {
    const { options, progress } = this;
    const subject = itemAt(options.cases, index);
    // A schedule that passed with a shortcut does not count for the search without it.
    const keyOf = (schedule: ServiceSchedule): string => `${scheduleKey(schedule)} ${mode}`;
    const base: ServicePlan = {
      ...options.plan,
      remembered: this.shared.memory.requests,
      ...(mode === 'suspended' && { suspendsWorkers: true }),
    };
    const context: CaseContext = {
      ...options,
      base,
      idleWork: base.suspendsWorkers && options.idleWork,
      ...this.shared,
      hasBudget: this.hasBudget,
      isCovered: (schedule) => progress.covered.includes(`${index} ${keyOf(schedule)}`),
      isKnown: (run, plan) => {
        const cause = causeOf(run, plan, subject.operations);
        return this.acceptanceOf(cause, run, plan) !== undefined || isKnown(progress, cause);
      },
      onEvent: (event, { plan }) => this.onSearchEvent(index, event, plan, keyOf),
      ignore: (reason) => this.emit({ type: 'ignored', index, reason }),
    };
    return {
      index,
      pass: subject.pass,
      search: new CaseSearch(subject, context, mode === 'restarts'),
    };
  }

  private onSearchEvent(index: number, event: SearchEvent, plan: ServicePlan, keyOf: typeof scheduleKey): void {
    const { name, operations } = itemAt(this.options.cases, index);
    if (event.type === 'schedule' && event.candidate !== undefined) {
      const { run, candidate, isLeaf } = event;
      const isDecided = isLeaf && (isPassed(run) || run.violation !== undefined);
      const hasFault = run.schedule.deviations.some((each) => isFault(each) && !run.missed.includes(each));
      this.emit({ type: 'schedule', index, hasFault, covers: isDecided ? keyOf(candidate.schedule) : undefined });
    }
    if (event.type !== 'finding' && event.type !== 'recurrence' && event.type !== 'note') return;
    const { run } = event;
    const cause = causeOf(run, plan, operations);
    const id = this.acceptanceOf(cause, run, plan);
    if (id !== undefined) this.emit({ type: 'accepted', index, cause, id });
    else if (event.type === 'note' && run.violation)
      this.emit({ type: 'note', index, cause, reason: event.reason, violation: run.violation });
    else if (event.type === 'finding' && !isKnown(this.progress, cause))
      this.emit({ type: 'violation', index, cause, details: this.options.describe(cause, { ...event, plan }, name) });
    else this.emit({ type: 'violation', index, cause });
  }

  private acceptanceOf({ symptom, subject }: Cause, run: ServiceRun, plan: ServicePlan): string | undefined {
    const { accepted } = this.options;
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

function quotaOf({ pass, search }: Task): number {
  if (pass >= LATE_PASS.rest) return Infinity;
  return pass === PASS.likely || search.restarts ? QUOTA.best : QUOTA.further;
}
