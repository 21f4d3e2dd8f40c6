/** Compares the files of a schema between two versions, and finds the reasons why its tool would not deploy them. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import type { TestbedSpec } from '../../../kernel/services/testbed.ts';
import type { OldVersion, SchemaChange, SchemaFiles } from '../../../kernel/services/versions.ts';
import { isFile } from '../../files/find-program.ts';
import { isSingleTransaction } from '../stores/postgres/dump.ts';
import { sqlOf } from '../stores/script.ts';
import { readScript, readUpMigration } from './read-scripts.ts';
import { readSchemaFolder, recognizeTool, TOOLS } from './schema-folder.ts';
import { byVersion, type MigrationFile } from './tool.ts';

export function compareSchema(
  old: OldVersion,
  owner: Pick<TestbedSpec, 'directory' | 'env' | 'stores'>,
  schema: SchemaFiles,
): SchemaChange {
  const { directory, stores } = owner;
  const deployed = resolve(old.root, relative(old.newRoot, realpathSync(directory)));
  if (!existsSync(resolve(deployed, schema.file)))
    fail('input/invalid', {
      message: `the old version has no ${schema.file}`,
      path: 'field upgrade.from',
      received: deployed,
      nextStep: 'Create the schema with a file or a command that both versions have.',
    });
  const known = schema.tool ?? recognizeTool(deployed, directory, schema.file);
  const tool = known ?? 'autocommit';
  const { title, naming, allowsOutOfOrder, allowsEqualVersions } = TOOLS[tool];
  const earlier = readSchemaFolder(deployed, { ...schema, tool });
  const { files, skipped } = readSchemaFolder(directory, { ...schema, tool });
  const added = files.filter((file) => !isIn(earlier.files, file));
  const edited = files.filter((file) => !added.includes(file) && textOf(deployed, file) !== textOf(directory, file));
  const pending = files
    .filter((file) => added.includes(file) || file.repeats === 'always' || (file.repeats && edited.includes(file)))
    .filter(({ path }) => isFile(resolve(directory, path)))
    .map(({ path }) => readScript(owner, tool, path))
    .map((script) => ({ path: script.path, sql: sqlOf(script, 'utf8'), refusal: script.refusal }));
  // A subfolder that already had only skipped files, such as one for rollbacks, may get more.
  const isInSideFolder = ({ path }: MigrationFile): boolean => {
    const isSibling = (other: MigrationFile): boolean => dirname(other.path) === dirname(path);
    return earlier.skipped.some(isSibling) && !files.some(isSibling);
  };
  // MariaDB commits at each schema change.
  const isSensitive = (sql: string): boolean =>
    'sqlite' in stores || ('postgres' in stores && !isSingleTransaction(sql));
  return {
    tool,
    title: known && title,
    naming,
    isAmbiguous: known === undefined && pending.some(({ sql }) => isSensitive(sql)),
    pending,
    lacking: earlier.files.flatMap((file) => (file.repeats || isIn(files, file) ? [] : file.path)),
    skipped: skipped.map((file) => ({ ...file, isNew: !isIn(earlier.skipped, file) && !isInSideFolder(file) })),
    duplicate: added.find((file) => !allowsEqualVersions && files.some((each) => orderOf(file, each) === 0))?.path,
    outOfOrder: added.find((file) => !allowsOutOfOrder && earlier.files.some((each) => orderOf(file, each) <= 0))?.path,
    edited: edited.find(({ repeats }) => !repeats)?.path,
  };
}

function isIn(list: readonly MigrationFile[], { path }: MigrationFile): boolean {
  return list.some((each) => each.path === path);
}

function textOf(root: string, { path }: MigrationFile): string {
  return isFile(resolve(root, path)) ? readUpMigration(resolve(root, path)).replaceAll('\r\n', '\n') : '';
}

function orderOf(a: MigrationFile, b: MigrationFile): number {
  return a !== b && a.version && b.version ? byVersion(a, b) : 1;
}
