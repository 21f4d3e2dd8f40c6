/** A request to a store or a stub, and its reply, as the codec of that store describes them. */
import type { Dialect } from './sql/dialect.ts';

/**
 * `defer-commit` needs `canDeferCommit`: the statement executes, and unless it fails, its commit is held next.
 * `error-after-effect` is for a `call`: it executes, and the caller gets a gateway error.
 * `saved-error` needs `canSaveError`: the call executes, and it and every retry with its idempotency key get a 500.
 * `hold-response` is for a store or a stub: the request executes, and its response is held next.
 * `admit-readers` needs `canAdmitReaders`: the commit stays held, but without the lock that blocks readers.
 * `splitAfter` is one of the `splitPoints`: that many statements execute, and unless one fails, the others are held next.
 */
export type Fate =
  | { readonly splitAfter: number }
  | 'deliver'
  | 'lose-request'
  | 'lose-response'
  | 'error'
  | 'defer-commit'
  | 'error-after-effect'
  | 'saved-error'
  | 'hold-response'
  | 'admit-readers';

/**
 * - `query`: a read, which may also take locks.
 * - `write`: a change that is no insert, update or delete, such as a counter's increment or a message.
 * - `call`: an HTTP call, to a stub or to another service.
 * - `batch`: commands with different verbs. If one of them commits or subscribes, the batch has that verb instead.
 * - `unknown`: the statement may do anything, so it justifies no shortcut.
 */
export type Verb =
  | 'query'
  | 'insert'
  | 'update'
  | 'delete'
  | 'write'
  | 'procedure'
  | 'schema'
  | 'commit'
  | 'rollback'
  | 'subscribe'
  | 'call'
  | 'batch'
  | 'unknown';

/**
 * With `isTry`, the statement succeeds without a lock that another session holds. A `key` is written conditionally or by
 * a script, as libraries for locks do. `clause` is the part of the template without which the query would not lock.
 */
export type Lock = { readonly isTry: boolean } & (
  | { readonly kind: 'row'; readonly clause: string }
  | { readonly kind: 'table' | 'advisory' | 'key' }
);

/** A column or field that a write tests. A script has its keywords, such as `if`, instead. */
export interface Condition {
  readonly name: string;
  readonly test: 'equals' | 'differs' | 'range' | 'keyword';
}

export interface Clauses {
  readonly lock?: Lock | undefined;
  /** Negative for a lock that is weaker than an exclusive one. */
  readonly lockStrength?: number;
  /** An SQL update assigns an expression, and not only constants and the time. */
  readonly isComputed?: true;
  /** In SQL, the list may include keywords and other names. */
  readonly conditions?: readonly Condition[] | undefined;
  /** The action on a duplicate key. `skip` takes no lock on the existing row, whereas `ignore` may. */
  readonly conflict?: 'skip' | 'ignore' | 'update' | 'replace' | undefined;
  /** A `guard` decides only whether constants are inserted, so the row count reveals its result. */
  readonly subquery?: 'guard' | 'other' | undefined;
  /** Present if the result can depend on which of two values is greater. It has the columns of the inequalities. */
  readonly ordering?: readonly string[] | undefined;
  readonly hasAggregate?: boolean;
  /** An assignment builds on the stored value, as `n = n + 1` does. */
  readonly isRelative?: boolean;
  readonly hasReturning?: boolean;
  /** The words of the SQL in lowercase, which include the tables and columns that it names. */
  readonly words?: readonly string[];
  /** The digest of a server-side script, which the template omits. */
  readonly script?: string | undefined;
}

/** Only a codec derives these facts. An engine never reads them from the text. */
export interface Meaning {
  readonly verb: Verb;
  readonly clauses?: Clauses;
  /** The commands of a batch or a pipeline, each with its own clauses. */
  readonly parts?: readonly Meaning[];
}

export const ISOLATION_LEVELS = ['read uncommitted', 'read committed', 'repeatable read', 'serializable'] as const;
export type IsolationLevel = (typeof ISOLATION_LEVELS)[number] | 'unknown';

