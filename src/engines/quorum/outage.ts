/**
 * What is left of a quorum system while some nodes are down.
 */
import type { Budget } from '../../kernel/budget.ts';
import { type Expression, isSatisfied, node, replaceLeaves } from './expressions/expression.ts';
import { resilience } from './resilience.ts';

export interface Rest {
  /** Whether the nodes that are up hold a quorum. */
  readonly isUp: boolean;
  /** Any so many more may fail; undefined when the budget did not suffice. */
  readonly failures: number | undefined;
}

export function restOf(quorums: Expression, isDown: (node: number) => boolean, budget: Budget): Rest {
  if (!isSatisfied(quorums, (node) => !isDown(node))) return { isUp: false, failures: 0 };
  const left = replaceLeaves(quorums, (index) => (isDown(index) ? undefined : node(index)));
  return { isUp: true, failures: left === undefined ? 0 : resilience(left, { budget }).failures };
}
