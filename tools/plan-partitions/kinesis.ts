/** The write limit of a Kinesis shard, which is the same in provisioned and on-demand mode. */
import { resolveAlgorithmName } from '../../src/engines/partitioning/create-placement.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import type { PartitionRequest } from './schema.ts';

export const KINESIS = 'kinesis_md5_shard';

export const RECORDS_PER_SECOND_MAX = 1_000;

export function applyShardLimit(request: PartitionRequest): Adjustment<PartitionRequest> | undefined {
  const { requests_per_second: rate, limit_per_second: limit = RECORDS_PER_SECOND_MAX } = request;
  const algorithm = attempt(() => resolveAlgorithmName(request.algorithm));
  if (!algorithm.ok || algorithm.value !== KINESIS || rate === undefined || limit !== RECORDS_PER_SECOND_MAX)
    return undefined;
  const shards = plural(Math.ceil(rate / RECORDS_PER_SECOND_MAX), 'evenly loaded shard');
  return {
    change: { limit_per_second: RECORDS_PER_SECOND_MAX },
    conditions: [
      `A Kinesis shard, and so one partition key, accepts 1,000 records or 1 MB per second. This rate needs at least ${shards}, and more if records exceed 1 KB.`,
    ],
  };
}
