/**
 * A process that stood still: it wrote nothing for a while, others missed or replaced it, and it went on without a
 * restart; or it says so itself.
 *
 * Rules out a crash (no start follows) and a cut link (a node that runs complains about the others). What the node
 * says about others right after a standstill is its own fault, not theirs.
 */

import { findClockJumps } from '../analysis/clock-jumps.ts';
import type { Disturbance } from '../analysis/disturbances.ts';
import { hullOf, largest } from '../analysis/time-index.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { lengthOf, nameList } from './wording.ts';

export function detectStandstill(situation: Situation): readonly Finding[] {
  const jumps = new Set(findClockJumps(situation, situation.disturbances));
  const stated = situation.events.filter((event) => isStated(event) && !jumps.has(event));
  const silent = situation.disturbances.filter(({ kind }) => kind === 'standstill');
  if (silent.length === 0 && stated.length === 0) return late(situation);
  return silent.length > 0 ? [missed(silent, stated, situation)] : [told(stated, situation)];
}

function isStated({ type, details }: IncidentEvent): boolean {
  return type === 'process_pause' || (type === 'clock_jump' && details.kind === 'tilt');
}

function missed(silent: readonly Disturbance[], stated: readonly IncidentEvent[], { names }: Situation): Finding {
  const nodes = [...new Set(silent.map(({ node }) => node))];
  const longest = largest(silent, ({ fromMs, untilMs }) => untilMs - fromMs);
  const times = silent.length === 1 ? '' : `, ${silent.length} times`;
  return {
    mode: 'process_pause',
    basis: stated.length > 0 ? 'line' : 'logs',
    score: stated.length > 0 ? 0.95 : 0.85,
    cause: `${nameList(nodes, names)} paused for up to ${lengthOf(longest)}${times}: its log goes silent, then continues without a restart`,
    nodes,
    ...hullOf(silent),
    evidence: [...stated.slice(0, 3), ...silent.flatMap(({ evidence }) => evidence.slice(0, 3))],
  };
}

function told(stated: readonly IncidentEvent[], { names }: Situation): Finding {
  const nodes = [...new Set(stated.map(({ node }) => node))];
  const longest = largest(stated, ({ details }) => details.durationMs ?? 0);
  return {
    mode: 'process_pause',
    // A Sentinel in tilt mode sees the same when its clock jumps.
    basis: stated.some(({ type }) => type === 'process_pause') ? 'line' : 'hint',
    score: 0.85,
    cause: `${nameList(nodes, names)} paused${longest > 0 ? ` for ${lengthOf(longest)}` : ''}, by its own account`,
    nodes,
    ...spanOf(stated),
    evidence: stated.slice(0, 5),
  };
}

/** Nobody had given it up yet, but several others got its answers long after they had stopped waiting for them. */
function late({ events, names }: Situation): readonly Finding[] {
  const answers = events.filter(({ details }) => details.kind === 'late_answer');
  const [first] = answers;
  const evidence = answers.filter(({ about }) => about === first?.about);
  if (first === undefined || new Set(evidence.map(({ node }) => node)).size < 2) return [];
  const longest = largest(evidence, ({ details }) => details.durationMs ?? 0);
  return [
    {
      mode: 'process_pause',
      basis: 'hint',
      score: 0.7,
      cause: `${names.names[first.about]} answered up to ${lengthOf(longest)} late: it paused, or its network stalled`,
      nodes: [first.about],
      fromMs: first.timeMs - longest,
      untilMs: first.timeMs,
      evidence: evidence.slice(0, 5),
      wouldDecide: `the CPU and network metrics of ${names.names[first.about]} at that time`,
    },
  ];
}
