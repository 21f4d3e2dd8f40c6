/**
 * PostgreSQL's wire protocol, version 3. A round trip is a `Query`, or the messages up to a `Sync` or `Flush` if they
 * contain an `Execute`. Client libraries decode only the server's messages, and keep neither their boundaries nor binary
 * values, so the proxy reads the few fields that it shows.
 */

import { serialize } from 'pg-protocol';
import type { BufferReader } from 'pg-protocol/dist/buffer-reader.js';
import { POSTGRES } from '../../../../kernel/services/sql/dialect.ts';
import type { IsolationLevel } from '../../../../kernel/services/statement.ts';
import { BINARY, printable } from '../../proxy/printable.ts';
import type { Batch, DeferredCommit, Protocol, Result, ServerMessage, StandbyFilter } from '../../proxy/protocol.ts';
import { Isolation, levelOf, POSTGRES_ISOLATION } from '../isolation.ts';
import { collapse, type Execution, hasEffect, ROWS_SHOWN, SqlClassifier } from '../sql-statement.ts';
import { loadAnalyzer, loadCommandParser } from './analyze-sql.ts';
import { BatchSplitter } from './batches.ts';
import {
  COMMIT,
  ENCRYPTION_REQUESTS,
  type Execute,
  type Frame,
  frameAt,
  HEADER_BYTES,
  mergeQuery,
  NO_IDLE_TIMEOUT,
  type PostgresRequest,
  query,
  startupLength,
  typeAt,
} from './messages.ts';
import { RELEASES_LOCKS, SessionClassifier } from './session-classifier.ts';
import { OLD_PRIMARY, PostgresStandby } from './standby.ts';

/** The server answers `Query`, `Sync` and `FunctionCall` with `ReadyForQuery`. */
const ANSWERED = 'QSF';
/** `Parse`, `Bind`, `Describe`, `Execute` and `Close` wait for a later message. */
const BUFFERED = 'PBDEC';
const RAISE = "do $$ begin raise 'could not serialize access (injected by quorate)' using errcode = '40001'; end $$";
/** Raising an error in the server leaves the transaction aborted, as a real failure does. */
const FAILING = query(RAISE);
/** A failed commit ends the transaction. */
const FAILING_COMMIT: PostgresRequest = {
  ...query(`rollback; ${RAISE}`),
  rewrite: (messages) => messages.filter((message) => typeAt(message, 0) !== 'C'),
};
const PLAIN_COMMIT = /^(?:commit|end)(?: work| transaction)?;?$/i;
const BEGIN = query(`begin; ${NO_IDLE_TIMEOUT}`);
/** `CopyData`, `CopyDone` and `CopyFail`. */
const COPYING = 'dcf';
/** `CommandComplete`, `EmptyQueryResponse` and `PortalSuspended` end an `Execute`. */
const EXECUTED = 'CIs';
const STARTUP_LEVEL = /default[_-]transaction[_-]isolation[\0=](.*)/i;
const DEADLOCK = '40P01';
/** A search retains the content of each reply, so a longer one has only a checksum. */
const CONTENT_LENGTH_MAX = 4_096;

/** The part of a reply that has arrived. */
class PartialReply {
  readonly rows: string[] = [];
  readonly results: string[] = [];
  /** The rows and command tags, one per line. */
  content: string | undefined = '';
  hasRows = false;
  errorCode: string | undefined;

  append(line: string | undefined): void {
    const { content } = this;
    const fits = content !== undefined && line !== undefined && content.length + line.length < CONTENT_LENGTH_MAX;
    this.content = fits ? `${content}${line}\n` : undefined;
  }
}

/** The parts of the catalog that the codec needs. The server fills them before the first schedule. */
export class ServerFacts {
  readonly pureFunctions = new Set<string>();
  parentTables: ReadonlyMap<string, readonly string[]> = new Map();
  /** The result of `LIST_DEFAULT_LEVELS`. Null matches any role or database. */
  defaultLevels: readonly (readonly [role: string | null, database: string | null, level: string])[] = [];
}

