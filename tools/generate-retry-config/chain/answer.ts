/** Words the judgment of a chain: its problems first, then the outage, the user's wait, the load and duplicates. */

import type { Layer } from '../../../src/engines/retry/chain.ts';
import type { ChainOutcome } from '../../../src/engines/retry/chain-outcome.ts';
import type { RetryableError } from '../../../src/engines/retry/policy.ts';
import type { Answer } from '../../../src/kernel/answer.ts';
import { formatList, formatNumber, plural } from '../../../src/kernel/format.ts';
import { arg, joinText, type Text, text } from '../../../src/kernel/text.ts';
import { LATE_MS, needsKey } from '../key-window.ts';
import { lostWriteNotes } from '../outage-errors.ts';
import { listErrors } from '../overview.ts';
import { formatTime } from '../time-format.ts';
import { layerConditions, layerFacts, modelDetails } from './assumptions.ts';
import { type ChainProblem, type Judgment, mayRepeat } from './judge.ts';

/** Each predicate follows "the server". */
const FAULTS: Readonly<Partial<Record<RetryableError, string>>> = {
  connect_failure: 'refuses connections',
  connection_reset: 'resets connections',
  timeout: 'hangs',
  unavailable: 'answers that it is unavailable',
  server_error: 'answers with a server error',
};

const PROBLEM_TEXTS: Readonly<Record<ChainProblem, (judgment: Judgment) => Text>> = {
  duplicates: (judgment) => `The chain can apply this non-idempotent operation twice. ${describeRepeat(judgment)}`,
  short_dedup_window: ({ request, lastRepeatMs }) =>
    `The chain can apply the operation twice. The server keeps a key for ${formatTime(1000 * (request.dedup_window_seconds ?? 0))}, but a retry can arrive ${formatTime(lastRepeatMs + LATE_MS)} after the first attempt.`,
  slow_attempts: ({ request }) =>
    `The chain times out too early. Even without an outage, a call with the p99 latency of ${formatTime(request.latency_ms?.[1] ?? 0)} fails.`,
  missed_outage: describeMiss,
  abandoned_retries: describeAbandonment,
  multiplied_layers: describeMultiplication,
};

export function chainAnswer(given: Judgment, recommended: Judgment | undefined): Answer {
  const { problems, request } = given;
  const unless = (problem: ChainProblem, describe: (judgment: Judgment) => Text): Text =>
    problems.includes(problem) ? '' : describe(given);
  const persistence = problems.includes('slow_attempts') ? '' : unless('missed_outage', describePersistence);
  return {
    outcome: joinText([
      ...problems.map((problem) => PROBLEM_TEXTS[problem](given)),
      request.outage_ms === undefined ? '' : persistence,
      problems.length === 0 ? describeDelay(given) : '',
      describeWait(given),
      unless('multiplied_layers', describeLoad),
      request.outage_ms === undefined ? persistence : '',
      problems.includes('short_dedup_window') ? '' : unless('duplicates', describeDuplicates),
    ]),
    facts: [problems.length === 0 ? '' : describeRecommended(recommended), ...layerFacts(given)],
    remedy: problems.length === 0 ? undefined : remedyOf(given, recommended),
    conditions: [describeSafety(recommended), ...lostWriteNotes({ request }), ...layerConditions(given)],
    details: modelDetails(given),
  };
}

export function retryingNames({ layers }: Pick<Judgment, 'layers'>): string[] {
  return layers.filter(({ model }) => model.attempts > 1).map(({ name }) => name);
}

function faultsOf(outcomes: readonly ChainOutcome[]): string {
  return `the server ${formatList(
    outcomes.map(({ outage }) => FAULTS[outage.error] ?? ''),
    'or',
  )}`;
}

function worst(outcomes: readonly ChainOutcome[], figure: (outcome: ChainOutcome) => number): ChainOutcome {
  return outcomes.reduce((most, each) => (figure(each) > figure(most) ? each : most));
}

function namesOf({ layers }: Judgment, indices: readonly number[]): string {
  return formatList(indices.map((index) => layers[index]?.name ?? ''));
}

function describeMiss({ request, layers, missed }: Judgment): Text {
  const outcome = worst(missed, ({ successRate }) => -successRate);
  const { successRate, samples, failed } = outcome;
  const opening = `The chain ${successRate === 0 ? 'does not' : 'can fail to'} outlast an outage of ${formatTime(request.outage_ms ?? 0)}.`;
  const share = samples === 0 ? 'a call fails' : `${shareOf(1 - successRate, samples)} fail`;
  if (failed?.failure === undefined || failed.endMs === Infinity)
    return `${opening} If ${faultsOf([outcome])}, no timeout ends the call.`;
  const { cause, error } = failed.failure;
  const reason = {
    attempts:
      layers[0]?.model.attempts === 1 ? `gets ${listErrors([error])} and makes no retry` : 'runs out of attempts',
    deadline: 'reaches its deadline',
    unretried_error: `does not retry after ${listErrors([error])}`,
  }[cause];
  const time = failed.endMs === 0 ? 'at once' : `after ${formatTime(failed.endMs)}`;
  const detail = samples === 0 ? ` ${time},` : ',';
  const isPassedOn = cause === 'attempts' && layers[0]?.model.attempts === 1 && retryingNames({ layers }).length > 0;
  const why = isPassedOn
    ? `${layers[0]?.name} makes no retry once the layers behind it have given up or timed out`
    : `${layers[0]?.name} ${reason}`;
  return `${opening} If ${faultsOf([outcome])}, ${share}${detail} because ${why}.`;
}

