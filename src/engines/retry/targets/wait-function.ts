/**
 * The waits of a policy as a function in TypeScript, for libraries that let the caller compute them.
 *
 * It sees the number of the retry and nothing else. Decorrelated jitter needs the wait before, so full jitter takes its
 * place.
 */
import type { RetryPolicy } from '../policy.ts';
import { policyWait } from '../wait-range.ts';
import type { TargetBehaviour } from './target-behavior.ts';

type Waits = Pick<TargetBehaviour, 'wait' | 'waitRule'>;

/** Of any function of the number of the retry, in whatever language. */
export function computedWaits(policy: RetryPolicy): Waits {
  const stateless = withoutMemory(policy);
  return {
    wait: (retry) => policyWait(stateless, retry),
    waitRule: 'does not know the previous wait, which decorrelated jitter needs, and uses full jitter',
  };
}

function withoutMemory(policy: RetryPolicy): RetryPolicy {
  return policy.jitterMode === 'decorrelated' ? { ...policy, jitterMode: 'full' } : policy;
}

/** `source` declares `waitMs(retry)`, where the first retry is 1. */
export function waitFunction(policy: RetryPolicy): Waits & { readonly source: string } {
  const { initialDelayMs, maxDelayMs, multiplier } = policy;
  return {
    source: `/** Before attempt \`retry\` + 1. */
function waitMs(retry: number): number {
  const backoffMs = Math.min(${maxDelayMs}, ${initialDelayMs} * ${multiplier} ** (retry - 1));
  return ${jitteredBackoff(withoutMemory(policy))};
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
