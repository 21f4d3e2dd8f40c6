/**
 * Makes one connection behave as if its server were a hot standby. Hidden statements precede the first query of each
 * transaction. They have no `Sync`, so they join that transaction, and they are named, so the unnamed statement survives.
 */
import { serialize } from 'pg-protocol';
import { editCode, maskSql, POSTGRES } from '../../../../kernel/services/sql/dialect.ts';
import type { Request, StandbyFilter } from '../../proxy/protocol.ts';
import { collapse } from '../sql-statement.ts';
import { frameAt, HEADER_BYTES, typeAt } from './messages.ts';

export interface StandbyPolicy {
  /** The hidden statements for a transaction that begins now. */
  readonly prefix: readonly string[];
  /** `commands` have no literals. `prefix` is the one with which their transaction began. */
  onQuery?(commands: readonly string[], prefix: readonly string[]): void;
  onPrefixError?(): void;
}

export const READ_ONLY = ['set transaction read only'];
export const OLD_PRIMARY: StandbyPolicy = { prefix: READ_ONLY };
export const TRANSACTION_END = /^(?:commit|end|abort|rollback)\b(?!.* to )/i;

const NAME = 'quorate_standby';
const NOTHING = Buffer.alloc(0);
const MAJOR_VERSION = 3;
/** These commands take no snapshot, and some must precede it. */
const PREAMBLE = /^(?:begin|start|set|reset|discard|commit|end|abort|rollback)\b/i;
/** The last message of the reply to a `Parse`, `Bind`, `Close`, `Describe` or `Execute`. */
const COMPLETIONS = '123TnCIs';
const FUNCTIONS: Readonly<Record<string, string>> = {
  pg_is_in_recovery: 'true',
  pg_last_wal_receive_lsn: 'pg_current_wal_insert_lsn()',
  pg_last_wal_replay_lsn:
    "coalesce(nullif(current_setting('quorate.replay_lsn', true), '')::pg_lsn, pg_current_wal_insert_lsn())",
  pg_last_xact_replay_timestamp:
    "coalesce(nullif(current_setting('quorate.replay_time', true), '')::timestamptz, clock_timestamp())",
};
const CALL = new RegExp(
  String.raw`(\bfrom\s+)?\b(?:pg_catalog\.)?(${Object.keys(FUNCTIONS).join('|')})\s*\(\s*\)(?:(\s*;?\s*$)|)`,
  'gi',
);
const WEAK_ISOLATION = /\b(isolation\s+level\s+)read\s+(?:un)?committed/gi;

export class PostgresStandby implements StandbyFilter {
  private readonly policy: StandbyPolicy;
  private readonly prepared: Map<string, string>;
  private phase: 'startup' | 'encryption' | 'ready' | 'busy';
  /** Messages wait here while the server is busy, because only `ReadyForQuery` shows whether a transaction has ended. */
  private unsent: Buffer = NOTHING;
  /** Whether each outstanding reply of the extended protocol is hidden. */
  private hidden: boolean[] = [];
  /** Present once the current transaction has its prefix. */
  private prefix: readonly string[] | undefined;

  /** `prepared` has the statements of a connection that is already open. */
  constructor(policy: StandbyPolicy, prepared?: ReadonlyMap<string, string>) {
    this.policy = policy;
    this.prepared = new Map(prepared);
    this.phase = prepared === undefined ? 'startup' : 'ready';
  }

  send({ bytes }: Request): Buffer {
    if (this.phase === 'startup') {
      this.phase = bytes.readUInt16BE(4) === MAJOR_VERSION ? 'ready' : 'encryption';
      return bytes;
    }
    this.unsent = Buffer.concat([this.unsent, bytes]);
    return this.takeUnsent();
  }

