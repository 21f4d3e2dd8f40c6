/**
 * A disk that is too slow for the write-ahead log: syncs or applies beyond their limit on one node, near in time to
 * late heartbeats or a lost leader.
 *
 * One slow line among thousands of writes is no failure; and when all nodes are slow at once, it is shared storage or
 * load. A leader that is slow to write sends late heartbeats, so that this comes before the elections that follow.
 */

import { largest } from '../analysis/time-index.ts';
import { HEARTBEAT_LATE_MIN_MS, SLOW_MANY } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import type { Finding, Situation } from './finding.ts';
import { lengthOf, nameList } from './wording.ts';

export function detectSlowDisk({ events, names, writers }: Situation): readonly Finding[] {
  const slow = events.filter(({ type }) => type === 'slow_disk');
  // What a client asked may take long for many reasons, and some servers log whatever takes longer than a tenth of a
  // second.
  const applies = events.filter(
    ({ type, details }) => type === 'slow_apply' && details.durationMs !== undefined && details.kind !== 'slow_request',
  );
  const late = events.filter(
    ({ type, details }) =>
      type === 'heartbeat_late' && (details.durationMs ?? HEARTBEAT_LATE_MIN_MS) >= HEARTBEAT_LATE_MIN_MS,
  );
  const told = slow.length > 0 ? slow : late.length > 0 || applies.length > SLOW_MANY ? [...late, ...applies] : [];
  if (told.length === 0) return [];
  const nodes = [...new Set(told.map(({ node }) => node))];
  const longestMs = largest(told, ({ details }) => details.durationMs ?? 0);
  const isEverywhere = nodes.length > 2 && nodes.length === writers.length;
  const where = isEverywhere
    ? `${nameList(nodes, names)} (all nodes: shared storage, or load)`
    : nameList(nodes, names);
  const length = longestMs > 0 ? `, up to ${lengthOf(longestMs)}` : '';
  return [
    {
      mode: 'disk_stall',
      basis: slow.length > 0 ? 'line' : 'hint',
      score: scoreOf(slow, longestMs, late.length + applies.length),
      cause: `the disk of ${where} was too slow${length}`,
      nodes,
      fromMs: -largest(told, ({ timeMs, details }) => (details.durationMs ?? 0) - timeMs),
      untilMs: (told.at(-1) as IncidentEvent).timeMs,
      evidence: [...[...slow].sort(bySlowness).slice(0, 4), ...late.slice(0, 2), ...applies.slice(0, 2)],
      ...(slow.length > 0 ? {} : { wouldDecide: 'the fsync latency of that node, and its CPU load at that time' }),
    },
  ];
}

function scoreOf(slow: readonly IncidentEvent[], longestMs: number, consequences: number): number {
  if (slow.length === 0) return 0.6;
  if (longestMs >= 1000 || slow.length > SLOW_MANY) return 0.96;
  return consequences > 0 ? 0.9 : 0.7;
}

function bySlowness(a: IncidentEvent, b: IncidentEvent): number {
  return (b.details.durationMs ?? 0) - (a.details.durationMs ?? 0);
}
