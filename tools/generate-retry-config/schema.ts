/**
 * What `generate_retry_config` takes and gives.
 */
import * as z from 'zod';
import { ALL_ERRORS, DEFAULT_POLICY, JITTERS } from '../../src/engines/retry/policy.ts';
import { CLIENTS_ASSUMED, UTILIZATION_ASSUMED } from '../../src/kernel/assumed.ts';
import { closingFields, responseFormatField, seedField, summaryField } from '../../src/runtime/schemas/answer.ts';
import { unlisted } from '../../src/runtime/schemas/unlisted.ts';

const ATTEMPTS_MAX = 100;
const DAY_MS = 86_400_000;
/** Without back-off the work grows with the square of the clients. */
const CLIENTS_MAX = 500;
const LAYERS_MAX = 10;
const TARGETS_MAX = 60;

const ms = z.number().min(0).max(DAY_MS);
const positiveMs = z.number().min(0.001).max(DAY_MS);
const part = z.number().min(0).max(1);

export const retryRequestSchema = z.strictObject({
  operation: z.string().max(200).default('operation').describe('E.g. POST /payments.'),
  idempotent: z.boolean().optional().describe('Safe to repeat.'),
  max_attempts: z.int().min(1).max(ATTEMPTS_MAX).default(DEFAULT_POLICY.maxAttempts).describe('With the first.'),
  initial_delay_ms: ms.default(DEFAULT_POLICY.initialDelayMs).describe('First wait.'),
  max_delay_ms: ms.default(DEFAULT_POLICY.maxDelayMs).describe('Longest wait.'),
  multiplier: unlisted(
    z.number().min(1).max(100).default(DEFAULT_POLICY.multiplier).describe('Growth of the waits, default 2.'),
  ),
  jitter_mode: z.enum(JITTERS).default(DEFAULT_POLICY.jitterMode).describe('Default proportional.'),
  jitter: unlisted(
    part.default(DEFAULT_POLICY.jitter).describe('For proportional: largest deviation as a fraction, default 0.2.'),
  ),
  attempt_timeout_ms: positiveMs.optional().describe('Per attempt.'),
  deadline_ms: positiveMs.optional().describe('Per call.'),
  retry_budget: z.number().min(0.001).max(1).optional().describe('Retries per success.'),
  hedge_after_ms: positiveMs.optional().describe('Second request.'),
  retry_on: z.array(z.enum(ALL_ERRORS)).min(1).max(ALL_ERRORS.length).optional().describe('Errors to retry.'),
  layers: unlisted(
    z
      .array(z.int().min(1).max(ATTEMPTS_MAX))
      .max(LAYERS_MAX)
      .default([])
      .describe('Attempts made by each other layer that retries the same call, e.g. [3].'),
  ),
  targets: z.array(z.string().max(60)).max(TARGETS_MAX).default([]).describe('E.g. grpc; ? lists all.'),
  failure_rate: part.default(0.1).describe('Of attempts.'),
  latency_ms: unlisted(
    z.array(positiveMs).length(2).optional().describe('Median and 99th percentile of one attempt, e.g. [20, 200].'),
  ),
  // Absent means the default, but tells a brief answer that nobody asked about herds or overload.
  clients: unlisted(
    z
      .int()
      .min(2)
      .max(CLIENTS_MAX)
      .optional()
      .meta({ default: CLIENTS_ASSUMED })
      .describe('Clients that write the same row at once, default 100.'),
  ),
  utilization: unlisted(
    z
      .number()
      .min(0.05)
      .max(0.95)
      .optional()
      .meta({ default: UTILIZATION_ASSUMED })
      .describe('Load of the server before an outage, as a fraction of its capacity, default 0.8.'),
  ),
  charts: unlisted(z.boolean().default(false).describe('Adds charts as SVG.')),
  seed: seedField,
  response_format: responseFormatField,
});

const spreadFields = {
  min: z.number().describe('Least.'),
  mean: z.number().describe('Mean.'),
  max: z.number().describe('Most.'),
};

