/**
 * Runs a caller's query on a database file. SQLite's WebAssembly build has no interrupt and no authorizer, so the query
 * runs in a thread that can be terminated, and as the body of a view. A view can hold nothing but one SELECT, which
 * cannot write, attach a database or name a file. `node:sqlite` has an authorizer, but no limit on memory, and a thread
 * cannot be terminated during one of its queries.
 */
import type { Database, SQLiteValue } from 'node-sqlite3-wasm';
import type { Threads } from '../../kernel/call-services.ts';
import { TIMER_MS_MAX } from '../../kernel/limits.ts';
import { createTables, openDatabase, type SqlValue, type Tables } from './sqlite.ts';

export interface SelectRequest {
  readonly path: string;
  readonly sql: string;
  readonly offset: number;
  readonly limit: number;
  /** The size of the table, with which the limit on memory grows. */
  readonly records?: number;
  /** Longer text is cut. */
  readonly cellLengthMax: number;
}

export interface Selected {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
  /** The number of rows of the whole result, or a lower bound. */
  readonly total: number;
  readonly isTotalExact: boolean;
}

/** `error` is SQLite's message. */
type SelectOutcome = Selected | { readonly error: string };

/** Prepares a query on empty tables, without running it. */
interface CheckRequest {
  readonly tables: Tables;
  readonly sql: string;
}

/** `columns` are those of the first table that the query reads, and `names` those of its result. */
type CheckOutcome =
  { readonly columns: readonly string[]; readonly names: readonly string[] } | { readonly error: string };

export type SqlRequest = CheckRequest | SelectRequest;

export interface SqlThread {
  check(request: CheckRequest): Promise<CheckOutcome | 'timeout'>;
  select(request: SelectRequest): Promise<SelectOutcome | 'timeout'>;
}

/** A request also ends with `timeout` when the signal aborts. */
export async function withSqlThread<Result>(
  { threads, signal }: { readonly threads: Threads; readonly signal: AbortSignal },
  remainingMs: () => number,
  use: (thread: SqlThread) => Promise<Result>,
): Promise<Result> {
  const thread = threads.start();
  const call = async <Outcome>(request: SqlRequest): Promise<Outcome | 'timeout'> => {
    let stop = (): void => {};
    const stopped = new Promise<'timeout'>((resolve) => {
      stop = () => resolve('timeout');
    });
    const timer = setTimeout(stop, signal.aborted ? 0 : Math.max(0, Math.min(remainingMs(), TIMER_MS_MAX)));
    signal.addEventListener('abort', stop);
    try {
      const outcome = await Promise.race([thread.call(request) as Promise<Outcome>, stopped]);
      // The thread still has the file open.
      if (outcome === 'timeout') await thread.close();
      return outcome;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', stop);
    }
  };
  try {
    return await use({ check: call, select: call });
  } finally {
    await thread.close();
  }
}

/** The handler of the thread. */
export function runSql(request: SqlRequest): Promise<CheckOutcome | SelectOutcome> {
  return 'tables' in request ? runCheck(request) : runSelect(request);
}

/** The program of a query shows each column that it reads, also through `*` or a natural join. */
async function runCheck({ tables, sql }: CheckRequest): Promise<CheckOutcome> {
  limitMemory(MEMORY_MB_MIN);
  const database = await openDatabase(':memory:');
  try {
    createTables(database, tables);
    defineResult(database, sql);
    const [name = '', columns = {}] = Object.entries(tables)[0] ?? [];
    const { rootpage } = database.get('SELECT rootpage FROM main.sqlite_schema WHERE name = ?', name) ?? {};
    const program = database.all('EXPLAIN SELECT * FROM temp.result');
    const cursors = program.filter(({ opcode, p2 }) => opcode === 'OpenRead' && p2 === rootpage).map(({ p1 }) => p1);
    // `IS NULL` and `typeof` may read only the type of a column.
    const read = program.flatMap(({ opcode, p1, p2, p3 }) =>
      cursors.includes(p1) ? (opcode === 'Column' ? [p2] : opcode === 'IsType' ? [p3] : []) : [],
    );
    return {
      columns: Object.keys(columns).filter((_, index) => read.includes(index)),
      names: resultNames(database).map(shortName),
    };
  } catch (error) {
    return errorOf(error);
  }
}

function defineResult(database: Database, sql: string): void {
  addFunctions(database);
  database.prepare(`CREATE TEMP VIEW result AS ${sql}`).run();
  database.exec('PRAGMA query_only = ON');
}

function resultNames(database: Database): string[] {
  return database.all("SELECT name FROM pragma_table_info('result')").map(({ name }) => name as string);
}

