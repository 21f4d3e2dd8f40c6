/**
 * Input and answer of `plan_transaction`. Callers describe steps, participants and requirements in their own words;
 * `reading` interprets them.
 */
import * as z from 'zod';
import { UNLISTED } from '../../src/kernel/unlisted.ts';
import { closingFields, responseFormatField, summaryField } from '../../src/runtime/schemas/answer.ts';

const TEXT_LENGTH_MAX = 200;
const MEMBERS_MAX = 25;
const TARGETS_MAX = 20;

const text = z.string().max(TEXT_LENGTH_MAX);
const flag = z.boolean();
const number = z.number();
const texts = z.array(text).max(MEMBERS_MAX);
const action = z.record(text, z.union([text, flag]));
/** Alternative forms of a member, which the list of tools leaves open. */
const unlisted = { $comment: UNLISTED };

export const transactionRequestSchema = z.strictObject({
  steps: z
    .array(
      z.union([
        text.min(1),
        z.record(text, z.union([text, number, flag, z.null(), texts, action].map((form) => form.meta(unlisted)))),
      ]),
    )
    .max(MEMBERS_MAX)
    .default([])
    .describe(
      'Names, or name, participant, type compensatable|pivot|retriable, compensation, idempotent, timeout_ms, confirm, cancel, fence.',
    ),
  participants: z
    .array(z.union([text.min(1), z.record(text, z.union([text, flag].map((form) => form.meta(unlisted))))]))
    .max(MEMBERS_MAX)
    .default([])
    .describe('Names, or name, system, xa.'),
  requirements: z
    .union([
      z.record(text, z.union([text, number, flag, texts].map((form) => form.meta(unlisted)))),
      texts,
      text.meta(unlisted),
    ])
    .default({})
    .describe('isolation, non_blocking, partitions, latency_ms.'),
  pattern: text.optional().describe('To judge, e.g. "saga".'),
  targets: z
    .array(text)
    .max(TARGETS_MAX)
    .default([])
    .describe('Write for postgresql, step-functions, temporal, bpmn, serverless-workflow.'),
  response_format: responseFormatField,
});

const names = z.array(z.string());

export const transactionReportSchema = z.object({
  summary: summaryField,
  pattern: z.string().describe('The pattern chosen, or the one you asked about.'),
  unmet: names.describe(
    'Requirements that it does not meet. If you did not name the pattern, no pattern meets them all.',
  ),
  gives_up: z.string().describe('What it costs you.'),
  plan: z
    .array(
      z.object({
        step: z.string().describe('Name, unique in the plan.'),
        participant: z.string().describe('The participant that does it.'),
        kind: z
          .enum(['compensatable', 'pivot', 'retriable'])
          .describe('compensatable: can be undone; pivot: decides; retriable: repeated until it succeeds.'),
        action: z.string().describe('The operation called.'),
        compensation: z.string().optional().describe('The operation that undoes it.'),
        timeout_ms: z.number().describe('Timeout of one attempt, milliseconds.'),
        max_attempts: z.number().optional().describe('Attempts before giving up; absent: repeated until it succeeds.'),
        idempotency_key: z.string().describe('Key that all attempts share.'),
      }),
    )
    .describe('The steps in the order in which they run.'),
  lint: z
    .array(
      z.object({
        step: z.string().describe('Names of the steps, or "all steps".'),
        rule: z.string().describe('Stable name of the rule.'),
        severity: z
          .enum(['error', 'warning', 'advice'])
          .describe('error: will go wrong; warning: may go wrong; advice: you did not say.'),
        why: z.string().describe('What goes wrong.'),
        fix: z.string().describe('How to fix it.'),
      }),
    )
    .describe('Mistakes in the steps, worst first.'),
  crash_matrix: z
    .array(
      z.object({
        fault: z
          .enum(['refusal', 'crash', 'partition', 'loss', 'duplicate', 'delay', 'reordering'])
          .describe('The fault injected.'),
        who: z
          .enum(['coordinator', 'participant'])
          .optional()
          .describe('The node it hit; absent for faults of messages.'),
        at: names.describe(
          'Where it struck, one entry per run: the participant or message, and the message before it.',
        ),
        outcome: z
          .enum(['committed', 'aborted', 'compensated', 'blocked', 'inconsistent'])
          .describe('Outcome of the transaction.'),
        ends: z
          .enum(['committed', 'aborted', 'compensated'])
          .optional()
          .describe('How it ends after the repair; absent: it never does.'),
        in_doubt: names.describe('Participants that held locks or reservations during the outage.'),
        open_ms: z.number().describe('Longest time from the fault to the end.'),
        recovery: z.string().describe('How it recovers, or what to do.'),
      }),
    )
    .describe('One fault per run, at every message; runs with the same outcome share a row.'),
  blocking: z
    .object({
      possible: z.boolean().describe('Whether a crash leaves others waiting with locks or reservations.'),
      when: names.describe('The crashes that cause it.'),
      in_doubt: names.describe('Participants that wait.'),
      window: z.string().describe('How long they wait.'),
    })
    .describe('When the protocol blocks.'),
  definitions: z
    .array(
      z.object({
        target: z.string().describe('Engine, framework or database.'),
        format: z.string().describe('Language of the content.'),
        content: z.string().describe('The whole file.'),
        validated_by: z.string().describe('Parser or run that accepts such definitions in our tests.'),
        warnings: names.describe('What the target cannot express, or leaves to you.'),
      }),
    )
    .describe('The plan as a file for each target.'),
  alternatives: z
    .array(
      z.object({
        pattern: z.string().describe('Name.'),
        gives_up: z.string().describe('What it would cost you.'),
        why_not: names.describe('Requirements that it does not meet; empty: it would do, but costs more.'),
      }),
    )
    .describe('The other patterns, best first.'),
  ...closingFields,
});

export type TransactionRequest = z.output<typeof transactionRequestSchema>;
export type TransactionReport = Omit<z.input<typeof transactionReportSchema>, 'reproduce'>;
