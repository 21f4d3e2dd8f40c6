/**
 * Adds a probe query around each statement of a connection, and removes the replies to those probes. A probe is part of
 * the client's own query or pipeline, so it runs before the implicit commit releases the locks.
 */
import { isUtf8 } from 'node:buffer';
import { Duplex } from 'node:stream';
import { serialize } from 'pg-protocol';
import { ENCRYPTION_REQUESTS, type Frame, frameAt, HEADER_BYTES, startupLength } from '../messages.ts';
import type { ScriptStatement } from './parse-script.ts';

const NAME = 'quorate_probe';
/** For each message of the client, the messages that can end the server's answer to it. */
const ENDS: Readonly<Record<string, string>> = { P: '1', B: '2', C: '3', D: 'Tn', E: 'CIs', S: 'Z', Q: 'Z', F: 'Z' };
/** Errors, notices and changes of parameters reach the client even during a probe. */
const PROBE_REPLIES = '123TDCZ';

export interface Prober {
  /** A query that returns one value. */
  readonly sqlOf: (statement: ScriptStatement) => string;
  /** Gets each notice of the server, and returns whether the client must not see it. */
  readonly onNotice: (message: string) => boolean;
  readonly parse: (sql: string) => ScriptStatement[];
  /** Gets the values of the probes of a statement that has ended. */
  readonly onStatement: (statement: ScriptStatement, before?: string, after?: string) => void;
}

/** An answer that the server has yet to give. */
interface Expected {
  readonly ends: string;
  readonly isHidden?: true;
  readonly isSync?: boolean;
  readonly onValue?: (value: string) => void;
}

export class ProbingConnection extends Duplex {
  private readonly server: Duplex;
  private readonly prober: Prober;
  private readonly prepared = new Map<string, ScriptStatement | undefined>();
  private readonly portals = new Map<string, ScriptStatement | undefined>();
  private readonly expected: Expected[] = [];
  private fromClient: Buffer = Buffer.alloc(0);
  private fromServer: Buffer = Buffer.alloc(0);
  private hasStarted = false;
  private awaitsRefusal = false;
  private isInTransaction = false;
  /** Its probe follows the next `Sync`. */
  private standalone: ScriptStatement | undefined;

  constructor(server: Duplex, prober: Prober) {
    super();
    this.server = server;
    this.prober = prober;
    server.on('data', (bytes: Buffer) => this.onServerData(bytes)).on('close', () => this.destroy());
  }

  override _read(): void {}

  override _write(bytes: Buffer, _: BufferEncoding, done: () => void): void {
    const output: Buffer[] = [];
    this.fromClient = Buffer.concat([this.fromClient, bytes]);
    for (;;) {
      const frame = this.hasStarted ? frameAt(this.fromClient, 0) : undefined;
      const length = (this.hasStarted ? frame?.end : startupLength(this.fromClient)) ?? Infinity;
      if (length > this.fromClient.length) break;
      const message = this.fromClient.subarray(0, length);
      this.fromClient = this.fromClient.subarray(length);
      output.push(...(frame ? this.translate(frame, message) : [this.start(message)]));
    }
    this.server.write(Buffer.concat(output));
    done();
  }

  override _final(done: () => void): void {
    this.server.end();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.server.destroy();
    done(error);
  }

  private start(message: Buffer): Buffer {
    this.awaitsRefusal = ENCRYPTION_REQUESTS.includes(message.readUInt32BE(4));
    this.hasStarted = !this.awaitsRefusal;
    return message;
  }

  private translate({ type, body }: Frame, message: Buffer): Buffer[] {
    const { expected, prepared, portals, standalone } = this;
    if (type === 'Q') return this.translateQuery(message);
    if (type === 'P') prepared.set(body.cstring(), this.prober.parse(body.cstring())[0]);
    if (type === 'B') portals.set(body.cstring(), prepared.get(body.cstring()));
    if (type === 'E') return this.translateExecute(portals.get(body.cstring()), message);
    // The server ignores a `Sync` that precedes the data of a COPY.
    if ('cf'.includes(type) && expected.at(-1)?.isSync) expected.pop();
    if (type === 'S' && standalone) {
      this.standalone = undefined;
      return [message, ...this.probeAfter(standalone)];
    }
    const ends = ENDS[type];
    if (ends !== undefined) expected.push({ ends, isSync: type === 'S' });
    return [message];
  }

