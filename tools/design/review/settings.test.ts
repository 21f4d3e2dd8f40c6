import { expect, test } from 'vitest';
import { claimedSettings } from './settings.ts';

/**
 * Envoy's `num_retries`, got's `retries` and Polly's `MaxRetryAttempts` exclude the first call; gRPC's `maxAttempts`
 * includes it.
 */
test.each([
  [{ max_attempts: 4 }, 4],
  [{ maxAttempts: 4 }, 4],
  [{ max_retries: 3 }, 4],
  [{ num_retries: '3' }, 4],
  [{ MaxRetryAttempts: 3 }, 4],
])('%j means %i attempts', (configuration, attempts) => {
  expect(claimedSettings({ configuration } as never).attempts?.value).toBe(attempts);
});
