/** A pool resets each connection that it takes back. The reset affects other sessions only if it releases a lock or a transaction. */
import type { Statement } from '../../../../kernel/services/statement.ts';
import type { Result } from '../../proxy/protocol.ts';
import { NO_ACCESS } from '../../proxy/statements.ts';
import { SessionLocks } from '../session-locks.ts';
import { ADVISORY_LOCKS, type SqlRequest } from '../sql-statement.ts';

const LOCK_FUNCTIONS = { acquire: /\bget_lock\b/i, release: /^release_lock$/i };
const PLAIN_ROLLBACK = /^rollback(?: work)?$/i;

/** The state of a session after the server's last reply. */
interface ServerState {
  readonly isInTransaction: boolean;
  readonly isAutocommit: boolean;
  readonly hasTableLocks: boolean;
}

/** Follows what one connection may hold, and decides whether its resets are held. */
export class MysqlSession {
  private readonly state: ServerState;
  private readonly locks = new SessionLocks(LOCK_FUNCTIONS);
  /** The held statements without a reply. A client may pipeline a reset behind them. */
  private readonly pending: Statement[] = [];
  /** An error packet has no status flags, although the failed statement may have started a transaction. */
  private hasFailed = false;

  constructor(state: ServerState) {
    this.state = state;
  }

  /** Some pools send a ROLLBACK whether or not a transaction is open. */
  query(request: SqlRequest): SqlRequest {
    const { bytes, expectsReply, statement } = request;
    if (statement === undefined) return request;
    if (PLAIN_ROLLBACK.test(statement.text) && !this.mayBeInTransaction)
      return { bytes, expectsReply, description: statement.text };
    this.locks.onRequest(statement);
    this.pending.push(statement);
    return request;
  }

  /** The command `name` rolls back the transaction, and releases all table locks and advisory locks. */
  reset(bytes: Buffer, name: string): SqlRequest {
    const mayLockTables = this.state.hasTableLocks || this.pending.some(({ writes }) => writes === undefined);
    const releasesLocks = mayLockTables || this.locks.mayHoldAny;
    const endsTransaction = this.mayBeInTransaction;
    this.locks.onReset();
    if (!releasesLocks && !endsTransaction) return { bytes, expectsReply: true };
    const statement: Statement = {
      template: name,
      text: name,
      verb: releasesLocks ? 'write' : 'rollback',
      isRead: !releasesLocks,
      canFail: false,
      ...(!mayLockTables && { ...NO_ACCESS, ...(releasesLocks && { writes: [ADVISORY_LOCKS] }) }),
    };
    return { bytes, expectsReply: true, statement, endsTransaction, effect: releasesLocks ? 'possible' : 'none' };
  }

  /** An injected error is the reply to the oldest held statement. */
  onReply({ statement }: SqlRequest, result: Result, isInjected: boolean): void {
    if (statement === undefined && !isInjected) return;
    if (isInjected || statement === this.pending[0]) this.pending.shift();
    this.hasFailed = result.isError;
    this.locks.onReply(statement, result);
  }

  private get mayBeInTransaction(): boolean {
    const { isInTransaction, isAutocommit } = this.state;
    return isInTransaction || this.pending.length > 0 || (this.hasFailed && !isAutocommit);
  }
}
