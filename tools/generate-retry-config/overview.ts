/** Describes the returned settings: how far they are safe, and the attempts, errors, waits and time limit of a call. */

import { ALL_ERRORS, ATTEMPTS_MAX, mayHaveTakenEffect, type RetryableError } from '../../src/engines/retry/policy.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, joinText, listText, type Text, text } from '../../src/kernel/text.ts';
import { hasOwnWaits } from './behavior.ts';
import { chosenValues } from './choice-notes.ts';
import { backoffDefaults, isCappedByDefault } from './default-notes.ts';
import type { Analysis } from './finding.ts';
import { keyWindowConditions } from './key-window.ts';
import { BACKOFF_ARGUMENTS, POLICY_ARGUMENTS } from './request.ts';
import { nameTargets, type TargetConfig } from './target-configs.ts';
import { formatTime, formatWaits, unless } from './time-format.ts';

const ERROR_NAMES: Readonly<Record<RetryableError, string>> = {
  connect_failure: 'a connection failure',
  unavailable: 'an unavailable server',
  timeout: 'a timeout',
  connection_reset: 'a connection reset',
  rate_limited: 'rate limiting',
  server_error: 'a server error',
  conflict: 'a transaction conflict',
};

/** Has no article. A target can deviate from the request, so its settings are called "returned". */
export function nameSettings(analysis: Analysis): string {
  if (analysis.configs.length > 0) return `returned settings for ${nameTargets(analysis.configs)}`;
  return lacksGenerator(analysis) ? 'settings (the library itself is not modeled)' : 'settings';
}

/** The lint rules about load, with what the settings lack. */
const LOAD_GAPS: Readonly<Record<string, string>> = {
  no_delay: 'backoff',
  no_jitter: 'jitter',
};

/** The conclusion for settings with retries, if no finding is a problem. */
export function describeSafety(analysis: Analysis): Text {
  const { operation, configs, warnings, isRepeatable } = analysis;
  if (!isRepeatable && redeliveringOnce(analysis).length > 0) return describeSingleAttempt(analysis);
  // The condition on the errors already names the chosen ones.
  const namesErrors = !operation.isIdempotent && !canRepeatEffect(analysis);
  const chosen = isDescribed(analysis)
    ? chosenValues(analysis).filter(({ name, isDecisive }) => isDecisive && !(name === 'retry_on' && namesErrors))
    : [];
  const valuesOf = (isProtective: boolean): Text[] =>
    chosen.filter((each) => each.isProtective === isProtective).map(({ value }) => value);
  const prerequisites = [...configs.flatMap(({ prerequisite }) => prerequisite ?? []), ...valuesOf(true)];
  const conditions = [...duplicateConditions(analysis), ...keyWindowConditions(analysis)];
  const needs = [
    ...(prerequisites.length === 0 ? [] : [text`with ${listText(prerequisites)}`]),
    ...(conditions.length === 0 ? [] : [`if ${formatList(conditions)}`]),
  ];
  const unconditional = operation.isIdempotent ? 'safe for this idempotent operation' : 'safe from duplicates';
  const safety = needs.length === 0 ? unconditional : text`safe only ${listText(needs)}`;
  const gaps = warnings.flatMap(({ rule }) => LOAD_GAPS[rule] ?? []);
  const limits = [
    ...(gaps.length === 0 ? [] : [`lack ${formatList(gaps)}`]),
    ...(valuesOf(false).length === 0 ? [] : [text`work as intended only with ${listText(valuesOf(false))}`]),
  ];
  const rest = limits.length === 0 ? '' : text`, ${needs.length > 0 ? 'and' : 'but'} ${listText(limits)}`;
  return text`The ${nameSettings(analysis)} are ${safety}${rest}`;
}

function redeliveringOnce({ configs }: Analysis): TargetConfig[] {
  return configs.filter(({ attempts, redelivery }) => attempts === 1 && redelivery !== undefined);
}

/** The caller may be describing existing settings, whose omitted values quorate has not seen. */
function isDescribed({ isGiven }: Analysis): boolean {
  return POLICY_ARGUMENTS.some(isGiven);
}

function duplicateConditions(analysis: Analysis): string[] {
  const { operation, configs, request, policy, isRepeatable, isGiven } = analysis;
  if (operation.isIdempotent) return [];
  if (canRepeatEffect(analysis)) {
    if (request.dedup_window_seconds !== undefined) return ['every attempt has the same idempotency key'];
    const reason = ' or has an idempotency key, because a write that fails during the outage may have taken effect';
    return [`the operation is idempotent${policy.isWriteOutage ? reason : ''}`];
  }
  const errors = retriedErrorList(analysis) || listErrors(policy.retryOn);
  const hasUnseenErrors = isDescribed(analysis) && !isGiven('retry_on') && !isRepeatable;
  return [
    ...(hasUnseenErrors ? [`they retry nothing but ${errors}`] : []),
    ...new Set(configs.flatMap(({ safeOnlyIf }) => safeOnlyIf)),
  ];
}

