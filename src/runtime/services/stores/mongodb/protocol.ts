/** The codec of a connection to MongoDB. A transaction belongs to a session, so it may move between connections. */
import type { Duplex } from 'node:stream';
import { type Document, Long, UUID } from 'bson';
import type { Statement } from '../../../../kernel/services/statement.ts';
import type { DeferredCommit, Protocol, Request, Result, ServerMessage } from '../../proxy/protocol.ts';
import { NO_ACCESS } from '../../proxy/statements.ts';
import {
  nameOf,
  resultOf,
  serverTimeOf,
  statementOf,
  toJson,
  unsupportedFeature,
  waitingCursorOf,
} from './commands.ts';
import { decode, editReply, encodeCommand, LOSSLESS, type Message } from './wire.ts';

const AUTHENTICATION_FAILED = 18;
const MAX_TIME_EXPIRED = 50;
const CREDENTIALS_REMEDY =
  'make it use MONGODB_URL, or list its host under redirect and set any variable under env to its connection string, as in LOGIN: mongodb://USER:PASSWORD@HOST/DATABASE?authSource=admin';
const ERRORS = {
  cursor: { ok: 0, code: 115, codeName: 'CommandNotSupported', errmsg: 'quorate does not support this cursor' },
  transaction: {
    ok: 0,
    code: 112,
    codeName: 'WriteConflict',
    errmsg: 'write conflict',
    errorLabels: ['TransientTransactionError'],
  },
  retryable: { ok: 0, code: 262, codeName: 'ExceededTimeLimit', errmsg: 'operation exceeded time limit' },
  /** Drivers label it UnknownTransactionCommitResult. They would hide a single lost response by retrying the commit. */
  commit: {
    writeConcernError: {
      code: 64,
      codeName: 'WriteConcernFailed',
      errmsg: 'waiting for replication timed out',
      errInfo: { wtimeout: true },
    },
  },
};

export interface Transaction {
  readonly lsid: Document;
  readonly number: number;
  /** Infinity if the transaction never expires. */
  readonly startMs: number;
  readonly writes: Set<string>;
}

/** The state that the connections to one server share. */
export interface CodecContext {
  /** The open transactions by session. */
  readonly transactions: Map<string, Transaction>;
  wallMs(): number;
  /** A transient feature leaves nothing behind that a reset does not undo. */
  onUnsupported(feature: string, isTransient?: boolean, remedy?: string): void;
  onSent(connection: Protocol, command: Document): void;
  onAnswered(connection: Protocol): void;
}

interface Command extends Request {
  readonly body: Document;
  readonly requestId: number;
  /** The fields that replace those of the reply. */
  readonly injected?: Document;
}

export class MongoProtocol implements Protocol<Command> {
  server?: Duplex;
  backend: number | undefined;
  isInTransaction = false;
  /** The session of the transactions in which this connection's upserts are deferred. */
  readonly lsid = { id: new UUID() };
  private deferrals = 0;
  private readonly context: CodecContext;
  private readonly address: string;

  /** `address` is that of the proxy. */
  constructor(context: CodecContext, address: string) {
    this.context = context;
    this.address = address;
  }

  readRequest(bytes: Buffer): Command | undefined {
    const message = this.decode(bytes);
    return message && this.commandOf(message);
  }

  readMessage(bytes: Buffer, command: Command | undefined): ServerMessage | undefined {
    const message = this.decode(bytes);
    if (message === undefined) return undefined;
    const { length } = message.bytes;
    if (!message.expectsReply) this.context.onUnsupported('an exhaust cursor, which is not scheduled');
    if (command === undefined) return { length };
    const reply = { ...message.body, ...command.injected };
    const edit = command.injected ?? this.editHello(reply);
    if ((reply.writeErrors?.[0] ?? reply).code === MAX_TIME_EXPIRED) this.context.onUnsupported(REAL_TIME_LIMIT);
    if (reply.code === AUTHENTICATION_FAILED)
      this.context.onUnsupported('credentials that the private server does not have', true, CREDENTIALS_REMEDY);
    const result = command.statement
      ? this.trackTransaction(command, resultOf(command.body, command.statement, reply))
      : { text: '', isError: false, hasEffect: false };
    if (command.onForward) this.context.onAnswered(this);
    return { length, result, replacement: edit && editReply(message.bytes, edit) };
  }

  /** Without a unique index, two upserts can both find nothing and insert. A transaction holds that window open. */
  deferCommit(command: Command): DeferredCommit<Command> | undefined {
    const { body, bytes, requestId } = command;
    const isUpsert = body.updates?.length === 1 ? body.updates[0]?.upsert : body.upsert;
    if (!isUpsert || body.autocommit === false) return undefined;
    const { transactions } = this.context;
    const session = { lsid: this.lsid, txnNumber: Long.fromNumber(++this.deferrals), autocommit: false };
    const build = (fields: Document): Command => this.commandOf(decode(encodeCommand(fields, requestId)) as Message);
    const { writeConcern: _, ...upsert } = decode(bytes, LOSSLESS)?.body ?? {};
    const create = { create: body[nameOf(body)], $db: body.$db };
    return {
      // Two transactions cannot both create the collection.
      begin: { bytes: encodeCommand(create), body: create, requestId, expectsReply: true },
      // In a transaction, the upsert would fail instead of waiting for another one.
      get execute() {
        return transactions.size > 0 ? command : build({ ...upsert, ...session, startTransaction: true });
      },
      commit: build({ commitTransaction: 1, ...session, ...apiFieldsOf(body), $db: 'admin' }),
      isLocal: true,
      merge: (executed) => executed,
    };
  }

