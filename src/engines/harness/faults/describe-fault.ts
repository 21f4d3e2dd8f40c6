/** Describes a fault and its target nodes in one clause. */
import type { FaultKind, Link, Target } from './schedule.ts';

export function describeFault(
  kind: FaultKind,
  { targetNode, links, processes, command }: Target,
  names: readonly string[],
): string {
  const nameOf = (node: number): string => names[node] ?? `node ${node}`;
  const affected = processes.map(nameOf).join(', ');
  switch (kind) {
    case 'pause':
      return `${affected} paused`;
    case 'kill':
      return `${affected} killed and restarted`;
    case 'power-loss':
      return `${affected} lost power and restarted`;
    case 'truncate':
      return `${affected} restarted with a truncated file`;
    case 'corrupt':
      return `${affected} restarted with a corrupted file`;
    case 'wipe':
      return `${affected} restarted with an empty data folder`;
    case 'command':
      return `the fault ${command} on ${affected}`;
    case 'succession':
      return "leader churn, in which each new leader lacked its predecessor's latest entries";
    case 'loss':
      return 'messages lost on all links';
    case 'delay':
      return 'messages delayed on all links';
    case 'duplicate':
      return 'messages duplicated on all links';
    default:
      return describePartition(targetNode, links, names.length, nameOf);
  }
}

function describePartition(
  targetNode: number,
  links: readonly Link[],
  nodes: number,
  nameOf: (node: number) => string,
): string {
  const blocked = new Set(links.map(([from, to]) => `${from} ${to}`));
  const all = Array.from({ length: nodes }, (_, node) => node);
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
