/**
 * Generates a Temporal workflow in TypeScript. An activity's compensation is pushed on a stack before the activity
 * runs, since an activity that fails or times out permanently may still have taken effect.
 *
 * Activities that cannot be rejected come after the `try`, so nothing is undone once the transaction is decided. These
 * activities and the pivot are non-cancellable, because an activity that is canceled while running may still succeed.
 *
 * The transaction ID includes the first run ID. A workflow ID may be reused after a failure, and participants would
 * then reject steps that they have undone, whereas a reset workflow must keep its ID to find its completed steps.
 */
import type { Activity, RetryRule } from '../plan.ts';
import type { StepKind } from '../step.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnUncompensated } from './definition.ts';
import { type NameFormat, nameOperations, type OperationNames } from './operation-names.ts';

/** The `type` of the ApplicationFailure that an activity throws to reject its step; every other error is retried. */
const REJECTION_ERROR = 'Refused';
const FUNCTIONS: NameFormat = { separator: '', lengthMax: 100 };

export const TEMPORAL: DefinitionTarget = {
  name: 'temporal',
  title: 'Temporal',
  format: 'typescript',
  patterns: ORCHESTRATED,
  validatedBy: 'Temporal 1.31 with its TypeScript SDK 1.27, under the faults in crash_matrix',
  emit: ({ name, activities }) => {
    const functions = nameOperations(activities, FUNCTIONS);
    const proxies = proxiesOf(activities);
    const calls = activities.map((activity) => statementsFor(activity, functions, proxies));
    const rejectableCount = activities.findLastIndex(({ kind }) => kind !== 'retriable') + 1;
    const before = calls.slice(0, rejectableCount).flat();
    const after = calls.slice(rejectableCount).flat();
    const hasCompensations = activities.some(({ compensation }) => compensation !== undefined);
    const usesCancellationScope = hasCompensations || activities.some(({ kind }) => kind !== 'compensatable');
    return `import { ${usesCancellationScope ? 'CancellationScope, ' : ''}proxyActivities, workflowInfo } from '@temporalio/workflow';

${interfaces(functions)}
${[...proxies].map(([options, proxy]) => `const ${proxy} = proxyActivities<Activities>(${options});\n`).join('')}
/**
 * Returns the results of the steps by name.${hasCompensations ? ' If it fails or is canceled, completed steps are undone; if it is terminated, they are not.' : ''}
 * Start it with workflowIdReusePolicy ALLOW_DUPLICATE_FAILED_ONLY: another run with the same id would repeat every step.
 */
export async function ${functionName(name)}(input: unknown): Promise<Call['results']> {
  const { workflowId, firstExecutionRunId } = workflowInfo();
  const transaction = \`\${workflowId}/\${firstExecutionRunId}\`;
  const results: Record<string, unknown> = {};
  const call = (step: string, idempotencyKey: string): Call => ({ transaction, step, idempotencyKey, input, results });
${hasCompensations ? withRollback(before) : indented(before, 2)}${indented(after, 2)}  return results;
}
`;
  },
  warn: (plan) => [...warnUncompensated(plan), ...nameOperations(plan.activities, FUNCTIONS).warnings],
};

function interfaces({ all }: OperationNames): string {
  return `/**
${CONTRACT.match(/.{1,110}(?: |$)/g)
  ?.map((line) => ` * ${line.trim()}\n`)
  .join('')} */
export interface Call {
  readonly transaction: string;
  readonly step: string;
  readonly idempotencyKey: string;
  /** The input of the workflow. */
  readonly input: unknown;
  /** Results of earlier steps, by name. */
  readonly results: Readonly<Record<string, unknown>>;
}

/**
 * Workers implement these. To reject a step, throw ApplicationFailure.nonRetryable('reason', '${REJECTION_ERROR}'). Compensations, confirmations and
 * steps after the decision cannot be rejected. If one fails permanently, fix the cause and reset the workflow to its first task: it then runs
 * the remaining steps, and no step takes effect twice.
 */
export interface Activities {
${all.map((name) => `  ${name}(call: Call): Promise<unknown>;\n`).join('')}}
`;
}

