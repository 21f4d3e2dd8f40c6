/**
 * Nodes that belong to different clusters although they were meant to form one: each says the id of its cluster when
 * it joins or starts, and the last ones differ.
 *
 * A node that was wiped and readmitted is fine: its last id is right.
 */
import { BY_ITS_FORM } from '../event.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { nameList } from './wording.ts';

export function detectClustersApart({ events, names }: Situation): readonly Finding[] {
  const last = new Map<number, IncidentEvent>();
  for (const event of events) if (event.details.kind === 'cluster_id') last.set(event.node, event);
  const told = [...last.values()];
  const ids = [...new Set(told.map(({ details }) => details.group))];
  const [smallest = [], ...others] = ids
    .map((id) => told.filter(({ details }) => details.group === id))
    .sort((a, b) => a.length - b.length);
  if (others.length === 0) return [];
  const listed = (members: readonly IncidentEvent[]): string =>
    nameList(
      members.map(({ node }) => node),
      names,
    );
  return [
    {
      mode: 'unsafe_bootstrap',
      basis: told.some(({ statement }) => statement === BY_ITS_FORM) ? 'words' : 'line',
      score: 0.95,
      cause: `${listed(smallest)} formed a separate cluster from ${listed(others.flat())}: their cluster ids differ`,
      nodes: [...last.keys()],
      ...spanOf(told),
      evidence: [smallest, ...others].flatMap((members) => members.slice(0, 1)),
      wouldDecide: 'whether they are meant to be one cluster',
    },
  ];
}
