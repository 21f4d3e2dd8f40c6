/**
 * Who follows whom: each node says it when it begins to follow another. Where the last that they said closes a
 * circle, nobody in it gets what is written elsewhere.
 */
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { nameList } from './wording.ts';

export function detectRelation({ events, names }: Situation): readonly Finding[] {
  const follows = new Map<number, IncidentEvent>();
  for (const event of events) {
    const { type, node, about, details } = event;
    // Nodes may lead one partition and follow in another.
    if (details.group !== undefined) continue;
    if (type === 'became_follower' && about !== node) follows.set(node, event);
    // Who leads, stops or starts anew follows nobody.
    else if (about === node && (type === 'leader_elected' || type === 'promotion' || type === 'process_started'))
      follows.delete(node);
  }
  const circle = [...follows.keys()].map((node) => circleFrom(node, follows)).find((each) => each.length > 0);
  if (circle === undefined) return [];
  const nodes = circle.map(({ node }) => node);
  return [
    {
      mode: 'replication_topology_error',
      basis: 'logs',
      score: 0.85,
      cause: `${nameList(nodes, names)} follow each other in a circle`,
      nodes,
      ...spanOf(circle),
      evidence: circle,
    },
  ];
}

/** The way from a node back to itself; empty if there is none. */
function circleFrom(start: number, follows: ReadonlyMap<number, IncidentEvent>): readonly IncidentEvent[] {
  const way: IncidentEvent[] = [];
  for (
    let step = follows.get(start);
    step !== undefined && way.length <= follows.size;
    step = follows.get(step.about)
  ) {
    way.push(step);
    if (step.about === start) return way;
  }
  return [];
}
