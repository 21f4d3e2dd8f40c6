/** The shared stores of a testbed, and those of each of its services. Names are qualified, as in `orders.postgres`. */

import { randomUUID } from 'node:crypto';
import { invariant } from '../../../kernel/invariant.ts';
import type { Catalog, LockTrace, Relation } from '../../../kernel/services/migration.ts';
import type { Inputs } from '../../../kernel/services/project-state.ts';
import { parseStoreName, sqlName, storeName, viewName } from '../../../kernel/services/service-names.ts';
import type { Observations, Row, Table, Views } from '../../../kernel/services/testbed.ts';
import type { Variables } from '../host/launcher.ts';
import type { Database, ForeignTable, Store, StoreContext } from './store.ts';
import { type SharedMigration, StoreSet } from './store-set.ts';

/** The shared stores have no service. */
type Service = string | undefined;
export type SharedMigrations = Map<Service, SharedMigration>;

export class StoreSets {
  readonly shared: StoreSet;
  private readonly services = new Map<string, StoreSet>();
  private readonly context: StoreContext;

  constructor(context: StoreContext) {
    const { launcher } = context;
    this.context = context;
    this.shared = new StoreSet(context);
    for (const service of Object.keys(launcher.spec.services ?? {}))
      this.services.set(service, new StoreSet({ ...context, launcher: launcher.forService(service) }));
  }

  get all(): readonly Store[] {
    return this.services.size === 0 ? this.shared.all : this.sets.flatMap(([, set]) => set.all);
  }

  /** The end of the last migration. */
  get wallMs(): number {
    const sets = this.migrated.length > 0 ? this.migrated : [this.shared];
    return Math.max(...sets.map(({ image }) => image.wallMs));
  }

  get inputs(): Inputs | undefined {
    const all = this.sets.map(([, set]) => set.inputs);
    return all.every((each) => each !== undefined) ? all.flat() : undefined;
  }

  get haveFiles(): boolean {
    return this.sets.some(([, set]) => set.hasFiles);
  }

  get mayContainPorts(): boolean {
    return this.sets.some(([, set]) => set.mayContainPorts);
  }

  get areCurrent(): boolean {
    return this.sets.every(([, set]) => set.isCurrent);
  }

  private get databases(): (readonly [Service, Database])[] {
    return this.sets.flatMap(([service, { database }]) => (database ? [[service, database] as const] : []));
  }

  /** The database of the service, or else the shared one. */
  databaseOf(service: Service): Database {
    const database = this.services.get(service ?? '')?.database ?? this.shared.database;
    invariant(database !== undefined, 'a schema file belongs to a database');
    return database;
  }

  of(service: Service): readonly Store[] {
    return (service === undefined ? this.shared : this.services.get(service))?.all ?? [];
  }

  named(name: string): Store | undefined {
    const { service, kind } = parseStoreName(name);
    return this.of(service).find((store) => store.name === kind);
  }

  /** The stores' own addresses, as a command of the service `user` gets them. */
  variables(user: Service): Variables {
    const all = this.sets.flatMap(([owner, set]) =>
      set.all.map((store) => scopeVariables(store.variables(store.port), owner, user)),
    );
    return Object.assign({}, ...all);
  }

  /** `connect` is called once the servers of a set run, and returns the environment of its migration. */
  async open(migrations: SharedMigrations, connect: (service: Service) => Promise<Variables>): Promise<void> {
    for (const [, set] of this.sets) await set.start();
    if (migrations.size === 0) this.planMigrations(migrations);
    for (const [service, set] of this.sets) {
      const migration = migrations.get(service);
      invariant(migration !== undefined, 'the testbeds of a run have the same services');
      await set.open(migration, () => connect(service));
    }
  }

  async recreate(): Promise<void> {
    for (const [, set] of this.sets) await set.recreate();
  }

  /** A service may create its tables at startup, so they are imported only now. */
  async snapshot(): Promise<void> {
    const tables: ForeignTable[] = [];
    for (const [service, { database }] of this.services)
      for (const table of (await database?.exportTables?.()) ?? []) tables.push({ ...table, schema: sqlName(service) });
    this.shared.database?.importTables?.(tables);
    for (const [, set] of this.sets) await set.snapshot();
  }

  /** The resets nest, so that all databases precede `restoreTime`. The shared set keeps the obstacle of any. */
  async restore(
    hasTransaction: (store: string) => boolean,
    restoreTime: () => Promise<string | undefined>,
  ): Promise<boolean> {
    const restoreAll = this.sets.reduceRight(
      (inner, [service, set]) =>
        async () =>
          (await set.restore(hasTransaction(storeName(service, set.database?.name ?? '')), inner))
            ? undefined
            : set.obstacle,
      restoreTime,
    );
    return (await restoreAll()) === undefined;
  }

  async isLocked(hasTransaction: (store: string) => boolean): Promise<boolean> {
    for (const [service, database] of this.databases)
      if (hasTransaction(storeName(service, database.name)) && (await database.isLocked())) return true;
    return false;
  }

