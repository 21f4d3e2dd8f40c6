/** Loads the bundled SQLite on first use, and writes tables to a new database file. */
import type { Database } from 'node-sqlite3-wasm';

export type SqlValue = string | number | null;

/** The type of each column, by table. */
export type Tables = Readonly<Record<string, Readonly<Record<string, string>>>>;

export async function openDatabase(path: string, options?: { readonly readOnly: true }): Promise<Database> {
  const { default: sqlite } = await import('node-sqlite3-wasm');
  return new sqlite.Database(path, options);
}

export async function writeTables<Schema extends Tables>(
  path: string,
  tables: Schema,
  rows: Readonly<Record<keyof Schema, Iterable<readonly SqlValue[]>>>,
): Promise<void> {
  const database = await openDatabase(path);
  try {
    // An incomplete file is deleted, so it needs no journal.
    database.exec('PRAGMA page_size = 32768; PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN');
    for (const [name, columns] of Object.entries(tables)) {
      const definitions = Object.entries(columns).map(([column, type]) => `"${column}" ${type}`);
      database.exec(`CREATE TABLE ${name} (${definitions.join()})`);
      const insert = database.prepare(`INSERT INTO ${name} VALUES (${definitions.map(() => '?').join()})`);
      try {
        for (const row of rows[name] ?? []) insert.run(row as SqlValue[]);
      } finally {
        insert.finalize();
      }
    }
    database.exec('COMMIT');
  } finally {
    database.close();
  }
}
