/** Chains of retrying layers. The expected figures are worked out in the comments. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defined } from '../../../src/kernel/defined.ts';
import { toolCaller } from '../../testdata/tool-caller.ts';
import type { ChainReport } from '../schema.ts';

const { resultOf, failureOf, outcomeOf } = toolCaller<ChainReport>('generate_retry_config');
const every = (waitMs: number): object => ({ initial_delay_ms: waitMs, multiplier: 1, jitter_mode: 'none' });
const exactly = (value: number): object => ({ min: value, max: value });

const ORDER = { operation: 'POST /orders', idempotent: true, outage_ms: 29_040 };
/** Waits of 1, 2, 4, 4 and 4 s. */
const FIFTEEN_SECONDS = {
  max_attempts: 6,
  initial_delay_ms: 1000,
  max_delay_ms: 4000,
  jitter_mode: 'none',
  retry_on: ['connect_failure', 'unavailable'],
};
const THREE_AT_ONCE = { max_attempts: 3, initial_delay_ms: 0, retry_on: ['unavailable'] };

test('a bare number multiplies the load, and leaves the outage undecided', async () => {
  const { summary, problem } = await resultOf({ ...ORDER, ...FIFTEEN_SECONDS, layers: [3] });
  expect(problem).toBe('multiplied_layers');
  expect(summary).toMatch(/6 × 3 = 18 attempts.* unknown whether a call outlasts.* alone can give up after 15 s/);
  expect(summary).toMatch(/Layers that await and retry it make that at least 45 s/);
  expect(summary).not.toMatch(/cannot outlast|still succeeds/);
});

test('a layer without retries behind a bare number is neither a failure nor a success', async () => {
  const { verdict, summary } = await resultOf({ ...ORDER, max_attempts: 1, layers: [3] });
  expect([verdict, summary]).toEqual(['unknown', expect.stringMatching(/^It is unknown whether/)]);
});

test('the order of the same two policies decides whether a call outlasts the outage', async () => {
  const call = { ...ORDER, outage_errors: ['connect_failure'] };
  // The second round ends at 30 s with attempt 12.
  const inside = await resultOf({ ...call, layers: [THREE_AT_ONCE, FIFTEEN_SECONDS] });
  expect(inside.chain).toMatchObject([{ success_rate: 1, call_ms: exactly(30_000), attempts: exactly(12) }]);
  const outside = await resultOf({ ...call, layers: [FIFTEEN_SECONDS, THREE_AT_ONCE] });
  expect(outside.chain).toMatchObject([{ success_rate: 0, call_ms: exactly(15_000), attempts: exactly(18) }]);
  expect([inside.problem, outside.problem]).toEqual(['multiplied_layers', 'missed_outage']);
});

test.each([
  ['envoy', 1],
  ['nginx', 0],
])('a client that retries a 503 sees a refused connection through %s', async (target, successRate) => {
  const layers = [
    { max_attempts: 3, ...every(1000), retry_on: ['503'] },
    { target, max_attempts: 1 },
  ];
  const { chain } = await resultOf({
    operation: 'GET /a',
    outage_ms: 1500,
    outage_errors: ['connect_failure'],
    layers,
  });
  expect(chain?.[0]?.success_rate).toBe(successRate);
});

const IMPATIENT = { name: 'web', max_attempts: 2, ...every(500), attempt_timeout_ms: 1000, retry_on: ['timeout'] };
const PATIENT = { name: 'orders', max_attempts: 3, ...every(2000), retry_on: ['connect_failure'] };
const REFUSED_POST = { operation: 'POST /orders', outage_ms: 1200, outage_errors: ['connect_failure'] };

test('an abandoned retry of a refused connection applies a write twice', async () => {
  // web retries at 1.5 s and succeeds. The first call of orders retries at 2 s and succeeds too.
  const { chain, summary, problem, recommended } = await resultOf({ ...REFUSED_POST, layers: [IMPATIENT, PATIENT] });
  expect(chain).toMatchObject([{ call_ms: exactly(1500), attempts: exactly(3), executions: 2, abandoned_attempts: 1 }]);
  expect(problem).toBe('duplicates');
  expect(summary).toMatch(/retries of orders continue after its caller has given up.*layers\[1\]\.cancellable/);
  expect(recommended).toMatchObject({ retry_in: ['orders'], chain: [{ success_rate: 1, executions: 1 }] });
});

