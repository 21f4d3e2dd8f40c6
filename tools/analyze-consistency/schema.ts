/**
 * What `analyze_consistency` takes and answers.
 */
import * as z from 'zod';
import {
  READ_PATHS,
  READ_REPAIRS,
  REPLICATIONS,
  VERSION_SOURCES,
} from '../../src/engines/consistency/guarantees/set-up.ts';
import { TRADE_OFFS } from '../../src/engines/consistency/guarantees/trade-off.ts';
import { OBJECT_MODELS } from '../../src/engines/histories/object-consistency/object-models.ts';
import type { WithOptionalVerdict } from '../../src/kernel/verdict.ts';
import {
  basisFields,
  closingFields,
  responseFormatField,
  seedField,
  summaryField,
  verdictSchema,
} from '../../src/runtime/schemas/answer.ts';
import { systemField, systemSettingsField } from '../../src/runtime/schemas/system.ts';
import { listedAs, unlisted } from '../../src/runtime/schemas/unlisted.ts';

export const REPLICAS_MAX = 50;
const DELAY_MS_MAX = 1e6;
const SAMPLES_MAX = 10_000;
const TRIALS_MAX = 1_000_000;

const replicaCount = z.int().min(1).max(REPLICAS_MAX);

const delaysMs = z.array(z.number().positive().max(DELAY_MS_MAX)).min(2).max(SAMPLES_MAX);

const latencySchema = z.strictObject({
  preset: z
    .enum(['linkedin-ssd', 'linkedin-disk', 'yammer', 'wan'])
    .optional()
    .describe('Delays measured in production (Bailis et al. 2012); wan has one replica per region, 75 ms apart.'),
  write_ms: delaysMs
    .optional()
    .describe(
      'Your own delays from coordinator to stored write, ms: [median, 99th percentile] or at least 10 samples, e.g. [2, 40].',
    ),
  answer_ms: delaysMs
    .optional()
    .describe('The same for acknowledgements, read requests and responses, one way; default write_ms, e.g. [0.5, 3].'),
  lag_ms: delaysMs
    .optional()
    .describe('How far followers are behind their leader, ms: [median, 99th percentile], e.g. [200, 3000].'),
  remote_ms: unlisted(
    z
      .number()
      .min(0)
      .max(DELAY_MS_MAX)
      .optional()
      .describe('Extra one-way delay to every replica but the nearest, ms, default 0, e.g. 75.'),
  ),
  trials: unlisted(
    z
      .int()
      .min(1_000)
      .max(TRIALS_MAX)
      .optional()
      .describe('Simulated writes, default 200000; more of them narrow the confidence intervals.'),
  ),
});

export const consistencyRequestSchema = z.strictObject({
  system: systemField,
  settings: systemSettingsField,
  replicas: replicaCount.default(3).describe('N, default 3.'),
  read_quorum: replicaCount.optional().describe('R.'),
  write_quorum: replicaCount.optional().describe('W.'),
  replication: z.enum(REPLICATIONS).optional().meta({ default: 'leaderless' }).describe('Default leaderless.'),
  reads: z.enum(READ_PATHS).optional().describe('With a leader.'),
  read_repair: unlisted(z.enum(READ_REPAIRS).optional().describe('Leaderless.')),
  versions: unlisted(
    z.enum(VERSION_SOURCES).optional().describe('Leaderless: what orders writes, default wall_clock.'),
  ),
  sloppy_quorum: unlisted(z.boolean().optional().describe('Hinted handoff.')),
  sticky_sessions: z.boolean().optional().describe('One replica each.'),
  latency: listedAs('object', latencySchema)
    .optional()
    .describe('E.g. {preset: linkedin-disk}, or median and p99 of followers: {lag_ms: [200, 3000]}.'),
  // An empty list asks for a verdict and gives it nothing to check; without the argument there is no verdict.
  required: z
    .array(z.enum(OBJECT_MODELS))
    .max(OBJECT_MODELS.length)
    .optional()
    .meta({ default: [] })
    .describe('Models to keep, e.g. causal.'),
  seed: seedField,
  response_format: responseFormatField,
});

