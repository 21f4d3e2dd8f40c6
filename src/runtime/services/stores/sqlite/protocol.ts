/**
 * The codec for the messages of native/sqlite, which are NUL-terminated and which the server only echoes.
 *
 * `read SQL`, `begin SQL` (the first read of a longer transaction), `write SQL` and `commit` ask for permission, and the
 * echo grants it. The SQL may be empty. The process then performs the step itself, and reports `done RESULT_CODE`.
 * `try-commit` is a commit that a reader could make fail. After PRAGMA foreign_keys, a kind has that value, as in `write=on`.
 */
import { Transform } from 'node:stream';
import { maskSql, SQLITE } from '../../../../kernel/services/sql/dialect.ts';
import type { Statement } from '../../../../kernel/services/statement.ts';
import type { Row, TableChanges } from '../../../../kernel/services/testbed.ts';
import type { Protocol, Request, Result, ServerMessage } from '../../proxy/protocol.ts';
import { meaningOf } from '../sql-meaning.ts';
import { collapse, ROWS_SHOWN, sqlFieldsOf } from '../sql-statement.ts';
import { usesWal } from './database-file.ts';
import { compareVersions, EMPTY_VERSION, type Version } from './tables.ts';

const ERRORS: Readonly<Record<string, string>> = { 5: 'SQLITE_BUSY', 517: 'SQLITE_BUSY_SNAPSHOT' };
const WRITTEN_TABLE =
  /^(?:(?:insert|replace)(?: or \w+)? into|update(?: or \w+)?|delete from) (?:\S+?\.)?["`[]?([\p{L}\w]+)/iu;
const ROW_LENGTH_MAX = 300;
const COMMIT: Statement = {
  template: 'commit',
  text: 'commit',
  isRead: false,
  canFail: false,
  verb: 'commit',
  isLocal: true,
};

export interface CodecContext {
  /** The version that was read last, which suffices for the names of tables. */
  readonly latest: Version;
  committed(): Version;
  abort(reason: string): void;
}

export class SqliteProtocol implements Protocol {
  readonly server = new Transform({ transform: (bytes, _, done) => process.nextTick(done, null, bytes) });
  readonly failing: Request = { bytes: Buffer.from('fail \0'), expectsReply: true };
  readonly admitReaders = Buffer.from('!');
  isInTransaction = false;
  hasTableLocks = false;
  private step = '';
  private requested = '';
  private beforeCommit = EMPTY_VERSION;
  private readonly context: CodecContext;

  constructor(context: CodecContext) {
    this.context = context;
  }

  readRequest(bytes: Buffer): Request | undefined {
    const { length, kind, text, foreignKeys } = parseMessage(bytes);
    if (length === 0) return undefined;
    const request = { bytes: bytes.subarray(0, length), expectsReply: kind !== 'done' };
    if (kind === 'unsupported')
      this.context.abort(
        `The service uses ${text}, under which transactions cannot be scheduled: remove it for this test.`,
      );
    if (kind !== 'done') this.requested = kind;
    if (kind === 'try-commit') return { ...request, statement: { ...COMMIT, canFail: true, canAdmitReaders: true } };
    if (kind === 'done' || this.isHarmlessPragma(kind, text)) return request;
    const statement = kind === 'commit' ? COMMIT : statementOf(kind, text, this.context.latest);
    return { ...request, statement: kind === 'write' && foreignKeys ? { ...statement, foreignKeys } : statement };
  }

  readMessage(bytes: Buffer): ServerMessage | undefined {
    const { length, kind, text } = parseMessage(bytes);
    if (length === 0) return undefined;
    if (kind === 'done') return { length, result: this.resultOf(text) };
    this.step = kind === 'try-commit' ? 'commit' : kind;
    if (this.step === 'commit') this.beforeCommit = this.committed();
    return { length, isPrompt: true };
  }

  /** Drivers send pragmas on each new connection. A switch to or from WAL is held, because two at once fail. */
  private isHarmlessPragma(kind: string, sql: string): boolean {
    if (!/^\s*pragma\b/i.test(sql)) return false;
    if (!/journal_mode/i.test(sql)) return kind === 'read' || kind === 'begin';
    return !/[=(]/.test(sql) || /\bwal\b/i.test(sql) === usesWal(this.committed().content);
  }

  /** The codec runs in the handler of a socket, where nothing would catch an exception. */
  private committed(): Version {
    try {
      return this.context.committed();
    } catch (error) {
      this.context.abort((error as Error).message);
      return EMPTY_VERSION;
    }
  }

  private resultOf(code: string): Result {
    this.hasTableLocks = true;
    this.isInTransaction = this.requested === (code === '0' ? 'write' : 'try-commit');
    if (code !== '0') return { text: ERRORS[code] ?? `SQLite error ${code}`, isError: true, hasEffect: false };
    // The shim sees the lock of a write, but not whether its statement succeeds.
    if (this.step !== 'commit')
      return { text: this.isInTransaction ? 'lock granted' : 'ok', isError: false, hasEffect: this.isInTransaction };
    const [before, after] = [this.beforeCommit, this.committed()];
    const isAltered = (table: string): boolean =>
      before.tables.has(table) && before.tables.get(table)?.definition !== after.tables.get(table)?.definition;
    const changed = Object.entries(compareVersions(before, after)).filter(
      ([table, { rows, removed }]) => rows.length + removed.length > 0 || isAltered(table),
    );
    return {
      text:
        changed
          .map(([table, changes]) =>
            isAltered(table) ? `changed the schema of ${table}` : describeChanges(table, changes),
          )
          .join('; ') || 'ok',
      isError: false,
      hasEffect: true,
      writes: changed.map(([table]) => table),
    };
  }
}

function parseMessage(bytes: Buffer): Record<'kind' | 'foreignKeys' | 'text', string> & { readonly length: number } {
  const [space, end] = [bytes.indexOf(' '), bytes.indexOf(0)];
  const [kind = '', foreignKeys = ''] = bytes.toString('utf8', 0, space).toLowerCase().split('=');
  return { length: end + 1, kind, foreignKeys, text: bytes.toString('utf8', space + 1, end) };
}

/** Only the first statement of a transaction is visible, so a longer one may read any table. */
function statementOf(kind: string, sql: string, { tables, views }: Version): Statement {
  const template = collapse(maskSql(sql, SQLITE).replaceAll(/\bx\?/gi, '?')) || kind;
  const words = new Set(template.toLowerCase().match(/[\p{L}\w]+/gu));
  const isMentioned = (name: string): boolean => words.has(name.toLowerCase());
  const mentioned = [...tables.keys()].filter(isMentioned);
  const reads = kind === 'begin' || mentioned.length === 0 || views.some(isMentioned) ? [...tables.keys()] : mentioned;
  const isRead = kind !== 'write';
  const writes = mentioned.filter((name) => name.toLowerCase() === WRITTEN_TABLE.exec(template)?.[1]?.toLowerCase());
  const access = isRead || writes.length > 0 ? { reads, writes } : {};
  return {
    ...meaningOf(template, SQLITE),
    template,
    text: collapse(sql) || kind,
    isRead,
    canFail: !isRead,
    isLocal: true,
    ...access,
    ...sqlFieldsOf([{ sql, values: [], dialect: SQLITE }]),
  };
}

/** An update shows the first column, which is usually the key, and the columns that changed. */
function describeChanges(table: string, { rows, removed }: TableChanges): string {
  const list = (verb: string, all: readonly Row[]): string[] => {
    const shown = all.slice(0, ROWS_SHOWN).map((row) => JSON.stringify(row).slice(0, ROW_LENGTH_MAX));
    const rest = all.length > ROWS_SHOWN ? ` and ${all.length - ROWS_SHOWN} more` : '';
    return all.length === 0 ? [] : [`${verb} ${table} ${shown.join(', ')}${rest}`];
  };
  if (rows.length !== removed.length) return [...list('deleted', removed), ...list('inserted', rows)].join('; ');
  const updates = rows.map((row, index) =>
    Object.fromEntries(
      Object.entries(row).filter(([name, value], column) => column === 0 || removed[index]?.[name] !== value),
    ),
  );
  return list('updated', updates).join('');
}
