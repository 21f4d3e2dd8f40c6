/** States what the execution of a chain assumes, above all the values that a layer omits. */

import { ATTEMPTS_MAX } from '../../../src/engines/retry/policy.ts';
import { minor, type Note, present } from '../../../src/kernel/answer.ts';
import { formatList } from '../../../src/kernel/format.ts';
import { arg, listText, type Text, text } from '../../../src/kernel/text.ts';
import { hasOwnWaits } from '../behavior.ts';
import { backoffDefaults } from '../default-notes.ts';
import { listErrors } from '../overview.ts';
import { BACKOFF_ARGUMENTS } from '../request.ts';
import { formatTime } from '../time-format.ts';
import type { Judgment } from './judge.ts';
import type { ChainLayer } from './layers.ts';

export function layerConditions({ layers, endless }: Judgment): Text[] {
  const isAbandoned = (index: number): boolean => endless.some(({ abandoned }) => abandoned?.layer === index);
  return layers.flatMap((layer, index) =>
    present([
      ...omittedValues(layer),
      ...deviations(layer),
      layer.proxy?.premise && `Assumed for ${layer.name}: ${layer.proxy.premise}.`,
      isAbandoned(index) && layer.given.cancellable === undefined
        ? text`Assumed: ${layer.name} does not stop when its caller disconnects. If it does, set ${arg(`layers[${index}].cancellable`, true)}.`
        : undefined,
      index > 0 && layer.proxy === undefined && layer.given.error_status === undefined
        ? text`Assumed: ${layer.name} passes its error on, like a library. For a service, set ${arg(`layers[${index}].error_status`)}.`
        : undefined,
    ]),
  );
}

function omittedValues({ name, given, model, analysis }: ChainLayer): (Text | undefined)[] {
  if (model.attempts === 1) return [];
  const defaults = backoffDefaults(analysis);
  const errors = model.retriedErrors.filter(
    (error) => error !== 'connect_failure' || !model.retriedErrors.includes('unavailable'),
  );
  return [
    defaults.length === 0 ? undefined : text`Assumed: ${name} waits with quorate’s default ${listText(defaults)}.`,
    given.retry_on === undefined ? `Assumed: ${name} retries only after ${listErrors(errors)}.` : undefined,
  ];
}

/** The given values that the target does not follow. */
function deviations({ name, given, model, analysis: { behavior, policy, isGiven } }: ChainLayer): (Text | undefined)[] {
  const { target, isUnlimited } = behavior;
  const hasOtherWaits = target !== undefined && BACKOFF_ARGUMENTS.some(isGiven) && hasOwnWaits(target, policy);
  const timeoutMs = Math.min(given.attempt_timeout_ms ?? Infinity, given.deadline_ms ?? Infinity);
  const last = model.wait(Math.max(1, model.attempts - 1), Infinity);
  return [
    isUnlimited
      ? `The attempts of ${name} are unlimited, but the simulation ends them after ${ATTEMPTS_MAX}.`
      : undefined,
    !isUnlimited && model.attempts !== given.max_attempts
      ? `With these settings, ${name} makes at most ${model.attempts} of the attempts.`
      : undefined,
    hasOtherWaits
      ? `The backoff of ${name} follows its own formula, with a last wait of ${[...new Set([last.minMs, last.maxMs].map(formatTime))].join(' to ')}.`
      : undefined,
    given.attempt_timeout_ms !== undefined && Math.min(model.attemptTimeoutMs, model.deadlineMs) > timeoutMs
      ? `The attempt timeout of ${name} is ${model.attemptTimeoutMs === Infinity ? 'not applied, because it has no such setting' : `rounded to ${formatTime(model.attemptTimeoutMs)}`}.`
      : undefined,
    ...(model.attempts === 1 ? [] : (target?.attemptConditions ?? [])),
    target?.redelivery && `Not simulated: with ${name}, ${target.redelivery.cause}.`,
  ];
}

export function modelDetails({ request, layers, outcomes }: Judgment): Note[] {
  const latency =
    request.latency_ms === undefined ? 'no time' : `the p99 latency of ${formatTime(request.latency_ms[1] ?? 0)}`;
  const budgeted = layers.filter(({ analysis }) => analysis.behavior.target?.hasRetryBudget).map(({ name }) => name);
  return present([
    `The call starts with the outage. An error returns at once, a hang never ends, and a success takes ${latency}.`,
    outcomes.some(({ samples }) => samples > 0)
      ? minor('The ranges cover the shortest waits, the longest waits, and random ones.')
      : undefined,
    minor('One call is simulated at a time, without circuit breakers, health checks or Retry-After.'),
    budgeted.length === 0
      ? undefined
      : `The retry budget of ${formatList(budgeted)} ends the retries sooner if many calls meet the outage.`,
    ...layers.flatMap(({ proxy }) => (proxy === undefined ? [] : [`${proxy.source.text} Source: ${proxy.source.url}`])),
  ]);
}