function shareOf(fraction: number, samples: number): string {
  return `${fraction === 1 ? 'all' : `${Math.round(fraction * samples)} of`} ${formatNumber(samples)} simulated calls`;
}

/** Empty if the waits are not random, so that the outcomes are exact. */
function inSamples(passed: readonly ChainOutcome[]): string {
  const { samples, successRate } = worst(passed, (each) => each.samples - each.successRate);
  return samples === 0 ? '' : ` in ${shareOf(successRate, samples)}`;
}

/** For a chain without the problem `missed_outage`. */
function describePersistence(judgment: Judgment): Text {
  const { request, outcomes, missed } = judgment;
  if (request.outage_ms === undefined) return describeOutlasted(outcomes);
  const passed = passedOf(judgment);
  const named = request.outage_errors === undefined ? '' : ` when ${faultsOf(passed)}`;
  const isUncertain = passed.some(({ failed }) => failed !== undefined);
  return joinText([
    `The chain outlasts an outage of ${formatTime(request.outage_ms)}${inSamples(passed)}${missed.length > 0 ? `, unless ${faultsOf(missed)}` : named}.`,
    isUncertain ? 'With unlucky jitter, a call can still fail.' : '',
  ]);
}

/** The last attempt shows which outage a chain outlasts, unless a channel must reconnect first. */
function describeOutlasted(endless: readonly ChainOutcome[]): Text {
  const known = endless.filter(({ outage }) => outage.reconnection === undefined);
  const groups = Map.groupBy(known, ({ lastAwaitedMs: { min } }) =>
    min === 0 ? 'can fail in any outage' : `outlasts an outage of ${formatTime(min)}`,
  );
  return joinText([
    ...[...groups].map(([predicate, group]) => `The chain ${predicate} if ${faultsOf(group)}.`),
    known.length < endless.length ? text`To judge refused connections, set ${arg('outage_ms')}.` : '',
  ]);
}

function describeWait({ outcomes }: Judgment): Text {
  const hanging = outcomes.filter(({ durationMs }) => durationMs.max === Infinity);
  const ending = outcomes.filter((outcome) => !hanging.includes(outcome));
  if (ending.length === 0) return 'The user can wait forever.';
  const longestMs = Math.max(...ending.map(({ durationMs }) => durationMs.max));
  const wait = longestMs === 0 ? 'The user gets the error at once' : `The user waits up to ${formatTime(longestMs)}`;
  return `${wait}${hanging.length === 0 ? '' : `, or ${longestMs === 0 ? 'waits ' : ''}forever if ${faultsOf(hanging)}`}.`;
}

function describeDelay(judgment: Judgment): Text {
  const passed = passedOf(judgment);
  if (judgment.request.outage_ms === undefined || passed.length === 0) return '';
  return `A call resumes within ${longestDelay(passed)} after any outage up to that length.`;
}

function longestDelay(outcomes: readonly ChainOutcome[]): string {
  return formatTime(Math.max(...outcomes.map(({ recoveryDelayMs }) => recoveryDelayMs)));
}

function mostAttempts(outcomes: readonly ChainOutcome[]): number {
  return Math.max(...outcomes.map(({ attempts }) => attempts.max));
}

function describeLoad({ outcomes, endless }: Judgment): string {
  const [during, atMost] = [mostAttempts(outcomes), mostAttempts(endless)];
  const longer = atMost > during ? `, or ${atMost} in a longer outage` : '';
  return `One call causes up to ${plural(during, 'attempt')} at the server${longer}.`;
}

function describeMultiplication(judgment: Judgment): Text {
  const { retryingLayers } = worst(judgment.endless, (each) => each.retryingLayers.length);
  return `The retries of ${namesOf(judgment, retryingLayers)} multiply, which can overload the server. ${describeLoad(judgment)}`;
}

function describeAbandonment(judgment: Judgment): Text {
  const outcome = worst(judgment.endless, ({ abandoned }) => abandoned?.attempts ?? 0);
  const { layer = 0, attempts = 0 } = outcome.abandoned ?? {};
  return `The retries of ${namesOf(judgment, [layer])} continue after its caller has given up. If ${faultsOf([outcome])} for long enough, nobody waits for up to ${plural(attempts, 'attempt')} of a call.`;
}

