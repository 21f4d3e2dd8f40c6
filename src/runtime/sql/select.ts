/**
 * Runs a caller's query on a database file. SQLite's WebAssembly build has no interrupt and no authorizer, so the query
 * runs in a thread that can be terminated, and as the body of a view. A view can hold nothing but one SELECT, which
 * cannot write, attach a database or name a file.
 */
import type { Database, SQLiteValue } from 'node-sqlite3-wasm';
import type { Threads } from '../../kernel/call-services.ts';
import { TIMER_MS_MAX } from '../../kernel/limits.ts';
import { openDatabase, type SqlValue } from './sqlite.ts';

export interface SelectRequest {
  readonly path: string;
  readonly sql: string;
  readonly offset: number;
  readonly limit: number;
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

export async function selectInThread(
  request: SelectRequest,
  { threads, signal }: { readonly threads: Threads; readonly signal: AbortSignal },
  timeoutMs: number,
): Promise<SelectOutcome | 'timeout'> {
  const thread = threads.start();
  let stop = (): void => {};
  const stopped = new Promise<'timeout'>((resolve) => {
    stop = () => resolve('timeout');
  });
  const timer = setTimeout(stop, signal.aborted ? 0 : Math.max(0, Math.min(timeoutMs, TIMER_MS_MAX)));
  signal.addEventListener('abort', stop);
  try {
    return await Promise.race([thread.call(request) as Promise<SelectOutcome>, stopped]);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
    await thread.close();
  }
}

/** Counting further rows may take as long as the query, so it ends after this many rows or characters. */
const COUNTED = { rows: 10_000, characters: 20_000_000 };
const COLUMNS_MAX = 100;
const NAME_LENGTH_MAX = 40;

/** The handler of the thread. */
export async function runSelect({ path, sql, offset, limit, cellLengthMax }: SelectRequest): Promise<SelectOutcome> {
  limitMemory();
  const database = await openDatabase(path, { readOnly: true });
  try {
    addFunctions(database);
    database.prepare(`CREATE TEMP VIEW result AS ${sql}`).run();
    database.exec('PRAGMA query_only = ON');
    const names = database.all("SELECT name FROM pragma_table_info('result')").map(({ name }) => name as string);
    if (names.length > COLUMNS_MAX)
      return { error: `the result has ${names.length} columns, and the limit is ${COLUMNS_MAX}` };
    const columns = names.map((name) => (name.length > NAME_LENGTH_MAX ? `${name.slice(0, NAME_LENGTH_MAX)}…` : name));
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
    const { message } = error as Error;
    return { error: message === 'out of memory' ? `the query needs more than ${MEMORY_MB_MAX} MB of memory` : message };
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
const MEMORY_MB_MAX = 256;
const PAGE_BYTES = 65_536;

interface WasmMemory {
  readonly buffer: ArrayBuffer;
  grow: (this: WasmMemory, pages: number) => number;
}

/** SQLite sorts in memory, and this build ignores its heap limit. The change affects only this thread. */
function limitMemory(): void {
  const { prototype } = (globalThis as unknown as { WebAssembly: { Memory: { prototype: WasmMemory } } }).WebAssembly
    .Memory;
  const { grow } = prototype;
  prototype.grow = function (this: WasmMemory, pages: number): number {
    if (this.buffer.byteLength + pages * PAGE_BYTES > MEMORY_MB_MAX * 2 ** 20) throw new RangeError('out of memory');
    return grow.call(this, pages);
  };
}
