/** The conditions under which an upgrade without a violation may say `holds`, and the limits of that verdict. */

import { workOf } from '../../../src/engines/services/model/schedule.ts';
import { VERSIONS } from '../../../src/engines/services/model/upgrade-plan.ts';
import { httpStatusOf, isServerError } from '../../../src/engines/services/oracles/agreement.ts';
import { touches } from '../../../src/engines/services/upgrade/races.ts';
import { boundariesOf, servingVersions } from '../../../src/engines/services/upgrade/references.ts';
import type { UpgradeRecord } from '../../../src/engines/services/upgrade/upgrade-record.ts';
import type { Additions } from '../../../src/kernel/answer.ts';
import { formatList } from '../../../src/kernel/format.ts';
import { itemAt } from '../../../src/kernel/invariant.ts';
import type { CodedRequirement } from '../../../src/kernel/services/coded-verdict.ts';
import type { VersionComparison } from '../../../src/kernel/services/versions.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import { describeSubject } from './describe-upgrade.ts';
import { isUsed, listedTables } from './review-migration.ts';

const STATEMENT_LENGTH_MAX = 80;

export function upgradeRequirements(record: UpgradeRecord): CodedRequirement[] {
  const { plan, references, agreement, startupMigration } = record;
  const shared = firstRound(record).filter(
    (index) => servingVersions(record.references, index).length === VERSIONS.length,
  );
  const workers = idleWorkers(record);
  const failing = plan.base.checks.filter(({ name }) => ![1, 2].some((round) => agreement.isRequired({ name, round })));
  const hasCrashed = references.new.first.events.some((event) => event.kind === 'exit' && !event.isSuccess);
  const unused = unusedTables(record);
  return [
    ...firstRound(record)
      .flatMap((index) => requestRequirement(record, index) ?? [])
      .slice(0, 1),
    {
      code: 'upgrade/not_exercised',
      isMet: shared.some((index) => workOf(itemAt(references.new.second.requests, index)).length > 0),
      missing: 'No request that uses a store or a stub succeeded on both versions, so nothing was compared',
      remedy: 'add requests that both versions serve',
    },
    {
      code: 'upgrade/not_exercised',
      isMet: boundariesOf(plan, references).length > 0,
      missing: 'No request changed anything, so no data passed between the versions',
      remedy: 'add a request that writes, and one that reads its result',
    },
    {
      code: 'upgrade/fails_alone',
      isMet: !hasCrashed,
      missing: 'A process crashed with the new version alone',
      remedy: 'test that version without the upgrade',
    },
    {
      code: 'upgrade/not_exercised',
      isMet: workers.length === 0,
      missing: `${formatList(workers)} processed no job`,
      remedy: 'add a request that enqueues one, or remove the worker',
    },
    {
      code: 'upgrade/fails_alone',
      isMet: failing.length === 0,
      missing: `The check "${failing[0]?.name}" also fails with one version alone`,
      remedy: 'test that version without the upgrade, or remove the check',
    },
    {
      code: 'upgrade/not_exercised',
      isMet: unused.length === 0,
      missing: `The migration changes ${formatList(unused)}, which no request uses`,
      remedy: `add requests that write and read there, or set upgrade: { untested_tables: [${unused.join(', ')}] }`,
    },
    {
      code: 'upgrade/startup_migration',
      isMet: startupMigration === undefined || record.migration.size > 0 || plan.order.migration === 'offline',
      missing: `The new version migrates at its startup ("${oneLine(startupMigration?.template ?? '', STATEMENT_LENGTH_MAX)}"), which did not race with requests`,
      remedy: 'give upgrade.migrate a command that migrates and exits',
    },
  ];
}

export function buildRequirement(unbuilt: NonNullable<VersionComparison['unbuilt']>): CodedRequirement {
  const { source } = unbuilt;
  const [missing, remedy] =
    unbuilt.reason === 'outside'
      ? [
          `The service loads no source file of the project, so the change to ${source} may not have run`,
          'build each version in its own folder, with upgrade.install',
        ]
      : unbuilt.reason === 'shared'
        ? [
            `Both versions load the generated ${unbuilt.output}, which may derive from the changed ${source}`,
            'let the old version generate its own, with upgrade.install',
          ]
        : [`The new version loads ${unbuilt.output}, which is older than the changed ${source}`, 'build it again'];
  return { code: 'upgrade/stale_build', isMet: false, missing, remedy };
}

