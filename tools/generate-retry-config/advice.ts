/** Advice on duplicates, unretried errors and the limits of the generated settings. */

import { httpMethodOf, isIdempotentMethod } from '../../src/engines/retry/operation-name.ts';
import { mayHaveTakenEffect, type RetryableError } from '../../src/engines/retry/policy.ts';
import { type RetryScope, unrestrictedScope } from '../../src/engines/retry/targets/scope.ts';
import { present } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, joinText, listText, type Text, text } from '../../src/kernel/text.ts';
import { longWaitNotes, unusedDeadlineNotes } from './default-notes.ts';
import type { Analysis, Finding, PolicyAnalysis } from './finding.ts';
import { unexpressedSettingNotes } from './ignored.ts';
import { repeatsCalls } from './key-window.ts';
import { herdActions } from './load-findings.ts';
import { outageConditions } from './outage.ts';
import { listErrors } from './overview.ts';
import { nameTargets, type TargetConfig, targetConfigs } from './target-configs.ts';
import { formatTime } from './time-format.ts';
import { gapsOf } from './warnings.ts';

/** With more targets, the unrestricted ones share one sentence, and the advice for each stays in its warnings. */
const DETAILED_SCOPES_MAX = 5;
const COMMON_SCOPE = unrestrictedScope('every call that uses them');

const RATE_LIMIT_NOTE = text`Follow Retry-After, or choose ${arg('initial_delay_ms')} so that the waits outlast the window of the rate limit.`;
/** The remedies of lint rules, by urgency. */
const POLICY_REMEDIES: Readonly<Record<string, Text>> = {
  hedges_early: 'Hedge at the 95th percentile to send only 5% of calls twice.',
  repeat_transaction: 'Repeat the whole transaction with its reads.',
  no_delay: 'Add exponential backoff with jitter, because immediate retries meet the same failure.',
  no_jitter: 'Add jitter if many clients can fail together.',
};
const KEY_REMEDIES: Readonly<Record<string, Text>> = {
  repeats_without_key:
    'If the operation is not idempotent, send an idempotency key that the server checks, or retry only connection failures and rate limiting.',
  hedges_without_key: 'Hedge only an idempotent operation.',
};

/** The caller's errors or hedge can apply an operation twice that is known not to be idempotent. */
export function repeatsEffect({ policy, operation, isRepeatable, hasKey }: PolicyAnalysis): boolean {
  if (isRepeatable || hasKey || operation.isIdempotencyUnknown || policy.maxAttempts === 1) return false;
  return policy.retryOn.some(mayHaveTakenEffect) || policy.hedgeAfterMs !== undefined;
}

export function duplicateFindings(analysis: PolicyAnalysis): Finding[] {
  if (!repeatsEffect(analysis)) return [];
  const { policy, request } = analysis;
  const ambiguous = policy.retryOn.filter(mayHaveTakenEffect);
  const isHedged = policy.hedgeAfterMs !== undefined;
  const causes = [
    ...(ambiguous.length === 0 ? [] : [`after ${listErrors(ambiguous)}`]),
    ...(isHedged ? [`as a hedge after ${policy.hedgeAfterMs} ms`] : []),
  ];
  const attempts = policy.isUnlimited ? 'unlimited' : `up to ${request.max_attempts}`;
  const count = analysis.isGiven('max_attempts') ? ` (${attempts} attempts)` : '';
  const omitted = [...(ambiguous.length === 0 ? [] : [arg('retry_on')]), ...(isHedged ? [arg('hedge_after_ms')] : [])];
  return [
    {
      harm: 'are unsafe',
      isRequested: true,
      outcome: `they resend this non-idempotent operation ${causes.join(' and ')}${count}, which can apply it twice`,
      remedy: text`Omit ${listText(omitted)} to retry only connection failures and rate limiting. Or send an idempotency key that the server checks, and set ${arg('idempotent', true)}`,
      problem: 'duplicates',
      suggestions: [{ idempotent: true }, { retry_on: undefined, hedge_after_ms: undefined }],
    },
  ];
}

