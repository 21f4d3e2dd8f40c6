/** Sizes and checks the retries for `outage_ms`: a call must still make an attempt after an outage of that length. */

import { layeredAttempts } from '../../src/engines/retry/load.ts';
import { firstWaitMs, OUTAGE_MISS_RATE, persistenceOf, recoveryLoad } from '../../src/engines/retry/outage.ts';
import { ATTEMPTS_MAX, mayHaveTakenEffect, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import { DAY_MS } from '../../src/engines/retry/targets/durations.ts';
import { policyWait, type WaitRange } from '../../src/engines/retry/wait-range.ts';
import { present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { capitalize, formatPercent } from '../../src/kernel/format.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { roundUp } from '../../src/kernel/rounding.ts';
import { arg, joinText, listText, type Text, text } from '../../src/kernel/text.ts';
import type { Change, Finding, PolicyAnalysis } from './finding.ts';
import { ATTEMPT_MS_MIN, LATE_MS, lastRetryOf, reliesOnKey } from './key-window.ts';
import { lacksKey, outageErrorConditions, outagePromise } from './outage-errors.ts';
import { analyzeIfValid, withChange } from './policy-analysis.ts';
import { BACKOFF_ARGUMENTS, hasOtherRetries, otherAttempts, outageErrors } from './request.ts';
import { DEADLINE_MS_MAX, MULTIPLIER_MAX, type RetryReport, type RetryRequest, retryRequestSchema } from './schema.ts';
import { nameTargets, type TargetConfig, targetConfigs } from './target-configs.ts';
import { formatTime, unless } from './time-format.ts';
import { neededTimeoutMs } from './timing-findings.ts';

/** The longest wait as a fraction of the outage. A smaller one ends the call sooner after the recovery, with more load. */
const CAP_FRACTIONS = [1 / 4, 1 / 3, 1 / 2, 1 / 8, 1 / 16, 1 / 32, 1, 2, 8];
/** Without an attempt timeout, a deadline leaves the successful attempt as much time as Envoy's default does. */
const RESPONSE_MS = 15_000;

/** The policy itself, or a target. */
type Client = Pick<TargetConfig, 'attempts' | 'isUnlimited' | 'wait' | 'retriedErrors' | 'underlying'> & {
  readonly deadlineMs: number;
  /** The 99th percentile of the latency, if it is known. */
  readonly responseMs: number;
  /** The call waits for the connection, and the outage has no other error that the client retries. */
  readonly needsNoRetries: boolean;
};

function clientsOf({ policy, configs, request }: Pick<PolicyAnalysis, 'policy' | 'configs' | 'request'>): Client[] {
  const responseMs = request.latency_ms?.[1] ?? 0;
  const { deadlineMs = Infinity, maxAttempts, isUnlimited = false, retryOn, retryBudget } = policy;
  if (configs.length > 0)
    return configs.map((config) => ({
      ...config,
      responseMs,
      deadlineMs: config.timeouts.deadlineMs ?? deadlineMs,
      needsNoRetries:
        config.underlying.waitForReady !== undefined &&
        !outageErrors(request).some((error) => mayHaveTakenEffect(error) && config.retriedErrors.includes(error)),
    }));
  const wait = (retry: number): WaitRange => {
    const { minMs, maxMs } = policyWait(policy, retry);
    // Decorrelated waits depend on each other, so only their minimum is known.
    return { minMs, maxMs: policy.jitterMode === 'decorrelated' ? minMs : maxMs };
  };
  return [
    {
      attempts: maxAttempts,
      isUnlimited,
      wait,
      retriedErrors: retryOn,
      underlying: { retryQuota: retryBudget?.burst },
      deadlineMs,
      responseMs,
      needsNoRetries: false,
    },
  ];
}

function waitsOf({ attempts, wait, underlying: { retryQuota = Infinity } }: Client): WaitRange[] {
  return Array.from({ length: Math.min(attempts - 1, retryQuota) }, (_, index) => wait(index + 1));
}

function retriesRefusal({ attempts, retriedErrors }: Client): boolean {
  return attempts > 1 && (retriedErrors.includes('connect_failure') || retriedErrors.includes('unavailable'));
}

function reconnectedMs({ underlying }: Client, outageMs: number): number {
  return outageMs + (underlying.reconnectMs?.(outageMs) ?? 0);
}

/** The time during which attempts fail. */
function downtimeMs(client: Client, outageMs: number): number {
  return client.underlying.waitForReady ? outageMs : reconnectedMs(client, outageMs);
}

function waitsOut(client: Client, outageMs: number): boolean {
  if (client.needsNoRetries) return true;
  const hasNoLimit = client.isUnlimited && client.underlying.retryQuota === undefined;
  return (
    retriesRefusal(client) && (hasNoLimit || persistenceOf(waitsOf(client)).waitedMs >= downtimeMs(client, outageMs))
  );
}

/** The last failing attempt may start just before the recovery, take its whole timeout, and precede the longest wait. */
function latestRetryMs(client: Client, policy: RetryPolicy, outageMs: number): number {
  if (client.needsNoRetries) return outageMs;
  const downMs = downtimeMs(client, outageMs);
  const wait =
    policy.jitterMode === 'decorrelated' && client.wait(1).minMs === client.wait(1).maxMs
      ? (retry: number) => policyWait(policy, retry)
      : client.wait;
  let waitedMs = 0;
  let longestMs = 0;
  for (let retry = 1; retry < client.attempts && waitedMs < downMs; retry++) {
    waitedMs += wait(retry).minMs;
    longestMs = Math.max(longestMs, wait(retry).maxMs);
  }
  return downMs + longestMs + (policy.attemptTimeoutMs ?? 0);
}

/** The success of a call must not depend on an option outside the settings, so this assumes the default reconnection. */
function latestStartMs(client: Client, policy: RetryPolicy, outageMs: number): number {
  return Math.max(latestRetryMs(client, policy, outageMs), reconnectedMs(client, outageMs));
}

/** A shorter outage ends during an earlier wait, so the delay is also a bound for it. */
function recoveryDelayMs(client: Client, policy: RetryPolicy, outageMs: number): number {
  return Math.max(latestRetryMs(client, policy, outageMs) - outageMs, client.underlying.waitForReady?.reconnectMs ?? 0);
}

function outlasts(client: Client, policy: RetryPolicy, outageMs: number): boolean {
  const { outageLimitMs = Infinity } = client.underlying;
  const isInTime = latestStartMs(client, policy, outageMs) + client.responseMs < client.deadlineMs;
  return waitsOut(client, outageMs) && isInTime && downtimeMs(client, outageMs) <= outageLimitMs;
}

export function missesOutage(analysis: PolicyAnalysis): boolean {
  const { policy } = analysis;
  const { outageMs } = policy;
  return outageMs !== undefined && !clientsOf(analysis).every((client) => outlasts(client, policy, outageMs));
}

/** A call that waits for a connection needs a deadline, and so does the key window that the answer states. */
export function isCallEndless(analysis: PolicyAnalysis): boolean {
  if (analysis.request.outage_ms === undefined || missesOutage(analysis)) return false;
  const clients = clientsOf(analysis);
  if (clients.some(({ underlying, deadlineMs }) => underlying.waitForReady && deadlineMs === Infinity)) return true;
  return !analysis.behavior.isUnlimited && reliesOnKey(analysis) && lastRetryOf(analysis).usualMs === Infinity;
}

/** The deadline with which the attempt after the outage can finish. */
export function outageDeadlineMs(analysis: PolicyAnalysis): number {
  const { policy } = analysis;
  const attemptMs = policy.attemptTimeoutMs ?? Math.max(RESPONSE_MS, neededTimeoutMs(analysis));
  const neededMs = clientsOf(analysis).map((client) => {
    const phases = client.underlying.blocksMs === undefined ? 1 : 2;
    return phases * (latestStartMs(client, policy, policy.outageMs ?? 0) + attemptMs);
  });
  return Math.min(DEADLINE_MS_MAX, roundUp(Math.max(...neededMs)));
}

/** Waits, attempts and deadlines that may outlast the outage. Each backoff gets the fewest attempts that suffice. */
export function* outageSchedules(analysis: PolicyAnalysis): Generator<Change> {
  const { request, isGiven } = analysis;
  const outageMs = request.outage_ms ?? 0;
  // A client with unlimited attempts keeps its own waits.
  if (analysis.behavior.isUnlimited) yield { deadline_ms: outageDeadlineMs(analysis) };
  const seen = new Set<string>();
  for (const backoff of backoffsFor(analysis, outageMs)) {
    if (seen.size === seen.add(JSON.stringify(backoff)).size) continue;
    const attempts = isGiven('max_attempts') ? request.max_attempts : fewestAttempts(analysis, backoff, outageMs);
    if (attempts === undefined) continue;
    const values = { ...backoff, max_attempts: attempts };
    const changed = withChange(analysis, values);
    if (changed === undefined) continue;
    yield values;
    if (changed.behavior.most.policy.deadlineMs !== undefined || analysis.configs.length > 1)
      yield { ...values, deadline_ms: outageDeadlineMs(changed) };
  }
}

interface Backoff {
  readonly initial_delay_ms: number;
  readonly max_delay_ms: number;
  readonly multiplier?: number;
}

function backoffsFor({ policy, isGiven }: PolicyAnalysis, outageMs: number): Backoff[] {
  return CAP_FRACTIONS.flatMap((fraction) => {
    const capMs = isGiven('max_delay_ms') ? policy.maxDelayMs : Math.min(DAY_MS, roundUp(fraction * outageMs));
    const backoff = (preferredMs: number, isSteep = false): Backoff => {
      const firstMs = isGiven('initial_delay_ms') ? policy.initialDelayMs : Math.min(capMs, roundUp(preferredMs));
      const steep = Math.min(MULTIPLIER_MAX, Math.max(1, Math.ceil(capMs / (firstMs || 1))));
      return {
        initial_delay_ms: firstMs,
        max_delay_ms: Math.max(firstMs, capMs),
        ...(isSteep && !isGiven('multiplier') && { multiplier: steep }),
      };
    };
    const shortMs = firstWaitMs(capMs);
    // A steep backoff makes a short outage cost the longest wait, so it only makes up for the caller's first wait.
    const steep = isGiven('initial_delay_ms') ? [backoff(shortMs, true)] : [];
    return [backoff(shortMs), backoff(capMs / 8), ...steep, backoff(capMs / 2), backoff(capMs)];
  });
}

function fewestAttempts(
  { request, policy, operation }: PolicyAnalysis,
  backoff: Backoff,
  outageMs: number,
): number | undefined {
  const persistent = {
    ...policy,
    maxAttempts: ATTEMPTS_MAX,
    isUnlimited: false,
    hasDefaultAttempts: false,
    hasDefaultBackoff: false,
    initialDelayMs: backoff.initial_delay_ms,
    maxDelayMs: backoff.max_delay_ms,
    multiplier: backoff.multiplier ?? policy.multiplier,
  };
  const clients = clientsOf({
    request,
    policy: persistent,
    configs: targetConfigs(request.targets, persistent, operation),
  });
  if (!clients.every((client) => waitsOut(client, outageMs))) return undefined;
  const counts = Array.from({ length: ATTEMPTS_MAX - 1 }, (_, index) => index + 2);
  return counts.find((count) =>
    clients.every((client) => waitsOut({ ...client, attempts: Math.min(count, client.attempts) }, outageMs)),
  );
}

export function outageRow(analysis: PolicyAnalysis): RetryReport['outage'] {
  const { policy, configs, request } = analysis;
  if (request.outage_ms === undefined || missesOutage(analysis)) return undefined;
  const rng = createPrng(request.seed).fork('outage');
  const loads =
    configs.length === 0
      ? [recoveryLoad(policy, request.outage_ms, rng)]
      : configs.map(({ attempts, isUnlimited, wait }) =>
          recoveryLoad({ ...policy, maxAttempts: attempts, isUnlimited }, request.outage_ms ?? 0, rng, wait),
        );
  const windowMs = reliesOnKey(analysis) ? neededWindowMs(analysis) : Infinity;
  const clients = clientsOf(analysis);
  const delaysMs = clients.map((client) => recoveryDelayMs(client, policy, request.outage_ms ?? 0));
  const isQueued = clients.some(({ underlying }) => underlying.waitForReady);
  return {
    recovery_delay_ms: Math.ceil(Math.max(...delaysMs)),
    ...defined({
      recovery_load: isQueued ? undefined : Number(Math.max(...loads).toPrecision(2)),
      key_window_s: windowMs === Infinity ? undefined : Math.ceil(windowMs / 1000),
    }),
  };
}

function neededWindowMs(analysis: PolicyAnalysis): number {
  const { usualMs, assumedMs } = lastRetryOf(analysis);
  return (usualMs === Infinity ? assumedMs : usualMs) + LATE_MS;
}

export function outageFindings(analysis: PolicyAnalysis): Finding[] {
  const { request } = analysis;
  if (request.outage_ms === undefined) return [];
  const row = outageRow(analysis);
  if (row === undefined)
    return [(hasOtherRetries(request) ? undecidedOutageFinding : missedOutageFinding)(analysis, request.outage_ms)];
  const clients = clientsOf(analysis);
  const isCertain = clients.every(
    (client) => client.isUnlimited || client.needsNoRetries || persistenceOf(waitsOf(client)).isCertain,
  );
  const calls = isCertain
    ? 'a call still succeeds'
    : `at least ${formatPercent(1 - OUTAGE_MISS_RATE)} of calls still succeed`;
  const delay = `a call resumes within ${formatTime(row.recovery_delay_ms)} after any outage up to that length`;
  const promise = outagePromise(analysis, calls, formatTime(request.outage_ms));
  const results = [
    ...(promise.harm === undefined ? [delay] : []),
    ...keyWindowResults(analysis, row.key_window_s),
    describeRecoveryLoad(row.recovery_load, request.utilization),
  ];
  return [promise, ...results.map((outcome) => ({ outcome }))];
}

function describeRecoveryLoad(load: number | undefined, utilization: number | undefined): string {
  if (load === undefined) return 'when a channel reconnects, it sends all of its waiting calls at once';
  const capacity =
    utilization === undefined
      ? ''
      : `, or ${formatPercent(Number((load * utilization).toPrecision(2)))} of its capacity`;
  return `at the recovery, the server gets about ${load} times its usual rate of requests${capacity}`;
}

/** If the caller gave the window, its own finding has this figure. */
function keyWindowResults(analysis: PolicyAnalysis, seconds: number | undefined): Text[] {
  if (!reliesOnKey(analysis) || analysis.request.dedup_window_seconds !== undefined) return [];
  if (seconds === undefined)
    return [
      text`nothing limits the retries, so only ${arg('deadline_ms')} can bound the time for which the server must keep idempotency keys`,
    ];
  const attemptMs = analysis.policy.attemptTimeoutMs ?? ATTEMPT_MS_MIN;
  const premise =
    lastRetryOf(analysis).usualMs === Infinity ? ` if each attempt ends within ${formatTime(attemptMs)}` : '';
  return [`idempotency keys must be kept for ${seconds} s${premise}${unless(analysis.behavior.overruns)}`];
}

/** What else can end the retries of a call during the outage. */
export function outageConditions(analysis: PolicyAnalysis): Text[] {
  const { request, policy, configs } = analysis;
  const row = outageRow(analysis);
  if (row === undefined) return [];
  const isBudgeted =
    configs.length === 0
      ? policy.retryBudget !== undefined
      : configs.some((each) => each.hasRetryBudget || each.underlying.sharesRetries);
  return present([
    ...outageErrorConditions(analysis),
    isBudgeted
      ? 'The calls of a client share a limit on retries, so they give up sooner if many of them meet the outage.'
      : undefined,
    (row.recovery_load ?? 0) * (request.utilization ?? 0) > 1
      ? text`The backlog exceeds the capacity, which prolongs the outage: shed load at the server, and add that time to ${arg('outage_ms')}.`
      : undefined,
  ]);
}

/** Another layer may outlast the outage, or repeat the attempts of this one. */
function undecidedOutageFinding(analysis: PolicyAnalysis, outageMs: number): Finding {
  const client = clientsOf(analysis).find((each) => !outlasts(each, analysis.policy, outageMs)) as Client;
  const { waitedMs, isCertain } = persistenceOf(waitsOf(client));
  const repeatedMs = layeredAttempts(otherAttempts(analysis.request)) * waitedMs;
  const isTimed = isCertain && retriesRefusal(client) && client.deadlineMs === Infinity;
  const alone = isTimed
    ? `This layer alone can give up after ${formatTime(waitedMs)}. Layers that await and retry it make that at least ${formatTime(repeatedMs)}`
    : capitalize(shortfall(client, outageMs, 'this layer alone'));
  return {
    isUndecided: true,
    outcome: text`it is unknown whether a call outlasts an outage of ${formatTime(outageMs)}. ${alone}`,
  };
}

/** Bare numbers in `layers` decide the load, and no time. */
export function otherLayerNotes({ request }: PolicyAnalysis): Text[] {
  if (request.outage_ms === undefined || !hasOtherRetries(request)) return [];
  return [text`To judge the chain, give each policy in ${arg('layers')}.`];
}

function missedOutageFinding(analysis: PolicyAnalysis, outageMs: number): Finding {
  const { policy, configs } = analysis;
  const clients = clientsOf(analysis);
  const failing = clients.filter((client) => !outlasts(client, policy, outageMs));
  const names =
    configs.length === 0
      ? 'the policy'
      : nameTargets(configs.filter((_, index) => failing.includes(clients[index] as Client)));
  const cause =
    lacksKey(analysis) && !canOutlast(without(analysis, LIMITING_ARGUMENTS)) && canOutlast(unconstrained(analysis, {}))
      ? ' safely without an idempotency key'
      : '';
  const found = {
    harm: `cannot outlast an outage of ${formatTime(outageMs)}${cause}`,
    problem: 'missed_outage',
  } as const;
  const remedy = valueRemedy(analysis);
  if (remedy !== undefined)
    return { ...found, isRequested: true, outcome: shortfall(failing[0] as Client, outageMs, names), remedy };
  const unable = configs.filter(({ row }) => !canOutlast(unconstrained(analysis, { targets: [row.target] })));
  if (configs.length > 0 && unable.length === 0)
    return {
      ...found,
      outcome: 'no single policy suits all of these targets',
      remedy: text`Name one of the ${arg('targets')} in each call`,
    };
  return {
    ...found,
    outcome: `the retries of ${configs.length === 0 ? names : nameTargets(unable)} cannot be configured to wait that long`,
    remedy: text`Retry in the calling code instead, or lower ${arg('outage_ms')}`,
  };
}

function shortfall(client: Client, outageMs: number, name: string): string {
  if (!client.needsNoRetries && !retriesRefusal(client))
    return `with these arguments, a refused connection is not retried by ${name}`;
  if (waitsOut(client, outageMs) || client.deadlineMs <= reconnectedMs(client, outageMs))
    return 'the deadline can end a call before its first attempt after the recovery';
  return `if each attempt fails at once, ${name} can give up after ${formatTime(persistenceOf(waitsOf(client)).waitedMs)}`;
}

const LIMITING_ARGUMENTS = [
  'deadline_ms',
  'max_attempts',
  'retry_on',
  'hedge_after_ms',
  'retry_budget',
  'attempt_timeout_ms',
  ...BACKOFF_ARGUMENTS,
] as const;

/** Finds a minimal set of the caller's values without which the retries can be sized. */
function valueRemedy(analysis: PolicyAnalysis): Text | undefined {
  const needsKey = !canOutlast(without(analysis, LIMITING_ARGUMENTS));
  const base = needsKey ? withChange(analysis, { idempotent: true }) : analysis;
  if (base === undefined || !canOutlast(without(base, LIMITING_ARGUMENTS))) return undefined;
  let omitted = LIMITING_ARGUMENTS.filter(analysis.isGiven);
  for (const name of omitted.toReversed()) {
    const others = omitted.filter((each) => each !== name);
    if (canOutlast(without(base, others))) omitted = others;
  }
  const steps = present([
    needsKey
      ? text`set ${arg('idempotent', true)} if the operation is safe to repeat or has an idempotency key`
      : undefined,
    omitted.length === 0 ? undefined : text`omit ${listText(omitted.map((name) => arg(name)))}`,
  ]);
  return steps.length === 0 ? undefined : joinText(['To get settings,', listText(steps)]);
}

function unconstrained(analysis: PolicyAnalysis, change: Change): PolicyAnalysis | undefined {
  const changed = withChange(analysis, { ...change, idempotent: true });
  return changed && without(changed, LIMITING_ARGUMENTS);
}

/** The analysis of the caller's other arguments, without any choice. */
function without({ request, isGiven }: PolicyAnalysis, names: readonly string[]): PolicyAnalysis | undefined {
  const kept = Object.entries(request).filter(([name]) => isGiven(name as keyof RetryRequest) && !names.includes(name));
  return analyzeIfValid(
    retryRequestSchema.parse(Object.fromEntries(kept)),
    kept.map(([name]) => name),
  );
}

function canOutlast(analysis: PolicyAnalysis | undefined): boolean {
  if (analysis === undefined) return false;
  if (!missesOutage(analysis)) return true;
  for (const values of outageSchedules(analysis)) {
    const omitted = Object.entries(values).filter(([name]) => !analysis.isGiven(name as keyof RetryRequest));
    const changed = withChange(analysis, Object.fromEntries(omitted));
    if (changed !== undefined && !missesOutage(changed)) return true;
  }
  return false;
}
