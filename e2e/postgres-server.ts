/**
 * A throw-away PostgreSQL server of Debian's packages, and shell commands that reach it by `psql` without saying where
 * it is.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToSuccess } from './run-program.ts';

const PACKAGES = 'postgresql postgresql-contrib';

/**
 * Writes the files to `folder`, runs the commands there, and gives what they print. `settings` are those of
 * `postgresql.conf`: `name=value`.
 */
export async function runWithPostgres(
  folder: string,
  files: Readonly<Record<string, string>>,
  commands: string,
  settings: readonly string[] = [],
): Promise<string> {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const env = { PATH: '/usr/bin:/bin:/usr/sbin:/sbin', HOME: folder, PGDATABASE: 'postgres' };
  const options = settings.flatMap((setting) => ['-o', setting]);
  const { stdout } = await runToSuccess('pg_virtualenv', [...options, 'sh', '-c', commands], {
    cwd: folder,
    env,
  }).catch((error) => {
    if (error.code !== 'ENOENT') throw error;
    throw new Error(`pg_virtualenv not found; on Debian: apt-get install ${PACKAGES}`);
  });
  return stdout;
}
