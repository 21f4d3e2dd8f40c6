/** The problems that the choice of the omitted values avoids. The findings use the same tests, so the two agree. */

import { repeatsEffect } from './advice.ts';
import type { PolicyAnalysis, Problem } from './finding.ts';
import { isCallExtendable, isCallUnbounded, isWindowShort } from './key-window.ts';
import { isContended, isOverloaded, isSynchronized, multipliesLayers } from './load-findings.ts';
import { isCallEndless, missesOutage } from './outage.ts';
import { failsDuringOutage } from './outage-errors.ts';
import { BACKOFF_ARGUMENTS } from './request.ts';
import type { RetryRequest } from './schema.ts';
import { falseTimeoutRate, isDeadlineShort, lacksExpectedTimeout } from './timing-findings.ts';

interface ProblemKind {
  readonly isPresent: (analysis: PolicyAnalysis) => boolean;
  /** Settings with this problem are returned only if the caller gave one of these arguments. */
  readonly acceptedWith: readonly (keyof RetryRequest)[];
}

/** By descending priority. The last three are no harm: they only add a condition to the answer. */
export const PROBLEMS: Readonly<Record<Problem, ProblemKind>> = {
  duplicates: { isPresent: repeatsEffect, acceptedWith: [] },
  missed_outage: { isPresent: missesOutage, acceptedWith: [] },
  short_dedup_window: { isPresent: isWindowShort, acceptedWith: [] },
  unretried_outage: { isPresent: failsDuringOutage, acceptedWith: ['outage_ms'] },
  slow_attempts: {
    isPresent: (analysis) => falseTimeoutRate(analysis) !== undefined,
    acceptedWith: ['attempt_timeout_ms', 'deadline_ms'],
  },
  multiplied_layers: { isPresent: multipliesLayers, acceptedWith: ['max_attempts'] },
  short_deadline: { isPresent: isDeadlineShort, acceptedWith: ['deadline_ms'] },
  missing_timeout: { isPresent: lacksExpectedTimeout, acceptedWith: ['attempt_timeout_ms', 'retry_on'] },
  synchronized_retries: { isPresent: isSynchronized, acceptedWith: BACKOFF_ARGUMENTS },
  contention: { isPresent: isContended, acceptedWith: ['max_attempts', 'deadline_ms', ...BACKOFF_ARGUMENTS] },
  overload: { isPresent: isOverloaded, acceptedWith: ['max_attempts', 'retry_on', 'retry_budget'] },
  unbounded_call: { isPresent: isCallUnbounded, acceptedWith: [] },
  endless_call: { isPresent: isCallEndless, acceptedWith: [] },
  extendable_call: { isPresent: isCallExtendable, acceptedWith: [] },
};

export const ALL_PROBLEMS = Object.keys(PROBLEMS) as Problem[];
