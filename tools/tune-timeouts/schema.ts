/** Input and output schemas of `tune_timeouts`. */

import * as z from 'zod';
import type { Deployment, Detector } from '../../src/deployment/deployment.ts';
import { TIMEOUT_MS_MAX } from '../../src/deployment/timers.ts';
import { chartRequestFields, chartResultFields } from '../../src/runtime/schemas/chart-fields.ts';
import {
  adviceFields,
  responseFormatField,
  seedField,
  shortfallFields,
  summaryField,
  trailingFields,
} from '../../src/runtime/schemas/common-fields.ts';
import { writeOutageSchema } from '../../src/runtime/schemas/outage.ts';
import { deploymentField, productSettingsSchema } from '../../src/runtime/schemas/system.ts';
import { terse } from '../../src/runtime/schemas/unlisted.ts';

const NAME_LENGTH_MAX = 64;
const NODES_MAX = 101;
const TIME_MS_MAX = 3_600_000;
const SAMPLES_MAX = 10_000;
const DRIFT_PPM_MAX = 500_000;

const ms = z.number().min(0).max(TIME_MS_MAX);
const longMs = z.number().min(0).max(TIMEOUT_MS_MAX);
const positiveMs = z.number().min(0.001).max(TIME_MS_MAX);

export const timeoutRequestSchema = z.strictObject({
  system: z
    .string()
    .min(1)
    .max(NAME_LENGTH_MAX)
    .default('raft')
    .describe('E.g. etcd, zookeeper-session, consul-session, etcd-lease, kafka-consumer; ? lists all.'),
  nodes: terse(z.int().min(1).max(NODES_MAX).default(3).describe('Default 3.')),
  rtt_ms: ms.optional().describe('Median round trip.'),
  rtt_p99_ms: terse(ms.optional().describe('Default: twice the median.')),
  rtt_samples_ms: terse(z.array(ms).min(1).max(SAMPLES_MAX).optional().describe('Or measured round trips.')),
  setting_ms: longMs.optional().describe('Your timeout, to check.'),
  settings: terse(
    productSettingsSchema
      .optional()
      .describe(
        'Or your settings, in the units of the product, e.g. {"ttl":60,"loop_wait":20}; the others have their defaults.',
      ),
  ),
  election_timeout_min_ms: terse(
    longMs.optional().describe('Or the minimum time without a heartbeat before the leader is suspected.'),
  ),
  election_timeout_max_ms: terse(ms.optional().describe('The maximum of that time, for raft.')),
  fsync_p99_ms: terse(
    positiveMs.optional().describe('99th percentile of disk write (fsync) latency of a member under load, e.g. 10.'),
  ),
  pause_ms: terse(
    longMs.optional().describe('Longest pause of a member, e.g. 500 for garbage collection or a VM migration.'),
  ),
  node_timeouts_ms: terse(
    z
      .array(positiveMs)
      .min(2)
      .max(NODES_MAX)
      .optional()
      .describe('Minimum election timeout of each member, if their settings differ, e.g. [1000, 5000, 5000].'),
  ),
  clock_drift_ppm: terse(
    z
      .number()
      .min(0)
      .max(DRIFT_PPM_MAX)
      .default(200)
      .describe('Maximum clock drift in parts per million, default 200.'),
  ),
  ...chartRequestFields,
  seed: seedField,
  response_format: responseFormatField,
});

const duration = z.number().min(0);

const windowSchema = z.object({
  until: z.string().describe('The event that ends the window.'),
  min_ms: duration.describe('Minimum duration.'),
  max_ms: duration.describe('Maximum duration, if the first attempt succeeds.'),
  parts: z
    .array(
      z.object({
        part: z.string().describe('Name of the phase.'),
        min_ms: z.number().describe('Minimum duration; negative for time that elapsed before the crash.'),
        max_ms: z.number().describe('Maximum duration.'),
      }),
    )
    .describe('The phases that make up the window.'),
});

