/**
 * Detects process pauses: either the node reports one, or it logged nothing while peers lost or replaced it and then
 * resumed without a restart.
 *
 * This excludes a crash (a startup would follow) and a partition (a running node would report unreachable peers).
 * Errors that the node logs about its peers right after a pause are caused by the pause.
 */

import { findClockJumps } from '../analysis/clock-jumps.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import { hullOf, largest } from '../analysis/time-index.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { formatDuration, formatNodes } from './wording.ts';

export function detectProcessPause(situation: Situation): readonly Finding[] {
  const jumps = new Set(findClockJumps(situation, situation.faults));
  const reported = situation.events.filter((event) => isReportedPause(event) && !jumps.has(event));
  const silent = situation.faults.filter(({ kind }) => kind === 'pause');
  if (silent.length === 0 && reported.length === 0) return lateResponseFindings(situation);
  return silent.length > 0 ? [silenceFinding(silent, reported, situation)] : [reportedFinding(reported, situation)];
}

function isReportedPause({ type, details }: IncidentEvent): boolean {
  return type === 'process_pause' || (type === 'clock_jump' && details.kind === 'tilt');
}

function silenceFinding(
  silent: readonly NodeFault[],
  reported: readonly IncidentEvent[],
  { names }: Situation,
): Finding {
  const nodes = [...new Set(silent.map(({ node }) => node))];
  const longest = largest(silent, ({ fromMs, untilMs }) => untilMs - fromMs);
  const times = silent.length === 1 ? '' : `, ${silent.length} times`;
  return {
    mode: 'process_pause',
    basis: reported.length > 0 ? 'line' : 'logs',
    score: reported.length > 0 ? 0.95 : 0.85,
    cause: `${formatNodes(nodes, names)} paused for up to ${formatDuration(longest)}${times}: its log goes silent, then continues without a restart`,
    nodes,
    ...hullOf(silent),
    evidence: [...reported.slice(0, 3), ...silent.flatMap(({ evidence }) => evidence.slice(0, 3))],
  };
}

function reportedFinding(reported: readonly IncidentEvent[], { names }: Situation): Finding {
  const nodes = [...new Set(reported.map(({ node }) => node))];
  const longest = largest(reported, ({ details }) => details.durationMs ?? 0);
  return {
    mode: 'process_pause',
    // A Sentinel also enters tilt mode when its clock jumps.
    basis: reported.some(({ type }) => type === 'process_pause') ? 'line' : 'hint',
    score: 0.85,
    cause: `${formatNodes(nodes, names)} paused${longest > 0 ? ` for ${formatDuration(longest)}` : ''}, according to its log`,
    nodes,
    ...spanOf(reported),
    evidence: reported.slice(0, 5),
  };
}

/** Detects a node that was not declared down, but whose responses reached several peers long after they timed out. */
function lateResponseFindings({ events, names }: Situation): readonly Finding[] {
  const responses = events.filter(({ details }) => details.kind === 'late_answer');
  const [first] = responses;
  const evidence = responses.filter(({ about }) => about === first?.about);
  if (first === undefined || new Set(evidence.map(({ node }) => node)).size < 2) return [];
  const longest = largest(evidence, ({ details }) => details.durationMs ?? 0);
  return [
    {
      mode: 'process_pause',
      basis: 'hint',
      score: 0.7,
      cause: `${names.names[first.about]} responded up to ${formatDuration(longest)} late: it paused, or its network stalled`,
      nodes: [first.about],
      fromMs: first.timeMs - longest,
      untilMs: first.timeMs,
      evidence: evidence.slice(0, 5),
      confirmWith: `the CPU and network metrics of ${names.names[first.about]} at that time`,
    },
  ];
}
