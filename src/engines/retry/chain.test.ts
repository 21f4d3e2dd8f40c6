/** The oracle is a concurrent program: each layer is a state machine, and a clock advances by one millisecond at a time. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { type Layer, runChain, type ServerOutage } from './chain.ts';
import { chainOutcome } from './chain-outcome.ts';
import type { RetryableError } from './policy.ts';

const ERRORS: RetryableError[] = ['connect_failure', 'unavailable', 'timeout', 'server_error'];
const HORIZON_MS = 4000;

/** A request in progress. `caller` is unset once the caller has disconnected. */
interface Request {
  readonly depth: number;
  readonly startMs: number;
  caller: Request | 'user' | undefined;
  attempt: number;
  sentMs: number;
  callee?: Request | undefined;
  wakeMs?: number | undefined;
  lastError?: RetryableError;
}

interface Observed {
  endMs: number;
  isSuccess: boolean;
  arrivals: string[];
}

class Oracle {
  private readonly layers: readonly Layer[];
  private readonly outage: ServerOutage;
  private readonly active = new Set<Request>();
  private readonly observed: Observed = { endMs: Infinity, isSuccess: false, arrivals: [] };
  private nowMs = 0;

  constructor(layers: readonly Layer[], outage: ServerOutage) {
    this.layers = layers;
    this.outage = outage;
  }

  /** Within a millisecond, the timers of outer layers fire first. */
  run(): Observed {
    this.send(this.open(0, 'user'));
    for (; this.nowMs < HORIZON_MS && this.active.size > 0; this.nowMs++)
      for (let due = this.nextTimer(); due !== undefined; due = this.nextTimer()) due();
    return { ...this.observed, arrivals: this.observed.arrivals.toSorted() };
  }

  private nextTimer(): (() => void) | undefined {
    const requests = [...this.active].sort((a, b) => a.depth - b.depth);
    return requests.map((request) => this.timerOf(request)).find((timer) => timer !== undefined);
  }

  private timerOf(request: Request): (() => void) | undefined {
    const layer = this.layers[request.depth];
    const isAwake = request.wakeMs === this.nowMs;
    if (layer === undefined) return isAwake ? () => this.finish(request, request.lastError) : undefined;
    const isLate = this.nowMs - request.startMs >= layer.deadlineMs;
    if (isLate && !layer.deadlineLetsAttemptsHang) return () => this.finish(request, 'timeout');
    if (request.callee === undefined && isLate) return () => this.finish(request, request.lastError);
    if (request.callee === undefined) return isAwake ? () => this.send(request) : undefined;
    return this.nowMs - request.sentMs >= layer.attemptTimeoutMs ? () => this.receive(request, 'timeout') : undefined;
  }

  private open(depth: number, caller: Request['caller']): Request {
    const request = { depth, startMs: this.nowMs, caller, attempt: 0, sentMs: 0 };
    this.active.add(request);
    return request;
  }

  private send(request: Request): void {
    const callee = this.open(request.depth + 1, request);
    Object.assign(request, { callee, attempt: request.attempt + 1, sentMs: this.nowMs, wakeMs: undefined });
    if (callee.depth < this.layers.length) this.send(callee);
    else this.serve(callee);
  }

  private serve(callee: Request): void {
    let top: Request['caller'] = callee;
    while (typeof top === 'object') top = top.caller;
    this.observed.arrivals.push(`${this.nowMs} ${top === 'user'}`);
    const { error, lengthMs, latencyMs } = this.outage;
    if (this.nowMs >= lengthMs) callee.wakeMs = this.nowMs + latencyMs;
    else if (error !== 'timeout') Object.assign(callee, { wakeMs: this.nowMs, lastError: error });
  }

  private disconnect(request: Request): void {
    const { callee } = request;
    request.callee = undefined;
    if (callee === undefined) return;
    callee.caller = undefined;
    if (this.layers[callee.depth]?.isCancellable === false) return;
    this.active.delete(callee);
    this.disconnect(callee);
  }

  private receive(request: Request, error: RetryableError | undefined): void {
    const { attempts, retriedErrors, wait } = this.layers[request.depth] as Layer;
    this.disconnect(request);
    if (error === undefined || request.attempt === attempts || !retriedErrors.includes(error))
      this.finish(request, error);
    else Object.assign(request, { lastError: error, wakeMs: this.nowMs + wait(request.attempt, 0).minMs });
  }

