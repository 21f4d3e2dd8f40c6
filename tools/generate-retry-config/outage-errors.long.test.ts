/** The retry call that other tools suggest for an outage, and the errors that its settings retry. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { OUTAGE_ERRORS } from '../../src/kernel/outage.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';
import type { WriteOutage } from '../../src/runtime/schemas/outage.ts';
import { retrySettings } from '../design/solution/retry.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { RetryReport } from './schema.ts';
import { targetNames } from './target-configs.ts';

interface Suggestion {
  readonly write_outage: WriteOutage;
  readonly next_calls: readonly NextCall[];
}

const { resultOf } = toolCaller<RetryReport & { verdict?: string }>('generate_retry_config');
const CALL = { outage_ms: 4000, outage_errors: OUTAGE_ERRORS, attempt_timeout_ms: 2000 };
const firstSentence = (summary: string): string => summary.split('. ')[0] ?? '';
const ask = (tool: string, input: object): Promise<Suggestion> => toolCaller<Suggestion>(tool).resultOf(input);
const retryCallOf = ({ next_calls: calls }: Suggestion): NextCall['arguments'] =>
  calls.find(({ tool }) => tool === 'generate_retry_config')?.arguments ?? {};
const simulate = (system: string): Promise<Suggestion> =>
  ask('run_simulation', { system, nodes: 3, scenario: 'leader-down', runs: 3, response_format: 'brief' });

test.each(['etcd', 'mongodb', 'patroni', 'zookeeper'])('three tools return one outage for %s', async (system) => {
  const brief = { system, nodes: 3, response_format: 'brief' };
  const { write_outage: simulated } = await simulate(system);
  const { write_outage: tuned } = await ask('tune_timeouts', { ...brief, settings: {} });
  const { write_outage: designed } = await ask('solve_problem', { ...brief, problem_type: 'replication' });
  for (const other of [tuned, designed]) {
    expect(other.client_errors).toEqual(simulated.client_errors);
    // The tools assume different round trips on a local network.
    expect(Math.abs((other.max_ms ?? Infinity) - (simulated.max_ms ?? 0))).toBeLessThan(20);
  }
});

test('the simulated outage of a killed ZooKeeper leader also covers a frozen one', async () => {
  expect(retryCallOf(await simulate('zookeeper')).outage_ms).toBeGreaterThan(20_000);
});

test('the suggested call has the errors of a killed and of a frozen leader', async () => {
  const errors = ['connect_failure', 'connection_reset', 'timeout', 'not_leader'];
  expect(retryCallOf(await simulate('patroni')).outage_errors).toEqual(errors);
});

test('an uncalibrated product has every error, no length and no retry call', async () => {
  const { write_outage: outage, next_calls: calls } = await simulate('consul');
  expect(outage.client_errors).toEqual({ killed: OUTAGE_ERRORS, frozen: OUTAGE_ERRORS, source: 'assumed' });
  expect([outage.max_ms, calls]).toEqual([undefined, undefined]);
});

test('the suggested call for etcd makes urllib3 resend a POST after a 503 or a hang, and states the condition first', async () => {
  const { summary, configs } = await resultOf({ ...retryCallOf(await simulate('etcd')), targets: ['urllib3'] });
  expect(firstSentence(summary)).toMatch(/safe only if the operation is idempotent or has an idempotency key/);
  expect(configs[0]?.content).toMatch(
    /"POST".* status_code in \[.*503.*allowed_methods=\[.*"POST".*Timeout\(total=2\)/s,
  );
  expect(summary).not.toContain('No retry restores');
});

test('the suggested call for asynchronous Patroni says that no retry restores lost writes', async () => {
  expect((await resultOf(retryCallOf(await simulate('patroni')))).summary).toContain('No retry restores them');
});

test.each<object>([
  { ...CALL, operation: 'POST /payments' },
  { ...CALL, idempotent: false, targets: ['urllib3'] },
  { ...CALL, idempotent: false, targets: ['tenacity'] },
  { outage_ms: 2006 },
  { outage_ms: 2006, targets: ['urllib3'] },
])('%j says first that it needs a key, and promises no success', async (input) => {
  const { summary, verdict, policy } = await resultOf(input);
  expect([verdict, firstSentence(summary)]).toEqual([
    'violated',
    expect.stringContaining('without an idempotency key'),
  ]);
  expect(summary).not.toContain('succeed');
  expect(policy?.retry_on ?? []).not.toContain('timeout');
  expect((await resultOf({ ...input, idempotent: true })).verdict).toBeUndefined();
});

test.each<[object, string]>([
  [{ retry_on: ['unavailable'] }, 'They do not retry after a timeout or a connection reset'],
  [{ attempt_timeout_ms: undefined }, 'No timeout ends an attempt that hangs'],
  [{ targets: ['grpc', 'got'] }, 'The settings for gRPC cannot retry after a timeout'],
])('a named error that %j does not retry is a violation', async (change, reason) => {
  const { summary, verdict } = await resultOf({ ...CALL, idempotent: true, ...change });
  expect([verdict, summary]).toEqual(['violated', expect.stringContaining(reason)]);
  expect(summary).not.toContain('succeed');
});

test.each<[object, string]>([
  [{ idempotent: true }, 'unless an attempt hangs.'],
  [{ idempotent: true, attempt_timeout_ms: 1000, targets: ['urllib3'] }, 'unless the request is a POST or PATCH.'],
  [{ operation: 'POST /payments', outage_errors: ['connect_failure'] }, 'even if each attempt fails at once.'],
])('the promise for %j ends with "%s"', async (input, limit) => {
  const { summary, verdict } = await resultOf({ outage_ms: 30_000, ...input });
  expect([verdict, summary]).toEqual([undefined, expect.stringContaining(`an outage of 30 s, ${limit}`)]);
});

test('the suggested call works for each target that can wait and retry a timeout', async () => {
  const reports = await Array.fromAsync(targetNames(), (target) => resultOf({ ...CALL, targets: [target] }));
  const unable = targetNames().filter((_, index) => reports[index]?.verdict === 'violated');
  expect(unable.toSorted()).toEqual(['gateway-api', 'grpc', 'ioredis', 'kubernetes-job', 'nginx']);
});

test('the retries of a design are those of the call', async () => {
  const failovers = fc.oneof(...[2000, 100_000, 43_200_000].map((max) => fc.integer({ min: 1, max })));
  const agrees = async (failoverMs: number): Promise<void> => {
    const { policy, longest_call_ms: longestMs = 0 } = await resultOf({ ...CALL, outage_ms: 2 * failoverMs });
    const { deadline_ms: deadlineMs, ...retry } = retrySettings(failoverMs, CALL.attempt_timeout_ms);
    expect(policy).toMatchObject(retry);
    expect(deadlineMs / longestMs).toBeCloseTo(1, 2);
  };
  await fc.assert(fc.asyncProperty(failovers, agrees), { seed: 1, numRuns: 60, examples: [[300], [301]] });
});
