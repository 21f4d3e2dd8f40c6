/**
 * CNCF Serverless Workflow 1.0 (https://serverlessworkflow.io): an HTTP call for each activity. A `try` encloses it and
 * all that follows; its `catch` undoes the activity and raises the error again, so that the one before is undone next.
 *
 * A participant refuses with status 409 Conflict; every other error is retried. Attempts have their own `try`, because
 * the language leaves open whether a `catch` with both runs its tasks before or after the last attempt. It has no
 * maximum delay, so unlimited retries come at even intervals. The context keeps what participants return, for those
 * after them.
 */
import type { Activity, RetryRule } from '../plan.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnOfLeftovers } from './definition.ts';
import { type Spelling, spellNames } from './operation-names.ts';

const REFUSED_STATUS = 409;
/** As a label of a host name. */
const LABEL: Spelling = { separator: '-', lengthMax: 63 };
const COMPENSATED = {
  type: 'https://serverlessworkflow.io/spec/1.0.0/errors/runtime',
  status: REFUSED_STATUS,
  title: 'Compensated',
  detail: 'A step was refused or failed permanently; all earlier steps were undone.',
};

type Task = Readonly<Record<string, unknown>>;
/** Each object has a single member, the task under its name. */
type TaskList = readonly Readonly<Record<string, Task>>[];

export const SERVERLESS_WORKFLOW: DefinitionTarget = {
  name: 'serverless-workflow',
  title: 'CNCF Serverless Workflow',
  format: 'json',
  patterns: ORCHESTRATED,
  validatedBy: '@serverlessworkflow/sdk 1.0, with the schema of the language',
  emit: ({ name, activities }) => {
    const summary = `${CONTRACT} To refuse a step, a participant answers with status ${REFUSED_STATUS}.`;
    const document = { dsl: '1.0.0', namespace: 'default', name, version: '1.0.0', summary };
    return `${JSON.stringify({ document, do: tasksFrom(activities, addressesOf(activities)) }, null, 2)}\n`;
  },
  warn: (plan) => [
    ...warnOfLeftovers(plan),
    'The language has no maximum delay, so steps that are retried until they succeed are retried at even intervals.',
    'The URLs are made up from the names of participants and actions; replace them with yours.',
  ],
};

type Addresses = (activity: Activity, action: string) => string;

function addressesOf(activities: readonly Activity[]): Addresses {
  const participants = [...new Set(activities.map(({ participant }) => participant))];
  const actions = [...new Set(activities.flatMap(({ action, compensation = action }) => [action, compensation]))];
  const [hosts, paths] = [participants, actions].map((names) => spellNames(names, LABEL)) as [string[], string[]];
  return ({ participant }, action) =>
    `http://${hosts[participants.indexOf(participant)]?.toLowerCase()}/${paths[actions.indexOf(action)]}`;
}

function tasksFrom([activity, ...later]: readonly Activity[], addresses: Addresses): TaskList {
  if (activity === undefined) return [];
  const { name, action, compensation, retry, kind, idempotencyKey } = activity;
  const doing = call(activity, addresses(activity, action), idempotencyKey);
  const kept = { ...doing, export: { as: `\${ $context + { ${JSON.stringify(name)}: . } }` } };
  const tasks = [{ [name]: repeated(name, kept, retry, kind !== 'retriable') }, ...tasksFrom(later, addresses)];
  if (compensation === undefined) return tasks;
  const undo = `undo ${name}`;
  const { maxAttempts: _, ...untilDone } = retry;
  const undoing = call(activity, addresses(activity, compensation), undoKey(activity));
  const way = [
    { [undo]: repeated(undo, undoing, untilDone, false) },
    { [`${name} is undone`]: { raise: { error: COMPENSATED } } },
  ];
  return [{ [`${name} or undo`]: { try: tasks, catch: { do: way } } }];
}

function repeated(name: string, task: Task, retry: RetryRule, mayRefuse: boolean): Task {
  return {
    try: [{ [`call for ${name}`]: task }],
    catch: {
      ...(mayRefuse ? { exceptWhen: `\${ $error.status == ${REFUSED_STATUS} }` } : {}),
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

/** In jq, whose strings are written like those of JSON. */
function keyExpression(key: string): string {
  return `$workflow.id + ${JSON.stringify(key.replace('{transaction}', ''))}`;
}
