/** Classifies the SQL of a round trip. SQL that no rule recognizes is held, which costs schedules but hides no bug. */
import type { Statement } from '../../../kernel/testbed.ts';

export interface Execution {
  readonly sql: string;
  readonly values: readonly string[];
}

/** The number of rows in the summary of a reply. */
export const ROWS_SHOWN = 3;

const LITERAL_OR_COMMENT = /'[^']*'(?:'[^']*')*|--.*|\/\*[\s\S]*?\*\//g;
const SESSION_COMMAND =
  /^(?:begin|start transaction|set|reset|show|listen|unlisten|savepoint|release|deallocate|use)\b|^select @@/i;
const PING =
  /^select (?:[\d?+ ]+|(?:pg_catalog\.)?(?:version|database|current_schema|current_database|current_setting|set_config)\([^()]*\))(?: as \S+)?$/i;
const CATALOG_QUERY =
  /^(?:select|with)\b.*\b(?:from|join) (?:information_schema\.|(?:pg_catalog\.)?pg_(?:type|class|namespace|attribute|range|enum|settings)\b)/i;
const TRANSACTION_END = /^(?:commit|end|rollback|abort)\b/i;

/** Returns undefined for SQL that only concerns its own session, such as what drivers send on a new connection. */
export function sqlStatement(executions: readonly Execution[]): Statement | undefined {
  const commands = executions
    .flatMap(({ sql }) => sql.replace(LITERAL_OR_COMMENT, (match) => (match.startsWith("'") ? '?' : ' ')).split(';'))
    .map(collapse)
    .filter((sql) => sql !== '' && ![SESSION_COMMAND, PING, CATALOG_QUERY].some((pattern) => pattern.test(sql)));
  if (commands.length === 0) return undefined;
  return {
    template: commands.join('; '),
    text: executions
      .map(({ sql, values }) => collapse(values.length > 0 ? `${sql} [${values.join(', ')}]` : sql))
      .join('; '),
    isRead: commands.every((sql) => /^(?:select|rollback)\b/i.test(sql)),
    canFail: !commands.some((sql) => TRANSACTION_END.test(sql)),
  };
}

function collapse(sql: string): string {
  return sql.replaceAll(/\s+/g, ' ').trim();
}
