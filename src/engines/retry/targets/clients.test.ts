/**
 * The configuration for JavaScript clients is executed as it is, with its libraries, against a server that always
 * fails. Attempts are counted, and the waits that the library asks of the clock are compared with what the target says
 * of itself.
 */
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { compileFunction } from 'node:vm';
import { Client, credentials, Metadata, Server, ServerCredentials, status } from '@grpc/grpc-js';
import type { ConfiguredRetryStrategy } from '@smithy/util-retry';
import { StandardRetryStrategy } from '@smithy/util-retry';
import type { AxiosInstance } from 'axios';
import { type BackoffOptions, Backoffs, type JobsOptions, type WorkerOptions } from 'bullmq';
import type { IPolicy } from 'cockatiel';
import { transformSync } from 'esbuild';
import type { Got } from 'got';
import { type Dispatcher, request } from 'undici';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { DEFAULT_POLICY, type JitterMode, type RetryPolicy } from '../policy.ts';
import { RETRY_TARGETS } from './catalogue.ts';

/** Short waits: whatever longer timers a client sets, and those of 0, are not its retries. */
const POLICY: RetryPolicy = { ...DEFAULT_POLICY, initialDelayMs: 20, maxDelayMs: 120 };
const isRetryWait = (ms: number) => ms > 0 && ms < 200;

/** 200 tries for each target. */
const TRIES: readonly (readonly [JitterMode, number])[] = [
  ['none', 20],
  ['proportional', 60],
  ['full', 60],
  ['equal', 60],
];

let attempts = 0;
const server = createServer((_, response) => {
  attempts++;
  response.writeHead(503).end();
});
beforeAll(() => new Promise<void>((done) => void server.listen(0, '127.0.0.1', done)));
afterAll(() => {
  server.close().closeAllConnections();
});

const METHOD = { path: '/orders.OrderService/Place', requestStream: false, responseStream: false };
const bytes = { requestSerialize: asIs, requestDeserialize: asIs, responseSerialize: asIs, responseDeserialize: asIs };
const grpcServer = new Server();
let grpcPort = 0;
beforeAll(async () => {
  grpcServer.addService(
    { Place: { ...METHOD, ...bytes } },
    {
      Place: (_: unknown, answer: (error: object) => void) => {
        attempts++;
        answer({ code: status.UNAVAILABLE });
      },
    },
  );
  grpcPort = await new Promise<number>((done, refused) => {
    grpcServer.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (error, port) =>
      error === null ? done(port) : refused(error),
    );
  });
});
afterAll(() => grpcServer.forceShutdown());

/** A call that fails to the end, through what the snippet exports, or through a config. */
const CALLS: Readonly<Record<string, (snippet: Record<string, unknown>) => Promise<unknown>>> = {
  grpc: callGrpc,
  'p-retry': ({ withRetries }) => (withRetries as (attempt: () => Promise<never>) => Promise<never>)(fail),
  cockatiel: ({ resilience }) => (resilience as IPolicy).execute(fail),
  got: ({ client }) => (client as Got)(url()),
  'axios-retry': ({ client }) => (client as AxiosInstance).get(url()),
  undici: ({ dispatcher }) => request(url(), { dispatcher: dispatcher as Dispatcher }),
  bullmq: ({ JOB_OPTIONS, WORKER_SETTINGS }) =>
    workOffJob(JOB_OPTIONS as JobsOptions, WORKER_SETTINGS as NonNullable<WorkerOptions['settings']>),
  'aws-sdk-js': ({ CLIENT_OPTIONS }) =>
    useStrategy((CLIENT_OPTIONS as { retryStrategy: ConfiguredRetryStrategy }).retryStrategy),
};

describe.each(Object.entries(CALLS))('%s', (name, call) => {
  test.each(TRIES)('makes the attempts and waits that it says, with jitter: %s', async (jitterMode, tries) => {
    const policy = { ...POLICY, jitterMode };
    const config = emit(name, policy);
    const snippet = name === 'grpc' ? () => JSON.parse(config.content) : compile(config.content);
    const waits: number[][] = [];
    for (let seed = 0; seed < tries; seed++) {
      const tried = await recordWaits(seed, () => call(snippet()));
      expect(tried.attempts).toBe(config.attempts);
      waits.push(tried.waits);
    }
    expectWithin(waits, config.wait);
  });
});

test('gRPC makes 5 attempts of 9, and the warnings say so', async () => {
  const config = emit('grpc', { ...POLICY, maxAttempts: 9 });
  const tried = await recordWaits(1, () => callGrpc(JSON.parse(config.content)));
  expect(tried.attempts).toBe(5);
  expect(config.attempts).toBe(5);
  expect(config.warnings).toContain('gRPC makes 5 attempts, where the policy says 9.');
});

