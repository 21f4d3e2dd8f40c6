/** Describes the links that a partition blocks in one clause. */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Target } from './target.ts';

export function describePartition({ targetNode, links }: Target, names: readonly string[]): string {
  const nameOf = (node: number): string => itemAt(names, node);
  const blocked = new Set(links.map(([from, to]) => `${from} ${to}`));
  const all = [...names.keys()];
  const side = all.filter((node) => node === targetNode || !blocked.has(`${targetNode} ${node}`));
  const others = all.filter((node) => !side.includes(node));
  const list = (group: readonly number[]): string => group.map(nameOf).join(', ');
  const isComplete =
    links.length === 2 * side.length * others.length &&
    side.every((from) => others.every((to) => blocked.has(`${from} ${to}`) && blocked.has(`${to} ${from}`)));
  if (isComplete && others.length > 0) return `${list(side)} partitioned from ${list(others)}`;
  const lost = links.map(([from, to]) => `${nameOf(from)} to ${nameOf(to)}`);
  return `no messages from ${lost.slice(0, LINKS_LISTED_MAX).join(', ')}${lost.length > LINKS_LISTED_MAX ? ', …' : ''}`;
}

const LINKS_LISTED_MAX = 12;
