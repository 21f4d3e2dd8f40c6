/**
 * Runs shell commands against a temporary PostgreSQL server from Debian's packages. `psql` finds the server through the
 * environment.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToSuccess } from './run-program.ts';

const PACKAGES = 'postgresql postgresql-contrib';

/**
 * Writes the files to `folder`, runs the commands there and returns their output. `settings` are `name=value` lines of
 * `postgresql.conf`.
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
