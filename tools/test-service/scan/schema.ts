/** The field `scan` of the result of `test_service`. */

import * as z from 'zod';
import { findingSchema } from '../../testing/finding-schema.ts';

const lines = z.array(z.string());
const count = z.int().min(0).max(1_000_000_000);

const coverage = z.object({
  writes: z
    .array(
      z.object({
        number: z.int().min(1).max(1_000_000_000).describe('The position in the recording.'),
        operation: z.string().describe('The route.'),
        status: z.int().min(0).max(999).nullable().describe('The HTTP status in the replay.'),
        changed: lines.describe('The tables, keys and stubs that it changed.'),
      }),
    )
    .describe('The replayed requests, except those that only read with GET.'),
  unwritten_tables: lines.describe('The SQL tables that no request changed.'),
  unconsumed_queues: lines.optional().describe('The queues that got jobs, but have no consumer.'),
  missing_operations: lines.optional().describe('The writing operations of scan.openapi without a successful request.'),
});

const shard = z.object({
  plan: z.string().describe('Equal for the shards that divide the same cases.'),
  passed: z.boolean().describe('The verdict is holds, or would be if one of its cases had applied.'),
  causes: z
    .array(
      z.object({
        prefix: z.string().describe('The id without its hashes.'),
        rank: z.number().describe('Lower is more severe.'),
        position: z.int().min(-1).optional().describe('The place of its first case in the plan, or -1 if unplanned.'),
        keys: lines.describe('Findings with a common key have one cause.'),
        recorded: z
          .array(
            z.object({
              kind: z.string().describe('The kind of case.'),
              requests: lines.readonly().describe('Its recorded requests.'),
            }),
          )
          .optional()
          .describe('The cases, as in the saved test.'),
      }),
    )
    .describe('One for each finding.'),
  unused: lines.describe('The stubs and stores that this shard did not use.'),
});

const listed = z.array(z.object({ id: findingSchema.shape.id, text: findingSchema.shape.text }));
/** The first ones are the most likely to add a race. */
export const DIFFERENCE_KINDS = [
  'lock',
  'constraint',
  'transaction',
  'status',
  'call',
  'statement',
  'order',
  'values',
  'rows',
] as const;
const difference = z.object({
  kind: z.enum(DIFFERENCE_KINDS).describe('What differs.'),
  request: z.string().optional().describe('The route; absent for a constraint.'),
  data: lines.describe('The tables, keys and stubs.'),
  text: z.string().describe('One line.'),
  source: z.string().optional().describe('FILE:LINE of the statement.'),
  base_source: z.string().optional().describe('FILE:LINE of the statement in the revision.'),
});
const guard = z.object({
  id: z.string().describe('The id for scan.accepted.'),
  status: z.enum(['open', 'cleared', 'accepted']).describe('An open one withholds holds.'),
  text: z.string().describe('One line.'),
  remedy: z.string().optional().describe('What would clear it.'),
});
const since = z.object({
  revision: z.string().describe('The value of since.'),
  differences: z.array(difference).optional().describe('How the replay differs from that of the merge base.'),
  lost_guards: z.array(guard).optional().describe('The lost locks, conditions, constraints and transactions.'),
  not_loaded: lines.optional().describe('The changed code and data files that no process loaded.'),
  existing: listed.describe('The findings that the revision has too.'),
  not_compared: listed.describe('The violations whose comparison has not finished.'),
  not_run: lines.describe('The changed functions that no request ran.'),
});

export const scanSchema = z.object({
  findings: z.array(findingSchema).describe('The new findings, the most severe first.'),
  remarks: lines.optional().describe('The counts, and what else the verdict covers or omits.'),
  since: since.optional().describe('The comparison with a revision.'),
  accepted: lines.describe('The accepted findings that occurred.'),
  broad_ids: z
    .array(
      z.object({
        id: z.string().describe('An accepted id of version 0.3.'),
        covers: lines.describe('The operations and columns that it covered.'),
        narrower: lines.describe('The id of each of these.'),
      }),
    )
    .describe('The accepted ids that cover every caller of a statement.'),
  notes: lines.describe('The anomalies that are probably harmless. They are findings with strict.'),
  coverage: coverage.optional().describe('What the recording covers; absent if the replay did not finish.'),
  shard: shard.optional().describe('What quorate sweep needs to merge this shard with the others.'),
  not_compared: lines.describe('The fields with random values, and the times, which have a tolerance.'),
  cases: z
    .object({ planned: count.describe('The selected cases.'), finished: count.describe('Those that have ended.') })
    .optional()
    .describe('The progress; absent for merged shards.'),
  not_reached: lines.describe('The cases that a stopped scan did not finish.'),
  not_replayed: lines.describe('The requests that did not behave as recorded.'),
  undecided: lines.describe('The cases without a result.'),
  ignored: lines.describe('The skipped requests and cases.'),
});

export type ScanFinding = z.output<typeof findingSchema>;
export type ScanDifference = z.output<typeof difference>;
export type ScanGuard = z.output<typeof guard>;
export type ScanCoverage = z.output<typeof coverage>;
export type ScanDetails = z.output<typeof scanSchema>;
