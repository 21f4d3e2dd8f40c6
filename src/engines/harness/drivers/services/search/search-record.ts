/** The findings of a service search so far, and what its runs exercised. */

import type { SerialOutcomes } from '../checks/serial-outcomes.ts';
import { type DeviationKind, exchangesOf, hasDiverged, type ServiceRun } from '../schedule.ts';

/** The schedules with the same number of deviations. */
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
  /** The number of schedules with at most one deviation, once it is known. */
  planned: number | undefined;
  failure: { readonly run: ServiceRun; readonly index: number } | undefined;
  failures = 0;
  /** The run to report if none failed. */
  shown: ServiceRun | undefined;
  /** A sentence that says why the search could not continue. */
  obstacle: string | undefined;
  /** Violations that a second run has neither confirmed nor explained. */
  readonly unconfirmed = new Set<ServiceRun>();
  /** The number of violations that happened only on processes that had run other schedules. */
  artifacts = 0;
  reusesProcesses = false;
  serial: SerialOutcomes | undefined;

  roundTrips = 0;
  readonly responses = { ok: 0, failed: 0, unknown: 0 };
  readonly deviations = new Map<DeviationKind, number>();
  readonly activeActors = new Set<string>();
  readonly usedTargets = new Set<string>();
  readonly usedRoutes = new Set<string>();
  /** The most requests of each actor that succeeded in one run. */
  readonly successes = new Map<string, number>();
  readonly realTimePrograms = new Set<string>();

  level(deviations: number): Level {
    this.levels[deviations] ??= { schedules: 0, isExhausted: false, incomplete: 0 };
    return this.levels[deviations];
  }

  add(run: ServiceRun, deviations: number, index: number): void {
    const level = this.level(deviations);
    this.schedules += 1;
    level.schedules += 1;
    if (run.violation !== undefined) {
      this.failures += 1;
      if (index < (this.failure?.index ?? Infinity)) this.failure = { run, index };
    } else if (run.pending !== undefined || hasDiverged(run)) {
      level.incomplete += 1;
      level.firstIncomplete ??= run;
    }
    this.count(run);
  }

  private count({ schedule, missed, events, responses, calls, realTimePrograms }: ServiceRun): void {
    for (const { kind } of schedule.deviations.filter((each) => !missed.includes(each)))
      this.deviations.set(kind, (this.deviations.get(kind) ?? 0) + 1);
    for (const { actor, target } of exchangesOf(events).filter(({ role }) => role === 'round-trip')) {
      this.roundTrips += 1;
      this.activeActors.add(actor);
      this.usedTargets.add(target);
    }
    for (const { stub, route } of calls) this.usedRoutes.add(`${stub} ${route}`);
    for (const { actor, ok, status, body } of responses) {
      this.responses[ok ? 'ok' : (status ?? body) === null ? 'unknown' : 'failed'] += 1;
      const count = responses.filter((each) => each.actor === actor && each.ok).length;
      this.successes.set(actor, Math.max(count, this.successes.get(actor) ?? 0));
    }
    for (const program of realTimePrograms) this.realTimePrograms.add(program);
  }
}
