/** Lists the files of a schema, which is one file or a folder of SQL migrations. */
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDirectory, isFile } from '../files/find-program.ts';

/** Flyway's undo migrations have names such as `U1__name.sql`. */
const UP_MIGRATION = /^(?!\.|U\d[\d._]*__).*(?<!\.down)\.sql$/i;
/** Prisma and Diesel have a folder per migration. */
const NESTED_FILES = ['migration.sql', 'up.sql'];

/** The path of a folder ends with a slash. Its files are in numeric order, so version 10 follows version 9. */
export function schemaFiles(directory: string, path: string): string[] {
  const folder = resolve(directory, path);
  if (!path.endsWith('/') || !isDirectory(folder)) return [path];
  return readdirSync(folder)
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .sort((a, b) => Number(isRepeatable(a)) - Number(isRepeatable(b)))
    .flatMap((name) =>
      isDirectory(resolve(folder, name))
        ? NESTED_FILES.map((file) => `${name}/${file}`).filter((file) => isFile(resolve(folder, file)))
        : name,
    )
    .filter((name) => UP_MIGRATION.test(name))
    .map((name) => path + name);
}

/** Flyway applies these after the versioned migrations. */
function isRepeatable(name: string): boolean {
  return name.startsWith('R__');
}
