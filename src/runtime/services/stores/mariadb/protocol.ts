/** MySQL's wire protocol. A round trip is a `COM_QUERY` or a `COM_STMT_EXECUTE`. */
import type { Protocol, Request, ServerMessage } from '../../proxy/link.ts';
import { type Execution, ROWS_SHOWN, sqlStatement } from '../sql-statement.ts';
import { PacketReader } from './values.ts';

const HEADER_BYTES = 4;
const COM = { quit: 1, query: 3, prepare: 22, execute: 23, sendLongData: 24, close: 25, fetch: 28 };
const UNANSWERED = [COM.quit, COM.sendLongData, COM.close];
const PACKET = { ok: 0, eof: 0xfe, error: 0xff };
const STATUS = { inTransaction: 1, moreResults: 8, cursorExists: 64 };
const CAPABILITY = { compress: 1 << 5, localFiles: 1 << 7, deprecateEof: 1 << 24 };
/** A lock wait timeout undoes only its statement, as this does. */
const FAILING =
  "signal sqlstate 'HY000' set mysql_errno = 1205, message_text = 'Lock wait timeout exceeded (injected by quorate)'";

/** Receives the packets of a reply, and returns its summary. */
type ReplyReader = Generator<undefined, string, Buffer>;

export class MysqlProtocol implements Protocol {
  hasTableLocks = false;
  private status = 0;
  private hasGreeted = false;
  /** One reader per command that the server has not answered. */
  private readonly readers: ReplyReader[] = [];
  private readonly prepared = new Map<number, { readonly sql: string; types: readonly number[] }>();

  get isInTransaction(): boolean {
    return (this.status & STATUS.inTransaction) !== 0;
  }

  readRequest(bytes: Buffer): Request | undefined {
    const packet = packetIn(bytes);
    if (packet === undefined) return undefined;
    const own = bytes.subarray(0, HEADER_BYTES + packet.length);
    const [command = 0] = packet;
    // Only a command has the sequence number 0. Other packets belong to the authentication.
    if (bytes[3] !== 0 || UNANSWERED.includes(command)) return { bytes: own, replies: 0 };
    const body = packet.subarray(1);
    const reader = this.readReply(command, body);
    reader.next();
    this.readers.push(reader);
    const executions =
      command === COM.query
        ? [{ sql: body.toString(), values: [] }]
        : command === COM.execute
          ? this.readExecution(body)
          : [];
    return { bytes: own, replies: 1, statement: sqlStatement(executions) };
  }

  readMessage(bytes: Buffer): ServerMessage | undefined {
    const packet = packetIn(bytes);
    if (packet === undefined) return undefined;
    if (!this.hasGreeted && packet[0] !== PACKET.error) withdrawCapabilities(packet);
    this.hasGreeted = true;
    const reply =
      packet[0] === PACKET.error ? `ERROR: ${packet.toString('utf8', 9)}` : this.readers[0]?.next(packet).value;
    if (reply !== undefined) this.readers.shift();
    return { length: HEADER_BYTES + packet.length, reply };
  }

  failing(): Buffer {
    return Buffer.concat([Buffer.of(FAILING.length + 1, 0, 0, 0, COM.query), Buffer.from(FAILING)]);
  }

  private readExecution(body: Buffer): Execution[] {
    const reader = new PacketReader(body);
    const statement = this.prepared.get(reader.unsigned(4)) ?? { sql: 'EXECUTE', types: [] };
    // The flags and the iteration count precede the parameters.
    reader.bytes(5);
    const nulls = reader.bytes(Math.ceil(statement.types.length / 8));
    if (reader.unsigned(1) === 1) statement.types = statement.types.map(() => reader.unsigned(2) & 0xff);
    return [{ sql: statement.sql, values: reader.binaryValues(statement.types, nulls, 0) }];
  }

  private *readReply(command: number, body: Buffer): ReplyReader {
    if (command === COM.prepare) return yield* this.readPrepared(body.toString());
    if (command === COM.fetch) return `${(yield* this.readUntilEof()).length} rows`;
    if (command !== COM.query && command !== COM.execute) {
      yield;
      return 'OK';
    }
    const results: string[] = [];
    do results.push(yield* this.readResult(command === COM.execute));
    while (this.status & STATUS.moreResults);
    const locking = /^\s*(un)?lock tables?\b/i.exec(body.toString('latin1', 0, 100));
    if (locking !== null) this.hasTableLocks = locking[1] === undefined;
    return results.join('; ');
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
    const first = yield;
    if (first[0] === PACKET.ok) {
      const reader = new PacketReader(first.subarray(1));
      const [affected] = [reader.lengthEncoded(), reader.lengthEncoded()];
      this.status = reader.unsigned(2);
      return `OK ${affected}`;
    }
    const types = (yield* this.readUntilEof()).map((definition) => definition.at(-6) ?? 0);
    const rows = this.status & STATUS.cursorExists ? [] : yield* this.readUntilEof();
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
    while (packet[0] !== PACKET.eof || packet.length !== 5) {
      packets.push(packet);
      packet = yield;
    }
    this.status = packet.readUInt16LE(3);
    return packets;
  }
}

function packetIn(bytes: Buffer): Buffer | undefined {
  const end = bytes.length < HEADER_BYTES ? Infinity : HEADER_BYTES + bytes.readUIntLE(0, 3);
  return bytes.length < end ? undefined : bytes.subarray(HEADER_BYTES, end);
}

/** Edits the server's greeting, so that every client uses one format of replies. That excludes MariaDB's extensions. */
function withdrawCapabilities(greeting: Buffer): void {
  const low = greeting.indexOf(0, 1) + 14;
  const [high, extended] = [low + 5, low + 14];
  greeting.writeUInt16LE(greeting.readUInt16LE(low) & ~(CAPABILITY.compress | CAPABILITY.localFiles), low);
  greeting.writeUInt16LE(greeting.readUInt16LE(high) & ~(CAPABILITY.deprecateEof >> 16), high);
  greeting.writeUInt32LE(0, extended);
}
