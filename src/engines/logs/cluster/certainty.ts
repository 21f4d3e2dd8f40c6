/**
 * Assigns a certainty to a finding. It is `stated` if a cited line reports the failure and nothing contradicts it. It is `computed` if it follows
 * from comparing logs, unless the true cause could be hidden by a missing log, a log that begins with the failure, an
 * unverified clock or a relevant unrecognized line. Everything else is `possible`.
 */

import type { EventType } from '../model/event.ts';
import { SEVERITY, severityOf } from '../model/failure-modes.ts';
import {
  COMPARABLE_SILENCE_RATIO,
  EDGE_MS,
  EPISODE_GAP_MS,
  LOG_SHIFT_MS,
  MISSING_LOG_MS,
  MIXED_STEP_MS,
  NODES_MIN,
  ONE_INCIDENT_MS,
  UNRECOGNIZED_WINDOW_MS,
} from '../model/thresholds.ts';
import { ALWAYS, type Span } from '../model/time-index.ts';
import type { NodeLog } from '../table/timeline/incident.ts';
import { machineOf } from '../table/timeline/names.ts';
import { spansIn } from '../table/timeline/node-clock.ts';
import { silencesOf } from './analysis/silences.ts';
import type { Finding, Situation } from './detectors/finding.ts';
import { formatNodes } from './detectors/wording.ts';
import type { RankedBurst } from './rank-bursts.ts';

export type Certainty = 'stated' | 'computed' | 'possible';

export interface CertaintyAssessment {
  readonly certainty: Certainty;
  /** The evidence that would confirm a `possible` finding. */
  readonly confirmWith?: string | undefined;
}

export function assessCertainty(
  finding: Finding,
  situation: Situation,
  unexplained: readonly RankedBurst[],
): CertaintyAssessment {
  if (finding.isDoubted === true)
    return { certainty: 'possible', confirmWith: finding.confirmWith ?? OTHER_NODES_LOGS };
  if (isOvershadowed(finding, unexplained)) return { certainty: 'possible', confirmWith: 'the other errors' };
  if (finding.basis === 'line') return { certainty: 'stated' };
  if (finding.basis !== 'logs') return { certainty: 'possible', confirmWith: finding.confirmWith ?? OTHER_NODES_LOGS };
  const widest = { ...finding, fromMs: earliestOnset(finding, situation) };
  const missingEvidence = CERTAINTY_CHECKS.map((check) => check(widest, situation, unexplained)).find(
    (each) => each !== undefined,
  );
  return missingEvidence === undefined
    ? { certainty: 'computed' }
    : { certainty: 'possible', confirmWith: missingEvidence };
}

/**
 * Whether unexplained errors may be the real incident: errors long after the finding ended, or a fatal line beside a
 * mild finding. A risk to data stays certain whatever else happened.
 */
function isOvershadowed({ mode, untilMs, isInjected }: Finding, unexplained: readonly RankedBurst[]): boolean {
  const severity = severityOf(mode);
  if (severity === SEVERITY.dataLoss || isInjected === true) return false;
  return unexplained.some(({ message: { level }, timeMs }) => {
    if (level < 2) return false;
    const isMild = severity === SEVERITY.routine || (severity === SEVERITY.degradation && level === 3);
    return isMild || timeMs > untilMs + EPISODE_GAP_MS;
  });
}

/** A quiet node may have failed at any time after its last line, long before its peers noticed. */
export function earliestOnset({ nodes, fromMs, untilMs }: Finding, { faults }: Situation): number {
  return faults
    .filter((each) => each.fromMs >= fromMs && each.fromMs <= untilMs && nodes.includes(each.node))
    .reduce((earliest, { lastLineMs = earliest }) => Math.min(earliest, lastLineMs), fromMs);
}

/**
 * Measured accuracy of findings on mutations of known incidents (see `scripts/evaluate-logs.ts`). `doubted` applies to a
 * downgraded comparison of logs, and `possible` to circumstantial evidence.
 */
const CONFIDENCE = { sureMin: 0.9, doubted: 0.65, possible: 0.4 } as const;

export function confidenceOf({ basis, score, isDoubted }: Finding, certainty: Certainty): number {
  if (certainty !== 'possible') return Math.max(score, CONFIDENCE.sureMin);
  return basis === 'logs' && isDoubted !== true ? CONFIDENCE.doubted : CONFIDENCE.possible;
}

