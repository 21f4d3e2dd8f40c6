import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { freePort, openRelay, reservePort } from './relay.ts';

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

test('delays chunks without reordering them', async () => {
  const latenciesMs = [40, 0, 20, 0, 10];
  const relay = await openRelay(
    port,
    () => true,
    () => latenciesMs.shift() ?? 0,
  );
  const startMs = performance.now();
  const socket = connect({ port: relay.port, host: '127.0.0.1', noDelay: true });
  let received = '';
  socket.on('data', (chunk) => {
    received += chunk.toString();
  });
  for (const chunk of ['a', 'b', 'c', 'd']) {
    socket.write(chunk);
    await new Promise((resolve) => {
      setTimeout(resolve, 5);
    });
  }
  await expect.poll(() => received).toBe('abcd');
  expect(performance.now() - startMs).toBeGreaterThanOrEqual(39);
  socket.destroy();
  relay.close();
});

test('a partition drops data in flight', async () => {
  let isOpen = true;
  let onInFlight = (): void => {};
  const inFlight = new Promise<void>((resolve) => {
    onInFlight = resolve;
  });
  const latencyMs = (): number => {
    onInFlight();
    return 30;
  };
  const relay = await openRelay(port, () => isOpen, latencyMs);
  const socket = connect({ port: relay.port, host: '127.0.0.1' });
  let received = '';
  socket.on('data', (chunk) => {
    received += chunk.toString();
  });
  const closed = new Promise((resolve) => {
    socket.on('close', resolve);
  });
  socket.write('lost');
  await inFlight;
  isOpen = false;
  relay.refresh();
  await new Promise((resolve) => {
    setTimeout(resolve, 80);
  });
  isOpen = true;
  relay.refresh();
  await closed;
  expect(received).toBe('');
  expect(relay.blackholed).toBe(1);
  relay.close();
});

/**
 * Sends a request through a relay to a fresh server, and resolves with all data received before the connection closes.
 */
async function exchange(
  latencyMs: number,
  serve: (socket: Socket) => void,
  send: (socket: Socket) => void,
): Promise<string> {
  const server = createServer({ allowHalfOpen: true }, (socket) => serve(socket.on('error', () => {})));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const relay = await openRelay(
    (server.address() as AddressInfo).port,
    () => true,
    () => latencyMs,
  );
  const socket = connect({ port: relay.port, host: '127.0.0.1' }).on('error', () => {});
  let received = '';
  socket.on('data', (chunk) => {
    received += chunk.toString();
  });
  send(socket);
  await new Promise((resolve) => socket.on('close', resolve));
  expect(relay.accepted).toBe(1);
  relay.close();
  server.close();
  return received;
}

describe.each([0, 20])('with a latency of %i ms', (latencyMs) => {
  const send = (socket: Socket): void => void socket.write('request');

  test.each([10, 5_000_000])('delivers a response of %i bytes before the close that follows it', async (bytes) => {
    const serve = (socket: Socket): void => void socket.once('data', () => socket.end('x'.repeat(bytes)));
    expect((await exchange(latencyMs, serve, send)).length).toBe(bytes);
  });

  test('delivers a half-close after the request and keeps the reverse direction open', async () => {
    const serve = (socket: Socket): void => {
      let request = '';
      socket.on('data', (chunk) => {
        request += chunk.toString();
      });
      socket.on('end', () => socket.end(`response to ${request}`));
    };
    expect(await exchange(latencyMs, serve, (socket) => socket.end('request'))).toBe('response to request');
  });

  test('a reset ends the connection', async () => {
    const serve = (socket: Socket): void => void socket.once('data', () => socket.resetAndDestroy());
    expect(await exchange(latencyMs, serve, send)).toBe('');
  });
});

test.runIf(process.platform === 'linux')('no other run can choose a port before its server binds it', async () => {
  expect(await reservePort(await freePort())).toBe(false);
});
