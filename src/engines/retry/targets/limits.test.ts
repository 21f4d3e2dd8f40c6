/** Limits known only from a target's documentation or source code, each with its citation. */
import { expect, test } from 'vitest';
import { DEFAULT_POLICY, type RetryPolicy } from '../policy.ts';
import { RETRY_TARGETS } from './catalog.ts';

const LONG: RetryPolicy = { ...DEFAULT_POLICY, maxAttempts: 20, maxDelayMs: 3_600_000 };
const FRACTIONS: RetryPolicy = {
  ...DEFAULT_POLICY,
  jitterMode: 'none',
  initialDelayMs: 12.5,
  maxDelayMs: 100.5,
  attemptTimeoutMs: 250.5,
  deadlineMs: 0.4,
};

test.each([
  // MaxJobPodFailureBackOff in pkg/controller/job/job_controller.go
  ['kubernetes-job', 600_000],
  // MAXIMUM_RETRY_DELAY of @smithy/util-retry
  ['aws-config', 20_000],
])('%s waits at most %i ms', (name, longestMs) => {
  expect(emit(name, LONG).wait(15).maxMs).toBe(longestMs);
});

test.each([
  // ConfigDef.Type.LONG of kafka-clients
  'kafka-producer',
  // `headersTimeout must be a positive integer or zero`
  'undici',
  // Spring's DurationStyle, and long attributes of annotations
  'resilience4j',
  'spring-retry',
  'spring-framework',
])('%s gets integer milliseconds', (name) => {
  const { content } = emit(name, FRACTIONS);
  expect(content).not.toMatch(/\d\.\d+(?:ms)?$/m);
  expect(content).not.toMatch(/elay = \d+\.\d/);
});

/** An empty error list would mean "retry everything" to Spring, Resilience4j and Istio. */
test.each(RETRY_TARGETS.map((target) => [target.name, target] as const))(
  '%s makes one attempt, or warns, when no error is retryable',
  (_, target) => {
    const nothing: RetryPolicy = { ...DEFAULT_POLICY, retryOn: [] };
    const { attempts, warnings } = target.emit(nothing, { name: 'orders', isIdempotent: true });
    if (attempts > 1) expect(warnings.join()).toMatch(/also retries on .* cannot distinguish/);
  },
);

function emit(name: string, policy: RetryPolicy) {
  const target = RETRY_TARGETS.find((each) => each.name === name);
  if (target === undefined) throw new Error(`no target ${name}`);
  return target.emit(policy, { name: 'orders', isIdempotent: true });
}
