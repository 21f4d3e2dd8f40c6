/** Tells the harm of a race from its side effects, such as a history row or the counter of a queue. */
import type { ResponseRow } from '../../../kernel/services/testbed.ts';
import { maskValues } from '../model/masks.ts';
import { type Item, subjectOf } from '../model/outcome.ts';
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
  const hasExtraSuccess = findExtraSuccess(run) !== undefined;
  const distanceOf = (difference: Difference): number => {
    if (difference.fields.length > 0 && difference.fields.every(isTimestampField)) return names.length + 1;
    const index = names.indexOf(dataName(subjectOf(difference)));
    const isInserted = difference.serial === undefined && !isUndeleted(difference, run);
    // The row that an extra success has created directly follows the data of the stale read.
    if (hasExtraSuccess && isInserted && index > 0) return 0.5 + index / (2 * names.length);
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
  const successes = responses.flatMap(({ ok, status }) => (ok && typeof status === 'number' ? status : []));
  // A link refuses with a redirect, and an upsert with 200 instead of 201.
  const hasOneStatus = new Set(successes).size === 1;
  const isSuccess = ({ ok, status }: ResponseRow): boolean => ok && (!hasOneStatus || status === successes[0]);
  const refusals = serialResponses
    .flat()
    .flatMap((each) => (!isSuccess(each) && typeof each.status === 'number' ? each.status : []));
  const isExtra = serialResponses.every((serial) => serial.filter(isSuccess).length < successes.length);
  return isExtra && refusals.length > 0 && successes.length > 1
    ? { successes, refusals: [...new Set(refusals)] }
    : undefined;
}

/** Whether the run kept a row that the serial order deletes, as opposed to inserting one. */
export function isUndeleted({ source, serial }: Difference, { outcome }: ServiceRun): boolean {
  const countIn = (items: readonly Item[]): number => items.filter((item) => item.source === source).length;
  return serial === undefined && outcome !== undefined && countIn(outcome.added) <= countIn(outcome.removed);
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
      .filter(({ actor, target, verb }) => actor === start.actor && (target === first.target || verb === 'call'))
      .flatMap(({ writes = [] }) => writes),
  );
  // The other actor has missed the reader's uncommitted write too, and has built its own writes on that.
  const later = staleRead.heldCommit?.actor === first.actor ? [...other, ...own] : own;
  return [staleRead.resource, ...(staleRead.next.writes ?? []), ...later];
}
