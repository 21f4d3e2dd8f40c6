/** Creates an empty PostgreSQL cluster. initdb takes about a second, so its result is cached per version. */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprint } from '../../../../kernel/canonical-json.ts';
import { writableCache } from '../../../files/user-cache.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import { installedProgram, type StoreContext, withArguments } from '../store.ts';

export const USER = 'postgres';
const INSTALLATION = {
  product: 'PostgreSQL 13 or newer',
  folders: ['/usr/lib/postgresql/*/bin', '/usr/local/pgsql/bin', '/usr/*/bin'],
  install: 'Debian: apt install postgresql; Fedora: dnf install postgresql-server; conda install postgresql',
};
const INITDB = [
  '-D',
  'data',
  '-U',
  USER,
  '--pwfile=password',
  '--auth=password',
  '--encoding=UTF8',
  '--locale=C',
  '--no-sync',
  '--wal-segsize=1',
];
const REMEDY = 'As root, quorate runs it as the user nobody, who needs access to the installation and to TMPDIR.';

export function postgresProgram(context: StoreContext, name: string, folder: string): ProcessSpec {
  return installedProgram(context, INSTALLATION, [name], folder);
}

/** The cluster is in the subfolder `data` of the returned folder. */
export async function createCluster(
  context: StoreContext,
): Promise<{ readonly folder: string; readonly password: string }> {
  const { launcher } = context;
  const folder = launcher.host.dataFolder('postgres');
  writeFileSync(join(folder, 'password'), randomBytes(12).toString('hex'));
  const initdb = postgresProgram(context, 'initdb', folder);
  const { stdout: version } = await launcher.start('initdb', withArguments(initdb, ['--version']));
  const cache = writableCache(process.env);
  const cached = cache && join(cache, `postgres-${fingerprint([initdb.command, initdb.id ?? null, version, INITDB])}`);
  const copy = async (from: string, to: string): Promise<boolean> =>
    (await launcher.start('cp', { command: ['cp', '-a', `${from}/.`, to], directory: folder, env: initdb.env }))
      .isSuccess;
  if (cached === undefined || !existsSync(cached) || !(await copy(cached, folder))) {
    rmSync(join(folder, 'data'), { recursive: true, force: true });
    await launcher.prepare('initdb', withArguments(initdb, INITDB), REMEDY);
    if (cached !== undefined) await publish(cached, (to) => copy(folder, to));
  }
  return { folder, password: readFileSync(join(folder, 'password'), 'utf8') };
}

async function publish(path: string, fill: (folder: string) => Promise<boolean>): Promise<void> {
  const draft = mkdtempSync(`${path}-`);
  try {
    if (await fill(draft)) renameSync(draft, path);
  } catch {
    // Another test has published its copy first.
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}
