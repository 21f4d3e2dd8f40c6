/**
 * When nodes had started: what goes wrong among nodes that are still starting is no incident, however long a busy
 * machine takes for it.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import { SLOW_START_MS, START_MS } from '../thresholds.ts';
import type { Incident } from '../timeline/incident.ts';
import { indexMoments, since, upTo } from './time-index.ts';

/**
 * By when each node whose log has its start was ready: a start says several things once, the last of them when others
 * can reach it.
 */
export function readyTimes({ events, writers }: Incident): readonly (number | undefined)[] {
  const starts = groupBy(
    events.filter(({ type }) => type === 'process_started'),
    ({ about }) => about,
  );
  return writers.map(({ hasStart, firstMs = 0 }, node) => {
    if (!hasStart) return undefined;
    const said = new Map<string, number>();
    for (const { statement, timeMs } of starts.get(node) ?? []) {
      if (timeMs - firstMs >= SLOW_START_MS || said.has(statement)) break;
      said.set(statement, timeMs);
    }
    return Math.max(firstMs + START_MS, ...said.values());
  });
}

/**
 * Whether a node is in the middle of a start, the first or a later one: between two of the things that a start says,
 * in the order in which its first one said them. What stands the other way round is the end of one life and the
 * beginning of the next.
 */
export function startingAt({ events, meter }: Incident): (node: number, timeMs: number) => boolean {
  const all = events.filter(({ type, about, node }) => type === 'process_started' && about === node);
  const starts = indexMoments(all, ({ node }) => node, meter);
  const orders = new Map(
    [...groupBy(all, ({ node }) => node)].map(([node, own]) => [
      node,
      [...new Set(own.map(({ statement }) => statement))],
    ]),
  );
  return (node, timeMs) => {
    const said = starts.findLast(node, upTo(timeMs));
    const toSay = starts.find(node, since(timeMs), (start) => start.timeMs > timeMs);
    if (said === undefined || toSay === undefined || toSay.timeMs - said.timeMs > SLOW_START_MS) return false;
    const order = orders.get(node) ?? [];
    return order.indexOf(said.statement) < order.indexOf(toSay.statement);
  };
}
