import { describe, expect, test } from 'vitest';
import type { AnyDefinition, ClientRules } from '../../protocols/definition.ts';
import type { Request, Response } from '../../protocols/protocol.ts';
import { Clients } from './clients.ts';
import type { ClientOptions } from './options.ts';
import { EVENT, Schedule, US_PER_MS } from './schedule.ts';
import { bellDefinition } from './testdata/bell-protocol.ts';

/** Five milliseconds each way. */
const OPTIONS: ClientOptions = {
  count: 1,
  delay: { sampleUs: () => 5000 },
  thinkMs: 100,
  readFraction: 0,
  keys: 1,
  zipf: 0,
  retry: { timeoutMs: 100, attempts: 3, initialDelayMs: 10, maxDelayMs: 15, multiplier: 2, jitter: 0 },
};

interface ReceivedRequest {
  readonly atMs: number;
  readonly node: number;
  readonly request: Request;
}

type Server = (received: ReceivedRequest) => Response | undefined;

const OK: Response = { status: 'ok' };

/** Runs clients against a server that responds immediately or not at all. */
function serve(
  server: Server,
  { untilMs = 1000, ...options }: Partial<ClientOptions> & { readonly untilMs?: number } = {},
  rules: Partial<ClientRules<unknown>> = {},
): { readonly clients: Clients; readonly received: ReceivedRequest[] } {
  const schedule = new Schedule();
  const definition = {
    ...bellDefinition,
    clients: { contacts: () => [0, 1, 2], choice: 'own', ...rules },
  } as AnyDefinition;
  const clients = new Clients({ ...OPTIONS, ...options }, definition, {}, schedule, 1);
  const received: ReceivedRequest[] = [];
  const { queue } = schedule;
  clients.start();
  while (queue.nextTimeUs() <= untilMs * US_PER_MS && queue.pop()) {
    schedule.nowUs = queue.timeUs;
    if (queue.kind === EVENT.arrival) clients.arrive(queue.a);
    if (queue.kind === EVENT.client) clients.onTimer(queue.a, queue.b);
    if (queue.kind === EVENT.response) clients.receive(queue.a, queue.b, queue.payload);
    if (queue.kind !== EVENT.request) continue;
    const request = queue.payload as Request;
    const each = { atMs: schedule.nowUs / US_PER_MS, node: queue.a, request };
    received.push(each);
    const response = server(each);
    if (response !== undefined) clients.sendResponse(each.node, request.client, request.number, response);
  }
  return { clients, received };
}

/** One write at 100 ms, by the first client, to the first node. */
const ONE_WRITE = { script: [{ atMs: 100, client: 0, contact: 0, command: { kind: 'write', key: 0, value: 7 } }] };

const arrivalTimes = (received: readonly ReceivedRequest[]): number[] => received.map(({ atMs }) => atMs);

test('an operation lasts from its invocation until the response arrives', () => {
  const { clients, received } = serve(() => ({ status: 'ok', value: 3 }), ONE_WRITE);
  expect(arrivalTimes(received)).toEqual([105]);
  expect(clients.operations).toMatchObject([
    { sequence: 1, number: 1, invokedUs: 100_000, completedUs: 110_000, outcome: 'ok', value: 3, attempts: 1, node: 0 },
  ]);
  expect(clients.areBusy).toBe(false);
});

test('a failed response also completes the operation', () => {
  const { clients, received } = serve(() => ({ status: 'failed', reason: 'full' }), ONE_WRITE);
  expect([received.length, clients.operations[0]?.outcome]).toEqual([1, 'failed']);
});

