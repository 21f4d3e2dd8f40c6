/**
 * Generates a TypeScript wait function for libraries that accept a custom backoff.
 *
 * The function receives only the retry number. Decorrelated jitter needs the previous wait, so it falls back to full
 * jitter.
 */
import type { RetryPolicy } from '../policy.ts';
import { policyWait } from '../wait-range.ts';
import type { TargetBehavior } from './target-behavior.ts';

type Waits = Pick<TargetBehavior, 'wait' | 'waitRule'>;

/** The waits of a generated wait function in any language. */
export function computedWaits(policy: RetryPolicy): Waits {
  const stateless = withStatelessJitter(policy);
  return {
    wait: (retry) => policyWait(stateless, retry),
    waitRule: 'has no access to the previous wait, which decorrelated jitter needs, and uses full jitter',
  };
}

function withStatelessJitter(policy: RetryPolicy): RetryPolicy {
  return policy.jitterMode === 'decorrelated' ? { ...policy, jitterMode: 'full' } : policy;
}

/** `source` declares `waitMs(retry)`, where the first retry is 1. */
export function waitFunction(policy: RetryPolicy): Waits & { readonly source: string } {
  const { initialDelayMs, maxDelayMs, multiplier } = policy;
  return {
    source: `/** Returns the delay before attempt \`retry\` + 1. */
function waitMs(retry: number): number {
  const backoffMs = Math.min(${maxDelayMs}, ${initialDelayMs} * ${multiplier} ** (retry - 1));
  return ${jitteredBackoff(withStatelessJitter(policy))};
}`,
    ...computedWaits(policy),
  };
}

function jitteredBackoff({ jitterMode, jitter, maxDelayMs }: RetryPolicy): string {
  switch (jitterMode) {
    case 'proportional':
      return `Math.min(${maxDelayMs}, backoffMs * (1 + ${jitter} * (2 * Math.random() - 1)))`;
    case 'full':
      return 'backoffMs * Math.random()';
    case 'equal':
      return 'backoffMs * (0.5 + 0.5 * Math.random())';
    default:
      return 'backoffMs';
  }
}
