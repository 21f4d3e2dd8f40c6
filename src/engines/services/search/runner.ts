/** Runs one schedule, and applies the oracles to it. */

import { formatList } from '../../../kernel/format.ts';
import { Inconclusive, Obstructed } from '../../../kernel/testbed.ts';
import type { RunOptions } from '../execution/execution.ts';
import type { ExploredRun, Explorer } from '../execution/explorer.ts';
import type { Housekeeping } from '../execution/housekeeping.ts';
import { type IdleWork, WorkersAffected } from '../execution/idle-work.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import { movesWebhook } from '../model/deviations.ts';
import { subjectOf } from '../model/outcome.ts';
import type { ServiceRun, ServiceSchedule } from '../model/schedule.ts';
import { exchangesOf, hasDiverged, isFault, topologyFaultOf } from '../model/schedule.ts';
import type { SerialResult, ServicePlan } from '../model/service-plan.ts';
import type { Violation } from '../model/violation.ts';
import { differencesOf } from '../model/violation.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import type { NoteReason } from '../oracles/notes.ts';
import { noteOf } from '../oracles/notes.ts';
import { RaceErrors } from '../oracles/race-errors.ts';
import { measureResult, orderName } from '../oracles/remembered-results.ts';
import type { Sample } from '../oracles/serial-outcomes.ts';
import { SerialOutcomes } from '../oracles/serial-outcomes.ts';
import { markReads } from '../oracles/serial-reads.ts';
import { hasUnhandledStop, TopologyErrors } from '../oracles/topology-errors.ts';
import type { Emit } from './events.ts';
import { RareWrites } from './rare-writes.ts';
import type { Recovery } from './recovery.ts';
import type { SearchRecord } from './search-record.ts';
import type { Spare } from './spare.ts';

export type AttemptOptions = Partial<RunOptions> & {
  readonly needsFresh?: boolean;
  /** The failing run that this one should reproduce. */
  readonly suspect?: ServiceRun;
  /** An earlier confirmation has ruled out that the suspect failed by chance. */
  readonly isSuspectConfirmed?: boolean;
};

export interface RunnerContext {
  readonly plan: ServicePlan;
  readonly housekeeping: Housekeeping;
  readonly record: Readonly<SearchRecord>;
  readonly emit: Emit;
  /** Present if the plan suspends its workers. A run that needs them throws `WorkersAffected`. */
  readonly idleWork?: IdleWork | undefined;
  /** Lends a testbed whose processes are fresh, if there is one. */
  readonly spare?: Spare | undefined;
  /** Is shared between the searches of a scan. */
  readonly recovery?: Recovery | undefined;
  /** Classifies the violations of checks that the caller has generated. */
  readonly noteOf?: ((run: ServiceRun) => NoteReason | undefined) | undefined;
}

export class Runner {
  readonly context: RunnerContext;
  private readonly raceErrors: RaceErrors;
  private readonly topologyErrors: TopologyErrors;
  private readonly rareWrites: RareWrites;
  private readonly serial: SerialOutcomes;
  /** The latest run of each serial order. */
  private readonly serialRuns = new Map<string, ServiceRun>();

  constructor(context: RunnerContext) {
    this.context = context;
    this.raceErrors = new RaceErrors(context.plan);
    this.topologyErrors = new TopologyErrors(context.plan);
    this.rareWrites = new RareWrites(context.plan);
    this.serial = new SerialOutcomes(context.plan);
  }

  async attempt(explorer: Explorer, schedule: ServiceSchedule, options: AttemptOptions = {}): Promise<ExploredRun> {
    const { plan, emit } = this.context;
    const run = await this.execute(explorer, schedule, options);
    const isSerial = schedule.deviations.length === 0;
    if (isSerial) this.learn(run);
    const judged = isSerial ? run : await this.judge(explorer, run, options);
    if (await this.leavesMemory(explorer, run, options))
      explorer.discardProcesses('used processes skip a write of an earlier schedule');
    if (judged.violation === undefined) return judged;
    markReads(judged, [...this.serialRuns.values()], plan);
    const reason = plan.isStrict ? undefined : (noteOf(judged, plan) ?? this.context.noteOf?.(judged));
    if (reason === undefined) return judged;
    emit({ type: 'note', run: judged, reason });
    return { ...judged, violation: undefined };
  }

  /** Whether the serial runs since a mismatch have shown its values to be incidental. */
  async isExplained(explorer: Explorer, suspect: ExploredRun): Promise<boolean> {
    if (differencesOf(suspect.violation).length === 0) return false;
    return isPassed(await this.judge(explorer, { ...suspect, violation: undefined }));
  }

  /** Measures the fields of `template` in a serial order. */
  async measure(explorer: Explorer, order: ServiceSchedule, template: SerialResult): Promise<SerialResult> {
    const outcome = await this.serial.normalized(order, { run: (each) => this.attempt(explorer, each) });
    return outcome === undefined ? {} : measureResult(outcome, template);
  }

