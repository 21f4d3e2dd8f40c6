/** The lines with which screens and pages show the field `upgrade.migration`. */
import type { MigrationDetails } from './upgrade-schema.ts';

export function migrationListings(migration: MigrationDetails | undefined): Record<string, readonly string[]> {
  const { blocking = [], definitions = [], tightened = [], failing_values: failing = [] } = migration ?? {};
  return {
    'Blocking statements': blocking.map(({ id, text, safe_forms: forms, source }) =>
      [...(source === undefined ? [] : [`${source}:`]), text, ...forms, `ID: ${id}`].join(' '),
    ),
    'Replaced definitions': definitions.flatMap(({ target, before, after }) =>
      after === undefined || after === before ? [] : `${target}: ${before} → ${after}`,
    ),
    'Queries for production': [
      ...tightened.map(({ target, change, query }) => `${query}; -- ${target}: ${change}`),
      ...failing.map(({ target, value, query }) => `${query}; -- ${target}: fails on ${value}`),
    ],
  };
}

export function describeLock(each: NonNullable<MigrationDetails['locks']>[number]): string {
  const { statement, table, lock, blocks, held, work } = each;
  return `${statement}: ${lock} on ${table} blocks ${blocks} ${held}${work === undefined ? '' : `, with a ${work}`}`;
}