test.each([
  ['a fetch that AbortSignal.timeout ended', new DOMException('late', 'TimeoutError'), 5],
  ['a broken connection below fetch', new TypeError('fetch failed', { cause: { code: 'ECONNRESET' } }), 5],
  ['a request that was wrong', Object.assign(new Error('bad request'), { status: 400 }), 1],
])('after %s', async (_, error, expected) => {
  const { withRetries } = compile(emit('p-retry', POLICY).content)();
  const attempt = vi.fn(() => Promise.reject(error));
  await recordWaits(1, () => (withRetries as (attempt: () => Promise<never>) => Promise<never>)(attempt));
  expect(attempt).toHaveBeenCalledTimes(expected);
});

test('aws-config: the standard mode waits as the target says', async () => {
  const config = emit('aws-config', POLICY);
  const attemptsRead = Number(/^max_attempts = (\d+)$/m.exec(config.content)?.[1]);
  const waits: number[][] = [];
  for (let seed = 0; seed < 200; seed++) {
    const tried = await recordWaits(
      seed,
      () => useStrategy(new StandardRetryStrategy(attemptsRead)),
      () => true,
    );
    expect(tried.attempts).toBe(config.attempts);
    waits.push(tried.waits);
  }
  expectWithin(waits, config.wait);
});

/** No wait is out of range, and the range is not wider than what is seen. */
function expectWithin(tries: readonly number[][], wait: (retry: number) => { minMs: number; maxMs: number }): void {
  for (let retry = 1; retry < POLICY.maxAttempts; retry++) {
    const seen = tries.map((waits) => waits[retry - 1] ?? Number.NaN);
    const { minMs, maxMs } = wait(retry);
    const slackMs = 1 + (maxMs - minMs) * 0.2;
    expect(Math.min(...seen)).toBeGreaterThanOrEqual(minMs - 1);
    expect(Math.min(...seen)).toBeLessThanOrEqual(minMs + slackMs);
    expect(Math.max(...seen)).toBeLessThanOrEqual(maxMs + 1);
    expect(Math.max(...seen)).toBeGreaterThanOrEqual(maxMs - slackMs);
  }
}

/** Waits are noted and not waited. */
async function recordWaits(seed: number, call: () => Promise<unknown>, isWait = isRetryWait) {
  const prng = createPrng(seed);
  const waits: number[] = [];
  const realSetTimeout = globalThis.setTimeout;
  vi.spyOn(Math, 'random').mockImplementation(() => prng.nextFloat());
  vi.stubGlobal('setTimeout', (callback: () => void, ms = 0, ...rest: []) => {
    if (!isWait(ms)) return realSetTimeout(callback, ms, ...rest);
    waits.push(ms);
    return realSetTimeout(callback, 0, ...rest);
  });
  attempts = 0;
  try {
    await expect(call()).rejects.toThrow();
    return { attempts, waits };
  } finally {
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  }
}

function fail(): Promise<never> {
  attempts++;
  return Promise.reject(Object.assign(new Error('unavailable'), { status: 503 }));
}

async function callGrpc(serviceConfig: Record<string, unknown>): Promise<never> {
  const options = { 'grpc.service_config': JSON.stringify(serviceConfig) };
  const client = new Client(`127.0.0.1:${grpcPort}`, credentials.createInsecure(), options);
  try {
    return await new Promise<never>((_, failed) => {
      client.makeUnaryRequest(METHOD.path, asIs, asIs, Buffer.of(), new Metadata(), {}, (error) =>
        failed(error ?? new Error('an answer')),
      );
    });
  } finally {
    client.close();
  }
}

function asIs(value: Buffer): Buffer {
  return value;
}

/** As the worker of BullMQ does, which needs a Redis for the rest. */
async function workOffJob(
  { attempts: allowed = 1, backoff = 0 }: JobsOptions,
  settings: NonNullable<WorkerOptions['settings']>,
) {
  for (let made = 1; ; made++) {
    const failure = await fail().catch((error: Error) => error);
    if (made >= allowed) throw failure;
    const delay = await Backoffs.calculate(
      Backoffs.normalize(backoff) as BackoffOptions,
      made,
      failure,
      {} as never,
      settings.backoffStrategy,
    );
    await new Promise<void>((done) => void setTimeout(done, delay));
  }
}

/** As a client of the AWS SDK does around each request. */
async function useStrategy(strategy: ConfiguredRetryStrategy | StandardRetryStrategy) {
  let token = await strategy.acquireInitialRetryToken('test');
  for (;;) {
    await fail().catch(() => undefined);
    token = await strategy.refreshRetryTokenForRetry(token, { errorType: 'TRANSIENT' });
  }
}

function emit(name: string, policy: RetryPolicy) {
  const target = RETRY_TARGETS.find((each) => each.name === name);
  if (target === undefined) throw new Error(`no target ${name}`);
  return target.emit(policy, { name: 'orders.OrderService/Place', isIdempotent: true });
}

/** The module as a function that evaluates it anew. */
function compile(typescript: string): () => Record<string, unknown> {
  const { code } = transformSync(typescript, { loader: 'ts', format: 'cjs' });
  const evaluate = compileFunction(code, ['require', 'module']);
  return () => {
    const module = { exports: {} };
    evaluate(createRequire(import.meta.url), module);
    return module.exports;
  };
}

function url(): string {
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}
