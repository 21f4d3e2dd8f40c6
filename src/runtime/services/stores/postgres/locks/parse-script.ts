/** Splits the SQL of a migration into statements, and decides where a probe can stand beside each. */
import type { Operation } from '../../../../../kernel/services/migration.ts';
import { walkTree } from '../../sql-statement.ts';
import { commandsOf, type RawStatement } from '../analyze-sql.ts';

/** These take no table lock of interest. A query before SET TRANSACTION, or during COPY, would be an error. */
const UNPROBED =
  /^(?:Transaction|VariableSet|VariableShow|ConstraintsSet|Copy|Discard|Deallocate|Prepare|Listen|Unlisten|Notify|CheckPoint|(?:Create|Drop)db|AlterDatabase\w*|AlterSystem|\w+TableSpace|\w+Subscription)Stmt$/;
const ROW_CHANGE = /^(?:Update|Delete|Merge|Do)Stmt$/;
const INEQUALITY = /"sval":"[<>]=?"/;
const STATEMENT_OPERATIONS: Readonly<Record<string, Operation>> = {
  IndexStmt: 'index',
  ReindexStmt: 'reindex',
  VacuumStmt: 'vacuum',
  ClusterStmt: 'vacuum',
  RefreshMatViewStmt: 'refresh',
  ...Object.fromEntries(
    ['Select', 'Insert', 'Update', 'Delete', 'Merge', 'CreateTableAs'].map((name) => [`${name}Stmt`, 'query']),
  ),
};
/** By the subtype of a command of ALTER TABLE, or the type of a constraint in one. */
const CLAUSE_OPERATIONS: Readonly<Record<string, Operation>> = {
  AT_AlterColumnType: 'type',
  AT_SetNotNull: 'not-null',
  AT_ValidateConstraint: 'validate',
  CONSTR_FOREIGN: 'constraint',
  CONSTR_CHECK: 'constraint',
  CONSTR_UNIQUE: 'unique',
  CONSTR_PRIMARY: 'unique',
  CONSTR_DEFAULT: 'default',
  CONSTR_IDENTITY: 'default',
  CONSTR_GENERATED: 'generated',
};

export interface ScriptStatement {
  /** The texts of all statements add up to the script. */
  readonly sql: string;
  /**
   * - `inside`: a probe before it and one after it share its transaction, and so see its locks.
   * - `after`: it cannot run in a transaction block, so a later probe sees only the files that it replaced.
   * - `unobserved`: it may commit, or it could not be parsed.
   */
  readonly probe: 'inside' | 'after' | 'unobserved' | 'none';
  readonly operations: readonly Operation[];
  /** The table of a statement with CONCURRENTLY. */
  readonly concurrentTable?: string | undefined;
  /** TRUNCATE replaces the files of its tables without reading them. */
  readonly isTruncate?: boolean;
  /** It fails outside a transaction block, and a query with probes would be such a block. */
  readonly needsTransaction?: boolean;
  /** It may run further statements, each of which takes its own locks. */
  readonly isBlock?: boolean;
  /** The indexes through which it changes an unbounded number of rows. With an inequality, a unique index is among them. */
  readonly unboundedIndexes?: 'non-unique' | 'all' | undefined;
}

/** The fields that this file reads, from nodes of all types. */
interface Node {
  readonly subtype?: string;
  readonly contype?: string;
  readonly kind?: string;
  readonly defname?: string;
  readonly concurrent?: boolean;
  readonly skip_validation?: boolean;
  readonly indexname?: string;
  readonly raw_expr?: unknown;
  readonly relation?: { readonly relname: string };
}

export async function loadScriptParser(): Promise<(sql: string) => ScriptStatement[]> {
  const { loadModule, parseSync } = await import('libpg-query');
  await loadModule();
  return (sql) => {
    try {
      const statements = sql.trim() === '' ? [] : (parseSync(sql).stmts as RawStatement[]);
      return commandsOf(Buffer.from(sql), statements).map((command, index) =>
        classify(command.sql, statements[index]?.stmt ?? {}),
      );
    } catch {
      return [{ sql, probe: 'unobserved', operations: [] }];
    }
  };
}

function classify(sql: string, tree: object): ScriptStatement {
  const [type = '', root = {}]: [string?, Node?] = Object.entries(tree)[0] ?? [];
  const operations = new Set([STATEMENT_OPERATIONS[type] ?? []].flat());
  let isConcurrent = false;
  walkTree(root, (node: Node) => {
    isConcurrent ||= type !== 'RefreshMatViewStmt' && (node.concurrent === true || node.defname === 'concurrently');
    const operation = CLAUSE_OPERATIONS[node.subtype ?? node.contype ?? ''];
    const isConstant = node.contype === 'CONSTR_DEFAULT' && !JSON.stringify(node.raw_expr).includes('"FuncCall"');
    if (operation && !node.skip_validation && !node.indexname && !isConstant) operations.add(operation);
  });
  const statement = { sql, operations: [...operations] };
  if (UNPROBED.test(type)) return { ...statement, probe: 'none' };
  if (isConcurrent) return { ...statement, probe: 'after', concurrentTable: root.relation?.relname };
  if (type === 'CallStmt' || (type === 'DoStmt' && /\b(?:commit|rollback)\s*(?:;|and\b)/i.test(sql)))
    return { ...statement, probe: 'unobserved' };
  const hasManyTables = (type === 'ClusterStmt' || type === 'ReindexStmt') && root.relation === undefined;
  if (type === 'VacuumStmt' || hasManyTables) return { ...statement, probe: 'after' };
  return {
    ...statement,
    probe: 'inside',
    isTruncate: type === 'TruncateStmt',
    needsTransaction: type === 'LockStmt' || type === 'DeclareCursorStmt',
    isBlock: type === 'DoStmt' || type === 'SelectStmt',
    unboundedIndexes: ROW_CHANGE.test(type)
      ? INEQUALITY.test(JSON.stringify(root))
        ? 'all'
        : 'non-unique'
      : undefined,
  };
}
