/** Follows the isolation level of a PostgreSQL or MariaDB session in its SQL. Neither protocol reports the level. */
import { maskSql, POSTGRES } from '../../../kernel/services/sql/dialect.ts';
import { ISOLATION_LEVELS, type IsolationLevel } from '../../../kernel/services/statement.ts';
import { collapse, type Execution } from './sql-statement.ts';

/** Each pattern matches a command in lowercase and without quotes, and captures the text that begins with the level. */
export interface IsolationSyntax {
  readonly session: RegExp;
  readonly transaction: RegExp;
}

export const POSTGRES_ISOLATION: IsolationSyntax = {
  session:
    /(?:^set (?:session )?(?:characteristics as transaction\b.*\bisolation level|default_transaction_isolation ?(?:=|to))|\bset_config ?\( ?default_transaction_isolation ?,) ?(.*)/,
  transaction:
    /^(?:(?:begin|start|set (?:local |session )?transaction)\b.*\bisolation level|set (?:local |session )?transaction_isolation ?(?:=|to)) ?(.*)/,
};

export const MYSQL_ISOLATION: IsolationSyntax = {
  session:
    /^set (?:(?:session|local) transaction\b.*\bisolation level|(?:.*, ?)?(?:(?:@@)?(?:session|local)[ .])?(?:tx|transaction)_isolation ?:?=) ?(.*)/,
  transaction: /^set (?:transaction\b.*\bisolation level|@@(?:tx|transaction)_isolation ?:?=) ?(.*)/,
};

const MAY_CHANGE_LEVEL = /isolation|\b(?:begin|start|commit|end|rollback|abort|discard|reset|set_config)\b/i;
const BEGIN = /^(?:begin|start transaction)\b/;
const END = /^(?:commit|end|rollback|abort)(?: work| transaction)?$/;
const RESET = /^(?:discard all|reset (?:all|default_transaction_isolation))$/;

export class Isolation {
  private readonly syntax: IsolationSyntax;
  private readonly initial: () => IsolationLevel;
  private session: IsolationLevel | undefined;
  private transaction: IsolationLevel | undefined;

  /** `initial` gives the level of a session that has set none. */
  constructor(syntax: IsolationSyntax, initial: () => IsolationLevel) {
    this.syntax = syntax;
    this.initial = initial;
  }

  /** Returns the level at which the last command runs. */
  follow(executions: readonly Execution[]): IsolationLevel {
    let last = this.level;
    for (const command of executions.flatMap(commandsOf)) {
      const [session, transaction] = [this.syntax.session, this.syntax.transaction].map((each) => each.exec(command));
      if (session) this.session = levelOf(session[1]);
      else if (transaction) this.transaction = levelOf(transaction[1]);
      else if (BEGIN.test(command)) this.transaction = this.level;
      else if (RESET.test(command)) this.onReset();
      last = this.level;
      if (END.test(command)) this.onTransactionEnd();
    }
    return last;
  }

  onTransactionEnd(): void {
    this.transaction = undefined;
  }

  onReset(): void {
    this.session = undefined;
  }

  private get level(): IsolationLevel {
    return this.transaction ?? this.session ?? this.initial();
  }
}

/** Reads the level at the start of a setting's value. Undefined stands for the default. */
export function levelOf(value = 'default'): IsolationLevel | undefined {
  const words = value.toLowerCase().replaceAll(/[-\\ ]+/g, ' ');
  if (words.startsWith('default')) return undefined;
  return ISOLATION_LEVELS.find((level) => words.startsWith(level)) ?? 'unknown';
}

function commandsOf({ sql, values, dialect = POSTGRES }: Execution): string[] {
  if (!MAY_CHANGE_LEVEL.test(sql)) return [];
  const plain = (value = ''): string => (/^[\w -]*$/.test(value) ? value : '_');
  let next = 0;
  return maskSql(sql, dialect, (quoted) => plain(quoted.replace(/^e/i, '').slice(1, -1)))
    .replaceAll(/\$(\d+)|\?/g, (_, number?: string) => plain(values[number ? Number(number) - 1 : next++]))
    .replaceAll('"', '')
    .toLowerCase()
    .split(';')
    .map(collapse)
    .filter(Boolean);
}
