/** Lists the columns and rows that each transaction of a run changed. The rules for jobs read only this history (ADR 25). */

import type { Json } from '../../../../kernel/canonical-json.ts';
import type { Row } from '../../../../kernel/services/testbed.ts';
import { type Item, subjectOf } from '../../model/outcome.ts';
import type { Exchange, ServiceSchedule } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import type { Difference } from '../../model/violation.ts';
import { itemDifference } from '../state-difference.ts';

/** A change of one column. Without a column, it inserts or deletes a row, and the missing side is null. */
export interface Change {
  /** The table, collection or family of keys. */
  readonly subject: string;
  readonly column: string | undefined;
  readonly from: Json;
  readonly to: Json;
}

export interface Write extends Change {
  readonly commit: Exchange;
}

/** The history costs a read of the data after each commit, so only the runs that these rules can use record it. */
export function needsWrites(plan: ServicePlan, { deviations: [hold], isSpaced }: ServiceSchedule): boolean {
  const { checks, countsEffects = false, workers, actions } = plan;
  if (checks.length > 0) return countsEffects;
  if (hold === undefined) return isSpaced === true && actions.length === 1;
  return [hold.actor, ...(hold.first ?? [])].some((actor) => workers.includes(actor));
}

export function writesOf(work: readonly Exchange[]): Write[] {
  return work.flatMap((commit) =>
    (commit.changes ?? []).flatMap(({ table, added, removed }) => {
      const itemOf = (row: Row): Item => ({
        source: table,
        resource: table.startsWith('quorate.') ? (row.key as string) : table,
        row,
      });
      return itemDifference(added.map(itemOf), removed.map(itemOf))
        .flatMap(changesOf)
        .map((change) => ({ ...change, commit }));
    }),
  );
}

/** The changes that turn the serial side into the run's own. Only a view has a document's fields below `value`. */
export function changesOf(difference: Difference): Change[] {
  const { got = null, serial = null, fields } = difference;
  const subject = subjectOf(difference);
  if (fields.length === 0) return [{ subject, column: undefined, from: serial, to: got }];
  return fields.map((each) => ({
    subject,
    column: each.name.replace(/^value\./, ''),
    from: each.serial,
    to: each.got,
  }));
}

export function isSameColumn(a: Change, b: Change): boolean {
  return a.subject === b.subject && a.column === b.column;
}

/** A row overlaps with all columns of its table. */
export function overlaps(a: Change, b: Change): boolean {
  return a.subject === b.subject && (a.column === undefined || b.column === undefined || a.column === b.column);
}

/** A normalized outcome has all its values as text. */
export function textOf(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

export function isEmpty(value: Json): boolean {
  return ['null', '', '0', 'false'].includes(textOf(value));
}

/** NaN unless the column is numeric. */
export function increaseOf({ from, to }: Change): number {
  return Number(textOf(to ?? 0)) - Number(textOf(from ?? 0));
}
