/** The oracle of a test or a case of a scan: its checks, the errors that only a race causes, and the serial orders. */

import { formatList } from '../../../kernel/format.ts';
import { isWebhookRequest, movesWebhook } from '../model/deviations.ts';
import { findOvertaker, lateCommitsOf } from '../model/late-commits.ts';
import { subjectOf } from '../model/outcome.ts';
import {
  backgroundWorkOf,
  exchangesOf,
  isFault,
  isPassed,
  RACE_ERRORS,
  type ServiceRun,
  type ServiceSchedule,
  topologyFaultOf,
} from '../model/schedule.ts';
import type { SerialResult, ServicePlan } from '../model/service-plan.ts';
import type { Mismatch, Violation } from '../model/violation.ts';
import { noteOfEffect, VARYING_CALLS } from './effects.ts';
import { findCompensation } from './jobs/compensation.ts';
import { findInterruption } from './jobs/interruption.ts';
import { findRetry } from './jobs/retry.ts';
import { type NoteReason, noteOf } from './notes.ts';
import type { Inquiry, Oracle } from './oracle.ts';
import { RaceErrors } from './race-errors.ts';
import { measureResult, orderName } from './remembered-results.ts';
import { type Comparison, type Sample, SerialOutcomes, type SharedVariation } from './serial-outcomes.ts';
import { markReads } from './serial-reads.ts';
import { hasUnhandledStop, TopologyErrors } from './topology-errors.ts';

export type OracleEvent =
  | { readonly type: 'compared'; readonly comparison: Comparison | undefined; readonly doubtfulKeys: readonly string[] }
  | { readonly type: 'note'; readonly run: ServiceRun; readonly reason: NoteReason };

export interface OracleContext {
  readonly plan: ServicePlan;
  readonly emit: (event: OracleEvent) => void;
  readonly sharedVariation?: SharedVariation | undefined;
}

/** The serial orders in one scope. */
interface References {
  readonly outcomes: SerialOutcomes;
  /** The latest run of each order. */
  readonly runs: Map<string, ServiceRun>;
}

export class RaceOracle implements Oracle {
  private readonly context: OracleContext;
  private readonly raceErrors: RaceErrors;
  private readonly topologyErrors: TopologyErrors;
  private readonly references = new Map<string, References>();
  /** The first run without a fault, if the checks count outside calls. */
  private once: ServiceRun | undefined;

  constructor(context: OracleContext) {
    this.context = context;
    this.raceErrors = new RaceErrors(context.plan);
    this.topologyErrors = new TopologyErrors(context.plan);
  }

  async judge(run: ServiceRun, inquiry: Inquiry): Promise<ServiceRun> {
    const { plan, emit } = this.context;
    const judged = run.schedule.deviations.length === 0 ? run : await this.compare(run, inquiry);
    if (judged.violation === undefined || inquiry.isPreliminary) return judged;
    markReads(judged, [...this.referencesOf(run).runs.values()], plan);
    const reason = plan.isStrict ? undefined : (noteOf(judged, plan) ?? (this.once && noteOfEffect(judged, this.once)));
    if (reason === undefined) return judged;
    emit({ type: 'note', run: judged, reason });
    return { ...judged, violation: undefined };
  }

  /** Measures the fields of `template` in a serial order. */
  async measure(order: ServiceSchedule, template: SerialResult, inquiry: Inquiry): Promise<SerialResult> {
    const outcome = await this.referencesOf(inquiry).outcomes.normalized(order, { ...inquiry, suspect: undefined });
    return outcome === undefined ? {} : measureResult(outcome, template);
  }

  learn(run: ServiceRun): void {
    const { schedule, pending } = run;
    const sample = sampleOf(run);
    if (sample !== undefined && pending === undefined)
      this.referencesOf(run).outcomes.add(sample, backgroundWorkOf(run).length > 0);
    if (schedule.requestCounts ?? schedule.hasLateWebhooks) return;
    if (this.context.plan.countsEffects && isPassed(run)) this.once ??= run;
    this.raceErrors.learn(run);
    this.topologyErrors.learn(run);
    this.referencesOf(run).runs.set(orderName(schedule), run);
  }

  private referencesOf({ scope }: Pick<ServiceRun, 'scope'>): References {
    const { plan, sharedVariation } = this.context;
    const key = JSON.stringify(scope ?? null);
    const references = this.references.get(key) ?? {
      outcomes: new SerialOutcomes(plan, sharedVariation),
      runs: new Map(),
    };
    this.references.set(key, references);
    return references;
  }

