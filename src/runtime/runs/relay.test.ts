import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { freePort, openRelay } from './relay.ts';

let echo: Server;
let port = 0;

beforeEach(async () => {
  port = await freePort();
  echo = createServer((socket) => socket.on('error', () => {}).pipe(socket));
  await new Promise<void>((resolve) => {
    echo.listen(port, '127.0.0.1', resolve);
  });
});

afterEach(() => {
  echo.close();
});

test('passes pieces on late, and never out of order', async () => {
  const latenciesMs = [40, 0, 20, 0, 10];
  const relay = await openRelay(
    port,
    () => true,
    () => latenciesMs.shift() ?? 0,
  );
  const startMs = performance.now();
  const socket = connect({ port: relay.port, host: '127.0.0.1', noDelay: true });
  let heard = '';
  socket.on('data', (chunk) => {
    heard += chunk.toString();
  });
  for (const piece of ['a', 'b', 'c', 'd']) {
    socket.write(piece);
    await new Promise((resolve) => {
      setTimeout(resolve, 5);
    });
  }
  await expect.poll(() => heard).toBe('abcd');
  expect(performance.now() - startMs).toBeGreaterThanOrEqual(39);
  socket.destroy();
  relay.close();
});

test('a cut link loses what is on its way', async () => {
  let isOpen = true;
  const relay = await openRelay(
    port,
    () => isOpen,
    () => 30,
  );
  const socket = connect({ port: relay.port, host: '127.0.0.1' });
  let heard = '';
  socket.on('data', (chunk) => {
    heard += chunk.toString();
  });
  const closed = new Promise((resolve) => {
    socket.on('close', resolve);
  });
  socket.write('lost');
  await new Promise((resolve) => {
    setTimeout(resolve, 10);
  });
  isOpen = false;
  relay.refresh();
  await new Promise((resolve) => {
    setTimeout(resolve, 80);
  });
  isOpen = true;
  relay.refresh();
  await closed;
  expect(heard).toBe('');
  expect(relay.silenced).toBe(1);
  relay.close();
});

/** Sends a request through a relay to a server of its own, and resolves with all that arrives before the close. */
async function exchange(
  latencyMs: number,
  serve: (socket: Socket) => void,
  ask: (socket: Socket) => void,
): Promise<string> {
  const server = createServer({ allowHalfOpen: true }, (socket) => serve(socket.on('error', () => {})));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const relay = await openRelay(
    (server.address() as AddressInfo).port,
    () => true,
    () => latencyMs,
  );
  const socket = connect({ port: relay.port, host: '127.0.0.1' }).on('error', () => {});
  let heard = '';
  socket.on('data', (chunk) => {
    heard += chunk.toString();
  });
  ask(socket);
  await new Promise((resolve) => socket.on('close', resolve));
  expect(relay.accepted).toBe(1);
  relay.close();
  server.close();
  return heard;
}

describe.each([0, 20])('with a latency of %i ms', (latencyMs) => {
  const ask = (socket: Socket): void => void socket.write('request');

  test.each([10, 5_000_000])('an answer of %i bytes arrives before the close that follows it', async (bytes) => {
    const serve = (socket: Socket): void => void socket.once('data', () => socket.end('x'.repeat(bytes)));
    expect((await exchange(latencyMs, serve, ask)).length).toBe(bytes);
  });

  test('a half-close arrives after the request, and leaves the way back open', async () => {
    const serve = (socket: Socket): void => {
      let request = '';
      socket.on('data', (chunk) => {
        request += chunk.toString();
      });
      socket.on('end', () => socket.end(`answer to ${request}`));
    };
    expect(await exchange(latencyMs, serve, (socket) => socket.end('request'))).toBe('answer to request');
  });

  test('a reset ends the connection', async () => {
    const serve = (socket: Socket): void => void socket.once('data', () => socket.resetAndDestroy());
    expect(await exchange(latencyMs, serve, ask)).toBe('');
  });
});