const model = z.enum(OBJECT_MODELS);
const probability = z.number().min(0).max(1);

const percentilesSchema = z.object({
  p50: z.number().describe('Median.'),
  p95: z.number().describe('95th percentile.'),
  p99: z.number().describe('99th percentile.'),
  p999: z.number().describe('99.9th percentile.'),
  p999_low: z.number().describe('Lower end of its 95% confidence interval.'),
  p999_high: z.number().describe('Upper end.'),
});

const setUpSchema = z.object({
  replication: z.string().describe('Kind of replication.'),
  read_quorum: replicaCount.describe('R.'),
  write_quorum: replicaCount.describe('W.'),
  reads: z.string().optional().describe('Who answers reads, where there is a leader.'),
  read_repair: z.string().optional().describe('Read repair, where it is needed.'),
  versions: z.string().optional().describe('What orders leaderless writes.'),
  sticky_sessions: z.boolean().describe('Whether sessions have to be sticky.'),
  read_waits: z.int().min(1).max(1_000).describe('Copies whose answers a read waits for, over all its rounds.'),
  write_waits: z.int().min(1).max(1_000).describe('The same for a write.'),
});

export const consistencyReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.optional().describe('Whether every required model is kept; absent without required.'),
  basis: basisFields.basis.optional(),
  exercised: basisFields.exercised.optional(),
  guarantees: z
    .array(model)
    .describe('Models kept whatever crashes, is cut off or has a wrong clock; strongest first.'),
  guarantees_without_faults: z.array(model).describe('Models kept while none of that happens.'),
  violates: z
    .array(
      z.object({
        models: z.array(model).describe('Models that are not kept, strongest first.'),
        because: z.string().describe('What goes wrong.'),
        needs_fault: z.boolean().describe('Whether it takes a crash, a partition or wrong clocks.'),
        history: z.array(z.string()).describe('The shortest history that shows it, in order of time.'),
      }),
    )
    .describe('Models not kept, by the counterexample that they share.'),
  pacelc: z.enum(TRADE_OFFS).describe('In a partition available or consistent; else low latency or consistent.'),
  staleness: z
    .object({
      p_consistent_at_0: probability.describe('That a read begun when the write ends sees it.'),
      p_low: probability.describe('Lower end of its 95% confidence interval.'),
      p_high: probability.describe('Upper end.'),
      t_visibility_ms: percentilesSchema.describe(
        'How long after the end of a write reads must begin to see it with that probability.',
      ),
      k: z
        .array(
          z.object({
            versions: z.int().min(1).max(1_000_000_000).describe('How many of the last versions.'),
            probability: probability.describe('That a read returns one of them.'),
          }),
        )
        .describe('Staleness in versions if writes never spread beyond their quorum: a lower bound.'),
      trials: z.int().min(0).max(1_000_000_000).describe('Simulated writes, each with a read.'),
    })
    .optional()
    .describe('How stale reads are; absent where a leader answers them.'),
  latency_ms: z
    .object({
      read: percentilesSchema.describe('Until a read is answered.'),
      write: percentilesSchema.describe('Until a write is answered.'),
    })
    .optional()
    .describe('Latency of operations.'),
  cheapest: z.array(setUpSchema).optional().describe('Cheapest set-ups that keep what is required, best first.'),
  charts: z
    .object({
      staleness_svg: z.string().describe('Share of reads that see the last write, by the time since it ended.'),
      latency_svg: z.string().describe('Distribution of latencies.'),
    })
    .optional()
    .describe('Curves as SVG, when detailed.'),
  ...closingFields,
});

export type ConsistencyRequest = z.output<typeof consistencyRequestSchema>;
export type ConsistencyReport = WithOptionalVerdict<Omit<z.input<typeof consistencyReportSchema>, 'reproduce'>>;