  receive(bytes: Buffer): ReturnType<StandbyFilter['receive']> {
    if (this.phase === 'encryption') {
      this.phase = 'startup';
      return { length: 1, toClient: bytes.subarray(0, 1) };
    }
    const frame = frameAt(bytes, 0);
    if (frame === undefined) return undefined;
    const { type, end: length, body } = frame;
    const toClient = bytes.subarray(0, length);
    if (type === 'S' && body.cstring() === 'in_hot_standby')
      return { length, toClient: messageOf('S', 'in_hot_standby\0on\0') };
    if (type === 'Z') {
      if (body.string(1) === 'I') this.prefix = undefined;
      this.hidden = [];
      this.phase = 'ready';
      return { length, toClient, toServer: this.takeUnsent() };
    }
    const isHidden = COMPLETIONS.includes(type) ? this.hidden.shift() : type === 'N' && this.hidden[0];
    if (type !== 'E' || !this.hidden[0]) return { length, toClient: isHidden ? NOTHING : toClient };
    this.policy.onPrefixError?.();
    return { length, toClient };
  }

  private takeUnsent(): Buffer {
    const messages: Buffer[] = [];
    while (this.phase === 'ready') {
      const frame = frameAt(this.unsent, 0);
      if (frame === undefined) break;
      messages.push(...this.translate(this.unsent.subarray(0, frame.end)));
      this.unsent = this.unsent.subarray(frame.end);
      if ('PBCDE'.includes(frame.type)) this.hidden.push(false);
      if ('QSF'.includes(frame.type)) this.phase = 'busy';
    }
    return Buffer.concat(messages);
  }

  /** Latin-1 preserves the bytes of any encoding. */
  private translate(message: Buffer): Buffer[] {
    const type = typeAt(message, 0);
    if (!'QPB'.includes(type)) return [message];
    const fields = message.toString('latin1', HEADER_BYTES).split('\0');
    const [first = '', second = ''] = fields;
    if (type === 'B') return [...this.prefixFor(this.prepared.get(second) ?? 'execute', true), message];
    if (type === 'P') {
      this.prepared.set(first, second);
      return [...this.prefixFor(second, false), messageOf(type, fields.with(1, emulateFunctions(second)).join('\0'))];
    }
    const prefix = this.prefixFor(first, true);
    // A query that begins with BEGIN cannot change the isolation level after a snapshot has been imported.
    const sql =
      prefix.length > 0 && this.policy.prefix !== READ_ONLY
        ? editCode(first, POSTGRES, (code) => code.replace(WEAK_ISOLATION, '$1repeatable read'))
        : first;
    return [...prefix, messageOf(type, `${emulateFunctions(sql)}\0`)];
  }

  private prefixFor(sql: string, isExecuted: boolean): Buffer[] {
    const commands = maskSql(sql, POSTGRES, () => ' ')
      .split(';')
      .map(collapse)
      .filter(Boolean);
    const isQuery = !commands.every((command) => PREAMBLE.test(command));
    const statements = isQuery && this.prefix === undefined ? this.policy.prefix : [];
    if (isQuery) {
      this.prefix ??= statements;
      this.policy.onQuery?.(commands, this.prefix);
    }
    if (isExecuted && TRANSACTION_END.test(commands.at(-1) ?? '')) this.prefix = undefined;
    const messages = statements.flatMap((text) => [
      serialize.parse({ name: NAME, text }),
      serialize.bind({ portal: NAME, statement: NAME }),
      serialize.execute({ portal: NAME }),
      serialize.close({ type: 'P', name: NAME }),
      serialize.close({ type: 'S', name: NAME }),
    ]);
    this.hidden.push(...messages.map(() => true));
    return messages;
  }
}

/** A subquery keeps the name of the column. In FROM, it needs an alias. */
function emulateFunctions(sql: string): string {
  return editCode(sql, POSTGRES, (code, start) =>
    code.replace(CALL, (_, from: string | undefined, name: string, end?: string) => {
      const isLast = end !== undefined && start + code.length === sql.length;
      return `${from ?? ''}(select ${FUNCTIONS[name.toLowerCase()]} as ${name})${from && isLast ? ` ${name}` : ''}${isLast ? '' : (end ?? '')}`;
    }),
  );
}

function messageOf(type: string, body: string): Buffer {
  const message = Buffer.from(type.padEnd(HEADER_BYTES) + body, 'latin1');
  message.writeUInt32BE(message.length - 1, 1);
  return message;
}
