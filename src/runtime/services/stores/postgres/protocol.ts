/**
 * PostgreSQL's wire protocol, version 3. A round trip is a `Query`, or the messages up to a `Sync` or `Flush` if they
 * contain an `Execute`. Client libraries decode only the server's messages, and keep neither their boundaries nor binary
 * values, so the proxy reads the few fields that it shows.
 */
import { serialize } from 'pg-protocol';
import { BufferReader } from 'pg-protocol/dist/buffer-reader.js';
import type { Protocol, Request, ServerMessage } from '../../proxy/link.ts';
import { BINARY, printable } from '../../proxy/printable.ts';
import { type Execution, ROWS_SHOWN, sqlStatement } from '../sql-statement.ts';

const SSL_REQUEST = 80_877_103;
const GSS_REQUEST = 80_877_104;
const HEADER_BYTES = 5;
/** The server answers `Query`, `Sync` and `FunctionCall` with `ReadyForQuery`. */
const ANSWERED = 'QSF';
/** `Parse`, `Bind`, `Describe`, `Execute` and `Close` wait for a later message. */
const BUFFERED = 'PBDEC';
/** Raising an error in the server leaves the transaction aborted, as a real failure does. */
const FAILING = serialize.query(
  "do $$ begin raise 'could not serialize access (injected by quorate)' using errcode = '40001'; end $$",
);

interface Frame {
  readonly type: string;
  readonly end: number;
  readonly body: BufferReader;
}

export class PostgresProtocol implements Protocol {
  backend: number | undefined;
  isInTransaction = false;
  wantsTls = false;
  private hasStarted = false;
  private awaitsRefusal = false;
  private readonly prepared = new Map<string, string>();
  private readonly portals = new Map<string, Execution>();
  private rows: string[] = [];
  private results: string[] = [];

  readRequest(bytes: Buffer): Request | undefined {
    if (!this.hasStarted) return this.readStartup(bytes);
    const frames: Frame[] = [];
    for (let frame = frameAt(bytes, 0); frame !== undefined; frame = frameAt(bytes, frame.end)) {
      frames.push(frame);
      const isAnswered = ANSWERED.includes(frame.type);
      if (BUFFERED.includes(frame.type) || (frame.type === 'H' && frame.end < bytes.length)) continue;
      const statement = sqlStatement(frames.flatMap((each) => this.executionsOf(each)));
      return {
        bytes: bytes.subarray(0, frame.end),
        replies: Number(isAnswered),
        statement: statement && { ...statement, canFail: statement.canFail && isAnswered },
      };
    }
    return undefined;
  }

  readMessage(bytes: Buffer): ServerMessage | undefined {
    if (this.awaitsRefusal && bytes.length > 0) {
      this.awaitsRefusal = false;
      return { length: 1 };
    }
    const frame = frameAt(bytes, 0);
    if (frame === undefined) return undefined;
    const { type, end: length, body } = frame;
    if (type === 'K') this.backend = body.int32();
    if (type === 'D' && this.rows.length < ROWS_SHOWN) this.rows.push(`(${readValues(body).join(', ')})`);
    if (type === 'C') this.results.push([body.cstring(), ...this.rows.splice(0)].join(' '));
    if (type === 'E') this.results.push(`ERROR: ${/\0M([^\0]*)/.exec(body.string(length - HEADER_BYTES))?.[1]}`);
    // `CopyInResponse` asks for the data, without which the statement would never end.
    if (type !== 'Z') return { length, isPrompt: type === 'G' };
    this.isInTransaction = body.string(1) !== 'I';
    return { length, reply: [...this.results.splice(0), ...this.rows.splice(0)].join('; ') };
  }

  failing(): Buffer {
    return FAILING;
  }

  /** The server has no certificate, so it refuses encryption with one byte. */
  private readStartup(bytes: Buffer): Request | undefined {
    const length = bytes.length < 8 ? Infinity : Math.max(8, bytes.readUInt32BE());
    if (bytes.length < length) return undefined;
    const code = bytes.readUInt32BE(4);
    this.wantsTls = code === SSL_REQUEST;
    this.awaitsRefusal = this.wantsTls || code === GSS_REQUEST;
    this.hasStarted = !this.awaitsRefusal;
    return { bytes: bytes.subarray(0, length), replies: Number(this.hasStarted) };
  }

  private executionsOf({ type, body }: Frame): Execution[] {
    if (type === 'Q') return [{ sql: body.cstring(), values: [] }];
    if (type === 'E') return [this.portals.get(body.cstring()) ?? { sql: 'FETCH', values: [] }];
    if (type === 'P') this.prepared.set(body.cstring(), body.cstring());
    if (type === 'B') {
      const [portal, name] = [body.cstring(), body.cstring()];
      // The format codes precede the values.
      body.bytes(2 * (body.int16() & 0xffff));
      this.portals.set(portal, { sql: this.prepared.get(name) ?? `EXECUTE ${name}`, values: readValues(body) });
    }
    return [];
  }
}

function frameAt(bytes: Buffer, start: number): Frame | undefined {
  if (bytes.length < start + HEADER_BYTES) return undefined;
  const end = start + 1 + bytes.readUInt32BE(start + 1);
  if (bytes.length < end) return undefined;
  const body = new BufferReader();
  body.setBuffer(start + HEADER_BYTES, bytes);
  return { type: bytes.toString('latin1', start, start + 1), end, body };
}

function readValues(body: BufferReader): string[] {
  return Array.from({ length: body.int16() & 0xffff }, () => {
    const length = body.int32();
    return length < 0 ? 'NULL' : describeValue(body.bytes(length));
  });
}

/** The messages do not carry types, so a binary value of an integer's size is shown as one. */
function describeValue(bytes: Buffer): string {
  const text = printable(bytes);
  if (text !== BINARY) return text;
  if (bytes.length === 16) return bytes.toString('hex');
  if (bytes.length === 8) return String(bytes.readBigInt64BE());
  return [1, 2, 4].includes(bytes.length) ? String(bytes.readIntBE(0, bytes.length)) : BINARY;
}