function canRepeatEffect({ configs, policy }: Analysis): boolean {
  if (configs.length === 0) return policy.retryOn.some(mayHaveTakenEffect) || policy.hedgeAfterMs !== undefined;
  return configs.some(({ canDuplicate, hedges, redelivery }) => canDuplicate || hedges || redelivery !== undefined);
}

/**
 * `behavior` continues "a failing call", in several sentences. It has the waits and the errors only if the caller chose
 * them, or if the errors make the settings safe.
 */
export function describeFailingCall(analysis: Analysis): { readonly behavior: Text; readonly facts: Text[] } {
  const { request, isDefault } = analysis;
  const { isUnlimited, most } = analysis.behavior;
  const isCut = !isUnlimited && most.schedule.attempts.some(({ inTime }) => inTime.timeouts === 0);
  const waits = describeWaits(analysis);
  const errors = retriedErrorList(analysis);
  const hasWaits = !BACKOFF_ARGUMENTS.every(isDefault);
  const hasErrors =
    errors !== '' && (request.retry_on !== undefined || !(analysis.isRepeatable || canRepeatEffect(analysis)));
  const behavior = joinText([
    `makes ${countAttempts(analysis)}${isCut && analysis.choices.max_attempts !== 'short_deadline' ? ' (as far as the deadline allows)' : ''}.`,
    ...limitClauses(analysis).map((limit) => `It ${limit}.`),
    ...(hasWaits ? waits.map((wait) => text`It ${wait}.`) : []),
    hasErrors ? `It is retried after ${errors}.` : '',
  ]);
  const others = [...(hasWaits ? [] : waits), ...(hasErrors || errors === '' ? [] : [`retries after ${errors}`])];
  return { behavior, facts: others.map((predicate) => text`The client ${predicate}.`) };
}

/** The input rules have removed each target without a generator. */
function lacksGenerator({ configs, isDefault }: Analysis): boolean {
  return configs.length === 0 && !isDefault('targets');
}

/** A single attempt is not a single execution if the target has another source of repetition. */
export function describeSingleAttempt(analysis: Analysis): string {
  const repeating = redeliveringOnce(analysis);
  if (repeating.length === 0) return describeOmission(analysis);
  const causes = formatList(repeating.flatMap(({ redelivery }) => redelivery?.cause ?? []));
  return `The returned settings for ${nameTargets(repeating)} omit all retries, but cannot promise at most one execution. Even without retries, ${causes}`;
}

function describeOmission({ policy, configs, operation }: Analysis): string {
  if (configs.length === 0) return 'This layer retries nothing, so each failure reaches its caller';
  const statement = `The returned settings for ${nameTargets(configs)} omit all retries`;
  if (policy.maxAttempts === 1) return `${statement}, so each failure is final`;
  if (operation.isIdempotent || operation.keepsRequestedRetries)
    return `${statement}, because quorate generates no check for ${listErrors(policy.retryOn)} there`;
  return `${statement}, because a failed attempt may have taken effect`;
}

function countAttempts(analysis: Analysis): string {
  const { configs, policy } = analysis;
  const counts = configs.map((config) => attemptsOf(analysis, config));
  if (new Set(counts).size > 1) {
    const targetsWith = (count: string): string => nameTargets(configs.filter((_, index) => counts[index] === count));
    return formatList(
      [...new Set(counts)].map((count) => `${count} in ${targetsWith(count)}`),
      'or',
    );
  }
  const { maxAttempts: attempts, isUnlimited = false, hedgeAfterMs } = policy;
  return counts[0] ?? attemptsOf(analysis, { attempts, isUnlimited, hedges: hedgeAfterMs !== undefined });
}

