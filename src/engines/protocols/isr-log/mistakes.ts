/**
 * Known mistakes in the replication of Kafka, most of them steps of its history.
 */
import type { Mistake, Texts } from '../kit/mistake.ts';
import { crash, cut, every, ONE_EACH, UNRULY, WRITE } from '../kit/trouble.ts';
import type { IsrLogConfig, Truncation } from './isr-log-state.ts';

const FAST_ISR: Texts = { heartbeat_ms: '20', session_ms: '80', lag_ms: '80', retry_ms: '40' };

const SPECIFICATION = 'github hachikuji/kafka-specification';

/** The holes in truncation open when leaders follow each other fast: there is a balancer, whatever is set. */
const truncating =
  (truncation: Truncation) =>
  ({ rebalanceMs }: IsrLogConfig): Partial<IsrLogConfig> => ({ truncation, rebalanceMs: rebalanceMs || 300 });

export const isrLogMistakes: readonly Mistake<IsrLogConfig>[] = [
  {
    name: 'kafka-truncate-to-hw',
    statement: 'A follower cuts its log to its own high watermark, which lags behind that of the leader.',
    breaks: 'strong ISR',
    source: `KIP-101; ${SPECIFICATION} KafkaTruncateToHighWatermark.tla`,
    changes: truncating('high_watermark'),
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
      'A follower cuts to where its last epoch ends at the leader, even if the leader never had that epoch; nothing is fenced.',
    breaks: 'strong ISR',
    source: `KIP-279; ${SPECIFICATION} Kip101.tla`,
    changes: truncating('kip_101'),
    search: {
      nodes: 2,
      settings: { ...FAST_ISR, rebalance_ms: '20' },
      scenario: 'none',
      network: UNRULY,
      durationMs: 700,
    },
  },
  {
    name: 'kafka-kip279',
    statement:
      'The place to cut is right, but leader and follower need not be in the same epoch. Breaks with three replicas, not with two.',
    breaks: 'strong ISR',
    source: `KIP-320; ${SPECIFICATION} Kip279.tla`,
    changes: truncating('kip_279'),
    search: {
      nodes: 3,
      settings: { ...FAST_ISR, rebalance_ms: '100' },
      scenario: 'none',
      // The lead moves on every 100 ms, and an old leader that was cut off just then hears of it later than its
      // followers.
      faults: every(50, 14, (atMs) => cut(atMs, atMs + 16, 'minority')),
      network: { lossProbability: 0.05, reorderingProbability: 0.1, reorderingMs: 80 },
      workload: { readFraction: 0, clients: 5 },
      durationMs: 800,
    },
  },
  {
    name: 'kafka-kip320-first-try',
    statement:
      'Fetches carry the epoch of the last record and not the current one, so the high watermark may count a follower of an older epoch. Breaks with three replicas, not with two.',
    breaks: 'strong ISR',
    source: `${SPECIFICATION} Kip320FirstTry.tla`,
    changes: truncating('kip_320_first_try'),
    search: {
      nodes: 3,
      settings: { ...FAST_ISR, rebalance_ms: '60' },
      network: UNRULY,
      durationMs: 700,
    },
  },
  {
    name: 'kafka-unclean-election',
    statement: 'Any replica that is alive may lead (the setting unclean_election), with min_isr 1.',
    breaks: 'no acknowledged record is lost',
    source: 'Kafka documentation, unclean.leader.election.enable; KIP-966',
    changes: () => ({ minIsr: 1, allowsUnclean: true }),
    search: {
      nodes: 2,
      // Seen at the election, before the new leader has told anybody what is lost: a run ends at the first property
      // broken.
      breaks: 'strong ISR',
      settings: FAST_ISR,
      scenario: 'none',
      faults: [cut(200, 400, 'follower'), crash(390, 800, 'leader')],
      durationMs: 800,
    },
    check: {
      nodes: 2,
      bounds: { ...ONE_EACH, timeoutsMax: 2 },
      faults: { crashes: 1 },
      operations: [[WRITE]],
      breaks: 'strong ISR',
      steps: 5,
      isLarge: true,
    },
  },
];
