/**
 * What `plan_partitions` finds out about load, changes and copies.
 */
import * as z from 'zod';

const part = z.number().min(0).max(1);
const count = z.int().min(0);
const peak = z.number().min(0).describe('Load of the fullest node over the mean; 1 is perfect.');
const cv = z.number().min(0).describe('Coefficient of variation of the loads.');

export const balanceSchema = z.object({
  peak_to_mean: peak,
  cv,
  fullest: z.string().describe('The node with the highest load for its weight.'),
  of: z.enum(['requests', 'all possible keys']).describe('What was counted: the given load, or the algorithm alone.'),
  cv_low: cv.optional().describe('With 95% confidence it is at least this; absent where it is exact.'),
  cv_high: cv.optional().describe('And at most this.'),
  all_keys_cv: cv.optional().describe('The same for all possible keys, each requested equally often.'),
});

export const movementSchema = z.object({
  fraction: part.describe('Fraction of the keys that move.'),
  ideal: part.describe('The minimum that must move for every node to have its fair share.'),
  needless: part.describe('Fraction that moves between nodes that need not give or receive any.'),
  busiest: z.string().describe('The node that sends or receives most.'),
  seconds: z.number().min(0).optional().describe('How long the move takes, if data_gb is given.'),
});

export const hotKeySchema = z.object({
  key: z.string().describe('As it was given; of a distribution key-1 is the most popular.'),
  share: part.describe('Fraction of all requests.'),
  node: z.string().optional().describe('Where it is.'),
  parts: z.int().min(1).describe('Names to spread it over, so that it no longer stands out.'),
  over_limit: z.boolean().optional().describe('Whether it exceeds the limit of a partition on its own.'),
});

export const rangesSchema = z.object({
  splits: z
    .array(
      z.object({
        start: z.string().describe('First key; empty for the first range.'),
        size: part.describe('Fraction of the data.'),
        load: part.optional().describe('Fraction of the requests, where it differs.'),
        node: z.string().optional().describe('Where it should be.'),
      }),
    )
    .describe('In the order of keys.'),
  new_keys_in_one_tenth: part
    .optional()
    .describe(
      'Part of the later keys that fall into one tenth of the earlier ones: 0.1 for random keys, 1 for counters.',
    ),
});

export const tenantsSchema = z.object({
  isolated: z
    .array(
      z.object({
        tenant: z.string().describe('Prefix of its keys.'),
        share: part.describe('Fraction of all requests.'),
        partitions: z.int().min(1).describe('Partitions of its own.'),
      }),
    )
    .describe('Those that would fill a partition alone.'),
  others: z
    .object({
      tenants: count.describe('How many.'),
      share: part.describe('Fraction of all requests.'),
      partitions: count.describe('Partitions that they share.'),
    })
    .describe('Placed by a hash of the tenant.'),
  hashed_peak_to_mean: peak.describe('Fullest partition over the mean if no tenant were isolated.'),
});

export const copiesSchema = z.object({
  zones: count.describe('Number of zones; 0 if none are named.'),
  in_one_zone: z.int().min(1).describe('Copies of a key that are lost with one zone, at worst.'),
  peak_to_mean: peak.describe('Copies on the fullest node over the mean.'),
});
