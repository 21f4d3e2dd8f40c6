/**
 * Voting with witnesses: some voters hold no data, so a quorum must also contain a data replica (J.-F. Paris, "Voting
 * with Witnesses", ICDCS 1986). This module does not check whether that replica is up to date.
 */
import { allOf, anyOf, type Expression, isSatisfied, node } from './expressions/expression.ts';

/** Requires one of `holders` in addition to `votes`, unless every quorum already contains a holder. */
export function withDataHolder(votes: Expression, holders: readonly number[]): Expression {
  const isHolder = new Set(holders);
  const witnessesSuffice = isSatisfied(votes, (index) => !isHolder.has(index));
  return witnessesSuffice ? allOf([votes, anyOf(holders.map(node))]) : votes;
}
