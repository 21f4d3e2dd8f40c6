/**
 * Members that leave and come back again and again: the same change at least three times, whatever the messages. What
 * makes them leave is a finding of its own where the logs show it.
 */
import { groupBy } from '../../../kernel/group-by.ts';
import type { EventType } from '../event.ts';
import { FLAPPING_WINDOW_MS, RETURNS_MIN } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { lengthOf, nameList } from './wording.ts';

const AWAY: ReadonlySet<EventType> = new Set<EventType>([
  'member_left',
  'member_unreachable',
  'suspected_down',
  'confirmed_down',
  'replica_disconnected',
]);
const BACK: ReadonlySet<EventType> = new Set<EventType>(['member_joined', 'member_recovered', 'replica_connected']);

export function detectRepetition({ events, names }: Situation): readonly Finding[] {
  const returned: IncidentEvent[] = [];
  const isAway = new Set<string>();
  for (const event of events) {
    const { node, about, type } = event;
    const pair = `${node} ${about}`;
    if (about === node) continue;
    if (AWAY.has(type)) isAway.add(pair);
    else if (BACK.has(type) && isAway.delete(pair)) returned.push(event);
  }
  const often = [...groupBy(returned, ({ node, about }) => `${node} ${about}`).values()].filter(
    (all) => all.length >= RETURNS_MIN && lengthBetween(all) < FLAPPING_WINDOW_MS,
  );
  const [most] = often.sort((a, b) => b.length - a.length);
  if (most === undefined) return [];
  const nodes = [...new Set(often.map(([event]) => event?.about ?? 0))];
  return [
    {
      mode: 'membership_flapping',
      basis: 'logs',
      score: 0.6,
      cause: `${nameList(nodes, names)} went away and came back up to ${most.length} times in ${lengthOf(lengthBetween(most))}`,
      nodes,
      ...spanOf(most),
      evidence: most.slice(0, 4),
      wouldDecide: `the CPU, memory and network metrics of ${nameList(nodes, names)} for that time`,
    },
  ];
}

function lengthBetween(events: readonly IncidentEvent[]): number {
  return (events.at(-1)?.timeMs ?? 0) - (events[0]?.timeMs ?? 0);
}
