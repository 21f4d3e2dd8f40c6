/** Compares the migrated database with one that the new version has created. They differ after an edit of an applied migration. */

import type { Catalog, Definition, Relation } from '../../../kernel/services/migration.ts';
import { normalize } from '../../../kernel/services/sql/expressions.ts';
import type { SchemaObject } from '../model/migration-effects.ts';

/** The constraints, indexes, types and other parts of `other` that the same objects of `catalog` lack, or define differently. */
export function partsMissingFrom(catalog: Catalog, other: Catalog): SchemaObject[] {
  return [...other].flatMap(([table, relation]) => {
    const own = catalog.get(table);
    if (own === undefined) return [];
    const present = new Set(own.definitions.map((part) => keyOf(part, own)));
    // A missing column covers its parts.
    const hasColumns = ({ columns = [] }: Definition): boolean =>
      own.columns.length === 0 || columns.every((name) => own.columns.some((column) => column.name === name));
    return relation.definitions
      .filter((part) => hasColumns(part) && isComparable(part, relation) && !present.has(keyOf(part, relation)))
      .map(({ name }) => ({ table, column: name }));
  });
}

/** The name is left out, because a squashed history generates other names. */
function keyOf({ kind, columns, text, isDisabled = false }: Definition, { dialect }: Relation): string {
  return JSON.stringify([kind, columns ?? [], normalize(text, dialect), isDisabled]);
}

/** The default of a serial column has the name that its table had at first. */
function isComparable({ kind, columns }: Definition, relation: Relation): boolean {
  const isSerial = relation.columns.some(({ name, sequence }) => sequence && columns?.includes(name));
  return kind !== 'comment' && !(isSerial && (kind === 'default' || kind === 'sequence'));
}
