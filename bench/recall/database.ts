/** Saves, restores and summarizes all rows of a small database. */
import type pg from 'pg';

/** The rows of each table as JSON, and the positions of the sequences. */
export interface State {
  readonly tables: Readonly<Record<string, string>>;
  readonly sequences: string;
}

/** The row count of each table, and the sum of each column of small numbers or booleans. */
export type Totals = ReadonlyMap<string, number>;

export interface Constraint {
  readonly name: string;
  readonly table: string;
  readonly drop: string;
  readonly add: string;
}

/** Larger numbers are times. */
const NUMBER_MAX = 1e9;

export async function readState(db: pg.Client): Promise<State> {
  const { rows } = await db.query<{ tablename: string }>("select * from pg_tables where schemaname = 'public'");
  const selects = rows.map(
    ({ tablename: name }) =>
      `select ${db.escapeLiteral(name)}, coalesce(json_agg(t), '[]')::text from ${db.escapeIdentifier(name)} t`,
  );
  const tables = await db.query<[string, string]>({ text: selects.join(' union all '), rowMode: 'array' });
  const sequences = await db.query<{ sql: string | null }>(
    "select string_agg(format('select setval(%L, %s, %L);', quote_ident(sequencename), coalesce(last_value, 1), last_value is not null), '') as sql from pg_sequences",
  );
  return { tables: Object.fromEntries(tables.rows), sequences: sequences.rows[0]?.sql ?? '' };
}

export async function restoreState(db: pg.Client, { tables, sequences }: State): Promise<void> {
  const current = await readState(db);
  const statements = Object.entries(tables)
    .filter(([name, rows]) => current.tables[name] !== rows)
    .map(([name, rows]) => {
      const table = db.escapeIdentifier(name);
      return `delete from ${table}; insert into ${table} select * from json_populate_recordset(null::${table}, ${db.escapeLiteral(rows)});`;
    });
  // The replica role disables foreign keys and triggers.
  await db.query(`set local session_replication_role = replica; ${statements.join('')} ${sequences}`);
}

export function totalsOf({ tables }: State): Totals {
  const totals = new Map<string, number>();
  for (const [table, json] of Object.entries(tables))
    for (const row of JSON.parse(json) as Record<string, unknown>[]) {
      totals.set(table, (totals.get(table) ?? 0) + 1);
      for (const [column, value] of Object.entries(row)) {
        const isCounted = typeof value === 'boolean' || (typeof value === 'number' && Math.abs(value) < NUMBER_MAX);
        const name = `${table}.${column}`;
        if (isCounted && !/(?:^|_)id$/.test(column)) totals.set(name, (totals.get(name) ?? 0) + Number(value));
      }
    }
  return totals;
}

export function differingTotals(a: Totals, b: Totals): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => (a.get(name) ?? 0) !== (b.get(name) ?? 0));
}

/** The unique constraints and indexes, other than primary keys. */
export async function listConstraints(db: pg.Client): Promise<Constraint[]> {
  const { rows } =
    await db.query<Constraint>(`select indexrelid::regclass::text as name, indrelid::regclass::text as table,
      coalesce('alter table ' || conrelid::regclass || ' drop constraint ' || quote_ident(conname), 'drop index ' || indexrelid::regclass) as drop,
      coalesce('alter table ' || conrelid::regclass || ' add constraint ' || quote_ident(conname) || ' ' || pg_get_constraintdef(c.oid), pg_get_indexdef(indexrelid)) as add
    from pg_index join pg_class on pg_class.oid = indrelid left join pg_constraint c on conindid = indexrelid and contype = 'u'
    where indisunique and not indisprimary and relnamespace = 'public'::regnamespace order by 1`);
  return rows;
}
