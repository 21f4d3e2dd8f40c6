/** Derives the migration commands of an upgrade from the schema of each service. */
import type { UpgradePlan } from '../../../src/engines/services/model/upgrade-plan.ts';
import { APPLY_FILES } from '../../../src/kernel/services/migration.ts';
import type { StoreSpec, TestbedServices, TestbedSpec } from '../../../src/kernel/services/testbed.ts';
import type { OldVersion, SchemaChange } from '../../../src/kernel/services/versions.ts';

type Schema = NonNullable<StoreSpec['schema']>;
type Migrations = UpgradePlan['migrations'];

/** The changes of the schemas that consist of files. */
export type Changes = ReadonlyMap<Schema, SchemaChange>;

interface OwnedSchema {
  readonly service: string | undefined;
  readonly owner: Pick<TestbedSpec, 'directory' | 'env' | 'stores'>;
  readonly store: string;
  readonly schema: Schema;
}

/** The SQL database of a service takes precedence, because the command of another store is usually a seed. */
export function schemasOf(testbed: TestbedSpec): OwnedSchema[] {
  return [[undefined, testbed] as const, ...Object.entries(testbed.services ?? {})].flatMap(([service, owner]) => {
    const all = Object.entries(owner.stores).flatMap(([store, { schema }]) =>
      schema ? { service, owner, store, schema } : [],
    );
    return all.find(({ store }) => owner.stores[store]?.isSql) ?? all.slice(0, 1);
  });
}

export async function compareSchemas(
  testbed: TestbedSpec,
  old: OldVersion,
  services: TestbedServices,
): Promise<Changes> {
  const changes = new Map<Schema, SchemaChange>();
  for (const { owner, schema } of schemasOf(testbed))
    if ('file' in schema) changes.set(schema, await services.compareSchema(old, owner, schema));
  return changes;
}

/** The command of each database runs again, and a folder of SQL files gets its new ones. */
export function migrationsOf(testbed: TestbedSpec, changes: Changes, unknownTool = 'autocommit'): Migrations {
  return schemasOf(testbed).flatMap(({ service, schema }): Migrations => {
    if ('command' in schema) return [{ command: schema.command, service, save: {} }];
    const change = changes.get(schema);
    if (!change?.pending.length) return [];
    const tool = change.isAmbiguous ? unknownTool : change.tool;
    return [{ command: [APPLY_FILES, tool, ...change.pending.map(({ path }) => path)], service, save: {} }];
  });
}

export function transactionalOf(
  testbed: TestbedSpec,
  changes: Changes,
): { migrations: Migrations; setting: string } | undefined {
  const settings = schemasOf(testbed).flatMap(({ store, schema }) =>
    'file' in schema && changes.get(schema)?.isAmbiguous ? `${store}: { schema: ${schema.file}, tool: NAME }` : [],
  );
  if (settings.length === 0) return undefined;
  return { migrations: migrationsOf(testbed, changes, 'transaction'), setting: settings.join(' and ') };
}

/** Names the tool of each folder, so that both versions load the files that it applies. */
export function withTools(testbed: TestbedSpec, changes: Changes): TestbedSpec {
  const update = <Owner extends OwnedSchema['owner']>(owner: Owner): Owner => {
    const stores = Object.entries(owner.stores).map(([name, store]) => {
      const tool = store.schema && changes.get(store.schema)?.tool;
      return [name, tool ? { ...store, schema: { ...store.schema, tool } } : store];
    });
    return { ...owner, stores: Object.fromEntries(stores) };
  };
  const services = Object.entries(testbed.services ?? {}).map(([name, service]) => [name, update(service)]);
  return { ...update(testbed), services: Object.fromEntries(services) };
}
