/**
 * What `tune_timeouts` takes and gives.
 */
import * as z from 'zod';
import { closingFields, responseFormatField, seedField, summaryField } from '../../src/runtime/schemas/answer.ts';
import { unlisted } from '../../src/runtime/schemas/unlisted.ts';

const NAME_LENGTH_MAX = 64;
const NODES_MAX = 101;
const TIME_MS_MAX = 600_000;
const SAMPLES_MAX = 10_000;
const DRIFT_PPM_MAX = 500_000;

const ms = z.number().min(0).max(TIME_MS_MAX);
const positiveMs = z.number().min(0.001).max(TIME_MS_MAX);

export const timeoutRequestSchema = z.strictObject({
  system: z.string().min(1).max(NAME_LENGTH_MAX).default('raft').describe('E.g. etcd; ? lists all.'),
  nodes: z.int().min(2).max(NODES_MAX).default(3).describe('Default 3.'),
  rtt_ms: ms.optional().describe('Median round trip.'),
  rtt_p99_ms: ms.optional().describe('Default: twice the median.'),
  rtt_samples_ms: z.array(ms).min(1).max(SAMPLES_MAX).optional().describe('Or measured round trips.'),
  election_timeout_min_ms: ms.optional().describe('Your setting, to check.'),
  election_timeout_max_ms: ms.optional().describe('For raft.'),
  fsync_p99_ms: unlisted(
    positiveMs.optional().describe('99th percentile of writes to disk (fsync) of a member under load, e.g. 10.'),
  ),
  pause_ms: unlisted(
    ms.optional().describe('Longest pause of a member, e.g. 500 for garbage collection or a moved virtual machine.'),
  ),
  node_timeouts_ms: unlisted(
    z
      .array(positiveMs)
      .min(2)
      .max(NODES_MAX)
      .optional()
      .describe('Shortest election timeout of each member, where their settings differ, e.g. [1000, 5000, 5000].'),
  ),
  clock_drift_ppm: unlisted(
    z.number().min(0).max(DRIFT_PPM_MAX).default(200).describe('Most by which two clocks drift apart, default 200.'),
  ),
  charts: unlisted(z.boolean().default(false).describe('Adds charts as SVG.')),
  seed: seedField,
  response_format: responseFormatField,
});

const duration = z.number().min(0);

const windowSchema = z.object({
  until: z.string().describe('What ends it.'),
  min_ms: duration.describe('Shortest.'),
  max_ms: duration.describe('Longest, if the first attempt succeeds.'),
  parts: z
    .array(
      z.object({
        part: z.string().describe('Name of the part.'),
        min_ms: z.number().describe('Shortest; negative for time that had already passed.'),
        max_ms: z.number().describe('Longest.'),
      }),
    )
    .describe('The parts that add up to it.'),
});

export const timeoutReportSchema = z.object({
  summary: summaryField,
  recommended: z
    .object({
      heartbeat_ms: duration.describe('Longest time between heartbeats.'),
      election_timeout_min_ms: duration.describe('Shortest silence after which a leader is suspected.'),
      election_timeout_max_ms: duration.describe('Longest.'),
      leader_lease_ms: duration.optional().describe('How long a leader that hears from nobody keeps serving.'),
      settings: z
        .array(
          z.object({
            name: z.string().describe('As the system names it.'),
            value: z.number().describe('In the unit of the system.'),
            default: z.number().describe('Default of the system.'),
          }),
        )
        .describe('The individual settings.'),
    })
    .describe('Settings for this network, or those that follow from the given timeout.'),
  config: z
    .object({
      file: z.string().describe('Where it belongs.'),
      content: z.string().describe('Its content.'),
    })
    .describe('The same as configuration of the system.'),
  failover_ms: z
    .object({
      p50: duration.describe('Median.'),
      p99: duration.describe('99th percentile.'),
      max: duration.describe('Longest simulated, or the exact end of the window.'),
      mean: duration.describe('Mean.'),
    })
    .describe('From the crash of a leader to the next one, ms.'),
  failover_windows: z.array(windowSchema).describe('What a failover is made of; clients feel the first.'),
  split_vote_rate: z
    .number()
    .min(0)
    .max(1)
    .optional()
    .describe('Share of elections without a winner; absent where no random timers elect.'),
  false_election_rate: z
    .number()
    .min(0)
    .describe('How often a day a live leader is suspected; 0 if practically never.'),
  failure_detector: z
    .object({
      kind: z.enum(['fixed', 'phi_accrual']).describe('What the system uses.'),
      phi: z
        .number()
        .min(0)
        .describe('Suspicion at the timeout: -log10 of the chance that the heartbeat was only late.'),
      phi_8_after_ms: duration.describe('Silence after which an accrual detector with threshold 8 would suspect.'),
    })
    .describe('How the timeout compares with an accrual detector on this network.'),
  lease: z
    .object({
      safe: z.boolean().describe('Whether it ends before anybody else can be elected.'),
      longest_safe_ms: duration.describe('Longest lease that does, at the given drift.'),
      tolerated_drift_ppm: z.number().describe('Drift up to which the recommended one does.'),
    })
    .optional()
    .describe('Leases of leaders against clocks of different speed.'),
  charts: z
    .object({
      failover_svg: z.string().describe('Share of failovers that are over, by time since the crash.'),
      false_elections_svg: z.string().describe('False elections a day, by timeout.'),
    })
    .optional()
    .describe('Curves as SVG, where asked for.'),
  warnings: z.array(z.string()).describe('Limits reached, rules broken, and other notes.'),
  ...closingFields,
});

export type TimeoutRequest = z.output<typeof timeoutRequestSchema>;
export type TimeoutReport = Omit<z.input<typeof timeoutReportSchema>, 'reproduce'>;