/** The caller's actions that the settings need to work as described, by urgency. */
export function requiredActions(analysis: Analysis): Text[] {
  const { policy, operation, configs, behavior } = analysis;
  const hasRetries = behavior.most.policy.maxAttempts > 1;
  return [
    ...targetConditions(analysis),
    ...(hasRetries
      ? [
          ...omittedErrorNotes(analysis),
          ...longWaitNotes(analysis),
          ...redeliveryNotes(configs),
          ...herdActions(analysis),
          ...outageConditions(analysis),
        ]
      : [
          ...idempotencyNotes(analysis, true),
          ...configs.flatMap(({ redelivery }) => (redelivery === undefined ? [] : [`${redelivery.remedy}.`])),
          ...finalTimeoutNotes(analysis),
        ]),
    ...configs.flatMap(({ title, underlying: { queues } }) =>
      queues === undefined ? [] : [`With ${title}, ${queues}.`],
    ),
    ...unexpressedSettingNotes(configs, policy, operation),
  ];
}

/** The warnings of the targets that the summary states. */
export function targetConditions(analysis: Analysis): Text[] {
  const { configs, behavior } = analysis;
  return [
    ...(configs.length > DETAILED_SCOPES_MAX ? [] : present(configs.map(({ advice }) => advice))),
    ...configs.flatMap(({ attemptConditions }) => attemptConditions),
    ...(behavior.most.policy.maxAttempts === 1 ? singleAttemptNotes(analysis) : []),
  ];
}

/** Improvements, by urgency. General advice would distract from a problem. */
export function optionalActions(analysis: Analysis, hasProblem: boolean): Text[] {
  const { configs, behavior, request, operation } = analysis;
  const idempotency = hasProblem && !operation.isIdempotencyUnknown ? [] : idempotencyNotes(analysis, hasProblem);
  if (behavior.most.policy.maxAttempts === 1) return [];
  const isRateLimited = configs.length === 0 && request.retry_on?.every((error) => error === 'rate_limited');
  const specific = [...idempotency, ...(isRateLimited ? [RATE_LIMIT_NOTE] : [])];
  if (hasProblem) return specific;
  return [
    ...unusedDeadlineNotes(analysis),
    ...specific,
    ...lintRemedies(analysis, POLICY_REMEDIES),
    ...(configs.length === 0 ? lintRemedies(analysis, KEY_REMEDIES) : []),
    ...lintRemedies({ warnings: gapsOf(analysis) }, limitRemedies(analysis)),
    ...deadlineRemedies(analysis),
  ];
}

/** A budget would end the retries during an outage that they must outlast. */
export function budgetSteps(analysis: Analysis): string[] {
  const isMissing =
    analysis.request.outage_ms === undefined && gapsOf(analysis).some(({ rule }) => rule === 'no_budget');
  return isMissing ? ['Add a retry budget or a circuit breaker against retry storms.'] : [];
}

/** Says how to get the retries that were omitted as unsafe, or how to omit them. After a problem, `limitNotes` warns. */
function idempotencyNotes({ policy, configs, operation, choices }: Analysis, hasProblem: boolean): Text[] {
  const wantsMore = policy.hasDefaultErrors || policy.retryOn.some(mayHaveTakenEffect);
  // The first sentence of the answer has this advice.
  if (policy.outageMs !== undefined && !operation.keepsRequestedRetries) return [];
  if (operation.isIdempotent || policy.maxAttempts === 1 || !wantsMore || 'retry_on' in choices) return [];
  const retried = configs.length === 0 ? [policy.retryOn] : configs.map(({ retriedErrors }) => retriedErrors);
  const isRestricted = retried.some((errors) => !errors.some(mayHaveTakenEffect));
  const duplicating = configs.filter(({ canDuplicate }) => canDuplicate);
  const subject = duplicating.length === configs.length ? 'these retries' : nameTargets(duplicating);
  return present([
    duplicating.length > 0 && !hasProblem
      ? text`If the operation is not idempotent, set ${arg('idempotent', false)}: ${subject} can apply it twice.`
      : undefined,
    isRestricted
      ? text`The operation is ${operation.isIdempotencyUnknown ? 'assumed not to be' : 'not'} idempotent: to retry more errors, set ${arg('idempotent', true)} if it is safe to repeat or has an idempotency key.`
      : undefined,
  ]);
}