/** Returns a factory of codecs for one server. */
export async function loadPostgresCodec(facts = new ServerFacts()): Promise<() => Protocol> {
  const analyze = await loadAnalyzer(facts.pureFunctions);
  const [classifier, withoutLocks] = [new SqlClassifier(analyze), new SqlClassifier(analyze, RELEASES_LOCKS)];
  const splitter = new BatchSplitter(classifier, await loadCommandParser());
  return () => new PostgresProtocol(new SessionClassifier(classifier, withoutLocks), splitter, facts);
}

class PostgresProtocol implements Protocol<PostgresRequest> {
  readonly failing = FAILING;
  readonly hasPassiveReads = true;
  backend: number | undefined;
  isInTransaction = false;
  wantsTls = false;
  private readonly classifier: SessionClassifier;
  private readonly splitter: BatchSplitter;
  private readonly facts: ServerFacts;
  private readonly isolation = new Isolation(POSTGRES_ISOLATION, () => this.initialLevel());
  /** The parameters of the startup message, each name and value after a NUL. */
  private startup = '';
  /** The server cancels a serializable transaction at its commit only if it has written, and is not aborted yet. */
  private hasWritten = false;
  private hasStarted = false;
  private awaitsRefusal = false;
  private readonly prepared = new Map<string, string>();
  private readonly portals = new Map<string, Execution>();
  /** The reply to a `Sync` includes the error of a `Parse` that was flushed earlier. */
  private lastParsed = '';
  private dialect = POSTGRES;
  private reply = new PartialReply();
  /** The `Execute` messages since the last `Sync`, and their completions since the last `ReadyForQuery`. */
  private readonly pipeline = { sent: 0, completed: 0, hasFailed: false };
  /** The server ignores a `Sync` that precedes the data of a COPY, so the next `Sync` gets the only reply. */
  private lastSync: 'none' | 'sent' | 'ignored' = 'none';

  constructor(classifier: SessionClassifier, splitter: BatchSplitter, facts: ServerFacts) {
    this.facts = facts;
    this.splitter = splitter;
    this.classifier = classifier;
  }

  readRequest(bytes: Buffer): PostgresRequest | undefined {
    if (!this.hasStarted) return this.readStartup(bytes);
    const frames: Frame[] = [];
    for (let frame = frameAt(bytes, 0); frame !== undefined; frame = frameAt(bytes, frame.end)) {
      frames.push(frame);
      if (BUFFERED.includes(frame.type) || (frame.type === 'H' && frame.end < bytes.length)) continue;
      return this.requestOf(bytes.subarray(0, frame.end), frames, frame.type);
    }
    return undefined;
  }

  readMessage(bytes: Buffer, request: PostgresRequest | undefined): ServerMessage | undefined {
    if (this.awaitsRefusal && bytes.length > 0) {
      this.awaitsRefusal = false;
      return { length: 1 };
    }
    const frame = frameAt(bytes, 0);
    if (frame === undefined) return undefined;
    const { type, end: length, body } = frame;
    if (type === 'K') this.backend = body.int32();
    if (type === 'S' && body.cstring() === 'standard_conforming_strings')
      this.dialect = { ...POSTGRES, hasEscapes: body.cstring() === 'off' };
    this.addToReply(frame);
    const endsEarly =
      request?.lacksSync && (type === 'E' || this.pipeline.completed === request.executes?.at(-1)?.ordinal);
    // `CopyInResponse` asks for the data, without which the statement would never end.
    if (type !== 'Z' && !endsEarly) return { length, isPrompt: type === 'G' };
    const status = type === 'Z' ? body.string(1) : undefined;
    if (status === 'E' || status === 'I') this.hasWritten = false;
    if (status === 'I') this.isolation.onTransactionEnd();
    this.isInTransaction = status ? status !== 'I' : type !== 'E' && this.reply.results.at(-1) !== 'COMMIT';
    const result = this.endReply(request);
    this.classifier.onReply(request, result);
    return { length, result };
  }