describe('retries', () => {
  test('follow the timeout and a capped exponential backoff, and reuse the request number', () => {
    const { received } = serve(() => undefined, { ...ONE_WRITE, retry: { ...OPTIONS.retry, attempts: 4 } });
    // Each attempt times out after 100 ms; the backoffs are 10, 15 (20 exceeds the cap) and 15 ms.
    expect(arrivalTimes(received)).toEqual([105, 215, 330, 445]);
    expect(new Set(received.map(({ request }) => `${request.client}/${request.number}`))).toEqual(new Set(['0/1']));
  });

  test('apply jitter to the backoff', () => {
    const { received } = serve(() => undefined, { ...ONE_WRITE, retry: { ...OPTIONS.retry, jitter: 0.5 } });
    const pauseMs = (received[1]?.atMs ?? 0) - (received[0]?.atMs ?? 0) - 100;
    expect(pauseMs).toBeGreaterThanOrEqual(5);
    expect(pauseMs).toBeLessThanOrEqual(15);
    expect(pauseMs).not.toBe(10);
  });

  test('complete the operation when a later attempt gets a response', () => {
    const { clients } = serve(({ atMs }) => (atMs === 105 ? undefined : OK), ONE_WRITE);
    expect(clients.operations).toMatchObject([{ outcome: 'ok', attempts: 2, completedUs: 220_000 }]);
  });

  test('go to another node if clients may choose, and to all nodes if the protocol requires it', () => {
    const chosen = serve(
      () => undefined,
      { ...ONE_WRITE, retry: { ...OPTIONS.retry, attempts: 10 }, untilMs: 2000 },
      { choice: 'leader' },
    );
    expect(new Set(chosen.received.map(({ node }) => node))).toEqual(new Set([0, 1, 2]));
    const repeated = serve(() => undefined, ONE_WRITE, { broadcastsRetries: true });
    expect(repeated.received.map(({ node }) => node)).toEqual([0, 0, 1, 2, 0, 1, 2]);
    const all = serve(() => OK, ONE_WRITE, { broadcastsRequests: true });
    expect(all.received.map(({ node }) => node)).toEqual([0, 1, 2]);
  });
});

test('an abandoned operation stays open, and its client continues as a new process', () => {
  const script = [100, 800].map((atMs, index) => ({
    atMs,
    client: 0,
    contact: 0,
    command: { kind: 'write', key: 0, value: index },
  }));
  const { clients } = serve(({ atMs }) => (atMs < 800 ? undefined : OK), { script, count: 2 });
  expect(clients.operations).toMatchObject([
    { outcome: 'open', completedUs: undefined, attempts: 3, process: 0, number: 1 },
    { outcome: 'ok', attempts: 1, process: 2, number: 2 },
  ]);
});

test('ignores a response to an abandoned operation', () => {
  const { clients } = serve(() => OK, { ...ONE_WRITE, delay: { sampleUs: () => 400_000 }, untilMs: 3000 });
  expect(clients.operations).toMatchObject([{ outcome: 'open', completedUs: undefined }]);
});

describe('redirects', () => {
  test('are followed immediately, and the client sticks to the node that responded', () => {
    const { clients, received } = serve(
      ({ node }) => (node === 2 ? OK : { status: 'redirect', to: 2 }),
      { untilMs: 400 },
      { choice: 'leader' },
    );
    expect(received.slice(0, 3).map(({ node }) => node)).toEqual([0, 2, 2]);
    expect(clients.operations[0]).toMatchObject({ outcome: 'ok', attempts: 1, contact: 0, node: 2 });
  });

  test('that form a cycle end in a backoff', () => {
    const { received } = serve(({ node }) => ({ status: 'redirect', to: (node + 1) % 3 }), ONE_WRITE);
    expect(arrivalTimes(received).slice(0, 5)).toEqual([105, 115, 125, 135, 155]);
  });

  test('without a target count as an immediate timeout', () => {
    const { clients, received } = serve(() => ({ status: 'redirect' }), ONE_WRITE);
    expect(arrivalTimes(received)).toEqual([105, 125, 150]);
    expect(clients.operations[0]?.outcome).toBe('open');
  });
});

