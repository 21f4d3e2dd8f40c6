/** Tells the harm of a race from its side effects, such as a history row or the counter of a queue. */
import { maskValues } from '../model/masks.ts';
import { subjectOf } from '../model/outcome.ts';
import { effectsOf, type ServiceRun, workOf } from '../model/schedule.ts';
import { type Difference, differencesOf } from '../model/violation.ts';
import { baseName } from '../oracles/check-inputs.ts';
import { isTimestampField } from '../oracles/notes.ts';
import type { Conflict } from './conflict.ts';

/** More requests succeeded than in any serial order. */
export interface ExtraSuccess {
  /** The status of each request that succeeded. */
  readonly successes: readonly number[];
  /** The statuses with which the serial orders refuse a request instead. */
  readonly refusals: readonly number[];
}

/**
 * The differences in the order of their distance from the conflict: the data of the stale read, that of the reader's later
 * writes, and the rest. An extra or missing row precedes the changed rows of its table, which may only be paired with the
 * wrong partner. Past times come last, also within a row.
 */
export function damageOf(
  run: ServiceRun,
  conflict: Conflict | undefined,
  differences = shownDifferences(run),
): Difference[] {
  const names = dataOfConflict(run, conflict);
  const distanceOf = (difference: Difference): number => {
    if (difference.fields.length > 0 && difference.fields.every(isTimestampField)) return names.length + 1;
    const index = names.indexOf(dataName(subjectOf(difference)));
    return index < 0 ? names.length : index + Number(difference.fields.length > 0) / 2;
  };
  return differences
    .toSorted((a, b) => distanceOf(a) - distanceOf(b))
    .map((each) => ({
      ...each,
      fields: each.fields.toSorted((a, b) => Number(isTimestampField(a)) - Number(isTimestampField(b))),
    }));
}

function shownDifferences({ violation }: ServiceRun): readonly Difference[] {
  return violation !== undefined && 'damage' in violation ? violation.damage : differencesOf(violation);
}

export function findExtraSuccess({ responses, serialResponses = [] }: ServiceRun): ExtraSuccess | undefined {
  const statusesOf = (all: ServiceRun['responses'], isOk: boolean): number[] =>
    all.flatMap(({ ok, status }) => (ok === isOk && typeof status === 'number' ? status : []));
  const successes = statusesOf(responses, true);
  const refusals = [...new Set(statusesOf(serialResponses.flat(), false))];
  const isExtra = serialResponses.every((serial) => statusesOf(serial, true).length < successes.length);
  return isExtra && refusals.length > 0 && successes.length > 1 ? { successes, refusals } : undefined;
}

/** Whether the row has only lost one increment, as a statistic does. */
export function isLostCount({ fields }: Difference): boolean {
  const values = fields.filter((field) => !isTimestampField(field));
  return (
    values.length > 0 && values.every(({ got, serial }) => Number(serial) > 1 && Number(serial) - Number(got) === 1)
  );
}

/** The `dataName` of the stale read, of the reader's later writes to that store, and of its later calls. */
export function dataOfConflict(run: ServiceRun, conflict: Conflict | undefined): string[] {
  return resourcesAfter(run, conflict).map(dataName);
}

/** Equal for the resource of a statement and the subject of its rows. */
export function dataName(name: string): string {
  return baseName(maskValues(name));
}

function resourcesAfter(run: ServiceRun, conflict: Conflict | undefined): readonly string[] {
  if (conflict === undefined) return [];
  const {
    statements: [first, missed],
    staleRead,
  } = conflict;
  if (staleRead === undefined) return conflict.anomaly === 'duplicate effect' ? (first.writes ?? []) : [];
  if (first.inSerial === 'same') return [];
  const work = workOf(run);
  const [own = [], other = []] = [first, missed].map((start) =>
    effectsOf(work.slice(work.indexOf(start)))
      .filter(({ actor, target, isStubCall }) => actor === start.actor && (target === first.target || isStubCall))
      .flatMap(({ writes = [] }) => writes),
  );
  // The other actor has missed the reader's uncommitted write too, and has built its own writes on that.
  const later = staleRead.heldCommit?.actor === first.actor ? [...other, ...own] : own;
  return [staleRead.resource, ...(staleRead.next.writes ?? []), ...later];
}
