/**
 * Decides which statements of a migration folder share a transaction. The sources are `PostgreSQLParser` and
 * `SQLiteParser` of Flyway 9.22, `migrate` in the dialects of drizzle-orm 0.45, the driver READMEs of golang-migrate 4.18,
 * and `apply_migration_script` of prisma-engines. MariaDB commits at each schema change, so it gets no transaction.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { MigrationTool } from '../../../kernel/services/versions.ts';
import { isFile } from '../../files/find-program.ts';
import { compareNumerically } from '../schema-files.ts';

const NON_TRANSACTIONAL =
  /^(?:(?:create|drop) (?:database|tablespace|subscription|(?:unique )?index concurrently)|alter system|vacuum|discard all|reindex (?:.* )?(?:schema|database|system|concurrently))\b/i;
/** A transaction cannot use the enum value that it adds. The other statements cannot run in one. */
const NEEDS_COMMIT = /^(?:alter type .* add value|alter table .* concurrently|do .*\bcommit|call)\b/i;
/** From this version on, Prisma sends each statement separately. */
const PRISMA_SPLITS = '7.4';

/**
 * - `statement`: autocommit.
 * - `query`: the file is one query, which PostgreSQL runs in an implicit transaction.
 * - `file`, `run`: an explicit transaction around the file, or around all pending files.
 */
export type TransactionScope = 'statement' | 'query' | 'file' | 'run';

/** `statements` have no line breaks. */
export function postgresScope(
  tool: MigrationTool | undefined,
  path: string,
  statements: readonly string[],
): TransactionScope {
  switch (tool) {
    case undefined:
      return 'statement';
    case 'Drizzle':
      return 'run';
    case 'golang-migrate':
      return 'query';
    case 'Flyway':
      return flywayScope(path, !statements.some((sql) => NON_TRANSACTIONAL.test(sql)));
    case 'Prisma': {
      const version = prismaVersion(dirname(path));
      // Without a version, a transaction is the cautious assumption, because it holds its locks longer.
      const isOneQuery = version ? compareNumerically(version, PRISMA_SPLITS) < 0 : fitsTransaction(statements);
      return isOneQuery ? 'query' : 'statement';
    }
  }
}

export function fitsTransaction(statements: readonly string[]): boolean {
  return !statements.some((sql) => NON_TRANSACTIONAL.test(sql) || NEEDS_COMMIT.test(sql));
}

export function sqliteScope(tool: MigrationTool | undefined, path: string, text: string): TransactionScope {
  if (tool === 'Flyway') return flywayScope(path, !/^\s*pragma\s+foreign_keys\b/im.test(text));
  // A file with its own transaction implies the option x-no-tx-wrap.
  if (tool === 'golang-migrate') return /\bcommit(?:\s+transaction)?\s*;/i.test(text) ? 'statement' : 'file';
  return tool === 'Drizzle' ? 'run' : 'statement';
}

/** Surrounds the parts of a script with `control('begin')` and `control('commit')`. */
export function withTransactions(
  files: readonly { readonly scope: TransactionScope; readonly parts: readonly string[] }[],
  control: (sql: string) => readonly string[],
): string[] {
  const wrap = (parts: readonly string[]): string[] => [...control('begin'), ...parts, ...control('commit')];
  const all = files.flatMap(({ scope, parts }) => (scope === 'file' ? wrap(parts) : parts));
  return files[0]?.scope === 'run' ? wrap(all) : all;
}

function flywayScope(path: string, isTransactional: boolean): TransactionScope {
  const setting = /^\s*executeInTransaction\s*=\s*(true|false)/m.exec(readIfPresent(`${path}.conf`))?.[1];
  return (setting ? setting === 'true' : isTransactional) ? 'file' : 'statement';
}

/** The installed version, or else the declared one, in the nearest folder that has either. */
function prismaVersion(folder: string): string | undefined {
  const match =
    /"version":\s*"(\d+\.\d+)/.exec(readIfPresent(join(folder, 'node_modules/prisma/package.json'))) ??
    /"prisma":\s*"[~^]?(\d+\.\d+)/.exec(readIfPresent(join(folder, 'package.json')));
  return match?.[1] ?? (dirname(folder) === folder ? undefined : prismaVersion(dirname(folder)));
}

function readIfPresent(path: string): string {
  return isFile(path) ? readFileSync(path, 'utf8') : '';
}