export interface Statement extends Meaning {
  /** The SQL text, the commands with their first keys, or the HTTP method and path. */
  readonly template: string;
  /** The statement with its arguments. */
  readonly text: string;
  /** For SQL, the dialect of its session. */
  readonly dialect?: Dialect;
  /** The SQL with its line breaks, and with its arguments quoted. Present if a tokenizer would misread `text`. */
  readonly rawSql?: string;
  readonly isRead: boolean;
  /** The level of its transaction. Absent if the store has only one. */
  readonly isolation?: IsolationLevel;
  /** The value of `PRAGMA foreign_keys` for a write, if its connection has set one. */
  readonly foreignKeys?: string;
  /** The client of an action calls the stub, as a customer who pays does. */
  readonly isFromClient?: true;
  /** The step runs inside one process, so it has no network faults. Only a commit reveals what a transaction changed. */
  readonly isLocal?: true;
  /** Whether the proxy can answer with an error instead of executing it. */
  readonly canFail: boolean;
  /** Tables, keys, channels, advisory locks or a stub's name. Without `reads` and `writes`, it may access anything. */
  readonly reads?: readonly string[];
  /** Row locks count as writes. The end of a transaction has the writes of the whole transaction. */
  readonly writes?: readonly string[];
  /** The statement may write, and would commit implicitly. A call to a stub commits by releasing its idempotency key. */
  readonly canDeferCommit?: true;
  readonly canAdmitReaders?: true;
  readonly canSaveError?: true;
  /** The round trip has several SQL statements that can affect other sessions. */
  readonly isBatch?: true;
  /** The numbers of statements after which a batch can be held. Absent if it cannot be split. */
  readonly splitPoints?: readonly number[];
  /** The stored functions and procedures that the statement calls, and that may write. */
  readonly routines?: readonly string[];
  /** Present if the connection leads to a read-only server. */
  readonly standby?: 'replica' | 'old primary';
  /** The line of the application that sent the statement, if sources are traced and it is certain. */
  readonly source?: SourceLocation;
  /** The application's callers of that line, the innermost first. */
  readonly callers?: readonly SourceLocation[];
  /** The frames in installed packages. A scenario may name them, but no report does. */
  readonly packageFrames?: readonly SourceLocation[];
}

export interface Reply {
  readonly text: string;
  /** A checksum of the whole result, which `text` may abbreviate. Absent if the proxy does not see the result. */
  readonly digest?: number;
  /** The whole result as text. Absent if it is large, or if the proxy does not decode it. */
  readonly content?: string | undefined;
  /** The tables that the foreign keys of the written tables refer to. Absent if a write may lock rows of any table. */
  readonly parents?: readonly string[] | undefined;
  /** The statement would leave no trace if its connection closed now. */
  readonly isTransient: boolean;
  readonly isError: boolean;
  readonly isDeadlock: boolean;
  /** The statement returned and changed no row. */
  readonly isEmpty?: true;
  /** False only if the statement certainly changed nothing. */
  readonly hasEffect: boolean;
  readonly isInTransaction: boolean;
  /** The outcomes that a stub offered besides its default. `release` can select one. */
  readonly outcomes?: readonly string[];
  readonly sendsWebhook?: true;
  /** Replaces the `writes` of a statement for which only the execution reveals them. */
  readonly writes?: readonly string[];
}

export type OnReply = (reply: Reply) => void;

/** A request, or an unsolicited message of a server, that a proxy holds. */
export interface RoundTrip extends Statement {
  readonly actor: string;
  /** The name of a store or a stub. */
  readonly target: string;
  /** Identifies the connection within the testbed. */
  readonly connection: number;
  /**
   * `onReply` is called before the actor can see the end of the reply, or the loss of its connection. `caller` is the
   * actor that a stub records, because several actions may share the sender's process. `callee` is the replica that
   * receives a call to a service.
   */
  release(fate: Fate, onReply: OnReply, caller?: string, callee?: string, outcome?: string): void;
}

/** `file` is relative if it is in the folder of the test. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}
