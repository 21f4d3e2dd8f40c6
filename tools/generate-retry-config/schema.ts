/** Input and output schemas of `generate_retry_config`. */
import * as z from 'zod';
import { ALL_ERRORS, ATTEMPTS_MAX, DEFAULT_POLICY, JITTERS } from '../../src/engines/retry/policy.ts';
import { DAY_MS } from '../../src/engines/retry/targets/durations.ts';
import { CLIENTS_DEFAULT, UTILIZATION_DEFAULT } from '../../src/kernel/argument-defaults.ts';
import { OUTAGE_ERRORS } from '../../src/kernel/outage.ts';
import { chartRequestFields, chartResultFields } from '../../src/runtime/schemas/chart-fields.ts';
import {
  nextCallsField,
  responseFormatField,
  seedField,
  shortfallFields,
  summaryField,
  trailingFields,
} from '../../src/runtime/schemas/common-fields.ts';
import { listedAs, terse, unlisted } from '../../src/runtime/schemas/unlisted.ts';

const UNNAMED_OPERATION = 'operation';
export const FAILURE_RATE_DEFAULT = 0.1;
/** Covers webhook schedules, and stays below the 2³¹ ms at which timers overflow. */
export const DEADLINE_MS_MAX = 21 * DAY_MS;
/** Without backoff the work grows with the square of the clients. */
const CLIENTS_MAX = 500;
export const MULTIPLIER_MAX = 100;
const UINT32_MAX = 2 ** 32 - 1;
const LAYERS_MAX = 10;
const TARGETS_MAX = 60;

const ms = z.number().min(0).max(DAY_MS);
const positiveMs = z.number().min(0.001).max(DAY_MS);
const fraction = z.number().min(0).max(1);

const errors = z.array(z.enum(ALL_ERRORS)).min(1).max(ALL_ERRORS.length);

/** The tool list omits the fields that repeat a top-level argument. */
const layerSchema = z.strictObject({
  target: z.string().max(60).optional().describe('Library or proxy, whose real behavior then applies, e.g. envoy.'),
  name: z
    .string()
    .regex(/^\w[\w .-]{0,39}$/)
    .optional()
    .describe('For the answer, e.g. checkout; by default the target or the position.'),
  max_attempts: z.int().min(-1).max(ATTEMPTS_MAX).describe('Including the first; -1 is unlimited.'),
  initial_delay_ms: unlisted(ms.optional().describe('First wait.')),
  max_delay_ms: unlisted(ms.optional().describe('Longest wait.')),
  multiplier: unlisted(z.number().min(1).max(MULTIPLIER_MAX).optional().describe('Backoff multiplier.')),
  jitter_mode: unlisted(z.enum(JITTERS).optional().describe('Method for randomizing the backoff.')),
  jitter: unlisted(fraction.optional().describe('For proportional: largest deviation as a fraction.')),
  attempt_timeout_ms: unlisted(positiveMs.optional().describe('Per attempt.')),
  deadline_ms: unlisted(z.number().min(0.001).max(DEADLINE_MS_MAX).optional().describe('Per call of this layer.')),
  retry_on: unlisted(errors.optional().describe('Errors that this layer retries for this operation.')),
  retry_statuses: unlisted(
    z
      .array(z.int().min(100).max(599))
      .max(100)
      .optional()
      .describe('Alias for the statuses in retry_on, which keeps their numbers.'),
  ),
  cancellable: z
    .boolean()
    .optional()
    .describe('Stops when its caller disconnects or times out; by default true only for a proxy.'),
  error_status: z
    .int()
    .min(500)
    .max(599)
    .optional()
    .describe('For a service: its HTTP status when it gives up, e.g. 503. By default, a layer passes the error on.'),
  wait_for_ready: z.boolean().optional().describe('For gRPC: a call waits for the connection.'),
});

