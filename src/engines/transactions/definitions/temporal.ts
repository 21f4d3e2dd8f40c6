/**
 * Temporal, a workflow in TypeScript: the compensation of an activity goes on a stack before the activity runs, since
 * one that fails or times out permanently may still have taken effect.
 *
 * Activities that can no longer be refused come after the `try`, so nothing is undone once the transaction is decided.
 * They and the pivot cannot be cancelled: an activity that is cancelled while it runs may still succeed.
 *
 * The transaction id contains the first run id. A workflow id may be reused after a failure, when participants would
 * refuse steps that they have undone, while a workflow that is reset must find what it has done.
 */
import type { Activity, RetryRule } from '../plan.ts';
import type { StepKind } from '../step.ts';
import { CONTRACT, type DefinitionTarget, ORCHESTRATED, undoKey, warnOfLeftovers } from './definition.ts';
import { nameOperations, type OperationNames, type Spelling } from './operation-names.ts';

/** The `type` of the ApplicationFailure that an activity throws to refuse; every other error is retried. */
const REFUSED = 'Refused';
const FUNCTIONS: Spelling = { separator: '', lengthMax: 100 };

export const TEMPORAL: DefinitionTarget = {
  name: 'temporal',
  title: 'Temporal',
  format: 'typescript',
  patterns: ORCHESTRATED,
  validatedBy: 'Temporal 1.31 with its TypeScript SDK 1.27, through the faults of crash_matrix',
  emit: ({ name, activities }) => {
    const functions = nameOperations(activities, FUNCTIONS);
    const proxies = proxiesOf(activities);
    const calls = activities.map((activity) => forward(activity, functions, proxies));
    const refusable = activities.findLastIndex(({ kind }) => kind !== 'retriable') + 1;
    const before = calls.slice(0, refusable).flat();
    const after = calls.slice(refusable).flat();
    const isUndone = activities.some(({ compensation }) => compensation !== undefined);
    const isScoped = isUndone || activities.some(({ kind }) => kind !== 'compensatable');
    return `import { ${isScoped ? 'CancellationScope, ' : ''}proxyActivities, workflowInfo } from '@temporalio/workflow';

${interfaces(functions)}
${[...proxies].map(([options, proxy]) => `const ${proxy} = proxyActivities<Activities>(${options});\n`).join('')}
/**
 * Returns the results of the steps by name.${isUndone ? ' If it fails or is cancelled, completed steps are undone; if it is terminated, they are not.' : ''}
 * Start it with workflowIdReusePolicy ALLOW_DUPLICATE_FAILED_ONLY: another run with the same id would do everything again.
 */
export async function ${functionName(name)}(input: unknown): Promise<Call['results']> {
  const { workflowId, firstExecutionRunId } = workflowInfo();
  const transaction = \`\${workflowId}/\${firstExecutionRunId}\`;
  const results: Record<string, unknown> = {};
  const call = (step: string, idempotencyKey: string): Call => ({ transaction, step, idempotencyKey, input, results });
${isUndone ? undoing(before) : indented(before, 2)}${indented(after, 2)}  return results;
}
`;
  },
  warn: (plan) => [...warnOfLeftovers(plan), ...nameOperations(plan.activities, FUNCTIONS).surprises],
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
 * Workers implement these. To refuse a step, throw ApplicationFailure.nonRetryable('why', '${REFUSED}'). Compensations, confirmations and
 * steps after the decision cannot be refused. If one fails permanently, fix the cause and reset the workflow to its first task: it then does
 * the rest, and nothing twice.
 */
export interface Activities {
${all.map((name) => `  ${name}(call: Call): Promise<unknown>;\n`).join('')}}
`;
}

function undoing(calls: readonly string[]): string {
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

function forward(activity: Activity, functions: OperationNames, proxies: ReadonlyMap<string, string>): string[] {
  const { name, step, kind, action, compensation, idempotencyKey } = activity;
  const call = (options: string, of: string, key: string): string =>
    `${proxies.get(options)}.${functions.of(activity, of)}(call(${quoted(step)}, ${template(key)}))`;
  const doing = call(optionsOf(activity), action, idempotencyKey);
  const result = `results[${quoted(name)}] = await`;
  if (kind !== 'compensatable') return [`${result} CancellationScope.nonCancellable(() =>`, `  ${doing},`, ');'];
  if (compensation === undefined) return [`${result} ${doing};`];
  const undoing = call(undoOptionsOf(activity), compensation, undoKey(activity));
  return [`compensations.push(() => ${undoing});`, `${result} ${doing};`];
}

/**
 * Names of the proxies: for activities with limited attempts, for those that may refuse, and for those retried until
 * they succeed.
 */
const PROXIES: Readonly<Record<StepKind, string>> = {
  compensatable: 'limited',
  pivot: 'refusable',
  retriable: 'persistent',
};

/** One for each set of options, by which they are keyed. */
function proxiesOf(activities: readonly Activity[]): ReadonlyMap<string, string> {
  const proxies = new Map<string, string>();
  const add = (options: string, kind: StepKind): void => {
    if (proxies.has(options)) return;
    const alike = [...proxies.values()].filter((name) => name.startsWith(PROXIES[kind])).length;
    proxies.set(options, alike === 0 ? PROXIES[kind] : `${PROXIES[kind]}${alike + 1}`);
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
  const { maxAttempts: _, ...untilDone } = retry;
  return optionsWith(timeoutMs, untilDone, false);
}

/** Times are in milliseconds. */
function optionsWith(timeoutMs: number, retry: RetryRule, mayRefuse: boolean): string {
  const { maxAttempts, initialDelayMs, maxDelayMs, multiplier } = retry;
  const policy = [
    ...(maxAttempts === undefined ? [] : [`maximumAttempts: ${maxAttempts}`]),
    `initialInterval: ${initialDelayMs}`,
    `maximumInterval: ${maxDelayMs}`,
    `backoffCoefficient: ${multiplier}`,
    ...(mayRefuse ? [`nonRetryableErrorTypes: ['${REFUSED}']`] : []),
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

function indented(lines: readonly string[], by: number): string {
  return lines.map((line) => `${' '.repeat(by)}${line}\n`).join('');
}