test('a cancellable layer makes no abandoned attempt', async () => {
  const { chain, summary } = await resultOf({
    ...REFUSED_POST,
    layers: [IMPATIENT, { ...PATIENT, cancellable: true }],
  });
  expect(chain?.[0]).toMatchObject({ attempts: exactly(2), executions: 1 });
  expect(summary).not.toContain('has given up');
});

test('the key window must cover the last attempt of the whole chain', async () => {
  const problemWith = async (seconds: number): Promise<unknown> =>
    (await resultOf({ ...ORDER, dedup_window_seconds: seconds, layers: [THREE_AT_ONCE, FIFTEEN_SECONDS] })).problem;
  expect([await problemWith(45), await problemWith(46)]).toEqual(['short_dedup_window', 'multiplied_layers']);
});

test('a timeout below the latency is the first problem, and nothing is said to outlast an outage', async () => {
  const { problem, summary } = await resultOf({ operation: 'GET /a', latency_ms: [900, 1100], layers: [IMPATIENT] });
  expect([problem, summary.includes('outlasts')]).toEqual(['slow_attempts', false]);
});

test('a write behind NGINX gets no settings, because its 502 hides whether the request was sent', async () => {
  const layers = [IMPATIENT, { target: 'nginx', max_attempts: 2, retry_on: ['connect_failure'] }];
  const { recommended, configs, summary } = await resultOf({ ...REFUSED_POST, layers });
  expect([recommended, configs, summary]).toEqual([undefined, [], expect.stringContaining('set idempotent=true')]);
});

test('a brief result has the settings of every layer, and takes the field names of a target', async () => {
  const layers = [
    { target: 'axios', retries: 2, attempt_timeout_ms: 2000 },
    { target: 'envoy', num_retries: 2, retry_on: '5xx' },
  ];
  const call = { operation: 'GET /a', outage_ms: 10_000, layers, response_format: 'brief' };
  const { chain, recommended, configs } = await resultOf(call);
  expect(chain?.[0]?.attempts).toEqual(exactly(9));
  expect(recommended?.retry_in).toEqual(['envoy']);
  expect(configs.map(({ layer }) => layer)).toEqual(['axios-retry', 'envoy']);
  expect(configs[0]?.content).toContain(`timeout: ${recommended?.layers[0]?.attempt_timeout_ms}`);
});

test('a deadline that the recommended settings lift is named', async () => {
  const layers = [{ name: 'app', max_attempts: 3, deadline_ms: 5000 }];
  const { summary, recommended } = await resultOf({ ...ORDER, layers });
  expect(summary).toContain(`raise the deadline of app to ${(recommended?.layers[0]?.deadline_ms ?? 0) / 1000} s`);
});

test('arguments without effect are named', async () => {
  const { summary } = await resultOf({
    clients: 9,
    layers: [{ max_attempts: 1, initial_delay_ms: 5, cancellable: true }],
  });
  for (const name of ['clients', 'layers[0].initial_delay_ms', 'layers[0].cancellable'])
    expect(summary).toContain(`${name} had no effect`);
});

const ONCE = { max_attempts: 1 };

test.each<[string, object]>([
  ['layers', { max_attempts: 3, targets: ['got'], layers: [ONCE] }],
  ['layers', { retry_budget: 0.1, layers: [ONCE] }],
  ['layers', { layers: [3, ONCE] }],
  ['layers', { layers: Array.from({ length: 10 }, () => ({ max_attempts: 100 })) }],
  ['layers[0].target', { layers: [{ ...ONCE, target: 'envoi' }] }],
  ['layers[0].target', { layers: [{ ...ONCE, target: 'kafka' }] }],
  ['layers[0].max_attempts', { layers: [{ max_attempts: 0 }] }],
  ['layers[0].wait_for_ready', { layers: [{ ...ONCE, wait_for_ready: true }] }],
  ['layers[1].error_status', { layers: [{ ...ONCE, target: 'nginx' }, ONCE] }],
  ['layers[1].max_delay_ms', { layers: [ONCE, { max_attempts: 2, initial_delay_ms: 9, max_delay_ms: 1 }] }],
])('%s of %j is refused with a call that works', async (path, input) => {
  const failure = await failureOf(input);
  expect(failure).toMatchObject({ path, received: expect.any(String), expected: expect.any(String) });
  expect((await resultOf(failure.nextCall?.arguments)).chain).toBeDefined();
});

