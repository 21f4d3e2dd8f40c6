/** What a policy does to callers and servers: in ordinary times, when many clients collide, and after an outage. */

import { type HerdOutcome, simulateHerd } from '../../src/engines/retry/herd.ts';
import { attemptsPerCall, successProbability } from '../../src/engines/retry/load.ts';
import { type OverloadOutcome, simulateOverload } from '../../src/engines/retry/overload.ts';
import { JITTERS, type JitterMode, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import { type ThrottledLoad, throttledLoad } from '../../src/engines/retry/throttled-load.ts';
import { awsQuotaRule, type BucketRule, budgetRule, grpcThrottleRule } from '../../src/engines/retry/token-bucket.ts';
import type { Prng } from '../../src/kernel/prng.ts';
import { USUAL_BUDGET } from './request.ts';

export interface Throttled extends ThrottledLoad {
  readonly name: string;
}

const THROTTLED_CALLS = 20_000;

/** Without any throttle first. */
export function throttledLoads(policy: RetryPolicy, failureRate: number, prng: Prng): readonly Throttled[] {
  const { maxAttempts } = policy;
  const free = {
    name: 'none',
    attemptsPerCall: attemptsPerCall(maxAttempts, failureRate),
    successProbability: successProbability(maxAttempts, failureRate),
  };
  const throttled = throttlesFor(policy).map(([name, rule]) => ({
    name,
    ...throttledLoad(rule, maxAttempts, failureRate, THROTTLED_CALLS, prng.fork(name)),
  }));
  return [free, ...throttled];
}

function throttlesFor({ retryBudget = USUAL_BUDGET }: RetryPolicy): readonly (readonly [string, BucketRule])[] {
  return [
    [`retry budget of ${retryBudget.ratio}`, budgetRule(retryBudget)],
    ['gRPC retryThrottling 10, 0.1', grpcThrottleRule(10, 0.1)],
    ['AWS SDK quota', awsQuotaRule(AWS_TRANSIENT_COST)],
  ];
}

const AWS_TRANSIENT_COST = 14;

export interface Herd extends HerdOutcome {
  readonly mode: JitterMode;
}

/** As many events in all, however many clients there are. */
const HERD_CLIENTS_SIMULATED = 1000;

export function herds(policy: RetryPolicy, clients: number, prng: Prng): readonly Herd[] {
  const trials = Math.max(1, Math.ceil(HERD_CLIENTS_SIMULATED / clients));
  return JITTERS.map((mode) => ({
    mode,
    ...simulateHerd({ ...policy, jitterMode: mode }, clients, trials, prng.fork(mode)),
  }));
}

export interface Recovery extends OverloadOutcome {
  readonly retries: 'none' | 'without_budget' | 'with_budget';
}

export const OUTAGE_MS = 10_000;
export const CAPACITY_PER_SECOND = 100;
/** Where the policy has no timeout for attempts. */
export const ASSUMED_TIMEOUT_MS = 1000;

export function recoveries(policy: RetryPolicy, utilization: number, prng: Prng): readonly Recovery[] {
  const { retryBudget = USUAL_BUDGET, attemptTimeoutMs = ASSUMED_TIMEOUT_MS, ...unlimited } = policy;
  const variants = [
    ['none', { ...unlimited, maxAttempts: 1 }],
    ['without_budget', unlimited],
    ['with_budget', { ...unlimited, retryBudget }],
  ] as const;
  const callsPerSecond = CAPACITY_PER_SECOND * utilization;
  const overload = { capacityPerSecond: CAPACITY_PER_SECOND, callsPerSecond, outageMs: OUTAGE_MS, attemptTimeoutMs };
  return variants.map(([retries, variant]) => ({
    retries,
    ...simulateOverload(variant, overload, prng.fork(retries)),
  }));
}
