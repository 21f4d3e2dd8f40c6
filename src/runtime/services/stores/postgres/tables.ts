/** Reads the application's tables, or their changes since the migration. Only changed pages are read for the latter. */
import type { Row, Table, TableChanges } from '../../../../kernel/services/testbed.ts';
import { rowDifference } from '../row-difference.ts';
import { type Cluster, DATABASE } from './cluster.ts';
import type { Rewinder } from './rewind.ts';
import { COPY_PREFIX, DESCRIBE_TABLES, type TableDescription } from './sql.ts';

const ROWS_PER_PAGE_MAX = 291;

type Located = TableDescription & { readonly database: string };
/** By the name that checks and reports use. */
export type Schema = ReadonlyMap<string, Located>;

export function labelOf(database: string, table: string): string {
  return `${database === DATABASE ? '' : `${database}.`}${table.replaceAll('"', '')}`;
}

/** Describes the tables of all databases, or of their migrated copies. */
export async function describeSchema(cluster: Cluster, ofCopies: boolean): Promise<Schema> {
  const schema = new Map<string, Located>();
  for (const { name, oid, hasCopy } of await cluster.databases()) {
    if (ofCopies && !hasCopy) continue;
    const database = ofCopies ? COPY_PREFIX + oid : name;
    for (const table of await cluster.queryJson<TableDescription>(database, DESCRIBE_TABLES)) {
      schema.set(labelOf(name, table.name), { ...table, database, file: `base/${oid}/${table.file}` });
    }
  }
  return schema;
}

export class TableReader {
  private readonly cluster: Cluster;
  private readonly rewinder: Rewinder;
  private readonly migrated: Schema;
  /** Memoizes the changes that the setup made, because a schedule writes only a few of those tables. */
  private readonly atSnapshot = new WeakMap<Located, { readonly content: string; readonly changes: TableChanges }>();
  private described: { readonly version: number; readonly schema: Schema } | undefined;

  constructor(cluster: Cluster, rewinder: Rewinder, migrated: Schema) {
    this.cluster = cluster;
    this.rewinder = rewinder;
    this.migrated = migrated;
  }

  async tables(names?: readonly string[]): Promise<Record<string, Table>> {
    const tables: [string, Table][] = [];
    for (const [label, { database, name, isPartitioned, traits }] of await this.schema()) {
      if (names?.includes(label) === false) continue;
      const rows = await this.cluster.queryJson<Row>(
        database,
        `select to_json(t.*) from ${isPartitioned ? '' : 'only'} ${name} t`,
      );
      tables.push([label, { ...traits, rows }]);
    }
    return Object.fromEntries(tables);
  }

  /** The changes of a partitioned table are listed under its partitions. */
  async changes(): Promise<Record<string, TableChanges>> {
    const current = await this.schema();
    const unchanged = this.rewinder.unchangedFiles();
    const tables: [string, TableChanges][] = [];
    for (const [label, table] of new Map([...this.migrated, ...current])) {
      const [content, known] = [unchanged.get(table.file), this.atSnapshot.get(table)];
      const changes =
        known !== undefined && known.content === content
          ? known.changes
          : await this.readChanges(table, this.migrated.get(label), current.get(label));
      if (content !== undefined) this.atSnapshot.set(table, { content, changes });
      tables.push([label, table.isPartitioned ? { ...changes, isPartitioned: true } : changes]);
    }
    return Object.fromEntries(tables);
  }

  private async readChanges(
    { traits, file, isUnlogged }: Located,
    before: Located | undefined,
    after: Located | undefined,
  ): Promise<TableChanges> {
    const isTracked = after !== undefined && !isUnlogged && (before?.file ?? file) === file;
    const blocks = isTracked ? this.rewinder.changedBlocks(file) : undefined;
    const [old, now] = [await this.readVersions(before, blocks), await this.readVersions(after, blocks)];
    for (const version of old.keys()) if (now.delete(version)) old.delete(version);
    return { ...traits, ...rowDifference([...old.values()], [...now.values()]) };
  }

  private async schema(): Promise<Schema> {
    const { rewinder } = this;
    await rewinder.readLog();
    if (this.described?.version === rewinder.catalogVersion && !rewinder.hasCatalogChanges)
      return this.described.schema;
    const tables = [...(await describeSchema(this.cluster, false))];
    const schema = new Map(
      tables.map(([label, table]) => [label, { ...table, file: rewinder.originalFile(table.file) }]),
    );
    if (!rewinder.hasCatalogChanges) this.described = { version: rewinder.catalogVersion, schema };
    return schema;
  }

  /** Returns the rows in JSON, by their position and the transaction that wrote them. */
  private async readVersions(
    table: Located | undefined,
    blocks: readonly number[] | undefined,
  ): Promise<Map<string, string>> {
    if (table === undefined || table.isPartitioned || blocks?.length === 0) return new Map();
    const positions = `select format('(%s,%s)', block, item)::tid from unnest('{${blocks?.join(',')}}'::int[]) block, generate_series(1, ${ROWS_PER_PAGE_MAX}) item`;
    const rows = await this.cluster.query(
      table.database,
      `set local enable_seqscan = off; select concat(t.ctid, t.xmin, to_json(t.*)) from only ${table.name} t ${blocks ? `where ctid = any (array(${positions}))` : ''}`,
    );
    return new Map(rows.map((row) => [row.slice(0, row.indexOf('{')), row.slice(row.indexOf('{'))]));
  }
}
