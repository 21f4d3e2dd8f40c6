import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { attemptsPerCall } from './load.ts';
import { throttledLoad } from './throttled-load.ts';
import { awsQuotaRule, type BucketRule, budgetRule, createTokenBucket, grpcThrottleRule } from './token-bucket.ts';

function loadOf(rule: BucketRule, maxAttempts: number, failure: number) {
  return throttledLoad(rule, maxAttempts, failure, 200_000, createPrng(11));
}

const BUDGET = budgetRule({ ratio: 0.1, burst: 100 });

test.each([
  [0.01, 1.01],
  [0.05, 1.052],
  [0.1, 1.0995],
  [0.2, 1.087],
  [0.5, 1.053],
  [1, 1.0005],
])('a 10% budget at failure rate %d gives load %d', (failure, load) => {
  // Behaves like three retries at low failure rates, and like 0.1 retries at high rates: M. Brooker, "Fixing retries
  // with token buckets and circuit breakers", 2022.
  const { attemptsPerCall: measured, successProbability } = loadOf(BUDGET, 4, failure);
  expect(Math.abs(measured - load)).toBeLessThan(0.004);
  // Retries r are 10% of the successes s, and every attempt succeeds with probability 1 − p: s = (1 + r)(1 − p).
  const closedForm = Math.min(attemptsPerCall(4, failure), 1 / (1 - 0.1 * (1 - failure)));
  expect(Math.abs(measured - closedForm)).toBeLessThan(0.004);
  expect(successProbability).toBeCloseTo(closedForm * (1 - failure), 2);
});

test.each([
  [0.05, 1.052],
  [0.08, 1.061],
  [0.12, 1.003],
  [0.2, 1],
])('gRPC throttling with 10 tokens and ratio 0.1 at failure rate %d gives load %d', (failure, load) => {
  expect(Math.abs(loadOf(grpcThrottleRule(10, 0.1), 4, failure).attemptsPerCall - load)).toBeLessThan(0.006);
});

test('gRPC throttling allows four attempts and then no retries, as observed on a live server', () => {
  const bucket = createTokenBucket(grpcThrottleRule(10, 0.1));
  const attempts = Array.from({ length: 4 }, () => {
    for (let attempt = 1; ; attempt++) {
      bucket.fail();
      if (attempt === 4 || !bucket.takeRetry()) return attempt;
    }
  });
  expect(attempts).toEqual([4, 1, 1, 1]);
});

test.each([
  [5, 0.1, 1.1095],
  [5, 0.3, 1.388],
  [10, 0.3, 1.237],
  [14, 0.3, 1.168],
  [5, 0.5, 1.201],
  [10, 0.5, 1.1],
  [14, 0.5, 1.073],
])('the AWS SDK quota with cost %d at failure rate %d gives load %d', (cost, failure, load) => {
  const measured = loadOf(awsQuotaRule(cost), 3, failure).attemptsPerCall;
  expect(Math.abs(measured - load)).toBeLessThan(0.006);
  // A first-attempt success earns one token, and a failed retry loses its cost.
  const closedForm = Math.min(attemptsPerCall(3, failure), 1 + (1 - failure) / (failure * cost));
  expect(Math.abs(measured - closedForm)).toBeLessThan(0.006);
});

test('a full AWS SDK quota allows 100, 50 or 35 retries', () => {
  const retries = [5, 10, 14].map((cost) => {
    const bucket = createTokenBucket(awsQuotaRule(cost));
    let count = 0;
    while (bucket.takeRetry()) count += 1;
    return count;
  });
  expect(retries).toEqual([100, 50, 35]);
});
