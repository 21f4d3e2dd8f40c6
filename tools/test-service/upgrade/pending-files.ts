/** Refuses a folder of SQL files whose tool could not deploy it, and describes how the other folders are applied. */
import { fail } from '../../../src/kernel/failure.ts';
import type { SchemaChange } from '../../../src/kernel/services/versions.ts';
import { listOf } from './describe-migration.ts';

export function requireDeployable({ tool, lacking, edited, ignored, duplicate }: SchemaChange, from: string): void {
  if (lacking.length > 0) rejectBehind(from, lacking);
  if (edited !== undefined)
    fail('input/invalid', {
      message: 'the schema file has changed, and cannot be applied to an existing database',
      path: 'field upgrade.migrate',
      received: edited,
      expected: 'the command that migrates, e.g. migrate: psql -v ON_ERROR_STOP=1 -f migration.sql',
      nextStep: 'In a folder of migrations, put the change into a new file.',
    });
  if (ignored !== undefined)
    fail('input/invalid', {
      message: `${tool} would ignore a new migration`,
      received: ignored,
      expected: tool === 'Drizzle' ? 'an entry in meta/_journal.json' : 'a name such as V2__add_plan.sql',
      nextStep: tool === 'Drizzle' ? 'Create the file with drizzle-kit generate --custom.' : 'Rename the file.',
    });
  if (duplicate !== undefined)
    fail('input/invalid', {
      message: `${tool} would refuse two migrations with one version`,
      received: duplicate,
      expected: 'a version that no other file has',
      nextStep: 'Give the new file the next free version.',
    });
}

export function rejectBehind(from: string, lacking: readonly string[]): never {
  return fail('input/invalid', {
    message: `the branch is behind ${from}, or has removed an applied migration`,
    path: 'field upgrade.from',
    received: `a work tree without ${listOf(lacking)}`,
    expected: 'every migration of the deployed version',
    nextStep: `Merge or rebase onto ${from}, or restore the file.`,
  });
}

export function describePending({ tool, pending }: SchemaChange): string[] {
  if (pending.length === 0) return [];
  const applied = `The migration applied ${listOf(pending.map(({ path }) => path))}`;
  return [
    tool
      ? `${applied} as ${tool} does.`
      : `${applied} without adding a transaction: if your tool adds one, set upgrade.migrate.`,
  ];
}
