/**
 * PostgreSQL's wire protocol, version 3. A round trip is a `Query`, or the messages up to a `Sync` or `Flush` if they
 * contain an `Execute`. Client libraries decode only the server's messages, and keep neither their boundaries nor binary
 * values, so the proxy reads the few fields that it shows.
 */
import { serialize } from 'pg-protocol';
import { BufferReader } from 'pg-protocol/dist/buffer-reader.js';
import { BINARY, printable } from '../../proxy/printable.ts';
import type { DeferredCommit, Protocol, Result, ServerMessage } from '../../proxy/protocol.ts';
import { collapse, type Execution, hasEffect, ROWS_SHOWN, SqlClassifier, type SqlRequest } from '../sql-statement.ts';
import { LIST_PURE_FUNCTIONS, loadAnalyzer } from './analyze-sql.ts';

const SSL_REQUEST = 80_877_103;
const GSS_REQUEST = 80_877_104;
const HEADER_BYTES = 5;
/** The server answers `Query`, `Sync` and `FunctionCall` with `ReadyForQuery`. */
const ANSWERED = 'QSF';
/** `Parse`, `Bind`, `Describe`, `Execute` and `Close` wait for a later message. */
const BUFFERED = 'PBDEC';
/** Raising an error in the server leaves the transaction aborted, as a real failure does. */
const FAILING = query(
  "do $$ begin raise 'could not serialize access (injected by quorate)' using errcode = '40001'; end $$",
);
/** The client has no open transaction, so it must not get the timeout for one. */
const BEGIN = query('begin; set local idle_in_transaction_session_timeout = 0');
const COMMIT = query('commit');
/** `CommandComplete`, `EmptyQueryResponse` and `PortalSuspended` end an `Execute`. */
const EXECUTED = 'CIs';
const DEADLOCK = '40P01';

interface PostgresRequest extends SqlRequest {
  /** The offset after each `Execute`. */
  readonly executeEnds?: readonly number[];
  /** No `ReadyForQuery` need follow, so the reply also ends with an error or with the last `Execute`. */
  readonly lacksSync?: boolean;
}

/** The part of a reply that has arrived. */
class PartialReply {
  readonly rows: string[] = [];
  readonly results: string[] = [];
  hasRows = false;
  executed = 0;
  errorCode: string | undefined;
}

interface Frame {
  readonly type: string;
  readonly end: number;
  readonly body: BufferReader;
}

/** Returns a factory of codecs for one server. `firstColumn` runs a query on it. */
export async function loadPostgresCodec(
  firstColumn: (sql: string) => Promise<readonly string[]>,
): Promise<() => Protocol> {
  const classifier = new SqlClassifier(await loadAnalyzer(await firstColumn(LIST_PURE_FUNCTIONS)));
  return () => new PostgresProtocol(classifier);
}

class PostgresProtocol implements Protocol<PostgresRequest> {
  readonly failing = FAILING;
  backend: number | undefined;
  isInTransaction = false;
  wantsTls = false;
  private readonly classifier: SqlClassifier;
  private hasStarted = false;
  private awaitsRefusal = false;
  private readonly prepared = new Map<string, string>();
  private readonly portals = new Map<string, Execution>();
  /** The reply to a `Sync` includes the error of a `Parse` that was flushed earlier. */
  private lastParsed = '';
  private reply = new PartialReply();

  constructor(classifier: SqlClassifier) {
    this.classifier = classifier;
  }

