/** MySQL's wire protocol. A round trip is a `COM_QUERY` or a `COM_STMT_EXECUTE`, or a reset that releases something. */

import { type Dialect, MYSQL } from '../../../../kernel/services/sql/dialect.ts';
import type { DeferredCommit, Protocol, ServerMessage, StandbyFilter } from '../../proxy/protocol.ts';
import { Isolation, MYSQL_ISOLATION } from '../isolation.ts';
import { collapse, type Execution, hasEffect, ROWS_SHOWN, SqlClassifier, type SqlRequest } from '../sql-statement.ts';
import { LIST_BUILT_IN_FUNCTIONS, loadAnalyzer } from './analyze-sql.ts';
import { MysqlSession } from './session.ts';
import { MYSQL_STANDBY } from './standby.ts';
import { PacketReader } from './values.ts';

const HEADER_BYTES = 4;
const SEQUENCE_OFFSET = 3;
const COM = { quit: 1, query: 3, prepare: 22, execute: 23, sendLongData: 24, close: 25, fetch: 28 };
const RESETS = new Map([
  [17, 'COM_CHANGE_USER'],
  [31, 'COM_RESET_CONNECTION'],
]);
const UNANSWERED = [COM.quit, COM.sendLongData, COM.close];
const PACKET = { ok: 0, fileRequest: 0xfb, eof: 0xfe, error: 0xff };
const STATUS = {
  inTransaction: 1,
  autocommit: 2,
  moreResults: 8,
  cursorExists: 64,
  noBackslashEscapes: 1 << 9,
  ansiQuotes: 1 << 15,
};
const CAPABILITY = { compress: 1 << 5, deprecateEof: 1 << 24 };
/** A lock wait timeout undoes only its statement, as this does. */
const FAILING = query(
  "signal sqlstate 'HY000' set mysql_errno = 1205, message_text = 'Lock wait timeout exceeded (injected by quorate)'",
);
const BEGIN = query('start transaction');
const COMMIT = query('commit and no chain no release');
const DEADLOCK = 1213;

/** Receives the packets of a reply, and returns its summary. */
type ReplyReader = Generator<undefined, string, Buffer>;

/** The state that the connections to one server share. */
interface Shared {
  readonly classifier: SqlClassifier;
  readonly onError: ((message: string) => void) | undefined;
  /** A hidden COMMIT would reset `ROW_COUNT()`, so no commit is deferred once the service has used it. */
  usesRowCount: boolean;
}

/** Returns a factory of codecs for one server. `firstColumn` runs a query on it. */
export async function loadMysqlCodec(
  firstColumn: (sql: string) => Promise<readonly string[]>,
  onError?: Shared['onError'],
): Promise<() => Protocol> {
  const builtIn = await firstColumn(LIST_BUILT_IN_FUNCTIONS).catch(() => []);
  const shared = { classifier: new SqlClassifier(await loadAnalyzer(builtIn)), onError, usesRowCount: false };
  return () => new MysqlProtocol(shared);
}

class MysqlProtocol implements Protocol<SqlRequest> {
  readonly hasPassiveReads = true;
  readonly failing = FAILING;
  hasTableLocks = false;
  private readonly shared: Shared;
  private readonly isolation = new Isolation(MYSQL_ISOLATION, () => 'repeatable read');
  private readonly session = new MysqlSession(this);
  private status = STATUS.autocommit;
  private hasGreeted = false;
  /** Present while a reply is arriving. */
  private reader: ReplyReader | undefined;
  private hasRows = false;
  /** The server awaits the file of a `LOAD DATA LOCAL`, which ends with an empty packet. */
  private isUploading = false;
  /** The server awaits the client's part of the authentication in a `COM_CHANGE_USER`. */
  private isAuthenticating = false;
  private readonly prepared = new Map<number, { readonly sql: string; types: readonly number[] }>();

  constructor(shared: Shared) {
    this.shared = shared;
  }

  get isInTransaction(): boolean {
    return (this.status & STATUS.inTransaction) !== 0;
  }

  get isAutocommit(): boolean {
    return (this.status & STATUS.autocommit) !== 0;
  }

  /** Each reply reports the two modes that change the reading of a string. */
  private get dialect(): Dialect {
    const hasEscapes = (this.status & STATUS.noBackslashEscapes) === 0;
    return { ...MYSQL, hasEscapes, hasDoubleQuotedStrings: (this.status & STATUS.ansiQuotes) === 0 };
  }

