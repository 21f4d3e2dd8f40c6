/**
 * The class of a set-up in PACELC (D. Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design", IEEE
 * Computer 45(2), 2012): in a partition (P) availability (A) or consistency (C); else (E) latency (L) or consistency
 * (C).
 *
 * A: an isolated minority keeps taking writes, or writes that it acknowledged are lost. L: even without faults a read
 * can miss the last completed write, because it does not wait for a replica that has it.
 */
import { hazardsOf, losesAnsweredWrites } from './hazards.ts';
import type { SetUp } from './set-up.ts';

export const TRADE_OFFS = ['PA/EL', 'PA/EC', 'PC/EL', 'PC/EC'] as const;
export type TradeOff = (typeof TRADE_OFFS)[number];

export function tradeOffOf(setUp: SetUp): TradeOff {
  const isStaleAnyway = hazardsOf(setUp).some(
    ({ needsFault, histories }) => !needsFault && histories.includes('staleRead'),
  );
  return `${takesWritesAnywhere(setUp) ? 'PA' : 'PC'}/${isStaleAnyway ? 'EL' : 'EC'}`;
}

function takesWritesAnywhere(setUp: SetUp): boolean {
  if (setUp.replication !== 'leaderless') return losesAnsweredWrites(setUp);
  return setUp.sloppyQuorum || 2 * setUp.writeQuorum <= setUp.replicas;
}
