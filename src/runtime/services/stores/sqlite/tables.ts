/** Reads the tables of a database with SQLite in WebAssembly, which needs no installation and no recent Node.js. */
import { writeFileSync } from 'node:fs';
import sqlite, { type Database } from 'node-sqlite3-wasm';
import type { Row, Table, TableChanges } from '../../../../kernel/services/testbed.ts';
import { rowDifference } from '../row-difference.ts';
import { layoutOf, withoutWal } from './database-file.ts';

const LIST_RELATIONS =
  "select name, type from pragma_table_list where schema = 'main' and name not glob 'sqlite_*' order by name";
const LIST_DEFINITIONS = `
  select tbl_name as name, json_group_array(sql order by name) as definition, max(iif(type = 'table', rootpage, 0)) as root
  from sqlite_schema group by tbl_name collate nocase`;
const LIST_COLUMNS = `
  with serials as (
    select t.name as owner, c.name from sqlite_schema t, pragma_table_info(t.name) c
    where t.type = 'table' and t.rootpage > 0 and c.pk > 0 group by t.name having count(*) = 1 and c.type like 'integer')
  select t.name as owner, c.name, coalesce(
    (select s.owner || '.' || s.name from pragma_foreign_key_list(t.name) k, serials s
      where k."from" = c.name and s.owner = k."table" collate nocase and coalesce(k."to", s.name) = s.name),
    (select s.owner || '.' || s.name from serials s where s.owner = t.name and s.name = c.name)) as serial
  from sqlite_schema t, pragma_table_info(t.name) c where t.type = 'table' and t.rootpage > 0`;

type Columns = Omit<Table, 'rows'>;

interface StoredTable {
  readonly columns: Columns;
  /** The statements that create it, with its indexes and triggers. */
  readonly definition: string;
  readonly rootPage: number;
  readonly rows: readonly string[];
  readonly pages: readonly { readonly start: number; readonly end: number }[];
}

/** One committed state of the database. */
export interface Version {
  readonly content: Buffer;
  readonly tables: ReadonlyMap<string, StoredTable>;
  /** Views and virtual tables. */
  readonly views: readonly string[];
}

export const EMPTY_VERSION: Version = { content: Buffer.alloc(0), tables: new Map(), views: [] };

/** Opens a scratch copy at `path`. The library has no shared memory, so the copy does not use WAL. */
export function withDatabase<Result>(path: string, content: Buffer, use: (database: Database) => Result): Result {
  writeFileSync(path, withoutWal(content));
  const database = new sqlite.Database(path);
  try {
    database.exec('pragma locking_mode = exclusive; pragma synchronous = off; pragma foreign_keys = off');
    return use(database);
  } finally {
    database.close();
  }
}

/** Reads only the tables whose definition or pages differ from `previous`, as a migration makes hundreds of commits. */
export function readVersion(database: Database, content: Buffer, previous: Version): Version {
  const hasSameSchema = layoutOf(content) === layoutOf(previous.content);
  const { tables, views } = hasSameSchema ? previous : readEmptyTables(database);
  const entries = [...tables].map(([name, table]): [string, StoredTable] => {
    const earlier = previous.tables.get(name);
    const isUnchanged =
      earlier?.definition === table.definition &&
      earlier.rootPage === table.rootPage &&
      earlier.pages.every(({ start, end }) =>
        content.subarray(start, end).equals(previous.content.subarray(start, end)),
      );
    if (isUnchanged) return [name, { ...earlier, columns: table.columns }];
    const rows = database.all(`select * from "${name.replaceAll('"', '""')}"`).map((row) => JSON.stringify(toRow(row)));
    const pages = database.all(
      'select (pageno - 1) * pgsize as start, pageno * pgsize as end from dbstat where name = ?',
      name,
    );
    return [name, { ...table, rows, pages: pages as unknown as StoredTable['pages'] }];
  });
  return { content, tables: new Map(entries), views };
}

export function compareVersions(before: Version, after: Version): Record<string, TableChanges> {
  return Object.fromEntries(
    [...new Map([...before.tables, ...after.tables])].map(([name, { columns }]) => {
      const [old, current] = [before.tables.get(name)?.rows ?? [], after.tables.get(name)?.rows ?? []];
      return [name, { ...columns, ...(old === current ? { rows: [], removed: [] } : rowDifference(old, current)) }];
    }),
  );
}

/** Blobs become hexadecimal text, and integers beyond 2^53 decimal text. */
export function toRow(record: object): Row {
  return Object.fromEntries(
    Object.entries(record).map(([column, value]) => {
      if (value instanceof Uint8Array) return [column, Buffer.from(value).toString('hex')];
      return [column, typeof value === 'bigint' ? String(value) : value];
    }),
  );
}

function readEmptyTables(database: Database): Omit<Version, 'content'> {
  const relations = database.all(LIST_RELATIONS) as Record<'name' | 'type', string>[];
  const all = database.all(LIST_COLUMNS) as { owner: string; name: string; serial: string | null }[];
  const definitions = database.all(LIST_DEFINITIONS) as { name: string; definition: string; root: number }[];
  const tableOf = (table: string): StoredTable => {
    const own = all.filter(({ owner }) => owner === table);
    const serials = Object.fromEntries(own.flatMap(({ name, serial }) => (serial === null ? [] : [[name, serial]])));
    const { definition = '', root = 0 } =
      definitions.find(({ name }) => name.toLowerCase() === table.toLowerCase()) ?? {};
    return { columns: { serials }, definition, rootPage: root, rows: [], pages: [] };
  };
  const tables = relations.filter(({ type }) => type === 'table');
  return {
    tables: new Map(tables.map(({ name }) => [name, tableOf(name)])),
    views: relations.filter(({ type }) => type !== 'table').map(({ name }) => name),
  };
}