  async views(names?: readonly string[]): Promise<Views> {
    const views = { ...(await this.shared.views(names)) };
    for (const [service, set] of this.services) {
      const wanted = Object.values(this.context.launcher.forService(service).spec.stores)
        .flatMap((store) => Object.keys(store.views))
        .filter((view) => names?.includes(viewName(service, view)) ?? true);
      for (const [view, rows] of Object.entries(await set.views(wanted))) views[viewName(service, view)] = rows;
    }
    return views;
  }

  tables(names?: readonly string[]): ReturnType<Database['tables']> {
    return this.readAll((database, prefix) =>
      database.tables(names?.flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []))),
    );
  }

  changes(): ReturnType<Database['changes']> {
    return this.readAll((database) => database.changes());
  }

  async catalog(): Promise<Catalog> {
    const catalog = new Map<string, Relation>();
    for (const [service, database] of this.databases)
      for (const [name, relation] of await database.catalog())
        catalog.set(prefixOf(service) + name, { ...relation, service });
    return catalog;
  }

  async collections(): Promise<Catalog> {
    const catalog = new Map<string, Relation>();
    for (const [service, set] of [[undefined, this.shared] as const, ...this.services])
      for (const store of set.all)
        for (const [name, collection] of (await store.describeCollections?.()) ?? [])
          catalog.set(prefixOf(service) + name, collection);
    return catalog;
  }

  async observeLocks(hasGeneratedRows: boolean): Promise<() => LockTrace | undefined> {
    const ends: (readonly [Service, () => LockTrace])[] = [];
    for (const [service, { locks }] of this.databases)
      if (locks) ends.push([service, await locks.begin(hasGeneratedRows)]);
    return () => {
      const traces = ends.map(([service, end]) => withPrefix(end(), prefixOf(service)));
      const [statements, unobserved] = [
        traces.flatMap((each) => each.statements),
        traces.flatMap((each) => each.unobserved),
      ];
      return traces.length === 0 ? undefined : { statements, unobserved };
    };
  }

  query(sql: string, observations: Observations): Promise<readonly Row[] | string> {
    invariant(this.shared.database !== undefined, 'a test with SQL checks has a database');
    return this.shared.database.query(sql, observations);
  }

  private get sets(): (readonly [Service, StoreSet])[] {
    return [[undefined, this.shared], ...this.services];
  }

  private get migrated(): StoreSet[] {
    return this.sets.flatMap(([, set]) => (set.hasMigration ? set : []));
  }

  /** The services share one clock, so cached images are used only if one run created them all. Otherwise seeded times would age. */
  private planMigrations(migrations: SharedMigrations): void {
    const images = new Map(this.migrated.map((set) => [set, set.loadCachedImage()]));
    const batches = new Set([...images.values()].map((image) => image?.batch));
    const isUsable = images.size === 1 || (batches.size === 1 && !batches.has(undefined));
    const batch = images.size > 1 ? randomUUID() : undefined;
    for (const [service, set] of this.sets)
      migrations.set(service, { cached: isUsable ? images.get(set) : undefined, batch });
  }

  /** Prefixes the names of a service's tables with its own. */
  private async readAll<Result extends Table>(
    read: (database: Database, prefix: string) => Promise<Readonly<Record<string, Result>>>,
  ): Promise<Record<string, Result>> {
    const tables: [string, Result][] = [];
    for (const [service, database] of this.databases) {
      const prefix = prefixOf(service);
      for (const [name, table] of Object.entries(await read(database, prefix))) {
        const serials = Object.entries(table.serials ?? {}).map(([column, serial]) => [column, prefix + serial]);
        tables.push([prefix + name, prefix ? { ...table, serials: Object.fromEntries(serials) } : table]);
      }
    }
    return Object.fromEntries(tables);
  }
}

function prefixOf(service: Service): string {
  return service === undefined ? '' : `${sqlName(service)}.`;
}

function withPrefix(trace: LockTrace, prefix: string): LockTrace {
  const prefixed = <Value>(map: ReadonlyMap<string, Value>): Map<string, Value> =>
    new Map([...map].map(([table, value]) => [prefix + table, value]));
  const statements = trace.statements.map((each) => ({
    ...each,
    transaction: prefix + each.transaction,
    locks: prefixed(each.locks),
    work: prefixed(each.work),
    rowsRead: prefixed(each.rowsRead ?? new Map<string, number>()),
  }));
  return { ...trace, statements };
}

/** Outside its service, the variables of a store have a prefix, as in `ORDERS_DATABASE_URL`. */
export function scopeVariables(variables: Variables, owner: Service, user: Service): Variables {
  if (owner === undefined || owner === user) return variables;
  const prefix = sqlName(owner).toUpperCase();
  return Object.fromEntries(Object.entries(variables).map(([name, value]) => [`${prefix}_${name}`, value]));
}