  private translateQuery(message: Buffer): Buffer[] {
    const { expected, prober } = this;
    const text = message.subarray(HEADER_BYTES, -1);
    const statements: ScriptStatement[] = isUtf8(text)
      ? prober.parse(text.toString())
      : [{ sql: text.toString('latin1'), probe: 'unobserved', operations: [] }];
    const [first] = statements;
    const mustRunAlone = first?.probe === 'after' || (first?.needsTransaction && !this.isInTransaction);
    if (statements.length === 1 && mustRunAlone) return [message, ...this.probeAfter(first)];
    const parts = statements.map((statement) => {
      if (statement.probe === 'unobserved') prober.onStatement(statement);
      if (statement.probe !== 'inside') {
        expected.push({ ends: 'C' });
        return statement.sql;
      }
      const [before, after] = this.readersOf(statement);
      expected.push(
        { ends: 'C', isHidden: true, onValue: before },
        { ends: 'C' },
        { ends: 'C', isHidden: true, onValue: after },
      );
      // The statement may end with a comment.
      return `${prober.sqlOf(statement)};${statement.sql}\n;${prober.sqlOf(statement)};`;
    });
    expected.push({ ends: 'Z' });
    return [statements.some(({ probe }) => probe === 'inside') ? serialize.query(parts.join('')) : message];
  }

  private translateExecute(statement: ScriptStatement | undefined, message: Buffer): Buffer[] {
    const readers = statement?.probe === 'inside' ? this.readersOf(statement) : undefined;
    const before = statement && readers ? this.probe(statement, readers[0]) : [];
    this.expected.push({ ends: 'CIs' });
    if (statement?.probe === 'after') this.standalone = statement;
    if (statement?.probe === 'unobserved') this.prober.onStatement(statement);
    return [...before, message, ...(statement && readers ? this.probe(statement, readers[1]) : [])];
  }

  private readersOf(statement: ScriptStatement): [(before: string) => void, (after: string) => void] {
    let before: string | undefined;
    return [
      (value) => {
        before = value;
      },
      (after) => this.prober.onStatement(statement, before, after),
    ];
  }

  /** The client gets only the second `ReadyForQuery`, so that it cannot disconnect before the probe has answered. */
  private probeAfter(statement: ScriptStatement): Buffer[] {
    this.expected.push({ ends: 'Z', isHidden: true, isSync: false });
    const messages = this.probe(statement, (after) => this.prober.onStatement(statement, undefined, after));
    this.expected.push({ ends: 'Z' });
    return [...messages, serialize.sync()];
  }

  /** The names keep the unnamed statement and portal of the client intact. */
  private probe(statement: ScriptStatement, onValue: (value: string) => void): Buffer[] {
    this.expected.push(...['3', '1', '2', 'C', '3'].map((ends): Expected => ({ ends, isHidden: true, onValue })));
    return [
      serialize.close({ type: 'S', name: NAME }),
      serialize.parse({ name: NAME, text: this.prober.sqlOf(statement) }),
      serialize.bind({ portal: NAME, statement: NAME }),
      serialize.execute({ portal: NAME }),
      serialize.close({ type: 'P', name: NAME }),
    ];
  }

  private onServerData(bytes: Buffer): void {
    const output = this.awaitsRefusal ? [bytes.subarray(0, 1)] : [];
    this.fromServer = Buffer.concat([this.fromServer, bytes.subarray(output.length)]);
    this.awaitsRefusal = false;
    for (let frame = frameAt(this.fromServer, 0); frame !== undefined; frame = frameAt(this.fromServer, 0)) {
      const message = this.fromServer.subarray(0, frame.end);
      this.fromServer = this.fromServer.subarray(frame.end);
      if (!this.isHidden(frame)) output.push(message);
    }
    if (output.length > 0) this.push(Buffer.concat(output));
  }

  private isHidden({ type, body }: Frame): boolean {
    const { expected } = this;
    if (type === 'N') return this.prober.onNotice(messageOf(body));
    if (type === 'Z') this.isInTransaction = body.string(1) !== 'I';
    // After an error, the server skips everything up to its next `ReadyForQuery`.
    if (type === 'Z') while (expected.length > 0 && expected[0]?.ends !== 'Z') expected.shift();
    const [next] = expected;
    if (next?.ends.includes(type)) expected.shift();
    if (!next?.isHidden || !(next.ends === 'Z' ? 'Z' : PROBE_REPLIES).includes(type)) return false;
    if (type === 'D' && body.int16() === 1) next.onValue?.(body.string(body.int32()));
    return true;
  }
}

function messageOf(notice: Frame['body']): string {
  for (let field = notice.cstring(); field !== ''; field = notice.cstring())
    if (field.startsWith('M')) return field.slice(1);
  return '';
}