export const retryRequestSchema = z.strictObject({
  operation: z.string().max(200).default(UNNAMED_OPERATION).describe('E.g. POST /payments.'),
  idempotent: terse(z.boolean().optional().describe('Safe to repeat.')),
  dedup_window_seconds: terse(
    z.number().positive().optional().describe('How long the server keeps an idempotency key.'),
  ),
  // Input rules convert the values for unlimited attempts, and a jitter in milliseconds.
  max_attempts: z.int().min(-1).max(UINT32_MAX).default(DEFAULT_POLICY.maxAttempts).describe('Including the first.'),
  initial_delay_ms: terse(ms.default(DEFAULT_POLICY.initialDelayMs).describe('First wait.')),
  max_delay_ms: terse(
    ms
      .optional()
      .meta({ default: DEFAULT_POLICY.maxDelayMs })
      .describe('Longest wait; the default is 100 times a first wait above 5000.'),
  ),
  multiplier: terse(
    z.number().min(1).max(MULTIPLIER_MAX).default(DEFAULT_POLICY.multiplier).describe('Backoff multiplier, default 2.'),
  ),
  jitter_mode: terse(z.enum(JITTERS).default(DEFAULT_POLICY.jitterMode).describe('Default proportional.')),
  jitter: terse(
    ms
      .default(DEFAULT_POLICY.jitter)
      .describe('For proportional: largest deviation as a fraction, default 0.2; above 100, in ms.'),
  ),
  attempt_timeout_ms: terse(positiveMs.optional().describe('Per attempt.')),
  deadline_ms: terse(z.number().min(0.001).max(DEADLINE_MS_MAX).optional().describe('Per call.')),
  outage_ms: terse(z.number().min(1).max(DAY_MS).optional().describe('Outage to outlast.')),
  outage_errors: terse(
    z
      .array(z.enum(OUTAGE_ERRORS))
      .min(1)
      .max(OUTAGE_ERRORS.length)
      .optional()
      .describe('How writes fail during the outage; by default in any of these ways.'),
  ),
  outage_loses_writes: terse(z.boolean().optional().describe('The outage can lose acknowledged writes.')),
  retry_budget: terse(z.number().min(0.001).max(1).optional().describe('Retries per success.')),
  hedge_after_ms: terse(positiveMs.optional().describe('Second request.')),
  retry_on: terse(errors.optional().describe('Errors to retry.')),
  layers: z
    .array(z.union([z.int().min(1).max(ATTEMPTS_MAX), listedAs('object', layerSchema)]))
    .max(LAYERS_MAX)
    .default([])
    .describe(
      'Attempts of others, or all policies, caller first: {name, target, max_attempts…, cancellable, error_status, wait_for_ready}',
    ),
  targets: z.array(z.string().max(60)).max(TARGETS_MAX).default([]).describe('E.g. grpc; ? lists all.'),
  latency_ms: z.array(positiveMs).length(2).optional().describe('[median, p99]'),
  // Optional rather than defaulted, so that the summary and the brief format can omit the figures that rest on defaults.
  failure_rate: terse(fraction.optional().meta({ default: FAILURE_RATE_DEFAULT }).describe('Per attempt.')),
  clients: terse(
    z
      .int()
      .min(2)
      .max(CLIENTS_MAX)
      .optional()
      .meta({ default: CLIENTS_DEFAULT })
      .describe('Clients that write the same row simultaneously, default 100.'),
  ),
  utilization: terse(
    z
      .number()
      .min(0.05)
      .max(0.95)
      .optional()
      .meta({ default: UTILIZATION_DEFAULT })
      .describe('Load of the server before an outage, as a fraction of its capacity, default 0.8.'),
  ),
  ...chartRequestFields,
  seed: seedField,
  response_format: responseFormatField,
});

const spreadFields = {
  min: z.number().describe('Minimum.'),
  mean: z.number().describe('Mean.'),
  max: z.number().describe('Maximum.'),
};

const boundsFields = { min: z.number().describe('Minimum.'), max: z.number().describe('Maximum.') };

