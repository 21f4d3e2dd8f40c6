/** Starts, migrates, resets and reads all stores of one testbed. */
import type { Row, Table, Testbed, Views } from '../../../kernel/testbed.ts';
import type { Variables } from '../host/launcher.ts';
import { STORE_NAMES, STORES } from './catalog.ts';
import type { Database, Store, StoreContext } from './store.ts';

export class StoreSet {
  all: readonly Store[] = [];
  obstacle: string | undefined;
  private migrated: Readonly<Record<string, Table>> | undefined;
  private readonly context: StoreContext;

  constructor(context: StoreContext) {
    this.context = context;
  }

  get database(): Database | undefined {
    return this.all.find((store): store is Database => 'query' in store);
  }

  named(name: string): Store | undefined {
    return this.all.find((store) => store.name === name);
  }

  async start(): Promise<void> {
    const names = STORE_NAMES.filter((name) => name in this.context.launcher.spec.stores);
    this.all = await Promise.all(names.map((name) => STORES[name].start(this.context)));
  }

  async migrate(variables: Variables): Promise<void> {
    const { launcher, activity } = this.context;
    const schema = this.database && launcher.spec.stores[this.database.name]?.schema;
    if (schema !== undefined && 'file' in schema) await this.database?.loadSchema(schema.file);
    if (schema !== undefined && 'command' in schema)
      await launcher.prepare(
        'The migration',
        launcher.userProcess(schema.command, variables),
        'It must set up the empty database at DATABASE_URL, without TLS; env maps other variable names.',
      );
    for (const { name } of this.all) activity.notify(name);
    await activity.idle();
    for (const store of this.all) await store.seal();
  }

  async recreate(): Promise<void> {
    for (const store of this.all) await store.recreate();
    this.migrated ??= await this.database?.tables();
  }

  async canRestore(hasTransaction: boolean): Promise<boolean> {
    if ((await this.database?.canRestore(hasTransaction)) !== false) return true;
    this.obstacle = 'the database could not be reset in place';
    return false;
  }

  async changes(): ReturnType<Testbed['changes']> {
    const without = (rows: readonly Row[], others: readonly Row[]): Row[] => {
      const texts = new Set(others.map((row) => JSON.stringify(row)));
      return rows.filter((row) => !texts.has(JSON.stringify(row)));
    };
    const entries = Object.entries((await this.database?.tables()) ?? {}).map(([name, table]) => {
      const before = this.migrated?.[name]?.rows ?? [];
      return [name, { ...table, rows: without(table.rows, before), removed: without(before, table.rows) }];
    });
    return Object.fromEntries(entries);
  }

  async views(names?: readonly string[]): Promise<Views> {
    const entries = STORE_NAMES.flatMap((store) =>
      Object.keys(STORES[store].views)
        .filter((view) => names?.includes(view) ?? true)
        .map(async (view) => [view, (await this.named(store)?.readView?.(view)) ?? []] as const),
    );
    return Object.fromEntries(await Promise.all(entries));
  }
}
