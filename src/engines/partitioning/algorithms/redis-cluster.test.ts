/**
 * Compares the slots of 10,000 keys with a real redis-server. Its results are pinned, so the comparison also runs where
 * Redis is not installed.
 */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { keySlot } from './redis-cluster.ts';

/** SHA-256 of the comma-joined slots returned by redis-server 7.0.15. */
const REDIS_SLOTS_DIGEST = '5613b7ed1029893eea395804e3ccd5bffea95fc51e788ab502d7ee8935f89795';

const hasRedis = spawnSync('redis-server', ['--version']).status === 0;

/** Arbitrary bytes, with enough braces to cover all hash tag cases. */
function randomKeys(count: number): Buffer[] {
  const rng = createPrng(1);
  const byte = (): number => (rng.nextInt(8) === 0 ? (rng.nextInt(2) === 0 ? 0x7b : 0x7d) : rng.nextInt(256));
  return Array.from({ length: count }, () => Buffer.from(Array.from({ length: rng.nextInt(24) }, byte)));
}

const keys = randomKeys(10_000);
const slots = keys.map((key) => keySlot(key, 0, key.length));
const digestOf = (numbers: readonly number[]): string => createHash('sha256').update(numbers.join()).digest('hex');

test('slots match the pinned redis-server results', () => {
  expect(digestOf(slots)).toBe(REDIS_SLOTS_DIGEST);
});

test.skipIf(!hasRedis)('slots match a live redis-server (skipped if not installed)', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-redis-'));
  const ports = [await freePort(), await freePort()].map(String);
  const cluster = ['--cluster-enabled', 'yes', '--port', ports[0] ?? '', '--cluster-port', ports[1] ?? ''];
  const local = ['--bind', '127.0.0.1', '--dir', folder, '--save', '', '--unixsocket', join(folder, 'socket')];
  const server = spawn('redis-server', [...cluster, ...local], { stdio: 'ignore' });
  try {
    expect(await querySlots(await connected(join(folder, 'socket')))).toEqual(slots);
  } finally {
    server.kill();
    await once(server, 'exit');
    rmSync(folder, { recursive: true });
  }
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { readonly port: number };
  server.close();
  return port;
}

async function connected(path: string): Promise<Socket> {
  for (let attempt = 0; ; attempt++) {
    const socket = connect(path);
    try {
      await once(socket, 'connect');
      return socket;
    } catch (error) {
      if (attempt === 100) throw error;
      await sleep(50);
    }
  }
}

/** Pipelines all commands in RESP; each reply is a line such as ":12739". */
async function querySlots(socket: Socket): Promise<number[]> {
  for (const key of keys) {
    socket.write(`*3\r\n$7\r\nCLUSTER\r\n$7\r\nKEYSLOT\r\n$${key.length}\r\n`);
    socket.write(key);
    socket.write('\r\n');
  }
  let replies = '';
  for await (const chunk of socket) {
    replies += String(chunk);
    if (replies.split('\r\n').length > keys.length) break;
  }
  return replies
    .trimEnd()
    .split('\r\n')
    .map((line) => Number(line.slice(1)));
}
