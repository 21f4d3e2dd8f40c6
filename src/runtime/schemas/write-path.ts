/** The latency and the loss of writes in a design. A review takes these fields back, so they are strict and bounded. */
import * as z from 'zod';
import { SYSTEM_NODES_MAX } from '../../kernel/limits.ts';
import { verdictSchema } from './common-fields.ts';

const latencyMs = z.int().min(0).max(86_400_000);

export const settingsSchema = z.record(z.string(), z.union([z.string().max(100_000), z.number(), z.boolean()]));

const writeFigures = {
  latency_ms: z
    .strictObject({
      min: latencyMs.describe('Lower bound, milliseconds.'),
      max: latencyMs.optional().describe('Upper bound, milliseconds.'),
    })
    .optional()
    .describe('Network time of a write for the farthest client, with all nodes up. It has no max if none is known.'),
  lossless_node_failures: z
    .int()
    .min(0)
    .max(SYSTEM_NODES_MAX)
    .describe('Node failures that are shown to lose no acknowledged write, up to the required number.'),
  lossless_site_loss: z
    .boolean()
    .optional()
    .describe('True if the loss of any site is shown to lose no acknowledged write. Absent without several sites.'),
};

export const writePathSchema = z.strictObject({
  ...writeFigures,
  latency_verdict: verdictSchema.optional().describe('Whether the design meets max_write_latency_ms.'),
  rpo_verdict: verdictSchema.optional().describe('Whether the design meets rpo_ms.'),
});

export const nearestDesignSchema = z.strictObject({
  keeps: z
    .enum(['rpo', 'latency', 'both'])
    .describe(
      'rpo: the fastest design that keeps the RPO. latency: the one with the least loss that keeps the latency.',
    ),
  design: z.string().describe('The protocol or the product, and how it acknowledges a write.'),
  settings: settingsSchema.optional().describe('Settings of the named product.'),
  sites: z
    .record(z.string(), z.int().min(1).max(SYSTEM_NODES_MAX))
    .optional()
    .describe('Nodes of the named product at each site.'),
  leader_site: z.string().optional().describe('The site of the leader.'),
  ...writeFigures,
  drawback: z.string().optional().describe('What else this design gives up or needs.'),
});
