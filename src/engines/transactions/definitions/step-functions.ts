/**
 * Generates AWS Step Functions in the Amazon States Language (https://states-language.net): a task per activity, and a
 * task per compensation that continues with the previous compensation.
 *
 * A task that fails or times out permanently may or may not have taken effect, so its own compensation runs first. The
 * pivot and later steps are retried until they succeed, except that the pivot may be rejected, which undoes all earlier
 * steps. Every task receives the execution input, with the output of earlier tasks under `results`.
 */
import type { Activity, RetryRule } from '../plan.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnUncompensated } from './definition.ts';
import { type NameFormat, nameOperations, type OperationNames, sanitizeNames } from './operation-names.ts';

/** The largest value that Step Functions accepts. */
const MAX_ATTEMPTS = 99_999_999;
const NAME_LENGTH_MAX = 80;
const FUNCTIONS: NameFormat = { separator: '-', lengthMax: 64 };
/**
 * An execution is limited to 25,000 events, and an attempt uses three. Delays of seconds would cover only hours of
 * outage; this delay covers weeks.
 */
const UNLIMITED_RETRY_DELAY_S = 600;
const COMPENSATED = 'Compensated';
/** The error that an action throws to reject its step; every other error is retried. */
const REJECTION_ERROR = 'Refused';

type State = Readonly<Record<string, unknown>>;

export const STEP_FUNCTIONS: DefinitionTarget = {
  name: 'step-functions',
  title: 'AWS Step Functions',
  format: 'json',
  patterns: ORCHESTRATED,
  validatedBy: 'asl-validator 4.0, plus language rules that it does not check',
  emit: ({ activities }) => {
    const functions = nameOperations(activities, FUNCTIONS);
    const states = activities.map((activity, index): [string, State] => [
      stateName(activity, index),
      actionState(activities, index, functions),
    ]);
    const undoStates = activities.flatMap((activity, index): [string, State][] =>
      activity.compensation === undefined
        ? []
        : [[undoName(activity, index), compensationState(activities, index, functions)]],
    );
    const failed: State = {
      Type: 'Fail',
      Error: COMPENSATED,
      Cause: 'A step was rejected or failed permanently; all earlier steps were undone.',
    };
    const mayFail = activities.some(({ kind }) => kind !== 'retriable');
    const machine = {
      Comment: `${CONTRACT} To reject a step, a function throws an error named ${REJECTION_ERROR}. Results of earlier steps are in input.results.`,
      StartAt: states[0]?.[0],
      States: Object.fromEntries([...states, ...undoStates.reverse(), ...(mayFail ? [[COMPENSATED, failed]] : [])]),
    };
    return `${JSON.stringify(machine, null, 2)}\n`;
  },
  warn: (plan) => [
    ...warnUncompensated(plan),
    ...nameOperations(plan.activities, FUNCTIONS).warnings,
    ...plan.activities
      .filter(({ kind }) => kind === 'pivot')
      .map(
        ({ name }) =>
          `${name} is retried until it succeeds or throws ${REJECTION_ERROR}, because after any other error its outcome is unknown.`,
      ),
    'Delays are rounded to seconds. For calls that are retried until they succeed they grow to minutes, because an execution has at most 25,000 events.',
  ],
};

function actionState(activities: readonly Activity[], index: number, functions: OperationNames): State {
  const activity = activities[index] as Activity;
  const names = activities.map(({ name }) => name);
  const next = activities[index + 1];
  const mayReject = activity.kind !== 'retriable';
  const isCompensatable = activity.kind === 'compensatable';
  const errors = isCompensatable ? ['States.ALL'] : [REJECTION_ERROR];
  return {
    ...task(functions.of(activity, activity.action), activity, activity.idempotencyKey),
    ResultSelector: { 'output.$': '$.Payload' },
    ResultPath: `$.results['${sanitizeNames(names, FUNCTIONS)[index]}']`,
    Retry: [...(mayReject ? [{ ErrorEquals: [REJECTION_ERROR], MaxAttempts: 0 }] : []), retrier(activity.retry)],
    ...(mayReject
      ? {
          Catch: [
            {
              ErrorEquals: errors,
              Next: undoFrom(activities, isCompensatable ? index : index - 1),
              ResultPath: '$.error',
            },
          ],
        }
      : {}),
    ...(next === undefined ? { End: true } : { Next: stateName(next, index + 1) }),
  };
}

function compensationState(activities: readonly Activity[], index: number, functions: OperationNames): State {
  const activity = activities[index] as Activity;
  const { maxAttempts: _, ...unlimited } = activity.retry;
  return {
    ...task(functions.of(activity, activity.compensation ?? ''), activity, undoKey(activity)),
    ResultPath: null,
    Retry: [retrier(unlimited)],
    Next: undoFrom(activities, index - 1),
  };
}

/** The undo state of the last activity up to `index` that has a compensation. */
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
 * `{}` is replaced with the execution name. Backslashes are substituted rather than escaped, because not every parser
 * of the language supports the escape.
 */
function keyFormat(key: string): string {
  return key
    .split('{transaction}')
    .map((text) => text.replaceAll('\\', '\u{ff3c}').replaceAll(/['{}]/g, String.raw`\$&`))
    .join('{}');
}

function retrier({ maxAttempts, initialDelayMs, maxDelayMs, multiplier }: RetryRule): State {
  const intervalSeconds = Math.max(1, Math.round(initialDelayMs / 1000));
  const longestSeconds = Math.max(
    Math.round(maxDelayMs / 1000),
    maxAttempts === undefined ? UNLIMITED_RETRY_DELAY_S : 0,
  );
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
  return truncateName(`${index + 1} ${name}`);
}

function undoName({ name }: Activity, index: number): string {
  return truncateName(`undo ${index + 1} ${name}`);
}

/** Truncates to one line without splitting a surrogate pair. */
function truncateName(name: string): string {
  return name
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ')
    .slice(0, NAME_LENGTH_MAX)
    .replace(/[\ud800-\udbff]$/, '');
}