const chainOutcomesSchema = z.array(
  z.object({
    error: z.enum(ALL_ERRORS).describe('How the server fails during the outage; timeout is a hang.'),
    success_rate: z
      .number()
      .optional()
      .describe('Fraction of the calls that outlast outage_ms; sampled if the waits have jitter.'),
    call_ms: z.object(boundsFields).optional().describe('How long the user waits; absent if a call can hang forever.'),
    attempts: z.object(boundsFields).describe('Attempts per call at the server, including refused connections.'),
    executions: z.number().describe('Most requests of one call that the server receives, and so may apply.'),
    abandoned_attempts: z.number().optional().describe('Most attempts of one call for which nobody waits anymore.'),
    recovery_delay_ms: z
      .number()
      .optional()
      .describe('Longest time between two attempts, which bounds the delay after an outage up to outage_ms.'),
  }),
);

const reportSchema = z.object({
  summary: summaryField,
  ...shortfallFields('the settings do harm, or none are returned'),
  policy: z
    .object({
      max_attempts: z.int().min(-1).max(ATTEMPTS_MAX).describe('Including the first call; -1 is unlimited.'),
      initial_delay_ms: z.number().describe('Backoff before the first retry.'),
      max_delay_ms: z.number().describe('Longest wait.'),
      multiplier: z.number().describe('Growth from one backoff to the next.'),
      jitter_mode: z.enum(JITTERS).describe('Method for randomizing the backoff.'),
      jitter: z.number().optional().describe('Largest deviation from the backoff, as a fraction of it.'),
      attempt_timeout_ms: z.number().optional().describe('Timeout per attempt.'),
      deadline_ms: z.number().optional().describe('Deadline for all attempts and waits.'),
      retry_budget: z.number().optional().describe('Retries per success.'),
      hedge_after_ms: z.number().optional().describe('Delay before a second attempt is sent.'),
      retry_on: z.array(z.enum(ALL_ERRORS)).describe('Errors that are retried.'),
    })
    .optional()
    .describe('The given and the chosen values; absent if the arguments admit no safe settings.'),
  problem: z.string().optional().describe('Stable name of the problem behind `violated`, such as unretried_outage.'),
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
        layer: z.string().optional().describe('Name of the layer in recommended.layers.'),
        target: z.string().describe('Library or proxy.'),
        format: z.string().describe('Language of the content.'),
        content: z.string().describe('The file or snippet.'),
        validated_by: z
          .string()
          .describe('The parser or test that validated such settings; "schema" or "none" if no real parser did.'),
        warnings: z.array(z.string()).describe('Deviations of the target from the policy.'),
      }),
    )
    .describe('Settings for each target; empty if the arguments admit no safe settings.'),
  idempotency: z
    .object({
      required: z.boolean().describe('Whether retries after a timeout, or after the given errors, need a key.'),
      key: z.string().describe('Composition of the key, which is the same for all attempts of a call.'),
      window_s: z.number().describe('Recommended key retention on the server.'),
      needed_window_s: z.number().optional().describe('Latest arrival of a duplicate; absent if unbounded.'),
      earliest_duplicate_ms: z
        .number()
        .optional()
        .describe('Earliest arrival of a duplicate, when the original may still be running.'),
      in_flight: z.string().describe('Recommended handling of a duplicate.'),
    })
    .describe('Idempotency requirements for safe retries.'),
  schedule: z
    .array(
      z.object({
        attempt: z.int().min(1).max(ATTEMPTS_MAX).describe('Attempt number, starting at 1.'),
        wait_ms: z.object(spreadFields).describe('Wait before this attempt.'),
        waited_ms: z.object(spreadFields).describe('Cumulative wait before this attempt.'),
        in_time: z
          .number()
          .optional()
          .describe('Probability that the attempt starts before the deadline if all earlier attempts time out.'),
      }),
    )
    .describe('Attempts of a call that fails every time, under the target if there is exactly one, else the policy.'),
  total_wait_ms: z
    .object({
      ...spreadFields,
      p50: z.number().describe('Median.'),
      p90: z.number().describe('90th percentile.'),
      p99: z.number().describe('99th percentile.'),
    })
    .describe('Total wait of the call in schedule.'),
  longest_call_ms: z
    .number()
    .optional()
    .describe(
      'Time until a call that fails every time gives up, with the exceptions in the summary; absent if unbounded.',
    ),
  success_probability: z.number().describe('Probability that a call succeeds at the failure rate.'),
  amplification: z
    .object({
      usual: z.number().describe('Attempts per call at the failure rate.'),
      outage: z.number().describe('Attempts per call during an outage, without a retry budget.'),
      all_layers: z.number().describe('Attempts per call during an outage, including the other retry layers.'),
    })
    .describe('Load on the server, as a multiple of the calls.'),
  throttles: z
    .array(
      z.object({
        throttle: z.string().describe('The throttling mechanism.'),
        load: z.number().describe('Attempts per call.'),
        success_probability: z.number().describe('Probability that a call succeeds.'),
      }),
    )
    .describe('Load and success at the failure rate, for each kind of throttle.'),
  herd: z
    .array(
      z.object({
        jitter_mode: z.enum(JITTERS).describe('Jitter mode; the other settings follow the policy.'),
        completion_ms: z.number().describe('Time until all clients have finished.'),
        calls: z.number().describe('Total writes attempted.'),
      }),
    )
    .describe('Thundering herd: clients write the same row simultaneously and retry until each succeeds.'),
  overload: z
    .array(
      z.object({
        retries: z.enum(['none', 'without_budget', 'with_budget']).describe('Retry behavior of the clients.'),
        recovers: z.boolean().describe('Whether the service recovers within a minute of a ten-second outage.'),
        recovery_ms: z.number().optional().describe('Time to recover.'),
        success_after: z.number().describe('Fraction of the calls that succeed a minute later.'),
        load_after: z.number().describe('Attempts at that time, as a multiple of the capacity of the server.'),
      }),
    )
    .describe('Whether the service recovers after an outage, or retries keep it down.'),
  outage: z
    .object({
      recovery_delay_ms: z
        .number()
        .describe('Longest time from the end of any outage up to outage_ms until the next attempt of a call.'),
      recovery_load: z
        .number()
        .optional()
        .describe(
          'Attempts per second when the outage ends, as a multiple of the usual calls; absent if gRPC queues the calls.',
        ),
      key_window_s: z
        .number()
        .optional()
        .describe('Key retention that the retries need; absent if they need no key, or have no limit.'),
    })
    .optional()
    .describe('Cost of outlasting outage_ms; absent if the settings cannot.'),
  chain: chainOutcomesSchema
    .optional()
    .describe('A call through the policies in layers, by error. Without outage_ms, the outage never ends.'),
  recommended: z
    .object({
      retry_in: z.array(z.string()).describe('Names of the layers that should retry.'),
      layers: z.array(layerSchema).describe('Settings of each layer, in the form of the argument.'),
      chain: chainOutcomesSchema.describe('A call through these layers.'),
    })
    .optional()
    .describe('The layers as given if they have no problem, or else corrected; absent if no correction was found.'),
  hedging: z
    .object({
      p99_ms: z.number().describe('99th percentile with the hedge.'),
      p999_before_ms: z.number().describe('99.9th percentile without the hedge.'),
      p999_ms: z.number().describe('99.9th percentile with the hedge.'),
      extra_load: z.number().describe('Fraction of the calls that are sent twice.'),
    })
    .optional()
    .describe('Benefit and cost of hedging.'),
  charts: z
    .array(
      z.object({
        name: z.enum(['load', 'herd', 'overload']).describe('The result that the chart plots.'),
        svg: z.string().describe('SVG for light and dark themes.'),
      }),
    )
    .optional()
    .describe('Charts of load by failure rate, finished clients over time, and success rate around the outage.'),
  ...chartResultFields,
  next_calls: nextCallsField,
  ...trailingFields,
});

/** The figures of one policy, which the result for a chain of policies omits. */
const POLICY_FIGURES = {
  idempotency: true,
  schedule: true,
  total_wait_ms: true,
  success_probability: true,
  amplification: true,
  throttles: true,
  herd: true,
  overload: true,
} as const;

export const retryReportSchema = reportSchema.partial(POLICY_FIGURES);

export type RetryRequest = z.output<typeof retryRequestSchema>;
export type LayerRequest = z.output<typeof layerSchema>;
export type RetryReport = Omit<z.input<typeof reportSchema>, 'reproduce'>;
export type ChainReport = Omit<RetryReport, keyof typeof POLICY_FIGURES>;
