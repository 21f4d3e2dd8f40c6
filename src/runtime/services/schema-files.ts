/** Lists the files of a schema, which is one file or a folder of SQL migrations in the order of its tool. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import * as z from 'zod';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { jsonOrText } from '../../kernel/services/json-or-text.ts';
import type { MigrationTool } from '../../kernel/services/versions.ts';
import { isDirectory, isFile } from '../files/find-program.ts';

/** Flyway's undo migrations have names such as `U1__name.sql`. */
export const UP_MIGRATION = /^(?!\.|down\.sql$|U\d[\d._]*__).*(?<!\.down)\.sql$/i;
/** Prisma and Diesel have a folder per migration. */
const NESTED_FILES = ['migration.sql', 'up.sql'];
const FLYWAY = { any: /^(?:V\d|R__|(?:before|after)[A-Z])/, versioned: /^V(\d+(?:[._]\d+)*)(?:__.*)?\.sql$/ };
const GOLANG_MIGRATE = /^(\d+)_[^/]*\.up\.sql$/;
const DRIZZLE_JOURNAL = 'meta/_journal.json';

export const compareNumerically = new Intl.Collator('en', { numeric: true }).compare;

export interface MigrationFile {
  readonly path: string;
  /** Present if the tool applies only versions above the latest applied one. */
  readonly version?: string | undefined;
  /** The tool applies the file again after an edit, or in every run. */
  readonly repeats?: 'on change' | 'always' | undefined;
}

export interface SchemaFolder {
  readonly tool: MigrationTool | undefined;
  readonly files: readonly MigrationFile[];
  /** The files that look like migrations, but that the tool never applies. */
  readonly ignored?: readonly string[];
}

export function schemaFiles(directory: string, path: string): string[] {
  return readSchemaFolder(directory, path).files.map((file) => file.path);
}

/** The path of a folder ends with a slash. The paths of the result begin with it. */
export function readSchemaFolder(directory: string, path: string): SchemaFolder {
  const folder = resolve(directory, path);
  if (!path.endsWith('/') || !isDirectory(folder)) return { tool: undefined, files: [{ path }] };
  const names = listMigrations(folder);
  const { tool, files, ignored = [] } = readJournal(folder, names) ?? readFlyway(folder) ?? readByName(folder, names);
  return {
    tool,
    files: files.map((file) => ({ ...file, path: path + file.path })),
    ignored: ignored.map((name) => path + name),
  };
}

function listMigrations(folder: string): string[] {
  return readdirSync(folder)
    .sort(compareNumerically)
    .flatMap((name) =>
      isDirectory(join(folder, name))
        ? NESTED_FILES.map((file) => `${name}/${file}`).filter((file) => isFile(join(folder, file)))
        : name,
    )
    .filter((name) => UP_MIGRATION.test(name));
}

/** Follows `readMigrationFiles` of drizzle-orm 0.45. */
function readJournal(folder: string, names: readonly string[]): SchemaFolder | undefined {
  const path = join(folder, DRIZZLE_JOURNAL);
  if (!isFile(path)) return undefined;
  const schema = z.object({ entries: z.array(z.object({ tag: z.string(), when: z.number() })) });
  const { data } = schema.safeParse(jsonOrText(readFileSync(path, 'utf8').trim()));
  const files = data?.entries.map(({ tag, when }) => ({ path: `${tag}.sql`, version: String(when) }));
  const absent = files?.find((file) => !names.includes(file.path));
  if (files === undefined || absent)
    return fail('input/invalid', {
      message: absent ? `Drizzle's journal lists ${absent.path}, which does not exist` : "Drizzle's journal is invalid",
      received: renderReceived(path),
      expected: 'JSON in UTF-8, with a tag and a numeric when in each of its entries',
      nextStep: 'Resolve any merge conflict in it, or restore it and run drizzle-kit generate.',
    });
  return { tool: 'Drizzle', files, ignored: names.filter((name) => !files.some((file) => file.path === name)) };
}

/** Flyway searches subfolders, and reads an underscore in a version as a dot and in a description as a space. */
function readFlyway(folder: string): SchemaFolder | undefined {
  const names = listRecursively(folder).filter((name) => UP_MIGRATION.test(basename(name)));
  const versioned = names.flatMap((path) => {
    const version = FLYWAY.versioned.exec(basename(path))?.[1];
    return version === undefined ? [] : { path, version: version.replaceAll('_', '.').replace(/(?:\.0+)+$/, '') };
  });
  if (versioned.length === 0 || !names.every((name) => FLYWAY.any.test(basename(name)))) return undefined;
  const descriptionOf = (name: string): string => basename(name, '.sql').replaceAll('_', ' ');
  const matching = (pattern: RegExp, repeats: MigrationFile['repeats']): MigrationFile[] =>
    names
      .filter((name) => pattern.test(basename(name)))
      .sort((a, b) => (descriptionOf(a) < descriptionOf(b) ? -1 : 1))
      .map((path) => ({ path, repeats }));
  const files = [
    ...matching(/^beforeMigrate(?:__|\.)/, 'always'),
    ...versioned.sort((a, b) => compareNumerically(a.version, b.version)),
    ...matching(/^R__/, 'on change'),
    ...matching(/^afterMigrate(?:__|\.)/, 'always'),
  ];
  const ignored = names.filter((name) => basename(name).startsWith('V') && !FLYWAY.versioned.test(basename(name)));
  return { tool: 'Flyway', files, ignored };
}

function listRecursively(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() && !entry.name.startsWith('.')
      ? listRecursively(join(folder, entry.name)).map((name) => `${entry.name}/${name}`)
      : entry.name,
  );
}

function readByName(folder: string, names: readonly string[]): SchemaFolder {
  if (names.every((name) => name.endsWith('/migration.sql'))) {
    // Drizzle 1.0 has Prisma's layout, with a snapshot beside each migration.
    const isDrizzle = names.some((name) => isFile(join(folder, name, '../snapshot.json')));
    return { tool: isDrizzle ? 'Drizzle' : 'Prisma', files: names.toSorted().map((path) => ({ path })) };
  }
  if (names.every((name) => GOLANG_MIGRATE.test(name)))
    return { tool: 'golang-migrate', files: names.map((path) => ({ path, version: GOLANG_MIGRATE.exec(path)?.[1] })) };
  const files = names.map(
    (path): MigrationFile => ({ path, repeats: path.startsWith('R__') ? 'on change' : undefined }),
  );
  return {
    tool: undefined,
    files: [...files.filter(({ repeats }) => !repeats), ...files.filter(({ repeats }) => repeats)],
  };
}
