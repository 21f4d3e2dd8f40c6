/** A gRPC client that must survive a server restart or a hung attempt without adding unnecessary load. */
import type { Prng } from '../../../../kernel/prng.ts';
import { randomInRange, requirement, type SettingsTask } from './settings-task.ts';

const METHOD = 'orders.OrderService/Place';
const JITTER = 0.2;
/** Retry throttling stops retries when half of the tokens are spent. */
const TOKENS = 20;
const CALLS = 8;

/**
 * The client applies ±20% jitter to each backoff, even above `maxBackoff`. So only a backoff that jumps straight to the
 * maximum outlasts the outage.
 */
export function grpcRetryTask(rng: Prng): SettingsTask {
  const attempts = randomInRange(4, 5, 1, rng);
  const firstMs = randomInRange(30, 60, 10, rng);
  const longestMs = randomInRange(150, 300, 10, rng);
  const waitsMs = firstMs + (attempts - 2) * longestMs;
  const outageMs = roundDown(waitsMs * (1 - JITTER)) - 10;
  // Unless the response may take almost 2 s, any deadline in whole seconds is either too short or too long.
  const slowMs = Math.max(roundUp(waitsMs * (1 + JITTER)), randomInRange(1100, 1700, 100, rng));
  const failing = { call: METHOD, fails_with: 'UNAVAILABLE' };
  return {
    program: 'grpc-js',
    introduction: introductionFor('Place'),
    wishes: [
      requirement(
        `While the server restarts, it answers UNAVAILABLE at once, for ${outageMs} ms. A call made when that begins succeeds in the end.`,
        { ...failing, fails_for_ms: outageMs },
        { succeeds: true },
      ),
      requirement(`No wait between two attempts is longer than ${roundUp(longestMs * (1 + JITTER))} ms.`, failing, {
        wait_ms_max: roundUp(longestMs * (1 + JITTER)),
      }),
      requirement(`A call reaches the server at most ${attempts} times.`, failing, { attempts_max: attempts }),
      requirement(
        `An answer that takes ${slowMs} ms still arrives.`,
        { call: METHOD, answer_ms: slowMs },
        { succeeds: true },
      ),
      requirement(
        `If the server does not answer at all, the call ends within ${slowMs + 300} ms.`,
        { call: METHOD, fails_with: 'silence' },
        { ended_after_ms_max: slowMs + 300 },
      ),
      requirement(
        `If UNAVAILABLE lasts only ${roundDown(firstMs * (1 - JITTER))} ms, the call waits at most ${roundUp(firstMs * (1 + JITTER))} ms in all.`,
        { ...failing, fails_for_ms: roundDown(firstMs * (1 - JITTER)) },
        { succeeds: true, waits_in_all_ms_max: roundUp(firstMs * (1 + JITTER)) },
      ),
      requirement(
        `If ${CALLS} calls are made at the same moment while the server is down, they reach it at most ${CALLS + TOKENS / 2} times in all.`,
        { ...failing, calls: CALLS },
        { attempts_in_all_max: CALLS + TOKENS / 2 },
      ),
      requirement(
        'After INTERNAL, the order may have been placed: such a call reaches the server once.',
        { call: METHOD, fails_with: 'INTERNAL' },
        { attempts_max: 1 },
      ),
      requirement(
        'The method Charge of the same service is never called twice.',
        { call: METHOD.replace('Place', 'Charge'), fails_with: 'UNAVAILABLE' },
        { attempts_max: 1 },
      ),
    ],
    config: configOf(METHOD, slowMs + 150, { retryPolicy: policyOf(attempts, firstMs, longestMs) }),
    target: 'grpc',
    input: {
      operation: METHOD,
      idempotent: true,
      retry_on: ['unavailable'],
      max_attempts: attempts,
      initial_delay_ms: firstMs,
      max_delay_ms: longestMs,
      multiplier: Math.ceil(longestMs / firstMs),
      deadline_ms: slowMs + 150,
      retry_budget: 0.1,
    },
  };
}

