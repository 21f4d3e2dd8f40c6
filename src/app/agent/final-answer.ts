/**
 * The model answers by calling `final_answer`, which enforces a schema. The answer is accepted if it matches the
 * schema, its cited runs exist, and `review_solution` finds no false claim in its design. Otherwise the model gets the
 * reason and tries again.
 */
import * as z from 'zod';
import { type Failure, FailureError, fail, type Result } from '../../kernel/failure.ts';
import type { RunReader, ToolResult } from '../../runtime/registry/define-tool.ts';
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
    .describe('Your proposal. State its claims in claims; prose is not checked.'),
});

/** The schema of user-facing answers. An evaluation may use another schema, with fields that it can compare. */
export const defaultAnswerSchema = z.strictObject({
  answer: z.string().min(1).max(100_000).describe('The whole answer in Markdown, as the user reads it.'),
  design: designSchema.optional().describe('Required if you propose a design for a replicated system.'),
});

export type AnswerSchema = z.ZodObject;

export function finalAnswerTool(form: AnswerSchema): ToolSpecification {
  const { $schema: _dialect, ...inputSchema } = z.toJSONSchema(form, {
    io: 'input',
    // llama.cpp unrolls these bounds, and then rejects the grammar of all tools. `checkSchema` enforces them.
    override: ({ jsonSchema }) => {
      delete jsonSchema.maxLength;
      delete jsonSchema.maxItems;
    },
  });
  return {
    name: FINAL_ANSWER,
    description: 'Gives your answer and ends the conversation. The user sees nothing else that you write.',
    inputSchema: inputSchema as unknown as ObjectSchema,
  };
}

export interface ValidationContext {
  readonly form: AnswerSchema;
  readonly tools: readonly AgentTool[];
  readonly runs: RunReader;
  readonly signal: AbortSignal;
}

/** Returns the answer, or the reason why it was rejected. `earlier` contains the preceding tool calls. */
export async function validateAnswer(
  input: unknown,
  earlier: readonly ToolCall[],
  context: ValidationContext,
): Promise<Result<ToolResult>> {
  try {
    const answer = checkSchema(input, context.form);
    await checkCitedRuns(JSON.stringify(answer), context.runs);
    await checkDesign(answer, earlier, context);
    return { ok: true, value: answer };
  } catch (error) {
    if (error instanceof FailureError) return { ok: false, failure: error.failure };
    throw error;
  }
}

function checkSchema(input: unknown, form: AnswerSchema): ToolResult {
  const parsed = form.safeParse(input);
  if (parsed.success) return parsed.data;
  return rejectAnswer({
    message: 'the answer does not match the required schema',
    received: z.prettifyError(parsed.error).slice(0, 2_000),
    nextStep: `Fix these errors and call ${FINAL_ANSWER} again with the whole answer.`,
  });
}

/** Matches 32 hexadecimal digits shortly after the word `run`, as in `run_id`, `quorate://runs/` and prose. */
const CITED_RUN = /\brun.{0,12}?\b([0-9a-f]{32})\b/gi;

async function checkCitedRuns(text: string, runs: RunReader): Promise<void> {
  for (const [, id = ''] of text.matchAll(CITED_RUN)) await runs.describe(id);
}

async function checkDesign(
  { design }: ToolResult,
  earlier: readonly ToolCall[],
  { form, tools, signal }: ValidationContext,
): Promise<void> {
  const review = tools.find(({ name }) => name === 'review_solution');
  if (review === undefined || !('design' in form.shape)) return;
  if (design === undefined) {
    const isSolved = earlier.some(({ name, outcome }) => name === 'solve_problem' && outcome.ok);
    if (!isSolved) return;
    rejectAnswer({
      message: 'the answer relies on a solution, but has no design to review',
      path: 'design',
      nextStep: `Call ${FINAL_ANSWER} again with your design: problem and solution.`,
    });
  }
  const outcome = await review.call(design, { signal });
  if (!outcome.ok) throw new FailureError(outcome.failure);
  if (outcome.value.verdict === 'violated') failOnClaims(outcome.value);
}

function failOnClaims({ violations }: ToolResult): never {
  const claims = violations as readonly Readonly<Record<'path' | 'claim' | 'computed', string>>[];
  const lines = claims.map(({ path, claim, computed }) => `design.solution.${path}: ${claim} → ${computed}`);
  return rejectAnswer({
    message: `the review found ${claims.length === 1 ? 'a false claim' : `${claims.length} false claims`}`,
    received: lines.join('\n').slice(0, 4_000),
    nextStep: `Correct them in the design and in the text, and call ${FINAL_ANSWER} again.`,
  });
}

function rejectAnswer(details: Omit<Failure, 'code'>): never {
  return fail('agent/answer_refused', details);
}
