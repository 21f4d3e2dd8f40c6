/** States what the execution of a chain assumes, above all the values that a layer omits. */

import { ATTEMPTS_MAX, mayHaveTakenEffect, withImpliedErrors } from '../../../src/engines/retry/policy.ts';
import type { WaitRange } from '../../../src/engines/retry/wait-range.ts';
import { minor, type Note, present } from '../../../src/kernel/answer.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import { arg, joinText, type Text, text } from '../../../src/kernel/text.ts';
import { hasOwnWaits } from '../behavior.ts';
import { backoffDefaults } from '../default-notes.ts';
import { listErrors } from '../overview.ts';
import { BACKOFF_ARGUMENTS } from '../request.ts';
import { formatTime, formatWaits } from '../time-format.ts';
import type { Judgment } from './judge.ts';
import type { ChainLayer } from './layers.ts';

export function layerConditions({ layers, endless }: Judgment): Text[] {
  const isAbandoned = (index: number): boolean => endless.some(({ abandoned }) => abandoned?.layer === index);
  return layers.flatMap((layer, index) =>
    present([
      hasOmittedWaits(layer) ? `Assumed: ${describeWaits(layer)}.` : undefined,
      omittedErrors(layer),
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

function omittedErrors({ name, given, model: { attempts, retriedErrors } }: ChainLayer): Text | undefined {
  if (attempts === 1) return undefined;
  if (given.retry_on !== undefined) {
    const named = withImpliedErrors(given.retry_on);
    const more = retriedErrors.filter((error) => mayHaveTakenEffect(error) && !named.includes(error));
    return joinText([
      more.length > 0
        ? `Assumed: ${name} cannot tell the errors apart, and also retries after ${listErrors(more)}. If yours can, omit its target.`
        : '',
      given.retry_statuses !== undefined && !retriedErrors.includes('connect_failure')
        ? `Assumed: ${name} retries only what is listed, and so no refused connection.`
        : '',
    ]);
  }
  const errors = retriedErrors.filter((error) => error !== 'connect_failure' || !retriedErrors.includes('unavailable'));
  return `Assumed: ${name} retries only after ${listErrors(errors)}.`;
}

function hasOmittedWaits(layer: ChainLayer): boolean {
  const { analysis } = layer;
  const hasWaits = waitsOf(layer).some(({ maxMs }) => maxMs > 0);
  return hasWaits && (!analysis.isGiven('initial_delay_ms') || backoffDefaults(analysis).length > 0);
}

function waitsOf({ model }: ChainLayer): WaitRange[] {
  return Array.from({ length: model.attempts - 1 }, (_, index) => model.wait(index + 1, Infinity));
}

function describeWaits(layer: ChainLayer): string {
  return `${layer.name} waits ${formatWaits(waitsOf(layer), layer.analysis.behavior.schedule.totalWaitMs.mean)}`;
}

/** The waits of the targets that do not follow the given backoff. */
export function layerFacts({ layers }: Judgment): Text[] {
  const hasOwnFormula = ({ analysis: { behavior, policy, isGiven } }: ChainLayer): boolean =>
    behavior.target !== undefined && BACKOFF_ARGUMENTS.some(isGiven) && hasOwnWaits(behavior.target, policy);
  return layers
    .filter((layer) => hasOwnFormula(layer) && !hasOmittedWaits(layer))
    .map((layer) => `With its own backoff formula, ${describeWaits(layer)}.`);
}

/** The given limits that the target does not follow. */
function deviations({ name, given, model, analysis: { behavior } }: ChainLayer): (Text | undefined)[] {
  const { target, isUnlimited } = behavior;
  const timeoutMs = Math.min(given.attempt_timeout_ms ?? Infinity, given.deadline_ms ?? Infinity);
  const timeout =
    model.attemptTimeoutMs === Infinity
      ? 'not applied, because it has no such setting'
      : `rounded to ${formatTime(model.attemptTimeoutMs)}`;
  return [
    isUnlimited
      ? `The attempts of ${name} are unlimited, but the simulation ends them after ${ATTEMPTS_MAX}.`
      : undefined,
    !isUnlimited && model.attempts !== given.max_attempts
      ? `With these settings, ${name} makes at most ${plural(model.attempts, 'attempt')}.`
      : undefined,
    given.attempt_timeout_ms !== undefined && Math.min(model.attemptTimeoutMs, model.deadlineMs) > timeoutMs
      ? `The attempt timeout of ${name} is ${timeout}.`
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
