/** A PostgreSQL server that shares no code with quorate's stores. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const INSTALLATIONS = '/usr/lib/postgresql';
const NOBODY = 65_534;

/** The server listens only on a socket in its own folder. */
export async function withServer(
  use: (connect: (database: string) => Promise<pg.Client>) => Promise<void>,
): Promise<void> {
  const bin = join(INSTALLATIONS, readdirSync(INSTALLATIONS).sort().at(-1)!, 'bin');
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  chmodSync(folder, 0o777);
  const options = {
    cwd: folder,
    stdio: 'ignore',
    ...(process.getuid?.() === 0 && { uid: NOBODY, gid: NOBODY }),
  } as const;
  execFileSync(join(bin, 'initdb'), ['-D', 'data', '-U', 'bench', '--no-sync'], options);
  const server = spawn(join(bin, 'postgres'), ['-D', 'data', '-k', folder, '-h', '', '-F'], options);
  const connect = async (database: string, attempts = 100): Promise<pg.Client> => {
    const client = new pg.Client({ host: folder, port: 5432, user: 'bench', database });
    return client.connect().then(
      () => client.on('error', () => {}),
      (error: Error) =>
        attempts === 0 ? Promise.reject(error) : sleep(100).then(() => connect(database, attempts - 1)),
    );
  };
  try {
    await use(connect);
  } finally {
    server.kill('SIGQUIT');
    await once(server, 'exit');
    rmSync(folder, { recursive: true, force: true });
  }
}
