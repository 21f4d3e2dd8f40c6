/**
 * Reports the arguments of `generate_retry_config` that have no effect on the policy or on a target's configuration.
 */

import type { RetryPolicy } from '../../src/engines/retry/policy.ts';
import type { TargetOperation } from '../../src/engines/retry/targets/scope.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { IgnoredArgument } from '../../src/kernel/ignored-arguments.ts';
import { ignoredWhen } from '../../src/kernel/ignored-arguments.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import { readRequest } from './request.ts';
import type { RetryRequest } from './schema.ts';
import { type TargetConfig, targetConfigs } from './target-configs.ts';

const RETRY_ARGUMENTS = [
  'initial_delay_ms',
  'max_delay_ms',
  'multiplier',
  'jitter_mode',
  'jitter',
  'retry_budget',
  'retry_on',
];

export function ignoredRetryArguments(request: RetryRequest): IgnoredArgument[] {
  const { max_attempts: attempts, jitter_mode: mode, targets } = request;
  const { latency, timeoutRate } = readRequest(request);
  return [
    ...ignoredWhen(
      latency === undefined && timeoutRate === undefined,
      ['latency_ms'],
      'it is constant and within the timeout',
    ),
    ...ignoredWhen(
      request.outage_ms === undefined,
      ['outage_errors', 'outage_loses_writes'],
      text`${arg('outage_ms')} is not given`,
    ),
    ...ignoredWhen(attempts === 1, RETRY_ARGUMENTS, text`${arg('max_attempts')} 1 allows no retry`),
    ...ignoredWhen(attempts === 2, ['multiplier'], text`${arg('max_attempts')} 2 has only one wait`),
    ...ignoredWhen(mode !== 'proportional', ['jitter'], text`it applies only to ${arg('jitter_mode')} proportional`),
    // A target without decorrelated jitter falls back to exponential backoff.
    ...ignoredWhen(
      mode === 'decorrelated' && targets.length === 0,
      ['multiplier'],
      'decorrelated jitter has its own growth',
    ),
    ...ignoredWhen(
      request.idempotent !== undefined &&
        targets.length === 0 &&
        (request.dedup_window_seconds ?? request.outage_ms) === undefined,
      ['operation'],
      text`${arg('idempotent')} is given, and no target uses the name`,
    ),
  ];
}

const OPTIONAL_SETTINGS = [
  ['attempt_timeout_ms', 'attemptTimeoutMs'],
  ['deadline_ms', 'deadlineMs'],
  ['retry_budget', 'retryBudget'],
  ['hedge_after_ms', 'hedgeAfterMs'],
] as const;

/** A sentence for each optional setting whose removal leaves the configuration of some target unchanged. */
export function unexpressedSettingNotes(
  configs: readonly TargetConfig[],
  policy: RetryPolicy,
  operation: TargetOperation,
): Text[] {
  const names = configs.map(({ row }) => row.target);
  const gaps = OPTIONAL_SETTINGS.flatMap(([argument, field]) => {
    const { [field]: value, ...others } = policy;
    if (value === undefined) return [];
    const without = targetConfigs(names, others, operation);
    const isTargetDefault = (index: number): boolean =>
      Object.entries(configs[index]?.timeouts ?? {}).some(([name, ms]) => name === field && ms === value);
    const isUnchanged = (index: number): boolean => without[index]?.row.content === configs[index]?.row.content;
    const unchanged = names.filter((_, index) => isUnchanged(index) && !isTargetDefault(index));
    // Such settings only give up after a Retry-After beyond the deadline.
    const unenforced = names.filter(
      (_, index) => field === 'deadlineMs' && !isUnchanged(index) && configs[index]?.hasDeadline === false,
    );
    return [
      { argument, problem: unchanged.length > 0 && `had no effect on the configuration for ${formatList(unchanged)}` },
      {
        argument,
        problem: unenforced.length > 0 && `does not end a call in the configuration for ${formatList(unenforced)}`,
      },
    ].filter(({ problem }) => problem !== false);
  });
  return [...Map.groupBy(gaps, ({ problem }) => String(problem))].map(([problem, group]) => {
    const subject = listText(group.map(({ argument }) => arg(argument)));
    return text`${subject} ${problem}: implement ${group.length > 1 ? 'them' : 'it'} in the calling code.`;
  });
}
