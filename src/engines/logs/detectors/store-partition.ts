/**
 * Detects a partition between some clients and their coordination store, such as Patroni nodes and etcd. If the store
 * itself were down, every client would lose it, which `reported-failures.ts` reports. A refused connection is not a partition.
 */
import type { Finding, Situation } from './finding.ts';
import { formatNodes } from './wording.ts';

export function detectStorePartition({ events, writers, names }: Situation): readonly Finding[] {
  const lost = events.filter(({ type, details }) => type === 'dcs_unreachable' && details.kind !== 'refused');
  const first = lost[0];
  const last = lost.at(-1);
  if (first === undefined || last === undefined) return [];
  const nodes = [...new Set(lost.map(({ node }) => node))];
  const reached = events.filter(
    ({ node, system, type, timeMs }) =>
      system === first.system &&
      type === 'leader_elected' &&
      !nodes.includes(node) &&
      timeMs > first.timeMs &&
      timeMs < last.timeMs,
  );
  const others = [...new Set(reached.map(({ node }) => node))].filter((node) => node < writers.length);
  if (others.length === 0) return [];
  const cause = `${formatNodes(nodes, names)} could not reach the coordination store, which ${formatNodes(others, names)} reached at that time`;
  return [
    {
      mode: 'network_partition',
      basis: 'logs',
      score: 0.9,
      cause,
      nodes,
      fromMs: first.timeMs,
      untilMs: last.timeMs,
      evidence: [...lost.slice(0, 3), ...reached.slice(0, 2)],
    },
  ];
}
