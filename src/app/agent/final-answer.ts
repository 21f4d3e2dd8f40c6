/**
 * The model answers by calling `final_answer`, which gives the answer a fixed form. It is accepted if it has that form,
 * the runs that it cites exist, and `review_solution` finds no false claim in its design. Otherwise the model is told
 * why, and tries again.
 */
import * as z from 'zod';
import { type Failure, FailureError, fail, type Result } from '../../kernel/failure.ts';
import type { RunReader, ToolAnswer } from '../../runtime/registry/define-tool.ts';
import type { ObjectSchema } from '../../runtime/registry/json-schema.ts';
import { problemSchema } from '../../runtime/schemas/problem.ts';
import { proposedSolutionSchema } from '../../runtime/schemas/solution.ts';
import type { AgentTool } from './agent-tools.ts';
import type { ToolSpecification } from './backend.ts';
import type { ToolCall } from './conversation.ts';

export const FINAL_ANSWER = 'final_answer';

const designSchema = z.strictObject({
  problem: problemSchema.describe('The problem as you understood it.'),
  solution: proposedSolutionSchema
    .pick({
      protocol: true,
      claims: true,
      correctness_proof: true,
      failure_scenarios: true,
      performance_characteristics: true,
      configuration: true,
    })
    .describe('Your proposal. Put what it claims into claims: sentences are not checked.'),
});

/** The form of answers to people. An evaluation may ask for another, with fields that it can compare. */
export const answerForm = z.strictObject({
  answer: z.string().min(1).max(100_000).describe('The whole answer in Markdown, as the user reads it.'),
  design: designSchema.optional().describe('Required if you propose a design for a replicated system.'),
});

export type AnswerForm = z.ZodObject;

export function finalAnswerTool(form: AnswerForm): ToolSpecification {
  const { $schema: _dialect, ...inputSchema } = z.toJSONSchema(form, { io: 'input' });
  return {
    name: FINAL_ANSWER,
    description: 'Gives your answer and ends the conversation. The user sees nothing else that you write.',
    inputSchema: inputSchema as unknown as ObjectSchema,
  };
}

export interface Judges {
  readonly form: AnswerForm;
  readonly tools: readonly AgentTool[];
  readonly runs: RunReader;
  readonly signal: AbortSignal;
}

/** The answer, or why it was rejected. `earlier` are the calls before it. */
export async function judgeAnswer(
  input: unknown,
  earlier: readonly ToolCall[],
  judges: Judges,
): Promise<Result<ToolAnswer>> {
  try {
    const answer = checkForm(input, judges.form);
    await checkCitedRuns(JSON.stringify(answer), judges.runs);
    await checkDesign(answer, earlier, judges);
    return { ok: true, value: answer };
  } catch (error) {
    if (error instanceof FailureError) return { ok: false, failure: error.failure };
    throw error;
  }
}

function checkForm(input: unknown, form: AnswerForm): ToolAnswer {
  const parsed = form.safeParse(input);
  if (parsed.success) return parsed.data;
  return refuse({
    message: 'the answer does not have the required form',
    received: z.prettifyError(parsed.error).slice(0, 2_000),
    nextStep: `Fix these faults and call ${FINAL_ANSWER} again with the whole answer.`,
  });
}

/** A run id is 32 hexadecimal digits soon after the word `run`, as in `run_id`, `quorate://runs/` and prose. */
const CITED_RUN = /\brun.{0,12}?\b([0-9a-f]{32})\b/gi;

async function checkCitedRuns(text: string, runs: RunReader): Promise<void> {
  for (const [, id = ''] of text.matchAll(CITED_RUN)) await runs.describe(id);
}

async function checkDesign(
  { design }: ToolAnswer,
  earlier: readonly ToolCall[],
  { form, tools, signal }: Judges,
): Promise<void> {
  const review = tools.find(({ name }) => name === 'review_solution');
  if (review === undefined || !('design' in form.shape)) return;
  if (design === undefined) {
    const isSolved = earlier.some(({ name, outcome }) => name === 'solve_problem' && outcome.ok);
    if (!isSolved) return;
    refuse({
      message: 'the answer relies on a solution, but has no design to review',
      path: 'design',
      nextStep: `Call ${FINAL_ANSWER} again with your design: problem and solution.`,
    });
  }
  const outcome = await review.call(design, { signal });
  if (!outcome.ok) throw new FailureError(outcome.failure);
  if (outcome.value.verdict === 'violated') failOnClaims(outcome.value);
}

function failOnClaims({ violations }: ToolAnswer): never {
  const found = violations as readonly Readonly<Record<'path' | 'claim' | 'computed', string>>[];
  const lines = found.map(({ path, claim, computed }) => `design.solution.${path}: ${claim} → ${computed}`);
  return refuse({
    message: `the review found ${found.length === 1 ? 'a false claim' : `${found.length} false claims`}`,
    received: lines.join('\n').slice(0, 4_000),
    nextStep: `Correct them in the design and in the text, and call ${FINAL_ANSWER} again.`,
  });
}

function refuse(details: Omit<Failure, 'code'>): never {
  return fail('agent/answer_refused', details);
}