function attemptsOf(
  { request, policy, choices }: Analysis,
  {
    attempts,
    isUnlimited,
    hedges,
    triesEachServer,
  }: Pick<TargetConfig, 'attempts' | 'isUnlimited' | 'hedges' | 'triesEachServer'>,
): string {
  if (attempts === 1) return '1 attempt';
  if (triesEachServer) return `up to one attempt per server line (the figures assume ${attempts})`;
  const count = isUnlimited ? 'unlimited attempts' : `up to ${attempts} attempts`;
  if (hedges) return `${count} (hedged after ${policy.hedgeAfterMs} ms)`;
  if (choices.max_attempts === 'short_deadline') return `${count} (as many as the deadline allows)`;
  if (policy.hasDefaultAttempts)
    return `${count} (${attempts === request.max_attempts ? 'quorate’s' : 'the target’s'} default)`;
  if (isUnlimited || attempts === request.max_attempts) return count;
  if (attempts === ATTEMPTS_MAX) return `${count} (quorate’s maximum: raise it in your configuration)`;
  return `only ${attempts} of the ${policy.isUnlimited ? 'unlimited' : request.max_attempts} requested attempts`;
}

/** Empty if the targets retry different errors, which their warnings then list. */
function retriedErrorList({ configs, policy }: Analysis): string {
  const lists =
    configs.length === 0
      ? [listErrors(policy.retryOn)]
      : configs.map(({ retriedErrors, errorLabels }) => listErrors(retriedErrors, errorLabels));
  return new Set(lists).size > 1 ? '' : (lists[0] ?? '');
}

/** Omits `connect_failure` next to `unavailable`, which includes it. */
export function listErrors(errors: readonly RetryableError[], labels: TargetConfig['errorLabels'] = {}): string {
  const sorted = ALL_ERRORS.filter((error) => errors.includes(error));
  if (sorted.length === ALL_ERRORS.length) return 'any error';
  const listed = sorted.filter((error) => error !== 'connect_failure' || !errors.includes('unavailable'));
  return formatList([...new Set(listed.map((error) => labels[error] ?? ERROR_NAMES[error]))], 'or');
}

function describeWaits(analysis: Analysis): Text[] {
  const { policy, configs, behavior, isDefault } = analysis;
  const { target, most, longestMs } = behavior;
  const differs = (config: TargetConfig): boolean =>
    config.attempts !== policy.maxAttempts || hasOwnWaits(config, policy);
  // Default waits would be mistaken for the schedule of the library.
  if (lacksGenerator(analysis) && isDefault('initial_delay_ms')) return [];
  if (target === undefined ? configs.some(differs) : target.hedges) return [];
  const { attempts, totalWaitMs } = most.schedule;
  if (totalWaitMs.max === 0) return ['retries immediately'];
  const assumed = [...backoffDefaults(analysis), ...(isCappedByDefault(analysis) ? [arg('max_delay_ms')] : [])];
  const defaults = policy.hasDefaultBackoff ? 'backoff' : listText(assumed);
  const releases = [...new Set(configs.flatMap(({ waitsRelease }) => waitsRelease ?? []))];
  const release = releases.length === 0 ? '' : ` (as of ${formatList(releases)})`;
  const origin = text`${assumed.length === 0 ? '' : text` with quorate’s default ${defaults}`}${release}`;
  const deadlineMs = target?.hasDeadline === false ? Infinity : (most.policy.deadlineMs ?? Infinity);
  const waits = attempts
    .slice(1)
    .filter(({ waitedMs }) => waitedMs.min < deadlineMs)
    .map(({ waitMs }) => ({ minMs: waitMs.min, maxMs: waitMs.max }));
  if (waits.length === 0) return [];
  if (behavior.isUnlimited || totalWaitMs.mean >= deadlineMs)
    return [text`waits up to ${formatTime(Math.max(...waits.map(({ maxMs }) => maxMs)))} between attempts${origin}`];
  const isArbitrary = policy.hasDefaultBackoff && assumed.length > 0;
  const total = isArbitrary ? `about ${formatTime(totalWaitMs.mean)} in total` : formatWaits(waits, totalWaitMs.mean);
  const outageMs = target?.outageWaitMs ?? Infinity;
  const outage =
    outageMs < longestMs ? `. A call that starts during an outage waits up to ${formatTime(outageMs)}` : '';
  return [text`waits ${total}${origin}${outage}`];
}

function limitClauses(analysis: Analysis): string[] {
  const { target, most, longestMs, overruns } = analysis.behavior;
  const { deadlineMs, attemptTimeoutMs = Infinity, maxAttempts } = most.policy;
  if (longestMs === Infinity)
    return target?.hasDeadline && deadlineMs !== undefined ? [`starts no attempt after ${formatTime(deadlineMs)}`] : [];
  if (lacksGenerator(analysis) && analysis.isDefault('initial_delay_ms') && longestMs !== deadlineMs)
    return [`takes at most ${formatTime(maxAttempts * attemptTimeoutMs)} plus the waits`];
  return [`takes at most ${formatTime(longestMs)}${unless(overruns)}`];
}
