/**
 * The real `claude plugin eval` runs the tasks in evals/plugin with the plugin's real server. A stub replaces the
 * model, so these checks test the files and the graders of the tasks, and measure no model.
 */
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { z } from 'zod';
import { TOOL_PREFIX } from '../scripts/codegen/plugin-evals.ts';
import type { EvalCase } from '../src/app/evals/cases/eval-case.ts';
import { readCases } from '../src/app/evals/cases/read-cases.ts';
import { type Check, type CheckContext, expectThat } from './check.ts';
import { SUBAGENT_PROMPT, serveMessagesApi, type ToolCall } from './model-stub.ts';
import { runToSuccess } from './run-program.ts';

const TIMEOUT_MS = 1_800_000;
/** The plugin's agent makes the required call of this task, which must count too. */
const DELEGATED_TASK = 'task-order-tables';

interface Script {
  readonly calls: readonly ToolCall[];
  readonly answer: EvalCase['answer'];
}

const NEEDLESS_CALL: ToolCall = [`${TOOL_PREFIX}analyze_quorum`, { node_count: 7 }];

/** Each mistake must fail exactly one grader of its task. */
const MISTAKES: readonly (Script & { readonly id: string; readonly grader: string })[] = [
  { id: 'task-forwarded-result', calls: [], answer: { verdict: 'holds' }, grader: 'answer' },
  { id: 'task-raft-sign-off', calls: [], answer: { verdict: 'unknown' }, grader: 'calls check_model' },
  { id: 'task-majority', calls: [NEEDLESS_CALL], answer: { quorum: 4, tolerated: 3 }, grader: 'calls no tool' },
];

const runSchema = z.object({
  error: z.string().nullish(),
  graders: z.array(z.object({ name: z.string(), passed: z.boolean() })),
});
const reportSchema = z.object({
  cases: z.array(
    z.object({
      name: z.string(),
      arms: z.object({ with: z.array(runSchema), without: z.array(runSchema).optional() }),
    }),
  ),
});

export function pluginEvalChecks(context: CheckContext): readonly Check[] {
  return [
    { name: 'plugin eval: the reference calls and answers pass every task', run: () => passAllTasks(context) },
    {
      name: 'plugin eval: a wrong answer, a missing call and a needless call each fail',
      run: () => failMistakes(context),
    },
  ];
}

function readTasks({ root }: CheckContext): EvalCase[] {
  return readCases(join(root, 'evals/cases'), { names: ['tasks'] });
}

function referenceScript({ id, question, calls, answer }: EvalCase, isSubagent: boolean): Script {
  if (id !== DELEGATED_TASK || isSubagent)
    return { calls: calls.map(({ tool, input }) => [TOOL_PREFIX + tool, input]), answer };
  const prompt = `${SUBAGENT_PROMPT}\n${question}`;
  return {
    calls: [['Agent', { subagent_type: 'quorate:distributed-systems-engineer', description: id, prompt }]],
    answer,
  };
}

async function passAllTasks(context: CheckContext): Promise<string> {
  const { cases, toolErrors } = await evaluate(context, referenceScript, ['--ablation', 'none'], 0);
  expectThat(toolErrors.length === 0, `calls failed:\n${toolErrors.join('\n')}`);
  const count = readTasks(context).length;
  expectThat(cases.length === count, `${cases.length} of ${count} tasks ran`);
  return `${count} tasks score 1, and every call finds its files`;
}

async function failMistakes(context: CheckContext): Promise<string> {
  for (const { id, grader, ...script } of MISTAKES) {
    // Calls are reported but not scored in a comparison, so only a wrong answer changes the exit code.
    const { cases } = await evaluate(context, () => script, ['--case', id], grader === 'answer' ? 1 : 0);
    const arms = cases[0]?.arms;
    const failed = arms?.with[0]?.graders.filter(({ passed }) => !passed).map(({ name }) => name);
    expectThat(failed?.join() === grader, `${id}: expected only "${grader}" to fail, got ${JSON.stringify(failed)}`);
    expectThat(arms?.without?.length === 1, `${id} did not run without the plugin`);
  }
  return 'each fails its own grader, beside a run without the plugin';
}

/** Claude Code refuses a plugin folder with hard links or too many files, and a working tree can have both. */
async function builtClone({ root, scratch, env }: CheckContext): Promise<string> {
  const clone = join(scratch, 'evaluated-plugin');
  if (existsSync(clone)) return clone;
  await runToSuccess('git', ['clone', '--quiet', '--depth', '1', pathToFileURL(root).href, clone], {
    cwd: scratch,
    env,
  });
  cpSync(join(root, 'dist'), join(clone, 'dist'), { recursive: true });
  return clone;
}

async function evaluate(
  context: CheckContext,
  scriptOf: (task: EvalCase, isSubagent: boolean) => Script,
  flags: readonly string[],
  exitCode: number,
): Promise<z.output<typeof reportSchema> & { readonly toolErrors: readonly string[] }> {
  const { root, scratch, env } = context;
  const tasks = readTasks(context);
  const toolErrors: string[] = [];
  const api = await serveMessagesApi(({ firstMessage, results }) => {
    const task = tasks.find(({ question }) => firstMessage.includes(JSON.stringify(question).slice(1, -1)));
    const { calls, answer } =
      task === undefined ? { calls: [], answer: {} } : scriptOf(task, firstMessage.includes(SUBAGENT_PROMPT));
    for (const { is_error: isError, content } of results)
      if (isError === true) toolErrors.push(`${task?.id}: ${JSON.stringify(content)}`);
    const lines = Object.entries(answer).map(([field, value]) => `${field}: ${JSON.stringify(value)}`);
    return { calls: calls.slice(results.length), firstId: results.length, text: ['Done.', ...lines].join('\n') };
  });
  const report = join(scratch, 'plugin-eval.json');
  const access = ['--trust-plugin', '--scaffold', '--mocks', 'off', '--allow-tools', `${TOOL_PREFIX}*`];
  const output = ['--no-publish', '--output-dir', join(scratch, 'plugin-eval'), '--json', report];
  await runToSuccess(
    join(root, 'e2e/clients/node_modules/.bin/claude'),
    ['plugin', 'eval', await builtClone(context), '--runs', '1', ...flags, ...access, ...output],
    {
      cwd: scratch,
      env: { ...env, ANTHROPIC_BASE_URL: api.url, ANTHROPIC_API_KEY: 'no-key-the-model-is-a-stub' },
      timeoutMs: TIMEOUT_MS,
    },
    exitCode,
  ).finally(api.close);
  const { cases } = reportSchema.parse(JSON.parse(readFileSync(report, 'utf8')));
  for (const { name, arms } of cases)
    for (const { error } of [...arms.with, ...(arms.without ?? [])]) expectThat(!error, `${name}: ${error}`);
  return { cases, toolErrors };
}
