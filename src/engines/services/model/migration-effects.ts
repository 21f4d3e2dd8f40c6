/** The changes of one migration to the catalog and the rows. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Catalog, Constraint, LockTrace } from '../../../kernel/migration.ts';

/** A table, or one of its columns. */
export interface SchemaObject {
  readonly table: string;
  readonly column?: string;
}

/** The new schema refuses rows that the old one allows. */
export interface Tightening {
  readonly table: string;
  readonly columns: readonly string[];
  readonly kind: 'not null' | 'type' | Constraint['kind'];
  /** The new type, or the expressions of the constraint. */
  readonly detail: string;
  /** Finds those rows under the old schema. */
  readonly query: string;
}

export interface CatalogChanges {
  readonly removed: readonly SchemaObject[];
  /** These columns are new or have lost their default, and an insert must give them a value. */
  readonly required: readonly SchemaObject[];
  readonly tightened: readonly Tightening[];
  /** The tables that have lost a unique constraint, on which an upsert may rely. */
  readonly loosened: readonly string[];
}

export interface Overwrite extends Required<SchemaObject> {
  /** Present if the response to the request with this index had shown a value that is now gone. */
  readonly read?: { readonly index: number; readonly before: Json; readonly after: Json } | undefined;
}

export interface RowChanges {
  readonly overwritten: readonly Overwrite[];
  /** The tables that have fewer rows. */
  readonly deleted: readonly string[];
}

export interface MigrationEffects extends CatalogChanges, RowChanges {
  /** The catalog after the migration. */
  readonly catalog: Catalog;
  readonly locks: LockTrace | undefined;
}