  /** The extended protocol commits at `Sync`, so it needs no BEGIN, which would also drop the unnamed statement. */
  deferCommit(request: PostgresRequest): DeferredCommit<PostgresRequest> | undefined {
    const { bytes, mayModifyRows, dmlCommands, executes, expectsReply } = request;
    const isIdle = !this.isInTransaction && this.pipeline.completed === 0 && !this.pipeline.hasFailed;
    if (!isIdle || !mayModifyRows || dmlCommands === undefined) return undefined;
    if (typeAt(bytes, 0) === 'Q') return { begin: BEGIN, execute: request, commit: COMMIT, merge: mergeQuery };
    const end = executes?.at(-1)?.end;
    if (end === undefined || !expectsReply) return undefined;
    return {
      execute: { ...request, bytes: Buffer.concat([bytes.subarray(0, end), serialize.flush()]), lacksSync: true },
      commit: { bytes: bytes.subarray(end), expectsReply: true },
      merge: (executed, committed) => [...executed, ...committed],
    };
  }

  /** After an error in a pipeline, the server answers nothing before the next `Sync`. */
  batchOf(request: PostgresRequest): Batch<PostgresRequest> | undefined {
    return this.pipeline.hasFailed ? undefined : this.splitter.batchOf(request, this.isInTransaction);
  }

  demote(): StandbyFilter {
    return new PostgresStandby(OLD_PRIMARY, this.prepared);
  }

  private requestOf(bytes: Buffer, frames: readonly Frame[], lastType: string): PostgresRequest {
    const executes = frames.flatMap((frame) =>
      this.executionsOf(frame).map(
        (each): Execute => ({ ...each, dialect: this.dialect, end: frame.end, ordinal: ++this.pipeline.sent }),
      ),
    );
    const expectsReply = ANSWERED.includes(lastType) && !(lastType === 'S' && this.lastSync === 'ignored');
    if (ANSWERED.includes(lastType)) this.pipeline.sent = 0;
    if (lastType === 'S') this.lastSync = expectsReply ? 'sent' : 'none';
    else if (executes.length > 0) this.lastSync = 'none';
    else if (COPYING.includes(lastType) && this.lastSync === 'sent') this.lastSync = 'ignored';
    const level = this.isolation.follow(executes);
    const request = this.classifier.request(this.isInTransaction, bytes, executes, expectsReply, level);
    if (executes.length === 0) return { ...request, description: collapse(this.lastParsed) };
    const { statement, mayModifyRows = false } = request;
    const canFailCommit = this.hasWritten && statement?.isolation === 'serializable';
    this.hasWritten = (this.hasWritten || mayModifyRows) && statement?.verb !== 'commit';
    if (canFailCommit && expectsReply && PLAIN_COMMIT.test(statement.text))
      return { ...request, statement: { ...statement, canFail: true }, failing: FAILING_COMMIT };
    return 'SH'.includes(lastType) ? { ...request, executes } : request;
  }

  private initialLevel(): IsolationLevel {
    const has = (name: string, value: string | null): boolean =>
      value === null || this.startup.includes(`\0${name}\0${value}\0`);
    const stored = this.facts.defaultLevels.find(([role, database]) => has('user', role) && has('database', database));
    return levelOf(STARTUP_LEVEL.exec(this.startup)?.[1] ?? stored?.[2]) ?? 'read committed';
  }

  private addToReply({ type, end, body }: Frame): void {
    const { reply, pipeline } = this;
    if (EXECUTED.includes(type)) pipeline.completed += 1;
    if (type === 'Z') pipeline.completed = 0;
    if (type === 'Z' || type === 'E') pipeline.hasFailed = type === 'E';
    if (type === 'D') {
      reply.hasRows = true;
      if (reply.rows.length >= ROWS_SHOWN && reply.content === undefined) return;
      const cells = readCells(body);
      if (reply.rows.length < ROWS_SHOWN) reply.rows.push(`(${cells.map(describeValue).join(', ')})`);
      reply.append(
        end > CONTENT_LENGTH_MAX ? undefined : JSON.stringify(cells.map((cell) => cell?.toString('latin1'))),
      );
    } else if (type === 'C') {
      const tag = body.cstring();
      reply.append(tag);
      reply.hasRows ||= / [1-9]\d*$/.test(tag);
      reply.results.push([tag, ...reply.rows.splice(0)].join(' '));
    } else if (type === 'E') {
      const fields = body.string(end - HEADER_BYTES);
      reply.errorCode = /\0C(\w*)/.exec(fields)?.[1] ?? '';
      reply.results.push(`ERROR: ${/\0M([^\0]*)/.exec(fields)?.[1]}`);
    }
  }

