/** Describes the tables of a service with PostgreSQL's types, for checks that join several databases. */
import type { ExportedTable } from '../store.ts';
import { NAME, quote, type Run, type Schema } from './schema.ts';

/** Each pattern has the type in PostgreSQL, and the expression that gives the column `?` as text of that type. */
const CONVERSIONS = [
  [/^(?:(?:tiny|small|medium|big)?int|decimal|float|double|year|bit)$/, 'numeric', 'cast(? + 0 as char)'],
  [/^(?:date|datetime|timestamp)$/, 'timestamp', 'if(day(?) > 0, cast(? as char), null)'],
  [/binary|blob/, 'text', 'lower(hex(?))'],
] as const;

export function exportTables(schema: Schema, run: Run): ExportedTable[] {
  const tables = [...schema.values()].filter(({ db, type }) => db === NAME && type !== 'SEQUENCE');
  return tables.map(({ name, quoted, columns }) => {
    const converted = columns.map((column) => {
      const [, type = 'text', text = 'cast(? as char)'] =
        CONVERSIONS.find(([pattern]) => pattern.test(column.type)) ?? [];
      return { name: column.name, type, sql: `${text} as ?`.replaceAll('?', () => quote(column.name)) };
    });
    return {
      name,
      columns: Object.fromEntries(converted.map((column) => [column.name, column.type])),
      read: () => run(`select ${converted.map(({ sql }) => sql).join(', ')} from ${quoted}`),
    };
  });
}
