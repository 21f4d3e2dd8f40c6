/** Seeded bugs for Kafka replication. Most are historical versions of the protocol. */

import { crash, every, ONE_MESSAGE_PER_LINK, partition, UNRELIABLE_NETWORK, WRITE } from '../kit/search-presets.ts';
import type { SeededBug, SettingStrings } from '../kit/seeded-bug.ts';
import type { IsrLogConfig, Truncation } from './isr-log-state.ts';

const FAST_ISR: SettingStrings = { heartbeat_ms: '20', session_ms: '80', lag_ms: '80', retry_ms: '40' };

const SPECIFICATION = 'github hachikuji/kafka-specification';

/** Truncation bugs need rapid leader changes, so rebalancing is enabled even if the setting disables it. */
const withTruncation =
  (truncation: Truncation) =>
  ({ rebalanceMs }: IsrLogConfig): Partial<IsrLogConfig> => ({ truncation, rebalanceMs: rebalanceMs || 300 });

export const isrLogBugs: readonly SeededBug<IsrLogConfig>[] = [
  {
    name: 'kafka-truncate-to-hw',
    statement: "A follower truncates its log to its own high watermark, which lags the leader's.",
    violates: 'strong ISR',
    source: `KIP-101; ${SPECIFICATION} KafkaTruncateToHighWatermark.tla`,
    overrides: withTruncation('high_watermark'),
    search: {
      nodes: 2,
      settings: { ...FAST_ISR, rebalance_ms: '60' },
      scenario: 'none',
      faults: every(100, 6, (atMs) => crash(atMs, atMs + 10, 'follower')),
      durationMs: 700,
    },
  },
  {
    name: 'kafka-kip101',
    statement:
      "A follower truncates to the end of its last epoch in the leader's log, even if the leader never had that epoch. Requests are not fenced by epoch.",
    violates: 'strong ISR',
    source: `KIP-279; ${SPECIFICATION} Kip101.tla`,
    overrides: withTruncation('kip_101'),
    search: {
      nodes: 2,
      settings: { ...FAST_ISR, rebalance_ms: '20' },
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      durationMs: 700,
    },
  },
  {
    name: 'kafka-kip279',
    statement:
      'The truncation offset is computed correctly, but the leader and follower may be in different epochs. Fails with three replicas, but not with two.',
    violates: 'strong ISR',
    source: `KIP-320; ${SPECIFICATION} Kip279.tla`,
    overrides: withTruncation('kip_279'),
    search: {
      nodes: 3,
      settings: { ...FAST_ISR, rebalance_ms: '100' },
      scenario: 'none',
      // Leadership rotates every 100 ms. An old leader that is partitioned at that moment learns of the change later
      // than its followers.
      faults: every(50, 14, (atMs) => partition(atMs, atMs + 16, 'minority')),
      network: { lossProbability: 0.05, reorderingProbability: 0.1, reorderingMs: 80 },
      workload: { readFraction: 0, clients: 5 },
      durationMs: 800,
    },
  },
  {
    name: 'kafka-kip320-first-try',
    statement:
      'Fetches are validated by the epoch of the last record instead of the current epoch, so the high watermark may count a follower from an older epoch. Fails with three replicas, but not with two.',
    violates: 'strong ISR',
    source: `${SPECIFICATION} Kip320FirstTry.tla`,
    overrides: withTruncation('kip_320_first_try'),
    search: {
      nodes: 3,
      settings: { ...FAST_ISR, rebalance_ms: '60' },
      network: UNRELIABLE_NETWORK,
      durationMs: 700,
    },
  },
  {
    name: 'kafka-unclean-election',
    statement: 'Any live replica may become leader (the unclean_election setting), with min_isr 1.',
    violates: 'no acknowledged record is lost',
    source: 'Kafka documentation, unclean.leader.election.enable; KIP-966',
    overrides: () => ({ minIsr: 1, allowsUnclean: true }),
    search: {
      nodes: 2,
      // A run stops at the first violation. `strong ISR` is violated at the election, before the new leader takes over.
      violates: 'strong ISR',
      settings: FAST_ISR,
      scenario: 'none',
      faults: [partition(200, 400, 'follower'), crash(390, 800, 'leader')],
      durationMs: 800,
    },
    check: {
      nodes: 2,
      bounds: { ...ONE_MESSAGE_PER_LINK, timeoutsMax: 2 },
      faults: { crashes: 1 },
      operations: [[WRITE]],
      violates: 'strong ISR',
      steps: 5,
      isLarge: true,
    },
  },
];
