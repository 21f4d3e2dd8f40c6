/** A pool resets each connection that it takes back. The reset affects other sessions only if it releases an advisory lock. */
import type { Result } from '../../proxy/protocol.ts';
import { SessionLocks } from '../session-locks.ts';
import type { SqlClassifier, SqlRequest } from '../sql-statement.ts';

export const RELEASES_LOCKS: RegExp = /^(?:select (?:pg_catalog\.)?pg_advisory_unlock_all ?\( ?\)|discard all)$/i;
/** A lock of a transaction ends with it, so no reset releases it. */
const LOCK_FUNCTIONS = { acquire: /\bpg_(?:try_)?advisory_lock/i, release: /^pg_advisory_unlock(?:_shared)?$/i };

/** Classifies the requests of one connection, and follows whether it may hold such a lock. */
export class SessionClassifier {
  private readonly withLocks: SqlClassifier;
  private readonly withoutLocks: SqlClassifier;
  private readonly locks = new SessionLocks(LOCK_FUNCTIONS);

  /** `withoutLocks` treats `RELEASES_LOCKS` as harmless. */
  constructor(withLocks: SqlClassifier, withoutLocks: SqlClassifier) {
    this.withLocks = withLocks;
    this.withoutLocks = withoutLocks;
  }

  request(isInTransaction: boolean, ...input: Parameters<SqlClassifier['request']>): SqlRequest {
    const withoutReset = this.withoutLocks.request(...input);
    const request = this.locks.mayHoldAny ? this.withLocks.request(...input) : withoutReset;
    const { statement } = withoutReset;
    // An aborted transaction refuses the reset.
    if (!isInTransaction && request.statement?.template !== statement?.template) this.locks.onReset();
    if (statement && request.statement) this.locks.onRequest(request.statement);
    return request;
  }

  onReply(request: SqlRequest | undefined, result: Result): void {
    this.locks.onReply(request?.statement, result);
  }
}
