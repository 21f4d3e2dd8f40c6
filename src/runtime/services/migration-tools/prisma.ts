/** Prisma Migrate, as read from `apply_migration_script` of prisma-engines. No test runs the real tool. */
import { dirname, join } from 'node:path';
import { fitsTransaction } from '../stores/postgres/dump.ts';
import { compareNumerically, readIfPresent, type Source, type Tool, whole } from './tool.ts';

const MIGRATION = /^[^/]+\/migration\.sql$/;
/** From this version on, Prisma sends each statement separately. */
const SPLITS_SINCE = '7.4';

export const PRISMA: Tool = {
  title: 'Prisma',
  naming: 'a name such as 20260101120000_add_plan/migration.sql',
  recognizer: () => (name) => MIGRATION.test(name),
  list: ({ names }) => names.flatMap((path) => (MIGRATION.test(path) ? { path } : [])),
  parse: (source) => whole(source.text, isOneQuery(source) ? 'query' : 'statement'),
  byteOrderMark: 'sqlite',
  enforcesForeignKeys: true,
};

/** Without a version, a transaction is the cautious assumption, because it holds its locks longer. */
function isOneQuery({ path, text }: Source): boolean {
  const version = versionIn(dirname(dirname(path)));
  return version ? compareNumerically(version, SPLITS_SINCE) < 0 : fitsTransaction(text);
}

/** The installed version, or else the declared one, in the nearest folder that has either. */
function versionIn(folder: string): string | undefined {
  const match =
    /"version":\s*"(\d+\.\d+)/.exec(readIfPresent(join(folder, 'node_modules/prisma/package.json'))) ??
    /"prisma":\s*"[~^]?(\d+\.\d+)/.exec(readIfPresent(join(folder, 'package.json')));
  return match?.[1] ?? (dirname(folder) === folder ? undefined : versionIn(dirname(folder)));
}