const optional = <Value>(...values: Value[]): fc.Arbitrary<Value | undefined> => fc.constantFrom(undefined, ...values);
const layers = fc.record({
  target: optional('envoy', 'nginx', 'istio', 'grpc', 'got', 'tenacity', 'resilience4j', 'boto3', 'temporal'),
  max_attempts: fc.integer({ min: 1, max: 4 }),
  initial_delay_ms: optional(0, 200, 3000),
  jitter_mode: optional('none', 'full', 'decorrelated'),
  attempt_timeout_ms: optional(500, 4000),
  deadline_ms: optional(2000, 60_000),
  retry_on: optional(['connect_failure'], ['5xx'], ['timeout']),
  cancellable: optional(true, false),
  error_status: optional(500, 503, 503),
});
const calls = fc.record({
  operation: fc.constantFrom('GET /a', 'POST /orders', 'shop.Pay/Charge'),
  idempotent: optional(true),
  outage_ms: optional(3000, 30_000),
  outage_errors: optional(['connect_failure'], ['timeout', 'unavailable']),
  layers: fc.array(layers.map(defined), { minLength: 1, maxLength: 3 }),
});

test('recommended layers retry in one place, and give the stated figures if they are passed back', async () => {
  let corrected = 0;
  const holds = async (call: object): Promise<void> => {
    const outcome = await outcomeOf(call);
    if (!outcome.ok) expect(outcome.failure.path).toMatch(/(?:error_status|retry_on)$/);
    const { recommended, problem } = (outcome.ok ? outcome.value : {}) as Partial<ChainReport>;
    if (recommended === undefined || problem === undefined) return;
    corrected++;
    const errors = recommended.chain.map(({ error }) => error);
    const isNarrowed = errors.length === 1 && errors[0] === 'connect_failure';
    const again = await resultOf({ ...call, layers: recommended.layers, ...(isNarrowed && { outage_errors: errors }) });
    expect([again.problem, again.chain]).toEqual([undefined, recommended.chain]);
    expect(recommended.retry_in.length).toBeLessThan(2);
  };
  await fc.assert(fc.asyncProperty(calls.map(defined), holds), { seed: 1, numRuns: 120 });
  expect(corrected).toBeGreaterThan(30);
});

const BEHIND_NGINX = { target: 'nginx', max_attempts: 1 };

test.each(['boto3', 'nginx', 'temporal', 'bullmq'])(
  '%s makes the attempts that it is given, also for a write',
  async (target) => {
    const layers = [{ target, max_attempts: 3, retry_on: ['connect_failure'] }];
    const { problem } = await toolCaller('generate_retry_config').resultOf({
      operation: 'PUT /pay',
      idempotent: false,
      layers,
    });
    expect(problem).toBe('duplicates');
  },
);

test('a layer retries only the statuses that it lists', async () => {
  const { resultOf: judge, failureOf: refuse } = toolCaller('generate_retry_config');
  const call = (statuses: number[], inner: object[]) => ({
    operation: 'GET /x',
    outage_ms: 10_000,
    layers: [{ target: 'axios-retry', max_attempts: 20, initial_delay_ms: 1000, retry_on: statuses }, ...inner],
  });
  expect((await refuse(call([500], [BEHIND_NGINX]))).message).toContain('not the 502 or 504');
  expect((await judge(call([502, 503, 504], [BEHIND_NGINX]))).problem).toBeUndefined();
  expect((await judge(call([503], []))).problem).toBe('missed_outage');
});

test.each([
  ['connect-failure,refused-stream,unavailable,cancelled', [1, 0, 0]],
  ['refused-stream', [0, 0, 0]],
  ['reset', [1, 1, 0]],
  ['connect-failure,503', [1, 0, 1]],
])('the conditions %s of Istio retry only their own errors of an HTTP call', async (retryOn, successes) => {
  const { chain } = await resultOf({
    operation: 'GET /s',
    outage_ms: 1000,
    outage_errors: ['connect_failure', 'connection_reset', 'unavailable'],
    layers: [{ target: 'istio', max_attempts: 31, initial_delay_ms: 200, retryOn }],
  });
  expect(chain?.map(({ success_rate: rate }) => rate)).toEqual(successes);
});