  private async execute(explorer: Explorer, schedule: ServiceSchedule, options: AttemptOptions): Promise<ExploredRun> {
    const { plan, record, housekeeping, emit } = this.context;
    const run = await explorer.run(schedule, housekeeping, {
      // A periodic job may complete a killed request hours later.
      horizonMs: plan.isAtomic || topologyFaultOf(schedule) === 'stop' ? QUIET_MS_MAX : record.horizonMs,
      ...options,
      needsFresh: options.needsFresh === true || schedule.isCold === true || record.restartReason !== undefined,
    });
    const obstacle = findEscapeObstacle(run.escapes);
    if (obstacle !== undefined) {
      emit({ type: 'obstacle', reason: obstacle, run });
      throw explorer.testbed.dismissObstacles?.()
        ? new Obstructed(obstacle.code, obstacle.message)
        : new Inconclusive(obstacle.code, obstacle.message);
    }
    if (!schedule.isExact) this.requireUnaffectedWorkers(explorer, run);
    if (run.restartReason !== undefined) emit({ type: 'restart', reason: run.restartReason, isPermanent: false });
    return run;
  }

  /** Whether the processes may skip a write of this run in a later schedule, or in a later case of a scan. */
  private async leavesMemory(explorer: Explorer, run: ExploredRun, options: AttemptOptions): Promise<boolean> {
    const { rareWrites, context } = this;
    const { schedule, pending } = run;
    // The next schedule has fresh processes anyway, so a repetition would show nothing.
    if (pending !== undefined) return false;
    if (schedule.isCold || context.record.restartReason !== undefined) return rareWrites.unverified(run).length > 0;
    if (!options.needsFresh) await rareWrites.examine(run, () => this.execute(explorer, schedule, options));
    return rareWrites.isRemembered(run);
  }

  private requireUnaffectedWorkers(explorer: Explorer, { events, outcome, pending }: ServiceRun): void {
    const { idleWork } = this.context;
    if (idleWork === undefined) return;
    const hasMessage = idleWork.hasMessage(explorer.testbed.held());
    // The message would reach the worker in a later schedule.
    if (hasMessage) explorer.discardProcesses();
    if (hasMessage || pending !== undefined || idleWork.isAffectedBy(exchangesOf(events), outcome))
      throw new WorkersAffected();
  }

  private learn(run: ExploredRun): void {
    const { schedule, pending } = run;
    const sample = this.sampleOf(run);
    this.rareWrites.learn(run);
    if (sample !== undefined && pending === undefined) this.serial.add(sample, hasBackgroundWork(run));
    if (schedule.requestCounts) return;
    this.raceErrors.learn(run);
    this.topologyErrors.learn(run);
    this.serialRuns.set(orderName(schedule), run);
  }

  private async judge(
    explorer: Explorer,
    run: ExploredRun,
    { suspect, isSuspectConfirmed }: AttemptOptions = {},
  ): Promise<ExploredRun> {
    const { plan, emit } = this.context;
    const { schedule, unanswered, realTimePrograms } = run;
    const failing = (violation: Violation): ExploredRun => ({ ...run, violation, pending: undefined });
    const failure = run.violation ?? this.raceErrors.judge(run) ?? this.topologyErrors.judge(run);
    if (failure !== undefined) return failing(failure);
    if (unanswered !== undefined && realTimePrograms.length === 0 && !schedule.deviations.some(isFault))
      return failing({ kind: 'hang', when: 'serial', actors: unanswered });
    const sample = this.sampleOf(run);
    if (sample === undefined || run.pending !== undefined) return run;
    const fault = topologyFaultOf(schedule);
    // An interrupted request may rightly be executed twice.
    if (fault === 'failover' || hasUnhandledStop(run)) return run;

    const comparison = await this.serial.judge(sample, {
      run: (each) => this.attempt(explorer, each),
      suspect: suspect?.outcome,
      isSuspectConfirmed,
    });
    const { mismatch, isUnrepeatable } = comparison ?? {};
    // Only the author of a test knows whether a stale cache is a bug. A scan reports it, so that it can be accepted.
    const isDoubtful = mismatch?.kind === 'expiring' && plan.usage === undefined && !plan.isStrict;
    emit({
      type: 'compared',
      comparison,
      doubtfulKeys: isDoubtful ? mismatch.differences.map(({ resource }) => resource) : [],
    });
    if (mismatch === undefined || isDoubtful || (fault === 'lag' && mismatch.kind === 'response')) return run;
    const subjects = formatList([...new Set(mismatch.differences.map(subjectOf))]);
    if (isUnrepeatable)
      return {
        ...run,
        pendingCode: 'check/not_compared',
        pending: `no two runs of a serial order made the same writes, so ${subjects} could not be compared`,
      };
    // The serial orders deliver each webhook at once, so they lack the states that another timing rightly gives.
    if (schedule.deviations.some(movesWebhook) && mismatch.kind !== 'response')
      return {
        ...run,
        pendingCode: 'check/not_compared',
        pending: `the final state depended on the timing of a webhook (${subjects}); add a check that says which states are right`,
      };
    return failing({ ...mismatch, when: 'serial' });
  }

  private sampleOf({ schedule, outcome, snapshot }: ExploredRun): Sample | undefined {
    return (
      outcome && { schedule, outcome, setup: this.context.record.restartReason === undefined ? snapshot : undefined }
    );
  }
}

export function isPassed(run: ServiceRun): boolean {
  return run.violation === undefined && run.pending === undefined && !hasDiverged(run);
}

/** Whether anything happened outside a request. */
function hasBackgroundWork({ events }: ServiceRun): boolean {
  const open = new Set<string>();
  return exchangesOf(events).some(({ actor, role, isSignificant }) => {
    if (role === 'request') open.add(actor);
    else if (role === 'response') open.delete(actor);
    return role === 'round-trip' && isSignificant && !open.has(actor);
  });
}
