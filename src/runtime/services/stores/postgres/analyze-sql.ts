/** Finds what SQL reads and writes, with PostgreSQL's own parser. Views, triggers and cascades are not followed. */
import { ADVISORY_LOCKS, type Analysis, SQL_LENGTH_MAX, UNKNOWN, walkTree } from '../sql-statement.ts';

/** The names, with and without a schema, of the functions that access no table. An application's stable function may read any. */
export const LIST_PURE_FUNCTIONS = `select name from pg_proc join pg_namespace n on n.oid = pronamespace,
  unnest(array[proname, nspname || '.' || proname]) name
  group by name having bool_and(provolatile = 'i' or (provolatile = 's' and nspname = 'pg_catalog'))`;

/** The tables that each table name refers to. A name is omitted if a trigger, a rule or a cascade extends its writes. */
export const LIST_PARENT_TABLES = `select json_build_array(t.relname, array_remove(array_agg(distinct parent.relname), null))
  from pg_class t left join pg_constraint k on k.conrelid = t.oid left join pg_class parent on parent.oid = k.confrelid
  where t.relkind in ('r', 'p', 'v', 'f') and t.relnamespace::regnamespace::text not in ('pg_catalog', 'information_schema')
  group by t.relname having bool_and(t.relkind = 'r' and not t.relhasrules and not t.relhassubclass and not t.relispartition
    and not exists (select from pg_trigger where tgrelid = t.oid and not tgisinternal)
    and not exists (select from pg_constraint where confrelid = t.oid and (confdeltype::text || confupdtype::text) !~ '^[ar]+$'))`;

/** The isolation levels from ALTER ROLE, ALTER DATABASE and ALTER SYSTEM, in their order of precedence. */
export const LIST_DEFAULT_LEVELS = `select json_build_array(rolname, datname, level) from (
    select setrole, setdatabase, split_part(setting, '=', 2) as level from pg_db_role_setting, unnest(setconfig) setting
      where setting like 'default_transaction_isolation=%'
    union all select 0, 0, setting from pg_file_settings where name = 'default_transaction_isolation' and applied) levels
  left join pg_roles r on r.oid = setrole left join pg_database d on d.oid = setdatabase order by setrole = 0, setdatabase = 0`;

/** All channels share one name, because the argument of `pg_notify` is often an expression. */
const CHANNELS = 'notification channels';
const HARMLESS_VOLATILE =
  /^(?:random|clock_timestamp|timeofday|gen_random_uuid|uuid_generate_v\d|uuidv\d|pg_sleep|currval|lastval|set_config|pg_is_in_recovery|pg_(?:current|last)_wal_\w*lsn|pg_last_xact_replay_timestamp)$/;
const WRITING_FUNCTIONS = [
  [/^pg_(?:try_)?advisory_/, ADVISORY_LOCKS],
  [/^pg_notify$/, CHANNELS],
  [/^(?:next|set)val$/, 'sequences'],
] as const;
const MODIFICATION = /^(?:Insert|Update|Delete|Merge)Stmt$/;
const UNCOUNTED = /^(?:Listen|Notify|Lock|Truncate)Stmt$/;
const HARMLESS = /^(?:Select|Transaction|VariableSet|VariableShow|Unlisten|ClosePortal|Discard)Stmt$/;

export interface RawStatement {
  readonly stmt: { readonly TransactionStmt?: { readonly kind: string; readonly chain?: boolean } };
  /** In bytes, without the semicolon. */
  readonly stmt_len?: number;
  readonly stmt_location?: number;
}

/** The fields that the analysis reads, from nodes of all types. */
interface Node {
  readonly relname?: string;
  readonly ctename?: string;
  readonly ctequery?: unknown;
  readonly relation?: Node;
  readonly funcname?: readonly { readonly String: { readonly sval: string } }[];
  readonly lockingClause?: unknown;
  readonly fromClause?: unknown;
  readonly intoClause?: unknown;
  /** The id of a prepared transaction. */
  readonly gid?: string;
  /** The kind of session state that a DISCARD drops. */
  readonly target?: string;
}

/** One command of a query. */
export interface Command {
  /** The texts of all commands add up to the query. */
  readonly sql: string;
  /** Present for transaction control. `other` neither opens nor closes a block. */
  readonly control: 'begin' | 'end' | 'other' | undefined;
}

