/** Lists the files of a schema, which is one file or a folder of SQL migrations. */
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDirectory } from '../files/find-program.ts';

const UP_MIGRATION = /^[^.].*(?<!\.down)\.sql$/i;

/** The path of a folder ends with a slash. Its files are in numeric order, so version 10 follows version 9. */
export function schemaFiles(directory: string, path: string): string[] {
  const folder = resolve(directory, path);
  if (!path.endsWith('/') || !isDirectory(folder)) return [path];
  return readdirSync(folder)
    .filter((name) => UP_MIGRATION.test(name))
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .map((name) => path + name);
}