  private commandOf(message: Message): Command {
    const { context } = this;
    const { body, expectsReply } = message;
    const statement = endsTransaction(body) ? this.endStatement(body) : statementOf(body);
    const feature =
      statement && !expectsReply ? 'an unacknowledged write (w: 0), which is not scheduled' : unsupportedFeature(body);
    if (feature !== undefined) context.onUnsupported(feature);
    const timed = serverTimeOf(body);
    if (timed !== undefined) context.onUnsupported(`${timed}, which does not follow the virtual clock`, true);
    const command = { ...message, statement, ...(expectsReply && { onForward: () => context.onSent(this, body) }) };
    const cursor = waitingCursorOf(body);
    if (cursor !== undefined) {
      context.onUnsupported(`${cursor}, which is not scheduled`, true);
      // The client never learns the cursor, so it cannot wait on it in a later run.
      return { ...command, injected: { ...ERRORS.cursor, cursor: undefined } };
    }
    return statement ? { ...command, failing: { ...command, ...failureOf(message) } } : command;
  }

  private decode(bytes: Buffer): Message | undefined {
    try {
      return decode(bytes);
    } catch (error) {
      this.context.onUnsupported(`a message that could not be decoded (${(error as Error).message})`);
      return undefined;
    }
  }

  /** A driver follows the hosts of the replica set, and with a `topologyVersion` it would await changes in real time. */
  private editHello(reply: Document): Document | undefined {
    const { address } = this;
    if (reply.maxWireVersion === undefined) return undefined;
    this.backend = reply.connectionId;
    return { topologyVersion: undefined, hosts: [address], primary: address, me: address };
  }

  /** A driver also aborts a transaction that an error has already ended, which affects nobody. */
  private endStatement(body: Document): Statement | undefined {
    const transaction = this.transactionOf(body);
    const common = { ...NO_ACCESS, writes: [...(transaction?.writes ?? [])], isRead: false, canFail: false };
    if (nameOf(body) === 'abortTransaction')
      return transaction && { ...common, verb: 'rollback', template: 'abort', text: 'abort' };
    return { ...common, template: 'commit', text: 'commit', verb: 'commit', canFail: true };
  }

  /** Any error aborts a transaction, and so does a later transaction or retryable write of its session. */
  private trackTransaction({ body, statement }: Command, result: Result): Result {
    const { transactions } = this.context;
    const { lsid, txnNumber: number } = body;
    const session = toJson(lsid);
    if (number > (transactions.get(session)?.number ?? Infinity)) transactions.delete(session);
    if (body.startTransaction && !result.isError)
      transactions.set(session, {
        lsid,
        number,
        startMs: session === toJson(this.lsid) ? Infinity : this.context.wallMs(),
        writes: new Set(),
      });
    const transaction = this.transactionOf(body);
    if (result.hasEffect) for (const name of statement?.writes ?? []) transaction?.writes.add(name);
    if (transaction && (result.isError || endsTransaction(body))) transactions.delete(session);
    this.isInTransaction = this.transactionOf(body) !== undefined;
    if (body.autocommit !== false || this.isInTransaction) return result;
    return {
      ...result,
      hasEffect: result.hasEffect && statement?.verb === 'commit' && Boolean(transaction?.writes.size),
    };
  }

  private transactionOf({ lsid, txnNumber }: Document): Transaction | undefined {
    const transaction = this.context.transactions.get(toJson(lsid));
    return transaction?.number === txnNumber ? transaction : undefined;
  }
}

export const REAL_TIME_LIMIT = 'a time limit (maxTimeMS), which does not follow the virtual clock';

function endsTransaction(body: Document): boolean {
  return /^(?:commit|abort)Transaction$/.test(nameOf(body));
}

/** A commit fails after its effect. Any other command is replaced by one that has the effect of its failure. */
function failureOf({ body, requestId, bytes }: Message): Pick<Command, 'bytes' | 'injected'> {
  const { lsid, txnNumber, autocommit } = body;
  if (endsTransaction(body)) return { bytes, injected: ERRORS.commit };
  const encode = (command: Document): Buffer =>
    encodeCommand({ ...command, ...apiFieldsOf(body), $db: 'admin' }, requestId);
  if (autocommit === false)
    return {
      bytes: encode({ abortTransaction: 1, lsid, txnNumber: Long.fromNumber(Number(txnNumber)), autocommit }),
      injected: ERRORS.transaction,
    };
  return {
    bytes: encode({ ping: 1 }),
    injected: { ...ERRORS.retryable, errorLabels: txnNumber === undefined ? [] : ['RetryableWriteError'] },
  };
}

/** All commands of a transaction must agree on these. */
function apiFieldsOf({ apiVersion, apiStrict, apiDeprecationErrors }: Document): Document {
  return { apiVersion, apiStrict, apiDeprecationErrors };
}
