/**
 * Input and output schemas of `plan_transaction`. Steps, participants and requirements are free-form; the `parsing`
 * folder interprets them.
 */

import * as z from 'zod';
import { UNLISTED } from '../../src/kernel/unlisted.ts';
import type { WithOptionalVerdict } from '../../src/kernel/verdict.ts';
import {
  premisesField,
  responseFormatField,
  shortfallFields,
  summaryField,
  trailingFields,
} from '../../src/runtime/schemas/common-fields.ts';
import { omittedIfEmpty } from '../../src/runtime/schemas/omitted-if-empty.ts';

const TEXT_LENGTH_MAX = 200;
const ITEMS_MAX = 25;
const TARGETS_MAX = 20;

const text = z.string().max(TEXT_LENGTH_MAX);
const flag = z.boolean();
const number = z.number();
const texts = z.array(text).max(ITEMS_MAX);
const action = z.record(text, z.union([text, flag]));
/** Marks alternative forms of a field that the tool list omits. */
const unlisted = { $comment: UNLISTED };

export const transactionRequestSchema = z.strictObject({
  steps: z
    .array(
      z.union([
        text.min(1),
        z.record(text, z.union([text, number, flag, z.null(), texts, action].map((form) => form.meta(unlisted)))),
      ]),
    )
    .max(ITEMS_MAX)
    .default([])
    .describe(
      'Names, or name, participant, type compensatable|pivot|retriable, compensation, idempotent, timeout_ms, confirm, cancel, fence, delivery (true: receive/ack).',
    ),
  participants: z
    .array(z.union([text.min(1), z.record(text, z.union([text, flag].map((form) => form.meta(unlisted))))]))
    .max(ITEMS_MAX)
    .default([])
    .describe('Names, or name, system, xa.'),
  requirements: z
    .union([
      z.record(text, z.union([text, number, flag, texts].map((form) => form.meta(unlisted)))),
      texts,
      omittedIfEmpty(text).meta(unlisted),
    ])
    .default({})
    .describe('isolation, non_blocking, partitions, latency_ms.'),
  pattern: omittedIfEmpty(text).optional().describe('To check, e.g. "saga".'),
  targets: z
    .array(text)
    .max(TARGETS_MAX)
    .default([])
    .describe('Generate for postgresql, step-functions, temporal, bpmn, serverless-workflow.'),
  response_format: responseFormatField,
});

const names = z.array(z.string());
const condition = z.string().optional().describe('Present if the pattern is undecided, so that the row may not apply.');

export const transactionReportSchema = z.object({
  summary: summaryField,
  ...shortfallFields('the pattern does not meet a requirement, or a step has an error'),
  pattern: z.string().describe('The chosen or requested pattern.'),
  pattern_condition: z
    .string()
    .optional()
    .describe(
      'Present if the input does not decide the pattern: the condition under which pattern, plan and crash_matrix apply.',
    ),
  unmet: names.describe(
    'Requirements that the pattern does not meet. If you did not name the pattern, no pattern meets them all.',
  ),
  gives_up: z.string().describe('The trade-offs of the pattern.'),
  plan: z
    .array(
      z.object({
        step: z.string().describe('Name, unique in the plan.'),
        participant: z.string().describe('The participant that performs the step.'),
        kind: z
          .enum(['compensatable', 'pivot', 'retriable'])
          .describe('compensatable: can be undone; pivot: decides; retriable: retried until it succeeds.'),
        action: z.string().describe('The operation called.'),
        compensation: z.string().optional().describe('The operation that undoes the step.'),
        timeout_ms: z.number().describe('Timeout of one attempt, milliseconds.'),
        max_attempts: z.number().optional().describe('Attempts before giving up; absent: retried until it succeeds.'),
        idempotency_key: z.string().describe('Key that all attempts share.'),
        condition,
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
          .describe('error: will cause a failure; warning: may cause a failure; advice: something is unspecified.'),
        why: z.string().describe('The problem.'),
        fix: z.string().describe('The suggested fix.'),
      }),
    )
    .describe('Problems in the steps, most severe first.'),
  crash_matrix: z
    .array(
      z.object({
        fault: z
          .enum(['refusal', 'crash', 'partition', 'loss', 'duplicate', 'delay', 'reordering'])
          .describe('The fault injected.'),
        who: z
          .enum(['coordinator', 'participant'])
          .optional()
          .describe('The role of the affected node; absent for message faults.'),
        at: names.describe('The injection point of each run: the participant or message, and the preceding message.'),
        outcome: z
          .enum(['committed', 'aborted', 'compensated', 'blocked', 'inconsistent'])
          .describe('Outcome of the transaction.'),
        ends: z
          .enum(['committed', 'aborted', 'compensated'])
          .optional()
          .describe('The final state after the fault is repaired; absent if the transaction never finishes.'),
        in_doubt: names.describe('Participants that held locks or reservations during the outage.'),
        open_ms: z.number().describe('Longest time from the fault to the end.'),
        recovery: z.string().describe('How the transaction recovers, or what the operator must do.'),
        condition,
      }),
    )
    .describe('One fault per run, at every message; runs with the same outcome share a row.'),
  blocking: z
    .object({
      possible: z.boolean().describe('True if a crash leaves participants waiting with locks or reservations.'),
      when: names.describe('The crashes that cause blocking.'),
      in_doubt: names.describe('Participants that wait.'),
      window: z.string().describe('How long the participants wait.'),
    })
    .describe('When the protocol blocks.'),
  definitions: z
    .array(
      z.object({
        target: z.string().describe('Engine, framework or database.'),
        format: z.string().describe('Language of the content.'),
        content: z.string().describe('The whole file.'),
        validated_by: z.string().describe('Parser or run that accepts such definitions in our tests.'),
        warnings: names.describe('Features that the target cannot express, or that you must implement.'),
      }),
    )
    .describe('The plan as a file for each target.'),
  alternatives: z
    .array(
      z.object({
        pattern: z.string().describe('Name.'),
        gives_up: z.string().describe('The trade-offs of the pattern.'),
        why_not: names.describe(
          'Requirements that the pattern does not meet; empty if it meets them all but costs more.',
        ),
      }),
    )
    .describe('The other patterns, best first.'),
  premises: premisesField,
  ...trailingFields,
});

export type TransactionRequest = z.output<typeof transactionRequestSchema>;
export type TransactionReport = WithOptionalVerdict<Omit<z.input<typeof transactionReportSchema>, 'reproduce'>>;
