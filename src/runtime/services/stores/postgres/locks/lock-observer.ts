/** Observes the table locks, scans and rewrites of each statement of a migration, whichever tool sends it. */

import type { Duplex } from 'node:stream';
import {
  LOCK_MODES,
  type LockMode,
  type LockTrace,
  type ObservedStatement,
} from '../../../../../kernel/services/migration.ts';
import { blankSql, POSTGRES } from '../../../../../kernel/services/sql/dialect.ts';
import { collapse } from '../../sql-statement.ts';
import type { LockObserver } from '../../store.ts';
import type { Cluster } from '../cluster.ts';
import { labelOf } from '../tables.ts';
import { loadScriptParser, type ScriptStatement } from './parse-script.ts';
import { ProbingConnection } from './probing-connection.ts';

/** The counters include earlier transactions until the session reports them, so only a difference counts. */
const PROBE = `select pg_catalog.json_build_object(
  'database', pg_catalog.current_database(),
  'hasLockTimeout', pg_catalog.current_setting('lock_timeout') <> '0',
  'locks', array(select pg_catalog.json_build_array(relation::int8, mode, virtualtransaction, relation::regclass::text)
    from pg_catalog.pg_locks where pid = pg_catalog.pg_backend_pid()),
  'relations', array(select pg_catalog.json_build_array(c.oid::int8, relfilenode, pg_catalog.pg_stat_get_xact_numscans(c.oid),
      pg_catalog.pg_stat_get_xact_tuples_returned(c.oid), relkind, coalesce(indrelid, c.oid)::int8, indisunique)
    from pg_catalog.pg_class c left join pg_catalog.pg_index on indexrelid = c.oid
    where c.oid >= 16384 and relkind in ('r', 'm', 'i') and relnamespace <> 'pg_toast'::regnamespace))::text`;
const LIST_RELATIONS = `select json_build_object('oid', c.oid::int8, 'file', c.relfilenode, 'kind', c.relkind,
  'table', coalesce(pg_partition_root(coalesce(indrelid, c.oid))::oid, indrelid, c.oid)::regclass::text)
  from pg_class c left join pg_index on indexrelid = c.oid where c.oid >= 16384 and c.relkind in ('r', 'p', 'm', 'i')`;
const NOTICE_PREFIX = 'quorate probe ';
/** Sends a probe before each schema change inside a block, which separates the work before a lock from the work under it. */
const CREATE_BLOCK_PROBE = `create schema if not exists quorate;
  create function quorate.probe() returns event_trigger language plpgsql as $$ begin
    if pg_catalog.current_setting('quorate.is_block', true) = 'true' then raise info '${NOTICE_PREFIX}%', (${PROBE}); end if;
  end $$;
  create event trigger quorate_probe on ddl_command_start execute function quorate.probe()`;
const MODES = new Map(LOCK_MODES.map((mode) => [`${mode.replaceAll(' ', '')}LOCK`, mode]));

interface Probe {
  readonly database: string;
  readonly hasLockTimeout: boolean;
  readonly locks: readonly (readonly [oid: number | null, mode: string, transaction: string, name: string | null])[];
  readonly relations: readonly (readonly [
    oid: number,
    file: string,
    scans: number,
    rows: number,
    kind: string,
    table: number,
    isUnique: boolean | null,
  ])[];
}

/** A table or an index that existed before the migration. */
interface Existing {
  readonly oid: number;
  readonly table: string;
  readonly kind: 'r' | 'p' | 'm' | 'i';
  file: string;
  /** The table was truncated, or has replaced another. A scan of it is free unless it reads rows, in production too. */
  mayBeEmpty?: boolean;
}

type Effects = Pick<ObservedStatement, 'locks' | 'work' | 'rowsRead'>;

export class PostgresLockObserver implements LockObserver {
  private readonly cluster: Cluster;
  private wrapConnection: ((server: Duplex) => Duplex) | undefined;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  readonly wrap = (server: Duplex): Duplex => this.wrapConnection?.(server) ?? server;

  async begin(hasGeneratedRows: boolean): Promise<() => LockTrace> {
    const trace = new Trace();
    for (const { name } of await this.cluster.databases()) {
      const relations = await this.cluster.queryJson<Existing>(name, LIST_RELATIONS);
      const entries = relations.map((each) => [each.oid, { ...each, table: labelOf(name, each.table) }] as const);
      trace.existing.set(name, new Map(entries));
      if (hasGeneratedRows && relations.length > 0) await this.cluster.query(name, CREATE_BLOCK_PROBE);
    }
    const parse = await loadScriptParser();
    this.wrapConnection = (server) => {
      const inner: string[] = [];
      return new ProbingConnection(server, {
        parse,
        sqlOf: (statement) => (hasGeneratedRows ? probeWithSettings(statement) : PROBE),
        onNotice: (text) => text.startsWith(NOTICE_PREFIX) && inner.push(text.slice(NOTICE_PREFIX.length)) > 0,
        onStatement: (statement, before, after) => trace.add(statement, [before, ...inner.splice(0), after]),
      });
    };
    return () => {
      this.wrapConnection = undefined;
      return { statements: [...trace.statements], unobserved: [...trace.unobserved] };
    };
  }
}

