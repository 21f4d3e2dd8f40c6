/** Compares the errors of an outage with those that the settings retry, because long waits alone complete no call. */

import { httpMethodOf } from '../../src/engines/retry/operation-name.ts';
import { mayHaveTakenEffect, type RetryableError, withImpliedErrors } from '../../src/engines/retry/policy.ts';
import { present } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { Finding, PolicyAnalysis } from './finding.ts';
import { listErrors } from './overview.ts';
import { hasOtherRetries, outageErrors } from './request.ts';
import { nameTargets } from './target-configs.ts';

/** A hang is retried only if a timeout ends it. */
function unretriedErrors({ request, policy, configs }: PolicyAnalysis): RetryableError[] {
  const clients = configs.length > 0 ? configs : [{ retriedErrors: policy.retryOn, timeouts: policy, underlying: {} }];
  const isRetried = (error: RetryableError): boolean =>
    clients.every(
      ({ retriedErrors, timeouts, underlying }) =>
        (withImpliedErrors(retriedErrors).includes(error) ||
          (error === 'connect_failure' && 'waitForReady' in underlying)) &&
        (error !== 'timeout' || Number.isFinite(timeouts.attemptTimeoutMs ?? policy.attemptTimeoutMs)),
    );
  return request.outage_ms === undefined ? [] : outageErrors(request).filter((error) => !isRetried(error));
}

export function lacksKey({ isRepeatable, hasKey, operation }: PolicyAnalysis): boolean {
  return !isRepeatable && !hasKey && !operation.keepsRequestedRetries;
}

/** An assumed error that is safe to retry only narrows the promise, because the outage may not have it. */
export function failsDuringOutage(analysis: PolicyAnalysis): boolean {
  return unretriedErrors(analysis).length > 0 && (lacksKey(analysis) || analysis.request.outage_errors !== undefined);
}

/** For settings whose waits outlast the outage. `calls` says how many calls succeed. */
export function outagePromise(analysis: PolicyAnalysis, calls: string, length: string): Finding {
  const errors = unretriedErrors(analysis);
  if (failsDuringOutage(analysis)) return { ...unretriedFinding(analysis, errors), problem: 'unretried_outage' };
  const skipsPost =
    httpMethodOf(analysis.operation.name) === undefined &&
    analysis.configs.some(({ scope }) => scope.kind === 'methods' && !scope.methods.includes('POST'));
  const others = errors.filter((error) => error !== 'timeout');
  const exceptions = present([
    errors.includes('timeout') ? 'an attempt hangs' : '',
    others.length > 0 ? `an attempt fails with ${listErrors(others)}` : '',
    skipsPost ? 'the request is a POST or PATCH' : '',
    hasOtherRetries(analysis.request) ? 'another layer times out first' : '',
  ]);
  const limit = exceptions.length > 0 ? `unless ${formatList(exceptions, 'or')}` : 'even if each attempt fails at once';
  return { outcome: `${calls} after an outage of ${length}, ${limit}` };
}

function unretriedFinding(analysis: PolicyAnalysis, errors: readonly RetryableError[]): Finding {
  const { operation, policy, configs, isGiven } = analysis;
  const names = listErrors(errors);
  if (lacksKey(analysis) && errors.some(mayHaveTakenEffect))
    return {
      harm: `let calls fail during the outage, because they cannot safely retry after ${names} without an idempotency key`,
      outcome: `the failed attempt may have taken effect, and the operation is ${operation.isIdempotencyUnknown ? 'assumed not to be' : 'not'} idempotent`,
      remedy: text`Set ${arg('idempotent', true)} if the operation is safe to repeat or has an idempotency key${isGiven('retry_on') ? text`, and omit ${arg('retry_on')}` : ''}. If the server only refuses connections, set ${arg('outage_errors', ['connect_failure'])}`,
    };
  const harm = 'let calls fail during the outage';
  if (errors.some((error) => !withImpliedErrors(policy.retryOn).includes(error)))
    return { harm, outcome: `they do not retry after ${names}`, remedy: text`Omit ${arg('retry_on')}` };
  if (errors.includes('timeout') && policy.attemptTimeoutMs === undefined)
    return { harm, outcome: 'no timeout ends an attempt that hangs', remedy: text`Set ${arg('attempt_timeout_ms')}` };
  const unable = configs.filter((config) => unretriedErrors({ ...analysis, configs: [config] }).length > 0);
  return {
    harm,
    outcome: `the settings for ${nameTargets(unable)} cannot retry after ${names}`,
    remedy: 'Retry that error in the calling code',
  };
}

/** Lists the errors that the client must handle in its own code. */
export function outageErrorConditions(analysis: PolicyAnalysis): Text[] {
  const { request, configs } = analysis;
  const errors = failsDuringOutage(analysis) ? [] : (request.outage_errors ?? []);
  // A client that deduplicates also speaks the protocol of its servers.
  if (configs.length > 0 && configs.every(({ deduplicatesRetries }) => deduplicatesRetries)) return [];
  return present([
    errors.includes('timeout') ? 'After a timeout, the client must avoid the server that hangs.' : '',
    errors.includes('not_leader') ? 'Treat a "not leader" or read-only error as an unavailable server.' : '',
  ]);
}

export function lostWriteNotes({ request }: Pick<PolicyAnalysis, 'request'>): Text[] {
  return request.outage_loses_writes && request.outage_ms !== undefined
    ? ['The outage can lose acknowledged writes. No retry restores them, because their calls have already succeeded.']
    : [];
}
