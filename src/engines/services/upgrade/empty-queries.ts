/** Finds the queries of a migration command that have returned no row in any run. The code that uses their rows has not run. */

import { columnsIn } from '../../../kernel/services/sql/expressions.ts';
import { readQuery } from '../../../kernel/services/sql/script.ts';
import { resolveTable } from '../model/catalog-identity.ts';
import type { MigrationEffects } from '../model/migration-effects.ts';
import type { Exchange } from '../model/schedule.ts';

export interface EmptyQuery {
  readonly table: string;
  /** The columns of its conditions. */
  readonly columns: readonly string[];
  readonly sql: string;
}

/** Queries on the same columns count as one, because a loop over batches ends with an empty one. */
export function findEmptyQueries(exchanges: readonly Exchange[], effects: MigrationEffects): EmptyQuery[] {
  const [empty, matched] = [new Map<string, EmptyQuery>(), new Set<string>()];
  const cursors = new Map<string, EmptyQuery | undefined>();
  for (const exchange of exchanges) {
    // SQLite does not show its results.
    if (exchange.isLocal || exchange.isError || exchange.isBatch) continue;
    const {
      cursor,
      table,
      conditions = '',
    } = (exchange.dialect && readQuery(exchange.template, exchange.dialect)) ?? {};
    const own = table === undefined ? documentQuery(exchange) : tableQuery(exchange, table, conditions, effects);
    if (cursor !== undefined && table !== undefined) cursors.set(cursor, own);
    const query = cursor === undefined ? own : cursors.get(cursor);
    if (query === undefined) continue;
    const key = JSON.stringify([query.table, query.columns]);
    if (!exchange.isEmpty) matched.add(key);
    else if (!empty.has(key)) empty.set(key, query);
  }
  return [...empty].flatMap(([key, query]) => (matched.has(key) ? [] : query));
}

/** A new table has no rows in production either. Only the later batches of a loop have a condition on the key. */
function tableQuery(
  { text }: Exchange,
  name: string,
  conditions: string,
  { oldCatalog, catalog }: MigrationEffects,
): EmptyQuery | undefined {
  const [table = ''] = resolveTable([...oldCatalog.keys()], name);
  const old = oldCatalog.get(table);
  if (old === undefined || old.isView) return undefined;
  const columns = new Set([old, catalog.get(table) ?? old].flatMap((each) => columnsIn(conditions, each)));
  return { table, columns: [...columns].filter((column) => !old.key.includes(column)), sql: text };
}

function documentQuery({ target, verb, reads = [], text }: Exchange): EmptyQuery | undefined {
  const [table] = reads;
  return target.endsWith('mongodb') && verb === 'query' && table ? { table, columns: [], sql: text } : undefined;
}
