/** Relates the triggers and rules of a catalog to the objects that they name. */
import type { Catalog, Definition, Relation } from '../../../kernel/services/migration.ts';
import { mentions } from '../../../kernel/services/sql/expressions.ts';
import type { SchemaObject } from '../model/migration-effects.ts';

export function triggersOf(relation: Relation | undefined): Definition[] {
  return relation?.definitions.filter(({ kind }) => kind === 'trigger' || kind === 'rule') ?? [];
}

/** The objects whose triggers, defaults, constraints or bodies use one of the `altered`, also through a function. */
export function dependentsOf(catalog: Catalog, altered: readonly string[]): string[] {
  const [used, dependents] = [new Set(altered), new Set<string>()];
  for (const name of used)
    for (const [label, { definitions, isView, dialect, body = '' }] of catalog) {
      if (![body, ...definitions.map(({ text }) => text)].some((text) => mentions(text, name, dialect))) continue;
      dependents.add(label);
      if (isView) used.add(label);
    }
  return [...dependents];
}

/** The triggers that name the lost data, each with its table. */
export function triggersNaming({ table, column }: SchemaObject, catalogs: readonly Catalog[]): string[] {
  const names = catalogs
    .flatMap((catalog) => [...catalog])
    .flatMap(([owner, relation]) =>
      triggersOf(relation).flatMap(({ name, text, columns, isDisabled }) => {
        const namesTable = owner === table ? column !== undefined : mentions(text, table, relation.dialect);
        const namesColumn =
          column === undefined || columns?.includes(column) || mentions(text, column, relation.dialect);
        return namesTable && namesColumn && !isDisabled ? `${name} of ${owner}` : [];
      }),
    );
  return [...new Set(names)];
}
