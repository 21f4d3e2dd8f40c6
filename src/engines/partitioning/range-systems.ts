/**
 * How large and how busy a range may grow in databases that split by range, before they split it or slow it down.
 */
import { closestName } from '../../kernel/closest-name.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';

export interface RangeSystem {
  readonly title: string;
  readonly bytesMax: number;
  /** Smaller ones are merged again, unless they are busy. */
  readonly bytesMin?: number;
  /** Requests a second; if writes are dearer, as many of those. */
  readonly requestsMax?: number;
  /** Where the figures stand. */
  readonly source: string;
}

const MIB = 2 ** 20;
const GIB = 2 ** 30;

const RANGE_SYSTEMS: Readonly<Record<string, RangeSystem>> = {
  cockroachdb: {
    title: 'CockroachDB',
    bytesMax: 512 * MIB,
    bytesMin: 128 * MIB,
    // Since v23.1 busy ranges are split by CPU time, which a number of requests does not tell.
    source:
      'range_max_bytes, range_min_bytes; requests count by their CPU time, 500 ms a second (kv.range_split.load_cpu_threshold): measure, and give limit_per_second',
  },
  tikv: {
    title: 'TiKV from 8.4',
    bytesMax: 256 * MIB,
    requestsMax: 3000,
    source: 'coprocessor.region-split-size, split.qps-threshold',
  },
  'tikv-8.3': {
    title: 'TiKV up to 8.3',
    bytesMax: 96 * MIB,
    requestsMax: 3000,
    source: 'coprocessor.region-split-size, split.qps-threshold',
  },
  hbase: { title: 'HBase', bytesMax: 10 * GIB, source: 'hbase.hregion.max.filesize' },
  dynamodb: {
    title: 'DynamoDB',
    bytesMax: 10 * GIB,
    requestsMax: 1000,
    source: '1,000 write units per partition; reads may reach 3,000',
  },
};

const ALIASES: Readonly<Record<string, string>> = { cockroach: 'cockroachdb', tidb: 'tikv', dynamo: 'dynamodb' };

export function rangeSystem(name: string): RangeSystem {
  const known = Object.keys(RANGE_SYSTEMS);
  const usual = name.toLowerCase();
  const listed = Object.hasOwn(ALIASES, usual) ? (ALIASES[usual] as string) : usual;
  const system = Object.hasOwn(RANGE_SYSTEMS, listed) ? RANGE_SYSTEMS[listed] : undefined;
  return (
    system ??
    fail('input/invalid', {
      message: 'the limits of this system are unknown',
      path: 'system',
      received: renderReceived(name),
      expected: `one of ${known.join(', ')}`,
      nextStep: `Call it again with system="${closestName(name, known) ?? 'cockroachdb'}".`,
    })
  );
}
