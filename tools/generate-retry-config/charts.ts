/** The charts that an answer may hold. */

import { OUTAGE_FROM_MS } from '../../src/engines/retry/overload.ts';
import type { RetryPolicy } from '../../src/engines/retry/policy.ts';
import type { Prng } from '../../src/kernel/prng.ts';
import { renderChart, type Series } from '../../src/render/diagrams/chart.ts';
import { type Herd, OUTAGE_MS, type Recovery, throttledLoads } from './consequences.ts';

const FAILURE_RATES = Array.from({ length: 21 }, (_, index) => index / 20);

export function loadChart(policy: RetryPolicy, failureRate: number, prng: Prng): string {
  const loads = FAILURE_RATES.map((rate) => throttledLoads(policy, rate, prng));
  const names = loads[0]?.map(({ name }) => name) ?? [];
  const series = names.map(
    (name, index): Series => ({
      name: name === 'none' ? 'no throttle' : name,
      points: FAILURE_RATES.map((rate, at) => [rate, loads[at]?.[index]?.attemptsPerCall ?? 1]),
    }),
  );
  return renderChart({
    title: 'What retries add to the load',
    subtitle: `up to ${policy.maxAttempts} attempts, which fail independently`,
    x: { label: 'attempts that fail', min: 0, max: 1, isPercent: true },
    y: { label: 'attempts per call', min: 1 },
    series,
    marks: [{ at: failureRate, label: 'assumed' }],
  });
}

export function herdChart(herds: readonly Herd[], clients: number): string {
  return renderChart({
    title: `${clients} clients write the same row at once`,
    subtitle: 'optimistic concurrency control; each tries again until it has written',
    x: { label: 'time, ms', scale: 'log' },
    y: { label: 'clients that are done', min: 0, max: 1, isPercent: true },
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
    title: 'Does the service come back after an outage?',
    subtitle: `a server that was ${Math.round(100 * utilization)}% busy before`,
    x: { label: 'time, s' },
    y: { label: 'calls that succeed', min: 0, max: 1, isPercent: true },
    series: recoveries.map(({ retries, seconds }) => ({
      name: RETRIES[retries],
      points: seconds.map(({ succeededPart }, second) => [second, succeededPart]),
    })),
    marks: [{ at: OUTAGE_FROM_MS / 1000, until: (OUTAGE_FROM_MS + OUTAGE_MS) / 1000, label: 'outage' }],
  });
}
