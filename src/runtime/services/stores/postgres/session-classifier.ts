/** A pool resets each connection that it takes back. The reset affects other sessions only if it releases an advisory lock. */
import type { SqlClassifier, SqlRequest } from '../sql-statement.ts';

export const RELEASES_LOCKS: RegExp = /^(?:select (?:pg_catalog\.)?pg_advisory_unlock_all ?\( ?\)|discard all)$/i;
/** A lock of a transaction ends with it, so no reset releases it. */
const TAKES_SESSION_LOCK = /\bpg_(?:try_)?advisory_lock/i;

/** Classifies the requests of one connection, and follows whether it may hold such a lock. */
export class SessionClassifier {
  private readonly withLocks: SqlClassifier;
  private readonly withoutLocks: SqlClassifier;
  private mayHoldLock = false;

  /** `withoutLocks` treats `RELEASES_LOCKS` as harmless. */
  constructor(withLocks: SqlClassifier, withoutLocks: SqlClassifier) {
    this.withLocks = withLocks;
    this.withoutLocks = withoutLocks;
  }

  request(isInTransaction: boolean, ...input: Parameters<SqlClassifier['request']>): SqlRequest {
    const withoutReset = this.withoutLocks.request(...input);
    const request = this.mayHoldLock ? this.withLocks.request(...input) : withoutReset;
    const { statement } = withoutReset;
    // An aborted transaction refuses the reset.
    if (!isInTransaction && request.statement?.template !== statement?.template) this.mayHoldLock = false;
    // A routine of the application may take any lock.
    if (statement && (statement.writes === undefined || TAKES_SESSION_LOCK.test(statement.template)))
      this.mayHoldLock = true;
    return request;
  }
}
