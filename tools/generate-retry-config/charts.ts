/** Charts for `generate_retry_config`. */

import { OUTAGE_FROM_MS } from '../../src/engines/retry/overload.ts';
import type { RetryPolicy } from '../../src/engines/retry/policy.ts';
import type { Prng } from '../../src/kernel/prng.ts';
import { renderChart, type Series } from '../../src/render/diagrams/chart.ts';
import { type Herd, OUTAGE_MS, type Recovery, throttledLoads } from './effects.ts';

const FAILURE_RATES = Array.from({ length: 21 }, (_, index) => index / 20);

export function loadChart(policy: RetryPolicy, failureRate: number, rng: Prng): string {
  const loads = FAILURE_RATES.map((rate) => throttledLoads(policy, rate, rng));
  const names = loads[0]?.map(({ name }) => name) ?? [];
  const series = names.map(
    (name, index): Series => ({
      name: name === 'none' ? 'no throttle' : name,
      points: FAILURE_RATES.map((rate, rateIndex) => [rate, loads[rateIndex]?.[index]?.attemptsPerCall ?? 1]),
    }),
  );
  return renderChart({
    title: 'Load amplification from retries',
    subtitle: `up to ${policy.maxAttempts} attempts, which fail independently`,
    x: { label: 'failure rate', min: 0, max: 1, isPercent: true },
    y: { label: 'attempts per call', min: 1 },
    series,
    marks: [{ at: failureRate, label: 'assumed' }],
  });
}

export function herdChart(herds: readonly Herd[], clients: number): string {
  return renderChart({
    title: `${clients} clients write the same row simultaneously`,
    subtitle: 'optimistic concurrency control; each client retries until its write succeeds',
    x: { label: 'time, ms', scale: 'log' },
    y: { label: 'clients finished', min: 0, max: 1, isPercent: true },
    series: herds.map(({ mode, doneAtMs }) => ({
      name: `jitter ${mode}`,
      shape: 'step',
      points: doneAtMs.map((ms, index) => [ms, (index + 1) / clients]),
    })),
  });
}

const RETRIES = { none: 'no retries', without_budget: 'retries', with_budget: 'retries within a budget' } as const;

export function overloadChart(recoveries: readonly Recovery[], utilization: number): string {
  return renderChart({
    title: 'Recovery after an outage',
    subtitle: `server utilization before the outage: ${Math.round(100 * utilization)}%`,
    x: { label: 'time, s' },
    y: { label: 'success rate', min: 0, max: 1, isPercent: true },
    series: recoveries.map(({ retries, seconds }) => ({
      name: RETRIES[retries],
      points: seconds.map(({ successRate }, second) => [second, successRate]),
    })),
    marks: [{ at: OUTAGE_FROM_MS / 1000, until: (OUTAGE_FROM_MS + OUTAGE_MS) / 1000, label: 'outage' }],
  });
}
