/** The changes of one migration to the catalog and the rows. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Catalog, Column, Constraint, Definition, LockTrace } from '../../../kernel/services/migration.ts';

/** A table, or one of its columns or other parts. */
export interface SchemaObject {
  readonly table: string;
  readonly column?: string;
}

/** The new schema refuses rows that the old one allows. */
export interface Tightening {
  readonly table: string;
  readonly columns: readonly string[];
  readonly kind: 'not null' | 'type' | 'value' | Constraint['kind'];
  /** The new type, the expressions of the constraint, or the value on which the migration fails. */
  readonly detail: string;
  /** Finds those rows under the old schema. */
  readonly query: string;
  /** The new constraint, or the range of the new type, with the old names of the columns. */
  readonly constraint?: Constraint | undefined;
  readonly newType?: Pick<Column, 'type' | 'labels'>;
}

/** A part of a remaining object that is gone, disabled, renamed or replaced. */
export interface DefinitionChange extends Pick<Definition, 'kind' | 'name'> {
  readonly table: string;
  readonly before: string;
  readonly after: string | undefined;
  /** It is gone or disabled, and no entry of `removed` covers that. */
  readonly isRemoval: boolean;
}

export interface CatalogChanges {
  readonly definitions: readonly DefinitionChange[];
  /** Whole objects, columns and unique constraints. */
  readonly removed: readonly SchemaObject[];
  /** These columns are new or have lost their default, and an insert must give them a value. */
  readonly required: readonly SchemaObject[];
  readonly tightened: readonly Tightening[];
  /** These columns have kept their name, but were dropped and created again. Only their rows can show a loss. */
  readonly replaced: readonly Required<SchemaObject>[];
}

export interface Overwrite extends Required<SchemaObject> {
  readonly example: { readonly before: Json; readonly after: Json };
  /** Present if the response to the request with this index had shown a value that is now gone. */
  readonly read?: { readonly index: number; readonly before: Json; readonly after: Json } | undefined;
}

export interface RowChanges {
  readonly overwritten: readonly Overwrite[];
  /** The tables that have fewer rows. */
  readonly deleted: readonly string[];
  /** The columns in which a JSON value or an array has gained members. */
  readonly extended: readonly Required<SchemaObject>[];
  /** The columns that had a value before the migration, by table. */
  readonly compared: ReadonlyMap<string, readonly string[]>;
}

export interface MigrationEffects extends CatalogChanges, RowChanges {
  readonly oldCatalog: Catalog;
  /** The catalog after the migration. */
  readonly catalog: Catalog;
  readonly locks: LockTrace | undefined;
}

export function includesObject(objects: readonly SchemaObject[], { table, column }: SchemaObject): boolean {
  return objects.some((each) => each.table === table && each.column === column);
}
