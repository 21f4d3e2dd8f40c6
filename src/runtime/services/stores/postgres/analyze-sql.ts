/** Finds what SQL reads and writes, with PostgreSQL's own parser. Views, triggers and cascades are not followed. */
import { ADVISORY_LOCKS, type Analysis, UNKNOWN, walkTree } from '../sql-statement.ts';

/** Only a volatile function can write. */
export const LIST_PURE_FUNCTIONS = "select proname from pg_proc group by proname having bool_and(provolatile <> 'v')";

/** All channels share one name, because the argument of `pg_notify` is often an expression. */
const CHANNELS = 'notification channels';
const HARMLESS_VOLATILE =
  /^(?:random|clock_timestamp|timeofday|gen_random_uuid|uuid_generate_v\d|uuidv\d|pg_sleep|currval|lastval|set_config)$/;
const WRITING_FUNCTIONS = [
  [/^pg_(?:try_)?advisory_/, ADVISORY_LOCKS],
  [/^pg_notify$/, CHANNELS],
  [/^(?:next|set)val$/, 'sequences'],
] as const;
const MODIFICATION = /^(?:Insert|Update|Delete|Merge)Stmt$/;
const UNCOUNTED = /^(?:Listen|Notify|Lock|Truncate)Stmt$/;
const HARMLESS = /^(?:Select|Transaction|VariableSet|VariableShow|Unlisten|ClosePortal)Stmt$/;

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
}

export async function loadAnalyzer(pureFunctions: readonly string[]): Promise<(sql: string) => Analysis> {
  const { loadModule, parseSync } = await import('libpg-query');
  await loadModule();
  const pure = new Set(pureFunctions);
  return (sql) => analyze(parseSync(sql), pure);
}

function analyze(tree: unknown, pureFunctions: ReadonlySet<string>): Analysis {
  const reads = new Set(tablesIn(tree));
  const writes = new Set<string>();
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
    if (node.lockingClause) for (const table of tablesIn(node.fromClause)) writes.add(table);
    const name = node.funcname
      ?.map((part) => part.String.sval)
      .join('.')
      .replace(/^pg_catalog\./, '');
    if (name === undefined || pureFunctions.has(name) || HARMLESS_VOLATILE.test(name)) return;
    const [, resource] = WRITING_FUNCTIONS.find(([pattern]) => pattern.test(name)) ?? [];
    found.uncounted = true;
    if (resource === undefined) found.unknown = true;
    else writes.add(resource);
  });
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