export function upgradeNotes(record: UpgradeRecord): Additions {
  const { references, migration } = record;
  const hasRaced = record.deployment.results.some(({ direction }) => direction === 'live-migration');
  const writes = [...migration.values()];
  const small = [...references.old.first.data].flatMap(([name, rows]) =>
    rows.length < 2 && writes.some((write) => touches(write, [name])) ? name : [],
  );
  const routines = new Set(
    writes.flatMap((write) => write.routines ?? (write.isBatch && !write.splitPoints ? 'a batch' : [])),
  );
  const facts = [
    ...VERSIONS.map((version) => {
      const own = firstRound(record).filter((index) => servingVersions(record.references, index).join() === version);
      return own.length === 0
        ? ''
        : `Only the ${version} version serves ${formatList([...new Set(own.map((index) => nameOf(record, index)))])}.`;
    }),
    migration.size > 0 && !hasRaced && record.plan.order.migration !== 'offline'
      ? `No request raced with the migration, which ${record.isPlainSchemaChange ? 'changes no row of their tables, and locks at most one' : 'changes none of their tables'}.`
      : '',
  ];
  const conditions = [
    migration.size === 0 && record.plan.migrations.length > 0 ? 'The migration changed nothing.' : '',
    small.length === 0 ? '' : `The requests left fewer than two rows for the migration in ${formatList(small)}.`,
    routines.size === 0 ? '' : `No request ran inside ${formatList([...routines])} of the migration.`,
  ];
  return { facts, conditions };
}

function requestRequirement(record: UpgradeRecord, index: number): CodedRequirement | undefined {
  const { plan, references } = record;
  const name = nameOf(record, index);
  for (const version of VERSIONS) {
    const [first, second] = [
      itemAt(references[version].first.requests, index),
      itemAt(references[version].second.requests, index),
    ];
    const missing = `${name} had status ${httpStatusOf(first)} on the ${version} version alone`;
    if (httpStatusOf(first) !== httpStatusOf(second))
      return {
        code: 'search/diverged',
        isMet: false,
        missing: `${missing}, and ${httpStatusOf(second)} in a second run`,
        remedy: 'make its result repeatable',
      };
    // The upgrade may be the fix of an error in the old version.
    if (version === 'new' && isServerError(first))
      return { code: 'upgrade/fails_alone', isMet: false, missing, remedy: 'test that version without the upgrade' };
  }
  // The service may rightly refuse the second copy of an action.
  const textOf = (each: number): string => JSON.stringify(plan.traffic[each]?.request);
  if (
    firstRound(record).some(
      (each) => textOf(each) === textOf(index) && servingVersions(record.references, each).length > 0,
    )
  )
    return undefined;
  return {
    code: 'action/failed',
    isMet: false,
    missing: `${name} failed on both versions, with status ${httpStatusOf(itemAt(references.new.first.requests, index))}`,
    remedy: 'correct the request, or give it the status that you expect',
  };
}

/** One copy of a worker stands for the others. */
function idleWorkers({ plan: { workers, base }, references }: UpgradeRecord): string[] {
  return VERSIONS.flatMap((version) => {
    const { second } = references[version];
    const work = workOf(second).filter((each) => each.hasEffect && !second.startup.includes(each));
    const commands = work.map(({ actor }) => base.processes.get(actor));
    return workers[version].filter((worker) => !commands.includes(base.processes.get(worker)));
  });
}

/** The tables whose constraints the migration tightens, and that the traffic never reaches. */
function unusedTables(record: UpgradeRecord): string[] {
  const { effects, plan } = record;
  const listed = effects ? listedTables(plan.untestedTables, effects) : [];
  const altered = new Set(effects?.tightened.map(({ table }) => table));
  return [...altered].filter((table) => !listed.includes(table) && !isUsed(record, table));
}

function firstRound({ plan }: UpgradeRecord): number[] {
  return Array.from({ length: plan.roundLength }, (_, index) => index);
}

function nameOf({ plan }: UpgradeRecord, index: number): string {
  return describeSubject({ kind: 'response', index }, plan);
}
