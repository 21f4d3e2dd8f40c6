/** Selects the fields of a brief result. */

import type { BriefResult } from '../../src/kernel/brief-result.ts';
import { roundSignificantDeep } from '../../src/kernel/rounding.ts';
import { BACKOFF_ARGUMENTS, defaultErrors } from './request.ts';
import { type RetryReport, type RetryRequest, retryRequestSchema } from './schema.ts';

type Fields = Omit<RetryReport, 'summary' | 'assumptions' | 'next_steps'>;

const DEFAULTS = retryRequestSchema.parse({});
/** Changing one of these without a target implies interest in the wait schedule. */
const WAIT_ARGUMENTS = [...BACKOFF_ARGUMENTS, 'deadline_ms'] as const;
/** By this attempt, the waits have typically reached their cap. */
const BRIEF_ATTEMPTS_MAX = 10;

/** With targets, returns their configurations; otherwise the policy and its effects. */
export function briefReport(report: Fields, request: RetryRequest): BriefResult<Fields> {
  const showsPolicy = request.targets.length === 0;
  const showsSchedule = showsPolicy && WAIT_ARGUMENTS.some((name) => request[name] !== DEFAULTS[name]);
  const { showsHerd, showsBudget, showsOutage } = briefSections(request);
  const { required } = report.idempotency;
  // A key would allow the retries that the default errors omit.
  const couldRetryMore = request.retry_on === undefined && !defaultErrors(request).includes('timeout');
  return {
    ...(showsPolicy ? { policy: report.policy } : { configs: report.configs }),
    problem: report.problem,
    warnings: report.warnings,
    idempotency: required || couldRetryMore ? report.idempotency : { required },
    success_probability: roundSignificantDeep(report.success_probability),
    amplification: report.amplification,
    longest_call_ms: report.longest_call_ms,
    ...(showsSchedule && { schedule: briefSchedule(report.schedule), total_wait_ms: report.total_wait_ms }),
    // The first two entries are the unthrottled case and the requested budget.
    ...(showsBudget && { throttles: report.throttles.slice(0, 2) }),
    ...(showsOutage && { overload: report.overload }),
    ...(showsHerd && { herd: report.herd }),
    outage: report.outage,
    hedging: report.hedging,
    charts: report.charts,
    next_calls: report.next_calls,
    references: [],
  };
}

/** The simulations that the caller asked about. */
export function briefSections(request: RetryRequest): Record<'showsHerd' | 'showsBudget' | 'showsOutage', boolean> {
  const showsBudget = request.targets.length === 0 && request.retry_budget !== undefined;
  return {
    showsHerd: request.clients !== undefined,
    showsBudget,
    showsOutage: showsBudget || request.utilization !== undefined,
  };
}

function briefSchedule(schedule: RetryReport['schedule']): BriefResult<RetryReport['schedule']> {
  return schedule
    .slice(1, BRIEF_ATTEMPTS_MAX)
    .map(({ attempt, wait_ms, in_time }) => ({ attempt, wait_ms: roundSignificantDeep(wait_ms), in_time }));
}
