/** Tests that the API's retry hints are followed and reported, over real connections to a local server. */
import { describe, expect, test } from 'vitest';
import type { Failure, FailureError } from '../../kernel/failure.ts';
import { createAnthropicBackend } from './anthropic-backend.ts';
import type { ModelTurn } from './conversation.ts';
import { errorReply, type Reply, startMessagesApi, streamed } from './testdata/messages-api.ts';

const NOW_MS = Date.parse('2026-12-23T12:00:00Z');

interface Outcome {
  readonly turn?: ModelTurn;
  readonly failure?: Failure;
  readonly requests: number;
  readonly remarks: readonly string[];
  readonly waitsMs: readonly number[];
}

async function requestTurn(replies: readonly Reply[], model = 'claude-opus-5-6'): Promise<Outcome> {
  const api = await startMessagesApi(...replies);
  const remarks: string[] = [];
  const waitsMs: number[] = [];
  const backend = await createAnthropicBackend({
    model,
    apiKey: 'dummy',
    baseUrl: api.url,
    log: () => {},
    random: () => 1,
    nowMs: () => NOW_MS,
    sleep: async (ms) => void waitsMs.push(ms),
  });
  const request = { system: 'Be right.', tools: [], messages: [], turnsTaken: 0 };
  const listener = {
    signal: new AbortController().signal,
    onText: () => {},
    onRemark: (text: string) => void remarks.push(text),
  };
  const outcome = await backend.respond(request, listener).then(
    (turn) => ({ turn }),
    (error: FailureError) => ({ failure: error.failure }),
  );
  return { ...outcome, requests: api.requests(), remarks, waitsMs };
}

const DONE = streamed({ stop_reason: 'end_turn' });
const busy = (headers: Record<string, string>): Reply => errorReply(429, 'rate_limit_error', 'slow down', headers);

describe('the retry delay', () => {
  test.each<[Record<string, string>, number]>([
    [{ 'retry-after': '300' }, 300_000],
    [{ 'retry-after-ms': '1500', 'retry-after': '7' }, 1_500],
    [{ 'retry-after': 'Wed, 23 Dec 2026 12:10:00 GMT' }, 600_000],
    [{ 'retry-after': 'Wed, 23 Dec 2026 11:00:00 GMT' }, 1_000],
    [{ 'retry-after': 'soon' }, 1_000],
    [{}, 1_000],
  ])('%j: %i ms', async (headers, waitMs) => {
    const { turn, waitsMs, remarks } = await requestTurn([busy(headers), DONE]);
    expect(turn?.stopReason).toBe('end_turn');
    expect(waitsMs).toEqual([waitMs]);
    expect(remarks).toEqual([
      `the API is rate limiting requests (429); attempt 2 of 6 in ${Math.ceil(waitMs / 1000)} s`,
    ]);
  });

  test('ends when the user interrupts it', async () => {
    const api = await startMessagesApi(busy({ 'retry-after': '3600' }));
    const controller = new AbortController();
    const options = { model: 'm', apiKey: 'dummy', baseUrl: api.url, log: () => {} };
    const listener = { signal: controller.signal, onText: () => {}, onRemark: () => controller.abort() };
    const request = { system: '', tools: [], messages: [], turnsTaken: 0 };
    await expect((await createAnthropicBackend(options)).respond(request, listener)).rejects.toThrow(/abort/i);
    expect(api.requests()).toBe(1);
  });
});

describe('the decision to retry', () => {
  test('follows x-should-retry if the header is present', async () => {
    const limit = await requestTurn([busy({ 'x-should-retry': 'false' })]);
    expect(limit).toMatchObject({ requests: 1, failure: { code: 'agent/unavailable', received: /slow down/ } });
    const retryable = errorReply(400, 'invalid_request_error', 'in a moment', { 'x-should-retry': 'true' });
    expect(await requestTurn([retryable, DONE])).toMatchObject({ requests: 2, turn: { stopReason: 'end_turn' } });
  });

  test('depends on the type of an error inside a stream', async () => {
    const overloaded = streamed({ error: { type: 'overloaded_error', message: 'busy' } });
    expect(await requestTurn([overloaded, DONE])).toMatchObject({
      requests: 2,
      remarks: ['the API is overloaded (529); attempt 2 of 6 in 1 s'],
    });
    const invalid = streamed({ error: { type: 'invalid_request_error', message: 'too many tools' } });
    expect(await requestTurn([invalid, DONE])).toMatchObject({
      requests: 1,
      failure: { code: 'agent/request_refused', received: expect.stringContaining('too many tools') },
    });
  });
});

test('if a model requires data retention, the failure suggests a model that does not', async () => {
  const refusal = errorReply(400, 'invalid_request_error', 'this model is not available to your organization');
  const { failure } = await requestTurn([refusal]);
  expect(failure?.nextStep).toMatch(/claude-opus-5-6 requires 30 days.*--model claude-opus-5-5/);
  expect((await requestTurn([refusal], 'claude-opus-5-5')).failure?.nextStep).toBe(
    'Fix the error that the API reported.',
  );
});
