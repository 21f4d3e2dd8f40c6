/** Says in a clause what a fault did, and to whom. */
import type { FaultKind, Link, Target } from './faults.ts';

export function describeFault(
  kind: FaultKind,
  { aimedAt, links, processes }: Target,
  names: readonly string[],
): string {
  const nameOf = (node: number): string => names[node] ?? `node ${node}`;
  const struck = processes.map(nameOf).join(', ');
  switch (kind) {
    case 'pause':
      return `${struck} paused`;
    case 'kill':
      return `${struck} killed and started again`;
    case 'succession':
      return 'leaders took over from each other, each without the last entries of the one before';
    case 'loss':
      return 'messages lost on all links';
    case 'delay':
      return 'messages delayed on all links';
    case 'duplicate':
      return 'messages repeated on all links';
    default:
      return cutText(aimedAt, links, names.length, nameOf);
  }
}

function cutText(aimedAt: number, links: readonly Link[], nodes: number, nameOf: (node: number) => string): string {
  const isCut = new Set(links.map(([from, to]) => `${from} ${to}`));
  const all = Array.from({ length: nodes }, (_, node) => node);
  const side = all.filter((node) => node === aimedAt || !isCut.has(`${aimedAt} ${node}`));
  const others = all.filter((node) => !side.includes(node));
  const list = (group: readonly number[]): string => group.map(nameOf).join(', ');
  const isWhole =
    links.length === 2 * side.length * others.length &&
    side.every((from) => others.every((to) => isCut.has(`${from} ${to}`) && isCut.has(`${to} ${from}`)));
  if (isWhole && others.length > 0) return `${list(side)} cut off from ${list(others)}`;
  const lost = links.map(([from, to]) => `${nameOf(from)} to ${nameOf(to)}`);
  return `no messages from ${lost.slice(0, LINKS_SHOWN_MAX).join(', ')}${lost.length > LINKS_SHOWN_MAX ? ', …' : ''}`;
}

const LINKS_SHOWN_MAX = 12;