export const retryReportSchema = z.object({
  summary: summaryField,
  policy: z
    .object({
      max_attempts: z.int().min(1).max(ATTEMPTS_MAX).describe('Including the first call.'),
      initial_delay_ms: z.number().describe('Back-off before the first retry.'),
      max_delay_ms: z.number().describe('Longest wait.'),
      multiplier: z.number().describe('Growth from one back-off to the next.'),
      jitter_mode: z.enum(JITTERS).describe('How a wait is drawn from the back-off.'),
      jitter: z.number().optional().describe('Largest deviation from the back-off, as a fraction of it.'),
      attempt_timeout_ms: z.number().optional().describe('For each attempt.'),
      deadline_ms: z.number().optional().describe('For all attempts and waits.'),
      retry_budget: z.number().optional().describe('Retries per success.'),
      hedge_after_ms: z.number().optional().describe('When a second attempt is sent.'),
      retry_on: z.array(z.enum(ALL_ERRORS)).describe('Errors that are retried.'),
    })
    .describe('The policy that was analysed and written for the targets.'),
  warnings: z
    .array(
      z.object({
        rule: z.string().describe('Stable name of the rule.'),
        message: z.string().describe('The problem, its cause and the remedy.'),
      }),
    )
    .describe('Likely problems in production.'),
  configs: z
    .array(
      z.object({
        target: z.string().describe('Library or proxy.'),
        format: z.string().describe('Language of the content.'),
        content: z.string().describe('The file or snippet.'),
        validated_by: z
          .string()
          .describe('What accepted such settings in our tests; schema or none where no parser did.'),
        warnings: z.array(z.string()).describe('Where the target deviates from the policy.'),
      }),
    )
    .describe('Settings for each target.'),
  idempotency: z
    .object({
      required: z.boolean().describe('Whether retries are harmful without a key.'),
      key: z.string().describe('What the key is made of; the same for all attempts of a call.'),
      window_s: z.number().describe('How long the server should remember keys.'),
      needed_window_s: z.number().optional().describe('When the last duplicate may arrive; absent: at any time.'),
      earliest_duplicate_ms: z
        .number()
        .optional()
        .describe('When the first duplicate may arrive, while the original may still be running.'),
      in_flight: z.string().describe('How to answer a duplicate.'),
    })
    .describe('How to make retries harmless.'),
  schedule: z
    .array(
      z.object({
        attempt: z.int().min(1).max(ATTEMPTS_MAX).describe('From 1.'),
        wait_ms: z.object(spreadFields).describe('Wait before it.'),
        waited_ms: z.object(spreadFields).describe('All waits before it.'),
        in_time: z
          .number()
          .optional()
          .describe('Probability that it begins before the deadline if all earlier ones time out.'),
      }),
    )
    .describe('Attempts of a call that fails every time.'),
  total_wait_ms: z
    .object({
      ...spreadFields,
      p50: z.number().describe('Median.'),
      p90: z.number().describe('90th percentile.'),
      p99: z.number().describe('99th percentile.'),
    })
    .describe('All waits of such a call.'),
  longest_call_ms: z.number().optional().describe('Time until such a call is given up; absent: nothing ends it.'),
  success_probability: z.number().describe('Probability that a call succeeds at the failure rate.'),
  amplification: z
    .object({
      usual: z.number().describe('Attempts per call at the failure rate.'),
      outage: z.number().describe('While everything fails, without a budget.'),
      all_layers: z.number().describe('The same, with the other layers that retry.'),
    })
    .describe('Load on the server, as a multiple of the calls.'),
  throttles: z
    .array(
      z.object({
        throttle: z.string().describe('What limits retries.'),
        load: z.number().describe('Attempts per call.'),
        success_probability: z.number().describe('Of a call.'),
      }),
    )
    .describe('The same at the failure rate, with each kind of throttle.'),
  herd: z
    .array(
      z.object({
        jitter_mode: z.enum(JITTERS).describe('How waits are drawn; the rest is as in the policy.'),
        completion_ms: z.number().describe('Until all clients are done.'),
        calls: z.number().describe('Writes needed.'),
      }),
    )
    .describe('Clients that all write the same row at once and retry until each has succeeded.'),
  overload: z
    .array(
      z.object({
        retries: z.enum(['none', 'without_budget', 'with_budget']).describe('What clients do.'),
        recovers: z.boolean().describe('Within a minute after an outage of ten seconds.'),
        recovery_ms: z.number().optional().describe('How long it takes.'),
        success_after: z.number().describe('Fraction of the calls that succeed a minute later.'),
        load_after: z.number().describe('Attempts at that time, as a multiple of the capacity of the server.'),
      }),
    )
    .describe('Whether the service comes back by itself, or retries keep it down.'),
  hedging: z
    .object({
      p99_ms: z.number().describe('Latency with the hedge; without it, as given.'),
      p999_before_ms: z.number().describe('99.9th percentile without the hedge.'),
      p999_ms: z.number().describe('99.9th percentile with it.'),
      extra_load: z.number().describe('Fraction of the calls that are sent twice.'),
    })
    .optional()
    .describe('What hedging gains and costs.'),
  charts: z
    .array(
      z.object({
        name: z.enum(['load', 'herd', 'overload']).describe('Field of the answer that it draws.'),
        svg: z.string().describe('For light and dark screens.'),
      }),
    )
    .optional()
    .describe('Load over the failure rate, clients that are done over time, and success around the outage.'),
  ...closingFields,
});

export type RetryRequest = z.output<typeof retryRequestSchema>;
export type RetryReport = Omit<z.input<typeof retryReportSchema>, 'reproduce'>;
