/** Decides which effects of a migration fail the test, which withhold `holds`, and which the test file has accepted. */

import { mayAccess, unqualified } from '../../../src/engines/services/model/conflicts.ts';
import type { SchemaObject } from '../../../src/engines/services/model/migration-effects.ts';
import { workOf } from '../../../src/engines/services/model/schedule.ts';
import type { Order } from '../../../src/engines/services/model/upgrade-plan.ts';
import { missingFrom } from '../../../src/engines/services/oracles/catalog-changes.ts';
import { type LockReport, lockReportsOf } from '../../../src/engines/services/oracles/lock-reports.ts';
import { runsOf } from '../../../src/engines/services/upgrade/references.ts';
import type { UpgradeRecord } from '../../../src/engines/services/upgrade/upgrade-record.ts';
import { fingerprint } from '../../../src/kernel/canonical-json.ts';
import { groupBy } from '../../../src/kernel/group-by.ts';
import { itemAt } from '../../../src/kernel/invariant.ts';

const HASH_LENGTH = 7;

/** A change that may break the old code or lose data, where the requests cannot show that. */
export interface Risk extends SchemaObject {
  readonly kind: 'removed' | 'required' | 'deleted' | 'missing';
  readonly id: string;
  readonly isAccepted: boolean;
}

/** A statement that scans or rewrites a table under a lock that blocks writes. */
export interface Blocking {
  readonly id: string;
  readonly locks: readonly LockReport[];
  readonly isAccepted: boolean;
  readonly isFailure: boolean;
  source?: string | undefined;
}

export interface MigrationReview {
  readonly risks: readonly Risk[];
  readonly locks: readonly LockReport[];
  readonly blocking: readonly Blocking[];
}

export function reviewMigration(record: UpgradeRecord, accepted: readonly string[]): MigrationReview | undefined {
  const { effects, plan, references } = record;
  if (effects === undefined) return undefined;
  const isListed = (names: readonly string[], table: string): boolean =>
    names.map(unqualified).includes(unqualified(table));
  const risksOf = (kind: Risk['kind'], objects: readonly SchemaObject[]): Risk[] =>
    objects.map((each) => {
      const id = `${kind}:${nameOf(each)}`;
      return { ...each, kind, id, isAccepted: accepted.includes(id) || isListed(plan.untestedTables, each.table) };
    });
  // The rollouts test a table that the requests use, and a request may create one.
  const missing = missingFrom(effects.catalog, references.new.catalog).filter(
    ({ table, column }) => plan.roundLength > 0 && (column !== undefined || !isUsed(record, table)),
  );
  const locks = lockReportsOf(
    effects.locks?.statements ?? [],
    (table) => isListed(plan.largeTables, table) || isUsed(record, table),
  );
  const long = plan.order.migration === 'offline' ? [] : locks.filter(({ work }) => work);
  return {
    risks: [
      ...risksOf('removed', effects.removed),
      ...risksOf('required', effects.required),
      ...risksOf(
        'deleted',
        effects.deleted.map((table) => ({ table })),
      ),
      ...risksOf('missing', missing),
    ],
    locks,
    blocking: [...groupBy(long, ({ sql }) => sql)].map(([sql, own]) => {
      const id = `blocking:${itemAt(own, 0).work?.table}:${fingerprint(sql).slice(0, HASH_LENGTH)}`;
      const isAccepted = accepted.includes(id);
      const isLarge = own.some(({ work }) => work && isListed(plan.largeTables, work.table));
      return { id, locks: own, isAccepted, isFailure: !isAccepted && (isLarge || plan.base.isStrict === true) };
    }),
  };
}

/**
 * If the old code serves on the new schema without a failure, no request needed a removed or a required column. In the
 * other orders, the old code meets that schema only in a rollback, whose failure shows that the test covers the table.
 */
export function openRisks({ risks }: MigrationReview, record: UpgradeRecord, { migration }: Order): Risk[] {
  const hasFailed = record.rollback.results.some(
    ({ direction, problem }) => direction === 'old-code-new-schema' && problem?.status === 'violated',
  );
  return risks.filter(({ kind, table, isAccepted }) => {
    if (isAccepted) return false;
    if (migration === 'first' || kind === 'deleted' || kind === 'missing') return true;
    return kind === 'removed' && !(hasFailed && isUsed(record, table));
  });
}

export function acceptedIds(record: UpgradeRecord | undefined, review: MigrationReview | undefined): string[] {
  const own = [...(review?.risks ?? []), ...(review?.blocking ?? [])];
  return [...(record?.accepted ?? []), ...own.flatMap(({ id, isAccepted }) => (isAccepted ? id : []))];
}

export function isUsed({ references }: UpgradeRecord, table: string): boolean {
  return runsOf(references).some(
    (run) => run.data.has(table) || workOf(run).some((each) => each.writes !== undefined && mayAccess(each, table)),
  );
}

export function nameOf({ table, column }: SchemaObject): string {
  return column === undefined ? table : `${table}.${column}`;
}
