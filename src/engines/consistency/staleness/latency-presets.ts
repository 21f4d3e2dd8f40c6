/**
 * Delays between a coordinator and its replicas as they were measured in production: P. Bailis et al.,
 * "Probabilistically Bounded Staleness for Practical Partial Quorums", PVLDB 5(8), 2012, table 3. LinkedIn's store on
 * solid-state and on spinning disks, Yammer's Riak, and LinkedIn's disks with one replica in each of several regions.
 *
 * The shape of Yammer's writes is 3.5, as in the authors' simulator: the paper's own results follow from that, not from
 * the 3.35 of its table.
 */
import { type DelayDistribution, exponential, mixture, pareto } from './delay-distribution.ts';

export interface Delays {
  /** From the coordinator to a replica, until it has stored the value. */
  readonly write: DelayDistribution;
  /** Every other way: acknowledgements, read requests and their answers. */
  readonly answer: DelayDistribution;
  /**
   * On top, each way, for every replica but one: the coordinator is in the region of one replica, drawn for each write
   * and each read.
   */
  readonly remoteMs: number;
  /** On top, for writes on their way from a leader to each of its followers. */
  readonly lag?: DelayDistribution;
}

const linkedInSsd = mixture(0.9122, pareto(0.235, 10), exponential(1.66));
const linkedInDisk = mixture(0.38, pareto(1.05, 1.51), exponential(0.183));

export const LATENCY_PRESETS = {
  'linkedin-ssd': { write: linkedInSsd, answer: linkedInSsd, remoteMs: 0 },
  'linkedin-disk': { write: linkedInDisk, answer: linkedInSsd, remoteMs: 0 },
  yammer: {
    write: mixture(0.939, pareto(3, 3.5), exponential(0.0028)),
    answer: mixture(0.982, pareto(1.5, 3.8), exponential(0.0217)),
    remoteMs: 0,
  },
  wan: { write: linkedInDisk, answer: linkedInSsd, remoteMs: 75 },
} as const satisfies Readonly<Record<string, Delays>>;

export type LatencyPreset = keyof typeof LATENCY_PRESETS;