/** A hung attempt is never retried, so only hedging helps. */
export function grpcHedgingTask(rng: Prng): SettingsTask {
  const method = 'orders.OrderService/Find';
  const typicalMs = randomInRange(150, 350, 50, rng);
  const hedgeAfterMs = typicalMs + 100;
  const deadlineMs = randomInRange(1250, 1850, 100, rng);
  const call = { call: method };
  return {
    program: 'grpc-js',
    introduction: introductionFor('Find'),
    wishes: [
      requirement(
        `If the first attempt gets no answer at all, the call is answered all the same, within ${hedgeAfterMs + 100} ms.`,
        { ...call, fails_with: 'silence', failures: 1 },
        { succeeds: true, ended_after_ms_max: hedgeAfterMs + 100 },
      ),
      requirement(
        `A call that is answered within ${typicalMs} ms reaches the server once.`,
        { ...call, answer_ms: typicalMs },
        { succeeds: true, attempts_max: 1 },
      ),
      requirement(
        `An answer that takes ${deadlineMs - 150} ms still arrives, and the call reaches the server at most twice.`,
        { ...call, answer_ms: deadlineMs - 150 },
        { succeeds: true, attempts_max: 2 },
      ),
      requirement(
        `If the server does not answer at all, the call ends within ${deadlineMs + 100} ms.`,
        { ...call, fails_with: 'silence' },
        { ended_after_ms_max: deadlineMs + 100 },
      ),
      requirement(
        'If the first attempt gets UNAVAILABLE, the call is answered all the same.',
        { ...call, fails_with: 'UNAVAILABLE', failures: 1 },
        { succeeds: true },
      ),
      requirement(
        'After INVALID_ARGUMENT, the call is not sent again.',
        { ...call, fails_with: 'INVALID_ARGUMENT' },
        { attempts_max: 1 },
      ),
      requirement(
        'The method Place of the same service is never called twice.',
        { call: METHOD, fails_with: 'UNAVAILABLE' },
        { attempts_max: 1 },
      ),
    ],
    config: configOf(method, deadlineMs, {
      hedgingPolicy: { maxAttempts: 2, hedgingDelay: `${hedgeAfterMs / 1000}s`, nonFatalStatusCodes: ['UNAVAILABLE'] },
    }),
    target: 'grpc',
    input: {
      operation: method,
      idempotent: true,
      retry_on: ['unavailable'],
      hedge_after_ms: hedgeAfterMs,
      deadline_ms: deadlineMs,
    },
  };
}

function introductionFor(method: string): string {
  return (
    `Node.js programs call the method ${method} of the gRPC service orders.OrderService with @grpc/grpc-js 1.14 and set no deadline. Give config, the service config of their ` +
    'channel as JSON in a string, with which all of this is true, whatever the client draws at random:'
  );
}

function policyOf(maxAttempts: number, firstMs: number, longestMs: number): object {
  const initialBackoff = `${firstMs / 1000}s`;
  const maxBackoff = `${longestMs / 1000}s`;
  return { maxAttempts, initialBackoff, maxBackoff, backoffMultiplier: 20, retryableStatusCodes: ['UNAVAILABLE'] };
}

function configOf(path: string, deadlineMs: number, policy: object): string {
  const [service, method] = path.split('/');
  // In string form, this client would parse the fractional digits as nanoseconds.
  const timeout = { seconds: Math.floor(deadlineMs / 1000), nanos: (deadlineMs % 1000) * 1e6 };
  return JSON.stringify({
    methodConfig: [{ name: [{ service, method }], timeout, ...policy }],
    retryThrottling: { maxTokens: TOKENS, tokenRatio: 0.1 },
  });
}

function roundDown(ms: number): number {
  return Math.floor(ms / 10) * 10;
}

function roundUp(ms: number): number {
  return Math.ceil(ms / 10) * 10;
}