function withRollback(calls: readonly string[]): string {
  return `  const compensations: (() => Promise<unknown>)[] = [];
  try {
${indented(calls, 4)}  } catch (error) {
    await CancellationScope.nonCancellable(async () => {
      for (const compensate of compensations.reverse()) await compensate();
    });
    throw error;
  }
`;
}

function statementsFor(activity: Activity, functions: OperationNames, proxies: ReadonlyMap<string, string>): string[] {
  const { name, step, kind, action, compensation, idempotencyKey } = activity;
  const call = (options: string, operation: string, key: string): string =>
    `${proxies.get(options)}.${functions.of(activity, operation)}(call(${quoted(step)}, ${template(key)}))`;
  const actionCall = call(optionsOf(activity), action, idempotencyKey);
  const result = `results[${quoted(name)}] = await`;
  if (kind !== 'compensatable') return [`${result} CancellationScope.nonCancellable(() =>`, `  ${actionCall},`, ');'];
  if (compensation === undefined) return [`${result} ${actionCall};`];
  const undoCall = call(undoOptionsOf(activity), compensation, undoKey(activity));
  return [`compensations.push(() => ${undoCall});`, `${result} ${actionCall};`];
}

/** Proxy names by step kind: limited attempts, rejectable, and retried until success. */
const PROXIES: Readonly<Record<StepKind, string>> = {
  compensatable: 'limited',
  pivot: 'rejectable',
  retriable: 'persistent',
};

/** One proxy per distinct set of options. Maps the options to the proxy name. */
function proxiesOf(activities: readonly Activity[]): ReadonlyMap<string, string> {
  const proxies = new Map<string, string>();
  const add = (options: string, kind: StepKind): void => {
    if (proxies.has(options)) return;
    const sameKindCount = [...proxies.values()].filter((name) => name.startsWith(PROXIES[kind])).length;
    proxies.set(options, sameKindCount === 0 ? PROXIES[kind] : `${PROXIES[kind]}${sameKindCount + 1}`);
  };
  for (const activity of activities) {
    add(optionsOf(activity), activity.kind);
    if (activity.compensation !== undefined) add(undoOptionsOf(activity), 'retriable');
  }
  return proxies;
}

function optionsOf({ kind, timeoutMs, retry }: Activity): string {
  return optionsWith(timeoutMs, retry, kind !== 'retriable');
}

function undoOptionsOf({ timeoutMs, retry }: Activity): string {
  const { maxAttempts: _, ...unlimited } = retry;
  return optionsWith(timeoutMs, unlimited, false);
}

/** Times are in milliseconds. */
function optionsWith(timeoutMs: number, retry: RetryRule, mayReject: boolean): string {
  const { maxAttempts, initialDelayMs, maxDelayMs, multiplier } = retry;
  const policy = [
    ...(maxAttempts === undefined ? [] : [`maximumAttempts: ${maxAttempts}`]),
    `initialInterval: ${initialDelayMs}`,
    `maximumInterval: ${maxDelayMs}`,
    `backoffCoefficient: ${multiplier}`,
    ...(mayReject ? [`nonRetryableErrorTypes: ['${REJECTION_ERROR}']`] : []),
  ];
  return `{
  startToCloseTimeout: ${timeoutMs},
  retry: {
${policy.map((each) => `    ${each},\n`).join('')}  },
}`;
}

function quoted(text: string): string {
  return `'${escaped(text).replaceAll("'", String.raw`\'`)}'`;
}

function template(key: string): string {
  const text = escaped(key).replaceAll(/`|\$(?=\{)/g, String.raw`\$&`);
  return `\`${text.replace('{transaction}', () => `\${transaction}`)}\``;
}

/** Escaped as in JSON, except for double quotes. */
function escaped(text: string): string {
  return JSON.stringify(text).slice(1, -1).replaceAll(String.raw`\"`, '"');
}

/** Turns kebab-case into the name of a function. */
function functionName(name: string): string {
  return `run${name.replaceAll(/(?:^|[^a-z0-9]+)([a-z0-9]?)/gi, (_, first: string) => first.toUpperCase())}`;
}

function indented(lines: readonly string[], spaces: number): string {
  return lines.map((line) => `${' '.repeat(spaces)}${line}\n`).join('');
}