  readRequest(bytes: Buffer): PostgresRequest | undefined {
    if (!this.hasStarted) return this.readStartup(bytes);
    const frames: Frame[] = [];
    for (let frame = frameAt(bytes, 0); frame !== undefined; frame = frameAt(bytes, frame.end)) {
      frames.push(frame);
      if (BUFFERED.includes(frame.type) || (frame.type === 'H' && frame.end < bytes.length)) continue;
      const executions = frames.flatMap((each) => this.executionsOf(each));
      const request = this.classifier.request(bytes.subarray(0, frame.end), executions, ANSWERED.includes(frame.type));
      if (executions.length === 0) return { ...request, description: collapse(this.lastParsed) };
      if (frame.type !== 'S') return request;
      return { ...request, executeEnds: frames.filter(({ type }) => type === 'E').map(({ end }) => end) };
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
    this.addToReply(frame);
    const endsEarly = request?.lacksSync && (type === 'E' || this.reply.executed === request.executeEnds?.length);
    // `CopyInResponse` asks for the data, without which the statement would never end.
    if (type !== 'Z' && !endsEarly) return { length, isPrompt: type === 'G' };
    this.isInTransaction = type === 'Z' ? body.string(1) !== 'I' : type !== 'E';
    return { length, result: this.endReply(request) };
  }

  /** The extended protocol commits at `Sync`, so it needs no BEGIN, which would also drop the unnamed statement. */
  deferCommit(request: PostgresRequest): DeferredCommit<PostgresRequest> | undefined {
    const { bytes, mayModifyRows, dmlCommands, executeEnds } = request;
    const isIdle = !this.isInTransaction && this.reply.executed === 0 && this.reply.errorCode === undefined;
    if (!isIdle || !mayModifyRows || dmlCommands === undefined) return undefined;
    if (typeAt(bytes, 0) === 'Q') return { begin: BEGIN, execute: request, commit: COMMIT, merge: mergeQuery };
    const end = executeEnds?.at(-1);
    if (end === undefined) return undefined;
    return {
      execute: { ...request, bytes: Buffer.concat([bytes.subarray(0, end), serialize.flush()]), lacksSync: true },
      commit: { bytes: bytes.subarray(end), expectsReply: true },
      merge: (executed, committed) => [...executed, ...committed],
    };
  }

  private addToReply({ type, end, body }: Frame): void {
    const { reply } = this;
    if (EXECUTED.includes(type)) reply.executed += 1;
    if (type === 'D') {
      reply.hasRows = true;
      if (reply.rows.length < ROWS_SHOWN) reply.rows.push(`(${readValues(body).join(', ')})`);
    } else if (type === 'C') {
      const tag = body.cstring();
      reply.hasRows ||= / [1-9]\d*$/.test(tag);
      reply.results.push([tag, ...reply.rows.splice(0)].join(' '));
    } else if (type === 'E') {
      const fields = body.string(end - HEADER_BYTES);
      reply.errorCode = /\0C(\w*)/.exec(fields)?.[1] ?? '';
      reply.results.push(`ERROR: ${/\0M([^\0]*)/.exec(fields)?.[1]}`);
    }
  }

  private endReply(request: PostgresRequest | undefined): Result {
    const { results, rows, hasRows, errorCode } = this.reply;
    this.reply = new PartialReply();
    const isError = errorCode !== undefined;
    return {
      // A `Sync` commits without a command tag.
      text: [...results, ...rows].join('; ') || (request?.endsTransaction ? 'COMMIT' : ''),
      isError,
      isDeadlock: errorCode === DEADLOCK,
      hasEffect: hasEffect(request, hasRows, isError),
    };
  }

  /** The server has no certificate, so it refuses encryption with one byte. */
  private readStartup(bytes: Buffer): PostgresRequest | undefined {
    const length = bytes.length < 8 ? Infinity : Math.max(8, bytes.readUInt32BE());
    if (bytes.length < length) return undefined;
    const code = bytes.readUInt32BE(4);
    this.wantsTls = code === SSL_REQUEST;
    this.awaitsRefusal = this.wantsTls || code === GSS_REQUEST;
    this.hasStarted = !this.awaitsRefusal;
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
      this.portals.set(portal, { sql: this.prepared.get(name) ?? `EXECUTE ${name}`, values: readValues(body) });
    }
    return [];
  }
}

function query(sql: string): PostgresRequest {
  return { bytes: serialize.query(sql), expectsReply: true };
}

/** A `Query` commits before its last `CommandComplete`, so that message takes the place of the one for COMMIT. */
function mergeQuery(executed: readonly Buffer[], committed: readonly Buffer[]): Buffer[] {
  const outcome = executed.findLast((message) => 'CE'.includes(typeAt(message, 0)));
  return [
    ...executed.slice(0, -1).filter((message) => message !== outcome),
    ...committed.map((message) => (typeAt(message, 0) === 'C' ? (outcome ?? message) : message)),
  ];
}

function typeAt(bytes: Buffer, start: number): string {
  return String.fromCharCode(bytes[start] ?? 0);
}

function frameAt(bytes: Buffer, start: number): Frame | undefined {
  if (bytes.length < start + HEADER_BYTES) return undefined;
  const end = start + 1 + bytes.readUInt32BE(start + 1);
  if (bytes.length < end) return undefined;
  const body = new BufferReader();
  body.setBuffer(start + HEADER_BYTES, bytes);
  return { type: typeAt(bytes, start), end, body };
}

function readValues(body: BufferReader): string[] {
  const values: string[] = [];
  for (let count = body.int16() & 0xffff; count > 0; count--) {
    const length = body.int32();
    values.push(length < 0 ? 'NULL' : describeValue(body.bytes(length)));
  }
  return values;
}

/** The messages do not carry types, so a binary value of an integer's size is shown as one. */
function describeValue(bytes: Buffer): string {
  const text = printable(bytes);
  if (text !== BINARY) return text;
  if (bytes.length === 16) return bytes.toString('hex');
  if (bytes.length === 8) return String(bytes.readBigInt64BE());
  return [1, 2, 4].includes(bytes.length) ? String(bytes.readIntBE(0, bytes.length)) : BINARY;
}