/** A log that shows only symptoms needs the logs of the nodes that saw the cause. */
const OTHER_NODES_LOGS = 'the logs of the other nodes for that time';

type CertaintyCheck = (
  finding: Finding,
  situation: Situation,
  unexplained: readonly RankedBurst[],
) => string | undefined;

const CERTAINTY_CHECKS: readonly CertaintyCheck[] = [
  checkMissingLog,
  checkTooFewLogs,
  checkUnknownLeader,
  checkLateStart,
  checkUnverifiedClock,
  checkMixedLog,
  checkUnrecognizedLines,
  checkLineBeforeSilence,
  checkIdleNode,
];

/** Checks for a member whose log is missing and that peers lost or followed around the time of the failure. */
function checkMissingLog({ fromMs, untilMs }: Finding, situation: Situation): string | undefined {
  const members = missingMembers(situation);
  const faulty = new Set(situation.faults.map(({ node }) => node));
  const missing = situation.events.flatMap(({ about, timeMs, type, details }) => {
    // An address that refused connections has no fault of its own if a node with a log was stopping at that moment.
    if (details.kind === 'refused' && !faulty.has(about)) return [];
    const isInWindow = timeMs >= fromMs - MISSING_LOG_MS && timeMs <= untilMs + MISSING_LOG_MS;
    return isInWindow && MEMBER_EVENTS.has(type) && members.has(about) ? [about] : [];
  });
  return missing.length === 0 ? undefined : `the log of ${formatNodes(missing, situation.names)} for that time`;
}

/** Returns the nodes that logs mention and that are not aliases of a node with a log. */
export function missingMembers({ writers, names }: Situation): ReadonlySet<number> {
  const ownHosts = new Set(writers.flatMap(({ writer }) => [...writer.ownNames].map(hostOf)));
  const mentioned = [...names.names.entries()].slice(names.writers);
  const members = mentioned.filter(([, name]) => !ownHosts.has(hostOf(name)) && machineOf(name) === name);
  return new Set(members.map(([node]) => node));
}

/** Two logs cannot distinguish a single failed link from a fully isolated node. */
function checkTooFewLogs({ mode }: Finding, { writers }: Situation): string | undefined {
  return mode === 'network_partition' && writers.length < NODES_MIN ? 'the logs of the other nodes' : undefined;
}

/** A crashed node may have been the leader, in which case there was also a failover. */
function checkUnknownLeader({ mode, nodes, fromMs }: Finding, { writers, leaderships }: Situation): string | undefined {
  const isLeaderless = nodes.every((node) => writers[node]?.isLeaderless);
  if (mode !== 'node_crash' || isLeaderless) return undefined;
  const last = leaderships.findLast((leadership) => leadership.fromMs <= fromMs);
  const mayHaveLed = last === undefined || nodes.includes(last.leader);
  return mayHaveLed ? 'which node was leader before and after that time' : undefined;
}

const MEMBER_EVENTS: ReadonlySet<EventType> = new Set<EventType>([
  'leader_elected',
  'promotion',
  'leader_lost',
  'suspected_down',
  'confirmed_down',
  'member_unreachable',
  'member_left',
]);

function hostOf(name: string): string {
  return name.toLowerCase().replace(/:\d+$/, '');
}

/** Log excerpts often begin after the failure has started. */
function checkLateStart({ fromMs, nodes }: Finding, { writers, names }: Situation): string | undefined {
  const late = nodes.filter((node) => {
    const log = writers[node];
    return log?.hasStart === false && fromMs - (log.firstMs ?? fromMs) < EDGE_MS;
  });
  return late.length === 0 ? undefined : `earlier lines of ${formatNodes(late, names)}`;
}

const HOUR_MS = 60 * ONE_INCIDENT_MS;

/** Whether timestamps jump backward further than a clock would, which suggests concatenated logs of several nodes. */
export function mayBeMixed({ writer: { clock } }: NodeLog): boolean {
  return spansIn(clock.steps).some(({ fromMs, untilMs }) => {
    const stepMs = fromMs - untilMs;
    // A jump by whole hours is a change of the time zone.
    const hours = Math.round(stepMs / HOUR_MS);
    return stepMs > MIXED_STEP_MS && (hours === 0 || Math.abs(stepMs - hours * HOUR_MS) > ONE_INCIDENT_MS);
  });
}

