/** A maintenance plan as callers give it, and what results say of its steps. */

import * as z from 'zod';

const STEPS_MAX = 2000;
const STEP_LENGTH_MAX = 20_000;

/** A plan that is one text has a step per line, or between semicolons. */
function asSteps(input: unknown): unknown {
  const items = typeof input === 'string' ? [input] : input;
  if (!Array.isArray(items) || items.some((item) => typeof item !== 'string')) return items;
  return items
    .flatMap((item: string) => item.replaceAll(/(?:^|\s)#.*/gm, '').split(/[;\r\n]/))
    .filter((step) => step.trim() !== '');
}

export const planField = z
  .preprocess(asSteps, z.array(z.string().max(STEP_LENGTH_MAX)).min(1).max(STEPS_MAX))
  .optional();

const stepNumber = z.int().min(1).max(Number.MAX_SAFE_INTEGER);
const milliseconds = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

const stepsSchema = z.array(
  z.object({
    step: z.string().describe('The step, as the argument plan takes it.'),
    outcome: z
      .enum(['loses_data', 'stops_reads', 'stops_writes', 'may_lose_writes', 'unknown', 'rejected'])
      .optional()
      .describe(
        'The worst effect of the state after it; absent if it is safe. rejected: the product refuses the step.',
      ),
    exposed_to: z
      .array(z.string())
      .optional()
      .describe('The first losses in survive that this state does not survive.'),
    pause_ms: milliseconds.optional().describe('The longest pause of writes while a leader changes, in milliseconds.'),
    command: z.string().optional().describe('How to do the step; for a wait, what shows its end.'),
  }),
);

export const planSchema = z.object({
  steps: stepsSchema.describe('The steps in order, up to the first one that fails.'),
  failed_step: stepNumber
    .optional()
    .describe('The first step that stops writes, can lose them or is rejected, from 1.'),
  exposed_steps: z.array(stepNumber).optional().describe('The steps with exposed_to.'),
  pause_ms: milliseconds.optional().describe('The total of the pauses, in milliseconds; absent if one is not modeled.'),
  better_order: stepsSchema
    .optional()
    .describe('The same work in an order that passes, or that has fewer exposed steps.'),
});

export type PlanReport = z.input<typeof planSchema>;
