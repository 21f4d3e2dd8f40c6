/** Starts, migrates, resets and reads all stores of one testbed. */

import { join, resolve } from 'node:path';
import { invariant } from '../../../kernel/invariant.ts';
import type { Inputs } from '../../../kernel/services/project-state.ts';
import type { Views } from '../../../kernel/services/testbed.ts';
import { readLayer } from '../host/files/layers.ts';
import type { Variables } from '../host/launcher.ts';
import { areUnchanged, signaturesOf } from '../inputs/traced-files.ts';
import { mayReadChangedVariable, variableDigests } from '../inputs/variables.ts';
import { schemaFiles } from '../migration-tools/schema-folder.ts';
import { STORE_NAMES, STORES } from './catalog.ts';
import { explainFullDisk } from './disk-space.ts';
import { migrate, migrationKey, schemasOf } from './migration.ts';
import { type Image, loadImage, saveImage } from './migration-cache.ts';
import type { Database, Store, StoreContext } from './store.ts';

/** A schema file that loads faster is not worth an entry in the cache. */
const CACHED_SCHEMA_MS_MIN = 500;

/** The state that the testbeds of one run share. */
export interface SharedMigration {
  /** The image of the first testbed, for which the others wait. Undefined if they cannot use it. */
  image?: Promise<Image | undefined>;
  readonly cached: Image | undefined;
  /** Present if the test has several migrations, whose images are cached together. */
  readonly batch: string | undefined;
}

/** Is called once the servers run, and returns the environment of the migration. */
type Connect = () => Promise<Variables>;

export class StoreSet {
  all: readonly Store[] = [];
  obstacle: string | undefined;
  /** Whether a migration command has, or may have, stored a port of this testbed. */
  mayContainPorts = false;
  private loaded: Image | undefined;
  private batch: string | undefined;
  private key: string | undefined;
  private isUnused = true;
  private readonly context: StoreContext;

  constructor(context: StoreContext) {
    this.context = context;
  }

  get database(): Database | undefined {
    return this.all.find((store): store is Database => 'query' in store);
  }

  get image(): Image {
    invariant(this.loaded !== undefined, 'the stores are open');
    return this.loaded;
  }

  named(name: string): Store | undefined {
    return this.all.find((store) => store.name === name);
  }

  get hasMigration(): boolean {
    return schemasOf(this.context.launcher).length > 0;
  }

  /** The files on which the data depends. Only the first testbed of a run knows them, and only if it could trace them. */
  get inputs(): Inputs | undefined {
    const { launcher } = this.context;
    const inputs = this.key === undefined ? undefined : this.loaded?.inputs;
    const files = schemasOf(launcher).flatMap((schema) =>
      [schema.before ?? [], 'file' in schema ? schemaFiles(launcher.spec.directory, schema) : []].flat(),
    );
    return inputs && [...inputs, ...signaturesOf(files.map((file) => resolve(launcher.spec.directory, file)))];
  }

  /** Whether the data includes files of the project, such as a generated key, which a version in another folder lacks. */
  get hasFiles(): boolean {
    const stores = Object.values(this.context.launcher.spec.stores);
    return stores.some(({ path }) => path !== undefined) || readLayer(join(this.image.folder, 'files')).length > 0;
  }

  get isCurrent(): boolean {
    const { inputs } = this;
    return (
      inputs !== undefined &&
      this.key === migrationKey(this.context.launcher, this.all) &&
      areUnchanged(inputs) &&
      this.hasVariablesOf(this.image)
    );
  }

  async start(): Promise<void> {
    const { launcher } = this.context;
    const names = STORE_NAMES.filter((name) => name in launcher.spec.stores);
    this.all = await Promise.all(names.map((name) => STORES[name].start(this.context)));
  }

  loadCachedImage(): Image | undefined {
    const { launcher } = this.context;
    const key = migrationKey(launcher, this.all);
    if (key === undefined) return undefined;
    return loadImage(key, launcher.host.dataFolder('image'), (image) => this.hasVariablesOf(image));
  }