  private finish(request: Request, error: RetryableError | undefined): void {
    this.active.delete(request);
    this.disconnect(request);
    const seen = error && (this.layers[request.depth]?.responses[error] ?? error);
    if (request.caller === 'user') Object.assign(this.observed, { endMs: this.nowMs, isSuccess: seen === undefined });
    else if (request.caller !== undefined) this.receive(request.caller, seen);
  }
}

const limit = (max: number): fc.Arbitrary<number> => fc.oneof(fc.constant(Infinity), fc.integer({ min: 1, max }));
const layers = fc
  .record({
    attempts: fc.integer({ min: 1, max: 4 }),
    firstWaitMs: fc.nat(6),
    retriedErrors: fc.oneof(fc.constant(ERRORS), fc.subarray(ERRORS)),
    attemptTimeoutMs: limit(15),
    deadlineMs: limit(50),
    deadlineLetsAttemptsHang: fc.boolean(),
    isCancellable: fc.boolean(),
    responses: fc.constantFrom<Layer['responses']>({}, { connect_failure: 'unavailable', timeout: 'server_error' }),
  })
  .map(
    ({ firstWaitMs, ...layer }): Layer => ({
      ...layer,
      wait: (retry) => ({ minMs: firstWaitMs * retry, maxMs: firstWaitMs * retry }),
    }),
  );
const outages = fc.record({ error: fc.constantFrom(...ERRORS), lengthMs: limit(40), latencyMs: fc.nat(4) });

test('the end, the result and every attempt of a call agree with a concurrent execution', async () => {
  const seen = { successes: 0, failures: 0, abandoned: 0, multiplied: 0 };
  const agrees = (chain: Layer[], outage: ServerOutage): void => {
    const run = runChain(chain, outage, ({ minMs }) => minMs);
    const arrivals = run.attempts.map(({ atMs, isAwaited }) => `${atMs} ${isAwaited}`).toSorted();
    const observed = new Oracle(chain, outage).run();
    expect({ endMs: run.endMs, isSuccess: run.failure === undefined, arrivals }).toEqual(observed);
    expect(run.abandoned !== undefined).toBe(observed.arrivals.some((each) => each.endsWith('false')));
    seen[observed.isSuccess ? 'successes' : 'failures']++;
    seen.abandoned += Number(run.abandoned !== undefined);
    seen.multiplied += Number(run.retryingLayers.length > 1);
  };
  await fc.assert(fc.property(fc.array(layers, { minLength: 1, maxLength: 3 }), outages, agrees), {
    seed: 1,
    numRuns: 2000,
  });
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(100);
});

const PLAIN: Layer = {
  attempts: 3,
  wait: () => ({ minMs: 1000, maxMs: 1000 }),
  retriedErrors: ERRORS,
  attemptTimeoutMs: Infinity,
  deadlineMs: Infinity,
  deadlineLetsAttemptsHang: false,
  isCancellable: false,
  responses: {},
};
const refusal = (lengthMs: number): ServerOutage => ({ error: 'connect_failure', lengthMs, latencyMs: 0 });

test('random waits find a failure that neither the shortest nor the longest waits have', () => {
  // Two waits of 1 s or one of 2 s end in time. After a first wait between them, the second passes the deadline.
  const layer = { ...PLAIN, wait: () => ({ minMs: 1000, maxMs: 2000 }), deadlineMs: 2100 };
  for (const end of ['minMs', 'maxMs'] as const)
    expect(runChain([layer], refusal(1900), (range) => range[end]).failure).toBeUndefined();
  // The first wait exceeds 1.9 s in 10% of the calls, and both total less than 2.1 s in 0.5%.
  expect(chainOutcome([layer], refusal(1900), createPrng(1)).successRate).toBeCloseTo(0.105, 1);
});

test('a channel fails its attempts until it has reconnected, unless it waits for the connection', () => {
  const run = (waitsForReady: boolean): object =>
    runChain([PLAIN], { ...refusal(1500), reconnection: { delayMs: 1000, waitsForReady } }, ({ maxMs }) => maxMs);
  expect(run(false)).toMatchObject({ endMs: 2000, failure: { cause: 'attempts' } });
  expect(run(true)).toEqual({
    endMs: 2500,
    attempts: [{ atMs: 2500, isAwaited: true, isReceived: true }],
    retryingLayers: [],
  });
});