  readRequest(bytes: Buffer): SqlRequest | undefined {
    const packet = packetIn(bytes);
    if (packet === undefined) return undefined;
    const own = bytes.subarray(0, HEADER_BYTES + packet.length);
    if (this.isUploading) {
      this.isUploading = packet.length > 0;
      return { bytes: own, expectsReply: false };
    }
    const [command = 0] = packet;
    // Only a command has the sequence number 0. Other packets belong to the authentication.
    if (bytes[SEQUENCE_OFFSET] !== 0 || UNANSWERED.includes(command)) return { bytes: own, expectsReply: false };
    const requestOf = (executions: readonly Execution[]): SqlRequest =>
      this.session.query(this.shared.classifier.request(own, executions, true, this.isolation.follow(executions)));
    const reset = RESETS.get(command);
    if (reset !== undefined) {
      this.isolation.onReset();
      this.isolation.onTransactionEnd();
      return this.session.reset(own, reset);
    }
    if (command === COM.execute) return requestOf(this.readExecution(packet.subarray(1)));
    if (command !== COM.query && command !== COM.prepare) return { bytes: own, expectsReply: true };
    const sql = packet.toString('utf8', 1);
    this.shared.usesRowCount ||= /\brow_count\s*\(/i.test(sql);
    if (command === COM.prepare) return { bytes: own, expectsReply: true, description: collapse(sql) };
    return requestOf([{ sql, values: [], dialect: this.dialect }]);
  }

  readMessage(bytes: Buffer, request: SqlRequest | undefined): ServerMessage | undefined {
    const packet = packetIn(bytes);
    if (packet === undefined) return undefined;
    const length = HEADER_BYTES + packet.length;
    const isError = packet[0] === PACKET.error;
    if (!this.hasGreeted && !isError) withdrawCapabilities(packet);
    this.hasGreeted = true;
    if (request === undefined) return { length };
    if (this.reader === undefined) {
      this.hasRows = false;
      this.reader = this.readReply(request.bytes[HEADER_BYTES] ?? 0, request.bytes.subarray(HEADER_BYTES + 1));
      this.reader.next();
    }
    const text = isError ? `ERROR: ${packet.toString('utf8', 9)}` : this.reader.next(packet).value;
    if (text === undefined) return { length, isPrompt: this.isUploading || this.isAuthenticating };
    if (isError) this.shared.onError?.(text);
    this.isUploading = false;
    this.isAuthenticating = false;
    this.reader = undefined;
    const isDeadlock = isError && packet.readUInt16LE(1) === DEADLOCK;
    // A deadlock rolls the transaction back, and an error packet has no status flags.
    if (isDeadlock) this.status &= ~STATUS.inTransaction;
    // SET TRANSACTION precedes its transaction, so only a held statement ends its effect.
    if (request.statement && !this.isInTransaction) this.isolation.onTransactionEnd();
    const { hasRows } = this;
    const result = { text, isError, isDeadlock, isEmpty: !hasRows, hasEffect: hasEffect(request, hasRows, isError) };
    this.session.onReply(request, result, request === FAILING);
    return { length, result };
  }

  /** Each command of a script commits separately, and starting a transaction would release table locks. */
  deferCommit(request: SqlRequest): DeferredCommit<SqlRequest> | undefined {
    const isAutocommit = this.isAutocommit && !this.isInTransaction;
    const isEquivalent = request.dmlCommands === 1 && !this.hasTableLocks && !this.shared.usesRowCount;
    if (!request.mayModifyRows || !isAutocommit || !isEquivalent) return undefined;
    return { begin: BEGIN, execute: request, commit: COMMIT, merge: mergeReplies };
  }

  demote(): StandbyFilter<SqlRequest> {
    return MYSQL_STANDBY;
  }

  private readExecution(body: Buffer): Execution[] {
    const reader = new PacketReader(body);
    const statement = this.prepared.get(reader.unsigned(4)) ?? { sql: 'EXECUTE', types: [] };
    // The flags and the iteration count precede the parameters.
    reader.bytes(5);
    const nulls = reader.bytes(Math.ceil(statement.types.length / 8));
    if (reader.unsigned(1) === 1) statement.types = statement.types.map(() => reader.unsigned(2) & 0xff);
    return [{ sql: statement.sql, values: reader.binaryValues(statement.types, nulls, 0), dialect: this.dialect }];
  }

  private *readReply(command: number, body: Buffer): ReplyReader {
    if (command === COM.prepare) return yield* this.readPrepared(body.toString());
    if (RESETS.has(command)) return yield* this.readReset();
    if (command === COM.fetch) return `${(yield* this.readUntilEof()).length} rows`;
    if (command !== COM.query && command !== COM.execute) {
      const packet = yield;
      if (packet[0] === PACKET.ok) this.status = statusField(packet).readUInt16LE();
      return 'OK';
    }
    const results: string[] = [];
    do results.push(yield* this.readResult(command === COM.execute));
    while (this.status & STATUS.moreResults);
    const locking = /^\s*(un)?lock tables?\b/i.exec(body.toString('latin1', 0, 100));
    if (locking !== null) this.hasTableLocks = locking[1] === undefined;
    return results.join('; ');
  }

  /** Only the last packet of an authentication is an OK packet. */
  private *readReset(): ReplyReader {
    let packet = yield;
    while (packet[0] !== PACKET.ok) {
      this.isAuthenticating = true;
      packet = yield;
    }
    this.status = statusField(packet).readUInt16LE();
    this.hasTableLocks = false;
    return 'OK';
  }

  private *readPrepared(sql: string): ReplyReader {
    const header = yield;
    const reader = new PacketReader(header.subarray(1));
    const [id, columns, parameters] = [reader.unsigned(4), reader.unsigned(2), reader.unsigned(2)];
    this.prepared.set(id, { sql, types: Array.from({ length: parameters }, () => 0) });
    for (const count of [parameters, columns]) if (count > 0) yield* this.readUntilEof();
    return 'OK';
  }

  private *readResult(isBinary: boolean): ReplyReader {
    let first = yield;
    if (first[0] === PACKET.fileRequest) {
      this.isUploading = true;
      first = yield;
    }
    if (first[0] === PACKET.ok) {
      const affected = new PacketReader(first.subarray(1)).lengthEncoded();
      this.status = statusField(first).readUInt16LE();
      this.hasRows ||= affected > 0;
      return `OK ${affected}`;
    }
    const types = (yield* this.readUntilEof()).map((definition) => definition.at(-6) ?? 0);
    const rows = this.status & STATUS.cursorExists ? [] : yield* this.readUntilEof();
    this.hasRows ||= rows.length > 0 || (this.status & STATUS.cursorExists) !== 0;
    const shown = rows.slice(0, ROWS_SHOWN).map((row) => {
      const reader = new PacketReader(isBinary ? row.subarray(1) : row);
      const values = isBinary
        ? reader.binaryValues(types, reader.bytes(Math.ceil((types.length + 2) / 8)), 2)
        : types.map(() => reader.text());
      return `(${values.join(', ')})`;
    });
    return [`SELECT ${rows.length}`, ...shown].join(' ');
  }

  private *readUntilEof(): Generator<undefined, Buffer[], Buffer> {
    const packets: Buffer[] = [];
    let packet = yield;
    while (!isEof(packet)) {
      packets.push(packet);
      packet = yield;
    }
    this.status = statusField(packet).readUInt16LE();
    return packets;
  }
}

function query(sql: string): SqlRequest {
  return {
    bytes: Buffer.concat([Buffer.of(sql.length + 1, 0, 0, 0, COM.query), Buffer.from(sql)]),
    expectsReply: true,
  };
}

/** Hides the transaction in the status flags. An error at the commit takes the place of the last packet. */
function mergeReplies(executed: readonly Buffer[], [committed]: readonly Buffer[]): readonly Buffer[] {
  for (const [index, message] of executed.entries()) {
    const packet = message.subarray(HEADER_BYTES);
    if (!isEof(packet) && (index > 0 || packet[0] !== PACKET.ok)) continue;
    const field = statusField(packet);
    field.writeUInt16LE(field.readUInt16LE() & ~STATUS.inTransaction);
  }
  if (committed?.[HEADER_BYTES] !== PACKET.error) return executed;
  committed[SEQUENCE_OFFSET] = executed.length;
  return [...executed.slice(0, -1), committed];
}

function isEof(packet: Buffer): boolean {
  return packet[0] === PACKET.eof && packet.length === 5;
}

/** The status flags of an EOF packet, or of an OK packet, in which they follow the row count and the insert id. */
function statusField(packet: Buffer): Buffer {
  if (isEof(packet)) return packet.subarray(3);
  const reader = new PacketReader(packet.subarray(1));
  reader.lengthEncoded();
  reader.lengthEncoded();
  return reader.bytes(2);
}

function packetIn(bytes: Buffer): Buffer | undefined {
  const end = bytes.length < HEADER_BYTES ? Infinity : HEADER_BYTES + bytes.readUIntLE(0, 3);
  return bytes.length < end ? undefined : bytes.subarray(HEADER_BYTES, end);
}

/** Edits the server's greeting, so that every client uses one format of replies. That excludes MariaDB's extensions. */
function withdrawCapabilities(greeting: Buffer): void {
  const low = greeting.indexOf(0, 1) + 14;
  const [high, extended] = [low + 5, low + 14];
  greeting.writeUInt16LE(greeting.readUInt16LE(low) & ~CAPABILITY.compress, low);
  greeting.writeUInt16LE(greeting.readUInt16LE(high) & ~(CAPABILITY.deprecateEof >> 16), high);
  greeting.writeUInt32LE(0, extended);
}
