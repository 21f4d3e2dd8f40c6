/** Builds the entries of a catalog that all SQL stores have in common. */

import type { Definition, Relation } from '../../../kernel/services/migration.ts';
import type { Dialect } from '../../../kernel/services/sql/dialect.ts';

/** An object without columns, such as a function. */
export function otherObject(sql: string, definitions: readonly Definition[], dialect: Dialect): Relation {
  return { sql, dialect, isView: true, columns: [], key: [], constraints: [], definitions };
}

export function bodyOf(text: string): Definition {
  return { kind: 'body', name: 'definition', text };
}

/** A part that is named after its columns. The list is empty if there is no text. */
export function unnamedPart(
  kind: Definition['kind'],
  columns: readonly string[],
  text: string | false | null | undefined,
  label: string = kind,
): Definition[] {
  return text ? [{ kind, name: `${label.replace(' ', '_')}(${columns.join()})`, text, columns }] : [];
}
