/**
 * Generates CNCF Serverless Workflow 1.0 (https://serverlessworkflow.io): one HTTP call per activity. A `try` encloses
 * the call and all later tasks; its `catch` undoes the activity and re-raises the error, so that the previous activity
 * is undone next.
 *
 * A participant rejects a step with status 409 Conflict; every other error is retried. Retries get their own `try`,
 * because the language does not specify whether a `catch` with both `retry` and `do` runs its tasks before or after the
 * last attempt. The language has no maximum delay, so unlimited retries use a constant interval. Results are exported
 * to the context for later steps.
 */
import type { Activity, RetryRule } from '../plan.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnUncompensated } from './definition.ts';
import { type NameFormat, sanitizeNames } from './operation-names.ts';

const REJECTED_STATUS = 409;
/** Names must be valid DNS labels. */
const LABEL: NameFormat = { separator: '-', lengthMax: 63 };
const COMPENSATED = {
  type: 'https://serverlessworkflow.io/spec/1.0.0/errors/runtime',
  status: REJECTED_STATUS,
  title: 'Compensated',
  detail: 'A step was rejected or failed permanently; all earlier steps were undone.',
};

type Task = Readonly<Record<string, unknown>>;
/** Each object has a single field, which maps the task name to the task. */
type TaskList = readonly Readonly<Record<string, Task>>[];

export const SERVERLESS_WORKFLOW: DefinitionTarget = {
  name: 'serverless-workflow',
  title: 'CNCF Serverless Workflow',
  format: 'json',
  patterns: ORCHESTRATED,
  validatedBy: '@serverlessworkflow/sdk 1.0, with the schema of the language',
  emit: ({ name, activities }) => {
    const summary = `${CONTRACT} To reject a step, a participant responds with status ${REJECTED_STATUS}.`;
    const document = { dsl: '1.0.0', namespace: 'default', name, version: '1.0.0', summary };
    return `${JSON.stringify({ document, do: tasksFrom(activities, addressesOf(activities)) }, null, 2)}\n`;
  },
  warn: (plan) => [
    ...warnUncompensated(plan),
    'The language has no maximum delay, so steps that are retried until they succeed are retried at a constant interval.',
    'The URLs are placeholders derived from participant and action names; replace them with your own.',
  ],
};

type Addresses = (activity: Activity, action: string) => string;

function addressesOf(activities: readonly Activity[]): Addresses {
  const participants = [...new Set(activities.map(({ participant }) => participant))];
  const actions = [...new Set(activities.flatMap(({ action, compensation = action }) => [action, compensation]))];
  const [hosts, paths] = [participants, actions].map((names) => sanitizeNames(names, LABEL)) as [string[], string[]];
  return ({ participant }, action) =>
    `http://${hosts[participants.indexOf(participant)]?.toLowerCase()}/${paths[actions.indexOf(action)]}`;
}

function tasksFrom([activity, ...later]: readonly Activity[], addresses: Addresses): TaskList {
  if (activity === undefined) return [];
  const { name, action, compensation, retry, kind, idempotencyKey } = activity;
  const actionCall = call(activity, addresses(activity, action), idempotencyKey);
  const exported = { ...actionCall, export: { as: `\${ $context + { ${JSON.stringify(name)}: . } }` } };
  const tasks = [{ [name]: withRetry(name, exported, retry, kind !== 'retriable') }, ...tasksFrom(later, addresses)];
  if (compensation === undefined) return tasks;
  const undo = `undo ${name}`;
  const { maxAttempts: _, ...unlimited } = retry;
  const undoCall = call(activity, addresses(activity, compensation), undoKey(activity));
  const rollback = [
    { [undo]: withRetry(undo, undoCall, unlimited, false) },
    { [`${name} is undone`]: { raise: { error: COMPENSATED } } },
  ];
  return [{ [`${name} or undo`]: { try: tasks, catch: { do: rollback } } }];
}

function withRetry(name: string, task: Task, retry: RetryRule, mayReject: boolean): Task {
  return {
    try: [{ [`call for ${name}`]: task }],
    catch: {
      ...(mayReject ? { exceptWhen: `\${ $error.status == ${REJECTED_STATUS} }` } : {}),
      retry: retryPolicy(retry),
    },
  };
}

function call({ step, timeoutMs }: Activity, endpoint: string, idempotencyKey: string): Task {
  return {
    call: 'http',
    with: {
      method: 'post',
      endpoint,
      body: {
        transaction: `\${ $workflow.id }`,
        step: step.includes('${') ? `\${ ${JSON.stringify(step)} }` : step,
        idempotency_key: `\${ ${keyExpression(idempotencyKey)} }`,
        input: `\${ $workflow.input }`,
        results: `\${ $context }`,
      },
    },
    timeout: { after: { milliseconds: timeoutMs } },
  };
}

function retryPolicy({ maxAttempts, initialDelayMs, maxDelayMs }: RetryRule): Task {
  const delayMs = maxAttempts === undefined ? maxDelayMs : initialDelayMs;
  return {
    delay: { milliseconds: delayMs },
    backoff: maxAttempts === undefined ? { constant: {} } : { exponential: {} },
    ...(maxAttempts === undefined ? {} : { limit: { attempt: { count: maxAttempts } } }),
    jitter: { from: { milliseconds: 0 }, to: { milliseconds: delayMs } },
  };
}

/** A jq expression. jq string literals use JSON syntax. */
function keyExpression(key: string): string {
  return `$workflow.id + ${JSON.stringify(key.replace('{transaction}', ''))}`;
}
