/** Observes a migration while no other process runs. */
import { groupBy } from '../../../../kernel/group-by.ts';
import type { LockTrace } from '../../../../kernel/migration.ts';
import type { Row, Testbed } from '../../../../kernel/testbed.ts';
import type { MigrationEffects } from '../../model/migration-effects.ts';
import type { SentRequest } from '../../model/rollout-run.ts';
import { readEntries } from '../../model/store-views.ts';
import { compareCatalogs } from '../../oracles/catalog-changes.ts';
import { compareRows, type StoredState } from '../../oracles/row-changes.ts';

export class MigrationWatch {
  private readonly testbed: Testbed;
  private readonly before: StoredState;
  private readonly after: StoredState;
  private readonly locks: LockTrace | undefined;

  static async observe(
    testbed: Testbed,
    observesLocks: boolean,
    migrate: () => Promise<void>,
  ): Promise<MigrationWatch> {
    const before = await readState(testbed);
    const end = observesLocks ? await testbed.observeLocks() : undefined;
    let locks: LockTrace | undefined;
    await migrate().finally(() => {
      locks = end?.();
    });
    return new MigrationWatch(testbed, before, await readState(testbed), locks);
  }

  private constructor(testbed: Testbed, before: StoredState, after: StoredState, locks: LockTrace | undefined) {
    this.testbed = testbed;
    this.before = before;
    this.after = after;
    this.locks = locks;
  }

  /** The startup of the new version counts as a part of the migration if it changes the catalog. */
  async afterStartup(requests: readonly SentRequest[]): Promise<MigrationEffects> {
    const { testbed, before, locks } = this;
    const catalog = await testbed.catalog();
    const isSame = JSON.stringify([...catalog]) === JSON.stringify([...this.after.catalog]);
    const after = isSame ? this.after : await readState(testbed);
    return { ...compareCatalogs(before.catalog, catalog), ...compareRows(before, after, requests), catalog, locks };
  }
}

async function readState(testbed: Testbed): Promise<StoredState> {
  const tables = Object.entries(await testbed.tables());
  const documents = (await readEntries(testbed)).filter(({ isDocument }) => isDocument);
  const rows = new Map<string, readonly Row[]>(tables.map(([name, table]) => [name, table.rows]));
  for (const [name, entries] of groupBy(documents, ({ key }) => key))
    rows.set(
      name,
      entries.map(({ value }) => value as Row),
    );
  return { catalog: await testbed.catalog(), rows };
}
