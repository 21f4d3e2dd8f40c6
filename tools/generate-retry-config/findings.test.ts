import { expect, test } from 'vitest';
import { roundDown, roundUp } from '../../src/kernel/rounding.ts';
import { isSynchronized } from './load-findings.ts';
import { outageDeadlineMs } from './outage.ts';
import { analyzePolicy } from './policy-analysis.ts';
import { retryRequestSchema } from './schema.ts';

const analyze = (input: object) => analyzePolicy(retryRequestSchema.parse({ idempotent: true, ...input }));

test.each([
  [{ clients: 100 }, true],
  [{}, false],
  [{ clients: 100, retry_on: ['conflict'] }, false],
])('retries without jitter are a herd only of given clients that do not conflict: %j', (input, isHerd) => {
  expect(isSynchronized(analyze({ jitter_mode: 'none', ...input }))).toBe(isHerd);
});

test.each([
  [[], 1],
  [['kafka-producer'], 2],
])('the deadline for %j has room for the outage %i times, because a producer can block first', (targets, phases) => {
  const request = { targets, outage_ms: 200_000, attempt_timeout_ms: 1000, max_attempts: -1 };
  expect(Math.floor(outageDeadlineMs(analyze(request)) / 200_000)).toBe(phases);
});

test.each([
  [7.5, 7, 8],
  [99, 99, 99],
  [1234, 1200, 1300],
  [45_000, 45_000, 45_000],
])('%d ms is between %d and %d, with two significant digits', (ms, down, up) => {
  expect([roundDown(ms), roundUp(ms)]).toEqual([down, up]);
});
