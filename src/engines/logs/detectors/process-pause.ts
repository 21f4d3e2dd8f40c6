/**
 * Detects process pauses: the node reports one, missed a periodic message, or logged nothing while peers lost or replaced it and then
 * resumed without a restart.
 *
 * This excludes a crash (a startup would follow) and a partition (a running node would report unreachable peers).
 * Errors that the node logs about its peers right after a pause are caused by the pause.
 */

import { findClockJumps } from '../analysis/clock-jumps.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import type { NodeGap } from '../analysis/periodic-gaps.ts';
import { hullOf, indexByTimestamp, indexSpans, largest } from '../analysis/time-index.ts';
import { isDisruption } from '../refutation/objection.ts';
import { EDGE_MS, GAP_TO_OBSERVED_MAX } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { detectSharedSilence } from './shared-silence.ts';
import { formatDuration, formatNodes } from './wording.ts';

export function detectProcessPause(situation: Situation): readonly Finding[] {
  const jumps = new Set(findClockJumps(situation, situation.faults));
  const reported = situation.events.filter((event) => isReportedPause(event) && !jumps.has(event));
  const silent = situation.faults.filter(({ kind }) => kind === 'pause');
  const periodic = reported.length === 0 ? gapFinding(silent, situation) : undefined;
  if (periodic !== undefined) return [periodic];
  if (silent.length === 0 && reported.length === 0) return lateResponseFindings(situation);
  return silent.length > 0 ? [silenceFinding(silent, reported, situation)] : [reportedFinding(reported, situation)];
}

function isReportedPause({ type, details }: IncidentEvent): boolean {
  return type === 'process_pause' || (type === 'clock_jump' && details.kind === 'tilt');
}

/**
 * Reports the longest gap with the strongest support: peers lost the node, or the node itself was disrupted when it
 * resumed. A gap without either may be a cut in an excerpt, so it ranks below every symptom.
 */
function gapFinding(silent: readonly NodeFault[], situation: Situation): Finding | undefined {
  const { gaps, faults, events, names, meter } = situation;
  if (gaps.length === 0 || detectSharedSilence(situation).length > 0) return undefined;
  const faultsByNode = indexSpans(faults, ({ node }) => node, meter);
  const disruptions = indexByTimestamp(events.filter(isDisruption), ({ node }) => node, meter);
  const effectOf = ({ node, untilMs }: NodeGap) =>
    disruptions.find(node, { fromMs: untilMs, untilMs: untilMs + EDGE_MS });
  const candidates = gaps
    .filter((gap) => !faultsByNode.has(gap.node, gap, ({ kind }) => kind !== 'pause'))
    .map((gap) => ({ gap, fault: faultsByNode.find(gap.node, gap), effect: effectOf(gap) }))
    .filter(
      ({ gap, fault, effect }) =>
        fault !== undefined || (silent.length === 0 && isUnlikelyIdle(gap, effect !== undefined)),
    )
    .sort((a, b) => Number(b.effect !== undefined) - Number(a.effect !== undefined) || b.gap.minMs - a.gap.minMs);
  const [best] = candidates;
  // The finding about silences counts repeated pauses, including those without a periodic message.
  if (best === undefined || silent.length > 1) return undefined;
  const { gap, fault, effect } = best;
  const { node, source, lines, fromMs, untilMs, minMs, maxMs, periodMs } = gap;
  const name = formatNodes([node], names);
  const edges = lines.map((line, index) => ({ source, line, node, timeMs: index === 0 ? fromMs : untilMs }));
  return {
    mode: 'process_pause',
    basis: fault === undefined ? 'hint' : 'logs',
    score: (fault ?? effect) === undefined ? 0.2 : 0.85,
    cause: `${name} paused for ${formatDuration(minMs)} to ${formatDuration(maxMs)}: a line that repeats every ${formatDuration(periodMs)} is missing, and the log continues without a restart`,
    nodes: [node],
    fromMs,
    untilMs,
    evidence: [...edges, ...(fault?.evidence.slice(0, 2) ?? []), ...(effect === undefined ? [] : [effect])],
    confirmWith: `that no lines were removed there, and the system log of ${name} for that time`,
  };
}

/** The progress lines of a task are periodic too, and a long idle time follows them. */
function isUnlikelyIdle({ minMs, observedMs, hasResumed }: NodeGap, hasEffect: boolean): boolean {
  return hasEffect ? minMs <= GAP_TO_OBSERVED_MAX * observedMs : hasResumed && minMs <= observedMs;
}

function silenceFinding(
  silent: readonly NodeFault[],
  reported: readonly IncidentEvent[],
  { names }: Situation,
): Finding {
  const nodes = [...new Set(silent.map(({ node }) => node))];
  const longest = largest(silent, ({ fromMs, untilMs }) => untilMs - fromMs);
  // Peers may lose a quiet node long after it paused, so only its last line gives an upper bound.
  const bound = largest(silent, ({ fromMs, lastLineMs = fromMs, untilMs }) => untilMs - lastLineMs);
  const times = silent.length === 1 ? '' : `, ${silent.length} times`;
  return {
    mode: 'process_pause',
    basis: reported.length > 0 ? 'line' : 'logs',
    score: reported.length > 0 ? 0.95 : 0.85,
    cause: `${formatNodes(nodes, names)} paused for ${bound > longest ? formatDuration(longest) : 'up'} to ${formatDuration(bound)}${times}: its log goes silent, then continues without a restart`,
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
