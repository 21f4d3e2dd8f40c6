/** An oracle decides whether a run is a violation. A test, a scan and an upgrade differ only in their plans and oracles. */
import type { Scope, ServiceRun, ServiceSchedule } from '../model/schedule.ts';
import type { Difference } from '../model/violation.ts';

export interface Inquiry {
  /** Runs a serial schedule, which reaches `learn`. */
  readonly run: (schedule: ServiceSchedule) => Promise<unknown>;
  /**
   * Present if the judgment is final. Returns a run of the serial schedule on fresh processes, which reaches `learn` too.
   * Each schedule costs at most one restart.
   */
  readonly runFresh?: ((schedule: ServiceSchedule) => Promise<ServiceRun>) | undefined;
  /** The scope of those runs. */
  readonly scope?: Scope | undefined;
  /** Jobs may still turn a minor difference into harm, so none becomes a note. */
  readonly isPreliminary?: boolean | undefined;
  /** The differences of an earlier run of this schedule, which no repetition of a serial order has explained. */
  readonly established?: readonly Difference[] | undefined;
  /** The failing run that the judged one should reproduce. */
  readonly suspect?: ServiceRun | undefined;
  /** An earlier confirmation has ruled out that the suspect failed by chance. */
  readonly isSuspectConfirmed?: boolean | undefined;
}

export interface Oracle {
  /** Gets every run without deviations, also the repetitions that are not judged. */
  learn?(run: ServiceRun): void;
  /** Returns the run with its `violation` or `pending`. */
  judge(run: ServiceRun, inquiry: Inquiry): Promise<ServiceRun>;
}