  private async compare(run: ServiceRun, inquiry: Inquiry): Promise<ServiceRun> {
    const { plan, emit } = this.context;
    const { schedule, unanswered, realTimePrograms } = run;
    const failing = (violation: Violation): ServiceRun => ({ ...run, violation, pending: undefined });
    const hasKnownError = schedule.waived?.includes(RACE_ERRORS) === true;
    if (plan.countsEffects && run.violation && (await this.failsWithoutFault(run, inquiry)))
      return { ...run, violation: undefined, pendingCode: 'check/not_compared', pending: VARYING_CALLS };
    const failure = run.violation ?? (await this.findError(run, inquiry, hasKnownError));
    if (failure !== undefined) return failing(failure);
    if (unanswered !== undefined && realTimePrograms.length === 0 && !schedule.deviations.some(isFault))
      return failing({ kind: 'hang', when: 'serial', actors: unanswered });
    const sample = sampleOf(run);
    if (sample === undefined || run.pending !== undefined) return run;
    const fault = topologyFaultOf(schedule);
    // An interrupted request may rightly be executed twice.
    if (fault === 'failover' || hasUnhandledStop(run)) return run;

    const serialRuns = [...this.referencesOf(run).runs.values()];
    const jobRules = [
      findRetry(run, plan) ?? [],
      findInterruption(run, plan, serialRuns) ?? [],
      findCompensation(run, plan, serialRuns) ?? [],
    ].flat();
    const overlapping = await this.referencesOf(run).outcomes.judge(
      sample,
      { ...inquiry, suspect: inquiry.suspect?.outcome },
      jobRules,
    );
    const isSerializable = (overlapping?.mismatch?.kind ?? 'response') === 'response';
    const comparison = (isSerializable && (await this.compareRealTime(run, sample, inquiry))) || overlapping;
    const { mismatch, isUnrepeatable } = comparison ?? {};
    // Only the author of a test knows whether a stale cache is a bug. A scan reports it, so that it can be accepted.
    const isDoubtful = mismatch?.kind === 'expiring' && plan.usage === undefined && !plan.isStrict;
    emit({
      type: 'compared',
      comparison,
      doubtfulKeys: isDoubtful ? mismatch.differences.map(({ resource }) => resource) : [],
    });
    if (mismatch === undefined || isDoubtful || (fault === 'lag' && mismatch.kind === 'response')) return run;
    // Unlike a refusal, a failure does not promise to have no effect. Its partial writes belong to the known bug.
    if (hasKnownError && mismatch.kind === 'refusal') return run;
    const subjects = formatList([...new Set(mismatch.differences.map(subjectOf))]);
    if (isUnrepeatable)
      return {
        ...run,
        pendingCode: 'check/not_compared',
        pending: `no two runs of a serial order made the same writes, so ${subjects} could not be compared`,
      };
    // The serial orders deliver each webhook at once, so they lack the states that another timing rightly gives.
    const isTimed = schedule.deviations.some(movesWebhook) && mismatch.kind !== 'response';
    const anomaly = isTimed ? await this.compareWithLateWebhook(run, sample, inquiry) : mismatch;
    if (anomaly !== undefined) return failing({ ...anomaly, when: 'serial' });
    return {
      ...run,
      pendingCode: 'check/not_compared',
      pending: `the final state depended on the timing of a webhook (${subjects}); add a check that says which states are right`,
    };
  }

  /** The expected calls were counted on used processes, and fresh ones may make more. */
  private async failsWithoutFault({ schedule, violation }: ServiceRun, { runFresh }: Inquiry): Promise<boolean> {
    const serial = await runFresh?.({ order: schedule.order, deviations: [] });
    return serial !== undefined && serial.violation?.check === violation?.check;
  }

  /** An error counts only if the serial orders lack it on fresh processes too. */
  private async findError(run: ServiceRun, inquiry: Inquiry, hasKnownError: boolean): Promise<Violation | undefined> {
    const find = (): Violation | undefined =>
      (hasKnownError ? undefined : this.raceErrors.judge(run)) ?? this.topologyErrors.judge(run);
    for (const { schedule } of [...this.referencesOf(run).runs.values()])
      if (inquiry.runFresh && find()) await inquiry.runFresh(schedule);
    return find();
  }

  /** Returns a comparison only if a request has overtaken an acknowledged commit, and that made a difference. */
  private async compareRealTime(run: ServiceRun, sample: Sample, inquiry: Inquiry): Promise<Comparison | undefined> {
    const { usage, actions } = this.context.plan;
    const exchanges = run.schedule.deviations.some(isFault) ? [] : exchangesOf(run.events);
    for (const late of lateCommitsOf(exchanges, usage?.incidental)) {
      const pair = [late.response.actor, findOvertaker(late, exchanges)?.actor ?? ''] as const;
      if (!pair.every((name) => actions.some(({ actor }) => actor === name))) continue;
      const experiments = { ...inquiry, suspect: inquiry.suspect?.outcome };
      const comparison = await this.referencesOf(run).outcomes.judgeRealTime(sample, pair, experiments);
      if (comparison?.mismatch !== undefined) return comparison;
    }
    return undefined;
  }

  /** With one webhook and two requests, it runs whole either at once or last. Returns the mismatch with both timings. */
  private async compareWithLateWebhook(
    run: ServiceRun,
    sample: Sample,
    inquiry: Inquiry,
  ): Promise<Mismatch | undefined> {
    const requests = exchangesOf(run.events).filter(({ role }) => role === 'request');
    const isPreemption = run.schedule.deviations.every(({ kind }) => kind === 'switch' || kind.startsWith('split'));
    if (!isPreemption || requests.length > 3 || requests.filter(isWebhookRequest).length !== 1) return undefined;
    const { mismatch } =
      (await this.referencesOf(run).outcomes.judge(
        { ...sample, schedule: { ...sample.schedule, hasLateWebhooks: true } },
        { ...inquiry, suspect: inquiry.suspect?.outcome },
      )) ?? {};
    return mismatch?.kind === 'response' ? undefined : mismatch;
  }
}

function sampleOf({ schedule, outcome, snapshot }: ServiceRun): Sample | undefined {
  return outcome && { schedule, outcome, setup: snapshot };
}