/** The planner would scan a small table where it uses an index on a large one. */
function probeWithSettings({ isBlock = false }: ScriptStatement): string {
  return `${PROBE} from pg_catalog.set_config('enable_seqscan', 'off', true) a,
    pg_catalog.set_config('quorate.is_block', '${isBlock}', true) b`;
}

class Trace {
  /** By database and OID. */
  readonly existing = new Map<string, Map<number, Existing>>();
  readonly statements: ObservedStatement[] = [];
  readonly unobserved = new Set<string>();

  add(statement: ScriptStatement, texts: readonly (string | undefined)[]): void {
    const start = blankSql(statement.sql, POSTGRES).search(/\S|$/);
    const sql = collapse(statement.sql.slice(start)).replace(/;$/, '');
    const probes = texts.flatMap((text) => (text ? (JSON.parse(text) as Probe) : []));
    const after = probes.at(-1);
    if (after === undefined) {
      this.unobserved.add(sql);
      return;
    }
    const existing = this.existing.get(after.database) ?? new Map<number, Existing>();
    addReplacements(after, existing);
    const effects =
      probes.length > 1 ? effectsInside(statement, probes, existing) : effectsAfter(statement, after, existing);
    for (const [oid, file] of after.relations) Object.assign(existing.get(oid) ?? {}, { file });
    this.statements.push({
      sql,
      operations: statement.operations,
      isQuery: /^select\b/i.test(sql),
      rowSources: statement.isBlock || statement.operations.includes('query') ? [...new Set(sql.split(/\W+/))] : [],
      transaction: after.locks[0]?.[2] ?? '',
      hasLockTimeout: after.hasLockTimeout,
      ...effects,
    });
  }
}

/** The application uses a new table as soon as it has the name of an old one. */
function addReplacements({ locks, relations, database }: Probe, existing: Map<number, Existing>): void {
  for (const [oid, file, , , kind] of relations) {
    if (kind !== 'r' || existing.has(oid)) continue;
    const table = labelOf(database, locks.find((lock) => lock[0] === oid)?.[3] ?? '');
    if ([...existing.values()].some((each) => each.table === table))
      existing.set(oid, { oid, file, kind, table, mayBeEmpty: true });
  }
}

/** Leaves out the work that a block has finished before its first blocking lock. */
function effectsInside(
  { isTruncate, unboundedIndexes }: ScriptStatement,
  probes: readonly Probe[],
  existing: ReadonlyMap<number, Existing>,
): Effects {
  const locks = probes.map((probe) => locksOf(probe, existing));
  const firstLocked = locks.findIndex((held) => [...held.values()].some((mode) => mode !== LOCK_MODES[0]));
  const [before, ...later] = probes.slice(Math.max(0, firstLocked - 1));
  const earlier = new Map(before?.relations.map(([oid, file, scans, rows]) => [oid, { file, scans, rows }]));
  // A table that the block drops is absent from its last probe.
  const latest = new Map(later.flatMap(({ relations }) => relations.map((each) => [each[0], each] as const)));
  const [work, rowsRead] = [new Map<string, 'scan' | 'rewrite'>(), new Map<string, number>()];
  for (const [oid, file, scans, rows, kind, owner, isUnique] of latest.values()) {
    const [relation, old = { file, scans: 0, rows: 0 }] = [existing.get(owner), earlier.get(oid)];
    if (relation === undefined) continue;
    const { table } = relation;
    if (isTruncate && file !== old.file) relation.mayBeEmpty = true;
    if (rows > old.rows) rowsRead.set(table, (rowsRead.get(table) ?? 0) + rows - old.rows);
    else if (relation.mayBeEmpty) continue;
    const isUnbounded = kind !== 'i' || (isUnique ? unboundedIndexes === 'all' : unboundedIndexes !== undefined);
    if (kind !== 'i' && file !== old.file) work.set(table, 'rewrite');
    else if (scans > old.scans && isUnbounded && !work.has(table)) work.set(table, 'scan');
  }
  return { locks: locks.at(-1) ?? new Map(), work, rowsRead };
}

function locksOf(probe: Probe, existing: ReadonlyMap<number, Existing>): Map<string, LockMode> {
  const locks = new Map<string, LockMode>();
  for (const mode of LOCK_MODES)
    for (const [oid, name] of probe.locks) {
      const { table, kind } = existing.get(oid ?? 0) ?? {};
      // A materialized view has no writers to block.
      const matters = kind !== 'i' && (kind !== 'm' || mode === 'ACCESS EXCLUSIVE');
      if (table !== undefined && matters && MODES.get(name.toUpperCase()) === mode) locks.set(table, mode);
    }
  return locks;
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