describe('when several matching responses are required', () => {
  const rules: Partial<ClientRules<unknown>> = { broadcastsRequests: true, responsesNeeded: () => 2 };

  test('ignores a single Byzantine response', () => {
    const { clients } = serve(({ node }) => ({ status: 'ok', value: node === 0 ? 666 : 7 }), ONE_WRITE, rules);
    expect(clients.operations).toMatchObject([{ outcome: 'ok', value: 7 }]);
  });

  test('a node that responds twice counts once', () => {
    const { clients } = serve(({ node }) => (node === 0 ? OK : undefined), ONE_WRITE, rules);
    expect(clients.operations).toMatchObject([{ outcome: 'open', attempts: 3 }]);
  });
});

describe('a closed loop', () => {
  test('waits between 0.5 and 1.5 times the mean think time', () => {
    const { clients } = serve(() => OK, { untilMs: 50_000 });
    const pauses = clients.operations.flatMap(({ completedUs }, index) => {
      const next = clients.operations[index + 1];
      return next === undefined || completedUs === undefined ? [] : [(next.invokedUs - completedUs) / US_PER_MS];
    });
    expect(pauses.length).toBeGreaterThan(300);
    expect(Math.min(...pauses)).toBeGreaterThanOrEqual(50);
    expect(Math.max(...pauses)).toBeLessThanOrEqual(150);
    const mean = pauses.reduce((a, b) => a + b, 0) / pauses.length;
    // Uniform over 100 ms: four standard errors.
    expect(Math.abs(mean - 100)).toBeLessThan((4 * 100) / Math.sqrt(12 * pauses.length));
  });

  test('stops at the operation limit', () => {
    expect(serve(() => OK, { operationsMax: 4, untilMs: 5000 }).clients.operations).toHaveLength(4);
  });
});

describe('an open loop', () => {
  const open = { ratePerSecond: 50, untilMs: 20_000 };

  test('matches the requested rate', () => {
    const { clients } = serve(() => OK, { ...open, count: 50 });
    // Poisson: a standard deviation of the square root of 1,000.
    expect(Math.abs(clients.operations.length - 1000)).toBeLessThan(4 * Math.sqrt(1000));
    expect(clients.shed).toBe(0);
  });

  test('sheds exactly the operations that find no idle client', () => {
    const few = serve(() => undefined, { ...open, count: 2 });
    const many = serve(() => OK, { ...open, count: 50 });
    expect(few.clients.shed).toBeGreaterThan(500);
    expect(few.clients.operations.length + few.clients.shed).toBe(many.clients.operations.length);
  });
});

describe('a script', () => {
  test('keeps its times, contacts and commands, and queues operations while a client is busy', () => {
    const write = (value: number) => ({ kind: 'write', key: 0, value });
    const script = [
      { atMs: 10.5, client: 1, contact: 2, command: write(1) },
      { atMs: 20, client: 0, contact: 1, command: write(2) },
      { atMs: 22, client: 0, contact: 0, command: write(3) },
    ];
    const { clients, received } = serve(() => OK, { script, count: 2 });
    expect(received.map(({ atMs, node, request }) => [atMs, node, request.client, request.command.value])).toEqual([
      [15.5, 2, 1, 1],
      [25, 1, 0, 2],
      [35, 0, 0, 3],
    ]);
    expect(clients.operations.map(({ invokedUs }) => invokedUs)).toEqual([10_500, 20_000, 30_000]);
  });

  test('skips an operation whose client does not exist', () => {
    expect(
      serve(() => OK, { script: [{ ...(ONE_WRITE.script[0] as never as object), client: 5 }] as never }).received,
    ).toEqual([]);
  });
});

test('stopped clients send no more requests', () => {
  const schedule = new Schedule();
  const clients = new Clients({ ...OPTIONS, ratePerSecond: 100 }, bellDefinition, {}, schedule, 1);
  clients.start();
  clients.stop();
  while (schedule.queue.pop()) {
    schedule.nowUs = schedule.queue.timeUs;
    if (schedule.queue.kind === EVENT.arrival) clients.arrive(0);
  }
  expect([clients.operations.length, clients.areBusy]).toEqual([0, false]);
});
