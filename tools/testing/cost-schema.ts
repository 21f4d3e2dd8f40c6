/** The field `cost` of the result of a service test. */
import * as z from 'zod';
import { PURPOSES } from '../../src/engines/services/execution/ledger.ts';

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

const totals = z.object({
  runs: count.describe('The executions of a schedule, a rollout or a recording.'),
  starts: count.describe('The starts of a replica or a worker.'),
  round_trips: count.describe('The scheduled round trips to stores and stubs.'),
  ms: count.describe('The real time in milliseconds, summed over all threads.'),
});

export const costSchema = totals.extend({
  purposes: z
    .array(totals.extend({ purpose: z.enum(PURPOSES).describe('The reason for the work.') }))
    .describe('The totals by purpose.'),
});

export type Cost = z.output<typeof costSchema>;
