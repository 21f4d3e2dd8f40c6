/**
 * A Redis or Valkey server on loopback, with a folder of its own.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { type AddressInfo, createConnection, createServer, type Server } from 'node:net';

/** Resolves when it answers. */
export async function startRedisServer(
  folder: string,
  port: number,
  options: readonly string[] = [],
  program = 'redis-server',
): Promise<ChildProcess> {
  const args = ['--port', `${port}`, '--bind', '127.0.0.1', '--save', '', ...options];
  const server = spawn(program, args, { cwd: folder, stdio: 'ignore' });
  const ended = new Promise<never>((_, reject) => {
    server.on('error', () => reject(new Error(`${program} not found; on Debian: apt-get install redis-server`)));
    // What answers at this port is then another server.
    server.on('exit', () => reject(new Error(`${program} ended at once on port ${port}`)));
  });
  ended.catch(() => {});
  await Promise.race([ended, answering(port, /PONG/, 'PING')]);
  return server;
}

export async function freePort(): Promise<number> {
  const server = createServer();
  const port = await listening(server);
  await new Promise((resolve) => server.close(resolve));
  return port;
}

export function listening(server: Server): Promise<number> {
  return new Promise((resolve) => {
    server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port));
  });
}

const PATIENCE_MS = 20_000;

/** Asks until the answer is the one that is waited for. */
export async function answering(port: number, expected: RegExp, command: string): Promise<void> {
  for (const endMs = performance.now() + PATIENCE_MS; performance.now() < endMs; ) {
    const answer = await new Promise<string>((resolve) => {
      const socket = createConnection(port, '127.0.0.1', () => socket.write(`${command}\r\n`)).setEncoding('utf8');
      socket.on('data', (text: string) => {
        socket.destroy();
        resolve(text);
      });
      socket.on('error', () => resolve(''));
    });
    if (expected.test(answer)) return;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error(`no ${expected} from the server on port ${port}`);
}