function checkMixedLog({ mode, nodes }: Finding, { writers, names }: Situation): string | undefined {
  if (mode === 'clock_jump') return undefined;
  const mixed = nodes.filter((node) => {
    const log = writers[node];
    return log !== undefined && mayBeMixed(log);
  });
  return mixed.length === 0
    ? undefined
    : `whether ${formatNodes(mixed, names)} is one node: time jumps back in its log`;
}

/**
 * Checks for a log whose start and end are both shifted relative to the other logs. Either its clock is wrong or it
 * covers a different period.
 */
function checkUnverifiedClock({ nodes, evidence }: Finding, { writers, names }: Situation): string | undefined {
  const shifted = [...nodes, ...evidence.map(({ node }) => node)].filter((node) => {
    const log = writers[node];
    const others = writers.filter((_, other) => other !== node);
    if (log?.firstMs === undefined || log.lastMs === undefined || log.offset.pairs > 0 || others.length === 0)
      return false;
    const beginsMs = log.firstMs - median(others.map(({ firstMs = 0 }) => firstMs));
    const endsMs = log.lastMs - median(others.map(({ lastMs = 0 }) => lastMs));
    return Math.min(Math.abs(beginsMs), Math.abs(endsMs)) > LOG_SHIFT_MS && beginsMs > 0 === endsMs > 0;
  });
  return shifted.length === 0 ? undefined : `whether the clock of ${formatNodes(shifted, names)} was correct`;
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

/** An unexplained message that began with the failure, and is not about a peer, may be its cause. */
function checkUnrecognizedLines({ fromMs, mode }: Finding, { bursts }: Situation, unexplained: readonly RankedBurst[]) {
  const isNear = ({ timeMs, isAboutPeer, trend }: RankedBurst): boolean =>
    BENIGN.has(mode) || (!isAboutPeer && trend !== 'paused' && Math.abs(timeMs - fromMs) <= UNRECOGNIZED_WINDOW_MS);
  const isUnknownError = ({ isMaintenance, message, isAboutPeer }: RankedBurst): boolean =>
    BENIGN.has(mode) && isMaintenance && message.level >= 2 && message.types.size === 0 && !isAboutPeer;
  return unexplained.some(isNear) || bursts.some(isUnknownError) ? 'the other errors and warnings' : undefined;
}

/** Failure modes that are intentional operations. */
export const BENIGN: ReadonlySet<string> = new Set(['planned_restart', 'leadership_transfer']);

/**
 * Checks for an unrecognized line at the start of a silence. It may show that an operator stopped the node, or that the
 * node was running but isolated. Lines at the end of the silence are ignored, because a pause explains them too.
 */
function checkLineBeforeSilence({ mode, nodes, fromMs }: Finding, { bursts }: Situation): string | undefined {
  const isPause = mode === 'process_pause';
  if (!isPause && !SILENCE_BASED_MODES.has(mode)) return undefined;
  const unknown = bursts.find(
    ({ message: { types, text }, trend, timeMs, node, isAlarming }) =>
      types.size === 0 &&
      trend === 'new' &&
      Math.abs(timeMs - fromMs) < EDGE_MS &&
      nodes.includes(node) &&
      (isPause ? isAlarming : SHUTDOWN_KEYWORDS.test(text)),
  );
  if (unknown === undefined) return undefined;
  return isPause ? 'whether the node was running the whole time' : 'whether an operator stopped the node';
}

/** A node with comparable silences at other times may have been idle rather than paused. */
function checkIdleNode({ mode, nodes, fromMs, untilMs }: Finding, situation: Situation): string | undefined {
  if (mode !== 'process_pause') return undefined;
  const { names } = situation;
  const isComparable = (other: Span): boolean =>
    (other.untilMs < fromMs + EDGE_MS || other.fromMs > untilMs - EDGE_MS) &&
    other.untilMs - other.fromMs > (untilMs - fromMs) * COMPARABLE_SILENCE_RATIO;
  const idleNodes = nodes.filter((node) => silencesOf(situation, node).find(ALWAYS, isComparable) !== undefined);
  return idleNodes.length === 0 ? undefined : `the CPU metrics of ${formatNodes(idleNodes, names)} at that time`;
}

const SHUTDOWN_KEYWORDS = /shut|stopp?|terminat|exit|signal|closing|bye/i;
const SILENCE_BASED_MODES: ReadonlySet<string> = new Set(['quorum_loss', 'node_crash', 'node_crash_leader_failover']);
