/**
 * The distribution of available votes: a weighted Poisson binomial distribution, built one voter at a time. Totals at
 * or above the threshold share one entry, because they need not be distinguished.
 *
 * Y. Hong, "On computing the distribution function for the Poisson binomial distribution", Computational Statistics and
 * Data Analysis 59, 2013, section 2. Each voter costs O(threshold). All terms are positive, so there is no
 * cancellation.
 */
import type { StateProbability } from './components.ts';

/** Entry v is the probability of exactly v votes. The entry at the threshold also covers all higher totals. */
export type VoteDistribution = Float64Array;

/** The distribution without any voter. */
export function noVotes(): VoteDistribution {
  return Float64Array.of(1);
}

export function addVoter(
  before: VoteDistribution,
  { up, down }: StateProbability,
  votes: number,
  needed: number,
): VoteDistribution {
  const after = new Float64Array(Math.min(before.length - 1 + votes, needed) + 1);
  // Plain loops: this is the hot path of systems with many votes.
  for (let previous = 0; previous < before.length; previous++) {
    const mass = before[previous] ?? 0;
    const next = Math.min(previous + votes, needed);
    after[previous] = (after[previous] ?? 0) + mass * down;
    after[next] = (after[next] ?? 0) + mass * up;
  }
  return after;
}

/** The mixture of `then` (condition up) and `otherwise` (condition down), which must not be longer than `then`. */
export function mix(
  { up, down }: StateProbability,
  then: VoteDistribution,
  otherwise: VoteDistribution,
): VoteDistribution {
  const mixed = new Float64Array(then.length);
  for (let votes = 0; votes < then.length; votes++) mixed[votes] = (then[votes] ?? 0) * up;
  for (let votes = 0; votes < otherwise.length; votes++) {
    mixed[votes] = (mixed[votes] ?? 0) + (otherwise[votes] ?? 0) * down;
  }
  return mixed;
}

/** Probability of at least `needed` votes, and of fewer. */
export function atLeast(votes: VoteDistribution, needed: number): StateProbability {
  const sum = (part: VoteDistribution): number =>
    Math.min(
      1,
      part.reduce((total, mass) => total + mass, 0),
    );
  return { up: sum(votes.subarray(needed)), down: sum(votes.subarray(0, needed)) };
}
