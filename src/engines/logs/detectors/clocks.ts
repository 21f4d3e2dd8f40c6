/**
 * Clocks that jumped, and clocks that disagree, measured by events that several nodes logged at the same moment
 * (`timeline/clock-offsets.ts`). What systems report about their own clocks is in `stated.ts`.
 *
 * Rules out logs that are written in another time zone.
 */
import { measuredTime } from '../../../kernel/measured-time.ts';
import { findClockJumps } from '../analysis/clock-jumps.ts';
import { HARMFUL_OFFSET_MS, SAME_MOMENT_MS } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { nameList } from './wording.ts';

export function detectClockJumps(situation: Situation): readonly Finding[] {
  const jumps = findClockJumps(situation, situation.disturbances);
  if (jumps.length === 0) return [];
  const nodes = [...new Set(jumps.map(({ node }) => node))];
  return [
    {
      mode: 'clock_jump',
      basis: 'logs',
      score: 0.85,
      cause: `the clock of ${nameList(nodes, situation.names)} jumped: it saw time pass in which it did nothing, yet no other node missed it`,
      nodes,
      ...spanOf(jumps),
      evidence: jumps.slice(0, 4),
    },
  ];
}

export function detectClockSkew(situation: Situation): readonly Finding[] {
  const { writers, names, fromMs = 0, untilMs = 0 } = situation;
  const apart = writers.flatMap(({ offset }, node) => {
    const skewMs = offset.offsetMs - offset.zoneMs;
    return Math.abs(skewMs) < HARMFUL_OFFSET_MS ? [] : [{ node, skewMs, uncertaintyMs: offset.uncertaintyMs }];
  });
  if (apart.length === 0) return [];
  const told = apart.map(({ node, skewMs, uncertaintyMs }) => {
    const side = skewMs > 0 ? 'ahead' : 'behind';
    return `that of ${nameList([node], names)} is ${measuredTime(Math.abs(skewMs), uncertaintyMs)} ${side}`;
  });
  return [
    {
      mode: 'clock_skew',
      basis: 'logs',
      score: 0.78,
      cause: `clocks disagree: ${told.join(', ')}`,
      nodes: apart.map(({ node }) => node),
      fromMs,
      untilMs,
      evidence: apart.flatMap(({ node }) => oneMoment(node, situation)).slice(0, 6),
    },
  ];
}

/** Two lines of one moment with different stamps: one of the node, and one of another that says the same. */
function oneMoment(node: number, { events }: Situation): readonly IncidentEvent[] {
  const said = new Map<string, IncidentEvent>();
  for (const event of events) {
    const { type, about, details, timeMs } = event;
    const name = `${type} ${details.term === undefined ? about : details.term}`;
    const other = said.get(name);
    const isOther = other !== undefined && (other.node === node) !== (event.node === node);
    if (isOther && timeMs - other.timeMs < SAME_MOMENT_MS) return [other, event];
    said.set(name, event);
  }
  return [];
}