function describeRepeat({ repeated }: Judgment): string {
  if (repeated === undefined) return '';
  const { error, lengthMs } = repeated.outage;
  const cause =
    lengthMs === 0
      ? 'the server is slower than a timeout'
      : `${faultsOf([repeated])}${error === 'connect_failure' ? ` for ${formatTime(lengthMs)}` : ''}`;
  return `If ${cause}, it receives the request up to ${repeated.executions} times.`;
}

function describeDuplicates(judgment: Judgment): Text {
  const { request, repeated, lastRepeatMs } = judgment;
  if (!needsKey(request)) return '';
  if (repeated === undefined) return 'No simulated failure makes the server receive the request twice.';
  const need =
    request.dedup_window_seconds === undefined
      ? 'The operation must therefore be idempotent, or have a key'
      : 'Every layer must therefore send the same idempotency key';
  const seconds = Math.ceil((lastRepeatMs + LATE_MS) / 1000);
  return `${describeRepeat(judgment)} ${need}. The key must be kept for ${seconds} s, and longer if errors are slow.`;
}

/** A longer timeout changes how long the user can wait, so the caller must know of it. */
function describeTimeouts(before: Judgment['layers'], { layers }: Judgment): Text {
  const changes = layers.flatMap(({ name, model }, index) => {
    const limitOf = ({ attemptTimeoutMs, deadlineMs }: Layer): number =>
      model.attempts === 1 ? Math.min(attemptTimeoutMs, deadlineMs) : deadlineMs;
    const limitMs = limitOf(model);
    const subject = `the ${model.attempts === 1 ? 'timeout' : 'deadline'} of ${name}`;
    if (limitMs <= limitOf(before[index]?.model ?? model)) return [];
    return [limitMs === Infinity ? `remove ${subject}` : `raise ${subject} to ${formatTime(limitMs)}`];
  });
  return changes.length === 0 ? '' : `They ${formatList(changes)}.`;
}

function describeNoSettings({ request, problems }: Judgment, setKey: Text): Text {
  if (problems.includes('slow_attempts')) return text`Raise the timeouts in ${arg('layers')} above that latency.`;
  if (!mayRepeat(request))
    return text`quorate found no layer that can both wait that long and tell a refused connection from a request that took effect. To retry more errors, ${setKey}.`;
  const window = request.dedup_window_seconds === undefined ? '' : text`, or raise ${arg('dedup_window_seconds')}`;
  return text`quorate found no layer that can do all the retries. Give one of the ${arg('layers')} an attempt timeout and a target that can wait${window}.`;
}

function remedyOf(given: Judgment, recommended: Judgment | undefined): Text {
  const { request, layers } = given;
  const key = text`set ${arg('idempotent', true)} if the operation is safe to repeat or has an idempotency key`;
  if (recommended === undefined) return text`No settings are returned. ${describeNoSettings(given, key)}`;
  const names = retryingNames(recommended);
  const advice = `${names.length === 0 ? 'Retry in no layer' : `Retry only in ${formatList(names)}`}, with the recommended settings for every layer.`;
  if (request.outage_ms === undefined) return joinText([advice, describeTimeouts(layers, recommended)]);
  const passed = passedOf(recommended);
  const isNarrowed =
    !mayRepeat(request) && request.outage_errors?.some((error) => error !== 'connect_failure') !== false;
  const exception = recommended.missed.length > 0 ? `, unless ${faultsOf(recommended.missed)}` : '';
  return joinText([
    advice,
    describeTimeouts(layers, recommended),
    `A call then resumes within ${longestDelay(passed)} after any outage up to that length${isNarrowed ? `, but only if ${faultsOf(passed)}` : exception}.`,
    isSlowedByHang(passed, request.outage_ms)
      ? 'A hang causes that delay: to shorten it, give the last layer an attempt timeout.'
      : '',
    isNarrowed ? text`To outlast the other errors, ${key}.` : '',
  ]);
}

function describeSafety(recommended: Judgment | undefined): string {
  const conditions = new Set(
    recommended?.layers.flatMap(({ configs }) => configs.flatMap(({ safeOnlyIf }) => safeOnlyIf)),
  );
  return conditions.size === 0 ? '' : `The returned settings are safe only if ${formatList([...conditions])}.`;
}

function isSlowedByHang(passed: readonly ChainOutcome[], outageMs: number): boolean {
  return passed.some(({ outage, recoveryDelayMs }) => outage.error === 'timeout' && recoveryDelayMs > outageMs);
}

function describeRecommended(recommended: Judgment | undefined): Text {
  if (recommended?.request.outage_ms === undefined) return '';
  const passed = passedOf(recommended);
  return `The recommended chain succeeds${inSamples(passed)} with up to ${plural(mostAttempts(passed), 'attempt')}, if ${faultsOf(passed)}.`;
}

function passedOf({ outcomes, missed }: Judgment): ChainOutcome[] {
  return outcomes.filter((outcome) => !missed.includes(outcome));
}
