/** A real PostgreSQL primary with a hot standby. Both listen only on sockets in a temporary folder. */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

const DEBIAN_FOLDER = '/usr/lib/postgresql';
const NOBODY = { uid: 65_534, gid: 65_534 };

interface Server {
  readonly url: string;
  query(sql: string): string;
}

export function startHotStandby(): Record<'primary' | 'standby', Server> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-standby-'));
  chmodSync(folder, 0o777);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const versions = existsSync(DEBIAN_FOLDER) ? readdirSync(DEBIAN_FOLDER) : [];
  const PATH = [...versions.map((version) => join(DEBIAN_FOLDER, version, 'bin')), process.env.PATH].join(':');
  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: folder, env: { PATH }, encoding: 'utf8', ...(process.getuid?.() === 0 && NOBODY) });
  const start = (name: string, port: number): Server => {
    run('pg_ctl', 'start', '-D', name, '-l', `${name}.log`, '-o', `-F -h '' -k '${folder}' -p ${port}`);
    onTestFinished(() => void run('pg_ctl', 'stop', '-D', name, '-m', 'immediate'));
    const url = `postgresql://test@${encodeURIComponent(folder)}:${port}/postgres`;
    return { url, query: (sql) => run('psql', '-XAtc', sql, url).trim() };
  };
  run('initdb', '--no-sync', '--auth=trust', '--username=test', 'primary');
  const primary = start('primary', 1);
  run('pg_basebackup', '--no-sync', '--checkpoint=fast', '-R', '-D', 'standby', '-d', primary.url);
  return { primary, standby: start('standby', 2) };
}
