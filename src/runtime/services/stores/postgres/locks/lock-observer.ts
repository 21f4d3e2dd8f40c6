/** Observes the table locks, scans and rewrites of each statement of a migration, whichever tool sends it. */
import type { Duplex } from 'node:stream';
import { LOCK_MODES, type LockMode, type LockTrace, type ObservedStatement } from '../../../../../kernel/migration.ts';
import { collapse } from '../../sql-statement.ts';
import type { LockObserver } from '../../store.ts';
import type { Cluster } from '../cluster.ts';
import { labelOf } from '../tables.ts';
import { loadScriptParser, type ScriptStatement } from './parse-script.ts';
import { ProbingConnection } from './probing-connection.ts';

/** The number of scans includes those of earlier transactions until the session reports them, so only a difference counts. */
const PROBE = `select pg_catalog.json_build_object(
  'database', pg_catalog.current_database(),
  'hasLockTimeout', pg_catalog.current_setting('lock_timeout') <> '0',
  'locks', array(select pg_catalog.json_build_array(relation::int8, mode, virtualtransaction)
    from pg_catalog.pg_locks where pid = pg_catalog.pg_backend_pid()),
  'relations', array(select pg_catalog.json_build_array(c.oid::int8, relfilenode, pg_catalog.pg_stat_get_xact_numscans(c.oid))
    from pg_catalog.pg_class c where c.oid >= 16384 and relkind in ('r', 'm', 'i')))::text`;
const LIST_RELATIONS = `select json_build_object('oid', c.oid::int8, 'file', c.relfilenode, 'kind', c.relkind,
  'table', coalesce(indrelid, c.oid)::regclass::text)
  from pg_class c left join pg_index on indexrelid = c.oid where c.oid >= 16384 and c.relkind in ('r', 'p', 'm', 'i')`;
const MODES = new Map(LOCK_MODES.map((mode) => [`${mode.replaceAll(' ', '')}LOCK`, mode]));
const LEADING_COMMENTS = /^(?:\s|--.*|\/\*[\s\S]*?\*\/)+/;

interface Probe {
  readonly database: string;
  readonly hasLockTimeout: boolean;
  readonly locks: readonly (readonly [oid: number | null, mode: string, transaction: string])[];
  readonly relations: readonly (readonly [oid: number, file: string, scans: number])[];
}

/** A table or an index that existed before the migration. */
interface Existing {
  readonly oid: number;
  readonly table: string;
  readonly kind: 'r' | 'p' | 'm' | 'i';
  file: string;
}

type Effects = Pick<ObservedStatement, 'locks' | 'work'>;

export class PostgresLockObserver implements LockObserver {
  private readonly cluster: Cluster;
  private wrapConnection: ((server: Duplex) => Duplex) | undefined;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  readonly wrap = (server: Duplex): Duplex => this.wrapConnection?.(server) ?? server;

  async begin(): Promise<() => LockTrace> {
    const trace = new Trace();
    for (const { name } of await this.cluster.databases()) {
      const relations = await this.cluster.queryJson<Existing>(name, LIST_RELATIONS);
      const entries = relations.map((each) => [each.oid, { ...each, table: labelOf(name, each.table) }] as const);
      trace.existing.set(name, new Map(entries));
    }
    const prober = { sql: PROBE, parse: await loadScriptParser(), onStatement: trace.add.bind(trace) };
    this.wrapConnection = (server) => new ProbingConnection(server, prober);
    return () => {
      this.wrapConnection = undefined;
      return { statements: [...trace.statements], unobserved: [...trace.unobserved] };
    };
  }
}

class Trace {
  /** By database and OID. */
  readonly existing = new Map<string, Map<number, Existing>>();
  readonly statements: ObservedStatement[] = [];
  readonly unobserved = new Set<string>();
  /** An empty table costs nothing to scan, in production too. */
  private readonly truncated = new Set<string>();

  add(statement: ScriptStatement, beforeText?: string, afterText?: string): void {
    const sql = collapse(statement.sql.replace(LEADING_COMMENTS, '')).replace(/;$/, '');
    const [before, after] = [beforeText, afterText].map((text) => (text ? (JSON.parse(text) as Probe) : undefined));
    if (after === undefined) {
      this.unobserved.add(sql);
      return;
    }
    const existing = this.existing.get(after.database) ?? new Map<number, Existing>();
    const { locks, work } = before ? effectsInside(before, after, existing) : effectsAfter(statement, after, existing);
    for (const [oid, file] of after.relations) Object.assign(existing.get(oid) ?? {}, { file });
    if (statement.isTruncate) for (const table of work.keys()) this.truncated.add(table);
    this.statements.push({
      sql,
      operations: statement.operations,
      transaction: after.locks[0]?.[2] ?? '',
      hasLockTimeout: after.hasLockTimeout,
      locks,
      work: new Map([...work].filter(([table]) => !this.truncated.has(table))),
    });
  }
}

function effectsInside(before: Probe, after: Probe, existing: ReadonlyMap<number, Existing>): Effects {
  const locks = new Map<string, LockMode>();
  for (const mode of LOCK_MODES)
    for (const [oid, name] of after.locks) {
      const { table, kind } = existing.get(oid ?? 0) ?? {};
      // A materialized view has no writers to block.
      const matters = kind !== 'i' && (kind !== 'm' || mode === 'ACCESS EXCLUSIVE');
      if (table !== undefined && matters && MODES.get(name.toUpperCase()) === mode) locks.set(table, mode);
    }
  const earlier = new Map(before.relations.map(([oid, file, scans]) => [oid, { file, scans }]));
  const work = new Map<string, 'scan' | 'rewrite'>();
  for (const [oid, file, scans] of after.relations) {
    const [relation, old] = [existing.get(oid), earlier.get(oid)];
    if (relation === undefined || old === undefined || relation.kind === 'i') continue;
    if (file !== old.file) work.set(relation.table, 'rewrite');
    else if (scans > old.scans) work.set(relation.table, 'scan');
  }
  return { locks, work };
}

/** The locks are gone, so they follow from the files that were replaced, and from the manual's "Table-Level Locks". */
function effectsAfter(
  { concurrentTable }: ScriptStatement,
  after: Probe,
  existing: ReadonlyMap<number, Existing>,
): Effects {
  const [locks, work] = [new Map<string, LockMode>(), new Map<string, 'scan' | 'rewrite'>()];
  for (const { table } of existing.values())
    if (table.split('.').at(-1) === concurrentTable) locks.set(table, 'SHARE UPDATE EXCLUSIVE');
  for (const [oid, file] of after.relations) {
    const relation = existing.get(oid);
    if (relation === undefined || relation.file === file || work.get(relation.table) === 'rewrite') continue;
    locks.set(relation.table, relation.kind === 'i' ? 'SHARE' : 'ACCESS EXCLUSIVE');
    work.set(relation.table, relation.kind === 'i' ? 'scan' : 'rewrite');
  }
  return { locks, work };
}
