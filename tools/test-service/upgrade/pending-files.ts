/** Refuses a folder of SQL files whose tool could not deploy it, and describes how the other folders are applied. */
import { fail } from '../../../src/kernel/failure.ts';
import type { SchemaChange } from '../../../src/kernel/services/versions.ts';
import { listOf } from './describe-migration.ts';

export function requireDeployable(change: SchemaChange, from: string): void {
  const { title, naming, lacking, edited, skipped, duplicate, pending } = change;
  if (lacking.length > 0) rejectBehind(from, lacking);
  if (edited !== undefined)
    fail('input/invalid', {
      message: 'the schema file has changed, and cannot be applied to an existing database',
      path: 'field upgrade.migrate',
      received: edited,
      expected: 'the command that migrates, e.g. migrate: psql -v ON_ERROR_STOP=1 -f migration.sql',
      nextStep: 'In a folder of migrations, put the change into a new file.',
    });
  const misnamed = skipped.find(({ kind, isNew }) => isNew && kind === 'misnamed');
  if (misnamed)
    fail('input/invalid', {
      message: `${title} would ignore or refuse a new migration`,
      received: misnamed.path,
      expected: naming,
      nextStep: 'Correct that, or move the file out of the folder.',
    });
  const refused = pending.find(({ refusal }) => refusal);
  if (refused)
    fail('input/invalid', {
      message: `${title} would refuse a new migration`,
      received: refused.path,
      nextStep: `The file fails because ${refused.refusal}.`,
    });
  if (duplicate !== undefined)
    fail('input/invalid', {
      message: `${title} would refuse two migrations with one version`,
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

export function newSkippedFiles({
  title = 'quorate',
  naming,
  skipped,
}: SchemaChange): { path: string; reason: string }[] {
  return skipped
    .filter(({ isNew }) => isNew)
    .map(({ path, kind }) => ({
      path,
      reason: kind === 'code' ? 'a program needs a migration command' : `${title} expects ${naming}`,
    }));
}

export function describePending({ title, isAmbiguous, pending, skipped }: SchemaChange): string[] {
  const earlier = skipped.flatMap(({ path, isNew }) => (isNew ? [] : path));
  const words = [
    listOf(pending.map(({ path }) => path)),
    title && `as ${title} does`,
    isAmbiguous && 'both with and without a transaction, because its tool is unknown',
  ];
  return [
    pending.length === 0 ? '' : `The migration applied ${words.filter(Boolean).join(' ')}.`,
    earlier.length === 0
      ? ''
      : `The schema omits ${listOf(earlier)}, which ${title ?? 'quorate'} does not read as SQL migrations.`,
  ];
}