const modeledReportSchema = z.object({
  summary: summaryField,
  ...shortfallFields('the timeout is too short, too long or too narrow, or no failover is possible'),
  recommended: z
    .object({
      source: z.enum(['computed', 'input']).describe('With input, the settings only restate the given timeout.'),
      heartbeat_ms: duration.describe('Maximum interval between heartbeats.'),
      election_timeout_min_ms: duration.describe('Minimum time without a heartbeat before the leader is suspected.'),
      election_timeout_max_ms: duration.describe('Maximum time without a heartbeat before the leader is suspected.'),
      leader_lease_ms: duration.optional().describe('Time for which an isolated leader keeps serving.'),
      settings: z
        .array(
          z.object({
            name: z.string().describe('Name of the setting in the system.'),
            value: z.number().describe('Value, in the unit that the system uses.'),
            default: z.number().describe('Default value.'),
          }),
        )
        .describe('The individual settings.'),
    })
    .describe('Settings tuned for this network, or derived from the given timeout unless that may be too short.'),
  config: z
    .object({
      file: z.string().describe('Location of the configuration.'),
      content: z.string().describe('Configuration text.'),
    })
    .describe('The settings in the configuration format of the system.'),
  failover_ms: z
    .object({
      p50: duration.describe('Median.'),
      p99: duration.describe('99th percentile. Only simulated Raft elections include retries.'),
      max: duration.describe('Longest simulated failover, or the exact end of the window.'),
      mean: duration.describe('Mean.'),
    })
    .describe('Time from a leader crash to the next leader, in ms.'),
  write_outage: writeOutageSchema.optional(),
  failover_windows: z
    .array(windowSchema)
    .describe('Breakdown of a failover; the first window is the downtime that clients see.'),
  split_vote_rate: z
    .number()
    .min(0)
    .max(1)
    .optional()
    .describe('Fraction of elections without a winner; absent if elections do not use randomized timeouts.'),
  false_election_rate: z.number().min(0).describe('False suspicions of a live leader per day; 0 if negligible.'),
  failure_detector: z
    .object({
      kind: z.enum(['fixed', 'phi_accrual']).describe('Type of failure detector that the system uses.'),
      phi: z
        .number()
        .min(0)
        .describe('Suspicion level at the timeout: -log10 of the probability that the heartbeat is merely late.'),
      phi_8_after_ms: duration.describe(
        'Time without a heartbeat after which an accrual detector with threshold 8 would suspect the leader.',
      ),
    })
    .describe('How the timeout compares with an accrual detector on this network.'),
  lease: z
    .object({
      safe: z.boolean().describe('Whether the lease expires before a new leader can be elected.'),
      longest_safe_ms: duration.describe('Longest safe lease at the given drift.'),
      tolerated_drift_ppm: z.number().describe('Maximum drift at which the lease is safe.'),
    })
    .optional()
    .describe('Safety of the leader lease under clock drift.'),
  charts: z
    .object({
      failover_svg: z.string().describe('Fraction of completed failovers, by time since the crash.'),
      false_elections_svg: z.string().describe('False elections per day, by timeout.'),
    })
    .optional()
    .describe('SVG charts, if requested.'),
  warnings: z.array(z.string()).describe('Limits reached, rules violated, and other notes.'),
  deployment: deploymentField,
  ...chartResultFields,
  ...adviceFields,
  ...trailingFields,
});

/** These fields are absent only for a system without an election model. */
const MODELED_FIELDS = {
  recommended: true,
  config: true,
  failover_ms: true,
  write_outage: true,
  failover_windows: true,
  false_election_rate: true,
  failure_detector: true,
} as const;

export const timeoutReportSchema = modeledReportSchema.partial(MODELED_FIELDS);

/** The arguments that give the timeout instead of `settings`. */
export const OTHER_FORMS = [
  'setting_ms',
  'election_timeout_min_ms',
  'election_timeout_max_ms',
  'node_timeouts_ms',
] as const;

export type TimeoutRequest = z.output<typeof timeoutRequestSchema> & {
  /** Absent if the system has no model. It may be that of a client or a component of the deployment. */
  readonly detector?: Detector;
  readonly deployment?: Deployment;
};
export type TimeoutReport = Omit<z.input<typeof modeledReportSchema>, 'reproduce'>;
export type UnmodeledReport = Omit<TimeoutReport, keyof typeof MODELED_FIELDS>;
