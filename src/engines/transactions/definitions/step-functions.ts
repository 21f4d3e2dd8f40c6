/**
 * AWS Step Functions, in the Amazon States Language (https://states-language.net): a task for each activity, and one
 * for each compensation, which leads to the compensation before it.
 *
 * A task that fails or times out permanently may or may not have taken effect, so its own compensation runs first. The
 * pivot and what follows it are repeated until they succeed, except that the pivot may refuse: then everything before
 * it is undone. Every task gets the input of the execution, with the output of earlier tasks under `results`.
 */
import type { Activity, RetryRule } from '../plan.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnOfLeftovers } from './definition.ts';
import { nameOperations, type OperationNames, type Spelling, spellNames } from './operation-names.ts';

/** The largest value that Step Functions accepts. */
const MAX_ATTEMPTS = 99_999_999;
const NAME_LENGTH_MAX = 80;
const FUNCTIONS: Spelling = { separator: '-', lengthMax: 64 };
/**
 * An execution ends after 25,000 events, and an attempt takes three: delays of seconds would cover hours of outage,
 * these cover weeks.
 */
const ENDLESS_DELAY_MIN_S = 600;
const COMPENSATED = 'Compensated';
/** The error that an action throws to refuse; every other error is retried. */
const REFUSED = 'Refused';

type State = Readonly<Record<string, unknown>>;

export const STEP_FUNCTIONS: DefinitionTarget = {
  name: 'step-functions',
  title: 'AWS Step Functions',
  format: 'json',
  patterns: ORCHESTRATED,
  validatedBy: 'asl-validator 4.0 and the rules of the language that it lacks',
  emit: ({ activities }) => {
    const functions = nameOperations(activities, FUNCTIONS);
    const states = activities.map((activity, index): [string, State] => [
      stateName(activity, index),
      forward(activities, index, functions),
    ]);
    const undoing = activities.flatMap((activity, index): [string, State][] =>
      activity.compensation === undefined ? [] : [[undoName(activity, index), backward(activities, index, functions)]],
    );
    const failed: State = {
      Type: 'Fail',
      Error: COMPENSATED,
      Cause: 'A step was refused or failed permanently; all earlier steps were undone.',
    };
    const mayFail = activities.some(({ kind }) => kind !== 'retriable');
    const machine = {
      Comment: `${CONTRACT} To refuse a step, a function throws an error named ${REFUSED}. Results of earlier steps are in input.results.`,
      StartAt: states[0]?.[0],
      States: Object.fromEntries([...states, ...undoing.reverse(), ...(mayFail ? [[COMPENSATED, failed]] : [])]),
    };
    return `${JSON.stringify(machine, null, 2)}\n`;
  },
  warn: (plan) => [
    ...warnOfLeftovers(plan),
    ...nameOperations(plan.activities, FUNCTIONS).surprises,
    ...plan.activities
      .filter(({ kind }) => kind === 'pivot')
      .map(
        ({ name }) =>
          `${name} is repeated until it succeeds or throws ${REFUSED}: after any other error, nobody knows whether it was done.`,
      ),
    'Delays are whole seconds. For calls that are retried until they succeed they grow to minutes, because an execution has at most 25,000 events.',
  ],
};

function forward(activities: readonly Activity[], index: number, functions: OperationNames): State {
  const activity = activities[index] as Activity;
  const names = activities.map(({ name }) => name);
  const next = activities[index + 1];
  const mayRefuse = activity.kind !== 'retriable';
  const isUndone = activity.kind === 'compensatable';
  const errors = isUndone ? ['States.ALL'] : [REFUSED];
  return {
    ...task(functions.of(activity, activity.action), activity, activity.idempotencyKey),
    ResultSelector: { 'output.$': '$.Payload' },
    ResultPath: `$.results['${spellNames(names, FUNCTIONS)[index]}']`,
    Retry: [...(mayRefuse ? [{ ErrorEquals: [REFUSED], MaxAttempts: 0 }] : []), retrier(activity.retry)],
    ...(mayRefuse
      ? {
          Catch: [
            { ErrorEquals: errors, Next: undoFrom(activities, isUndone ? index : index - 1), ResultPath: '$.error' },
          ],
        }
      : {}),
    ...(next === undefined ? { End: true } : { Next: stateName(next, index + 1) }),
  };
}

function backward(activities: readonly Activity[], index: number, functions: OperationNames): State {
  const activity = activities[index] as Activity;
  const { maxAttempts: _, ...untilDone } = activity.retry;
  return {
    ...task(functions.of(activity, activity.compensation ?? ''), activity, undoKey(activity)),
    ResultPath: null,
    Retry: [retrier(untilDone)],
    Next: undoFrom(activities, index - 1),
  };
}

/** The compensation of the last activity up to `index` that has one. */
function undoFrom(activities: readonly Activity[], index: number): string {
  const last = activities.findLastIndex(({ compensation }, at) => at <= index && compensation !== undefined);
  const activity = activities[last];
  return activity === undefined ? COMPENSATED : undoName(activity, last);
}

function task(functionName: string, { step, timeoutMs }: Activity, idempotencyKey: string): State {
  return {
    Type: 'Task',
    Resource: 'arn:aws:states:::lambda:invoke',
    Parameters: {
      FunctionName: functionName,
      Payload: {
        'transaction.$': '$$.Execution.Name',
        step,
        'idempotency_key.$': `States.Format('${keyFormat(idempotencyKey)}', $$.Execution.Name)`,
        'input.$': '$',
      },
    },
    TimeoutSeconds: Math.max(1, Math.ceil(timeoutMs / 1000)),
  };
}

/**
 * `{}` stands for the name of the execution. Backslashes could be escaped too, but not every parser of the language
 * supports it.
 */
function keyFormat(key: string): string {
  return key
    .split('{transaction}')
    .map((text) => text.replaceAll('\\', '\u{ff3c}').replaceAll(/['{}]/g, String.raw`\$&`))
    .join('{}');
}

function retrier({ maxAttempts, initialDelayMs, maxDelayMs, multiplier }: RetryRule): State {
  const intervalSeconds = Math.max(1, Math.round(initialDelayMs / 1000));
  const longestSeconds = Math.max(Math.round(maxDelayMs / 1000), maxAttempts === undefined ? ENDLESS_DELAY_MIN_S : 0);
  return {
    ErrorEquals: ['States.ALL'],
    IntervalSeconds: intervalSeconds,
    MaxDelaySeconds: Math.max(intervalSeconds + 1, longestSeconds),
    BackoffRate: multiplier,
    MaxAttempts: maxAttempts === undefined ? MAX_ATTEMPTS : maxAttempts - 1,
    JitterStrategy: 'FULL',
  };
}

/** Numbered, since names of states must be unique and short. */
function stateName({ name }: Activity, index: number): string {
  return shortened(`${index + 1} ${name}`);
}

function undoName({ name }: Activity, index: number): string {
  return shortened(`undo ${index + 1} ${name}`);
}

/** On one line, and without splitting the last character. */
function shortened(name: string): string {
  return name
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ')
    .slice(0, NAME_LENGTH_MAX)
    .replace(/[\ud800-\udbff]$/, '');
}
