/**
 * Classifies a configuration under PACELC (D. Abadi, "Consistency Tradeoffs in Modern Distributed Database System
 * Design", IEEE Computer 45(2), 2012): during a partition (P), availability (A) or consistency (C); else (E), latency
 * (L) or consistency (C).
 *
 * A: an isolated minority keeps accepting writes, or acknowledged writes can be lost. L: even without faults, a read
 * can miss the last completed write because it does not wait for a replica that has it.
 */
import { hazardsOf, losesAcknowledgedWrites } from './hazards.ts';
import type { ReplicationConfig } from './replication-config.ts';

export const TRADE_OFFS = ['PA/EL', 'PA/EC', 'PC/EL', 'PC/EC'] as const;
export type TradeOff = (typeof TRADE_OFFS)[number];

export function tradeOffOf(config: ReplicationConfig): TradeOff {
  const isStaleWithoutFaults = hazardsOf(config).some(
    ({ needsFault, histories }) => !needsFault && histories.includes('staleRead'),
  );
  return `${favorsAvailability(config) ? 'PA' : 'PC'}/${isStaleWithoutFaults ? 'EL' : 'EC'}`;
}

function favorsAvailability(config: ReplicationConfig): boolean {
  if (config.replication !== 'leaderless') return losesAcknowledgedWrites(config);
  return config.sloppyQuorum || 2 * config.writeQuorum <= config.replicas;
}