/** Without retries, the attempt timeout decides whether a slow call fails. */
function finalTimeoutNotes({ request, behavior }: Analysis): Text[] {
  const { attemptTimeoutMs } = behavior.most.policy;
  if (attemptTimeoutMs === undefined || request.attempt_timeout_ms === undefined) return [];
  return [
    text`A call that takes over ${formatTime(attemptTimeoutMs)} fails while the server may still execute it: keep ${arg('attempt_timeout_ms')} above its longest duration.`,
  ];
}

/** Reports a timeout of the target that ends a single attempt sooner than the caller asked. */
function singleAttemptNotes({ policy, behavior: { target } }: Analysis): readonly string[] {
  if (target === undefined) return [];
  const endsSooner = target.longestMs < (policy.attemptTimeoutMs ?? policy.deadlineMs ?? Infinity);
  return present([
    ...(target.hasSingleAttemptCaveats ? target.caveats : []),
    endsSooner
      ? `With the returned settings for ${target.title}, an attempt times out after ${target.longestMs} ms.`
      : undefined,
  ]);
}

/** Names the errors that a caller is likely to expect a retry for, although `retry_on` omits them. */
function omittedErrorNotes({ policy, configs, isRepeatable, operation, isGiven }: Analysis): Text[] {
  const { retryOn, attemptTimeoutMs } = policy;
  const isOmitted = (error: RetryableError): boolean =>
    !retryOn.includes(error) && !configs.some(({ retriedErrors }) => retriedErrors.includes(error));
  // The retry of a timeout would be unsafe, or `idempotencyNotes` says how to get it.
  const mayAdd = isGiven('retry_on') && (isRepeatable || operation.isIdempotencyUnknown);
  const remedy = mayAdd
    ? text`raise ${arg('attempt_timeout_ms')}, or add timeout to ${arg('retry_on')}`
    : text`keep ${arg('attempt_timeout_ms')} above its longest duration`;
  return [
    attemptTimeoutMs !== undefined &&
      isOmitted('timeout') &&
      text`An attempt that takes over ${formatTime(attemptTimeoutMs)}, even the first, fails without a retry: ${remedy}.`,
    retryOn.includes('server_error') &&
      isOmitted('unavailable') &&
      text`server_error excludes HTTP 503 and gRPC UNAVAILABLE: add unavailable to ${arg('retry_on')} to retry them.`,
  ].filter((note) => note !== false);
}

function redeliveryNotes(configs: readonly TargetConfig[]): string[] {
  return configs.flatMap(({ redelivery }) =>
    redelivery === undefined ? [] : [`${redelivery.remedy}: regardless of the attempt limit, ${redelivery.cause}.`],
  );
}

/** A caller who gives only an attempt timeout may take it for the limit of the call. */
function deadlineRemedies({ behavior, request, isGiven }: Analysis): string[] {
  if (
    !isGiven('attempt_timeout_ms') ||
    request.outage_ms !== undefined ||
    behavior.most.policy.deadlineMs !== undefined
  )
    return [];
  return ['Limit the whole call with a deadline or fewer attempts, because the timeout applies to each attempt.'];
}

