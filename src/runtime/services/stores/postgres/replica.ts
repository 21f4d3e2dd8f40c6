/**
 * A read replica on the primary's own server. During a lag, its transactions import a snapshot from the start of the lag.
 * A real standby would have to be rebuilt for each schedule, because a reset replaces files without logging that.
 */
import type { Activity } from '../../host/activity.ts';
import type { Variables } from '../../host/launcher.ts';
import type { StandbyFilter } from '../../proxy/protocol.ts';
import type { ReadReplica } from '../store.ts';
import type { PostgresClient } from './client.ts';
import { type Cluster, DATABASE } from './cluster.ts';
import { literal } from './sql.ts';
import { PostgresStandby, READ_ONLY, type StandbyPolicy, TRANSACTION_END } from './standby.ts';

/** A standby rejects these or has its own state for them. */
const PRIMARY_ONLY =
  /^(?:listen|notify)\b|\b(?:pg_notify|pg_current_wal_\w*lsn|pg_(?:try_)?advisory_(?:xact_)?lock\w*)(?= ?\()|\bpg_stat_wal_receiver\b/i;
/** DDL and TRUNCATE ignore snapshots, and both change this value. User objects have ids from 16384. */
const SCHEMA_VERSION = `select sum(c.xmin::text::bigint + a.xmin::text::bigint) from pg_class c
  join pg_attribute a on attrelid = c.oid where attrelid >= 16384 and relpersistence <> 't'`;
const EXPORT = `begin isolation level repeatable read; set local idle_in_transaction_session_timeout = 0;
  select pg_export_snapshot(); select pg_current_wal_lsn(); select now() - interval '1 ms'; ${SCHEMA_VERSION};
  select lower(relname) from pg_class where relkind = 'S' or (relkind = 'r' and relpersistence = 'u')`;

interface Lag {
  readonly exporter: PostgresClient;
  readonly prefix: readonly string[];
  readonly schemaVersion: string;
  /** The sequences and unlogged tables. */
  readonly unreplicated: readonly string[];
  isObserved: boolean;
}

export class PostgresReplica implements ReadReplica, StandbyPolicy {
  limitation: string | undefined;
  private readonly cluster: Cluster;
  private readonly activity: Activity;
  private readonly addressOf: (port: number) => Variables;
  private lag: Lag | undefined;

  constructor(cluster: Cluster, activity: Activity, addressOf: (port: number) => Variables) {
    this.cluster = cluster;
    this.activity = activity;
    this.addressOf = addressOf;
  }

  get prefix(): readonly string[] {
    return this.lag?.prefix ?? READ_ONLY;
  }

  variables(port: number): Variables {
    const { DATABASE_URL = '', JDBC_DATABASE_URL = '' } = this.addressOf(port);
    return {
      REPLICA_DATABASE_URL: DATABASE_URL,
      REPLICA_JDBC_DATABASE_URL: JDBC_DATABASE_URL,
      REPLICA_PGPORT: String(port),
    };
  }

  createFilter(): StandbyFilter {
    return new PostgresStandby(this);
  }

  async beginLag(): Promise<void> {
    const exporter = await this.cluster.connect(DATABASE);
    const [snapshot = '', lsn = '', time = '', schemaVersion = '', ...unreplicated] = await exporter.query(EXPORT);
    const prefix = [
      'set transaction isolation level repeatable read, read only',
      `set transaction snapshot ${literal(snapshot)}`,
      `set local quorate.replay_lsn = ${literal(lsn)}`,
      `set local quorate.replay_time = ${literal(time)}`,
    ];
    this.lag = { exporter, prefix, schemaVersion, unreplicated, isObserved: false };
    this.limitation = undefined;
  }

  async endLag(): Promise<void> {
    const { lag } = this;
    if (lag === undefined) return;
    this.lag = undefined;
    const [version] = await lag.exporter.query(`rollback; ${SCHEMA_VERSION}`);
    lag.exporter.close();
    if (lag.isObserved && version !== lag.schemaVersion) this.limitation ??= 'DDL or TRUNCATE ran during the lag';
  }

  onQuery(commands: readonly string[], prefix: readonly string[]): void {
    const { lag } = this;
    const [feature] = commands.flatMap((command) => PRIMARY_ONLY.exec(command) ?? []);
    if (feature !== undefined)
      this.activity.abort(
        'replica/unsupported',
        `The service used ${feature} on the read replica, where a hot standby behaves differently: send that statement to the primary.`,
      );
    if (prefix !== this.prefix)
      this.limitation ??= `a transaction on the replica spanned the ${lag ? 'start' : 'end'} of the lag`;
    if (lag === undefined) return;
    lag.isObserved = true;
    const words = commands.join(' ').toLowerCase().split(/\W+/);
    const relation = lag.unreplicated.find((name) => words.includes(name));
    if (relation !== undefined) this.limitation ??= `the replica read the sequence or unlogged table ${relation}`;
    if (commands.slice(0, -1).some((command) => TRANSACTION_END.test(command)))
      this.limitation ??= 'one query on the replica had several transactions';
  }

  onPrefixError(): void {
    this.limitation ??= 'a transaction on the replica could not import the snapshot of the default database';
  }
}