/** The parser returns no commands for bulk data, or for a syntax error, after which the server executes none. */
export async function loadCommandParser(): Promise<(sql: string) => Command[]> {
  const { loadModule, parseSync } = await import('libpg-query');
  await loadModule();
  return (sql) => {
    try {
      return sql.length > SQL_LENGTH_MAX ? [] : commandsOf(Buffer.from(sql), parseSync(sql).stmts as RawStatement[]);
    } catch {
      return [];
    }
  };
}

export async function loadAnalyzer(pureFunctions: ReadonlySet<string>): Promise<(sql: string) => Analysis> {
  const { loadModule, parseSync } = await import('libpg-query');
  await loadModule();
  return (sql) => analyze(parseSync(sql), pureFunctions);
}

export function commandsOf(text: Buffer, statements: readonly RawStatement[]): Command[] {
  const ends = statements.slice(0, -1).map((each) => (each.stmt_location ?? 0) + (each.stmt_len ?? 0) + 1);
  return statements.map((each, index) => ({
    sql: text.toString('utf8', ends[index - 1], ends[index]),
    control: controlOf(each),
  }));
}

function controlOf({ stmt: { TransactionStmt: control } }: RawStatement): Command['control'] {
  if (control === undefined) return undefined;
  if (/_(?:BEGIN|START)$/.test(control.kind)) return 'begin';
  return /_(?:COMMIT|ROLLBACK|PREPARE)$/.test(control.kind) && !control.chain ? 'end' : 'other';
}

function analyze(tree: unknown, pureFunctions: ReadonlySet<string>): Analysis {
  const reads = new Set(tablesIn(tree));
  const writes = new Set<string>();
  const routines: string[] = [];
  const found = { unknown: false, uncounted: false, modification: false };
  walkTree(tree, (node: Node, type) => {
    if (MODIFICATION.test(type)) {
      found.modification = true;
      writes.add(node.relation?.relname ?? '');
    } else if (UNCOUNTED.test(type)) {
      found.uncounted = true;
      if (type === 'ListenStmt') reads.add(CHANNELS);
      for (const name of type === 'NotifyStmt' ? [CHANNELS] : tablesIn(node)) writes.add(name);
    } else if (node.intoClause || node.gid || (/^[A-Z].*Stmt$/.test(type) && !HARMLESS.test(type)))
      found.unknown = true;
    // The reply does not count the rows that a CTE modifies.
    if (type === 'ctequery' && !('SelectStmt' in node)) found.uncounted = true;
    if (type === 'DiscardStmt' && node.target === 'DISCARD_ALL') {
      found.uncounted = true;
      writes.add(ADVISORY_LOCKS);
    }
    if (type === 'DoStmt') routines.push('a DO block');
    if (node.lockingClause) for (const table of tablesIn(node.fromClause)) writes.add(table);
    const name = node.funcname
      ?.map((part) => part.String.sval)
      .join('.')
      .replace(/^pg_catalog\./, '');
    if (name === undefined || pureFunctions.has(name) || HARMLESS_VOLATILE.test(name)) return;
    const [, resource] = WRITING_FUNCTIONS.find(([pattern]) => pattern.test(name)) ?? [];
    found.uncounted = true;
    if (resource === undefined) routines.push(`${name}()`);
    else writes.add(resource);
  });
  if (routines.length > 0) return { ...UNKNOWN, routines };
  if (found.unknown) return UNKNOWN;
  const effect = found.uncounted ? 'possible' : writes.size > 0 ? 'counted' : 'none';
  return { reads: [...reads], writes: [...writes], effect, mayModifyRows: found.modification };
}

/** Omits schemas, since the search path is unknown, and the names of CTEs, unless they may shadow a table. */
function tablesIn(tree: unknown): string[] {
  const names: string[] = [];
  const aliases = new Set<string>();
  walkTree(tree, ({ relname, ctename, ctequery }: Node) => {
    if (relname !== undefined) names.push(relname);
    if (ctename !== undefined && !tablesIn(ctequery).includes(ctename)) aliases.add(ctename);
  });
  return names.filter((name) => !aliases.has(name));
}
