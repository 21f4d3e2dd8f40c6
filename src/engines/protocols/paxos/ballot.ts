/**
 * A ballot encodes (round, proposer) in one integer, so ballots compare as numbers and are unique per proposer. 0 means
 * no ballot.
 */
import type { NodeIndex } from '../../../kernel/units.ts';

export type Ballot = number;

export const NO_BALLOT: Ballot = 0;

/** Must exceed the maximum number of nodes. */
const STRIDE = 32;

/** The proposer's first ballot above `seen`. */
export function ballotAbove(seen: Ballot, proposer: NodeIndex): Ballot {
  return (Math.floor(seen / STRIDE) + 1) * STRIDE + proposer;
}

export function proposerOf(ballot: Ballot): NodeIndex {
  return ballot % STRIDE;
}

export function roundOf(ballot: Ballot): number {
  return Math.floor(ballot / STRIDE);
}

/** Formats a ballot as round and proposer, e.g. `2.n1`. */
export function formatBallot(ballot: Ballot): string {
  return ballot === NO_BALLOT ? 'none' : `${roundOf(ballot)}.n${proposerOf(ballot) + 1}`;
}

/** Parses the output of `formatBallot`. Returns undefined for invalid input. */
export function parseBallot(text: string, nodes: number): Ballot | undefined {
  if (text === 'none') return NO_BALLOT;
  const [, round, node] = /^([1-9]\d{0,8})\.n([1-9]\d?)$/.exec(text) ?? [];
  return round === undefined || Number(node) > nodes ? undefined : Number(round) * STRIDE + Number(node) - 1;
}
