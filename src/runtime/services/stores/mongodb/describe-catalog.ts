/** The indexes and options of the collections, as the server lists them. */

import type { Catalog, Definition } from '../../../../kernel/services/migration.ts';
import { POSTGRES } from '../../../../kernel/services/sql/dialect.ts';
import type { Collection, State } from './collections.ts';
import { toJson } from './commands.ts';
import { parseDocument } from './wire.ts';

export function describeCatalog(state: State): Catalog {
  // The definitions are JSON, whose keys read as quoted names in this dialect.
  const schemaless = { dialect: POSTGRES, isView: false, columns: [], key: [], constraints: [] };
  return new Map(
    [...state].map(([name, each]) => [name, { ...schemaless, sql: name, definitions: definitionsOf(each) }]),
  );
}

function definitionsOf({ name, info, indexes }: Collection): Definition[] {
  const { type, options } = parseDocument(info);
  return [
    { kind: 'body', name, text: type },
    ...Object.entries(options).map(
      ([option, value]): Definition => ({ kind: 'option', name: option, text: toJson(value) }),
    ),
    ...indexes.map((bytes): Definition => {
      const { name: index, ...rest } = parseDocument(bytes);
      return { kind: rest.unique ? 'unique' : 'index', name: index, text: toJson({ ...rest, v: undefined }) };
    }),
  ];
}