/** Names an argument only if the settings of every target would enforce it. */
function limitRemedies({ configs, policy, operation }: Analysis): Readonly<Record<string, Text>> {
  const timed = { ...policy, attemptTimeoutMs: policy.deadlineMs ?? 1000 };
  const names = configs.map(({ row }) => row.target);
  const takesTimeout = targetConfigs(names, timed, operation).every(
    ({ row }, index) => row.content !== configs[index]?.row.content,
  );
  const takesDeadline = configs.every(({ hasDeadline }) => hasDeadline);
  return {
    no_attempt_timeout: text`Set ${takesTimeout ? arg('attempt_timeout_ms') : 'a timeout inside each attempt'} so that a hanging attempt is retried.`,
    endless_call: text`Set ${takesDeadline ? arg('deadline_ms') : 'a deadline in the calling code'} to bound the whole call.`,
  };
}

function lintRemedies({ warnings }: Pick<Analysis, 'warnings'>, remedies: Readonly<Record<string, Text>>): Text[] {
  return Object.entries(remedies)
    .filter(([name]) => warnings.some(({ rule }) => rule === name))
    .map(([, remedy]) => remedy);
}

/** How the returned settings can harm a server or another operation. Targets with the same limits share a sentence. */
export function limitNotes(
  { configs, operation }: Pick<Analysis, 'configs' | 'operation'>,
  hasProblem: boolean,
): Text[] {
  const isMerged = configs.filter(repeatsCalls).length > DETAILED_SCOPES_MAX;
  return describeTargets(configs, (config) => {
    const { scope, retryAfter, canDuplicate } = config;
    const reach = repeatsCalls(config)
      ? unsafeScope(isMerged && scope.kind === 'unrestricted' ? COMMON_SCOPE : scope)
      : '';
    return joinText(
      [
        retryAfter?.kind === 'ignored' ? 'cannot follow Retry-After' : '',
        retryAfter?.kind === 'limited' ? `follow Retry-After only ${retryAfter.limit}` : '',
        hasProblem && canDuplicate && !operation.isIdempotent
          ? text`can apply the operation twice (${arg('idempotent', false)} prevents that)`
          : '',
        reach,
      ],
      '. They ',
    );
  });
}

/** The limits of the targets that do no harm. */
export function targetFacts({ configs, operation }: Pick<Analysis, 'configs' | 'operation'>): Text[] {
  return [
    ...describeTargets(configs.filter(repeatsCalls), ({ scope }) => safeScope(scope, operation.name)),
    ...(configs.length > 1 ? ['If one call passes through several of these targets, their attempts multiply.'] : []),
  ];
}

function describeTargets(configs: readonly TargetConfig[], predicateOf: (config: TargetConfig) => Text): Text[] {
  const rows = configs.map((config) => ({ title: config.title, predicate: predicateOf(config) }));
  const described = rows.filter(({ predicate }) => predicate !== '');
  return [...Map.groupBy(described, ({ predicate }) => JSON.stringify(predicate)).values()].map(
    (group) => text`The settings for ${formatList(group.map(({ title }) => title))} ${group[0]?.predicate ?? ''}.`,
  );
}

function unsafeScope(scope: RetryScope): Text {
  if (scope.kind === 'unrestricted') return text`retry ${scope.calls}, even a non-idempotent one: ${scope.remedy}`;
  const unsafe =
    scope.kind === 'methods' && scope.only === undefined
      ? scope.methods.filter((method) => !isIdempotentMethod(method))
      : [];
  return unsafe.length === 0
    ? ''
    : `retry every ${formatList(unsafe)}, whatever its path: use them only for this operation`;
}

function safeScope(scope: RetryScope, operation: string): Text {
  if (scope.kind === 'methods' && scope.only !== undefined)
    return `retry a ${scope.only.method} only if its whole path is ${scope.only.path.text}`;
  if (scope.kind !== 'methods' || !scope.methods.every(isIdempotentMethod)) return '';
  if (scope.methods.length === 1) return `retry only ${formatList(scope.methods)} requests`;
  const remedy =
    httpMethodOf(operation) === undefined ? text` unless ${arg('operation')} names it, as in POST /payments` : '';
  return text`do not resend a POST or PATCH${remedy}`;
}
