/**
 * Production measurements of coordinator-to-replica delays: P. Bailis et al., "Probabilistically Bounded Staleness for
 * Practical Partial Quorums", PVLDB 5(8), 2012, table 3. The presets are LinkedIn's store on SSDs and on spinning
 * disks, Yammer's Riak, and LinkedIn's disks with one replica per region.
 *
 * The Pareto shape of Yammer's writes is 3.5, as in the authors' simulator. The paper's results follow from that value,
 * not from the 3.35 in its table.
 */
import { type DelayDistribution, exponential, mixture, pareto } from './delay-distribution.ts';

export interface Delays {
  /** From the coordinator to a replica, until it has stored the value. */
  readonly write: DelayDistribution;
  /** All other messages: acknowledgments, read requests and read responses. */
  readonly response: DelayDistribution;
  /** Extra one-way delay to all replicas but one. The coordinator's region is sampled for each write and each read. */
  readonly remoteMs: number;
  /** Extra delay of writes from a leader to each follower. */
  readonly lag?: DelayDistribution;
}

const linkedInSsd = mixture(0.9122, pareto(0.235, 10), exponential(1.66));
const linkedInDisk = mixture(0.38, pareto(1.05, 1.51), exponential(0.183));

export const LATENCY_PRESETS = {
  'linkedin-ssd': { write: linkedInSsd, response: linkedInSsd, remoteMs: 0 },
  'linkedin-disk': { write: linkedInDisk, response: linkedInSsd, remoteMs: 0 },
  yammer: {
    write: mixture(0.939, pareto(3, 3.5), exponential(0.0028)),
    response: mixture(0.982, pareto(1.5, 3.8), exponential(0.0217)),
    remoteMs: 0,
  },
  wan: { write: linkedInDisk, response: linkedInSsd, remoteMs: 75 },
} as const satisfies Readonly<Record<string, Delays>>;

export type LatencyPreset = keyof typeof LATENCY_PRESETS;
