/** Folds the events of a search into its findings so far, and what its runs exercised. */

import type { Reason } from '../../../kernel/services/reason-codes.ts';
import { Counter } from '../model/counter.ts';
import { type DeviationKind, hasDiverged, type ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import type { Violation } from '../model/violation.ts';
import { Coverage, type CoverageState } from '../oracles/coverage.ts';
import type { InexactFields } from '../oracles/normalizer.ts';
import type { NoteReason } from '../oracles/notes.ts';
import type { Comparison } from '../oracles/serial-outcomes.ts';
import type { SearchEvent } from './events.ts';
import { type Candidate, Frontier, STAGE, type Stage, scheduleKey } from './frontier.ts';

/** The progress of a search after its serial orders, as plain JSON. A resumed search runs those orders again. */
export interface SearchCheckpoint {
  readonly planDigest: string;
  readonly pending: readonly Candidate[];
  readonly covered: readonly string[];
  readonly deviations: readonly (readonly [DeviationKind, number])[];
  readonly artifacts: number;
  readonly coverage: CoverageState;
  /** The number of interleavings that were compared with the serial orders. */
  readonly compared: number;
  readonly notes?: readonly (readonly [NoteReason, Violation])[];
}

/** The comparisons of interleavings with the serial orders. */
export interface Comparisons extends InexactFields {
  readonly compared: number;
  /** The interleavings with a refusal, whose other requests do not all succeed in any serial order. */
  readonly skipped: number;
  /** The expiring keys that had a value that no serial order gives them. */
  readonly doubtfulKeys: readonly string[];
}

/** The schedules with the same number of preemptions and faults. */
interface Level {
  schedules: number;
  isExhausted: boolean;
  /** The runs that diverged or did not finish. */
  incomplete: number;
  firstIncomplete?: ServiceRun;
}

export class SearchRecord {
  readonly levels: Level[] = [];
  schedules = 0;
  readonly frontier = new Frontier();
  /** The last stage within the bound of the search. */
  readonly lastStage: Stage;
  /** Equal in all shards of one search. Empty until the serial orders have run. */
  planDigest = '';
  /** The keys of the schedules within the bound that passed. */
  covered: string[] = [];
  /** The number of schedules that only earlier calls ran. */
  resumed = 0;
  /** The kinds of deviation that the plan assigns to other shards. */
  readonly delegated = new Set<DeviationKind>();
  /** The number of runs of a scenario. */
  repeats: number | undefined;
  /** The quiet period after which a serial order last changed data. No run ends earlier. */
  horizonMs = 0;
  /** The failing schedule passes if all actions use one replica. */
  failure: { readonly run: ServiceRun; readonly index: number } | undefined;
  failures = 0;
  /** The run to report if none failed. */
  shown: ServiceRun | undefined;
  /** The reason why the search could not continue. */
  obstacle: Reason | undefined;
  /** Violations that a second run has neither confirmed nor explained. */
  readonly unconfirmed = new Set<ServiceRun>();
  /** The number of violations that happened only on processes that had run other schedules. */
  artifacts = 0;
  /** The schedules whose deviation was at a heartbeat or an empty poll that did not recur. */
  missedPolls = 0;
  /** The number of violations that happened only if the clock jumped over timers. */
  clockArtifacts = 0;
  /** The runs that needed fresh processes, by reason. */
  readonly restarts = new Counter();
  comparisons: Comparisons = { compared: 0, skipped: 0, doubtfulKeys: [], random: [], time: [] };
  /** The first anomaly of each kind that is probably harmless. */
  readonly notes = new Map<NoteReason, Violation>();

  readonly coverage: Coverage;
  readonly deviations = new Counter<DeviationKind>();
  readonly realTimePrograms = new Set<string>();

  /** The candidates that gave no result, which a resumed search tries again. */
  private readonly undecided: Candidate[] = [];

  constructor(plan: ServicePlan, depth: 'quick' | 'full') {
    this.coverage = new Coverage(plan);
    this.lastStage = depth === 'quick' ? STAGE.likely : STAGE.cold;
  }

  /** The number of schedules within the bound, as far as it is known. It grows if a run has further free choices. */
  get planned(): number | undefined {
    return this.planDigest === ''
      ? this.repeats
      : this.schedules - this.level(2).schedules + this.frontier.count(this.lastStage);
  }

  /** Undefined before the plan is known, and if the search has a finding that a checkpoint would lose. */
  checkpoint(): SearchCheckpoint | undefined {
    const hasFinding =
      this.failure !== undefined || this.unconfirmed.size > 0 || this.comparisons.doubtfulKeys.length > 0;
    if (this.planDigest === '' || hasFinding) return undefined;
    const pending = [...this.undecided, ...this.frontier.list(STAGE.cold)];
    return {
      planDigest: this.planDigest,
      pending,
      covered: [...this.covered],
      deviations: [...this.deviations],
      artifacts: this.artifacts,
      coverage: this.coverage.state(),
      compared: this.comparisons.compared,
      notes: [...this.notes],
    };
  }

  restore({ pending, covered, deviations, artifacts, coverage, compared, notes = [] }: SearchCheckpoint): void {
    const earlier = covered.length - this.covered.length;
    for (const candidate of pending) this.frontier.add(candidate);
    for (const [kind, count] of deviations) this.deviations.set(kind, count);
    this.frontier.isTruncated = true;
    this.covered = [...covered];
    this.artifacts += artifacts;
    this.coverage.restore(coverage);
    this.comparisons = { ...this.comparisons, compared: this.comparisons.compared + compared };
    for (const note of notes) this.notes.set(...note);
    this.resumed = earlier;
    this.schedules += earlier;
    this.level(1).schedules += earlier;
  }

  level(deviations: number): Level {
    this.levels[deviations] ??= { schedules: 0, isExhausted: false, incomplete: 0 };
    return this.levels[deviations];
  }

  apply(event: SearchEvent): void {
    switch (event.type) {
      case 'began':
        this.shown = event.run;
        this.horizonMs = event.run.longestDelayMs;
        this.coverage.addData(event.run.samples?.[0], event.run.samples?.[1]);
        break;
      case 'planned':
        this.planDigest = event.digest;
        for (const kind of event.delegated) this.delegated.add(kind);
        break;
      case 'replaying':
        this.repeats = event.runs;
        break;
      case 'schedule':
        this.add(event.run, event.cost, event.index, event.candidate);
        break;
      case 'exhausted':
        this.level(event.cost).isExhausted = true;
        break;
      case 'horizon':
        this.horizonMs = Math.max(this.horizonMs, event.ms);
        break;
      case 'compared':
        this.addComparison(event.comparison, event.doubtfulKeys);
        break;
      case 'note':
        if (event.run.violation && !this.notes.has(event.reason)) this.notes.set(event.reason, event.run.violation);
        break;
      case 'suspected':
        this.unconfirmed.add(event.run);
        break;
      case 'decided':
        this.unconfirmed.delete(event.run);
        this.artifacts += Number(event.artifact === 'reuse');
        this.clockArtifacts += Number(event.artifact === 'clock');
        break;
      case 'finding':
        this.failure = { index: this.failure?.index ?? this.schedules, run: event.run };
        break;
      case 'recurrence':
        break;
      case 'restart':
        this.restarts.add(event.reason);
        break;
      case 'obstacle':
        this.obstacle = event.reason;
        this.shown = event.run ?? this.shown;
    }
  }

  private addComparison(comparison: Comparison | undefined, doubtfulKeys: readonly string[]): void {
    const old = this.comparisons;
    this.comparisons = {
      ...old,
      ...comparison?.inexact,
      compared: old.compared + Number(comparison !== undefined),
      skipped: old.skipped + Number(comparison === undefined),
      doubtfulKeys: [...new Set([...old.doubtfulKeys, ...doubtfulKeys])],
    };
  }

  private add(run: ServiceRun, deviations: number, index: number, candidate?: Candidate): void {
    if (this.repeats !== undefined) this.shown = run;
    const level = this.level(deviations);
    this.schedules += 1;
    level.schedules += 1;
    if (run.violation !== undefined) {
      this.failures += 1;
      if (index < (this.failure?.index ?? Infinity)) this.failure = { run, index };
    } else if (run.pending !== undefined || hasDiverged(run)) {
      level.incomplete += 1;
      level.firstIncomplete ??= run;
      if (candidate !== undefined && deviations < 2) this.undecided.push(candidate);
    } else if (deviations < 2) this.covered.push(scheduleKey(run.schedule));
    if (candidate !== undefined && run.missed.some(({ kind, isOptional }) => isOptional && kind !== 'evict'))
      this.missedPolls += 1;
    this.count(run);
    this.coverage.add(run);
  }

  private count({ schedule, missed, realTimePrograms }: ServiceRun): void {
    for (const { kind } of schedule.deviations.filter((each) => !missed.includes(each))) this.deviations.add(kind);
    for (const program of realTimePrograms) this.realTimePrograms.add(program);
  }
}