function shortName(name: string): string {
  return name.length > NAME_LENGTH_MAX ? `${name.slice(0, NAME_LENGTH_MAX)}…` : name;
}

function errorOf(error: unknown): { readonly error: string } {
  const { message } = error as Error;
  return { error: message === 'out of memory' ? `the query needs more than ${memoryMbMax} MB of memory` : message };
}

/** Counting further rows may take as long as the query, so it ends after this many rows or characters. */
const COUNTED = { rows: 10_000, characters: 20_000_000 };
const COLUMNS_MAX = 100;
const NAME_LENGTH_MAX = 40;

export async function runSelect(request: SelectRequest): Promise<SelectOutcome> {
  const { path, sql, offset, limit, cellLengthMax, records = 0 } = request;
  limitMemory(Math.min(MEMORY_MB_MAX, Math.max(MEMORY_MB_MIN, Math.ceil((records * SORT_BYTES) / 2 ** 20))));
  const database = await openDatabase(path, { readOnly: true });
  try {
    defineResult(database, sql);
    const names = resultNames(database);
    if (names.length > COLUMNS_MAX)
      return { error: `the result has ${names.length} columns, and the limit is ${COLUMNS_MAX}` };
    const columns = names.map(shortName);
    const rows: SqlValue[][] = [];
    let total = 0;
    let characters = 0;
    for (const row of database.prepare('SELECT * FROM temp.result').iterate()) {
      const cells = names.map((name) => row[name] as SQLiteValue);
      if (++total > offset && rows.length < limit) rows.push(cells.map((cell) => plainValue(cell, cellLengthMax)));
      for (const cell of cells) if (typeof cell === 'string' || cell instanceof Uint8Array) characters += cell.length;
      const isEnough = total >= offset + COUNTED.rows || (characters > COUNTED.characters && total > offset + 1);
      if (isEnough) return { columns, rows, total, isTotalExact: false };
    }
    return { columns, rows, total, isTotalExact: true };
  } catch (error) {
    return errorOf(error);
  }
}

function plainValue(value: SQLiteValue, lengthMax: number): SqlValue {
  if (value instanceof Uint8Array) return `x'${Buffer.from(value.subarray(0, lengthMax)).toString('hex')}'`;
  // A slice would keep the whole text in memory.
  if (typeof value === 'string') return ` ${value.slice(0, lengthMax)}`.slice(1);
  return typeof value === 'bigint' || (value !== null && !Number.isFinite(value)) ? String(value) : value;
}

function addFunctions(database: Database): void {
  const patterns = new Map<string, RegExp>();
  const find = (text: SQLiteValue, source: SQLiteValue): RegExpExecArray | null => {
    if (text === null || source === null) return null;
    const pattern = patterns.get(String(source)) ?? new RegExp(String(source).replace(/^\(\?i\)/, ''), 'i');
    if (patterns.size < PATTERNS_MAX) patterns.set(String(source), pattern);
    return pattern.exec(String(text));
  };
  const options = { deterministic: true };
  database.function('regexp', (source, text) => (text === null ? null : find(text, source) !== null), options);
  // Without a group's number, the result is the first group, or else the whole match.
  const extract = (text: SQLiteValue = null, source: SQLiteValue = null, group?: SQLiteValue): string | null =>
    (group === undefined ? find(text, source)?.slice(0, 2).at(-1) : find(text, source)?.[Number(group)]) ?? null;
  // The library takes the number of arguments from the function, and -1 allows any.
  database.function('regexp_extract', Object.defineProperty(extract, 'length', { value: -1 }), options);
}

const PATTERNS_MAX = 100;
const [MEMORY_MB_MIN, MEMORY_MB_MAX] = [256, 1900];
/** The memory in which a record is sorted by a few short columns. */
const SORT_BYTES = 130;
let memoryMbMax: number | undefined;
const PAGE_BYTES = 65_536;

interface WasmMemory {
  readonly buffer: ArrayBuffer;
  grow: (this: WasmMemory, pages: number) => number;
}

/** SQLite sorts in memory, and this build ignores its heap limit. The change affects only this thread. */
function limitMemory(megabytes: number): void {
  const isLimited = memoryMbMax !== undefined;
  memoryMbMax = megabytes;
  if (isLimited) return;
  const { prototype } = (globalThis as unknown as { WebAssembly: { Memory: { prototype: WasmMemory } } }).WebAssembly
    .Memory;
  const { grow } = prototype;
  prototype.grow = function (this: WasmMemory, pages: number): number {
    if (this.buffer.byteLength + pages * PAGE_BYTES > (memoryMbMax ?? 0) * 2 ** 20)
      throw new RangeError('out of memory');
    return grow.call(this, pages);
  };
}
