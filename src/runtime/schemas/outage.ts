/** The result schemas of outages. */
import * as z from 'zod';
import { OUTAGE_ERRORS, OUTAGE_TRIGGERS } from '../../kernel/outage.ts';

/** One `Outage` of a run or a log. A tool extends it with its own evidence. */
export const outageSchema = z.object({
  start_s: z.number().describe('Seconds since the start of the run, or since the first log line.'),
  started_at: z.string().optional().describe('The start in ISO 8601.'),
  length_s: z.number().optional().describe('Seconds without an acknowledged write that survives.'),
  min_length_s: z.number().optional().describe('The lower bound of the length, in seconds.'),
  max_length_s: z.number().optional().describe('The upper bound of the length, in seconds.'),
  ongoing: z.boolean().optional().describe('Writes had not resumed at the end.'),
  trigger: z.enum(OUTAGE_TRIGGERS).optional().describe('The fault that caused the outage.'),
  node: z.string().optional().describe('The node of the trigger.'),
  leader_before: z.string().optional().describe('The leader before the outage.'),
  leader_after: z.string().optional().describe('The leader after the outage.'),
  lost_writes: z
    .union([z.number(), z.literal('possible')])
    .optional()
    .describe('The number of acknowledged writes that were lost, or "possible".'),
});

/** `review_solution` takes this value as input, which must be bounded. */
const ms = z.int().min(0).max(1e15);
const errors = z.array(z.enum(OUTAGE_ERRORS)).max(OUTAGE_ERRORS.length);

export const writeOutageSchema = z
  .strictObject({
    min_ms: ms.optional().describe('The shortest time without writes.'),
    max_ms: ms.optional().describe('The longest; absent if it is unknown, or if writes do not resume.'),
    lost_writes: z.enum(['none', 'possible', 'unknown']).describe('Whether acknowledged writes are lost.'),
    client_errors: z
      .strictObject({
        killed: errors.describe('If the process of the leader dies.'),
        frozen: errors.describe('If the leader stops responding.'),
        source: z.string().max(100).describe('The release on which they were recorded, or "assumed".'),
      })
      .describe('How writes fail meanwhile. timeout is a hang, and not_leader includes a read-only error.'),
    attempt_timeout_ms: ms.describe('A client timeout that ends a hang, but not a normal write.'),
  })
  .describe('The outage as clients experience it. The range of a failover covers a killed and a frozen leader.');

export type WriteOutage = z.output<typeof writeOutageSchema>;
