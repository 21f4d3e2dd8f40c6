/** Finds what MariaDB's SQL reads and writes. Views, triggers and cascades are not followed. */
import type { TableColumnAst } from 'node-sql-parser';
import { ADVISORY_LOCKS, type Analysis, DML, UNKNOWN, walkTree } from '../sql-statement.ts';

/** The grammar treats some functions as keywords. Both tables exist since MariaDB 10.6. */
export const LIST_BUILT_IN_FUNCTIONS =
  'select `function` as name from information_schema.sql_functions union select word from information_schema.keywords';

const LOCK_FUNCTION = /^(?:get_lock|release_lock|release_all_locks|is_free_lock|is_used_lock)$/;
const SEQUENCE_FUNCTION = /^(?:next|set)val$/;

interface Node {
  readonly type?: string;
  readonly name?: { readonly schema?: unknown; readonly name: readonly { readonly value: string }[] };
  readonly locking_read?: string | null;
}

export async function loadAnalyzer(builtInFunctions: readonly string[]): Promise<(sql: string) => Analysis> {
  const { default: library } = await import('node-sql-parser/build/mariadb.js');
  const parser = new library.Parser();
  const builtIn = new Set(builtInFunctions.map((name) => name.toLowerCase()));
  // The parser lacks shared locks, which count as writes too.
  return (sql) => analyze(parser.parse(sql.replaceAll(/\block\s+in\s+share\s+mode\b/gi, 'for update')), builtIn);
}

function analyze({ ast, tableList }: TableColumnAst, builtIn: ReadonlySet<string>): Analysis {
  const types = [ast].flat().map(({ type }) => type);
  const routines: string[] = [];
  const found = { unknown: !types.every((type) => DML.test(type)), rowLock: false, advisoryLock: false };
  walkTree(ast, (node: Node) => {
    if (node.locking_read) found.rowLock = true;
    if (node.type !== 'function') return;
    const name = node.name?.name[0]?.value.toLowerCase() ?? '';
    if (LOCK_FUNCTION.test(name)) found.advisoryLock = true;
    else if (SEQUENCE_FUNCTION.test(name)) found.unknown = true;
    else if (node.name?.schema || !builtIn.has(name)) routines.push(`${name}()`);
  });
  if (routines.length > 0) return { ...UNKNOWN, routines };
  if (found.unknown) return UNKNOWN;
  const mayModifyRows = types.some((type) => type !== 'select');
  // An entry has the form `operation::database::table`. An UPDATE may also assign to the tables that it joins.
  const writesAll = found.rowLock || types.includes('update');
  const tableOf = (entry: string): string => entry.split('::')[2] ?? '';
  const writes = tableList.filter((entry) => writesAll || !entry.startsWith('select')).map(tableOf);
  if (found.advisoryLock) writes.push(ADVISORY_LOCKS);
  const effect = found.advisoryLock ? 'possible' : writes.length > 0 ? 'counted' : 'none';
  return { reads: tableList.map(tableOf), writes, effect, mayModifyRows };
}
