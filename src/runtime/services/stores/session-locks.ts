/** Follows an upper bound of the advisory locks that one SQL session holds, which a reset of its connection would release. */
import type { Statement } from '../../../kernel/services/statement.ts';
import type { Result } from '../proxy/protocol.ts';

/** Each pattern matches the name of a function. */
export interface LockFunctions {
  readonly acquire: RegExp;
  readonly release: RegExp;
}

/** A query without a table or a subquery calls its function once. */
const SINGLE_CALL = /^select (?:pg_catalog\.)?(\w+) ?\((?:[^()]|\([^()]*\))*\)(?: as \S+)?$/i;
const SUBQUERY_OR_SET = /\(.*\b(?:select|unnest|generate_series)\b/i;
const TRUE = /^SELECT 1 \([t1]\)$/;
const FALSE = /^SELECT 1 \([f0]\)$/;

export class SessionLocks {
  private readonly functions: LockFunctions;
  private count = 0;
  /** The calls since the last reset, each with the reply that lowers the count. */
  private calls = new WeakMap<Statement, RegExp>();

  constructor(functions: LockFunctions) {
    this.functions = functions;
  }

  get mayHoldAny(): boolean {
    return this.count > 0;
  }

  /** A lock counts from its request, because a client may pipeline the reset behind it. */
  onRequest(statement: Statement): void {
    const { acquire, release } = this.functions;
    const { template } = statement;
    const called = SINGLE_CALL.exec(template)?.[1];
    const name = called === undefined || SUBQUERY_OR_SET.test(template) ? '' : called;
    if (mayRunRoutine(statement) || acquire.test(template.replace(name, ''))) this.count = Infinity;
    else if (release.test(name)) this.calls.set(statement, TRUE);
    else if (acquire.test(name)) {
      this.count += 1;
      this.calls.set(statement, FALSE);
    }
  }

  onReply(statement: Statement | undefined, { text }: Pick<Result, 'text'>): void {
    if (statement && this.calls.get(statement)?.test(text)) this.count = Math.max(0, this.count - 1);
  }

  onReset(): void {
    this.count = 0;
    this.calls = new WeakMap();
  }
}

/** A routine of the application may take any lock. DDL, or a write that the parser rejects, is no sign of a routine. */
function mayRunRoutine({ writes, routines, verb }: Statement): boolean {
  return writes === undefined && (routines !== undefined || !['insert', 'update', 'delete', 'schema'].includes(verb));
}
