/**
 * Leadership that moved again and again: at least three changes after the first leader, with terms that rise. What
 * made it move, where the logs show it, is a finding of its own; this one is the outcome.
 */
import type { Reign } from '../analysis/leadership.ts';
import { readyTimes } from '../analysis/readiness.ts';
import { FLAPPING_WINDOW_MS, LEADER_CHANGES_MIN } from '../thresholds.ts';
import type { Finding, Situation } from './finding.ts';
import { lengthOf, nameList } from './wording.ts';

export function detectFlapping(situation: Situation): readonly Finding[] {
  const { reigns, names, disturbances } = situation;
  const groups = new Map<string, Reign[]>();
  const readyAt = readyTimes(situation);
  for (const reign of reigns) {
    const name = `${reign.event.system} ${reign.group}`;
    const group = groups.get(name) ?? [];
    group.push(reign);
    groups.set(name, group);
  }
  return [...groups.values()].flatMap((group) => {
    const changes = group
      .slice(1)
      .filter((reign, place) => reign.fromMs - (group[place] as Reign).fromMs < FLAPPING_WINDOW_MS)
      .filter(({ leader, fromMs }) => fromMs >= (readyAt[leader] ?? 0));
    const [first] = changes;
    if (first === undefined || changes.length < LEADER_CHANGES_MIN) return [];
    const last = changes.at(-1) as Reign;
    const restarts = disturbances.filter(({ kind }) => kind === 'stop' || kind === 'crash').length;
    const nodes = [...new Set(changes.map(({ leader }) => leader))];
    return [
      {
        mode: 'leader_flapping' as const,
        basis: 'logs' as const,
        score: restarts * 2 >= changes.length ? 0.5 : 0.97,
        cause: `the leader changed ${changes.length} times in ${lengthOf(last.fromMs - first.fromMs)}, among ${nameList(nodes, names)}`,
        nodes,
        fromMs: first.fromMs,
        untilMs: last.fromMs,
        evidence: changes.slice(0, 5).map(({ event }) => event),
        wouldDecide: 'disk latency, pauses and packet loss on each leader just before it was replaced',
      },
    ];
  });
}
