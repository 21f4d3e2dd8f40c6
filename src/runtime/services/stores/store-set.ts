/** Starts, migrates, resets and reads all stores of one testbed. */
import type { Views } from '../../../kernel/testbed.ts';
import type { Variables } from '../host/launcher.ts';
import { STORE_NAMES, STORES } from './catalog.ts';
import type { Database, Store, StoreContext } from './store.ts';

export class StoreSet {
  all: readonly Store[] = [];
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

  async views(names?: readonly string[]): Promise<Views> {
    const entries = STORE_NAMES.flatMap((store) =>
      Object.keys(STORES[store].views)
        .filter((view) => names?.includes(view) ?? true)
        .map(async (view) => [view, (await this.named(store)?.readView?.(view)) ?? []] as const),
    );
    return Object.fromEntries(await Promise.all(entries));
  }
}
