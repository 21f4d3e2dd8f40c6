/** Seeded bugs for Dynamo-style quorums. */

import { crash, UNRELIABLE_NETWORK } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { DynamoConfig } from './dynamo-state.ts';

export const dynamoBugs: readonly SeededBug<DynamoConfig>[] = [
  {
    name: 'quorum-no-read-repair',
    statement: 'Reads with R + W > N are assumed to be monotonic, although there is no read repair.',
    violates: 'monotonic reads',
    source: 'Attiya, Bar-Noy, Dolev 1995; Kleppmann, Designing Data-Intensive Applications, Fig. 9-6',
    overrides: (config) => ({ isSloppy: false, readRepair: 'none', claimsMonotonicReads: config.gcGraceMs === 0 }),
    search: {
      nodes: 3,
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      workload: { keys: 1 },
      durationMs: 500,
    },
  },
  {
    name: 'tombstone-gc-resurrection',
    statement: 'Tombstones are collected after one second, which is shorter than an outage.',
    violates: 'a deleted key stays deleted',
    source: 'Apache Cassandra documentation, gc_grace_seconds',
    overrides: ({ gcGraceMs }) => ({ gcGraceMs: gcGraceMs || 1000, claimsMonotonicReads: false }),
    search: {
      nodes: 3,
      scenario: 'none',
      faults: [crash(400, 2400, 2)],
      workload: { keys: 2 },
      durationMs: 3500,
    },
    check: 'the bug depends on time: the grace period is meaningless without a clock',
  },
];