  private endReply(request: PostgresRequest | undefined): Result {
    const { results, rows, hasRows, errorCode, content } = this.reply;
    this.reply = new PartialReply();
    const isError = errorCode !== undefined;
    const parents = request?.statement?.writes?.map((table) => this.facts.parentTables.get(table));
    return {
      // A `Sync` commits without a command tag.
      text:
        [...results.slice(0, request?.ownCommands), ...rows].join('; ') || (request?.endsTransaction ? 'COMMIT' : ''),
      parents: parents?.every((each) => each !== undefined) ? parents.flat() : undefined,
      content: isError ? undefined : content,
      isError,
      isDeadlock: errorCode === DEADLOCK,
      isEmpty: !hasRows,
      hasEffect: hasEffect(request, hasRows, isError),
    };
  }

  /** The server has no certificate, so it refuses encryption with one byte. */
  private readStartup(bytes: Buffer): PostgresRequest | undefined {
    const length = startupLength(bytes) ?? Infinity;
    if (bytes.length < length) return undefined;
    const code = bytes.readUInt32BE(4);
    this.wantsTls = code === ENCRYPTION_REQUESTS[0];
    this.awaitsRefusal = ENCRYPTION_REQUESTS.includes(code);
    this.hasStarted = !this.awaitsRefusal;
    this.startup = `\0${bytes.toString('utf8', 8, length)}`;
    return { bytes: bytes.subarray(0, length), expectsReply: this.hasStarted, description: 'connect', lacksSync: true };
  }

  private executionsOf({ type, body }: Frame): Execution[] {
    if (type === 'Q') return [{ sql: body.cstring(), values: [] }];
    if (type === 'E') return [this.portals.get(body.cstring()) ?? { sql: 'FETCH', values: [] }];
    if (type === 'P') {
      const name = body.cstring();
      this.lastParsed = body.cstring();
      this.prepared.set(name, this.lastParsed);
    }
    if (type === 'B') {
      const [portal, name] = [body.cstring(), body.cstring()];
      // The format codes precede the values.
      body.bytes(2 * (body.int16() & 0xffff));
      this.portals.set(portal, {
        sql: this.prepared.get(name) ?? `EXECUTE ${name}`,
        values: readCells(body).map(describeValue),
      });
    }
    return [];
  }
}

/** NULL is undefined. */
function readCells(body: BufferReader): (Buffer | undefined)[] {
  const cells: (Buffer | undefined)[] = [];
  for (let count = body.int16() & 0xffff; count > 0; count--) {
    const length = body.int32();
    cells.push(length < 0 ? undefined : body.bytes(length));
  }
  return cells;
}

/** The messages do not carry types, so a binary value of an integer's size is shown as one. */
function describeValue(bytes: Buffer | undefined): string {
  if (bytes === undefined) return 'NULL';
  const text = printable(bytes);
  if (text !== BINARY) return text;
  // Binary JSONB is the version 1 and the text. A short scalar could also be an integer.
  const json = bytes[0] === 1 ? printable(bytes.subarray(1)) : BINARY;
  if (json !== BINARY && (![1, 2, 4, 8].includes(bytes.length) || /^(?:\{".*\}|\[.*\]|".*")$/.test(json))) return json;
  if (bytes.length === 16) return bytes.toString('hex');
  if (bytes.length === 8) return String(bytes.readBigInt64BE());
  return [1, 2, 4].includes(bytes.length) ? String(bytes.readIntBE(0, bytes.length)) : BINARY;
}