  async open(shared: SharedMigration, connect: Connect): Promise<void> {
    const { launcher } = this.context;
    this.batch = shared.batch;
    const key = shared.image === undefined ? migrationKey(launcher, this.all) : undefined;
    this.key = key;
    if (key === undefined) await this.openFrom(await shared.image, connect);
    else {
      const opening = this.openFrom(shared.cached, connect, key);
      shared.image = opening.catch(() => undefined);
      await opening;
    }
  }

  /** The database has just loaded its image at the first call. Other stores count expiry from the time of loading. */
  async recreate(): Promise<void> {
    const stores = this.all.filter((store) => !this.isUnused || store !== this.database);
    this.isUnused = false;
    await this.load(stores).catch(explainFullDisk);
  }

  async snapshot(): Promise<void> {
    for (const store of this.all) await store.snapshot().catch(explainFullDisk);
  }

  /**
   * The database goes before `restoreTime`, whose timers make workers take locks. The other stores go after it, because
   * it ends their blocking reads and sets the time from which their keys expire.
   */
  async restore(hasTransaction: boolean, restoreTime: () => Promise<string | undefined>): Promise<boolean> {
    const { database } = this;
    let obstacle = (await database?.restore(hasTransaction).catch(describeFailure)) ?? (await restoreTime());
    for (const store of this.all)
      if (store !== database) obstacle ??= await store.restore(false).catch(describeFailure);
    this.context.activity.throwIfClosed();
    this.obstacle = obstacle ?? this.obstacle;
    return obstacle === undefined;
  }

  async views(names?: readonly string[]): Promise<Views> {
    const entries = STORE_NAMES.flatMap((store) =>
      Object.keys(STORES[store].views)
        .filter((view) => names?.includes(view) ?? true)
        .map(async (view) => [view, (await this.named(store)?.readView?.(view)) ?? []] as const),
    );
    return Object.fromEntries(await Promise.all(entries));
  }

  private hasVariablesOf({ variables, inputs = [] }: Image): boolean {
    return variables === undefined || !mayReadChangedVariable(variables, inputs, this.context.launcher.spec);
  }

  /** Migrates if there is no image. Returns the image if others may use it. */
  private async openFrom(image: Image | undefined, connect: Connect, key?: string): Promise<Image | undefined> {
    if (image === undefined) return this.createImage(connect, key);
    this.loaded = image;
    this.context.launcher.isolation.files.loadMigrated(join(image.folder, 'files'));
    await this.load(this.all);
    await connect();
    return image;
  }

  private async createImage(connect: Connect, key: string | undefined): Promise<Image | undefined> {
    const { launcher, activity } = this.context;
    const { all: stores, database } = this;
    const startMs = Date.now();
    for (const store of stores) await store.initialize?.();
    const migrated = await migrate({ launcher, stores, database, variables: await connect() }, key !== undefined);
    await activity.idle(stores.map(({ name }) => name));
    const hasCommand = schemasOf(launcher).some((schema) => 'command' in schema);
    this.mayContainPorts = hasCommand && migrated === undefined;
    const variables = hasCommand && migrated ? variableDigests(launcher.spec) : undefined;
    const image = { folder: launcher.host.dataFolder('image'), wallMs: Date.now(), batch: this.batch, variables };
    for (const store of stores) await store.seal(join(image.folder, store.name));
    launcher.isolation.files.saveMigrated(join(image.folder, 'files'));
    const isWorthCaching = schemasOf(launcher).some(
      (schema) => 'command' in schema || this.batch !== undefined || Date.now() - startMs >= CACHED_SCHEMA_MS_MIN,
    );
    this.loaded = { ...image, inputs: migrated?.inputs };
    await this.load(stores);
    // A schema file may have been edited while it loaded.
    if (key === undefined || migrated === undefined || key !== migrationKey(launcher, stores)) return undefined;
    if (isWorthCaching) saveImage(key, image, migrated);
    return image;
  }

  private async load(stores: readonly Store[]): Promise<void> {
    for (const store of stores) await store.recreate(join(this.image.folder, store.name));
  }
}

function describeFailure({ message }: Error): string {
  return `a reset failed (${message})`;
}
