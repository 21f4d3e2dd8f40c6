/**
 * How many versions behind a read may be, in closed form: P. Bailis et al., PVLDB 5(8), 2012, section 3.1, after the
 * probabilistic quorums of D. Malkhi et al., Information and Computation 170(2), 2001.
 *
 * A write that never spreads beyond its quorum is missed with probability C(N−W, R) / C(N, R), and k writes in a row
 * with the k-th power of that. Real systems spread writes, so reads are fresher: this is the bound that needs no
 * latencies.
 */
import type { QuorumSizes } from './wars.ts';

/** The probability that a read returns one of the last `versions` versions. */
export function withinVersions(sizes: QuorumSizes, versions: number): number {
  return 1 - missed(sizes) ** versions;
}

function missed({ replicas, readQuorum, writeQuorum }: QuorumSizes): number {
  let chance = 1;
  for (let read = 0; read < readQuorum; read++) {
    chance *= Math.max(0, replicas - writeQuorum - read) / (replicas - read);
  }
  return chance;
}
