/** Follows the isolation level of a session in its SQL, because only SERIALIZABLE can fail a commit with 40001. */

const SESSION_LEVEL =
  /^set (?:session )?(?:characteristics as transaction\b.*\bisolation level|default_transaction_isolation ?(?:=|to)) ?['"]?(\w+)/i;
const TRANSACTION_LEVEL =
  /^(?:(?:begin|start|set (?:local |session )?transaction)\b.*\bisolation level|set (?:local )?transaction_isolation ?(?:=|to)) ?['"]?(\w+)/i;
const STARTUP_LEVEL = /default_transaction_isolation[\0=](\w+)/i;
const RESET = /^(?:discard all|reset (?:all|default_transaction_isolation))$/i;
const TRANSACTION_END = /^(?:commit|end|rollback|abort)(?: work| transaction)?$/i;

export class Isolation {
  private initial: string | undefined;
  private session: string | undefined;
  private transaction: string | undefined;
  private hasWritten = false;

  /** The server never cancels a transaction at its commit unless it has written. */
  get canFailCommit(): boolean {
    return this.hasWritten && (this.transaction ?? this.session ?? this.initial)?.toLowerCase() === 'serializable';
  }

  onStartup(parameters: string): void {
    this.initial = STARTUP_LEVEL.exec(parameters)?.[1];
  }

  /** `sql` has collapsed whitespace. */
  onQuery(sql: string, mayModifyRows: boolean): void {
    this.hasWritten ||= mayModifyRows;
    for (const command of sql.split(/ ?; ?/)) {
      this.session = RESET.test(command) ? undefined : (SESSION_LEVEL.exec(command)?.[1] ?? this.session);
      this.transaction = TRANSACTION_LEVEL.exec(command)?.[1] ?? this.transaction;
      if (TRANSACTION_END.test(command)) this.onTransactionEnd();
    }
  }

  /** The COMMIT of an aborted transaction only rolls it back. */
  onAborted(): void {
    this.hasWritten = false;
  }

  onTransactionEnd(): void {
    this.transaction = undefined;
    this.hasWritten = false;
  }
}
