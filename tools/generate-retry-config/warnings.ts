/** The lint rules that apply to the settings. What the settings merely lack is a next step, and no warning. */

import { lintPolicy, type PolicyWarning } from '../../src/engines/retry/lint-policy.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { PolicyAnalysis } from './finding.ts';
import { canSpread, isOverloaded, multipliesLayers } from './load-findings.ts';
import { otherAttempts } from './request.ts';
import type { TargetConfig } from './target-configs.ts';
import { falseTimeoutRate, isDeadlineShort } from './timing-findings.ts';

/** quorate cannot choose these limits without knowing the latency or the load. */
const GAPS = ['no_budget', 'no_attempt_timeout', 'endless_call'];

export function warningsOf(analysis: PolicyAnalysis): PolicyWarning[] {
  const showsOverload = multipliesLayers(analysis) || isOverloaded(analysis);
  return lint(analysis).filter(({ rule }) => !GAPS.includes(rule) || (rule === 'no_budget' && showsOverload));
}

export function gapsOf(analysis: PolicyAnalysis): PolicyWarning[] {
  return lint(analysis).filter(({ rule }) => GAPS.includes(rule));
}

/** Omits the warnings that are false for every target, or whose remedy no target supports. */
function lint(analysis: PolicyAnalysis): PolicyWarning[] {
  const { behavior, configs, isRepeatable, hasKey, request, latency, policy } = analysis;
  const inAll = (test: (config: TargetConfig) => boolean): boolean => configs.length > 0 && configs.every(test);
  const isMoot: Readonly<Record<string, () => boolean>> = {
    no_budget: () => inAll(({ hasRetryBudget, isUnlimited }) => hasRetryBudget || isUnlimited),
    no_jitter: () =>
      inAll(({ wait }) => policy.hasDefaultBackoff === true || wait(1).minMs < wait(1).maxMs) ||
      !canSpread(analysis, 2),
    no_attempt_timeout: () => inAll(({ timeouts }) => timeouts.attemptTimeoutMs !== undefined),
    past_deadline: () => !isDeadlineShort(analysis),
    timeout_below_latency: () => falseTimeoutRate(analysis) === undefined,
  };
  const context = {
    ...behavior.most,
    isRepeatable: isRepeatable || hasKey,
    layers: otherAttempts(request),
    ...defined({ latency }),
  };
  return lintPolicy(context).filter(({ rule }) => isMoot[rule]?.() !== true);
}
