/**
 * Load and success probability when a token bucket throttles retries, for sequential calls whose attempts fail
 * independently. Simulated, because the bucket is stateful.
 */
import type { Prng } from '../../kernel/prng.ts';
import { type BucketRule, createTokenBucket } from './token-bucket.ts';

export interface ThrottledLoad {
  readonly attemptsPerCall: number;
  readonly successProbability: number;
}

export function throttledLoad(
  rule: BucketRule,
  maxAttempts: number,
  failureProbability: number,
  calls: number,
  rng: Prng,
): ThrottledLoad {
  const bucket = createTokenBucket(rule);
  let attempts = 0;
  let successes = 0;
  for (let call = 0; call < calls; call++) {
    for (let attempt = 1; attempt <= maxAttempts; attempt++) {
      attempts += 1;
      if (rng.nextFloat() >= failureProbability) {
        successes += 1;
        bucket.succeed(attempt > 1);
        break;
      }
      bucket.fail();
      if (attempt < maxAttempts && !bucket.takeRetry()) break;
    }
  }
  return { attemptsPerCall: attempts / calls, successProbability: successes / calls };
}
