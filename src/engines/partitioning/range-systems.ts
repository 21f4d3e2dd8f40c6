/**
 * Size and throughput limits of a range in range-partitioned databases, beyond which the range is split or throttled.
 */

import { closestName } from '../../kernel/closest-name.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { lookUp } from '../../kernel/names.ts';
import { arg, type Text, text } from '../../kernel/text.ts';

export interface RangeSystem {
  readonly title: string;
  readonly bytesMax: number;
  /** Smaller ranges are merged unless they are busy. */
  readonly bytesMin?: number;
  /** Requests per second; the write limit, if it is lower than the read limit. */
  readonly requestsMax?: number;
  /** States which requests `requestsMax` counts, if their kind matters. */
  readonly requestsNote?: Text;
  /** True if the ranges are of hashed keys, so that increasing keys cause no hot spot. */
  readonly isHashed?: boolean;
  /** The settings or documentation that define these limits. */
  readonly source: string;
}

const MIB = 2 ** 20;
const GIB = 2 ** 30;

const TIKV_REQUESTS = 'Requests count as reads, for which 3,000 per second is the threshold of a split, not a limit.';

export const RANGE_SYSTEMS: Readonly<Record<string, RangeSystem>> = {
  cockroachdb: {
    title: 'CockroachDB',
    bytesMax: 512 * MIB,
    bytesMin: 128 * MIB,
    // Since v23.1, load-based splitting uses CPU time, which cannot be derived from a request rate.
    source:
      'range_max_bytes, range_min_bytes; load-based splits use CPU time, 500 ms per second (kv.range_split.load_cpu_threshold), so measure the rate and set limit_per_second',
  },
  tikv: {
    title: 'TiKV from 8.4',
    bytesMax: 256 * MIB,
    requestsMax: 3000,
    requestsNote: TIKV_REQUESTS,
    source: 'coprocessor.region-split-size, split.qps-threshold',
  },
  'tikv-8.3': {
    title: 'TiKV up to 8.3',
    bytesMax: 96 * MIB,
    requestsMax: 3000,
    requestsNote: TIKV_REQUESTS,
    source: 'coprocessor.region-split-size, split.qps-threshold',
  },
  hbase: { title: 'HBase', bytesMax: 10 * GIB, source: 'hbase.hregion.max.filesize' },
  dynamodb: {
    title: 'DynamoDB',
    bytesMax: 10 * GIB,
    requestsMax: 1000,
    requestsNote: text`Requests count as writes of up to 1 KB, of which one partition, and so one item, takes 1,000 per second. For strongly consistent reads of up to 4 KB, set ${arg('limit_per_second', 3000)}.`,
    isHashed: true,
    source: '1,000 write units per partition; reads may reach 3,000',
  },
};

const ALIASES: Readonly<Record<string, string>> = { cockroach: 'cockroachdb', tidb: 'tikv', dynamo: 'dynamodb' };

export function rangeSystem(name: string): RangeSystem {
  const names = Object.keys(RANGE_SYSTEMS);
  const system = lookUp(lookUp(name, ALIASES) ?? name, RANGE_SYSTEMS);
  return (
    system ??
    fail('input/invalid', {
      message: 'the limits of this system are unknown',
      path: 'system',
      received: renderReceived(name),
      expected: `one of ${names.join(', ')}`,
      nextStep: text`Retry with ${arg('system', closestName(name, names) ?? 'cockroachdb')}.`,
    })
  );
}
